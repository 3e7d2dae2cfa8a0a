package property

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// replay plays the steps of a replay file: a counterexample, or the sessions that came before a crash.
func (x *search) replay(raw json.RawMessage) {
	found, several, err := x.readReplay(raw)
	if err != nil {
		x.t.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	if several != nil {
		if slices.ContainsFunc(several, func(steps stored.Session) bool { return generator.FirstImpossible(x.Abilities, steps) >= 0 }) {
			x.t.Skipped("steps that the target cannot do")
		}
		x.t.Played(several)
		x.repeat(counterexample{}, several, x.t.Timing().Reply/2)
		return
	}
	if i := generator.FirstImpossible(x.Abilities, found.Steps); i >= 0 {
		x.t.Inconclusive("step %d of the replay (%s) makes no sense there, or the target cannot do it", i+1, session.Brief(found.Steps[i]))
	}
	x.t.Steps(found)
	x.repeat(found, []stored.Session{found.Steps}, x.t.Timing().Reply)
}

func (x *search) readReplay(raw json.RawMessage) (found counterexample, several []stored.Session, err error) {
	var list []json.RawMessage
	if json.Unmarshal(raw, &list) != nil {
		err = json.Unmarshal(raw, &found)
		return found, nil, err
	}
	switch {
	case len(list) == 0:
		return found, nil, errNoSession
	case list[0][0] != '{':
		err = json.Unmarshal(raw, &several)
	case x.oldInputs != nil:
		several, err = x.oldInputs(raw, x.Abilities)
	default:
		// The first releases have the moves alone, and asked for every receipt. Their finding may be the missing RECEIPT of the last one.
		if err = json.Unmarshal(raw, &found.Steps); err == nil && len(found.Steps) > 0 {
			last := &found.Steps[len(found.Steps)-1]
			session.MarkReceipt(last, scenario.NameAlways, x.Unreceipted[last.Frame.Command])
		}
	}
	return found, several, err
}

var errNoSession = errors.New("they hold no session")

// UnmarshalJSON also reads the session under the key that releases up to c62bafb2 have for it.
func (c *counterexample) UnmarshalJSON(data []byte) error {
	type plain counterexample
	var file struct {
		plain
		Steps *stored.Session `json:"scenario"`
		Moves *stored.Session `json:"moves"`
	}
	if err := json.Unmarshal(data, &file); err != nil {
		return err
	}
	held := cmp.Or(file.Steps, file.Moves)
	if held == nil {
		return errNoSession
	}
	*c = counterexample(file.plain)
	c.Steps = *held
	return nil
}

// repeat plays sessions until one fails. A race needs several tries. Each is judged by itself, so that more of them accuse nobody wrongly.
func (x *search) repeat(want counterexample, sessions []stored.Session, within time.Duration) {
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
		for _, steps := range sessions {
			outcomes := make([]outcome, width)
			triage.SideBySide(width, x.t.Parallel(), func(i int) { outcomes[i] = x.play(x.tidy(steps), false) })
			for _, o := range outcomes {
				last, anyEnded = o, anyEnded || o.end == complete
				o.found = slices.DeleteFunc(slices.Clone(o.found), func(f conformance.Finding) bool { return f.Law != want.Law && want.Law != "" })
				if i := slices.IndexFunc(o.found, func(f conformance.Finding) bool { return f.Base() == want.Base || want.Base == "" }); i >= 0 {
					want.Steps, want.Law = o.steps, o.found[i].Law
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
