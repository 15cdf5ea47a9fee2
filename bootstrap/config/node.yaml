# One node of the gateway. Keys with a default may be left out. Relative paths start at this folder.
node:
  name: node-1                # unique in the cluster
  region: eu-west             # where this node runs
  data: data/node-1           # ledger, ciphertexts, audit log; created if missing
  http: 127.0.0.1:8080        # health, and the API for users; default 127.0.0.1:8080
  admin: ""                   # for operators: the console, metrics, status. Keep it from users; default
                              # empty: 127.0.0.1 and the port of http plus 100, up to 10100
  admin_names: []             # further host names by which browsers may open the console; default none
chain:
  id: 1337                    # EIP-155 chain id; the endpoints must agree
  genesis: ""                 # pin block 0 by hash; default empty, not pinned
  gateway: "0x00000000000000000000000000000000000000a1" # takes and settles requests
  registry: "0x00000000000000000000000000000000000000a2" # has the keys and the deny list
  tally: ""                   # contract for secret sums; default empty: none are decrypted. Endpoints
                              # must prove final state: Reth needs --rpc.eth-proof-window. Set it on all
                              # nodes before the first tally: gateway node check-upgrade names who is too old
  alarm: ""                   # contract for calls at a time; default empty: the nodes make none. Set it on
                              # all nodes before the first alarm. gateway chain deploy --alarm-for adds one
  start: 0                    # block of the gateway's deployment; default 0
  finality: finalized         # finalized, safe, latest or confirmations:N; default finalized
  poll: 1s                    # how often to look for new blocks; default 1s
  timeout: 5s                 # of one call; default 5s
  endpoints:                  # URL and operator of each, tried in this order; use several operators
    - url: http://127.0.0.1:8545
      operator: own
  quorum: 0                   # endpoints that must return the same block; default 0, a majority
  hashes: computed            # computed if block hashes follow from the headers. On other chains reported:
                              # three or more endpoints of different operators vote; default computed
  ws_endpoints: []            # ws or wss URLs that announce new blocks; default none. One with host and
                              # port of an endpoint also brings their headers, which saves calls
sender:
  key_file: keys/sender.key   # pays for settlements; 64 hex digits, readable by the owner only
  max_gas_price: 500          # highest price for a unit of gas, in gwei; default 500
keys:
  - keys/public.json          # public side of each key, as the dealer or the ceremony wrote it
parties:                      # overrides what parties announce; all or none; default none
  - index: 1                  # its number
    region: eu-west           # where it runs
    name: party-1             # as in its certificate
    endpoints: ["127.0.0.1:9101"] # host:port of each of its machines
  - index: 2
    region: us-east
    name: party-2
    endpoints: ["127.0.0.1:9102"]
  - index: 3
    region: ap-south
    name: party-3
    endpoints: ["127.0.0.1:9103"]
tls:
  ca: tls/ca.pem              # of the cluster's root
  certificate: tls/node-1.pem # of this process, which renews it
  key: tls/node-1.key         # of the certificate
join:
  listen: ""                  # host:port for joining and renewals alone; default empty: members use
                              # cluster.listen
  advertise: ""               # host:port where members reach listen; default empty: the same
  servers: ["127.0.0.1:7400"] # nodes that renew the certificate; others are learnt from them
  certificate_ttl: 24h        # validity of the certificates that this node issues; default 24h
cluster:
  listen: ""                  # host:port for other nodes; default empty: a single node
  advertise: ""               # host:port where other nodes reach listen, as behind NAT or a published
                              # port; default empty: the same
  actor_listen: ""            # host:port for nodes of the version before; default empty: there are none
  actor_advertise: ""         # host:port where they reach actor_listen; default empty: the same
  first: false                # create the cluster's ledger if it is missing; for one node, once
  seeds:                      # nodes to contact when joining the cluster
    - name: node-1            # as in its certificate
      address: 127.0.0.1:7410 # its cluster.advertise or cluster.listen
  keyring: tls/gossip.key     # gossip keys, as init and join write them
  voters: 3                   # of the ledger, 3 or 5; default 3
  profile: lan                # lan, or wan if nodes are far from each other; default lan
cache:
  redis: ""                   # redis or rediss URL of a server in which the nodes of a region share
                              # ciphertexts; default empty, none
log:
  level: info                 # debug, info, warn or error; default info
  format: json                # json or text; default json
telemetry:
  otlp: ""                    # gRPC endpoint of a trace collector; default empty, none
