name: tally-crash
about: >-
  Is a secret vote counted if the leader and a party crash when it closes? Another node collects the
  shares of the sum. The parties that are left decrypt no other sum.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
chain: {nodes: 4, parties: 4}
load: {requests: 10, every: 5s, tallies: {count: 1, ballots: 20, closes: 20s}}
faults:
  - {select: [leader, p1], mode: crash, from: 21s, to: 40s}
draws: {arrivals: exponential}
assertions: {bound: 90s, fulfilled: 11}
horizon: 5m
seeds: {first: 1, count: 20}
