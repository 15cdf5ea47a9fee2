package kmstest

import (
	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/actors"
)

// Router takes the answers of proxies that run without a cluster.
type Router struct {
	actors.Router // nil: proxies only answer
	Root          *actor.RootContext
}

// SendAll implements actors.Router.
func (r Router) SendAll(answers []actors.Message) {
	for _, answer := range answers {
		r.Root.Send(answer.ReplyTo, answer.Body)
	}
}
