name: power-loss
about: >-
  Does the gateway survive if all machines lose power at once? They do so twice, each during a sync.
  Writes that were not synced are lost or torn, and so are the names in folders. Before that, one sync of
  each machine fails. Nodes write snapshots of the ledger often, and delete its log.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [nodes, parties], mode: sync-error, from: 3s}
  - {select: [nodes, parties], mode: power-loss, from: 10s, to: 13s}
  - {select: [nodes, parties], mode: power-loss, from: 20s, to: 23s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
policy: {snapshot_after: 16}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
