name: rolling-restart
about: >-
  Do requests notice that all nodes and parties restart one after the other, as for an upgrade? Each
  node stops gracefully for four seconds, and then each of three parties. All of them run the same version.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 50, every: 700ms, quorum: 5}
faults:
  - {select: [n1], mode: stop, from: 4s, to: 8s}
  - {select: [n2], mode: stop, from: 10s, to: 14s}
  - {select: [n3], mode: stop, from: 16s, to: 20s}
  - {select: [p1], mode: stop, from: 22s, to: 25s}
  - {select: [p2], mode: stop, from: 26s, to: 29s}
  - {select: [p3], mode: stop, from: 30s, to: 33s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 50}
horizon: 5m
seeds: {first: 1, count: 20}
