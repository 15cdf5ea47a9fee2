// Package party implements a KMS party. It holds one share of each key and verifies every request
// against the chain itself.
//
// A node requests a share or an attestation over mutual TLS. The party treats everything in the
// request as a hint. The node sends the receipt with the request's event. The party checks it
// against the receipts root in the header of a block that is final by its own setting, which it
// reads through its own endpoints, and recomputes each handle. It derives the app's key, the point
// and the scalar from names; no interface accepts a point, a scalar, a derived key or a context.
//
//	server.go      the RPC: authorization, limits, decoding
//	keys.go        the keys and epochs that the party serves, which change while it runs
//	core.go        decides every request: takes an event, returns the work that follows
//	mailbox.go     the actor that does this work and never blocks
//	kind.go        what differs between the kinds of requests, which have a file each:
//	               decryption.go, attestation.go, read.go, sum.go, time_key.go
//	task.go        a request in progress; release_cache.go keeps its answer for a repetition
//	pools.go       workers for each node
//	chain_view.go  what the party has read of a chain, and which requests wait for a read
//	heads.go       the final and the newest block, and what governance forbids there
//	ahead.go       reads a new block before a node asks about it
//	receipt.go     finds events in the receipts that the node sent
//	rate_limit.go  limits for each node, app and user
//	publish.go     facts about results
//	policy.go      pure: may this share be released?
//	permit.go      may a user read this, at both blocks?
//	outcome.go     pure: the outcome that follows from a key and a ciphertext
//	worker.go      reads the chain, signs
//	tally_key.go   the keys for secret sums, and pure: may this sum be decrypted?
//	canary.go      proves to the nodes that the party can sign
//	release.go     writes an entry about each release to the log before the share leaves
//	who.go         proves to owners who has read their secrets
//	wal            the log of releases
//	public_log.go  publishes the log of releases, and serves it to nodes
//	audit          what an entry says
//	journal        durable record of attestations and sums, and an index of the log of releases
//	vault          custody of the key shares
//
// Requests share reads of the chain: fifty requests in one block need one read of its header. If a
// WebSocket announces new blocks, a party that is in use reads heads, policy and header at once, so
// the first request of a block takes half as long (BenchmarkRequestOfNewBlock).
//
// Rate limits protect the party from a node that floods it. They count distinct requests, because
// an honest node has to repeat requests. A request costs again if a reorg moved it to another
// block. A node's requests run in its own worker pool and take at most half of all slots, so they
// do not delay other nodes. An app has the same limit, charged after the chain has confirmed that
// the request is the app's.
//
// The party applies governance's deny list and pause to every response, including repeated ones, at
// its final block and at the newest one, both read within the last second. A denial is permanent
// for a request and is attested once it is final; until then the party refuses with a retryable
// error. During a pause nothing is signed. A user's permit is checked again at every new block,
// because access may have been revoked.
//
// A party serves several epochs of a key at the same time, so that nodes can switch from one to the
// next without a failed request. The number of its share is another in each epoch, and differs from
// the party's own number. The journal holds for all epochs: what was attested in one cannot be
// attested differently in another. New members have journals of their own, so after a change of
// members the time of a request's block decides which epoch attests it.
//
// No share leaves the party before the entry about it is on disk: whom it is for, which handles it
// opens, and the block by which the party decided. This entry is the only record of the release.
// The journal's index, the cached answers and the public log are derived from it. Requests that are
// signed at the same time share a sync. If the disk is full, users are refused first. The log
// continues in the file that it has allocated before, until that is full, too.
//
// Of a secret sum, a node names only the tally. The party reads the sum itself, with Merkle proofs
// from the state root of its own final block, and decrypts one sum of each tally in its life. The
// journal has it before the share exists, so the log of releases has no entry about it. The deny
// list and the pause are about ciphertexts of the gateway contract and do not concern tallies.
//
// The share of a time key leaves when two clocks have reached its time: that of the party's final
// block, and that of its machine. It is logged like every release to everybody.
//
// With the journal, a repeated request needs no read of the chain and gets no second entry, and a
// second, different attestation of the same request is refused even after a crash.
package party
