package ledger

import (
	"iter"
	"kmsgateway/cluster/ledger/state"
	"kmsgateway/messages"
)

// Counts summarizes the ledger.
type Counts = state.Counts

// Cursor returns the last admitted block; zero before the first.
func (l *Ledger) Cursor() (cursor messages.BlockRef) {
	l.fsm.read(func(s *state.State) { cursor = s.Cursor() })
	return cursor
}

// Final returns the highest known finalized height. Nothing at or below it is unwound.
func (l *Ledger) Final() (final messages.Height) {
	l.fsm.read(func(s *state.State) { final = s.Final() })
	return final
}

// FinalBlocks returns final blocks that identify the chain, the highest first.
func (l *Ledger) FinalBlocks() (blocks []messages.BlockRef) {
	l.fsm.read(func(s *state.State) { blocks = s.FinalBlocks() })
	return blocks
}

// NextRequest returns the number of the next request; the first is 1.
func (l *Ledger) NextRequest() (next uint64) {
	l.fsm.read(func(s *state.State) { next = s.NextRequest() })
	return next
}

// Rows returns the open public requests that are due, and whether an open transaction settles each.
func (l *Ledger) Rows() (open iter.Seq2[messages.Requested, bool]) {
	l.fsm.read(func(s *state.State) { open = s.OpenRows() })
	return open
}

// Tallies returns tallies without a total, those that close first: at most limit.
func (l *Ledger) Tallies(limit int) (open []messages.Requested) {
	l.fsm.read(func(s *state.State) { open = s.Unnumbered(messages.KindSum, limit) })
	return open
}

// Waiting returns the open requests that are not due yet, but will be at a block time, in seconds.
func (l *Ledger) Waiting(until uint64) (open []messages.Requested) {
	l.fsm.read(func(s *state.State) { open = s.Waiting(until) })
	return open
}

// Row looks up a request of any contract by number and digest. It is unknown if it was never
// admitted, was removed by a reorg, or ended and is pruned.
func (l *Ledger) Row(id messages.RequestID) (r messages.Requested, open, sent, known bool) {
	l.fsm.read(func(s *state.State) { r, open, sent, known = s.Row(id) })
	return r, open, sent, known
}

// Find looks up a request, open or ended: a user request by its ID, a public one by number and, if
// id has a digest, by that too. It is unknown for the same reasons as in Row.
func (l *Ledger) Find(id messages.RequestID) (found messages.Row, known bool) {
	l.fsm.read(func(s *state.State) { found, known = s.Find(id) })
	return found, known
}

// Users returns the open user requests in order of admission.
func (l *Ledger) Users() (open []messages.AdmitUser) {
	l.fsm.read(func(s *state.State) { open = s.OpenUsers() })
	return open
}

// User looks up a user request and its outcome, 0 while it is open. It is unknown if it was never
// admitted or is pruned.
func (l *Ledger) User(id messages.RequestID) (
	admitted messages.AdmitUser, outcome messages.Outcome, known bool) {
	l.fsm.read(func(s *state.State) { admitted, outcome, known = s.User(id) })
	return admitted, outcome, known
}

// OpenUsers counts the open user requests of each user.
func (l *Ledger) OpenUsers() (open map[messages.Address]int) {
	l.fsm.read(func(s *state.State) { open = s.CountOpenUsers() })
	return open
}

// Senders returns the accounts that ever sent a transaction, sorted.
func (l *Ledger) Senders() (senders []messages.Address) {
	l.fsm.read(func(s *state.State) { senders = s.Senders() })
	return senders
}

// NextNonce returns the nonce of an account's next Send. For an account that the ledger does not
// know, the chain has it.
func (l *Ledger) NextNonce(sender messages.Address) (nonce uint64, known bool) {
	l.fsm.read(func(s *state.State) { nonce, known = s.NextNonce(sender) })
	return nonce, known
}

// Journal returns the transactions with an open nonce, as last bumped, by sender and nonce.
func (l *Ledger) Journal() (open []messages.JournaledTx) {
	l.fsm.read(func(s *state.State) { open = s.Journal() })
	return open
}

// Counts counts requests and transactions.
func (l *Ledger) Counts() (counts Counts) {
	l.fsm.read(func(s *state.State) { counts = s.Counts() })
	return counts
}

// Members returns the committed member table as applied by this node.
func (l *Ledger) Members() (table messages.MemberTable) {
	l.fsm.read(func(s *state.State) { table = s.Members() })
	return table
}

// Parties returns the parties that have announced themselves, by number.
func (l *Ledger) Parties() (parties []messages.PartyInfo) {
	l.fsm.read(func(s *state.State) { parties = s.Parties() })
	return parties
}

// Applied returns the raft log index of the last entry applied by this node.
func (l *Ledger) Applied() (index uint64) {
	l.fsm.read(func(s *state.State) { index = s.Index })
	return index
}
