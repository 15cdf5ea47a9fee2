name: crashes
about: The leader is cut off, then all parties crash, and then all nodes. Their disks are slow.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 30, every: 500ms}
faults:
  - {select: [leader], mode: partition, others: [nodes], from: 2s, to: 5s}
  - {select: [parties], mode: crash, from: 7s, to: 10s}
  - {select: [nodes], mode: crash, from: 13s, to: 16s}
  - {select: [parties], mode: crash, from: 17s, to: 21s}
  - {select: [nodes], mode: slow-disk, delay: 100ms, from: 0s, to: 20s}
draws: {arrivals: exponential, faults: uniform, shift: 1s}
