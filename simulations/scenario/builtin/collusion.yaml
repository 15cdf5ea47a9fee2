name: collusion
about: >-
  What do parties gain that attack together? As many as may fail hold their shares back for up to three
  seconds. Then they answer only health checks, and then they take turns to lie.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [ap-south, us-east, eu-west, eu-west, us-east]
  threshold: 3
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [spare-parties], mode: attack, strategy: delay, from: 2s, to: 9s}
  - {select: [spare-parties], mode: attack, strategy: withhold, from: 10s, to: 17s}
  - {select: [spare-parties], mode: attack, strategy: collude, from: 18s, to: 28s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
