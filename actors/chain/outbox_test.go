package chain

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"kmsgateway/messages"
)

func waiting(number uint64, plaintext int, callback uint32) messages.Settle {
	return messages.Settle{
		Requested: messages.Requested{
			Request: messages.RequestID{Chain: 1, Number: number},
			Options: messages.Options{CallbackGasLimit: callback},
			Log:     messages.LogRef{Block: messages.BlockRef{Number: messages.Height(number)}},
		},
		Outcomes: []messages.HandleOutcome{{Status: messages.StatusOpened,
			Plaintext: make([]byte, plaintext), RestHash: messages.Hash{1}}},
	}
}

func numbersOf(batch []messages.Settle) (n []uint64) {
	for _, settle := range batch {
		n = append(n, settle.Requested.Request.Number)
	}
	return n
}

func TestGasOfGrowsWithTheSettlement(t *testing.T) {
	plain := gasOf(waiting(1, 32, 0))
	if plain < 100_000 || plain > 200_000 {
		t.Errorf("a plain settlement has a bound of %d gas", plain)
	}
	if got := gasOf(waiting(1, 32, 63_000)) - plain; got != 64_000 {
		t.Errorf("a callback of 63,000 gas adds %d", got)
	}
	if got := gasOf(waiting(1, 1056, 0)) - plain; got < 16*1024 {
		t.Errorf("a kilobyte of plaintext adds %d", got)
	}
	attested := waiting(1, 32, 0)
	attested.Attestation = &[48]byte{}
	if got := gasOf(attested) - plain; got < 150_000 {
		t.Errorf("an attestation adds %d", got)
	}
	two := waiting(1, 32, 0)
	two.Outcomes = append(two.Outcomes, two.Outcomes[0])
	if got := gasOf(two) - plain; got < 35_000 {
		t.Errorf("another handle adds %d", got)
	}
	if whole := defaultMaxGas / plain; whole < maxBatch {
		t.Errorf("only %d plain settlements fit into a transaction", whole)
	}
}

// For any sizes: batches keep the order, stay within the gas limit unless a single settlement
// exceeds it, and contain every settlement.
func TestTakeLimitsBatchesByGas(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		sizes := rapid.SliceOfN(rapid.IntRange(0, 1024), 1, 120).Draw(t, "plaintexts")
		callback := rapid.Uint32Range(0, 3_000_000).Draw(t, "callback gas")
		maxGas := rapid.Uint64Range(1, defaultMaxGas).Draw(t, "gas")
		outbox := newOutbox()
		for i, size := range sizes {
			if !outbox.add(waiting(uint64(i+1), size, callback)) {
				t.Fatalf("rejected %d", i+1)
			}
		}
		var all []uint64
		for len(outbox.waiting) > 0 {
			batch := outbox.take(maxGas)
			fits := func(batch []messages.Settle) bool {
				gas, size := uint64(0), 0
				for _, settle := range batch {
					gas, size = gas+gasOf(settle), size+bytesOf(settle)
				}
				return len(batch) <= maxBatch && gas <= maxGas && size <= maxTxBytes
			}
			if len(batch) == 0 || len(batch) > 1 && !fits(batch) {
				t.Fatalf("a batch of %d does not fit into %d gas", len(batch), maxGas)
			}
			if len(outbox.waiting) > 0 && fits(append(slices.Clone(batch), outbox.waiting[0])) {
				t.Fatalf("the next settlement would have fitted")
			}
			all = append(all, numbersOf(batch)...)
			outbox.finish(batch, nil)
		}
		if !slices.IsSorted(all) || len(all) != len(sizes) || len(outbox.queued) != 0 {
			t.Fatalf("took %v of %d, %d are still queued", all, len(sizes), len(outbox.queued))
		}
	})
}

func TestOutboxHoldsARequestOnce(t *testing.T) {
	outbox := newOutbox()
	if !outbox.add(waiting(1, 0, 0)) || outbox.add(waiting(1, 0, 0)) {
		t.Error("queued twice")
	}
	batch := outbox.take(defaultMaxGas)
	if outbox.add(waiting(1, 0, 0)) {
		t.Error("queued while in the current batch")
	}
	outbox.finish(batch, nil)
	if !outbox.add(waiting(1, 0, 0)) {
		t.Error("not queued after the batch has finished")
	}
	batch = outbox.take(defaultMaxGas)
	outbox.remove(batch[0].Requested.Request) // it ended, and a reorg reopened it
	outbox.add(waiting(1, 0, 0))
	outbox.finish(batch, batch)
	if got := numbersOf(outbox.take(defaultMaxGas)); !slices.Equal(got, []uint64{1}) {
		t.Errorf("in one transaction: %v", got)
	}
}

func TestOutboxIsBounded(t *testing.T) {
	outbox := newOutbox()
	for n := range uint64(maxWaiting) {
		if !outbox.add(waiting(n, 0, 0)) {
			t.Fatalf("rejected %d", n)
		}
	}
	if outbox.add(waiting(maxWaiting, 0, 0)) {
		t.Error("more than maxWaiting are queued")
	}
}

func TestOutboxRemovesEndedRequests(t *testing.T) {
	outbox := newOutbox()
	for n := uint64(1); n <= 6; n++ {
		outbox.add(waiting(n, 0, 0))
	}
	outbox.limit = 2
	batch := outbox.take(defaultMaxGas)
	outbox.remove(batch[0].Requested.Request)                 // 1, in the current batch
	outbox.remove(messages.RequestID{Chain: 1, Number: 4})    // while waiting
	outbox.unwind(messages.BlockRef{Number: 5})               // 6
	outbox.remove(messages.RequestID{Chain: 1, Number: 1000}) // unknown
	outbox.finish(batch, batch)
	outbox.limit = maxBatch
	if got := numbersOf(outbox.take(defaultMaxGas)); !slices.Equal(got, []uint64{1, 2, 3, 5}) {
		t.Errorf("left are %v", got)
	}
}

func TestRequeuedSettlementsKeepTheirOrder(t *testing.T) {
	outbox := newOutbox()
	for n := uint64(1); n <= 4; n++ {
		outbox.add(waiting(n, 0, 0))
	}
	outbox.limit = 3
	batch := outbox.take(defaultMaxGas)
	outbox.finish(batch, batch[1:])
	outbox.limit = maxBatch
	if got := numbersOf(outbox.take(defaultMaxGas)); !slices.Equal(got, []uint64{2, 3, 4}) {
		t.Errorf("next are %v", got)
	}
}

// Anybody can have thousands of tallies close at once.
func TestTalliesDoNotHoldUpRequests(t *testing.T) {
	outbox := newOutbox()
	for number := range uint64(8) {
		settle := waiting(number+1, 32, 0)
		if number < 4 || number == 6 {
			settle = messages.Settle{Requested: messages.Requested{Kind: messages.KindSum,
				Request: messages.RequestID{Number: number + 1}}}
		}
		outbox.add(settle)
	}
	for _, want := range [][]uint64{{1}, {5, 6, 8}, {2}, {3}, {4}, {7}, nil} {
		batch := outbox.take(defaultMaxGas)
		if got := numbersOf(batch); !slices.Equal(got, want) {
			t.Errorf("took %d, want %d", got, want)
		}
		outbox.finish(batch, nil)
	}
}

func TestNextAction(t *testing.T) {
	rows := []struct {
		name string
		err  error
		n    int
		want action
	}{
		{"chain unavailable", messages.ChainUnavailable("sign", nil), 5, actionWait},
		{"breaker open", messages.NewError(messages.CodeCircuitOpen, "sign", ""), 1, actionWait},
		{"timeout", messages.NewError(messages.CodeDeadline, "sign", ""), 1, actionWait},
		{"batch too large", errors.New("exceeds block gas limit"), 5, actionSplit},
		{"a single settlement", errors.New("exceeds block gas limit"), 1, actionDrop},
	}
	for _, row := range rows {
		if got := nextAction(row.err, row.n); got != row.want {
			t.Errorf("%s: %d, want %d", row.name, got, row.want)
		}
	}
}

func TestNextNonce(t *testing.T) {
	rows := []struct {
		name    string
		a       nonceState
		nonce   uint64
		wantErr string
	}{
		{"never sent", nonceState{mined: 7}, 7, ""},
		{"all mined", nonceState{true, 7, 7, 7, false}, 7, ""},
		{"some are unmined", nonceState{true, 10, 7, 7, false}, 10, ""},
		{"mined above the cursor", nonceState{true, 10, 5, 8, false}, 10, ""},
		{"fifteen are unmined", nonceState{true, 22, 7, 7, false}, 22, ""},
		{"sixteen are unmined", nonceState{true, 23, 7, 7, false}, 0, "16 transactions are unmined"},
		{"a delegated account, all mined", nonceState{true, 7, 7, 7, true}, 7, ""},
		{"a delegated account, one is unmined", nonceState{true, 8, 7, 7, true}, 0,
			"of the delegated account is not mined"},
		{"another process used the key", nonceState{true, 7, 7, 9, false}, 0, "another process uses the key"},
		{"a reorg removed mined transactions", nonceState{true, 9, 9, 7, false}, 0, "nonces 7 to 8 are neither"},
		{"a gap below the open nonces", nonceState{true, 9, 8, 7, false}, 0, "nonces 7 to 7 are neither"},
	}
	for _, row := range rows {
		nonce, err := row.a.nextNonce()
		if nonce != row.nonce || (err == nil) != (row.wantErr == "") ||
			err != nil && !strings.Contains(err.Error(), row.wantErr) {
			t.Errorf("%s: %d, %v", row.name, nonce, err)
		}
	}
}

func TestContiguousFrom(t *testing.T) {
	rows := []struct {
		name string
		open []uint64
		want uint64
	}{
		{"none open", nil, 9},
		{"three contiguous", []uint64{6, 7, 8}, 6},
		{"one contiguous, after a gap", []uint64{5, 6, 8}, 8},
		{"none contiguous", []uint64{5, 6}, 9},
	}
	for _, row := range rows {
		if got := contiguousFrom(9, row.open); got != row.want {
			t.Errorf("%s: %d, want %d", row.name, got, row.want)
		}
	}
}

func TestOverdue(t *testing.T) {
	hash, other := messages.Hash{1}, messages.Hash{2}
	tx := messages.JournaledTx{Hash: hash, SentAt: 100}
	gone := messages.JournaledTx{Hash: hash, SentAt: 100, Superseded: true}
	rows := []struct {
		name   string
		tx     messages.JournaledTx
		cursor messages.Height
		since  broadcastState
		want   bool
	}{
		{"overdue", tx, 110, broadcastState{hash: hash, broadcastAt: 255}, true},
		{"a block too early", tx, 109, broadcastState{hash: hash, broadcastAt: 255}, false},
		{"not broadcast by this leader", tx, 200, broadcastState{}, false},
		{"broadcast by this leader at this block", tx, 200, broadcastState{hash: hash, broadcastAt: 300},
			false},
		{"broadcast by this leader a block ago", tx, 200, broadcastState{hash: hash, broadcastAt: 299},
			true},
		{"replaced since", tx, 200, broadcastState{hash: other, broadcastAt: 255}, false},
		{"superseded already", gone, 200, broadcastState{hash: hash, broadcastAt: 255}, false},
		{"cursor unwound below it", tx, 98, broadcastState{hash: hash, broadcastAt: 255}, false},
	}
	for _, row := range rows {
		if got := overdue(row.tx, row.cursor, 300, 10, row.since); got != row.want {
			t.Errorf("%s: %v", row.name, got)
		}
	}
}

func TestBatchLimitShrinksAndGrows(t *testing.T) {
	outbox := newOutbox()
	outbox.shrink(50)
	outbox.shrink(25)
	if outbox.limit != 12 {
		t.Errorf("limit %d", outbox.limit)
	}
	outbox.shrink(1)
	if outbox.limit != 1 {
		t.Errorf("limit %d", outbox.limit)
	}
	for range 10 {
		outbox.grow()
	}
	if outbox.limit != maxBatch {
		t.Errorf("grew to %d", outbox.limit)
	}
}
