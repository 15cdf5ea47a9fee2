name: stuck
about: The next leader supersedes transactions that are mined later all the same.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 20, every: 700ms}
faults:
  - {select: [leader], mode: stuck-transactions, from: 2s, to: 40s}
  - {select: [leader], mode: crash, from: 7s, to: 12s}
  - {select: [p2], mode: slow, delay: 1s, from: 3s, to: 9s}
  - {select: [follower], mode: clock-skew, delay: 5s, from: 1s, to: 20s}
draws: {arrivals: exponential, faults: uniform, shift: 1s}
