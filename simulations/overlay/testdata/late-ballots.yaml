name: late-ballots
about: A reorg drops the last ballots of a vote whose sum the parties have decrypted.
topology:
  nodes: [{name: n1, region: eu-west}, {name: n2, region: us-east}, {name: n3, region: ap-south}]
  parties: [eu-west, us-east, ap-south]
  threshold: 2
keys: {members: 3}
load: {requests: 2, tallies: {count: 1, ballots: 10, closes: 10s}}
faults:
  - {mode: reorg, from: 11500ms, depth: 6}
policy: {ask_first: 3}
draws: {arrivals: exponential, faults: uniform, shift: 1s}
horizon: 100s
