package stuck

import (
	"context"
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
	for ; ; time.Sleep(time.Millisecond) {
		stacks, err := tracker.Stacks()
		if err != nil {
			t.Fatal(err)
		}
		if len(stacks) == 0 || stacks[0].Count < 2 {
			continue // they have not begun to wait
		}
		if len(stacks) != 1 || stacks[0].Count != 2 || !strings.Contains(stacks[0].Calls[0], "stuck.waitOn /") {
			t.Errorf("%+v", stacks)
		}
		return
	}
}
