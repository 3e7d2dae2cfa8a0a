package bridge

import (
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/impl/databus/backend"
)

// extras implements the optional backend operations, which test the worker that runs a transport. Nil means they are unsupported.
type extras struct {
	pick  func(driver.BackendPickRequest) (driver.BackendPickReply, error)
	ping  func(driver.BackendPingRequest) (driver.BackendPingReply, error)
	ports func(driver.BackendPortsRequest) (driver.BackendPortsReply, error)
}

// ReferenceBackend returns the backend operations, implemented with impl/databus/backend.
func ReferenceBackend() *extras {
	return &extras{pick: pickByReference, ping: pingByReference, ports: portsByReference}
}

// operations returns the backend operations by name. They need no origin.
func (x *extras) operations() map[string]operation {
	return map[string]operation{
		"backend-pick":  replying(x.pick),
		"backend-ping":  replying(x.ping),
		"backend-ports": replying(x.ports),
	}
}

func pickByReference(q driver.BackendPickRequest) (driver.BackendPickReply, error) {
	words := map[backend.Kind]string{backend.Shared: driver.BackendShared, backend.Dedicated: driver.BackendDedicated, backend.MainThread: driver.BackendMain}
	r := driver.BackendPickReply{Tried: []string{}}
	kind, err := backend.Pick(backend.Mode(q.Mode), func(k backend.Kind) bool {
		r.Tried = append(r.Tried, words[k])
		return k == backend.Shared && q.Shared || k == backend.Dedicated && q.Dedicated
	})
	r.Backend = words[kind]
	return r, err
}

// A backendClock is a simulated clock for the backend operations.
type backendClock struct {
	now   int64
	every []*repeated
}

type repeated struct {
	at, ms int64
	f      func()
}

// Now returns the time in ms.
func (c *backendClock) Now() int64 { return c.now }

// Every calls f every ms milliseconds.
func (c *backendClock) Every(ms int64, f func()) (stop func()) {
	r := &repeated{c.now + ms, ms, f}
	c.every = append(c.every, r)
	return func() { r.f = func() {} }
}

// until advances the clock to end and fires the due timers. Timers due exactly at end fire only if included is set.
func (c *backendClock) until(end int64, included bool) {
	for {
		var next *repeated
		for _, r := range c.every {
			if (r.at < end || included && r.at == end) && (next == nil || r.at < next.at) {
				next = r
			}
		}
		if next == nil {
			c.now = end
			return
		}
		c.now = next.at
		next.at += next.ms
		next.f()
	}
}

// interval parses a JavaScript number, including Infinity and NaN. Empty means the default interval.
func interval(text string) (float64, error) {
	if text == "" {
		return backend.DefaultInterval, nil
	}
	ms, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return 0, fmt.Errorf("interval: %w", err)
	}
	return ms, nil
}

func pingByReference(q driver.BackendPingRequest) (r driver.BackendPingReply, err error) {
	ms, err := interval(q.Interval)
	if err != nil {
		return r, err
	}
	clock := &backendClock{}
	if _, err := backend.NewPinger(clock, ms, func() { r.Pings = append(r.Pings, clock.now) }); err != nil {
		return driver.BackendPingReply{Refused: true}, nil
	}
	clock.until(q.Until, true)
	return r, nil
}

func portsByReference(q driver.BackendPortsRequest) (r driver.BackendPortsReply, err error) {
	ms, err := interval(q.Interval)
	if err != nil {
		return r, err
	}
	clock := &backendClock{}
	ports, err := backend.NewPorts(clock, ms)
	if err != nil {
		return driver.BackendPortsReply{Refused: true}, nil
	}
	open := map[string]*backend.Port{}
	for _, m := range q.Messages {
		clock.until(m.At, false)
		port := open[m.Port]
		if port != nil {
			port.Heard()
			continue
		}
		ends := func(what string) func() {
			return func() { r.Ended = append(r.Ended, driver.PortEnded{At: clock.now, Port: m.Port, What: what}) }
		}
		open[m.Port] = ports.Connect(ends("port"), ends("session"))
	}
	clock.until(q.Until, true)
	return r, nil
}
