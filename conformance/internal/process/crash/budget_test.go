package crash

import (
	"testing"
	"testing/synctest"
	"time"
)

// experimentsAfter returns how many experiments of some length a search may play that begins after so much of a run.
func experimentsAfter(t *testing.T, run, each time.Duration) (played int) {
	synctest.Test(t, func(*testing.T) {
		b := Budget{Began: time.Now()}
		time.Sleep(run)
		defer b.Spend()()
		for ; b.AllowsExperiment("a key"); played++ {
			time.Sleep(each)
			b.Experimented()
		}
	})
	return played
}

func TestASlowTargetDoesNotUseUpTheSearchOfAShortRun(t *testing.T) {
	for _, each := range []time.Duration{time.Second, time.Minute} {
		if played := experimentsAfter(t, time.Second, each); played != leastExperiments {
			t.Errorf("%d experiments of %v", played, each)
		}
	}
}

func TestTheSearchTakesAThirdOfALongRun(t *testing.T) {
	if played := experimentsAfter(t, 200*time.Second, time.Second); played != 100 {
		t.Errorf("%d experiments of a second, after 200 s", played)
	}
}
