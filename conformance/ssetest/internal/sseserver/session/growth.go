package session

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
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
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
func (t *session) age() int {
	prefix, counter := t.counter(t.Last)
	prefixBefore, before := t.counter(t.Last - 2)
	switch m := t.Memory(); {
	case prefix == prefixBefore && counter == before+2 && counter >= t.Last-t.restarted:
		return counter
	case t.HTTP().Open.Given():
		return t.Last
	case t.remembered().storesEvents.Load():
		return int(m.Published.Load())
	default:
		return int(m.Published.Load() - m.PublishedAtRestart.Load())
	}
}

// counter splits the id of event n. The number is 0 if the id is unknown or ends in something else, such as a time.
func (t *session) counter(n int) (prefix string, number int) {
	if t.seen[n] == nil {
		return "", 0
	}
	id := t.seen[n].LastID
	prefix = strings.TrimRight(id, "0123456789")
	parsed, err := strconv.ParseUint(id[len(prefix):], 10, 24)
	if err != nil {
		return prefix, 0
	}
	return prefix, int(parsed)
}

// growthLimit returns how many events may be added. A server on another machine may have to keep them.
func (t *session) growthLimit() int {
	limit, ring := t.HTTP().LimitsOrDefaults().Events, t.remembered().ring.Load()
	switch {
	case !t.IsLocal():
		return limit
	case t.Replaying() != nil:
		return 2 * maxGrowth
	case casecontext.SearchOf(t.Context()).Until.IsZero():
		return 5 * limit
	case t.Has(feed.HasIDs) && t.Has(feed.HasReplay) && (ring == nil || ring.Beyond == ""), t.getsHistory:
		return maxKeptGrowth
	}
	return maxGrowth
}

// grow publishes up to that many events as fast as one reader gets them, and returns why it has stopped early, if it has.
func (t *session) grow(events int, until time.Time) (stopped string) {
	const between = 256 // events, after which the reader has to catch up
	defer t.ReleasePublishers()
	start, steps := t.Last, len(t.Trace.Steps)
	for end := start + events; t.Last+feed.InFlight < end && stopped == ""; {
		if t.readers["a"] == nil {
			t.join("a")
		}
		for last := min(end, t.Last+between); t.Last+feed.InFlight < last && stopped == ""; {
			if t.publishTogether(func() {}) == 0 {
				stopped = "the server has refused further events"
			} else if time.Now().After(until) {
				stopped = "a longer --for goes further"
			}
		}
		t.Trace.Steps, t.Began = t.Trace.Steps[:steps], time.Now()
		t.AddStep(repro.FeedSubscribe, "a", 0)
		t.AddStep(repro.FeedPublish, "", t.Last-start-2) // subscribing and catching up each publish one
		t.Simpler = inSteps(publishersAlone)
		t.catchUp("a")
		t.Simpler = nil
		if s := t.readers["a"]; s != nil {
			forget(s)
		}
	}
	t.part("a", false)
	return stopped
}

// forget frees the events that have been judged.
func forget(s *feed.Reader) {
	newest := s.ByNumber[s.Newest]
	s.Events, s.Next, s.ByNumber = []*wire.Event{newest}, 1, map[int]*wire.Event{s.Newest: newest}
	clear(s.CutAfter)
}

// approach is how many events before a round number are published one by one.
const approach = 24

// pass brings a server of that age beyond a round number of events. A reader stays throughout, another resumes at each event near the
// number, and a server that stores its events is killed there.
func (t *session) pass(age, round int, until time.Time) (stopped string) {
	t.Trace.Steps = nil
	t.AddStep(repro.FeedPublish, "", age)
	at := t.Last + round - age
	if stopped := t.grow(round-age-approach, until); stopped != "" {
		return stopped
	}
	t.remembered().passedRound.Store(true)
	t.Began, t.Example = time.Now(), fmt.Sprintf("near event %s", humanize.Comma(int64(round)))
	defer t.Circumstance("as the number of its events passes a round figure")()
	resumes := !t.Memory().IDsAreText.Load() && !basic.HasFailed(t.T, basic.Replay) && basic.ResumesPlainly(t.T)
	kills := resumes && isPower(round) && t.CanRestart() && t.remembered().storesEvents.Load()
	t.join("a")
	t.burst(at - 3 - t.Last)
	t.catchUp("a")
	if resumes && !t.hasRoom(1) {
		t.part("a", false)
	}
	for resumes && t.Last < at+t.Few() {
		if kills && at-1 <= t.Last && t.Last <= at+1 {
			t.restart()
		}
		t.visit(t.Few())
		if t.seen[t.Last] == nil {
			t.burst(1) // the resume has published nothing
		}
	}
	t.burst(at + 3 - t.Last)
	t.catchUp("a")
	t.part("a", false)
	if resumes {
		t.visit(min(approach, max(t.Few(), t.Known.Depth/2)))
	}
	t.Example = ""
	return ""
}

// currentAge publishes a few events, whose ids may tell.
func (t *session) currentAge() int {
	t.publishSeen(2)
	return t.age()
}

// recordedGrowth returns that of a replay; zero in any other run.
func (t *session) recordedGrowth() (g growth) {
	if raw := t.Replaying(); raw != nil {
		if err := json.Unmarshal(raw, &g); err != nil {
			t.Case().Inconclusive("the steps of the replay cannot be read: %v", err)
		}
	}
	return g
}

// regainAge brings a new server to the age at which it has failed.
func (t *session) regainAge(recorded int) {
	basic.Learn(t.T, basic.All[:]...)
	lacking := recorded - t.currentAge()
	if lacking <= 0 {
		return
	}
	if lacking > t.growthLimit() || t.grow(lacking, time.Now().Add(t.Deadline()*3/4)) != "" {
		t.OutOfTime("the server could not be given the %d events that it had had; %s", recorded, basic.GoFurther)
	}
}

// growthGenerator ages the server in its first round. Each later round repeats the basic exchanges.
func growthGenerator() conformance.Case {
	c := check.NewCase("age/growth", "delivery and replay hold as the number of events passes powers of two and ten", judge.LawDelivery, inSteps(growOld), feed.HasPublish)
	c.Laws, c.Explores = append(c.Laws, judge.LawAnnounce), true
	run := c.Run
	c.Run = func(ctx context.Context, t *conformance.T) {
		t.Untested(judge.LawAnnounce)
		t.Rand() // a campaign plays further rounds only of a generator that draws
		run(ctx, t)
	}
	return c
}

func growOld(t *session) {
	t.Generated, t.Resumes = true, true
	basic.Learn(t.T, basic.All[:]...)
	recorded := t.recordedGrowth()
	basic.SuspectAge(t.T)
	switch {
	case recorded.Events > 0:
		t.passAgain(recorded.Events)
	case t.remembered().grown.Load() == nil:
		t.remembered().grown.Store(new("stopped by a finding"))
		t.remembered().grown.Store(new(t.passRounds()))
	}
	basic.SuspectAge(t.T)
	if grown := t.remembered().grown.Load(); grown != nil {
		t.Note("age", "%s", *grown)
		if !t.remembered().passedRound.Load() {
			t.Unsupported("the server has passed no round number of events: %s", *grown)
		}
	}
}

// passRounds goes from one round number to the next, and says how far it has come.
func (t *session) passRounds() string {
	within := t.Deadline() / 2
	if search := casecontext.SearchOf(t.Context()); !search.Until.IsZero() {
		within = min(within, max(t.Timing().Reply, time.Until(search.End)/3))
	} else if t.Input() != nil {
		within = t.Timing().Reply
	}
	until := time.Now().Add(within)
	for {
		age := t.currentAge()
		round := nextRound(age + approach)
		if t.Last+round-age > t.growthLimit() {
			return fmt.Sprintf("grown to %d events", age)
		}
		t.Steps(growth{round})
		if stopped := t.pass(age, round, until); stopped != "" {
			return fmt.Sprintf("grown to %d events; %s", t.currentAge(), stopped)
		}
	}
}

// passAgain repeats a finding. A server that is too old for it by now is restarted, or else brought to the next multiple.
func (t *session) passAgain(round int) {
	t.Steps(growth{round})
	age := t.currentAge()
	if age+approach > round && t.CanRestart() && !t.remembered().storesEvents.Load() {
		t.restart()
		age = t.currentAge()
	}
	next := ((age+approach-1)/round + 1) * round
	if next-age > t.growthLimit() || t.pass(age, next, time.Now().Add(t.Deadline()*3/4)) != "" {
		t.Skipped("some of the %d events that the server had had; %s", round, basic.GoFurther)
	}
}
