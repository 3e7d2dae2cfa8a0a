package features

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/pool"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// pending is what the plays of a run have left to undo. That is done at its end, where an interrupt cannot cut it short.
type pending struct {
	mu    sync.Mutex
	plays []leftover
	due   time.Time // by when the delayed messages of an interrupted play are in their queues
}

type leftover struct {
	probe
	names map[string]string
	held  bool // so that there is surely something to remove
}

type pendingKey struct{}

func rememberCleanup(ctx context.Context, p probe, names map[string]string, o *scripted.Observation) {
	all := casecontext.Shared[pending](ctx, pendingKey{})
	all.mu.Lock()
	defer all.mu.Unlock()
	if due := time.Now().Add(min(p.Waiting, longestDelay)); o.Course == scripted.Undecided && due.After(all.due) {
		all.due = due
	}
	if p.Cleanup != nil && p.spelling != nil && len(names) > 0 {
		all.plays = append(all.plays, leftover{p, maps.Clone(names), o.Course == scripted.Held})
	}
}

const (
	longestDelay   = 5 * time.Second
	cleanupsAtOnce = 8
)

// cleanUp plays the last steps of each feature, and then empties the destinations.
func cleanUp(ctx context.Context, t *conformance.T) string {
	all := casecontext.Shared[pending](ctx, pendingKey{})
	plays := all.plays
	all.plays = nil
	failed := make([]bool, len(plays))
	var running sync.WaitGroup
	slots := make(pool.Slots, cleanupsAtOnce)
	for i, l := range plays {
		running.Go(func() {
			defer slots.Take()()
			var o scripted.Observation
			t.Try(scripted.Observe(scripted.Play{Scenario: l.Scenario, Steps: scenario.Spelled(l.Cleanup, l.spelling), Names: l.names}, &o))
			// A broker that lacks the feature may well refuse to undo it.
			failed[i] = l.held && o.Course != scripted.Held
		})
	}
	running.Wait()
	time.Sleep(time.Until(all.due))
	remains := wire.Cleanup(ctx, t)
	var titles []string
	for i, l := range plays {
		if title := fmt.Sprintf("%s (%s)", l.Title, l.spelling.Label); failed[i] && !slices.Contains(titles, title) {
			titles = append(titles, title)
		}
	}
	if titles != nil {
		// The broker also refuses to remove what it has lost in a restart.
		remains = "The removal failed, so these may remain: " + strings.Join(titles, ", ") + ". " + remains
	}
	return strings.TrimSpace(remains)
}
