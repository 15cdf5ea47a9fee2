name: refresh
about: >-
  Is a refresh of the key complete if a party misses it? Three parties make a key and replace their
  shares of it while requests arrive. One of them is down when the others deal. It gets its new share
  when it is back.
topology:
  nodes:
    - {name: n1, region: eu-west}
    - {name: n2, region: us-east}
    - {name: n3, region: ap-south}
  parties: [eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
load: {requests: 40, every: 2300ms, quorum: 5}
faults:
  - {select: [parties], mode: resharing, from: 2s}
  - {select: [p2], mode: crash, from: 10s, to: 40s}
draws: {arrivals: exponential, faults: uniform, shift: 500ms}
assertions: {bound: 90s, fulfilled: 40}
horizon: 5m
seeds: {first: 1, count: 20}
