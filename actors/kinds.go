package actors

import (
	"time"

	"github.com/asynkron/protoactor-go/actor"
)

// Kinds of virtual actors and of the leader's singletons.
const (
	KindRequest     = "request"   // id: RequestID.String()
	KindTimeKey     = "time"      // id as of KindRequest; reached from its own node only
	KindDispatch    = "dispatch"  // singleton of the leader, id ""
	KindSubmitter   = "submitter" // singleton of the leader, id ""
	KindUserDecrypt = "intake"    // one on every node, reached from that node only, id ""
)

// KindKMS returns the kind of a region's KMS proxies. Their id is the party's index in decimal. The
// kind of region "" is registered for all regions.
func KindKMS(region string) string { return "kms@" + region }

// Kind describes a kind of virtual actors. The cluster places, activates, supervises and passivates
// them. New must be cheap and must not block.
type Kind struct {
	Name     string
	New      func(id string) actor.Actor
	Idle     time.Duration // passivated after this time without a message; 0 means never
	Restarts int           // max restarts within Window; then the id is quarantined
	Window   time.Duration
}

// Router sends a message to the virtual actor (kind, id) and activates it if needed. It never
// blocks. The message may be lost. Replies go to sender, which may be nil.
type Router interface {
	Send(kind, id string, msg any, sender *actor.PID)
}
