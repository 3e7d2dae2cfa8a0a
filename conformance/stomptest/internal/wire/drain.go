package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	drainMarker = "assay drain "
	drainAtOnce = 16 // destinations on one connection
	// A broker that takes turns among consumers gives one of these to any other consumer.
	drainMarkers = 3
)

// drain empties listed destinations, and returns how many messages it took. It gives no verdict.
func (s *T) drain(all []*existing) (taken int) {
	s = &T{T: s.T, Known: s.Known} // not monitored
	used := slices.DeleteFunc(slices.Clone(all), func(d *existing) bool { return d.empty })
	for some := range slices.Chunk(used, drainAtOnce) {
		sender, receiver := s.trySession("drain-sender"), s.trySession("drain")
		problem := "the target opens no session"
		if sender != nil && receiver != nil {
			var n int
			n, problem = drainOver(sender, receiver, some)
			taken += n
			receiver.unsubscribeAndLeave(len(some))
		}
		for _, p := range []*Conn{sender, receiver} {
			if p != nil {
				p.Close()
			}
		}
		reached := sender != nil && receiver != nil && s.Context().Err() == nil
		for _, d := range some {
			switch d.empty, d.problem = problem == "", problem; {
			case d.empty:
				d.failures.Store(0)
			case reached && len(some) > 1: // which of them?
				taken += s.drain([]*existing{d})
			case reached:
				d.failures.Add(1)
			}
		}
	}
	return taken
}

// drainOver consumes until nothing but its own markers has come for the quiet window. That all markers come shows that no consumer of
// an earlier case lingers, to take the messages of the next.
func drainOver(sender, receiver *Conn, all []*existing) (taken int, problem string) {
	s := sender.T
	quiet := max(s.Timing().Quiet, s.Known.listed.quiet) + s.Known.redeliveryDelay
	for i, d := range all {
		receiver.Send(NewFrame("SUBSCRIBE", "id", strconv.Itoa(i), "destination", d.name, "ack", "auto"))
	}
	// A topic drops a marker that overtakes the SUBSCRIBE, so the first rounds are short.
	active := time.Now()
	for wait := quiet / 16; s.Context().Err() == nil; wait *= 2 {
		due := map[string]bool{}
		for _, d := range all {
			for range drainMarkers {
				body := drainMarker + s.Unique("m")
				due[body] = true
				sender.Deliver(d.name, body)
			}
		}
		for sent := time.Now(); s.Context().Err() == nil; {
			until := active.Add(quiet)
			if len(due) > 0 {
				until = slices.MaxFunc([]time.Time{sent, active}, time.Time.Compare).Add(wait)
			}
			more := receiver.Pull(until)
			for _, m := range receiver.Drain(Is("MESSAGE")) {
				if body := string(m.Body); due[body] {
					delete(due, body)
				} else if !strings.HasPrefix(body, drainMarker) {
					taken, active = taken+1, time.Now()
				}
			}
			if refusal := cmp.Or(receiver.refusal(), sender.refusal()); refusal != "" {
				return taken, refusal
			}
			if time.Since(sent) > s.Timing().Case/2 {
				return taken, fmt.Sprintf("messages keep coming, %d so far; does somebody else send to it?", taken)
			}
			if more || time.Since(active) < min(wait, quiet) {
				continue
			}
			if len(due) > 0 {
				break
			}
			if time.Since(active) >= quiet {
				return taken, ""
			}
		}
		if wait > s.Timing().Reply {
			return taken, fmt.Sprintf("%d of %d messages sent to it did not arrive; does it exist, and does nobody else consume from it?", len(due), drainMarkers*len(all))
		}
	}
	return taken, "the time for it ran out"
}

// unsubscribeAndLeave ends the subscriptions 0 to n-1 and the session, and waits until the target has dealt with that.
func (p *Conn) unsubscribeAndLeave(n int) {
	if p.refusal() != "" {
		return
	}
	for i := range n {
		p.Send(NewFrame("UNSUBSCRIBE", "id", strconv.Itoa(i)))
	}
	if !p.T.Receipts("DISCONNECT") {
		p.Send(NewFrame("DISCONNECT"))
		p.Ends(p.T.Timing().Quiet)
		return
	}
	p.Send(NewFrame("DISCONNECT", "receipt", "drained"))
	p.Await(Is("RECEIPT"), p.T.Timing().Reply)
}

// drainListed leaves the listed destinations empty at the end of a run, and says what it did.
func (s *T) drainListed() string {
	l := s.Known.listed
	l.sink.empty = false
	s.drain(l.withSink())
	text := "Drained the destinations that the profile lists. Dead letters may remain."
	var full []*existing
	for _, d := range l.withSink() {
		if !d.empty {
			full = append(full, d)
		}
	}
	switch len(full) {
	case 0:
		return text
	case 1:
		return text + fmt.Sprintf(" %s could not be drained: %s", full[0].name, full[0].problem)
	}
	return fmt.Sprintf("%d of the %d destinations that the profile lists could not be drained. The first is %s: %s",
		len(full), len(l.withSink()), full[0].name, full[0].problem)
}
