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
func (f *feed) age() int {
	prefix, counter := f.counter(f.last)
	prefixBefore, before := f.counter(f.last - 2)
	switch m := f.memory(); {
	case prefix == prefixBefore && counter == before+2 && counter >= f.last-f.restarted:
		return counter
	case f.HTTP().Open.Given():
		return f.last
	case m.storesEvents.Load():
		return int(m.published.Load())
	default:
		return int(m.published.Load() - m.publishedAtRestart.Load())
	}
}

// counter splits the id of event n. The number is 0 if the id is unknown or ends in something else, such as a time.
func (f *feed) counter(n int) (prefix string, number int) {
	if f.seen[n] == nil {
		return "", 0
	}
	id := f.seen[n].LastID
	prefix = strings.TrimRight(id, "0123456789")
	parsed, err := strconv.ParseUint(id[len(prefix):], 10, 24)
	if err != nil {
		return prefix, 0
	}
	return prefix, int(parsed)
}

// growthLimit returns how many events may be added. A server on another machine may have to keep them.
func (f *feed) growthLimit() int {
	limit, ring := f.HTTP().LimitsOrDefaults().Events, f.memory().ring.Load()
	switch {
	case !f.isLocal():
		return limit
	case f.Replaying() != nil:
		return 2 * maxGrowth
	case casecontext.From(f.Context()).Search.Until.IsZero():
		return 5 * limit
	case f.has(hasIDs) && f.has(hasReplay) && (ring == nil || ring.beyond == ""), f.getsHistory:
		return maxKeptGrowth
	}
	return maxGrowth
}

// grow publishes up to that many events as fast as one reader gets them, and returns why it has stopped early, if it has.
func (f *feed) grow(events int, until time.Time) (stopped string) {
	const between = 256 // events, after which the reader has to catch up
	p := &wire.Publishers{Session: f.session}
	defer p.Close()
	start, steps := f.last, len(f.trace.steps)
	for end := start + events; f.last+inFlight < end && stopped == ""; {
		if f.readers["a"] == nil {
			f.join("a")
		}
		for last := min(end, f.last+between); f.last+inFlight < last && stopped == ""; {
			if f.publishTogether(p, func() {}) == 0 {
				stopped = "the server has refused further events"
			} else if time.Now().After(until) {
				stopped = "a longer --for goes further"
			}
		}
		f.trace.steps, f.began = f.trace.steps[:steps], time.Now()
		f.record(repro.FeedSubscribe, "a", 0)
		f.record(repro.FeedPublish, "", f.last-start-2) // subscribing and catching up each publish one
		f.simpler = onFeed(publishersAlone)
		f.catchUp("a")
		f.simpler = nil
		if s := f.readers["a"]; s != nil {
			s.forget()
		}
	}
	f.part("a", false)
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
func (f *feed) pass(age, round int, until time.Time) (stopped string) {
	f.trace.steps = nil
	f.record(repro.FeedPublish, "", age)
	at := f.last + round - age
	if stopped := f.grow(round-age-approach, until); stopped != "" {
		return stopped
	}
	f.memory().passedRound.Store(true)
	f.began, f.example = time.Now(), fmt.Sprintf("near event %s", humanize.Comma(int64(round)))
	defer f.circumstance("as the number of its events passes a round figure")()
	resumes := f.memory().textualIDs.Load() == nil && f.memory().ages.get(basicReplay).failed == 0 && f.resumesPlainly()
	kills := resumes && isPower(round) && f.canRestart() && f.memory().storesEvents.Load()
	f.join("a")
	f.burst(at - 3 - f.last)
	f.catchUp("a")
	if resumes && !f.hasRoom(1) {
		f.part("a", false)
	}
	for resumes && f.last < at+f.few() {
		if kills && at-1 <= f.last && f.last <= at+1 {
			f.restart()
		}
		f.visit(f.few())
		if f.seen[f.last] == nil {
			f.burst(1) // the resume has published nothing
		}
	}
	f.burst(at + 3 - f.last)
	f.catchUp("a")
	f.part("a", false)
	if resumes {
		f.visit(min(approach, max(f.few(), f.known.depth/2)))
	}
	f.example = ""
	return ""
}

// currentAge publishes a few events, whose ids may tell.
func (f *feed) currentAge() int {
	f.witness(2)
	return f.age()
}

// recordedGrowth returns that of a replay; zero in any other run.
func (f *feed) recordedGrowth() (g growth) {
	if raw := f.Replaying(); raw != nil {
		if err := json.Unmarshal(raw, &g); err != nil {
			f.T.Inconclusive("the steps of the replay cannot be read: %v", err)
		}
	}
	return g
}

// regainAge brings a new server to the age at which it has failed.
func (f *feed) regainAge(recorded int) {
	f.learn(basics[:]...)
	lacking := recorded - f.currentAge()
	if lacking <= 0 {
		return
	}
	if lacking > f.growthLimit() || f.grow(lacking, time.Now().Add(f.Deadline()*3/4)) != "" {
		f.OutOfTime("the server could not be given the %d events that it had had; %s", recorded, goFurther)
	}
}

// growthGenerator ages the server in its first round. Each later round repeats the basic exchanges.
func growthGenerator() conformance.Case {
	c := newCase("age/growth", "delivery and replay hold as the number of events passes powers of two and ten", lawDelivery, onFeed(growOld), hasPublish)
	c.Laws, c.Explores = append(c.Laws, lawAnnounce), true
	run := c.Run
	c.Run = func(ctx context.Context, t *conformance.T) {
		t.Untested(lawAnnounce)
		t.Rand() // a campaign plays further rounds only of a generator that draws
		run(ctx, t)
	}
	return c
}

func growOld(f *feed) {
	f.generated, f.resumes = true, true
	f.learn(basics[:]...)
	recorded := f.recordedGrowth()
	f.suspectAge()
	switch {
	case recorded.Events > 0:
		f.passAgain(recorded.Events)
	case f.memory().grown.Load() == nil:
		f.memory().grown.Store(new("stopped by a finding"))
		f.memory().grown.Store(new(f.passRounds()))
	}
	f.suspectAge()
	if grown := f.memory().grown.Load(); grown != nil {
		f.Note("age", "%s", *grown)
		if !f.memory().passedRound.Load() {
			f.Unsupported("the server has passed no round number of events: %s", *grown)
		}
	}
}

// passRounds goes from one round number to the next, and says how far it has come.
func (f *feed) passRounds() string {
	within := f.Deadline() / 2
	if search := casecontext.From(f.Context()).Search; !search.Until.IsZero() {
		within = min(within, max(f.Timing().Reply, time.Until(search.End)/3))
	} else if f.Input() != nil {
		within = f.Timing().Reply
	}
	until := time.Now().Add(within)
	for {
		age := f.currentAge()
		round := nextRound(age + approach)
		if f.last+round-age > f.growthLimit() {
			return fmt.Sprintf("grown to %d events", age)
		}
		f.Steps(growth{round})
		if stopped := f.pass(age, round, until); stopped != "" {
			return fmt.Sprintf("grown to %d events; %s", f.currentAge(), stopped)
		}
	}
}

// passAgain repeats a finding. A server that is too old for it by now is restarted, or else brought to the next multiple.
func (f *feed) passAgain(round int) {
	f.Steps(growth{round})
	age := f.currentAge()
	if age+approach > round && f.canRestart() && !f.memory().storesEvents.Load() {
		f.restart()
		age = f.currentAge()
	}
	next := ((age+approach-1)/round + 1) * round
	if next-age > f.growthLimit() || f.pass(age, next, time.Now().Add(f.Deadline()*3/4)) != "" {
		f.Skipped("some of the %d events that the server had had; %s", round, goFurther)
	}
}
