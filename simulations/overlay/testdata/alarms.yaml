name: alarms
about: The leader crashes between the times of two alarms.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 2, alarms: {count: 2, due: 10s}}
faults:
  - {select: [leader], mode: crash, from: 15s, to: 25s}
horizon: 100s
