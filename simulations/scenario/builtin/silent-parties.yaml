name: silent-parties
about: >-
  How long do requests wait if too many parties are silent? First as many do not respond as may fail,
  so that exactly the threshold is left. Then one more stops responding, and requests wait until it
  recovers.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, eu-west, us-east, us-east, ap-south]
  threshold: 3
load: {requests: 30, every: 700ms, quorum: 5}
faults:
  - {select: [spare-parties], mode: silent, from: 2s, to: 30s}
  - {select: [p1], mode: silent, from: 8s, to: 16s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 30}
horizon: 5m
seeds: {first: 1, count: 20}
