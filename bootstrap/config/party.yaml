# One KMS party: one trust domain, one share of each key. Keep it apart from the nodes and give it
# its own chain endpoints: they decide what it releases. Relative paths start at this folder.
party:
  index: 1                    # the party's number; no other party of the cluster has it
  region: eu-west             # where the party runs
  operator: ""                # organisation that runs the party; a committee should have several;
                              # default empty
  data: data/party-1          # journal and audit log; created if missing
  listen: 127.0.0.1:9101      # for nodes, mutual TLS; default 127.0.0.1:9090
  advertise: ""               # host:port where nodes reach listen; default empty: the same
  http: 127.0.0.1:9201        # health; default 127.0.0.1:9091
  admin: ""                   # for operators: the console, metrics, status; default empty: 127.0.0.1
                              # and the port of http plus 100, up to 10100
  admin_names: []             # further host names by which browsers may open the console; default none
  allow_blinded: false        # sign without the constant-time library; default false
  trust_block_time: false     # release time keys by the chain's time alone; refused on all but
                              # development chains, whose time jumps
  standby: false              # sign shares but attest no outcomes; exactly one address of a
                              # party attests; default false
  rate: 4000                  # new requests a second from one node, and from one app; repeats are
                              # free; default 4000
  burst: 20000                # the same at once, after a pause; default 20000
audit:
  pad: 0                      # hide how many users got a share: releases to users that are published
                              # together are filled up to a multiple of this; at most 256; default 0
  unlogged_public: false      # when the disk is full and the log has no space left, go on with public
                              # releases, and log later how many there were; default false
custody:
  folder: keys/party-1        # key shares, receiver keys and account, each in a sealed file
  identity: keys/party-1.identity      # age identity that opens them
  recipients: []              # further public keys that open them (age1..), one of them kept offline:
                              # without one, nobody can restore a backup if identity is lost
  copies: []                  # folders on other disks that get each file before it counts; they must
                              # exist
ceremony:                     # all parties of a key need the same times
  deal: 1h                    # for the dealers of a new epoch; default 1h
  check: 24h                  # then, for complaints about them; default 24h
  end: 24h                    # then, for parties that still have to confirm; default 24h
  refresh: 720h               # age at which the shares of a key are replaced; default 720h
  erase: 1h                   # how long the old shares are kept when the new ones are proven; default
                              # 1h
chain:
  id: 1337
  genesis: ""
  gateway: "0x00000000000000000000000000000000000000a1"
  registry: "0x00000000000000000000000000000000000000a2"
  tally: ""                   # contract for secret sums; default empty: none are decrypted. Endpoints
                              # must prove final state: Reth needs --rpc.eth-proof-window
  alarm: ""                   # contract for calls at a time, which only nodes serve; default empty
  start: 0
  finality: finalized
  poll: 1s
  timeout: 5s
  endpoints:
    - url: http://127.0.0.1:8545
      operator: own
  quorum: 0                   # endpoints that must return a block before a share is sent; default 0,
                              # a majority
  hashes: computed
  ws_endpoints: []            # ws or wss URLs that announce new blocks, so that the party has read them
                              # when a node asks; default none. One with host and port of an endpoint
                              # also brings their headers, which saves calls
keys:
  - keys/public.json
tls:
  ca: tls/ca.pem
  certificate: tls/party-1.pem
  key: tls/party-1.key
join:
  servers: ["127.0.0.1:7400"] # nodes that renew the certificate; others are learnt from them
log:
  level: info
  format: json
telemetry:
  otlp: ""
