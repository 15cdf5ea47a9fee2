name: processes
about: Each signal has its effect. The regions are others than those of a development network.
topology:
  nodes:
    - {name: n1, region: north}
    - {name: n2, region: south}
    - {name: n3, region: east}
  parties: [east, north, south]
  threshold: 2
load: {requests: 60, every: 700ms, handles: 2, quorum: 5}
faults:
  - {select: [leader], mode: crash, from: 2s, to: 10s}
  - {select: [leader], mode: freeze, from: 14s, to: 22s}
  - {select: [p1], mode: stop, from: 24s, to: 28s}
  - {select: [south], mode: region-outage, from: 32s, to: 38s}
assertions: {bound: 90s, fulfilled: 60}
horizon: 2m
