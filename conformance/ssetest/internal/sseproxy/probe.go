package sseproxy

import (
	"bytes"
	"cmp"
	"fmt"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
)

// known is what the probe has found out.
type known struct {
	upstream  *upstream
	format    *format
	marking   marking
	tokenless bool // no token gets through
	// passesEndOn says that the client's response ends when the upstream's does.
	passesEndOn bool
	opening     longlock.Mutex
	monitor.Habits
	shown []string // the headlines that the plainest exchange has
	// following are those that it has too, and that may follow from one of them.
	following []string
	holds     holdTrials
	crashes   crashTrials

	oneAtATime bool
	turn       longlock.Mutex
}

func probe(base *conformance.T, listener net.Listener, played *upstreams) conformance.Capabilities {
	if listener == nil {
		listener = base.ListenRun()
	}
	t := newTWith(base, &known{upstream: played.at(listener), format: plainText, crashes: crashTrials{byID: map[string]*crashTrial{}}})
	if f := formatAt(t.request("", ask{}).Path); f != nil {
		t.format, t.Rewrites = f, true
	}
	x := t.reachThroughProxy()
	relayed := t.relays(x)
	relayedLater := !relayed && t.format == plainText && t.tryJSON()
	if x.client.Resp.Status != http.StatusOK && !relayedLater {
		t.Inconclusive("the upstream sent a stream of %s, and the client has: %s", x.up.name, x.client.Answer())
	}
	if !relayed && !relayedLater && x.expectsOtherFormat() {
		t.Inconclusive("the proxy asks the upstream for %s and passes on no text of a stream of %s, so it may expect another format. "+
			"Assay plays plain events, and the answers of an LLM if both paths end in %s, %s or %s",
			x.call.URL.Path, x.up.name, openAI.model.Path(), anthropic.model.Path(), responses.model.Path())
	}
	caps := conformance.Capabilities{State: t.known, Absent: map[string]string{}, Pointless: map[string]string{}}
	caps.Software, _ = x.client.Resp.Field("Server")
	caps.Behaviour = []conformance.Note{{Key: "relays", Value: t.format.name}, {Key: "asks the upstream with", Value: x.call.Proto}}
	if x.up.format != x.down {
		caps.Behaviour[0].Value += ", from " + x.up.name
	}
	if t.HTTP().Idle == 0 {
		caps.Absent[watchesIdle] = "add http.idle to the profile to test for how long the relay keeps a silent stream open"
	}
	for option, f := range map[string]*format{anyEvents: plainText, openAI.option: openAI, anthropic.option: anthropic, responses.option: responses} {
		if t.format != f && t.format != plainText {
			caps.Pointless[option] = "this relay is tested with " + t.format.name
		}
	}
	t.shown = t.monitor.Headlines()
	for _, b := range x.unreadable() {
		t.shown = append(t.shown, b.Symptom.Headline)
	}
	t.following = x.consequences()
	streams, waiting := t.interleave(3)
	if waiting != nil && waiting.servedFromCache() {
		caps.Missing = map[string]string{ownStreams: otherRequestID + ": the proxy answers every request with a stream that it has stored"}
		return caps
	}
	t.oneAtATime = waiting != nil || slices.ContainsFunc(streams, func(x *exchange) bool { return x.foreign() != "" })
	changed := func(x *exchange) bool { return !slices.Equal(x.relay.Got(), x.relay.Want()) }
	if !t.oneAtATime && slices.ContainsFunc(streams, changed) {
		// The other streams are not the cause if one fares no better alone.
		alone, _ := t.interleave(1)
		t.oneAtATime = !slices.ContainsFunc(alone, changed)
	}
	// The first response may only have ended late, or its connection stood still.
	until := time.Now().Add(t.Timing().Reply)
	ends := func(x *exchange) bool { return x.await(time.Until(until), x.ended) }
	t.passesEndOn = t.passesEndOn || slices.ContainsFunc(streams, ends)
	return caps
}

// tryJSON reports whether a relay that has passed on no plain text passes on JSON, and chooses the format of the run.
func (t *T) tryJSON() (relayed bool) {
	ofPlainText := t.Habits
	t.format = jsonText
	if !t.relays(t.open("", ask{})) {
		t.format, t.Habits = plainText, ofPlainText
		return false
	}
	// The first stream may only have been slow, and with JSON a third of the cases cannot run.
	ofJSON := t.Habits
	t.format = plainText
	if x, arrived := t.tryOpen("", ask{}, t.Timing().Reply); !arrived || !t.relays(x) {
		t.format, t.Habits = jsonText, ofJSON
	}
	return true
}

// reach finds a request that the relay passes on.
func (t *T) reach() *exchange {
	var first *exchange
	for _, t.marking = range []marking{everywhere, notInBody, onlyInHeader} {
		// The first request of a gateway may load much.
		x, arrived := t.tryOpen("", ask{}, 4*t.Timing().Reply)
		if _, tokenless := t.upstream.counts(x.expected); !arrived && tokenless > 0 && x.client.Resp.Status < 400 {
			x.client.Close()
			t.tokenless = true
			x, arrived = t.tryOpen("", ask{}, t.Timing().Reply)
		}
		if arrived {
			return x
		}
		first, t.tokenless = cmp.Or(first, x), false
		if !x.ended() {
			break
		}
	}
	remedy := "does the proxy pass this path on to http://" + t.upstream.address + "?"
	switch status := first.client.Resp.Status; {
	case first.servedFromCache():
		t.Inconclusive("the proxy serves a stream that it has cached in an earlier run, whatever the request; turn its cache off for this path")
	case status == http.StatusUnauthorized || status == http.StatusForbidden:
		remedy = t.HTTP().LoginAdvice()
	case t.format.llm() && status/100 == 4:
		remedy = `name a model that the gateway sends there, with --data '{"model":"NAME"}'`
	case status == http.StatusMethodNotAllowed:
		remedy = "if it takes a POST, pass a body with --data"
	}
	t.Inconclusive("no request reached the upstream (the client has: %s); %s", first.client.Answer(), remedy)
	return nil
}

const probeText = "hello"

// expectsOtherFormat reports whether a probe that was not relayed may have been in a format that the relay does not read.
func (x *exchange) expectsOtherFormat() bool {
	asksForLLM := formatAt(x.call.URL.Path) != nil
	if x.down.llm() {
		return !asksForLLM
	}
	return asksForLLM || !bytes.Contains(x.received, []byte(probeText)) && !x.client.Resp.End.Malformed()
}

// relays plays a short stream, learns which events the relay adds, and reports whether any text has arrived as it was sent.
func (t *T) relays(x *exchange) bool {
	t.Greetings, t.Farewell = 0, ""
	x.start()
	for n := range 3 {
		x.say(fmt.Sprint(probeText, n))
		time.Sleep(pause)
	}
	x.finish()
	x.drain()
	t.passesEndOn = x.ended()
	got := x.relay.Got()
	ours := func(e eventdiff.Event) bool { return strings.Contains(e.Data, probeText) || e.Data == "" }
	if !x.has(probeText) {
		return false
	}
	t.Greetings = slices.IndexFunc(got, ours)
	if last := got[len(got)-1]; !ours(last) {
		t.Farewell = last.Data
	}
	// An error event may quote the text.
	return slices.ContainsFunc(got, func(e eventdiff.Event) bool { return strings.HasPrefix(e.Data, probeText) })
}
