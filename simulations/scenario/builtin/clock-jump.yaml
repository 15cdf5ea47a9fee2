name: clock-jump
about: >-
  Do requests notice that clocks jump? That of the leader is an hour ahead for ten seconds. Then those
  of all nodes are an hour behind, while half of the packets from one follower are lost, but none to it.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [leader], mode: clock-skew, delay: 1h, from: 3s, to: 13s}
  - {select: [nodes], mode: clock-skew, delay: -1h, from: 16s, to: 26s}
  - {select: [follower], mode: loss, loss: 0.5, direction: out, from: 16s, to: 26s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
