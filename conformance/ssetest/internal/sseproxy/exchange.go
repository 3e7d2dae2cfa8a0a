package sseproxy

import (
	"cmp"
	"compress/gzip"
	"crypto/rand"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/model/llmmodel"
)

// An exchange is one stream through the relay, seen from both ends.
type exchange struct {
	t        *T
	name     string
	token    string
	asked    ask  // of an answer
	played   plan // by the upstream, which does as the gateway asks
	client   *wire.Stream
	expected *expectation
	call     *call
	relay    *monitor.Relay
	// The formats on the two sides differ if a gateway translates.
	up       *speaker
	down     *format
	lineEnd  string // that write puts in place of LF; empty: LF
	gzip     *gzip.Writer
	sent     []byte // the upstream's body
	received []byte // the client's
	over     bool   // the upstream's response
	whole    bool   // the upstream has sent all of a stream of texts

	// The client's answer as far as answerIsOver has read it.
	follower *llmmodel.Reader
	followed []ssestream.StreamEvent

	// For the headline of a difference: what the case adds to a plain stream, in words and as the features of a script.
	circumstance circumstance
	features     []feature
	crossing     crossing // of a script

	// For a reproduction: what was done behind the request, and what the case has expected.
	steps   []repro.Step
	claim   *claim
	chunked bool
}

// open sends a request and waits until the relay has passed it on.
func (t *T) open(name string, a ask) *exchange {
	x, arrived := t.tryOpen(name, a, max(2*t.Timing().Reply, t.Reply()))
	if !arrived {
		t.Inconclusive("the request did not reach the upstream; the client has: %s", x.client.Answer())
	}
	return x
}

func (t *T) tryOpen(name string, a ask, within time.Duration) (x *exchange, arrived bool) {
	token := cmp.Or(a.token, tokenPrefix+strings.ToLower(rand.Text()[:12]))
	key := token
	if t.tokenless {
		// The relay drops the token, so a request can be matched only by when it arrives.
		t.opening.Lock()
		defer t.opening.Unlock()
		key = ""
	}
	x = &exchange{t: t, token: token, name: strings.TrimSpace("upstream " + name)}
	x.relay = t.monitor.Compare(&monitor.Relay{Name: x.name, Habits: &t.Habits, Patience: wire.ShortReply(t.T.T)})
	x.speak(t.format, t.format)
	t.exchanges = append(t.exchanges, x)
	x.expected = t.upstream.expect(key, cmp.Or(a.refusal, http.StatusServiceUnavailable))
	t.Cleanup(func() {
		t.upstream.forget(key, x.expected)
		x.abort(false)
	})
	var err error
	if x.client, err = t.Send(strings.TrimSpace("client "+name), t.request(token, a)); err != nil {
		t.Inconclusive("the proxy cannot be reached: %v", err)
	}
	x.client.Tap = func(body []byte) {
		x.received = append(x.received, body...)
		x.relay.Delivered(body)
	}
	return x, x.awaitCall(within)
}

// awaitCall waits until the relay has passed the request on.
func (x *exchange) awaitCall(within time.Duration) (arrived bool) {
	t := x.t
	// A relay may answer before it asks, and even end that answer.
	for until := time.Now().Add(within); x.call == nil && time.Now().Before(until) && t.Context().Err() == nil; {
		select {
		case x.call = <-x.expected.first:
		case <-time.After(10 * time.Millisecond):
			x.pull(time.Now())
			if x.ended() && time.Until(until) > t.Timing().Quiet {
				until = time.Now().Add(t.Timing().Quiet)
			}
		}
	}
	if x.call == nil {
		return false
	}
	t.Event(x.name, fmt.Sprintf("the proxy asks: %s %s %s", x.call.Method, x.call.URL.Path, x.call.Proto))
	if f := formatAt(x.call.URL.Path); f != nil && t.format.llm() {
		x.speak(f, x.down)
	}
	return true
}

func (x *exchange) speak(up, down *format) {
	var asks options
	if x.call != nil {
		asks = x.call.asks
	}
	x.up, x.down, x.relay.Up, x.relay.Down = up.speakerFor(asks), down, up, down
}

// head sends the head of a stream. Fields are pairs of name and value.
func (x *exchange) head(fields ...string) {
	if !slices.Contains(fields, "Cache-Control") {
		fields = append([]string{"Cache-Control", "no-cache"}, fields...)
	}
	fields = append([]string{"Content-Type", "text/event-stream"}, fields...)
	var text string
	for pair := range slices.Chunk(fields, 2) {
		x.call.w.Header().Set(pair[0], pair[1])
		text += pair[0] + ": " + pair[1] + "\r\n"
	}
	if x.call.w.Header().Get("Content-Encoding") == "gzip" {
		x.gzip = gzip.NewWriter(x.call.w)
	}
	x.t.Sent(x.name, []byte("HTTP/1.1 200 OK\r\n"+text+"\r\n"))
	x.loggedHead(http.StatusOK, text)
	x.flush(nil, x.t.Timing().Reply)
}

// start sends the head and what the format begins with.
func (x *exchange) start(fields ...string) {
	x.head(fields...)
	x.write(x.up.opening)
}

// write sends text as one chunk. Whether the relay took it shows at the client.
func (x *exchange) write(text string) {
	if text == "" {
		return
	}
	p := []byte(strings.ReplaceAll(text, "\n", cmp.Or(x.lineEnd, "\n")))
	x.t.Sent(x.name, p)
	x.loggedWrite(string(p))
	x.flush(p, 2*x.t.Timing().Reply)
	x.wrote(p)
}

func (x *exchange) wrote(p []byte) {
	x.sent = append(x.sent, p...)
	x.relay.Wrote(p, time.Now())
}

func (x *exchange) flush(p []byte, within time.Duration) bool {
	control := http.NewResponseController(x.call.w)
	_ = control.SetWriteDeadline(time.Now().Add(within))
	var err error
	if x.gzip != nil {
		_, err = x.gzip.Write(p)
		err = cmp.Or(err, x.gzip.Flush())
	} else {
		_, err = x.call.w.Write(p)
	}
	return cmp.Or(err, control.Flush()) == nil
}

// say sends one event with that text.
func (x *exchange) say(text string) { x.write(x.up.event(text)) }

// finish sends what the format ends with, and ends the response.
func (x *exchange) finish() {
	x.write(x.up.closing())
	x.whole = true
	x.end()
}

func (x *exchange) end() {
	if x.gzip != nil {
		_ = x.gzip.Close()
	}
	x.t.Event(x.name, "the response ends")
	x.loggedEnd()
	x.relay.UpstreamEnded(traffic.Whole)
	x.over = true
	close(x.call.done)
}

// abort breaks the upstream's connection. A response to HTTP/1.0 has no last chunk, so only a reset tells that it broke.
func (x *exchange) abort(record bool) {
	if x.call == nil || x.over {
		return
	}
	x.t.sent.add(upstreamBreaks)
	if conn, _, err := http.NewResponseController(x.call.w).Hijack(); err == nil {
		if tcp, ok := conn.(network.Conn); ok && !x.call.ProtoAtLeast(1, 1) {
			_ = tcp.SetLinger(0)
		}
		_ = conn.Close()
	}
	if record {
		x.t.Event(x.name, "the connection breaks")
		x.loggedBreak()
	}
	x.relay.UpstreamEnded(traffic.Cut)
	x.over = true
	close(x.call.done)
}

func (x *exchange) ended() bool { return x.client.Resp.End != wire.BodyOpen }

// pull reads at the client as [wire.Stream.Pull] does.
func (x *exchange) pull(deadline time.Time) bool {
	more := x.client.Pull(deadline)
	x.relay.Stands(x.client.Resp.Status, x.client.Resp.End.Ending())
	if !more {
		x.relay.Waited(time.Now())
	}
	return more
}

// await reads at the client until done, the end of the response, or the limit.
func (x *exchange) await(limit time.Duration, done func() bool) bool {
	for until := time.Now().Add(limit); !done(); {
		if !x.pull(until) {
			return done()
		}
	}
	return true
}

// outwait follows a wait that has run out, where a pass rests on something not having come: the relay or a connection may stand still.
// It waits for the end of the response or for more of it, which cannot overtake what was on its way.
func (x *exchange) outwait() {
	before := len(x.received)
	x.await(wire.LongReply(x.t.T.T), func() bool { return x.ended() || len(x.received) > before || x.retried() })
	x.await(x.t.Timing().Quiet, x.ended)
}

// drain reads the client's response to its end, for as long as something keeps coming. Some relays keep every response open, which is
// not waited out once all has arrived.
func (x *exchange) drain() {
	for !x.ended() && x.t.Context().Err() == nil {
		before := len(x.received)
		if x.await(x.t.Timing().Quiet, x.ended) || len(x.received) > before {
			continue
		}
		if !slices.Equal(x.relay.Got(), x.relay.Want()) {
			x.await(x.t.Timing().Reply, func() bool { return len(x.received) > before })
		} else if x.over && x.t.passesEndOn {
			x.outwait() // a duplicate may still come
		}
		if len(x.received) == before {
			return
		}
	}
}

// has reports whether the client has a whole event with that text in it.
func (x *exchange) has(text string) bool {
	return slices.ContainsFunc(x.relay.Got(), func(e eventdiff.Event) bool { return strings.Contains(e.Data, text) })
}
