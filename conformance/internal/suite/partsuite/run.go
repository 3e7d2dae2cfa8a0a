package partsuite

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/result"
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
	answers  *answers
	explores bool
}

func (c *checkRun) run() {
	t := c.t
	c.endIfRuledOut()
	casecontext.PaceOf(t.Context()).BarBaseline()
	defer c.giveUpIfHopeless()
	c.calibrate()
	c.endIfRuledOut() // the clock of the part may leave nothing to test
	if why := c.check.Inapplicable(c.part.Contract); why != "" {
		c.untested(why, c.check.WaitsForExpiry(c.part.Contract))
	}
	out := c.search(c.part.Contract, c.sequences())
	if c.check.Concurrent() && !c.explores && out.Failure == nil && out.Undecided == nil && !out.Reached[c.check.Laws[0]] {
		// On a busy machine threads seldom run at the same time.
		brief := c.part.Contract
		brief.StatedVolume = 1 // so that the search ends at the first overlap
		out = c.search(brief, c.check.Sequences(c.part.Contract, rand.New(rand.NewPCG(2, 2)), math.MaxInt))
	}
	if f := out.Failure; f != nil && endsProcess(f) && f.Threads == nil {
		out.Failure = c.repeat(c.part.Contract, f)
	} else if seen := c.part.sighted[c.check.Name]; f == nil && seen != nil {
		out.Failure = c.repeat(seen.Contract, seen.Failure)
	}
	t.Untested(slices.DeleteFunc(slices.Clone(c.check.Laws), func(law string) bool { return out.Reached[law] && out.Failure == nil })...)
	if out.Failure != nil {
		c.report(c.shrink(out.Failure))
		return
	}
	c.conclude(out)
}

func (c *checkRun) endIfRuledOut() {
	if why := c.check.RuledOut(c.part.Contract); why != "" {
		c.t.Unsupported("%s", why)
	}
}

func (c *checkRun) giveUpIfHopeless() {
	if why := c.answers.hopeless(); why != "" {
		casecontext.ServerOf(c.t.Context()).Abandon(why, conformance.Symptom{})
	}
}

// missAnswer keeps any repeat of the case from passing, since an answer has stayed away for good.
func (c *checkRun) missAnswer() {
	casecontext.PaceOf(c.t.Context()).Overdue(func(context.Context) bool { return false })
}

// repeat plays the sequence of a failure in a new process, and returns how it fails there. If it does not, the case ends undecided.
func (c *checkRun) repeat(contract parts.Contract, f *parts.Failure) *parts.Failure {
	var out parts.Outcome
	err := c.inProcess(c.searchDeadline(), func(r *remote) {
		r.singly = endsProcess(f)
		out = r.playUnder(contract, f.Steps)
	})
	if out.Failure == nil {
		doubt := &parts.Doubt{Seen: "seen once, and not again: " + c.headline(f)}
		if err = cmp.Or(err, out.Undecided); err != nil {
			doubt.Seen = fmt.Sprintf("seen once, and the repeat was not completed (%v): %s", err, c.headline(f))
		}
		if endsProcess(f) {
			c.missAnswer()
		} else {
			c.part.doubts[c.check.Name] = doubt
		}
		c.t.Untested(c.check.Laws...)
		c.t.Inconclusive("%v", doubt)
	}
	c.answers.hangs = c.answers.hangs || f.Fault == parts.Hangs && out.Failure.Fault == parts.Hangs
	return out.Failure
}

// conclude ends a check that has found no failure.
func (c *checkRun) conclude(out parts.Outcome) {
	t, contract := c.t, c.part.Contract
	// The runner repeats an undecided case, and takes a pass of that repeat. What an earlier attempt has seen rules that out.
	doubt := cmp.Or(out.Doubt(), c.part.doubts[c.check.Name])
	if !c.explores {
		c.part.doubts[c.check.Name] = doubt
	}
	switch missed := c.check.Missed(contract, out); {
	case doubt != nil:
		t.Untested(c.check.Laws...)
		t.Inconclusive("%v%s", doubt, orSkip)
	case errors.Is(out.Undecided, parts.ErrTooSlow):
		t.OutOfTime("%s; for more time, raise deadlines.case in the profile", contract.Unfinished(out))
	case out.Undecided != nil:
		t.Inconclusive("%v", out.Undecided)
	case c.check.Late(contract, out):
		t.OutOfTime("%s", missed)
	case missed != "" && c.check.ShowsAbsence(contract, out):
		t.Untested(c.check.Laws...)
		t.Unsupported("not reached: %s", missed)
	case missed != "" && contract.Clock == parts.RealClock && !c.check.Concurrent():
		t.Untested(c.check.Laws...)
		t.OutOfTime("the entries expired before the check came to them (%s): configure and state a longer time, of up to 5 s%s", missed, orSkip)
	case missed != "":
		t.Untested(c.check.Laws...)
		c.untested("not reached: "+missed, c.check.Timed && contract.Unfollowed)
	case contract.FullVolume() < parts.MaxCount:
		t.Note("volume", "as the contract states, the largest sequences have %d entries", contract.FullVolume())
	}
}

// orSkip is the way to a green run for a part that cannot be configured otherwise.
const orSkip = "; or leave this case out with --skip"

// untested ends a case that applies to the part. forTime says that it is for want of a clock. The run can then be green only on the
// part's own word that it has none to offer.
func (c *checkRun) untested(why string, forTime bool) {
	switch part := c.part; {
	case forTime && part.Undecided && !part.RealTime:
		part.calibrated = false // the next attempt tries again
		c.t.OutOfTime("%s", why)
	case forTime && (part.NoClock || part.RealTime):
		c.t.CannotTest("%s", why)
	}
	c.t.Inconclusive("%s%s", why, orSkip)
}

func (c *checkRun) calibrate() {
	if c.part.calibrated {
		return
	}
	var seen *parts.Sighting
	err := c.inProcess(time.Now().Add(c.t.Timing().Case/4), func(r *remote) {
		seen = c.part.Calibrate(parts.Surroundings{
			Play:      r.playUnder,
			Networked: func(parts.Contract) bool { return c.part.namespaced },
			Advances:  func() bool { return !c.part.NoClock },
			Trusted:   func() bool { return false }, // advance may do nothing
		})
	})
	if err != nil {
		c.t.Inconclusive("%v", err)
	}
	// The checks find a wrong answer again, unless it comes by chance. A hang or an exit may need just these calls.
	if seen != nil && endsProcess(c.repeat(seen.Contract, seen.Failure)) {
		c.part.sighted[c.check.Name] = seen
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

// inProcess calls use with a new process of the adapter, and returns why that has made no part.
func (c *checkRun) inProcess(deadline time.Time, use func(*remote)) error {
	if why := c.answers.hopeless(); why != "" {
		return errors.New(why)
	}
	var (
		r    *remote
		used bool
	)
	trial := c.t.Try(func(_ context.Context, t *conformance.T) {
		r = &remote{t: t, part: c.part, answers: c.answers, deadline: deadline, patience: c.answers.forCalls()}
		r.greet()
		use(r)
		used = true
	})
	err := errors.New(trial.Reason)
	if used {
		err = r.unmade
	}
	switch {
	case c.t.Context().Err() != nil:
	case err != nil && !r.opened:
		c.answers.started(err)
	case r.opened:
		c.answers.started(nil)
	}
	if r.unstarted {
		c.missAnswer()
	}
	return err
}

func (c *checkRun) searchDeadline() time.Time {
	// A failure in real time is played twice.
	waits := min(freeingTime(c.check), 2*c.check.Sleeps(c.part.Contract))
	deadline := time.Now().Add(c.t.Timing().Case*3/4 + extraTime(c.check) + waits)
	if end, limited := c.t.Context().Deadline(); limited && !c.explores && end.Add(-time.Second).Before(deadline) {
		return end.Add(-time.Second) // the calibration has taken long
	}
	return deadline
}

func (c *checkRun) search(contract parts.Contract, sequences iter.Seq[[]parts.Step]) (out parts.Outcome) {
	coverage := casecontext.SearchOf(c.t.Context()).Coverage
	err := c.inProcess(c.searchDeadline(), func(r *remote) {
		out = c.check.Search(contract, sequences, func(steps []parts.Step) parts.Outcome {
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
	if c.t.Replaying() != nil || !f.Shrinks() || f.Fault == parts.Hangs && c.part.hangIsShrunk {
		return f
	}
	c.part.hangIsShrunk = c.part.hangIsShrunk || f.Fault == parts.Hangs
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
		c.missAnswer()
	}
	c.t.Steps(f.Steps)
	c.t.Broken(conformance.Break{
		Law: f.Law, ID: f.ID, Reason: c.reason(f), Expected: f.Expected, Seen: f.Seen, Symptom: symptom, Timed: f.Fault == parts.Hangs,
	})
}
