name: time
about: >-
  Does a time key or an alarm come early, or a random number change, if clocks are wrong? First the clocks of
  all parties are an hour ahead, then those of the spare ones an hour behind, during reorgs and a handover.
  Last the chain's time jumps an hour ahead, and so do the clocks of as many parties as may fail. A stranger
  asks the parties for time keys all along.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south, eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
chain: {nodes: 3, parties: 3}
load: {requests: 12, every: 12s, quorum: 4, numbers: 2, minutes: 3, alarms: {count: 8, due: 10s, every: 10s}}
faults:
  - {select: [parties], mode: clock-skew, delay: 1h, from: 1s, to: 20s}
  - {select: [leader], mode: clock-skew, delay: 1h, from: 5s, to: 70s}
  - {select: [new-parties], mode: resharing, from: 22s}
  - {select: [spare-parties], mode: clock-skew, delay: -1h, from: 22s, to: 80s}
  - {mode: reorg, from: 41500ms, depth: 2, keep: true}
  - {mode: reorg, from: 61500ms, depth: 5, keep: true}
  - {select: [leader], mode: crash, from: 74s, to: 84s}
  - {select: [p4], mode: clock-skew, delay: 1h, from: 100s, to: 140s}
  - {mode: time-jump, delay: 1h, from: 105s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 20}
horizon: 6m
seeds: {first: 1, count: 20}
