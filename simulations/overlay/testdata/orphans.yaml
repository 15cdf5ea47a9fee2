name: orphans
about: Reorgs drop requests that are being settled. Parties wait for more confirmations than nodes.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
chain: {nodes: 1, parties: 2}
load: {requests: 30, every: 500ms}
faults:
  - {mode: reorg, from: 5s, depth: 5}
  - {mode: reorg, from: 11s, depth: 5}
  - {select: [p2], mode: slow, delay: 1s, from: 3s, to: 9s}
  - {select: [follower], mode: crash, from: 1s, to: 6s}
draws: {arrivals: exponential, faults: uniform, shift: 1s}
