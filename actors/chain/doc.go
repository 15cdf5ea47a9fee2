// Package chain reads decryption requests from the chain (Listener) and submits their results, and
// the parties' entries for the key log (Submitter). Both run on the leader only. A HeadWatcher runs
// on every node.
//
//	listener.go           mailbox: scans ranges of blocks, proposes Admit and Unwind
//	cursor.go             pure: next range, checks of a range, recent block hashes
//	finality.go           pure: which block is final, and whether blocks become final in time
//	history.go            compares the ledger's final blocks with the chain
//	reorg.go              finds the common ancestor after a reorg; halts below a final block
//	submitter.go          mailbox: queues settlements, schedules batches and journal checks
//	batch.go              makes one transaction of a batch: check, sign, journal, broadcast
//	outbox.go             pure: settlement queue, batching by gas, nonces, what is overdue
//	tx_monitor.go         watches journaled transactions; supersedes, expires requests
//	tx_replace.go         raises the price of our own transactions, or cancels them
//	callback.go           pure: when a failed callback is called again
//	callback_sender.go    makes the transaction that calls it
//	entry_queue.go        pure: entries for the key log, and when they are sent
//	entry_sender.go       makes the transaction that posts them
//	undecoded.go          rows of requests whose log does not decode
//	gas.go                pure: upper bounds of a settlement's gas and calldata
//	price.go              pure: gas prices, replacement prices, underpriced requests
//	data_fee.go           pure: what layer twos charge for a transaction's bytes
//	check_opening.go      pure: the contract's checks of openings, made before signing
//	check_signatures.go   the same for attestations and numbers, verified in batches
//	head_watcher.go       polls the latest block
//	worker.go             goroutines and timers of an actor
//	port.go               interfaces to the chain (Source, TxSender) and the ledger (cursor, journal)
//	chaintest/            a chain and a ledger in memory, and the test suite for every chain
//
// The ledger is the only truth. The listener's cursor moves in the same entry that admits the
// requests before it, so after a crash the listener reads some blocks again and loses nothing. The
// submitter journals a transaction before it broadcasts it, so after a crash it repeats a broadcast
// and never signs a second effect.
//
// Each node signs with its own key. A leader broadcasts every journaled transaction, but signs
// under its own nonces only. It supersedes another sender's transaction that stays unmined: the
// ledger marks its requests as not sent, and they leave under a nonce of the leader. If the old
// transaction is mined after all, the contract skips its settlements.
//
// A request is UNDERPRICED while its fee does not cover the gas that the contract charged for, at
// the current base fee and usual tip. Requests of a key with fee rate 0 never are. DESIGN.md gives
// the reasons.
package chain
