package client

import (
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
)

// payloadHint is the remedy for a client that hands out none of our events.
const payloadHint = "if it hands out only messages of its own protocol, give one as `payload` in a profile"

// clientProbe asks the adapter what its library can do without, and finds out after which end of a stream the client asks again,
// so that cases about something else end their streams in that way.
func clientProbe(_ context.Context, t *conformance.T) conformance.Capabilities {
	c := clientOf(t)
	hello := t.Greet("sse-client", Options)
	c.absent = declared(hello.Options, t.Profile())
	state := newRunState(time.Since(c.began), !c.lacks(again))
	caps := conformance.Capabilities{
		Software: hello.Software, Absent: c.absent, Missing: map[string]string{}, Settings: map[string]string{},
		State: state,
	}
	if c.lacks(carries) && c.lacks(sseclient.Envelope) {
		t.Inconclusive("the client supports neither text nor envelope; %s", payloadHint)
	}
	s := c.openPlain()
	start := time.Now()
	if !s.showsEvent(soon) {
		if s.coding.payload != nil {
			t.Inconclusive("the client shows no event whose data is the profile's payload; it is %s", s.condition())
		}
		t.Inconclusive("the client shows no event of a plain stream (%s); it is %s", payloadHint, s.condition())
	}
	caps.RTT = time.Since(start)
	state.shown = c.monitor.Headlines()
	if s.coding.payload != nil {
		s.probeMessages()
	}
	if !c.lacks(again) {
		c.probeReconnection(s, caps)
	}
	if !c.lacks(carries) && !c.lacks(sseclient.Envelope) && c.ignoresEnvelopes() {
		c.absent[sseclient.Envelope] = "hands out an envelope as text"
	}
	if c.lacks(sseclient.Envelope) {
		// Only a client of the qwen-code daemon has a use for them.
		caps.Pointless = map[string]string{sseclient.Envelope: "it parses no envelopes: " + c.absent[sseclient.Envelope]}
	}
	return caps
}

// openPlain starts a client that reads what it can: events, or else envelopes.
func (c *client) openPlain() *source {
	if c.lacks(carries) {
		return c.attach()
	}
	return c.start()
}

// showsEvent sends fields and an event that this kind of client shows, and waits for it. The event is sent twice, for clients that
// show an event only when another has begun.
func (s *source) showsEvent(fields string) bool {
	event := "data: hello\n\n"
	if s.c.lacks(carries) {
		event = daemonFrame(1, "session_update", `"hello"`)
	}
	s.request.send(fields + event + event)
	return s.until(func() bool { return s.total > 0 })
}

// probeMessages finds out whether a client of messages tells the type and the id of the event that carried one. It need not, and
// may skip types that its protocol does not have.
func (s *source) probeMessages() {
	c := s.c
	if got := s.events[0].Data; got != "hello" {
		c.Inconclusive("the adapter reports %s, which does not have the text where the profile's payload has %s", display(got), placeholder)
	}
	s.request.send("event: update\ndata: 1\n\nid: 7\ndata: 2\n\n")
	var o outcome
	s.drain(&o)
	if !c.lacks(sseclient.EventType) && !slices.ContainsFunc(o.events, func(e sseclient.Event) bool { return e.Type == "update" }) {
		c.absent[sseclient.EventType] = "hands out messages without the types of their events"
	}
	if !c.lacks(sseclient.EventID) && !slices.ContainsFunc(o.events, func(e sseclient.Event) bool { return e.ID == "7" }) {
		c.absent[sseclient.EventID] = "hands out messages without the ids of their events"
	}
}

// ignoresEnvelopes reports whether an adapter that does not list the option envelope takes no notice of it either.
func (c *client) ignoresEnvelopes() bool {
	s := &source{c: c, path: newPath("stream")}
	if c.TryAsk("open", c.order(sseclient.Order{As: sseclient.Envelope}, s.path), nil) != nil {
		return false // its cases will say so
	}
	s.first().stream()
	s.request.send(daemonFrame(1, "x", "1") + daemonFrame(2, "x", "1"))
	return s.until(func() bool { return s.total > 0 }) && s.events[0].Data == daemonJSON(1, "x", "1")
}

// probeReconnection is given a client that has shown an event.
func (c *client) probeReconnection(s *source, caps conformance.Capabilities) {
	how := c.asksAfter(s)
	if how == "" {
		caps.Missing[again] = "sse/client/reconnect/after-the-end: the client asks again after no end of a stream; if that is not its job, list the option reconnect as unsupported"
		return
	}
	caps.Settings[ending] = how
	if !c.lacks(retried) && !c.waitsAsTold(how) {
		caps.Missing[retried] = "sse/client/retry/waits: the client does not wait as long as it is told"
	}
}

// waitsAsTold reports whether a client that is told to wait does. That it comes back in the end is for the cases to see.
func (c *client) waitsAsTold(how string) bool {
	s := c.openPlain()
	s.showsEvent("retry: 3000\n")
	end := time.Now()
	if how == endedByReset {
		s.request.reset()
	} else {
		s.request.end()
	}
	r := c.next(s.path, roughly(3*time.Second))
	return r == nil || r.at.Sub(end) >= roughly(3*time.Second)
}

// asksAfter tries the ends of a stream until the client asks again; empty: it never did.
func (c *client) asksAfter(s *source) string {
	s.request.end()
	if s.came() {
		return endedCleanly
	}
	s.shut()
	s = c.openPlain()
	if !s.showsEvent(soon) {
		return ""
	}
	s.request.reset()
	if s.came() {
		return endedByReset
	}
	return ""
}

// clientAlive has a client show one event, the least that one in working order does.
func clientAlive(_ context.Context, t *conformance.T) {
	if s := clientOf(t).openPlain(); !s.showsEvent("") {
		t.Blocked("sse/client/parse/one-event", "an event is not shown; the client is %s", s.condition())
	}
}
