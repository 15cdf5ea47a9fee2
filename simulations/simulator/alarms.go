package simulator

import "time"

// AlarmPlan describes calls that an app books at the start of a run.
type AlarmPlan struct {
	Count int           `yaml:"count" validate:"min=0,max=1000"`
	Due   time.Duration `yaml:"due" validate:"min=1s,max=24h"`  // the first alarm
	Every time.Duration `yaml:"every" validate:"min=0,max=24h"` // between the times of two
}

// DueAfter returns the time of the n-th alarm, counted from 0.
func (p AlarmPlan) DueAfter(n int) time.Duration { return p.Due + time.Duration(n)*p.Every }

// bookAlarms books all alarms.
func (s *simulation) bookAlarms() {
	plan := s.plan.Load.Alarms
	for n := range plan.Count {
		due := time.Now().Add(plan.DueAfter(n))
		s.history.recordSubmitted(s.chain.Book(app, uint64(due.Unix()), callbackGas).Digest, due)
	}
}
