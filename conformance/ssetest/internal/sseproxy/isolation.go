package sseproxy

import (
	"bytes"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

func isolationCases() []conformance.Case {
	apart := newCase("isolation/concurrent-streams", "concurrent streams do not mix", lawApart, concurrentStreams)
	stalled := newCase("isolation/stalled-client", "a client that stops reading holds up no other and gets no silent gap", lawOthers, stalledClient)
	apart.Laws, stalled.Alone = append(apart.Laws, lawOthers), true
	same := newCase("isolation/same-request", "two clients that send the same request get their own streams, if the upstream forbids sharing", lawApart, sameRequest)
	other := newCase("isolation/other-request", "a request does not get the stream of an earlier, different one", lawApart, otherRequest)
	other.Needs = wire.Needs()
	return []conformance.Case{other, apart, same, stalled}
}

const otherRequestID = "sse/proxy/isolation/other-request"

// servedFromCache reports whether a request that has not reached the upstream was answered with what the upstream once sent to another.
func (x *exchange) servedFromCache() bool {
	return x.call == nil && (streamMark.Match(x.received) || bytes.Contains(x.received, []byte(probeText+"0")))
}

// otherRequest sends a request after the stream of another has ended. The first may itself get what a cache has kept of the probe.
func otherRequest(t *T) {
	for _, name := range []string{"a", "b"} {
		x, arrived := t.tryOpen(name, ask{}, max(2*t.Timing().Reply, t.Reply()))
		s := loses(conformance.SymptomUnexpected, "stream", "Caches one client's stream and serves it to others, whatever their requests")
		s.Effect = "every client gets the events of the first; turn the cache off for this path"
		if !t.Expect(!x.servedFromCache(), conformance.Break{
			Law: lawApart, Reason: "a client gets only its own stream", Expected: "a request to the upstream", Symptom: s,
			Seen: fmt.Sprintf("none, and the client got %.100q", x.received),
		}) {
			return
		}
		if !arrived {
			t.Inconclusive("the request did not reach the upstream; the client has: %s", x.client.Answer())
		}
		x.start()
		x.say(x.mark() + ".")
		x.finish()
		x.drain()
	}
}

var (
	// streamMark is no word that a relay would write by itself.
	streamMark = regexp.MustCompile(`assaystream[a-z]`)
	onlyOne    = misbehaves(conformance.SymptomDelayed, "stream", "Serves only one stream at a time")
)

// interleave plays streams side by side, each write half an event. waiting is a request that was not passed on meanwhile.
func (t *T) interleave(n int) (streams []*exchange, waiting *exchange) {
	for i := range n {
		x, arrived := t.tryOpen(string(rune('a'+i)), ask{}, t.Timing().Reply)
		if !arrived {
			waiting = x
			break
		}
		x.start()
		streams = append(streams, x)
	}
	for round := range 6 {
		var events []string
		for _, x := range streams {
			events = append(events, x.up.event(fmt.Sprintf("%s %d %[1]s.", x.mark(), round)))
		}
		for half := range 2 {
			for i, x := range streams {
				text := events[i]
				// The first rounds have whole events, for a relay that cannot join halves.
				cut := strings.LastIndex(text, x.mark())
				if round < 3 {
					cut = len(text)
				}
				x.write([]string{text[:cut], text[cut:]}[half])
			}
			time.Sleep(pause)
			if round >= 3 && half == 0 {
				time.Sleep(10 * pause) // a busy relay would read both halves at once, and show nothing
			}
		}
	}
	for _, x := range streams {
		x.finish()
	}
	for _, x := range streams {
		x.drain()
	}
	return streams, waiting
}

func (x *exchange) mark() string { return "assaystream" + x.name[len(x.name)-1:] }

// foreign returns the mark of another stream that the client has got; empty if there is none.
func (x *exchange) foreign() string {
	for _, mark := range streamMark.FindAll(x.received, -1) {
		if string(mark) != x.mark() {
			return string(mark)
		}
	}
	return ""
}

func concurrentStreams(t *T) {
	streams, waiting := t.interleave(6)
	for _, x := range streams {
		t.Expect(x.foreign() == "", conformance.Break{
			Law: lawApart, Reason: "a client gets only its own stream", Expected: "only " + x.mark(), Seen: x.mark() + "'s client got " + x.foreign(), Symptom: monitor.Mixes(),
		})
		if t.Found(lawApart) {
			return
		}
	}
	for _, x := range streams {
		x.circumstance = when("when several streams are open")
		x.needIntact(split)
	}
	switch {
	case waiting == nil:
	case waiting.client.Resp.Status != 0 || len(streams) != 1:
		t.Inconclusive("request %d did not reach the upstream, so the proxy may have a limit; the client has: %s", len(streams)+1, waiting.client.Answer())
	default:
		t.Broken(conformance.Break{
			Law: lawOthers, Reason: "an open stream holds up no other", Expected: "the second request is passed on", Timed: true,
			Seen: fmt.Sprintf("not within %v", t.Timing().Reply), Symptom: onlyOne,
		})
	}
}

// sameRequest repeats a request while its stream is open, and after it has ended.
func sameRequest(t *T) {
	private := []string{"Cache-Control", "private, no-store"}
	first := t.open("a", ask{})
	first.start(private...)
	first.say(first.mark() + ".")
	first.await(t.Timing().Quiet, func() bool { return first.has(first.mark()) })
	repeat := func(name, when string) {
		x, arrived := t.tryOpen(name, ask{token: first.token}, t.Timing().Reply)
		if !first.over {
			// A cache may keep the second request waiting until it knows the first response.
			first.finish()
			first.drain()
			arrived = arrived || x.awaitCall(t.Timing().Reply)
		}
		if arrived {
			x.start(private...)
			x.say(x.mark() + ".")
			x.finish()
		}
		x.drain()
		s := loses(conformance.SymptomUnexpected, "stream", "Gives a client the stream of another that sent the same request, despite Cache-Control: private, no-store")
		if !t.Expect(x.foreign() == "", conformance.Break{
			Law: lawApart, Reason: "a response that may not be stored or shared goes to one client", Expected: "only " + x.mark(),
			Seen: "the request was repeated " + when + ", and its client got " + x.foreign(), Symptom: s.After(monitor.Mixes()),
		}) {
			t.Stop()
		}
		if !arrived {
			t.Inconclusive("the repeated request did not reach the upstream; the client has: %s", x.client.Answer())
		}
		x.needIntact()
	}
	if t.oneAtATime {
		first.finish()
		first.drain()
	} else {
		repeat("b", "while the first stream was open")
	}
	repeat("c", "after the first stream had ended")
}

// Enough to fill the socket buffers of both connections.
const floodBytes = 18_000_000

func stalledClient(t *T) {
	floodSize := 3000
	if t.format.llm() {
		floodSize = 15_000 // a gateway spends milliseconds on each event, and would hold up others by that alone
	}
	x := t.flowing()
	x.client.Conn.Hold()
	x.relay.Stalled()
	var written atomic.Int64
	var stop atomic.Bool
	flooded := make(chan []byte, 1)
	go func() {
		var sent []byte
		for n := 0; n < floodBytes/floodSize && !stop.Load(); n++ {
			event := []byte(x.up.event(fmt.Sprintf("%d %s.", n, strings.Repeat("x", floodSize))))
			sent = append(sent, event...)
			if !x.flush(event, t.Timing().Case) {
				break
			}
			written.Add(1)
		}
		flooded <- sent
	}()
	endFlood := sync.OnceFunc(func() {
		stop.Store(true)
		x.client.Conn.Release()
		for {
			if len(flooded) > 0 || x.ended() {
				x.wrote(<-flooded)
				return
			}
			x.pull(time.Now().Add(pause))
		}
	})
	defer endFlood()
	// Full buffers give no signal: the writes just stop completing, and for longer than a slow relay makes them wait.
	filled, moved := false, time.Now()
	for until := moved.Add(t.Timing().Case / 3); !filled && time.Now().Before(until); {
		// A write that waits is woken only when much of the buffer is free, so a slow relay shows earlier in what it has left unread.
		last, unread := written.Load(), x.call.unread()
		time.Sleep(10 * pause)
		if written.Load() != last || x.call.unread() != unread {
			moved = time.Now()
		}
		filled = len(flooded) > 0 || time.Since(moved) > wire.ShortReply(t.T.T)
	}
	t.Event(x.name, fmt.Sprintf("has sent %d events of %d bytes", written.Load(), floodSize))
	other, arrived := t.tryOpen("other", ask{}, 2*t.Timing().Reply)
	if arrived {
		other.start()
		other.say("hello.")
		other.finish()
		arrived = other.await(2*t.Timing().Reply, func() bool { return other.has("hello.") })
	}
	endFlood()
	// An event after the client has caught up tells a stream with a gap from one that the relay has ended.
	for before := -1; len(x.received) > before && !x.ended() && t.Context().Err() == nil; {
		before = len(x.received)
		x.await(t.Timing().Quiet, x.ended)
	}
	from := len(x.received)
	x.say("xx last.")
	x.await(t.Timing().Reply, func() bool { return len(x.received) > from })
	evicted := x.ended()
	if x.up.format == responses {
		x.end() // its closing would repeat the whole text four times
	} else {
		x.finish()
	}
	x.drain()
	if !arrived && other.ended() {
		other.circumstance = when("while another client does not read")
		if other.call != nil && other.client.Resp.Status == http.StatusOK {
			other.needIntact()
		}
		t.Inconclusive("the second client has: %s", other.client.Answer())
	}
	t.Expect(arrived, conformance.Break{
		Law: lawOthers, Reason: "a stalled client holds up no other", Expected: "the other stream is served", Timed: true,
		Seen:    fmt.Sprintf("nothing within %v", 2*t.Timing().Reply),
		Symptom: misbehaves(conformance.SymptomDelayed, "stall", "Holds up other streams while one client does not read").After(onlyOne),
	})
	// The relay may give up on the client, or tell it of the gap in an event of its own.
	got, want := x.relay.Got(), x.relay.Want()
	if slices.Equal(got, want) {
		if !filled {
			t.OutOfTime("the proxy took only %d events in %v, which may not have filled its buffers", written.Load(), t.Timing().Case/3)
		}
		return
	}
	cutShort := strings.HasPrefix(joined(want), joined(got)) && (evicted || !x.client.Resp.End.Clean())
	x.circumstance = when("when the client stops reading for a while")
	if !cutShort && !x.toldOfGap(other) {
		x.needIntact(split, large)
	}
}

func joined(events []eventdiff.Event) string {
	var text strings.Builder
	for _, e := range events {
		text.WriteString(e.Data)
	}
	return text.String()
}

// toldOfGap reports whether the relay has sent an event of its own that it does not send on a healthy stream, as it does a ping.
func (x *exchange) toldOfGap(healthy *exchange) bool {
	events := x.relay.Events()
	if x.down.llm() {
		return raises(x.down.follow(events))
	}
	events = events[min(len(events), x.t.Greetings):]
	usual := healthy.relay.Events()
	return slices.ContainsFunc(events, func(e ssestream.StreamEvent) bool {
		routine := e.Type != "message" && slices.ContainsFunc(usual, func(u ssestream.StreamEvent) bool { return u.Type == e.Type })
		return !routine && !strings.Contains(e.Data, "xx") && !strings.Contains(e.Data, "first.") && e.Data != x.t.Farewell && e.Data != ""
	})
}
