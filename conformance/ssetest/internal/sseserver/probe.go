package sseserver

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// behaviour is what the probe tells the cases.
type behaviour struct {
	http2 bool
	bare  bool          // an event's data is the published text and nothing else
	delay time.Duration // from publishing to arrival; without publishing, until the first event
	depth int           // how many missed events are promised or were seen to be replayed
	// perEvent is how long it takes to publish an event or, without publishing, to wait for the next.
	perEvent time.Duration
	feed     feedTraits
	shown    []string // the headlines that the plainest exchange has

	headAtOnce bool // a stream is answered before anything is published
}

const needsPublish = "add http.publish to the profile, or pass --publish, to test with events of Assay's own"

const howToPublish = `say in a --profile how to cause one, as in http: {publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}}`

func probeOver(w *wire.T) conformance.Capabilities {
	w.Patience = 4 // the first requests to a new process are slow
	h, p := newHistory(w), w.HTTP()
	caps := conformance.Capabilities{Missing: map[string]string{}, Absent: map[string]string{}, Pointless: map[string]string{}}
	if !strings.Contains(p.Burst.Path+p.Burst.Body, "{text}") {
		caps.Absent[wire.WebBurst] = "add http.burst, with {text}, to the profile to test that a burst of events arrives whole"
	}
	if p.Ring == 0 {
		caps.Absent[wire.WebRing] = "add http.ring to the profile to test that as many events are replayed as the server promises"
	}
	if p.Lossy {
		caps.Absent[hasLossless] = "http.lossy allows gaps"
	}
	if !p.Other.Publish.Given() {
		caps.Absent[hasOther] = "add http.other to the profile to test that two users do not see each other's events"
	}
	if len(p.Replicas) == 0 {
		caps.Absent[hasReplicas] = "add http.replicas to the profile to test that all instances of the server share their events"
	}
	if p.KeepAlive == 0 {
		caps.Absent[hasKeepAlive] = "add http.keep-alive to the profile to test that an idle stream is kept alive"
	}
	switch _, _, serves := h.answerRequest(); {
	case !serves && p.Stream.Method == http.MethodPost && !h.canPublish():
		caps.Absent[hasAnswers] = "the answers of an LLM are judged only at a path that ends in /chat/completions, /v1/messages or /responses"
	case !serves:
		caps.Pointless[hasAnswers] = "the stream is not the answer of an LLM"
	case !h.canPublish():
		const why = "nothing is published to the server of an LLM"
		caps.Pointless[hasPublish], caps.Pointless[hasLossless], caps.Pointless[hasWitness] = why, why, why
	}
	if h.canPublish() {
		caps.Pointless[hasWitness] = "Assay publishes its own events"
	}
	for _, f := range publishedFields {
		if framesText(p.Publish) {
			caps.Absent[f.option] = "http.publish writes the fields of the event itself, and the server only relays them"
		} else if p.Command != "" || !p.Publish.Sets("{"+f.placeholder+"}") {
			caps.Absent[f.option] = "add {" + f.placeholder + "} to http.publish in the profile to test that an event's " + f.placeholder + " arrives unchanged"
		}
	}
	start, s := time.Now(), h.open("probe", "", "identity")
	live := false
	h.known.headAtOnce = s.until(h.Timing().Quiet, func() bool { return s.Resp.Status != 0 })
	if h.canPublish() {
		if s.Resp.Status >= 300 {
			s.requireStream()
		}
		live = s.sync() || s.reaches(1, h.Timing().Reply)
		if !live {
			caps.Missing[hasPublish] = "eventbus/sse/stream/events-arrive: a published event did not arrive"
			h.push()
			s.reaches(1, h.Timing().Quiet)
		}
	} else {
		caps.Absent[hasPublish] = needsPublish
		live = s.until(3*h.Timing().Reply, s.hasEvent)
		if live {
			h.known.delay = time.Since(start)
		}
	}
	s.requireStream()
	if s.newest == 0 { // an event that was published is content, whatever it looks like
		s.requireMoreThanErrors()
	}
	if member := s.clientMember(); member != "" && s.newest == 0 {
		caps.Settings = map[string]string{SettingClient: member}
	}
	caps.Software, _ = s.Resp.Field("Server")
	switch {
	case !live && s.newest > 0 && h.probeWorkers(s, &caps):
	case !live:
		caps.Absent[hasEvents], caps.Silent = "no event arrived", "no event arrived; "+howToPublish
		caps.Absent[hasWitness] = caps.Absent[hasEvents]
		if h.canPublish() {
			caps.Silent = "no published event arrived; check that http.publish in the profile causes an event on this stream"
		}
	case h.canPublish():
		h.probeDelivery(s, &caps)
	case caps.Pointless[hasPublish] == "":
		caps.Caveat = s.DeliveryUntested()
		h.probeWitness(s, &caps)
	}
	h.known.shown = h.monitor.Headlines()
	caps.State = h.known
	return caps
}

func (s *subscriber) hasEvent() bool { return len(s.Events) > 0 }

// requireStream ends the case, with the remedy, unless the response is at least meant as an event stream.
func (s *subscriber) requireStream() {
	status, remedy := s.Resp.Status, "Check the URL; a stream that starts with a POST needs --data, or http.stream in a profile"
	switch {
	case status/100 == 2 && status != http.StatusNoContent && (s.Typed() || s.hasEvent()):
		return
	case status == 0 && !s.ended():
		remedy = "Some servers answer only with the first event: http.publish in a profile says how to cause one on this stream. " + bufferingAdvice
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		advice := s.h.HTTP().LoginAdvice()
		remedy = strings.ToUpper(advice[:1]) + advice[1:]
	case status/100 == 3:
		location, _ := s.Resp.Field("Location")
		remedy = "Use the URL that it redirects to: " + wire.Clip(mask.Location(location), 200)
	}
	s.h.Inconclusive("%s gives no event stream (%s). %s", s.h.session.Path(""), s.Answer(), remedy)
}

func (h *history) probeDelivery(s *subscriber, caps *conformance.Capabilities) {
	first, start := s.events[s.newest], time.Now()
	if h.HTTP().SendsBase64() && !slices.ContainsFunc(s.Events, wasEncoded) {
		h.Inconclusive("http.base64 says that events are in base64, but they hold the text as it is: %.200q", first.Raw)
	}
	h.known.bare = strings.TrimSpace(first.Data()) == h.token(s.newest)
	if s.sync() {
		h.known.delay = time.Since(start)
	}
	caps.RTT = h.known.delay
	second := s.events[s.newest]
	if h.probeWorkers(s, caps) {
		return
	}
	h.known.perEvent = s.measureRate()
	if s.sessionsMostlyWait() {
		caps.SideBySide = sideBySide
	}
	other := h.open("probe-second", "", "identity")
	other.until(h.Timing().Quiet, func() bool { return other.Resp.Status != 0 })
	s.sync()
	if other.Resp.Status >= 300 && h.HTTP().Subscribers < 2 || s.ended() || h.HTTP().Subscribers == 1 || !other.sync() && !s.reaches(h.last, 0) {
		caps.Absent[hasFanOut] = "the server serves one stream at a time"
	}
	other.Close()
	s.Close()

	_, declined := h.Profile().Unsupported[hasReplay]
	note := func(text string) {
		caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: hasReplay, Value: text})
	}
	switch ring := h.HTTP().Ring; {
	case declined:
		caps.Absent[hasIDs] = "the profile declares replay unsupported"
	case second.LastID == "" || second.LastID == first.LastID:
		caps.Absent[hasIDs] = "events have no ids of their own"
		note(caps.Absent[hasIDs])
		if h.HTTP().Resume != "" {
			caps.Absent[hasIDs] += "; http.id names an id inside JSON data"
		}
	case ring > 0:
		h.known.depth = ring / max(1, h.HTTP().Publish.Events)
		note(fmt.Sprintf("the profile promises %d events", ring))
	default:
		h.known.depth = h.probeDepth()
		if h.known.depth == 0 {
			caps.Absent[hasReplay] = h.cursorName() + " is ignored"
			note(caps.Absent[hasReplay])
		} else {
			note(fmt.Sprintf("seen for %d missed events", h.known.depth))
		}
	}
}

// measureRate returns how long an event takes when many are published: to be accepted, or to come out of a backlog behind that.
func (s *subscriber) measureRate() time.Duration {
	h := s.h
	s.reaches(h.last, h.patience())
	first, start := h.last+1, time.Now()
	h.publish(2)
	h.fill(14, h.Timing().Quiet)
	count := time.Duration(h.last - first + 1)
	accepting := time.Since(start) / count
	if !s.reaches(h.last, h.patience()) || s.events[first] == nil {
		return accepting
	}
	return max(accepting, s.events[s.newest].At.Sub(s.events[first].At)/count)
}

// sessionsMostlyWait reports whether events are slow to arrive, and a stream gets none of those that are published in another session.
func (s *subscriber) sessionsMostlyWait() bool {
	const slow = 200 * time.Millisecond
	if !s.h.HTTP().Open.Given() {
		return false
	}
	// A server that polls for work is slow only when it has been idle.
	s.h.Sleep(s.h.Timing().Quiet / 3)
	start := time.Now()
	if !s.sync() || time.Since(start) < slow {
		return false
	}
	s.h.known.delay = max(s.h.known.delay, time.Since(start))
	other := newHistory(s.h.T)
	other.known = s.h.known
	there := other.open("probe-other-session", "", "identity")
	defer there.Close()
	return there.sync() && s.sync() && len(s.All(wire.Containing(other.prefix))) == 0
}

// sideBySide are the cases that publish few events, and so can run at the same time if each has a stream of its own.
var sideBySide = []string{
	"eventbus/sse/stream/{status,media-type,utf-8,no-ignored-lines,complete,events-arrive,large-events-arrive}",
	"eventbus/sse/{delivery,data,crossed}/*",
	"eventbus/sse/resume/{ids-are-honoured,goes-on-live,promised-ids,missed-events,nothing-missed,from-a-replayed-event,after-a-cut,while-events-are-published}",
}

// probeDepth finds how many events a case may miss without outrunning the buffer. One event too few still counts as replay, so
// that an off-by-one fault does not pass for a small buffer.
func (h *history) probeDepth() (depth int) {
	for _, missed := range []int{1, 2, 8, 64} {
		trial := newHistory(h.T)
		trial.known.delay = h.known.delay
		n, _ := trial.replayed(missed)
		if n < missed && trial.idLengthsDiffer() {
			n, _ = trial.replayed(missed) // a server that compares ids as text fails only there
		}
		if n >= max(1, missed-1) {
			depth = missed
		} else if missed > 1 {
			break
		}
	}
	return depth
}
