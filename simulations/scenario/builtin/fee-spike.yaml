name: fee-spike
about: >-
  How long do requests wait if gas suddenly costs a thousand times as much? Transactions with the old fee
  stay in the pool. The leader replaces them with higher fees.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {mode: fee-spike, from: 6s, to: 20s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
