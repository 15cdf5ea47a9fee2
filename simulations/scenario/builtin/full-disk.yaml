name: full-disk
about: >-
  Does another node take over if the disk of the leader is full? Later the disk of a follower becomes
  read-only. Both nodes come back when they can write again.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [leader], mode: full-disk, from: 4s, to: 14s}
  - {select: [follower], mode: read-only-disk, from: 16s, to: 26s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
