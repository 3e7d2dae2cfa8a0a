package conformance

import (
	"sync/atomic"
	"testing"
	"time"
)

func TestAWaitIsNotRepeatedBesideACaseThatLoadsTheTarget(t *testing.T) {
	var overloaded atomic.Bool
	loaded := make(chan struct{})
	res, err := judge(t, Config{Parallel: 8},
		does("heavy", func(t *T) {
			for range manyConnections {
				t.Dial("one of many")
			}
			overloaded.Store(true)
			close(loaded)
			time.Sleep(300 * time.Millisecond) // the behaviour under test: the load lasts beyond the other case's first attempt
			overloaded.Store(false)
		}),
		does("light", func(t *T) {
			<-loaded
			if overloaded.Load() {
				t.Broken(Break{Law: "STOMP-FRAME-001", Reason: "an answer comes", Timed: true})
			}
		}),
	)
	if err != nil || verdicts(res)["light"] != Pass {
		t.Errorf("%v, %v", verdicts(res), err)
	}
}
