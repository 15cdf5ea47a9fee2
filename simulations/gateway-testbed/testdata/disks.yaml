name: disks
about: Each fault of disks has its effect.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 45, every: 700ms}
faults:
  - {select: [leader], mode: slow-disk, delay: 150ms, from: 2s, to: 8s}
  - {select: [leader], mode: full-disk, from: 10s, to: 18s}
  - {select: [leader], mode: read-only-disk, from: 22s, to: 30s}
assertions: {bound: 90s, fulfilled: 45}
horizon: 2m
