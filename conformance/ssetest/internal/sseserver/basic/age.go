package basic

import (
	"fmt"
	"slices"
	"sync"

	"github.com/dustin/go-humanize"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A Exchange is a plain exchange that is repeated as the server grows older.
type Exchange int

const (
	Delivery Exchange = iota
	FanOut
	Replay
)

// All are the exchanges, the plainest first.
var All = [...]Exchange{Delivery, FanOut, Replay}

func (b Exchange) play(t *check.T) {
	switch b {
	case Delivery:
		plainDelivery(t, "a")
	case FanOut:
		plainDelivery(t, "a", "b")
	case Replay:
		PlainResume(t)
	}
	Held(t, b)
}

func (b Exchange) appliesTo(t *check.T) bool {
	needs := [][]string{{feed.HasPublish}, {feed.HasPublish, feed.HasFanOut}, {feed.HasPublish, feed.HasIDs, feed.HasReplay}}[b]
	return !slices.ContainsFunc(needs, func(option string) bool { return !t.Has(option) })
}

// ages say after how many events of the run a basic exchange has held, and has first failed after that; 0: not yet.
type ages struct {
	mu sync.Mutex
	of [len(All)]ageRange
}

type ageRange struct{ firstHeld, lastHeld, failed int64 }

func (a *ages) update(b Exchange, change func(*ageRange)) ageRange {
	a.mu.Lock()
	defer a.mu.Unlock()
	change(&a.of[b])
	return a.of[b]
}

func (a *ages) get(b Exchange) ageRange { return a.update(b, func(*ageRange) {}) }

// Held notes that an exchange has held at the server's present age.
func Held(t *check.T, b Exchange) {
	now := t.Memory().Published.Load()
	Remembered(t.Context()).ages.update(b, func(r *ageRange) {
		if r.firstHeld == 0 {
			r.firstHeld = now
		}
		if r.failed == 0 {
			r.lastHeld = now
		}
	})
}

// try plays a basic exchange in the session of the feed, since a session has an age of its own.
func try(t *check.T, b Exchange) (trial conformance.CaseResult, found *conformance.Finding) {
	trial = t.Case().Try(check.RunControl(func(c *check.T) {
		c.Unmonitored, c.Heavy, c.StandsForCase = true, true, true
		c.JoinSession(t.Feed)
		b.play(c)
	}))
	if i := slices.IndexFunc(trial.Findings, func(f conformance.Finding) bool { return f.Verdict == conformance.Fail }); i >= 0 {
		found = &trial.Findings[i]
	}
	return trial, found
}

// Learn plays the basic exchanges that have not held yet, so that they can be compared later.
func Learn(t *check.T, exchanges ...Exchange) {
	for _, b := range exchanges {
		if b.appliesTo(t) && !HasHeld(t, b) {
			try(t, b)
		}
	}
}

// OnceInUse is the condition of a failure of age.
const OnceInUse = "once it has been in use"

// LeastAge is how many events must lie between a pass and a failure for age to be the difference.
const LeastAge = 100

// SuspectAge ends the case if a basic exchange that held earlier in the run now fails every time. All that fails from then on is that one
// defect. It closes the case's streams, and returns the trials.
func SuspectAge(t *check.T) (trials []conformance.CaseResult) {
	now := t.Memory().Published.Load()
	for _, b := range All {
		first := Remembered(t.Context()).ages.get(b).firstHeld
		if t.IsControl || first == 0 || now-first < LeastAge || b == Replay && !t.Resumes {
			continue
		}
		for _, s := range t.Streams {
			s.Close()
		}
		trial, found := try(t, b)
		trials = append(trials, trial)
		if found != nil && isSteady(t, b, *found) {
			reportAge(t, b, now, trial, *found)
		}
		if trial.Verdict != conformance.Pass {
			break
		}
	}
	return trials
}

// isSteady tells a failure of age from one that comes now and then at any age. The runner repeats one that rests on a deadline.
func isSteady(t *check.T, b Exchange, found conformance.Finding) bool {
	if _, seenBefore := t.Symptoms().Load(found.Key()); seenBefore || t.Memory().Split.Load() != nil {
		return false
	}
	// A loss at regular intervals can meet each of the tries below, since they all publish as many events.
	if _, losesAtAnyAge := t.Symptoms().Load(eventdiff.Lost().Key()); losesAtAnyAge && found.Kind == conformance.SymptomMissing {
		return false
	}
	for i := 0; i < 3 && !found.Timed; i++ {
		if _, again := try(t, b); again == nil || again.Key() != found.Key() {
			return false
		}
	}
	return true
}

func reportAge(t *check.T, b Exchange, now int64, trial conformance.CaseResult, found conformance.Finding) {
	r := Remembered(t.Context()).ages.get(b)
	if r.failed == 0 {
		r.failed = now
	}
	if !found.Timed {
		Remembered(t.Context()).ages.update(b, func(kept *ageRange) { *kept = r })
	}
	// The counts differ from run to run, so they stay out of what a baseline compares.
	found.Symptom = triage.Under(found.For(""), triage.Beside(triage.If(r.firstHeld == 0), OnceInUse))
	found.Monitored = true
	found.Example = fmt.Sprintf("correct after %s events of this run, wrong after %s", humanize.Comma(r.lastHeld), humanize.Comma(r.failed))
	found.Reason = "what held earlier in the run still holds: " + found.Reason
	if !found.Timed && !(t.Generated && t.Reported(found.Law, found.Reason)) {
		Remembered(t.Context()).FailedAt.Store(r.failed)
	}
	t.Adopt(trial, found)
	t.Unmonitored = true
	if !found.Timed || t.Trace == nil {
		t.KeepSteps()
	}
	if found.Timed {
		t.Claim("", "", 0) // no number of plain events is known to make a server stand still
	} else {
		recordBasic(t, b, int(r.failed))
	}
	t.OfferScript()
	t.Stop()
}

// recordBasic gives the script the steps that bring a new server to that age, and then those of the exchange.
func recordBasic(t *check.T, b Exchange, age int) {
	t.AddStep(repro.FeedPublish, "", age)
	t.AddStep(repro.FeedSubscribe, "a", 0)
	switch b {
	case Replay:
		t.AddStep(repro.FeedLeave, "a", 0)
		t.AddStep(repro.FeedPublish, "", t.Few())
		t.AddStep(repro.FeedResume, "a", t.Few())
	case FanOut:
		t.AddStep(repro.FeedSubscribe, "b", 0)
		t.AddStep(repro.FeedPublish, "", 3)
		t.AddStep(repro.FeedRead, "b", 0)
		t.AddStep(repro.FeedExact, "b", 0)
		t.AddStep(repro.FeedRead, "a", 0)
	default:
		t.AddStep(repro.FeedPublish, "", 3)
		t.AddStep(repro.FeedRead, "a", 0)
	}
	t.Claim(repro.FeedExact, "a", 0)
}
