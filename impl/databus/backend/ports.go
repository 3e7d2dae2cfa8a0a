package backend

import (
	"fmt"
	"math"
)

// DefaultInterval is the time between two pings of a tab, in milliseconds (DATABUS-HEARTBEAT-004).
const DefaultInterval = 10000

// silences is the number of ping intervals without a message after which a port is closed.
const silences = 3

// An IntervalError reports a ping interval that is not positive.
type IntervalError struct {
	Found float64 // the rejected interval, in milliseconds
}

// Error returns a one line description.
func (e *IntervalError) Error() string {
	return fmt.Sprintf("databus backend: ping interval: want more than 0 ms, found %g", e.Found)
}

// checked returns an [*IntervalError] unless the interval is positive. +Inf is valid and disables pings.
func checked(interval float64) error {
	if !(interval > 0) { // also rejects NaN
		return &IntervalError{interval}
	}
	return nil
}

// A Clock provides the time and periodic timers, in milliseconds.
type Clock interface {
	Now() int64
	Every(ms int64, f func()) (stop func())
}

// NewPinger calls ping every interval milliseconds until stop is called, or never if the interval is infinite. The error is an
// [*IntervalError].
func NewPinger(clock Clock, interval float64, ping func()) (stop func(), err error) {
	if err := checked(interval); err != nil {
		return nil, err
	}
	if math.IsInf(interval, 1) {
		return func() {}, nil
	}
	return clock.Every(whole(interval), ping), nil
}

// whole converts an interval to whole milliseconds, with a minimum of 1.
func whole(interval float64) int64 { return int64(max(1, min(interval, math.MaxInt32))) }

// Ports tracks the tabs connected to one shared worker. Use [NewPorts] to create it.
type Ports struct {
	clock    Clock
	interval float64
	stop     func()
	open     []*Port
}

// A Port is the connection of one tab to the shared worker.
type Port struct {
	all         *Ports
	heard       int64
	closed      bool
	close, stop func()
}

// NewPorts returns an empty set of ports that checks for silent ones every interval milliseconds. The error is an [*IntervalError].
func NewPorts(clock Clock, interval float64) (*Ports, error) {
	p := &Ports{clock: clock, interval: interval}
	var err error
	p.stop, err = NewPinger(clock, interval, p.sweep)
	if err != nil {
		return nil, err
	}
	return p, nil
}

// Connect adds a port for a tab. When the port ends, by [Port.End] or by timeout, close is called to close it, and then stop to end its
// session.
func (p *Ports) Connect(close, stop func()) *Port {
	port := &Port{all: p, heard: p.clock.Now(), close: close, stop: stop}
	p.open = append(p.open, port)
	return port
}

// Heard records that a message, a ping or any other, has arrived on the port.
func (t *Port) Heard() { t.heard = t.all.clock.Now() }

// End closes the port and stops its session. Further calls have no effect.
func (t *Port) End() {
	if t.closed {
		return
	}
	t.closed = true
	kept := t.all.open[:0]
	for _, other := range t.all.open {
		if other != t {
			kept = append(kept, other)
		}
	}
	clear(t.all.open[len(kept):])
	t.all.open = kept
	// Close the port first, so that the stopping session cannot send on it.
	t.close()
	t.stop()
}

// Len returns how many ports are open.
func (p *Ports) Len() int { return len(p.open) }

// sweep ends the ports that have been silent for more than three intervals.
func (p *Ports) sweep() {
	var silent []*Port
	for _, t := range p.open {
		if float64(p.clock.Now()-t.heard) > silences*p.interval {
			silent = append(silent, t)
		}
	}
	for _, t := range silent {
		t.End()
	}
}

// Close ends all ports.
func (p *Ports) Close() {
	p.stop()
	for len(p.open) > 0 {
		p.open[0].End()
	}
}
