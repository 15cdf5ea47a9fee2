package tick_test

import (
	"testing"
	"testing/synctest"
	"time"

	"kmsgateway/messages/tick"
)

func TestWorkThatBeganApartWakesTogether(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now() // midnight
		if got := tick.Until(time.Second); got != time.Second {
			t.Errorf("at a multiple, the next one is in %s", got)
		}
		<-time.After(130 * time.Millisecond)
		slow := tick.After(time.Second)
		<-time.After(800 * time.Millisecond)
		fast := tick.After(100 * time.Millisecond)
		if a, b := (<-slow).Sub(began), (<-fast).Sub(began); a != time.Second || b != time.Second {
			t.Errorf("they wake after %s and %s", a, b)
		}
	})
}
