name: endless
about: Too few parties are left until the end, so requests stay pending, and nothing says that they hold.
topology:
  nodes: [{name: n1, region: eu-west}]
  parties: [eu-west, eu-west, eu-west]
  threshold: 2
load: {requests: 8, every: 1s}
faults:
  - {select: [p1, p2], mode: crash, from: 5s}
horizon: 12s
