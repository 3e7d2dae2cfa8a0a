package sseserver

import (
	"context"
	"encoding/json"
	"fmt"
	"math/bits"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// Events that a campaign adds to a server on this machine.
const (
	maxGrowth = 100_000
	// A server that keeps all events may send them all on one stream.
	maxKeptGrowth = 20_000
)

// A growth is the steps of a finding near a round number of events.
type growth struct {
	Events int `json:"events"`
}

// nextRound returns the first number above n at which a counter may wrap or a segment end: a power of two, or a digit and zeros.
func nextRound(n int) int {
	unit := 1
	for unit*10 <= n {
		unit *= 10
	}
	return min(1<<bits.Len(uint(n)), (n/unit+1)*unit)
}

func isPower(n int) bool { return n&(n-1) == 0 || strings.TrimRight(strconv.Itoa(n), "0") == "1" }

// age returns how many events the server has had: by its ids if they count them, otherwise as far as this run has published them.
func (h *history) age() int {
	prefix, counter := h.counter(h.last)
	prefixBefore, before := h.counter(h.last - 2)
	switch m := h.memory(); {
	case prefix == prefixBefore && counter == before+2 && counter >= h.last-h.restarted:
		return counter
	case h.HTTP().Open.Given():
		return h.last
	case m.storesEvents.Load():
		return int(m.published.Load())
	default:
		return int(m.published.Load() - m.publishedAtRestart.Load())
	}
}

// counter splits the id of event n. The number is 0 if the id is unknown or ends in something else, such as a time.
func (h *history) counter(n int) (prefix string, number int) {
	if h.seen[n] == nil {
		return "", 0
	}
	id := h.seen[n].LastID
	prefix = strings.TrimRight(id, "0123456789")
	parsed, err := strconv.ParseUint(id[len(prefix):], 10, 24)
	if err != nil {
		return prefix, 0
	}
	return prefix, int(parsed)
}

// growthLimit returns how many events may be added. A server on another machine may have to keep them.
func (h *history) growthLimit() int {
	limit, ring := h.HTTP().LimitsOrDefaults().Events, h.memory().ring.Load()
	switch {
	case !h.isLocal():
		return limit
	case h.Replaying() != nil:
		return 2 * maxGrowth
	case casecontext.SearchOf(h.Context()).Until.IsZero():
		return 5 * limit
	case h.has(hasIDs) && h.has(hasReplay) && (ring == nil || ring.beyond == ""), h.getsHistory:
		return maxKeptGrowth
	}
	return maxGrowth
}

// grow publishes up to that many events as fast as one reader gets them, and returns why it has stopped early, if it has.
func (h *history) grow(events int, until time.Time) (stopped string) {
	const between = 256 // events, after which the reader has to catch up
	defer h.source.release()
	start, steps := h.last, len(h.trace.steps)
	for end := start + events; h.last+inFlight < end && stopped == ""; {
		if h.readers["a"] == nil {
			h.join("a")
		}
		for last := min(end, h.last+between); h.last+inFlight < last && stopped == ""; {
			if h.publishTogether(func() {}) == 0 {
				stopped = "the server has refused further events"
			} else if time.Now().After(until) {
				stopped = "a longer --for goes further"
			}
		}
		h.trace.steps, h.began = h.trace.steps[:steps], time.Now()
		h.record(repro.FeedSubscribe, "a", 0)
		h.record(repro.FeedPublish, "", h.last-start-2) // subscribing and catching up each publish one
		h.simpler = inSteps(publishersAlone)
		h.catchUp("a")
		h.simpler = nil
		if s := h.readers["a"]; s != nil {
			s.forget()
		}
	}
	h.part("a", false)
	return stopped
}

// forget frees the events that have been judged.
func (s *subscriber) forget() {
	newest := s.events[s.newest]
	s.Events, s.Next, s.events = []*wire.Event{newest}, 1, map[int]*wire.Event{s.newest: newest}
	clear(s.cutAfter)
}

// approach is how many events before a round number are published one by one.
const approach = 24

// pass brings a server of that age beyond a round number of events. A reader stays throughout, another resumes at each event near the
// number, and a server that stores its events is killed there.
func (h *history) pass(age, round int, until time.Time) (stopped string) {
	h.trace.steps = nil
	h.record(repro.FeedPublish, "", age)
	at := h.last + round - age
	if stopped := h.grow(round-age-approach, until); stopped != "" {
		return stopped
	}
	h.memory().passedRound.Store(true)
	h.began, h.example = time.Now(), fmt.Sprintf("near event %s", humanize.Comma(int64(round)))
	defer h.circumstance("as the number of its events passes a round figure")()
	resumes := h.memory().textualIDs.Load() == nil && h.memory().ages.get(basicReplay).failed == 0 && h.resumesPlainly()
	kills := resumes && isPower(round) && h.canRestart() && h.memory().storesEvents.Load()
	h.join("a")
	h.burst(at - 3 - h.last)
	h.catchUp("a")
	if resumes && !h.hasRoom(1) {
		h.part("a", false)
	}
	for resumes && h.last < at+h.few() {
		if kills && at-1 <= h.last && h.last <= at+1 {
			h.restart()
		}
		h.visit(h.few())
		if h.seen[h.last] == nil {
			h.burst(1) // the resume has published nothing
		}
	}
	h.burst(at + 3 - h.last)
	h.catchUp("a")
	h.part("a", false)
	if resumes {
		h.visit(min(approach, max(h.few(), h.known.depth/2)))
	}
	h.example = ""
	return ""
}

// currentAge publishes a few events, whose ids may tell.
func (h *history) currentAge() int {
	h.publishSeen(2)
	return h.age()
}

// recordedGrowth returns that of a replay; zero in any other run.
func (h *history) recordedGrowth() (g growth) {
	if raw := h.Replaying(); raw != nil {
		if err := json.Unmarshal(raw, &g); err != nil {
			h.T.Inconclusive("the steps of the replay cannot be read: %v", err)
		}
	}
	return g
}

// regainAge brings a new server to the age at which it has failed.
func (h *history) regainAge(recorded int) {
	h.learn(basics[:]...)
	lacking := recorded - h.currentAge()
	if lacking <= 0 {
		return
	}
	if lacking > h.growthLimit() || h.grow(lacking, time.Now().Add(h.Deadline()*3/4)) != "" {
		h.OutOfTime("the server could not be given the %d events that it had had; %s", recorded, goFurther)
	}
}

// growthGenerator ages the server in its first round. Each later round repeats the basic exchanges.
func growthGenerator() conformance.Case {
	c := newCase("age/growth", "delivery and replay hold as the number of events passes powers of two and ten", lawDelivery, inSteps(growOld), hasPublish)
	c.Laws, c.Explores = append(c.Laws, lawAnnounce), true
	run := c.Run
	c.Run = func(ctx context.Context, t *conformance.T) {
		t.Untested(lawAnnounce)
		t.Rand() // a campaign plays further rounds only of a generator that draws
		run(ctx, t)
	}
	return c
}

func growOld(h *history) {
	h.generated, h.resumes = true, true
	h.learn(basics[:]...)
	recorded := h.recordedGrowth()
	h.suspectAge()
	switch {
	case recorded.Events > 0:
		h.passAgain(recorded.Events)
	case h.memory().grown.Load() == nil:
		h.memory().grown.Store(new("stopped by a finding"))
		h.memory().grown.Store(new(h.passRounds()))
	}
	h.suspectAge()
	if grown := h.memory().grown.Load(); grown != nil {
		h.Note("age", "%s", *grown)
		if !h.memory().passedRound.Load() {
			h.Unsupported("the server has passed no round number of events: %s", *grown)
		}
	}
}

// passRounds goes from one round number to the next, and says how far it has come.
func (h *history) passRounds() string {
	within := h.Deadline() / 2
	if search := casecontext.SearchOf(h.Context()); !search.Until.IsZero() {
		within = min(within, max(h.Timing().Reply, time.Until(search.End)/3))
	} else if h.Input() != nil {
		within = h.Timing().Reply
	}
	until := time.Now().Add(within)
	for {
		age := h.currentAge()
		round := nextRound(age + approach)
		if h.last+round-age > h.growthLimit() {
			return fmt.Sprintf("grown to %d events", age)
		}
		h.Steps(growth{round})
		if stopped := h.pass(age, round, until); stopped != "" {
			return fmt.Sprintf("grown to %d events; %s", h.currentAge(), stopped)
		}
	}
}

// passAgain repeats a finding. A server that is too old for it by now is restarted, or else brought to the next multiple.
func (h *history) passAgain(round int) {
	h.Steps(growth{round})
	age := h.currentAge()
	if age+approach > round && h.canRestart() && !h.memory().storesEvents.Load() {
		h.restart()
		age = h.currentAge()
	}
	next := ((age+approach-1)/round + 1) * round
	if next-age > h.growthLimit() || h.pass(age, next, time.Now().Add(h.Deadline()*3/4)) != "" {
		h.Skipped("some of the %d events that the server had had; %s", round, goFurther)
	}
}
