package features

import (
	"fmt"
	"maps"
	"time"

	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

const longestDelay = 5 * time.Second

// rememberCleanup has the last steps of a feature played at the end of the run.
func (p probe) rememberCleanup(known *wire.Behaviour, names map[string]string, o *scripted.Observation) {
	if o.Course == scripted.Undecided && p.Waiting > 0 {
		// The delayed messages of an interrupted play have to be in their queues before those are emptied.
		due := time.Now().Add(min(p.Waiting, longestDelay))
		known.AtCleanup(func(*wire.T) []string {
			time.Sleep(time.Until(due))
			return nil
		})
	}
	if p.Cleanup == nil || p.spelling == nil || len(names) == 0 {
		return
	}
	play, held := scripted.Play{Scenario: p.Scenario, Steps: scenario.Spelled(p.Cleanup, p.spelling), Names: maps.Clone(names), Undoes: true}, o.Course == scripted.Held
	known.AtCleanup(func(s *wire.T) []string {
		var undone scripted.Observation
		s.Try(scripted.Observe(play, &undone))
		// A broker that lacks the feature may well refuse to undo it.
		if held && undone.Course != scripted.Held {
			return []string{fmt.Sprintf("%s (%s)", p.Title, p.spelling.Label)}
		}
		return nil
	})
}
