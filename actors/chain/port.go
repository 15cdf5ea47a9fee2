package chain

import (
	"context"
	"errors"
	"fmt"
	"iter"

	"kmsgateway/crypto/dkg"
	"kmsgateway/messages"
)

// Tip holds the chain's latest, safe and finalized heights. Some nodes briefly report a Safe above
// Latest.
type Tip struct {
	Latest    messages.Height
	Safe      messages.Height
	Finalized messages.Height // 0 if nothing is finalized yet
}

// Head holds the fields of a block header that the listener needs.
type Head struct {
	Ref    messages.BlockRef
	Parent messages.Hash
	Time   uint64 // block time, seconds
}

// UndecodedLog is a log of the gateway contract that is proven but does not decode.
type UndecodedLog struct {
	Ref messages.LogRef
	Err string
}

// BlockRange holds the headers and events of consecutive blocks.
type BlockRange struct {
	Heads       []Head           // all blocks, ascending, linked by parent hash
	Events      []messages.Event // in chain order
	Quarantined []UndecodedLog
}

// Source reads the chain. If several endpoints are configured it trusts no single one. Errors are
// *messages.GatewayError: CHAIN_UNAVAILABLE if no endpoint responds, CHAIN_INCONSISTENT if
// responses contradict each other.
type Source interface {
	// Tip reads the latest, safe and finalized heights.
	Tip(ctx context.Context) (Tip, error)
	// Head reads the canonical header at a height; CHAIN_UNAVAILABLE above the latest block.
	Head(ctx context.Context, at messages.Height) (Head, error)
	// Known reads a header by its hash, canonical or not; CHAIN_UNAVAILABLE if no endpoint has it.
	Known(ctx context.Context, block messages.BlockRef) (Head, error)
	// Scan reads the gateway's events in the blocks from..to, both inclusive. They are proven
	// complete: either the bloom filter excludes a block, or its logs match the receipts root.
	Scan(ctx context.Context, from, to messages.Height) (BlockRange, error)
	// Nonces reads each sender's transaction count at this block, by its hash.
	Nonces(ctx context.Context, senders []messages.Address, at messages.BlockRef) (
		[]messages.SenderNonce, error)
}

// Price is the fee per unit of gas that a transaction offers, in wei (EIP-1559). 64 bits suffice
// for every chain.
type Price struct {
	Tip uint64 // to the block proposer
	Cap uint64 // maximum, tip included
}

// ChainState is the latest state of the sender's account and of some requests.
type ChainState struct {
	Height        messages.Height // of the latest block
	Time          uint64          // of that block, seconds
	ExpiredBefore uint64          // earlier deadlines have passed, with the grace period; seconds
	BlockGas      uint64          // gas limit of a block
	GasPrice      Price           // usual tip; Cap is the tip plus the current base fee
	Data          DataFee         // of a layer two
	Nonce         uint64          // the sender's transaction count, without the mempool
	Balance       messages.Wei    // the sender's
	Delegated     bool            // the sender has code by EIP-7702; see ErrInFlight
	Requests      []RequestState  // in the order of the argument
}

// RequestState is a request's state in the contract.
type RequestState struct {
	Outcome messages.Outcome // 0 if pending or unknown
	Fee     messages.Wei     // as paid, plus bumps
	Free    bool             // requests for its key cost nothing
}

// UnsignedTx is a transaction to be signed. It has settlements, a callback or entries. Without any
// it only uses up its nonce.
type UnsignedTx struct {
	Nonce    uint64
	Gas      uint64 // limit
	Price    Price
	Settles  []messages.Settle
	Callback *messages.Settle // settled before; only its failed callback is called again
	Entries  []dkg.Entry      // for the key log
}

// SignedTx is a signed transaction, which any node may journal and broadcast.
type SignedTx struct {
	Tx   []byte // EIP-2718
	Hash messages.Hash
}

// Reasons for which a pool refuses a transaction because of another one of the same account.
// Broadcast returns them wrapped.
var (
	// ErrOutbid means that the pool has a transaction of the same nonce, and replaces it only by one
	// that offers more.
	ErrOutbid = errors.New("another transaction of the nonce offers more")
	// ErrInFlight means that the pool takes one transaction at a time from an account with a
	// delegation (EIP-7702), because its code can spend the balance that pays for the others.
	ErrInFlight = errors.New("the account has a delegation, and a transaction that is not mined yet")
)

// TxSender signs and sends transactions of one account. Its errors have the same codes as Source's.
type TxSender interface {
	// Sender returns the account.
	Sender() messages.Address
	// ReadState reads all state that a transaction for these requests depends on, in one round trip.
	ReadState(ctx context.Context, requests []messages.Requested) (ChainState, error)
	// Status reads how each request had ended after block at.
	Status(ctx context.Context, requests []messages.Requested, at messages.BlockRef) (
		[]messages.Outcome, error)
	// Simulate executes settlements without a transaction and returns the gas they need. If they would
	// revert, the error is an *Unsettleable that names one culprit, so that the rest can be sent
	// without it.
	Simulate(ctx context.Context, settles []messages.Settle) (gas uint64, err error)
	// Sign signs a transaction, without network access. The error is an *Unsettleable if a settlement
	// cannot be encoded for the contract.
	Sign(draft UnsignedTx) (SignedTx, error)
	// Read returns what a signed transaction offers, and the entries that it posts.
	Read(tx []byte) (Bid, error)
	// Replace signs a transaction of this account again at another price.
	Replace(tx []byte, price Price) (SignedTx, error)
	// Broadcast sends a signed transaction to the chain. It succeeds if the chain has the transaction
	// already, in the mempool or mined.
	Broadcast(ctx context.Context, tx []byte) error
	// Mined reports whether the canonical chain contains the transaction.
	Mined(ctx context.Context, hash messages.Hash) (bool, error)
	// Height returns the height of the latest block.
	Height(ctx context.Context) (messages.Height, error)
	// Receipt returns the gas that a transaction used and the number of requests that it settled or
	// whose callback it repeated, or of entries that the key log appended; zeros if the canonical
	// chain does not contain it.
	Receipt(ctx context.Context, hash messages.Hash) (gas uint64, settled int, err error)
	// Postable returns the entries that the key log would append after the latest block. The others
	// are in the log already, or another entry of their author has taken their place.
	Postable(ctx context.Context, entries []dkg.Entry) ([]dkg.Entry, error)
	// FailedCallbacks finds the callbacks that failed in the blocks from..to.
	FailedCallbacks(ctx context.Context, from, to messages.Height) ([]messages.CallbackFailed, error)
	// RetryCallback finds the outcomes that a failed callback has to receive, and simulates the call
	// with the gas limit of its settlement. The result is nil if it has succeeded since. If it would
	// fail again, the error is an *Unsettleable.
	RetryCallback(ctx context.Context, failed messages.CallbackFailed) (
		settle *messages.Settle, gas uint64, err error)
}

// Unsettleable is the error for one settlement that the contract would reject.
type Unsettleable struct {
	Request messages.RequestID
	Err     error // the contract's reason, if it gives one
}

// Error returns the request and the contract's reason.
func (u *Unsettleable) Error() string {
	return fmt.Sprintf("settlement of %s would revert: %v", u.Request, u.Err)
}

// Unwrap returns the contract's reason.
func (u *Unsettleable) Unwrap() error { return u.Err }

// cursor is the part of the ledger that the listener uses. Reads are from memory and do not block.
type cursor interface {
	// Propose commits and applies an entry; CONFLICT if its preconditions do not hold.
	Propose(ctx context.Context, entry messages.Entry) error
	// Cursor returns the last admitted block, zero before the first.
	Cursor() messages.BlockRef
	// Final returns the highest Admit.Final applied. The ledger rejects an Unwind below it.
	Final() messages.Height
	// FinalBlocks returns final blocks that identify the ledger's chain, the highest first.
	FinalBlocks() []messages.BlockRef
	// NextRequest returns the number of the next request to admit, from 1.
	NextRequest() uint64
	// Senders returns the accounts with journaled transactions.
	Senders() []messages.Address
}

// journal is the part of the ledger that the submitter uses. Reads are from memory and do not
// block.
type journal interface {
	// Propose commits and applies an entry; CONFLICT if its preconditions do not hold.
	Propose(ctx context.Context, entry messages.Entry) error
	// Cursor returns the last admitted block, zero before the first.
	Cursor() messages.BlockRef
	// NextNonce returns the only nonce that the sender's next Send may have; false before its first.
	NextNonce(sender messages.Address) (uint64, bool)
	// Row returns a request's row, and whether it is open, in an open transaction, and known.
	Row(id messages.RequestID) (row messages.Requested, open, sent, known bool)
	// Rows returns the open rows in id order, and whether each is in an open transaction.
	Rows() iter.Seq2[messages.Requested, bool]
	// Waiting returns the open rows that are not due yet, but will be at a block time.
	Waiting(until uint64) []messages.Requested
	// Journal returns the latest transaction of every open nonce, ascending by sender and nonce.
	Journal() []messages.JournaledTx
}
