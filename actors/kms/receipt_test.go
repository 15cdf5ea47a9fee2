package kms_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"kmsgateway/actors/kms/kmstest"
	"kmsgateway/messages"
)

// The proxy sends the receipts of events to the party. A request whose receipt is missing, late or
// too large is sent without it.
func TestProxySendsReceiptsWithRequests(t *testing.T) {
	small := &messages.ReceiptProof{Leaf: make([]byte, 1000)}
	large := &messages.ReceiptProof{Leaf: make([]byte, messages.MaxReceipts+1)}
	want := []*messages.ReceiptProof{small, small, nil, nil, nil}
	runTest(t, func(f *fixture) {
		f.config.Receipt = func(ctx context.Context, log messages.LogRef) (*messages.ReceiptProof, error) {
			switch log.LogIndex {
			case 0, 1:
				return small, nil
			case 2:
				return large, nil
			case 3:
				return nil, messages.ChainUnavailable("read receipts", errors.New("connection refused"))
			default:
				<-ctx.Done()
				return nil, ctx.Err()
			}
		}
	}, func(t *testing.T, f *fixture) {
		for i := range want {
			request := kmstest.SignShare(i, 1, 1)
			request.Log.LogIndex = uint32(i)
			f.send(request)
		}
		f.wantShares(f.wait(time.Second), 0, len(want))
		attestation := kmstest.SignOutcomes(9, 1)
		f.send(attestation)
		f.wait(time.Second)
		for _, call := range f.parties["one"].Calls() {
			for _, request := range call.Requests {
				switch request := request.(type) {
				case messages.SignShare:
					if request.Receipt != want[request.Log.LogIndex] {
						t.Errorf("request %d was sent with receipt %v", request.Log.LogIndex, request.Receipt)
					}
				case messages.SignOutcomes:
					if request.Receipt != small {
						t.Error("an attestation was requested without the receipt")
					}
				}
			}
		}
	})
}

// Each call says whether the party may sign jointly: an older node may come back at any time.
func TestProxyAllowsJointSignaturesWhileAllNodesReadThem(t *testing.T) {
	var allRead atomic.Bool
	runTest(t, func(f *fixture) { f.config.Joint = allRead.Load }, func(t *testing.T, f *fixture) {
		for i, want := range []bool{false, true, false} {
			allRead.Store(want)
			f.send(kmstest.SignShare(i, 1, 1))
			f.wait(time.Second)
			if sent := f.parties["one"].Calls()[i].Requests[0].(messages.SignShare); sent.Joint != want {
				t.Errorf("call %d allows a joint signature: %t", i, sent.Joint)
			}
		}
	})
}
