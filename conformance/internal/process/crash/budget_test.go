package crash

import (
	"testing"
	"testing/synctest"
	"time"
)

// restartsWithin returns how often a search that begins after so much of a run may restart a target that takes so long to start.
func restartsWithin(t *testing.T, run, start time.Duration) (restarts int) {
	synctest.Test(t, func(*testing.T) {
		b := Budget{Began: time.Now()}
		time.Sleep(run)
		b.Restarted(start)
		defer b.Spend()()
		for ; b.Left("a key") > 0; restarts++ {
			time.Sleep(start)
			b.Restarted(start)
		}
	})
	return restarts
}

func TestASlowStartDoesNotUseUpTheSearchOfAShortRun(t *testing.T) {
	for _, start := range []time.Duration{5 * time.Second, time.Minute} {
		if restarts := restartsWithin(t, time.Second, start); restarts != leastRestarts+1 {
			t.Errorf("a start of %v: %d restarts", start, restarts)
		}
	}
}

func TestTheSearchTakesAThirdOfALongRun(t *testing.T) {
	if restarts := restartsWithin(t, 200*time.Second, time.Second); restarts != 100 {
		t.Errorf("%d restarts of a second, after 200 s", restarts)
	}
}
