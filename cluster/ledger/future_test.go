package ledger

import (
	"io"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"kmsgateway/messages"
)

// heldFSM applies nothing until release is closed.
type heldFSM struct {
	raft.MockFSM
	release chan struct{}
}

func (f *heldFSM) Apply(*raft.Log) any { <-f.release; return results(nil) }

// Logs that are committed wait in a queue for the FSM, and raft abandons that queue at its shutdown.
func TestNothingWaitsForARaftThatHasShutDown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config, store, fsm := raft.DefaultConfig(), raft.NewInmemStore(), &heldFSM{release: make(chan struct{})}
		config.LocalID, config.LogOutput = "n1", io.Discard
		address, transport := raft.NewInmemTransport("")
		var r replica
		r.files = new(files)
		var err error
		_, r.files.retry = newRetryTransport(transport, config.HeartbeatTimeout, nil)
		if r.raft, err = raft.NewRaft(config, fsm, store, store, raft.NewInmemSnapshotStore(), transport); err != nil {
			t.Fatal(err)
		}
		r.raft.BootstrapCluster(raft.Configuration{Servers: []raft.Server{{ID: "n1", Address: address}}})
		<-r.raft.LeaderCh()
		var waiting sync.WaitGroup
		commit := func() error { _, _, err := r.commit(nil); return err }
		for range 15 {
			for _, wait := range []func() error{commit, r.barrier} {
				waiting.Go(func() {
					if err := wait(); err != nil && messages.CodeOf(err) != messages.CodeShuttingDown {
						t.Error(err)
					}
				})
				synctest.Wait()
			}
		}
		r.files.retry.stop()
		shutdown := r.raft.Shutdown()
		close(fsm.release)
		if err := shutdown.Error(); err != nil {
			t.Error(err)
		}
		waiting.Wait()
	})
}
