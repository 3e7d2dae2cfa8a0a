package server

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// epochHeader is where a bus says which instance it is.
const epochHeader = "X-Qwen-Event-Epoch"

// Probe finds out whether the target serves an event stream at all, in which dialects, and what the profile lets a case
// do with it.
func Probe(_ context.Context, t *conformance.T) conformance.Capabilities {
	// The first session of a target that has just been started can take much longer than any other.
	w := wire.NewT(t)
	w.Patience = 4
	p := w.HTTP()
	caps := conformance.Capabilities{Missing: map[string]string{}, Absent: map[string]string{}, Settings: map[string]string{}}
	for _, o := range []struct {
		option, keys, tests string
		given               bool
	}{
		{wire.WebSessions, "http.open", "sessions", p.Open.Given()},
		{wire.WebPublish, "http.publish", "delivery and replay", p.Publish.Given()},
		{wire.WebBurst, "http.burst", "many events at once", p.Burst.Given()},
		{wire.WebShut, "http.shut", "the end of a session", p.Shut.Given()},
		{wire.WebCapabilities, "http.capabilities", "the list of features", p.Capabilities != ""},
		{wire.WebRing, "http.ring and http.burst", "a ring that overflows", p.Ring > 0 && p.Burst.Given()},
		{wire.WebSubscribers, "http.subscribers", "the limit on streams", p.Subscribers > 0},
	} {
		if !o.given {
			caps.Absent[o.option] = "add " + o.keys + " to the profile to test " + o.tests
		}
	}
	if w.Target().URL == nil && p.Events == "" {
		t.Inconclusive("the profile names no path of events")
	}
	x := w.Open()
	start := time.Now()
	st := x.Stream("probe", wire.StreamRequest{})
	if !st.Streams() {
		t.Inconclusive("GET %s is not answered with an event stream; seen: %s. %s", x.Path(""), st.Answer(), otherSuite)
	}
	caps.RTT = time.Since(start)
	if !t.Target().Reference() && !speaksQwen(x, st) {
		t.Inconclusive("this server sends neither the event envelopes of qwen-code nor its epoch header. %s", otherSuite)
	}
	caps.Versions = probeDialects(w, st)
	caps.Software = probeSoftware(w)
	caps = driver.Original.Named(caps)
	if p.Publish.Given() {
		word := x.Publish()
		if e := st.Await(wire.Containing(word), t.Timing().Reply); e == nil {
			caps.Missing[wire.WebPublish] = fmt.Sprintf("probe: what was published did not arrive: %s", st.Seen())
			caps.Silent = "no published event arrived; check that http.publish in the profile causes an event on this stream"
			return caps
		}
	} else if !p.Burst.Given() {
		st.Await(func(*wire.Event) bool { return true }, t.Timing().Quiet)
		caps.Caveat = strings.TrimSpace(st.DeliveryUntested() + " " + caps.Caveat)
	}
	kept, known := x.Kept()
	for option, n := range map[string]int{wire.WebKeepsFew: wire.KeptFew, wire.WebKeepsMany: wire.KeptMany} {
		if !known {
			caps.Missing[option] = "probe: a replay did not show how many events the target keeps; set http.ring in the profile"
		} else if kept < n {
			caps.Absent[option] = fmt.Sprintf("the target keeps %d events for a resumed stream", kept)
		}
	}
	return caps
}

const otherSuite = "The eventbus suite tests the conventions of qwen-code; for any other server use: assay test sse-server"

// speaksQwen looks for any one sign of the dialect, so that a faulty server of it is still judged.
func speaksQwen(x *wire.Session, live *wire.Stream) bool {
	if _, ok := live.Resp.Field(epochHeader); ok {
		return true
	}
	sign := func(e *wire.Event) bool {
		return e.Kind() == "replay_complete" || e.Envelope["v"] != nil && e.Envelope["type"] != nil
	}
	resumed := x.Stream("dialect", wire.StreamRequest{After: "0"})
	defer resumed.Close()
	if resumed.Await(sign, x.T.Timing().Reply) != nil {
		return true
	}
	if x.T.HTTP().Publish.Given() {
		x.Publish()
	}
	return live.Await(sign, x.T.Timing().Reply) != nil
}

// probeDialects returns the dialects that the profile claims or, without one, the one that the head of a stream shows.
func probeDialects(w *wire.T, st *wire.Stream) []string {
	if claimed := w.Profile().Versions; claimed != nil {
		var out []string
		for _, d := range driver.AllDialects {
			if slices.Contains(claimed, d) {
				out = append(out, d)
			}
		}
		return out
	}
	if _, ok := st.Resp.Field(epochHeader); ok {
		return []string{"later"} // the head of a stream is the same in bounded
	}
	return driver.SeedOnly
}

// probeSoftware returns what a target says it is in its capabilities; empty if it does not.
func probeSoftware(w *wire.T) string {
	doc := capabilities(w, "probe-capabilities")
	for _, name := range []string{"software", "qwenCodeVersion", "version"} {
		var s string
		if json.Unmarshal(doc[name], &s) == nil && s != "" {
			if name == "qwenCodeVersion" {
				s = driver.Original.Package + " " + s
			}
			return wire.Clip(s, 80)
		}
	}
	return ""
}

// capabilities reads the capabilities document; nil if there is none, or it is no object.
func capabilities(w *wire.T, name string) map[string]json.RawMessage {
	path := w.HTTP().Capabilities
	if path == "" {
		return nil
	}
	r := wire.Request{Method: "GET", Path: path}.Fill("version", w.Dialect())
	st, err := w.Try(name, r)
	if err != nil {
		w.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	st.Read(w.Timing().Reply)
	st.Close()
	var doc map[string]json.RawMessage
	if json.Unmarshal(st.Body, &doc) != nil {
		return nil
	}
	return doc
}

// Alive opens a session and its stream, the least that a target in working order does.
func Alive(_ context.Context, t *conformance.T) {
	w := wire.NewT(t)
	x := w.Open()
	if st := x.Stream("alive", wire.StreamRequest{}); !st.Streams() {
		t.Inconclusive("GET %s is not answered with an event stream; seen: %s", x.Path(""), st.Answer())
	}
}
