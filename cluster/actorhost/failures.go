package actorhost

import (
	"fmt"
	"time"

	"github.com/asynkron/protoactor-go/actor"

	"kmsgateway/messages"
)

// HandleFailure implements actor.SupervisorStrategy. It restarts an actor that panicked, which
// loses its state and the message at fault, and quarantines one that failed too often.
func (s *supervisor) HandleFailure(
	system *actor.ActorSystem, supervisor actor.Supervisor, who *actor.PID,
	_ *actor.RestartStatistics, reason, _ any,
) {
	a, known := s.byPID[who.Id]
	if !known {
		supervisor.StopChildren(who)
		return
	}
	now := s.config.Clock()
	s.failed(a, reason)
	tooMany := a.fail(now)
	if tooMany && a.state != quarantined {
		s.quarantine(a, now, reason)
	}
	switch {
	case a.stopping.Load():
		reportTerminated(system, who)
	case tooMany:
		supervisor.StopChildren(who)
	default:
		supervisor.RestartChildren(who)
	}
	s.count()
}

// reportTerminated reports an actor that panicked while stopping as terminated: the library neither
// stops it again nor notifies its parent.
func reportTerminated(system *actor.ActorSystem, who *actor.PID) {
	parent := system.NewLocalPID(supervisorID)
	system.ProcessRegistry.Remove(who)
	if process, found := system.ProcessRegistry.Get(parent); found {
		process.SendSystemMessage(parent, &actor.Terminated{Who: who})
	}
}

func (s *supervisor) quarantine(a *activation, now time.Time, reason any) {
	a.state, a.quarantinedUntil, a.waiting = quarantined, now.Add(s.config.QuarantineTime), nil
	s.inQuarantine++
	s.publish(a, messages.FactActorQuarantined, messages.CodeQuarantined,
		fmt.Sprintf("quarantined for %s: %s", s.config.QuarantineTime, text(reason)))
}

func (s *supervisor) failed(a *activation, reason any) {
	s.publish(a, messages.FactActorFailed, messages.CodeInternal, text(reason))
}
