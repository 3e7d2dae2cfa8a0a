package sseserver

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
)

// A basic is a plain exchange that is repeated as the server grows older.
type basic int

const (
	basicDelivery basic = iota
	basicFanOut
	basicReplay
)

var basics = [...]basic{basicDelivery, basicFanOut, basicReplay}

func (b basic) play(h *history) {
	switch b {
	case basicDelivery:
		plainDelivery(h, "a")
	case basicFanOut:
		plainDelivery(h, "a", "b")
	case basicReplay:
		plainResume(h)
	}
	h.held(b)
}

func (b basic) appliesTo(h *history) bool {
	needs := [][]string{{hasPublish}, {hasPublish, hasFanOut}, {hasPublish, hasIDs, hasReplay}}[b]
	return !slices.ContainsFunc(needs, func(option string) bool { return !h.has(option) })
}

// ages say after how many events of the run a basic exchange has held, and has first failed after that; 0: not yet.
type ages struct {
	mu sync.Mutex
	of [len(basics)]ageRange
}

type ageRange struct{ firstHeld, lastHeld, failed int64 }

func (a *ages) update(b basic, change func(*ageRange)) ageRange {
	a.mu.Lock()
	defer a.mu.Unlock()
	change(&a.of[b])
	return a.of[b]
}

func (a *ages) get(b basic) ageRange { return a.update(b, func(*ageRange) {}) }

func (h *history) held(b basic) {
	now := h.memory().published.Load()
	h.memory().ages.update(b, func(r *ageRange) {
		if r.firstHeld == 0 {
			r.firstHeld = now
		}
		if r.failed == 0 {
			r.lastHeld = now
		}
	})
}

// Symptoms of a server that stands still as a whole.
var (
	publishUnanswered = loses(conformance.SymptomMissing, "answer to publish", "Stops answering requests to publish")
	newStreamsSilent  = loses(conformance.SymptomMissing, "all events", "Sends no events to new streams")
)

// plainDelivery is the plainest exchange. Unlike other cases, it judges a server that has stopped altogether.
func plainDelivery(h *history, names ...string) {
	stopped := func(symptom conformance.Symptom, seen string) {
		if h.memory().refusesStreams.Load() {
			h.Unsupported("the server may have no free slot; see departure/churn")
		}
		h.Stopped(conformance.Break{
			Law: lawDelivery, Reason: inOrder, Expected: "a published event", Seen: seen, Timed: true,
			Symptom: symptom,
		})
	}
	if o := h.offer("", ""); o.unanswered {
		stopped(publishUnanswered, o.answer)
	}
	var streams []*subscriber
	for i, name := range names {
		s := h.open(name, "", "identity")
		live := s.sync()
		switch open := s.Resp.Status == http.StatusOK && !s.ended(); {
		case live:
		case open && i > 0:
			stopped(eventdiff.When(newStreamsSilent, "beside an open one"), s.String())
		case open:
			stopped(newStreamsSilent, s.String())
		case s.busy() || h.memory().refusesStreams.Load():
			h.Unsupported("the server takes no further stream for now: %s", s)
		default:
			h.Inconclusive("no published event arrived on the new stream %s: %s", name, s)
		}
		s.settle()
		streams = append(streams, s)
	}
	h.publish(3)
	for _, s := range streams {
		s.verify(lawDelivery, inOrder)
	}
}

// try plays a basic exchange in the session of the history, since a session has an age of its own.
func (h *history) try(b basic) (trial conformance.CaseResult, found *conformance.Finding) {
	trial = h.T.T.Try(monitored(func(c *history) {
		c.isControl, c.unmonitored, c.Heavy = true, true, true
		session := *h.session
		session.T = c.T
		c.session = &session
		b.play(c)
	}))
	if i := slices.IndexFunc(trial.Findings, func(f conformance.Finding) bool { return f.Verdict == conformance.Fail }); i >= 0 {
		found = &trial.Findings[i]
	}
	return trial, found
}

// learn plays the basic exchanges that have not held yet, so that they can be compared later.
func (h *history) learn(exchanges ...basic) {
	for _, b := range exchanges {
		if b.appliesTo(h) && h.memory().ages.get(b).firstHeld == 0 {
			h.try(b)
		}
	}
}

// leastAge is how many events must lie between a pass and a failure for age to be the difference.
const leastAge = 100

// suspectAge ends the case if a basic exchange that held earlier in the run now fails every time. All that fails from then on is that one
// defect. It closes the case's streams, and returns the trials.
func (h *history) suspectAge() (trials []conformance.CaseResult) {
	now := h.memory().published.Load()
	for _, b := range basics {
		first := h.memory().ages.get(b).firstHeld
		if h.isControl || first == 0 || now-first < leastAge || b == basicReplay && !h.resumes {
			continue
		}
		for _, s := range h.subscribers {
			s.Close()
		}
		trial, found := h.try(b)
		trials = append(trials, trial)
		if found != nil && h.isSteady(b, *found) {
			h.reportAge(b, now, trial, *found)
		}
		if trial.Verdict != conformance.Pass {
			break
		}
	}
	return trials
}

// isSteady tells a failure of age from one that comes now and then at any age. The runner repeats one that rests on a deadline.
func (h *history) isSteady(b basic, found conformance.Finding) bool {
	if _, seenBefore := h.memory().symptoms.Load(found.Key()); seenBefore || h.memory().split.Load() != nil {
		return false
	}
	// A loss at regular intervals can meet each of the tries below, since they all publish as many events.
	if _, losesAtAnyAge := h.memory().symptoms.Load(eventdiff.Lost().Key()); losesAtAnyAge && found.Kind == conformance.SymptomMissing {
		return false
	}
	for i := 0; i < 3 && !found.Timed; i++ {
		if _, again := h.try(b); again == nil || again.Key() != found.Key() {
			return false
		}
	}
	return true
}

func (h *history) reportAge(b basic, now int64, trial conformance.CaseResult, found conformance.Finding) {
	r := h.memory().ages.get(b)
	if r.failed == 0 {
		r.failed = now
	}
	if !found.Timed {
		h.memory().ages.update(b, func(kept *ageRange) { *kept = r })
	}
	// The counts differ from run to run, so they stay out of what a baseline compares.
	found.Symptom = found.For("once it has been in use")
	found.Conditional, found.Monitored = true, true
	found.Example = fmt.Sprintf("correct after %s events of this run, wrong after %s", humanize.Comma(r.lastHeld), humanize.Comma(r.failed))
	found.Reason = "what held earlier in the run still holds: " + found.Reason
	if !found.Timed && !(h.generated && h.Reported(found.Law, found.Reason)) {
		h.memory().failedAt.Store(r.failed)
	}
	h.Adopt(trial, found)
	h.unmonitored = true
	if !found.Timed || h.trace == nil {
		h.keepSteps()
	}
	if found.Timed {
		h.claim("", "", 0) // no number of plain events is known to make a server stand still
	} else {
		h.recordBasic(b, int(r.failed))
	}
	h.OfferProgram(h.program)
	h.Stop()
}

// recordBasic gives the script the steps that bring a new server to that age, and then those of the exchange.
func (h *history) recordBasic(b basic, age int) {
	h.record(repro.FeedPublish, "", age)
	h.record(repro.FeedSubscribe, "a", 0)
	switch b {
	case basicReplay:
		h.record(repro.FeedLeave, "a", 0)
		h.record(repro.FeedPublish, "", h.few())
		h.record(repro.FeedResume, "a", h.few())
	case basicFanOut:
		h.record(repro.FeedSubscribe, "b", 0)
		h.record(repro.FeedPublish, "", 3)
		h.record(repro.FeedRead, "b", 0)
		h.record(repro.FeedExact, "b", 0)
		h.record(repro.FeedRead, "a", 0)
	default:
		h.record(repro.FeedPublish, "", 3)
		h.record(repro.FeedRead, "a", 0)
	}
	h.claim(repro.FeedExact, "a", 0)
}

func ageCase() conformance.Case {
	c := newCase("age/basic-laws", "what held at the start of the run holds at its end", lawDelivery, inSteps(basicsAgain), hasPublish)
	c.Last, c.Before = true, monitored(inSteps(func(h *history) {
		if !h.canAfford(leastCosts["age/basic-laws"]) {
			return
		}
		casecontext.PaceOf(h.Context()).Hurry() // only a pass is of use
		h.learn(basicDelivery, basicFanOut)
		// The probe takes a promised replay on trust, and a crash at the first one belongs to a case about replay.
		if h.HTTP().Ring == 0 {
			h.learn(basicReplay)
		}
	}))
	return c
}

// An oldServer is the steps of a finding of age, whichever case has met it.
type oldServer struct {
	Age int64 `json:"age"`
}

// replayingAge gives each case that meets a failure of age a replay that first makes a new server as old.
func replayingAge(cases []conformance.Case) []conformance.Case {
	cases = slices.Clone(cases)
	for i := range cases {
		run := cases[i].Run
		cases[i].Run = func(ctx context.Context, t *conformance.T) {
			var recorded oldServer
			if json.Unmarshal(t.Replaying(), &recorded) == nil && recorded.Age > 0 {
				t.Steps(recorded)
				monitored(inSteps(func(h *history) {
					h.regainAge(int(recorded.Age))
					basicsAgain(h)
				}))(ctx, t)
				return
			}
			met := &casecontext.Shared[memory](ctx, memoryKey{}).failedAt
			met.Store(0)
			defer func() {
				if age := met.Load(); age > 0 && t.Verdict() == conformance.Fail {
					t.Steps(oldServer{age})
				}
			}()
			run(ctx, t)
		}
	}
	return cases
}

func basicsAgain(h *history) {
	h.resumes = true
	trials := h.suspectAge()
	if len(trials) == 0 {
		h.Unsupported("no plain exchange has held %d or more events ago", leastAge)
	}
	for _, trial := range trials {
		switch trial.Verdict {
		case conformance.Pass:
			h.Step()
		case conformance.Fail:
			h.adoptShared(trial)
		case conformance.Unsupported:
			h.Unsupported("%s", trial.Reason)
		default:
			h.T.Inconclusive("an exchange that held earlier can no longer be judged: %s", trial.Reason)
		}
	}
	h.Note("age", "%d events", h.memory().published.Load())
}
