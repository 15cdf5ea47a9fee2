name: layer-two-reorg
about: >-
  What does a reorg of a layer two cost? The layer one below replaces a block, so the layer two replaces
  twelve of its own, with the same transactions. Nodes and parties wait for one confirmation, which is
  usual there. Blocks are safe only after 30 s.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
chain: {safe: 30, finalized: 60}
load: {requests: 50, every: 700ms, quorum: 5}
faults:
  - {mode: reorg, from: 20s, depth: 12, keep: true}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 50}
horizon: 5m
seeds: {first: 1, count: 20}
