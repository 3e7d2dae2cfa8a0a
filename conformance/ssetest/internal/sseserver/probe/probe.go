// Package probe finds out what an SSE server does, before any case is played. The cases get that as [feed.Traits], and as options.
package probe

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// NeedsPublish is why a case that publishes does not apply.
const NeedsPublish = "add http.publish to the profile, or pass --publish, to test with events of Assay's own"

const howToPublish = `say in a --profile how to cause one, as in http: {publish: {method: POST, path: /publish, body: '{"text":"{text}"}'}}`

func probeOver(w *wire.T) conformance.Capabilities {
	w.Patience = 4 // the first requests to a new process are slow
	f, p := feed.New(w), w.HTTP()
	watch := judge.NewWatch(f.Marks())
	f.Sink = watch
	caps := conformance.Capabilities{Missing: map[string]string{}, Absent: map[string]string{}, Pointless: map[string]string{}}
	if !strings.Contains(p.Burst.Path+p.Burst.Body, "{text}") {
		caps.Absent[wire.WebBurst] = "add http.burst, with {text}, to the profile to test that a burst of events arrives whole"
	}
	if p.Ring == 0 {
		caps.Absent[wire.WebRing] = "add http.ring to the profile to test that as many events are replayed as the server promises"
	}
	if p.Lossy {
		caps.Absent[feed.HasLossless] = "http.lossy allows gaps"
	}
	if !p.Other.Publish.Given() {
		caps.Absent[feed.HasOther] = "add http.other to the profile to test that two users do not see each other's events"
	}
	if len(p.Replicas) == 0 {
		caps.Absent[feed.HasReplicas] = "add http.replicas to the profile to test that all instances of the server share their events"
	}
	if p.KeepAlive == 0 {
		caps.Absent[feed.HasKeepAlive] = "add http.keep-alive to the profile to test that an idle stream is kept alive"
	}
	switch _, _, serves := f.AnswerRequest(); {
	case !serves && p.Stream.Method == http.MethodPost && !f.CanPublish():
		caps.Absent[feed.HasAnswers] = "the answers of an LLM are judged only at a path that ends in /chat/completions, /v1/messages or /responses"
	case !serves:
		caps.Pointless[feed.HasAnswers] = "the stream is not the answer of an LLM"
	case !f.CanPublish():
		const why = "nothing is published to the server of an LLM"
		caps.Pointless[feed.HasPublish], caps.Pointless[feed.HasLossless], caps.Pointless[feed.HasWitness] = why, why, why
	}
	if f.CanPublish() {
		caps.Pointless[feed.HasWitness] = "Assay publishes its own events"
	}
	for _, f := range PublishedFields {
		if feed.FramesText(p.Publish) {
			caps.Absent[f.Option] = "http.publish writes the fields of the event itself, and the server only relays them"
		} else if p.Command != "" || !p.Publish.Sets("{"+f.Placeholder+"}") {
			caps.Absent[f.Option] = "add {" + f.Placeholder + "} to http.publish in the profile to test that an event's " + f.Placeholder + " arrives unchanged"
		}
	}
	start, s := time.Now(), f.Request("probe", "", "identity")
	live := false
	f.Known.HeadAtOnce = s.Until(f.Timing().Quiet, func() bool { return s.Resp.Status != 0 })
	if f.CanPublish() {
		if s.Resp.Status >= 300 {
			RequireStream(s)
		}
		live = s.Sync() || s.Reaches(1, f.Timing().Reply)
		if !live {
			caps.Missing[feed.HasPublish] = "sse/server/stream/events-arrive: a published event did not arrive"
			f.Push()
			s.Reaches(1, f.Timing().Quiet)
		}
	} else {
		caps.Absent[feed.HasPublish] = NeedsPublish
		live = s.Until(3*f.Timing().Reply, s.HasEvent)
		if live {
			f.Known.Delay = time.Since(start)
		}
	}
	RequireStream(s)
	if s.Newest == 0 { // an event that was published is content, whatever it looks like
		requireMoreThanErrors(s)
	}
	if member := clientMember(s); member != "" && s.Newest == 0 {
		caps.Settings = map[string]string{SettingClient: member}
	}
	if live {
		f.Known.IDPlace = findIDPlace(s)
	}
	if f.Known.IDPlace != wire.InEvent {
		s.Close()
		s = reopen(f)
	}
	caps.Software, _ = s.Resp.Field("Server")
	switch {
	case !live && s.Newest > 0 && probeWorkers(f, s, &caps):
	case !live:
		caps.Absent[feed.HasEvents], caps.Silent = "no event arrived", "no event arrived; "+howToPublish
		caps.Absent[feed.HasWitness] = caps.Absent[feed.HasEvents]
		caps.Untried = append(caps.Untried, feed.HasEvents, feed.HasWitness)
		if f.CanPublish() {
			caps.Silent = "no published event arrived; check that http.publish in the profile causes an event on this stream"
		}
	case f.CanPublish():
		probeDelivery(f, s, &caps)
	case caps.Pointless[feed.HasPublish] == "":
		caps.Caveat = s.DeliveryUntested()
		probeWitness(f, s, time.Now(), &caps)
	}
	if live && f.Known.Sign == feed.NoSign && caps.Missing[feed.HasPublish] == "" {
		f.Known.Sign = feed.AnyEvent
		if f.CanPublish() {
			f.Known.Sign = feed.PublishedEvent
		}
	}
	if s, _ := f.Overdue(); s != nil && live {
		casecontext.PaceOf(f.Context()).Unanswered() // the stream may have stood still, and the feature be there
	}
	holdToPromises(f, &caps)
	f.Known.Shown = watch.Headlines()
	caps.State = f.Known
	return caps
}

// RequireStream ends the case, with the remedy, unless the response is at least meant as an event stream.
func RequireStream(s *feed.Reader) {
	status, remedy := s.Resp.Status, "Check the URL; a stream that starts with a POST needs --data, or http.stream in a profile"
	switch {
	case status/100 == 2 && status != http.StatusNoContent && (s.Typed() || s.HasEvent()):
		return
	case status == 0 && !s.Ended():
		remedy = "Some servers answer only with the first event: http.publish in a profile says how to cause one on this stream. " + judge.BufferingAdvice
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		advice := s.Feed.HTTP().LoginAdvice()
		remedy = strings.ToUpper(advice[:1]) + advice[1:]
	case status/100 == 3:
		location, _ := s.Resp.Field("Location")
		remedy = "Use the URL that it redirects to: " + wire.Clip(mask.Location(location), 200)
	case s.Feed.HTTP().Stream.Method == http.MethodPost:
		remedy = "Check the URL and the body. If that POST creates a job whose stream has a path of its own, state it as http.open in a profile, " +
			"and that path as http.events"
	}
	s.Feed.Inconclusive("%s gives no event stream (%s). %s", s.Feed.Session.Path(""), s.Answer(), remedy)
}

func probeDelivery(f *feed.Feed, s *feed.Reader, caps *conformance.Capabilities) {
	first, start := s.ByNumber[s.Newest], time.Now()
	if f.HTTP().SendsBase64() && !slices.ContainsFunc(s.Events, wasEncoded) {
		f.Inconclusive("http.base64 says that events are in base64, but they hold the text as it is: %.200q", first.Raw)
	}
	f.Known.Bare = strings.TrimSpace(first.Data()) == f.Token(s.Newest)
	marker := f.Last + 1
	if s.Sync() {
		f.Known.Delay = time.Since(start)
	}
	// The wait for a marker that was lost is no round trip, and would stretch every deadline of the run.
	if s.ByNumber[marker] != nil || f.HTTP().Lossy {
		caps.RTT = f.Known.Delay
	}
	second := s.ByNumber[s.Newest]
	if probeWorkers(f, s, caps) {
		return
	}
	f.Known.PerEvent = measureRate(s)
	if sessionsMostlyWait(s) {
		caps.SideBySide = sideBySide
	}
	other := f.Request("probe-second", "", "identity")
	other.Until(f.Timing().Quiet, func() bool { return other.Resp.Status != 0 })
	s.Sync()
	if other.Resp.Status >= 300 && f.HTTP().Subscribers < 2 || s.Ended() || f.HTTP().Subscribers == 1 || !other.Sync() && !s.Reaches(f.Last, 0) {
		caps.Absent[feed.HasFanOut] = "the server serves one stream at a time"
		f.RequireSurvival()
	}
	other.Close()
	s.Close()

	_, declined := f.Profile().Unsupported[feed.HasReplay]
	note := func(text string) {
		caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: feed.HasReplay, Value: text})
	}
	switch ring := f.HTTP().Ring; {
	case declined:
		caps.Absent[feed.HasIDs] = "the profile declares replay unsupported"
	case second.LastID == "" || second.LastID == first.LastID:
		caps.Absent[feed.HasIDs] = "events have no ids of their own"
		note(caps.Absent[feed.HasIDs])
		if f.HTTP().Resume != "" {
			caps.Absent[feed.HasIDs] += "; http.id names an id inside JSON data"
		}
	case ring > 0:
		f.Known.Depth = ring / max(1, f.HTTP().Publish.Events)
		note(fmt.Sprintf("the profile promises %d events", ring))
	default:
		f.Known.Depth = probeDepth(f)
		if f.Known.Depth == 0 {
			caps.Absent[feed.HasReplay] = f.CursorName() + " is ignored"
			note(caps.Absent[feed.HasReplay])
		} else {
			note(fmt.Sprintf("seen for %d missed events", f.Known.Depth))
		}
	}
}

// measureRate returns how long an event takes when many are published: to be accepted, or to come out of a backlog behind that.
func measureRate(s *feed.Reader) time.Duration {
	f := s.Feed
	s.Reaches(f.Last, f.EventWait())
	first, start := f.Last+1, time.Now()
	f.Publish(2)
	f.Fill(14, f.Timing().Quiet)
	count := time.Duration(f.Last - first + 1)
	accepting := time.Since(start) / count
	if !s.Reaches(f.Last, f.EventWait()) || s.ByNumber[first] == nil {
		return accepting
	}
	return max(accepting, s.ByNumber[s.Newest].At.Sub(s.ByNumber[first].At)/count)
}

// sessionsMostlyWait reports whether events are slow to arrive, and a stream gets none of those that are published in another session.
func sessionsMostlyWait(s *feed.Reader) bool {
	const slow = 200 * time.Millisecond
	if !s.Feed.HTTP().Open.Given() {
		return false
	}
	// A server that polls for work is slow only when it has been idle.
	s.Feed.Sleep(s.Feed.Timing().Quiet / 3)
	start := time.Now()
	if !s.Sync() || time.Since(start) < slow {
		return false
	}
	s.Feed.Known.Delay = max(s.Feed.Known.Delay, time.Since(start))
	other := s.Feed.Another()
	other.Known = s.Feed.Known
	there := other.Request("probe-other-session", "", "identity")
	defer there.Close()
	return there.Sync() && s.Sync() && len(s.All(wire.Containing(other.Prefix))) == 0
}

// sideBySide are the cases that publish few events, and so can run at the same time if each has a stream of its own.
var sideBySide = []string{
	"sse/server/stream/{status,media-type,utf-8,no-ignored-lines,complete,events-arrive,large-events-arrive}",
	"sse/server/{delivery,data,crossed}/*",
	"sse/server/resume/{ids-are-honoured,goes-on-live,promised-ids,missed-events,nothing-missed,from-a-replayed-event,after-a-cut,while-events-are-published}",
}

// Keys of [conformance.Capabilities.Settings].
const (
	SettingFeed   = "feed"   // the rate of a feed that makes its own events, which all streams share
	SettingClient = "client" // the member of a stream's only event that seems to name its client
)
