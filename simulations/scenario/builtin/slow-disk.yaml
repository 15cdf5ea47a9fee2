name: slow-disk
about: >-
  What does a leader with a slow disk cost? Each of its writes takes 200 ms longer. It keeps its
  office, because its heartbeats do not wait for the disk.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [leader], mode: slow-disk, delay: 200ms, from: 4s, to: 24s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
