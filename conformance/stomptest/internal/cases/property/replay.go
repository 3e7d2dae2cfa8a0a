package property

import (
	"encoding/json"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// replay plays the steps of a replay file: a counterexample, or the sessions that came before a crash.
func (x *search) replay(raw json.RawMessage) {
	var found counterexample
	var several [][]move
	if json.Unmarshal(raw, &several) != nil {
		several = nil
	}
	switch {
	case len(several) > 0:
	case json.Unmarshal(raw, &found) == nil && len(found.Moves) > 0:
	case x.migrate != nil:
		var err error
		if several, err = x.migrate(raw, x.abilities); err != nil || len(several) == 0 {
			x.t.Inconclusive("the steps of the replay cannot be read: %v", err)
		}
	default:
		// Earlier releases have the moves alone.
		if err := json.Unmarshal(raw, &found.Moves); err != nil || len(found.Moves) == 0 {
			x.t.Inconclusive("the steps of the replay cannot be read: %v", err)
		}
		// Those releases asked for every receipt. Their finding may be the missing RECEIPT of the last move, so that move still asks for it.
		if s, last := check.NewT(x.t), &found.Moves[len(found.Moves)-1]; s.Has(traits.Receipts) {
			last.Insists = unreceipted(s)[last.command()]
		}
	}
	if len(several) > 0 {
		if slices.ContainsFunc(several, func(moves []move) bool { return len(x.possible(moves)) < len(moves) }) {
			x.t.Skipped("steps that the target cannot do")
		}
		x.t.Played(several)
		x.repeat(counterexample{}, several, x.t.Timing().Reply/2)
		return
	}
	state := newScene(x.abilities)
	for i, m := range found.Moves {
		if !state.Allows(m) {
			x.t.Inconclusive("step %d of the replay (%s) makes no sense there, or the target cannot do it", i+1, m)
		}
		state = state.After(m)
	}
	x.t.Steps(found)
	x.repeat(found, [][]move{found.Moves}, x.t.Timing().Reply)
}

// repeat plays sessions until one fails. A race needs several tries. Each is judged by itself, so that more of them accuse nobody wrongly.
func (x *search) repeat(want counterexample, sessions [][]move, within time.Duration) {
	tries, width := 20, 1
	switch {
	case want.Racy && !want.Timed: // a target may be silent because many plays at once have overloaded it
		width = triage.RacyPlays
	case !want.Racy && want.Law != "":
		tries = steadyPlays
	}
	var last, similar outcome
	anyEnded := false
	for start, try := time.Now(), 0; try == 0 || try < tries && (time.Since(start) < within || x.once && try < steadyPlays); try++ {
		for _, moves := range sessions {
			outcomes := make([]outcome, width)
			triage.SideBySide(width, x.t.Parallel(), func(i int) { outcomes[i] = x.play(x.possible(moves), false) })
			for _, o := range outcomes {
				last, anyEnded = o, anyEnded || o.playedAll
				o.found = slices.DeleteFunc(slices.Clone(o.found), func(f conformance.Finding) bool { return f.Law != want.Law && want.Law != "" })
				if i := slices.IndexFunc(o.found, func(f conformance.Finding) bool { return f.Base() == want.Base || want.Base == "" }); i >= 0 {
					want.Moves, want.Law = o.moves, o.found[i].Law
					x.report(want, o.res, o.found[i])
					return
				}
				// A race may break one law in several ways, of which the one that was seen first is to be confirmed.
				if len(o.found) > 0 {
					similar = o
				}
			}
			x.t.Adopt(last.res)
			if !x.t.Try(check.Alive).Verdict.Decided() {
				return // another try would replace the evidence of a crash, which the runner judges
			}
		}
	}
	if len(similar.found) > 0 {
		x.report(want, similar.res, similar.found[0])
		return
	}
	if !last.connected {
		x.t.Inconclusive("the session could not be played: %s", last.over)
	}
	// Some of the sessions before a crash ended early when they were recorded, too. So one that ends is enough.
	if !anyEnded {
		x.t.Inconclusive("the session could not be played to its end: %s", last.whyUnfinished())
	}
	x.t.Step()
}
