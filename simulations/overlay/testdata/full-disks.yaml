name: full-disks
about: The disks of three leaders become full while parties are slow, and so while requests are open.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 20, every: 700ms}
faults:
  - {select: [parties], mode: slow, delay: 700ms, from: 0s, to: 15s}
  - {select: [leader], mode: full-disk, from: 2s, to: 4s}
  - {select: [leader], mode: full-disk, from: 6s, to: 8s}
  - {select: [leader], mode: full-disk, from: 10s, to: 12s}
draws: {arrivals: exponential, faults: uniform, shift: 1s}
