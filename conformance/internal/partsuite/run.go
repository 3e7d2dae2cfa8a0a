package partsuite

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"iter"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/parts"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/spec"
)

// drawnSequences is how many sequences a random check plays in a case, or in a round of a campaign.
const drawnSequences = 50

// A checkRun is one check as a case. It starts its processes in trials, so that it outlives one that hangs or ends.
type checkRun struct {
	t        *conformance.T
	check    parts.Check
	part     *describedPart
	language *parts.Language
	explores bool
}

func (c *checkRun) run() {
	t := c.t
	c.calibrate()
	if why := c.check.Inapplicable(c.part.Contract); why != "" {
		c.untested(why)
	}
	out := c.search(c.sequences(), false)
	if out.Failure != nil && endsProcess(out.Failure) && out.Failure.Threads == nil {
		if out = c.search(slices.Values([][]parts.Step{out.Failure.Steps}), true); out.Failure == nil {
			t.OutOfTime("the adapter hung or ended, but was not seen to do so again with one call at a time")
		}
	}
	t.Untested(slices.DeleteFunc(slices.Clone(c.check.Laws), func(law string) bool { return out.Reached[law] && out.Failure == nil })...)
	switch {
	case out.Failure != nil:
		c.report(c.shrink(out.Failure))
	case errors.Is(out.Undecided, parts.ErrTooSlow):
		t.OutOfTime("%s; for more time, raise deadlines.case in the profile", c.part.Unfinished(out))
	case out.Doubt() != nil && out.Doubt().OfContract:
		t.Untested(c.check.Laws...)
		c.untested("not decided: " + out.Doubt().Seen)
	case out.Undecided != nil:
		t.Inconclusive("%v", out.Undecided)
	case c.check.Late(c.part.Contract, out):
		t.OutOfTime("%s", c.check.Missed(c.part.Contract, out))
	case c.check.Missed(c.part.Contract, out) != "":
		t.Untested(c.check.Laws...)
		c.untested("not reached: " + c.check.Missed(c.part.Contract, out))
	case c.part.FullVolume() < parts.MaxCount:
		t.Note("volume", "as the contract states, the largest sequences have %d entries", c.part.FullVolume())
	}
}

// untested ends the case. It lets the run pass only if the reason lies in the part or its contract.
func (c *checkRun) untested(why string) {
	part := c.part
	switch unseen := c.check.Timed && c.check.Needs(part.Contract) == "" && part.Unfollowed && !part.RealTime; {
	case unseen && part.Undecided:
		part.calibrated = false // the next attempt tries again
		c.t.OutOfTime("%s", why)
	// A table that has a clock and promises to forget, but never does, may well be broken.
	case unseen && c.check.Laws[0] == partlaw.DedupeExpiry && !part.NoClock:
		c.t.Inconclusive("%s", why)
	}
	c.t.Unsupported("%s", why)
}

func (c *checkRun) calibrate() {
	if c.part.calibrated {
		return
	}
	err := c.inProcess(time.Now().Add(c.t.Timing().Case/4), func(r *remote) {
		r.patience = min(r.patience, 2*time.Second)
		c.part.Calibrate(parts.Surroundings{
			Play:      r.playUnder,
			Networked: func(parts.Contract) bool { return c.part.namespaced },
			Advances:  func() bool { return !c.part.NoClock },
			Trusted:   func() bool { return false }, // advance may do nothing
		})
	})
	if err != nil {
		c.t.Inconclusive("%v", err)
	}
	c.part.calibrated = true
}

func endsProcess(f *parts.Failure) bool { return f.Fault == parts.Hangs || f.Fault == parts.Exits }

func (c *checkRun) sequences() iter.Seq[[]parts.Step] {
	if raw := c.t.Replaying(); raw != nil {
		var steps []parts.Step
		if err := cmp.Or(json.Unmarshal(raw, &steps), parts.ValidateSteps(steps)); err != nil {
			c.t.Inconclusive("the steps of the replay cannot be read: %v", err)
		}
		times := 1
		if c.check.Concurrent() {
			times = 20 * drawnSequences
		}
		return slices.Values(slices.Repeat([][]parts.Step{steps}, times))
	}
	// A fixed case finds the same under any seed.
	random := rand.New(rand.NewPCG(1, 1))
	if c.explores {
		random = c.t.Rand()
	}
	return c.check.Sequences(c.part.Contract, random, c.t.Sessions(drawnSequences))
}

// inProcess calls use with a new process of the adapter, and returns why it could not.
func (c *checkRun) inProcess(deadline time.Time, use func(*remote)) error {
	used := false
	trial := c.t.Try(func(_ context.Context, t *conformance.T) {
		t.Greet(protocol, nil)
		use(&remote{t: t, part: c.part, deadline: deadline, patience: t.Timing().Reply})
		used = true
	})
	if !used {
		return errors.New(trial.Reason)
	}
	return nil
}

func (c *checkRun) search(sequences iter.Seq[[]parts.Step], singly bool) (out parts.Outcome) {
	coverage := casecontext.SearchOf(c.t.Context()).Coverage
	deadline := time.Now().Add(c.t.Timing().Case*3/4 + extraTime(c.check))
	if end, limited := c.t.Context().Deadline(); limited && !c.explores && end.Add(-time.Second).Before(deadline) {
		deadline = end.Add(-time.Second) // the calibration has taken long
	}
	err := c.inProcess(deadline, func(r *remote) {
		r.singly = singly
		out = c.check.Search(c.part.Contract, sequences, func(steps []parts.Step) parts.Outcome {
			played := r.play(steps)
			if !c.explores {
				return played
			}
			if c.t.Replaying() == nil && c.t.TimeUp() {
				r.deadline = time.Time{} // the search ends with its next call
			}
			coverage.Played(c.part.Role.Features(steps)...)
			if f := played.Failure; f != nil && !r.dead && c.t.Replaying() == nil && c.t.Reported(f.Law, c.reason(f)) {
				played.Failure = nil
			}
			return played
		})
	})
	out.Undecided = cmp.Or(err, out.Undecided)
	return out
}

func (c *checkRun) shrink(f *parts.Failure) *parts.Failure {
	if c.t.Replaying() != nil || !f.Shrinks() {
		return f
	}
	budget := min(c.t.Timing().Case/4, 10*time.Second)
	if end, limited := c.t.Context().Deadline(); limited {
		budget = min(budget, time.Until(end)/3)
	}
	deadline := time.Now().Add(budget)
	inTime := func() bool { return time.Now().Before(deadline) }
	// A process that cannot be started leaves the failure as it is.
	if !endsProcess(f) {
		_ = c.inProcess(deadline, func(r *remote) { f = parts.Shrink(f, r.play, func() bool { return inTime() && !r.dead }) })
		return f
	}
	return parts.Shrink(f, func(steps []parts.Step) (out parts.Outcome) {
		_ = c.inProcess(deadline, func(r *remote) {
			r.singly, r.patience = true, min(r.patience, time.Second)
			out = r.play(steps)
		})
		return out
	}, inTime)
}

func (c *checkRun) headline(f *parts.Failure) string {
	return c.part.Role.Title + ": " + strings.ToLower(f.Headline[:1]) + f.Headline[1:]
}

// reason tells the faults of one law apart, which is how a campaign knows what it has reported.
func (c *checkRun) reason(f *parts.Failure) string {
	laws := suitedef.LawsOf(protocol)
	law := laws[slices.IndexFunc(laws, func(l spec.Law) bool { return l.ID == f.Law })]
	return law.Title + " (" + c.part.Role.Name + "/" + f.ID + ")"
}

// inOneLine is for the terminal. The transcript has all lines.
func inOneLine(script []string) string {
	const most = 12
	if len(script) > most {
		script = append([]string{"…"}, script[len(script)-most:]...)
	}
	return "calls: " + strings.Join(script, " | ")
}

func (c *checkRun) report(f *parts.Failure) {
	script := c.language.Script(c.part.Contract, f)
	for _, line := range script {
		c.t.Event("calls", line)
	}
	symptom := conformance.Symptom{Headline: c.headline(f), Consequence: result.Misbehaves, Effect: inOneLine(script)}
	if hint := c.part.Hint(f); hint != "" {
		symptom.Effect = "(" + hint + ") " + symptom.Effect // the terminal cuts a long line of calls
	}
	if endsProcess(f) {
		symptom.Consequence = result.Crashes
	}
	c.t.Steps(f.Steps)
	c.t.Broken(conformance.Break{
		Law: f.Law, ID: f.ID, Reason: c.reason(f), Expected: f.Expected, Seen: f.Seen, Symptom: symptom, Timed: f.Fault == parts.Hangs,
	})
}
