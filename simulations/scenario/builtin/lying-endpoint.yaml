name: lying-endpoint
about: >-
  Do requests get lost if a chain endpoint lies? That of the leader leaves out all events, so requests
  wait until it tells the truth. Later the endpoints of a node and a party serve another chain.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [leader], mode: rpc-lies, from: 4s, to: 14s}
  - {select: [n2, p1], mode: rpc-foreign, from: 16s, to: 26s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
