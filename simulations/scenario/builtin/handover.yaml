name: handover
about: >-
  How long do requests wait while the key is handed over? Three parties make a key, and hand it over to
  three others while requests arrive. The leader, which posts the parties' messages to the key log,
  crashes meanwhile. No request waits for the handover.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south, eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
load: {requests: 40, every: 2300ms, quorum: 5}
faults:
  - {select: [new-parties], mode: resharing, from: 2s}
  - {select: [leader], mode: crash, from: 13s, to: 21s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
