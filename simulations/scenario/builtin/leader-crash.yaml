name: leader-crash
about: >-
  What does a crash of the leader cost? It crashes twice, with requests in every state. Another node
  is elected, takes over the journal and settles. The crashed nodes rejoin as followers.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 30, every: 700ms, quorum: 5}
faults:
  - {select: [leader], mode: crash, from: 4s, to: 12s}
  - {select: [leader], mode: crash, from: 14s, to: 22s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 30}
horizon: 5m
seeds: {first: 1, count: 20}
