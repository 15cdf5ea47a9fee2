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

// Router sends messages to virtual actors and activates them if needed. It never blocks. Messages
// may be lost.
type Router interface {
	// Send sends a message to the actor (kind, id). Replies go to sender, which may be nil.
	Send(kind, id string, msg any, sender *actor.PID)
	// SendAll sends all that is for the actors of one node as one message. Each actor still receives
	// its own part, and fails alone.
	SendAll([]Message)
}

// Message is what SendAll sends to one actor.
type Message struct {
	Kind, ID string     // of the receiver
	ReplyTo  *actor.PID // in place of Kind and ID: the sender of the message that this one answers
	Body     any
	Sender   *actor.PID // may be nil
}
