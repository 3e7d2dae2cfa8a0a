package features

import (
	"bytes"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// relay sends one message, which has to arrive as intact says.
func (b *meter) relay(r *route, f *wire.Frame, intact func(*wire.Frame) bool) limit.Outcome {
	b.write(r.producer, f)
	var arrived *wire.Frame
	o := b.collect(r, 1, func(m *wire.Frame) bool {
		arrived = m
		return true
	})
	if o.Beyond == "" && !intact(arrived) {
		o.Beyond = result.BeyondChange
	}
	return o
}

func (b *meter) sharedRoute() *route {
	if b.route == nil {
		b.route = b.newRoute("")
	}
	return b.route
}

func (b *meter) body(n int) limit.Outcome {
	if n >= miB {
		runtime.GC() // the copies of the last trial would double the memory
	}
	r := b.sharedRoute()
	f := send(r.destination, "")
	f.Body = bytes.Repeat([]byte("x"), n)
	return b.relay(r, f, func(m *wire.Frame) bool { return len(m.Body) == n && bytes.Count(m.Body, []byte("x")) == n })
}

func (b *meter) withHeaders(headers ...wire.Header) limit.Outcome {
	r := b.sharedRoute()
	f := send(r.destination, "x")
	f.Headers = append(f.Headers, headers...)
	return b.relay(r, f, func(m *wire.Frame) bool {
		arrived := map[wire.Header]bool{}
		for _, h := range m.Headers {
			arrived[h] = true
		}
		return !slices.ContainsFunc(headers, func(h wire.Header) bool { return !arrived[h] })
	})
}

func (b *meter) headerName(n int) limit.Outcome {
	return b.withHeaders(wire.Header{Name: strings.Repeat("x", n), Value: "x"})
}

func (b *meter) headerValue(n int) limit.Outcome {
	return b.withHeaders(wire.Header{Name: "x", Value: strings.Repeat("x", n)})
}

// ownHeaders counts destination, content-length and those of the profile.
func (b *meter) ownHeaders() int { return len(b.WithProfile(send("", "")).Headers) + 1 }

func (b *meter) fewestHeaders() int { return b.ownHeaders() + 1 }

func (b *meter) headers(n int) limit.Outcome {
	headers := make([]wire.Header, n-b.ownHeaders())
	for i := range headers {
		headers[i] = wire.Header{Name: fmt.Sprint("x", i), Value: "x"}
	}
	return b.withHeaders(headers...)
}

func (b *meter) shortestDestination() int {
	if !b.MakesUpNames() {
		b.NotSetUp("needs a destination that the profile does not list")
	}
	return len(b.PlaceOfLength(nameLength))
}

// subscribed plays a trial on a subscription of its own.
func (b *meter) subscribed(id, destination string, intact func(*wire.Frame) bool) limit.Outcome {
	r := &route{b.connect("b"), b.connect("a"), destination}
	if o := b.subscribe(r.consumer, wire.NewFrame("SUBSCRIBE", "id", id, "destination", destination)); o.Beyond != "" {
		return o
	}
	return b.relay(r, send(destination, "x"), intact)
}

func (b *meter) destination(n int) limit.Outcome {
	destination := b.PlaceOfLength(n)
	// A broker may rewrite a destination, but one that cuts names mixes up queues.
	return b.subscribed("1", destination, func(m *wire.Frame) bool {
		return strings.Count(m.Get("destination"), "z") >= strings.Count(destination, "z") || !strings.Contains(m.Get("destination"), "zzz")
	})
}

func (b *meter) subscriptionID(n int) limit.Outcome {
	id := strings.Repeat("x", n)
	return b.subscribed(id, b.PlaceOfLength(nameLength), func(m *wire.Frame) bool {
		named, present := m.Lookup("subscription")
		return named == id || !present
	})
}
