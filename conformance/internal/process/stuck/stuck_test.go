package stuck

import (
	"context"
	"runtime"
	"strings"
	"testing"
	"time"
)

func waitOn(c chan struct{}) { <-c }

func TestATrackerCountsOnlyItsOwnGoroutinesThatCanNeverRun(t *testing.T) {
	tracker, reachable := NewTracker(), make(chan struct{})
	defer close(reachable)
	go waitOn(make(chan struct{}))
	NewTracker().Do(t.Context(), func(context.Context) { go waitOn(make(chan struct{})) })
	tracker.Do(t.Context(), func(context.Context) {
		go waitOn(reachable)
		for range 2 {
			go waitOn(make(chan struct{}))
		}
	})
	stacks, err := tracker.Stacks()
	if err != nil || len(stacks) != 1 || stacks[0].Count != 2 || !strings.Contains(stacks[0].Calls[0], "stuck.waitOn /") {
		t.Errorf("%+v, %v", stacks, err)
	}
}

func TestAGoroutineThatIsStillOnItsWayIsWaitedFor(t *testing.T) {
	tracker := NewTracker()
	tracker.Do(t.Context(), func(context.Context) {
		go func() {
			for began := time.Now(); time.Since(began) < 100*time.Millisecond; {
				runtime.Gosched()
			}
			waitOn(make(chan struct{}))
		}()
	})
	if stacks, err := tracker.Stacks(); err != nil || len(stacks) != 1 {
		t.Errorf("%+v, %v", stacks, err)
	}
}
