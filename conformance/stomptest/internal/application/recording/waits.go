package recording

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A scenario has no pauses of the traffic, apart from those that may have decided what became of a message.

const (
	// noticing is how long a broker is given to notice that a subscriber has left.
	noticing = 200 * time.Millisecond
	// margin is how long a scenario waits beyond an expiry.
	margin = 400 * time.Millisecond
	// noticeable is the shortest delay of a delivery that a scenario states.
	noticeable = 300 * time.Millisecond
	waitStep   = 10 * time.Millisecond
)

// time has an expectation allow for the delay of its delivery, and demand one that a header has asked for.
func (w *writer) time(st *scenario.Step, d *delivery) {
	delay := d.delay()
	if delay < noticeable {
		return
	}
	if d.again {
		st.Time.Fixed = delay.Round(10 * waitStep)
		return
	}
	since := d.at.Sub(d.message.send.at)
	for _, asked := range w.lifetimes(d.message) {
		if asked >= noticeable && since > asked*3/4 && since < 2*asked+time.Second {
			st.Time.Fixed, st.Outcomes[0].After = asked.Round(waitStep), (asked / 2).Round(waitStep)
		}
	}
}

// withWaits returns the steps of the sorted lines.
func (w *writer) withWaits() (steps []scenario.Step) {
	var clock time.Duration // the sum of the waits so far
	sentAt, lifetimes := map[*message]time.Duration{}, map[*message][]time.Duration{}
	var lingering *line
	for i, l := range w.lines {
		var wait time.Duration
		if lingering != nil && l.step.Sends("CONNECT", "STOMP", "SUBSCRIBE", "SEND") {
			wait, lingering = min(noticing, l.at.Sub(lingering.at)), nil
		}
		for m, at := range sentAt {
			if age := l.at.Sub(m.send.at); w.mayRelease(l, m) {
				for _, lifetime := range lifetimes[m] {
					if age > lifetime {
						wait = max(wait, min(age, lifetime+margin)-(clock-at))
					}
				}
			}
		}
		if wait = wait.Round(waitStep); wait > 0 {
			steps, clock = append(steps, scenario.Step{Do: scenario.Wait, Time: scenario.Duration{Fixed: wait}}), clock+wait
		}
		steps = append(steps, l.step)
		if l.sends != nil {
			sentAt[l.sends], lifetimes[l.sends] = clock, slices.DeleteFunc(w.lifetimes(l.sends), func(d time.Duration) bool { return d > longestWait })
		}
		if l.lingers {
			lingering = &w.lines[i]
		}
	}
	return steps
}

// mayRelease reports whether a step could make the broker deliver a message that is still waiting at that point.
func (w *writer) mayRelease(l line, m *message) bool {
	return l.step.Sends("SUBSCRIBE", "ACK", "NACK", "COMMIT") && (len(m.deliveries) == 0 || placeOf(m.first.moment) > l.place)
}
