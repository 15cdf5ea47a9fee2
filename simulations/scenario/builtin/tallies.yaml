name: tallies
about: >-
  Does a secret vote get one total, whatever fails when it closes? A reorg drops the last ballots of
  the first vote, the leader crashes, and more parties lie than may fail until all have erased the shares
  that they had then. Their new shares decrypt the sum. Some still lie when the second vote closes.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
chain: {nodes: 4, parties: 4}
load: {requests: 10, every: 7s, tallies: {count: 2, ballots: 20, closes: 20s, every: 80s}}
faults:
  - {select: [parties], mode: resharing, from: 2s}
  - {mode: reorg, from: 21500ms, depth: 3}
  - {select: [leader], mode: crash, from: 24s, to: 34s}
  - {select: [p1, spare-parties], mode: wrong-share, from: 15s, to: 90s}
  - {select: [spare-parties], mode: wrong-share, from: 90s, to: 110s}
draws: {arrivals: exponential}
# The reorg drops requests too. In one seed of a hundred it drops three, and the run is inconclusive.
assertions: {bound: 150s, fulfilled: 10}
horizon: 8m
seeds: {first: 1, count: 20}
