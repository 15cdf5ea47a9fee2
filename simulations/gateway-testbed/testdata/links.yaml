name: links
about: Each fault of links has its effect, in its direction only.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
load: {requests: 70, every: 700ms}
faults:
  - {select: [parties], mode: latency, delay: 400ms, direction: out, from: 4s, to: 10s}
  - {select: [parties], mode: partition, direction: out, from: 14s, to: 19s}
  - {select: [parties], mode: partition, direction: in, from: 28s, to: 33s}
  - {select: [parties], mode: loss, loss: 1, direction: in, from: 42s, to: 47s}
assertions: {bound: 90s, fulfilled: 70}
horizon: 2m
