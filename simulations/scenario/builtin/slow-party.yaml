name: slow-party
about: >-
  Do requests wait for a slow party, or ask another one? One of five parties responds three seconds
  late. Nothing fails. The tail latency shows the answer.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, eu-west, us-east, us-east, ap-south]
  threshold: 3
load: {requests: 30, every: 700ms, quorum: 5}
faults:
  - {select: [p2], mode: slow, delay: 3s, from: 2s, to: 20s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 60s, fulfilled: 30}
horizon: 5m
seeds: {first: 1, count: 20}
