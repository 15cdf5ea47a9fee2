name: region-outage
about: >-
  What does the loss of a whole region cost? Its nodes, parties and chain endpoints fail. The parties
  are distributed 2/2/2/1 over four regions and five of them must sign, so any one region may fail.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: eu-west}
    - {name: n3, region: us-east}
    - {name: n4, region: us-east}
    - {name: n5, region: ap-south}
  parties: [eu-west, us-east, ap-south, sa-east, eu-west, us-east, ap-south]
  threshold: 5
  voters: 5
  far: {delay: 40ms, jitter: 10ms}
  links:
    - {from: eu-west, to: ap-south, delay: 70ms, jitter: 10ms}
    - {from: ap-south, to: eu-west, delay: 70ms, jitter: 10ms}
  profile: wan
load: {requests: 30, every: 700ms, quorum: 5}
faults:
  - {select: [eu-west], mode: region-outage, from: 4s, to: 30s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 30}
horizon: 6m
seeds: {first: 1, count: 20}
