package ledger

import (
	"reflect"

	"github.com/hashicorp/raft"
)

// await returns the error of a future of Apply or Barrier, at the latest when the replica closes.
// Raft 1.8.0 never completes one that is still queued at its shutdown. It has a field for that,
// but sets it for other futures only, and its type is not exported.
func (r *replica) await(future raft.Future) error {
	if queued := reflect.ValueOf(future); queued.Kind() == reflect.Pointer {
		queued.Elem().FieldByName("ShutdownCh").Set(reflect.ValueOf(r.files.retry.closing))
	}
	return future.Error()
}
