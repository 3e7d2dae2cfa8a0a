package sseproxy

import (
	"net/http"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/leak"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func leakCase() conformance.Case {
	return leak.Case("sse/proxy/leak/departures", lawLeak, wire.Needs(ownStreams), leakServer)
}

// An ending is how the streams of one cycle end.
type ending struct {
	id, each string
	narrow   bool
	end      func(x *exchange)
}

var endings = []ending{
	{id: "completes", each: "stream that has ended", end: func(x *exchange) {
		x.finish()
		x.await(x.t.Timing().Quiet/10, x.ended)
	}},
	{id: "closes", each: "client that leaves before the end of its stream", end: func(x *exchange) { x.client.Close() }},
	{id: "resets", each: "client that leaves by a reset", end: func(x *exchange) { x.client.Conn.Reset() }},
	{id: "unread", each: "client that leaves with unread events", narrow: true, end: func(x *exchange) {
		x.client.Conn.Hold()
		event := []byte(x.up.event(strings.Repeat("s", leak.FloodMessage)))
		for sent := 0; sent < leak.Flood && x.flush(event, x.t.Timing().Quiet/10); sent += leak.FloodMessage {
		}
	}},
	{id: "upstream-breaks", each: "stream whose upstream breaks", end: func(x *exchange) {
		x.abort(true)
		x.await(x.t.Timing().Quiet/10, x.ended)
	}},
}

func leakServer(t *conformance.T) leak.Server {
	k, limits := t.Capabilities().State.(*known), wire.NewT(t).HTTP().Limits
	atOnce := 10
	if k.oneAtATime {
		atOnce = 1
	}
	server := leak.Server{Release: time.Duration(limits.Release), Stated: limits.Release > 0}
	for _, e := range endings {
		server.Cycles = append(server.Cycles, leak.Cycle{
			ID: e.id, Each: e.each, Plural: "streams", AtOnce: atOnce, Round: 100,
			Play: func(n int, present func()) (int, error) {
				return leak.Batch(t, n, func(t *conformance.T) int { return e.play(newTWith(t, k), n, present) })
			},
			Control: func(_, _ int) error { return nil }, // a relay has no traffic but its streams
		})
	}
	return server
}

func (e ending) play(t *T, n int, present func()) int {
	var streams []*exchange
	open := func() {
		for range n {
			x := t.open("", ask{})
			x.start()
			x.say("first.")
			streams = append(streams, x)
		}
	}
	if e.narrow {
		leak.Narrowly(t.T.T, open)
	} else {
		open()
	}
	// A relay that buffers gets one moment for all of them.
	until := time.Now().Add(t.Timing().Quiet / 3)
	for _, x := range streams {
		x.await(time.Until(until), func() bool { return x.has("first.") })
		if x.client.Resp.Status >= http.StatusBadRequest {
			t.Unsupported("the proxy answers %s", x.client.Answer())
		}
	}
	present()
	for _, x := range streams {
		e.end(x)
	}
	if e.narrow {
		t.Sleep(t.Timing().Quiet / 20)
	}
	for _, x := range streams {
		x.client.Close()
	}
	// The relay has to meet the end of the client before that of the upstream, which follows with the end of the trial.
	until = time.Now().Add(t.Timing().Quiet / 10)
	for _, x := range streams {
		if !x.over && time.Now().Before(until) {
			select {
			case <-x.call.Context().Done():
			case <-time.After(time.Until(until)):
			}
		}
	}
	return n
}
