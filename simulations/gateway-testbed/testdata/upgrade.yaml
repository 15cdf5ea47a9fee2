name: upgrade
about: Do requests notice that all hosts get a new version, one after the other?
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 40, every: 700ms, quorum: 5}
faults:
  - {select: [parties, followers, leader], mode: rolling-upgrade, from: 4s}
assertions: {bound: 90s, fulfilled: 40}
horizon: 2m
