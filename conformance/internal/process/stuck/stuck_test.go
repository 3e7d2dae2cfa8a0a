package stuck

import (
	"context"
	"slices"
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

func TestOnlyWhatGrowsInsideTheLibraryIsALeak(t *testing.T) {
	const loop, lock = "example.com/sse/v2.(*Client).readLoop /src/client.go:7", "sync.(*Mutex).Lock /go/mutex.go:1"
	for name, c := range map[string]struct {
		before, after []Stack
		want          []Leak
	}{
		"each client":  {nil, []Stack{{3, []string{lock, loop}}}, []Leak{{"sse.Client.readLoop", 3, "/src/client.go:7"}}},
		"once":         {nil, []Stack{{1, []string{loop}}}, nil},
		"earlier":      {[]Stack{{5, []string{loop}}}, []Stack{{6, []string{loop}}}, nil},
		"the program":  {nil, []Stack{{3, []string{loop, "main.follow /src/main.go:3"}}}, nil},
		"Go's library": {nil, []Stack{{3, []string{lock}}}, nil},
	} {
		if got := Between(c.before, c.after); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
