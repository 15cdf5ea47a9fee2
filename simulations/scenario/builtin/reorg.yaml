name: reorg
about: >-
  Are requests settled once if the chain replaces blocks? Nodes and parties treat a block as final
  after one confirmation. Reorgs replace three blocks and later five, with the same transactions. The
  ledger unwinds and admits them again. Settlements in orphaned blocks do not count.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 30, every: 700ms, quorum: 5}
faults:
  - {mode: reorg, from: 6500ms, depth: 3, keep: true}
  - {mode: reorg, from: 14500ms, depth: 5, keep: true}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 30}
horizon: 5m
seeds: {first: 1, count: 20}
