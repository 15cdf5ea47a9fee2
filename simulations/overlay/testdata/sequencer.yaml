name: sequencer
about: The times of blocks jump an hour ahead while readers wait for time keys.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 5, every: 2s, minutes: 1}
faults:
  - {mode: time-jump, delay: 1h, from: 2s}
  - {select: [p2], mode: slow, delay: 1s, from: 3s, to: 9s}
  - {select: [follower], mode: clock-skew, delay: 5s, from: 1s, to: 20s}
draws: {arrivals: exponential, faults: uniform, shift: 1s}
