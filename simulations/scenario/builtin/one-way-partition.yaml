name: one-way-partition
about: >-
  Does a leader step down that receives all messages, but whose own are lost? Heartbeats in one
  direction do not reveal this failure. The leader must not settle alone.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 30, every: 700ms, quorum: 5}
faults:
  - {select: [leader], mode: partition, others: [nodes], direction: out, from: 4s, to: 20s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 30}
horizon: 5m
seeds: {first: 1, count: 20}
