package campaign

import (
	"context"
	"encoding/json"
	"slices"
)

// maxSightings is how often a finding that does not come again is pursued. A race in one session must not hide a session that
// shows the same defect every time.
const maxSightings = 3

// An unconfirmed finding is held back until the end of the campaign, since a later round may confirm it.
type unconfirmed[R any] struct {
	res       R
	steps     json.RawMessage
	key       string
	sightings int
}

// unreported returns the keys of the findings that are new to the campaign.
func (c *campaign[R]) unreported(out Outcome) (keys []string) {
	for _, f := range out.Findings {
		if !c.Reported.Has(f.Key) {
			keys = append(keys, f.Key)
		}
	}
	return keys
}

// isNew looks only at the findings behind the verdict, which are what the steps repeat. Lesser ones get a later round.
func (c *campaign[R]) isNew(out Outcome) bool {
	return slices.ContainsFunc(out.Findings, func(f Finding) bool { return f.Decisive && !c.Reported.Has(f.Key) && !c.Reported.Pending(f.Key) })
}

// needsConfirming reports whether the search has to wait for a finding.
func (c *campaign[R]) needsConfirming(o *round[R]) bool {
	out := c.runner.Describe(o.res)
	return c.isNew(out) && !out.Listed
}

// confirm repeats the steps of a round with a new finding, and returns the result that holds, with its causes.
func (c *campaign[R]) confirm(ctx context.Context, o *round[R]) R {
	o.Steps = c.runner.Describe(o.res).Steps
	if o.final {
		return c.runner.Explain(ctx, o.res)
	}
	if c.runner.Describe(o.res).Listed {
		return c.runner.WithoutRepeat(o.res)
	}
	return c.runner.Confirm(ctx, o.Round, o.res)
}

// confirmAlone confirms and records the findings of a round, with nothing else running.
func (c *campaign[R]) confirmAlone(ctx context.Context, o *round[R]) {
	res := c.confirm(ctx, o)
	if !o.final && c.BlameCrashes && c.Health.Dead() != "" && ctx.Err() == nil && c.played != nil {
		c.Health.Blamed.Store(true)
		c.recordSuspects(c.suspects(c.played), "while a finding was being confirmed")
		c.played = nil
		return
	}
	c.conclude(o, res)
}

// conclude records what a confirmation has returned.
func (c *campaign[R]) conclude(o *round[R], res R) {
	c.recording.Lock()
	defer c.recording.Unlock()
	out := c.runner.Describe(res)
	u, keys := unconfirmed[R]{res: res, steps: o.Steps, sightings: 1}, c.unreported(out)
	c.unconfirmed = slices.DeleteFunc(c.unconfirmed, func(earlier unconfirmed[R]) bool {
		same := slices.Contains(keys, earlier.key)
		if same {
			u.sightings += earlier.sightings
		}
		return same
	})
	if out.Class == Inconclusive && keys != nil && u.sightings < maxSightings && !c.runner.Describe(o.res).Listed {
		u.key = keys[0]
		c.unconfirmed = append(c.unconfirmed, u)
		return
	}
	c.recordFinding(res, u.steps)
}

// recordFinding has later rounds pass over what res has found. A stall that did not come again is a pass by now, and so does not
// hide a real one.
func (c *campaign[R]) recordFinding(res R, steps json.RawMessage) {
	out := c.runner.Describe(res)
	for _, f := range out.Findings {
		c.Reported.add(f.Key)
	}
	c.runner.Record(res)
	if out.suspicious() {
		c.Corpus.add(out.ID, steps)
	}
}
