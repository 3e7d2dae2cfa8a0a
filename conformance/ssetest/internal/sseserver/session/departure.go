package session

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// DepartureCases are about clients that leave.
func DepartureCases() []conformance.Case {
	return []conformance.Case{
		silenceCase(),
		churnCase(),
		check.NewCase("departure/together", "clients leave at once while events are published to others", judge.LawDelivery, inSteps(crowdsLeave), feed.HasPublish, feed.HasFanOut),
	}
}

// crowdsLeave tries several times, since the fault is mostly a race.
func crowdsLeave(t *session) {
	reached := false
	for round := 0; round < 3 || round < 8 && time.Since(t.Began) < t.Timing().Quiet; round++ {
		reached = t.leaveTogether(basic.CrowdSize, round%2 == 0) || reached
		if time.Since(t.Began) > t.Timing().Case/4 {
			break
		}
	}
	if !reached {
		t.Unsupported("this needs two streams that leave, one that stays and events meanwhile, and the server has refused or ended some of them")
	}
}

func silenceCase() conformance.Case {
	c := check.NewCase("departure/then-silence", "clients leave, and nothing is published for a while", judge.LawDeparture, inSteps(silenceAfterLeaving), feed.HasPublish)
	c.Long = true
	return c
}

func churnCase() conformance.Case {
	c := check.NewCase("departure/churn", "a stream is served after many have come and gone", judge.LawDeparture, inSteps(churn), feed.HasPublish)
	// It waits by itself for as long as a slot may be held, and is not repeated.
	c.Lasts = 2 * wire.MaxRelease
	return c
}

// silenceAfterLeaving lets the timers of streams that are gone run out. An event would make the server clean up first.
func silenceAfterLeaving(t *session) {
	timing := t.Profile().Timing()
	wait := min(max(2*timing.Close, time.Duration(t.HTTP().KeepAlive)+time.Second), timing.Case*4/5)
	if t.Target().Reference() {
		wait = timing.Quiet // it has no timers, and no process of its own
	}
	t.join("a")
	if t.Has(feed.HasFanOut) {
		t.join("b")
	}
	t.part("a", false)
	t.part("b", true)
	t.idle(wait)
	t.Watched(wait)
	t.join("a") // the runner reports a target that has died
}

func churn(t *session) {
	if !t.MayExhaust() {
		t.Unsupported("this can use up the slots of a server that is not on this machine: pass --allow-remote if it is yours to test")
	}
	limits := t.HTTP().LimitsOrDefaults()
	t.Attaches = true
	if t.hasRoom(3) {
		if s := t.Request(older, "", "identity"); s.Sync() {
			t.AddStep(repro.FeedSubscribe, older, 0)
			t.keep(s)
		} else {
			s.Close() // the streams below show why
		}
	}
	t.AddStep(repro.FeedChurn, "", 2*limits.Streams) // a script does not have the streams of the other cases before it
	for n := range limits.Streams {
		if time.Since(t.Began) > min(2*t.Timing().Case, wire.MaxRelease) {
			t.Unsupported("there was time for %d of %d streams; deadlines.case in a profile lets Assay go further", n, limits.Streams)
		}
		// A full server may answer 200 and send nothing, so some streams have to bring an event.
		if _, served := t.passThrough(n%2 == 1, n%100 == 0 || n == limits.Streams-1); !served {
			t.Memory().RefusesStreams.Store(true)
			t.judgeStayer()
			t.Claim(repro.FeedServed, "", int(time.Duration(limits.Release).Milliseconds()))
			t.awaitSlot(n, time.Duration(limits.Release))
		}
	}
	t.judgeStayer()
	t.Note("streams", "%d came and went", limits.Streams)
}

// judgeStayer judges and ends the stream that has stayed open during the churn. The case is not repeated, so it waits out a pause itself.
func (t *session) judgeStayer() {
	s := t.readers[older]
	if s == nil {
		return
	}
	t.Outwaits = true
	if t.Offer("", "").Accepted {
		live := s.Sync() || s.Reaches(t.Last, wire.LongReply(t.Case()))
		want, got := s.Compare()
		if !slices.Equal(want, got) || !live && !t.Memory().RefusesStreams.Load() {
			t.judgeBystanders("after many other subscribers have come and gone")
		}
	}
	t.part(older, false)
}

// passThrough opens a stream and ends it at once.
func (t *session) passThrough(reset, needsEvent bool) (s *feed.Reader, served bool) {
	s = t.Request("passing", "", "identity")
	t.Streams = nil
	wait := t.Timing().Quiet
	if t.lateHead {
		wait = time.Millisecond
	}
	t.lateHead = !s.Until(wait, s.Answered)
	served = s.Resp.Status == http.StatusOK && !needsEvent || s.Resp.Status < 300 && s.Sync()
	if reset {
		s.Conn.Reset()
	}
	s.Close()
	return s, served
}

// awaitSlot returns once a stream is served again. A server may notice a departure only when it next writes, so events are published.
func (t *session) awaitSlot(gone int, release time.Duration) {
	var s *feed.Reader
	for wait, waited := release/1024, time.Duration(0); waited < release && t.Context().Err() == nil; wait = min(2*wait, release/8) {
		t.Publish(2)
		t.Sleep(wait)
		waited += wait
		var served bool
		if s, served = t.passThrough(false, true); served {
			return
		}
	}
	seen := fmt.Sprintf("%s, still %v after the last client had left", s, release)
	if t.CanRestart() {
		defer t.RestartTarget() // for the cases that follow
	}
	if mayPassLater(s, release) {
		t.Note("new streams", "%s. If that is no quota, set http.limits.release to have it judged", seen)
		t.Chose(judge.LawDeparture, "new streams are not served, for which a leak of slots is only one possible cause", seen)
		t.Stop()
	}
	symptom := conformance.Symptom{
		Kind: conformance.SymptomRefused, Subject: "new streams", Consequence: conformance.RefusesValid,
		Headline: "Refuses new streams after many clients have come and gone, as if their slots were never freed",
	}.After(judge.NewStreamsSilent)
	t.AttachScript(symptom)
	b := conformance.Break{
		Law: judge.LawDeparture, Reason: "a client that has left holds no slot", Symptom: symptom,
		Expected: fmt.Sprintf("a stream, since none is open (this case has closed %d)", gone), Seen: seen,
	}
	if t.HTTP().Limits.Release > 0 {
		t.Stopped(b)
	}
	// From outside, a leak looks the same as an hourly quota that does not say what it is.
	b.Seen += ". A quota should answer 429 or send Retry-After; if there is none, set http.limits.release to make this a fail"
	t.Loose(b)
	t.Stop()
}

// mayPassLater reports a refusal that a quota, a ban, an expired login or mere slowness would explain as well.
func mayPassLater(s *feed.Reader, waited time.Duration) bool {
	switch s.Resp.Status {
	case http.StatusTooManyRequests:
		if s.Feed.HTTP().Limits.Release == 0 {
			return true
		}
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound:
		return true
	case 0:
		return !s.Ended()
	}
	value, given := s.Resp.Field("Retry-After")
	after, err := time.ParseDuration(value + "s")
	return given && (err != nil || after > waited)
}
