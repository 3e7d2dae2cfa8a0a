package sseserver

import (
	"fmt"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

func departureCases() []conformance.Case {
	return []conformance.Case{
		newCase("departure/then-silence", "clients leave, and nothing is published for a while", lawDeparture, inSteps(silenceAfterLeaving), hasPublish),
		churnCase(),
		newCase("departure/together", "clients leave at once while events are published to others", lawDelivery, inSteps(crowdsLeave), hasPublish, hasFanOut),
	}
}

// crowdsLeave tries several times, since the fault is mostly a race.
func crowdsLeave(h *history) {
	reached := false
	for round := 0; round < 3 || round < 8 && time.Since(h.began) < h.Timing().Quiet; round++ {
		reached = h.leaveTogether(crowdSize, round%2 == 0) || reached
		if time.Since(h.began) > h.Timing().Case/4 {
			break
		}
	}
	if !reached {
		h.Unsupported("this needs two streams that leave, one that stays and events meanwhile, and the server has refused or ended some of them")
	}
}

func churnCase() conformance.Case {
	c := newCase("departure/churn", "a stream is served after many have come and gone", lawDeparture, inSteps(churn), hasPublish)
	// It waits by itself for as long as a slot may be held, and is not repeated.
	c.Lasts = 2 * wire.MaxRelease
	return c
}

// silenceAfterLeaving lets the timers of streams that are gone run out. An event would make the server clean up first.
func silenceAfterLeaving(h *history) {
	timing := h.Profile().Timing()
	wait := min(max(2*timing.Close, time.Duration(h.HTTP().KeepAlive)+time.Second), timing.Case*4/5)
	if h.Target().Reference() {
		wait = timing.Quiet // it has no timers, and no process of its own
	}
	h.join("a")
	if h.has(hasFanOut) {
		h.join("b")
	}
	h.part("a", false)
	h.part("b", true)
	h.idle(wait)
	h.Watched(wait)
	h.join("a") // the runner reports a target that has died
}

func (h *history) isLocal() bool {
	host, _, _ := net.SplitHostPort(h.Target().Address)
	return h.Target().Reference() || wire.OnThisMachine(host) || h.canRestart()
}

// mayExhaust reports whether Assay may use up the server's slots.
func (h *history) mayExhaust() bool {
	return h.isLocal() || casecontext.LimitsOf(h.Context()).AllowRemote
}

func churn(h *history) {
	if !h.mayExhaust() {
		h.Unsupported("this can use up the slots of a server that is not on this machine: pass --allow-remote if it is yours to test")
	}
	limits := h.HTTP().LimitsOrDefaults()
	h.attaches = true
	if h.hasRoom(3) {
		if s := h.open(older, "", "identity"); s.sync() {
			h.record(repro.FeedSubscribe, older, 0)
			h.keep(s)
		} else {
			s.Close() // the streams below show why
		}
	}
	h.record(repro.FeedChurn, "", 2*limits.Streams) // a script does not have the streams of the other cases before it
	for n := range limits.Streams {
		if time.Since(h.began) > min(2*h.Timing().Case, wire.MaxRelease) {
			h.Unsupported("there was time for %d of %d streams; deadlines.case in a profile lets Assay go further", n, limits.Streams)
		}
		// A full server may answer 200 and send nothing, so some streams have to bring an event.
		if _, served := h.passThrough(n%2 == 1, n%100 == 0 || n == limits.Streams-1); !served {
			h.memory().refusesStreams.Store(true)
			h.judgeStayer()
			h.claim(repro.FeedServed, "", int(time.Duration(limits.Release).Milliseconds()))
			h.awaitSlot(n, time.Duration(limits.Release))
		}
	}
	h.judgeStayer()
	h.Note("streams", "%d came and went", limits.Streams)
}

// judgeStayer judges and ends the stream that has stayed open during the churn. The case is not repeated, so it waits out a pause itself.
func (h *history) judgeStayer() {
	s := h.readers[older]
	if s == nil {
		return
	}
	h.Outwaits = true
	if h.offer("", "").accepted {
		live := s.sync() || s.reaches(h.last, wire.LongReply(h.T.T))
		want, got := s.compare()
		if !slices.Equal(want, got) || !live && !h.memory().refusesStreams.Load() {
			h.judgeBystanders("after many other subscribers have come and gone")
		}
	}
	h.part(older, false)
}

// passThrough opens a stream and ends it at once.
func (h *history) passThrough(reset, needsEvent bool) (s *subscriber, served bool) {
	s = h.open("passing", "", "identity")
	h.subscribers = nil
	wait := h.Timing().Quiet
	if h.lateHead {
		wait = time.Millisecond
	}
	h.lateHead = !s.until(wait, s.answered)
	served = s.Resp.Status == http.StatusOK && !needsEvent || s.Resp.Status < 300 && s.sync()
	if reset {
		s.Conn.Reset()
	}
	s.Close()
	return s, served
}

// awaitSlot returns once a stream is served again. A server may notice a departure only when it next writes, so events are published.
func (h *history) awaitSlot(gone int, release time.Duration) {
	var s *subscriber
	for wait, waited := release/1024, time.Duration(0); waited < release && h.Context().Err() == nil; wait = min(2*wait, release/8) {
		h.publish(2)
		h.Sleep(wait)
		waited += wait
		var served bool
		if s, served = h.passThrough(false, true); served {
			return
		}
	}
	seen := fmt.Sprintf("%s, still %v after the last client had left", s, release)
	if h.canRestart() {
		defer h.restartTarget() // for the cases that follow
	}
	if s.mayPassLater(release) {
		h.Note("new streams", "%s. If that is no quota, set http.limits.release to have it judged", seen)
		h.Chose(lawDeparture, "new streams are not served, for which a leak of slots is only one possible cause", seen)
		h.Stop()
	}
	symptom := conformance.Symptom{
		Kind: conformance.SymptomRefused, Subject: "new streams", Consequence: conformance.RefusesValid,
		Headline: "Refuses new streams after many clients have come and gone, as if their slots were never freed",
	}.After(newStreamsSilent)
	h.attachScript(symptom)
	b := conformance.Break{
		Law: lawDeparture, Reason: "a client that has left holds no slot", Symptom: symptom,
		Expected: fmt.Sprintf("a stream, since none is open (this case has closed %d)", gone), Seen: seen,
	}
	if h.HTTP().Limits.Release > 0 {
		h.Stopped(b)
	}
	// From outside, a leak looks the same as an hourly quota that does not say what it is.
	b.Seen += ". A quota should answer 429 or send Retry-After; if there is none, set http.limits.release to make this a fail"
	h.Loose(b)
	h.Stop()
}

// mayPassLater reports a refusal that a quota, a ban, an expired login or mere slowness would explain as well.
func (s *subscriber) mayPassLater(waited time.Duration) bool {
	switch s.Resp.Status {
	case http.StatusTooManyRequests:
		if s.h.HTTP().Limits.Release == 0 {
			return true
		}
	case http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound:
		return true
	case 0:
		return !s.ended()
	}
	value, given := s.Resp.Field("Retry-After")
	after, err := time.ParseDuration(value + "s")
	return given && (err != nil || after > waited)
}
