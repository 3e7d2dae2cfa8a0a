package conformance

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
)

// maxSightings is how often a finding that does not come again is pursued. A race in one session must not hide a session that
// shows the same defect every time.
const maxSightings = 3

// An unconfirmed finding is held back until the end of the campaign, since a later round may confirm it.
type unconfirmed struct {
	res       CaseResult
	steps     json.RawMessage
	key       string
	sightings int
}

// unreported returns the keys of the findings that are new to the campaign.
func (r *run) unreported(res CaseResult) (keys []string) {
	for _, f := range res.Findings {
		key := cmp.Or(f.Checked, f.Law) + f.Reason
		if f.Verdict == Info {
			key += res.Version // it may be a fail in another
		} else if f.Reason == deathReason {
			key = crashKey(res.ID)
		}
		if !r.reported[key] && (f.Verdict != Info || f.Expected != "") {
			keys = append(keys, key)
		}
	}
	return keys
}

// isNew looks at the findings behind the verdict alone, which are what the steps repeat. Lesser ones get a later round.
func (r *run) isNew(res CaseResult) bool {
	if res.Verdict.Decided() {
		res.Findings = slices.DeleteFunc(slices.Clone(res.Findings), func(f Finding) bool { return f.Verdict != res.Verdict })
	}
	return r.unreported(res) != nil
}

// confirmRound records a round with a new finding, after repeating its steps.
func (r *run) confirmRound(ctx context.Context, o *round) {
	res := o.res
	o.in.Case.steps = res.steps
	switch {
	case o.final:
	case ctx.Err() != nil && suspicious(res):
		res.Verdict, res.Reason = Inconclusive, "interrupted before it could be confirmed: "+res.Reason
	default:
		if res = r.settle(ctx, o.in, res); r.whyDead() != "" {
			r.deathReported = true
			r.recordSuspects(r.suspectRounds(r.played), "while a finding was being confirmed")
			r.played = nil
			return
		}
	}
	u, keys := unconfirmed{res: res, steps: o.res.steps, sightings: 1}, r.unreported(res)
	r.unconfirmed = slices.DeleteFunc(r.unconfirmed, func(earlier unconfirmed) bool {
		same := slices.Contains(keys, earlier.key)
		if same {
			u.sightings += earlier.sightings
		}
		return same
	})
	if res.Verdict == Inconclusive && keys != nil && u.sightings < maxSightings {
		u.key = keys[0]
		r.unconfirmed = append(r.unconfirmed, u)
		return
	}
	r.recordFinding(r.explained(ctx, res), u.steps)
}

// recordFinding has later rounds pass over what res has found. A stall that did not come again is a pass by now, and so does not
// hide the real thing.
func (r *run) recordFinding(res CaseResult, steps json.RawMessage) {
	for _, key := range r.unreported(res) {
		r.reported[key] = true
	}
	if r.record(res); suspicious(res) {
		r.corpus.add(res.ID, steps)
	}
}
