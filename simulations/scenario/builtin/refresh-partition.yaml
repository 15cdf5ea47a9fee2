name: refresh-partition
about: >-
  Is a refresh of the key complete in spite of a partition? As many parties as may fail are cut off when
  all deal their new shares. The others go on without them. Requests do not wait. The parties that were
  cut off confirm their shares when the partition has healed.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
load: {requests: 40, every: 2300ms, quorum: 5}
faults:
  - {select: [parties], mode: resharing, from: 2s}
  - {select: [spare-parties], mode: partition, from: 10s, to: 50s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
