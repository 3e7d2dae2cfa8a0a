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
		n, problem, reached := s.drainSome(some)
		taken += n
		for _, d := range some {
			d.empty, d.problem = problem == "", problem
			switch {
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

// drainSome empties destinations side by side. A target that refuses may allow a connection only a few subscriptions.
func (s *T) drainSome(some []*existing) (taken int, problem string, reached bool) {
	for perConn := cmp.Or(int(s.Known.drainsPerConn.Load()), drainAtOnce); ; perConn /= 4 {
		sender := s.TrySession("drain-sender")
		var receivers []*Conn
		for range slices.Chunk(some, perConn) {
			receivers = append(receivers, s.TrySession("drain"))
		}
		reached, problem = sender != nil && !slices.Contains(receivers, nil), "the target opens no session"
		refused := false
		if reached {
			for i, d := range some {
				receivers[i/perConn].Send(NewFrame("SUBSCRIBE", "id", strconv.Itoa(i%perConn), "destination", d.name, "ack", "auto"))
			}
			var n int
			n, problem = drainOver(sender, receivers, some)
			taken += n
			for i, p := range receivers {
				refused = refused || p.refusal() != ""
				p.unsubscribeAndLeave(min(perConn, len(some)-i*perConn))
			}
		}
		for _, p := range append(receivers, sender) {
			if p != nil {
				p.Close()
			}
		}
		if problem == "" && perConn < len(some) {
			s.Known.drainsPerConn.Store(int32(perConn))
		}
		if !refused || perConn == 1 || len(some) == 1 {
			return taken, problem, reached && s.Context().Err() == nil
		}
	}
}

// pullAny is [Conn.Pull] on several connections.
func pullAny(conns []*Conn, until time.Time) bool {
	const turn = 2 * time.Millisecond
	for len(conns) > 1 && time.Until(until) > turn && conns[0].T.Context().Err() == nil {
		if slices.ContainsFunc(conns, func(p *Conn) bool {
			return p.Pull(time.Now()) || p.refusal() != "" || slices.ContainsFunc(p.Inbox, Is("MESSAGE"))
		}) {
			return true
		}
		time.Sleep(turn)
	}
	return conns[0].Pull(until)
}

// drainOver consumes until nothing but its own markers has come for the quiet window. That all markers come shows that no consumer of
// an earlier case lingers, to take the messages of the next.
func drainOver(sender *Conn, receivers []*Conn, all []*existing) (taken int, problem string) {
	s := sender.T
	quiet := max(s.Timing().Quiet, s.Known.listed.quiet) + s.Known.redeliveryDelay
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
			more, refusal := pullAny(receivers, until), sender.refusal()
			var messages []*Frame
			for _, p := range receivers {
				refusal = cmp.Or(p.refusal(), refusal)
				messages = append(messages, p.Drain(Is("MESSAGE"))...)
			}
			for _, m := range messages {
				if body := string(m.Body); due[body] {
					delete(due, body)
				} else if !strings.HasPrefix(body, drainMarker) {
					taken, active = taken+1, time.Now()
				}
			}
			if refusal != "" {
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
			return taken, fmt.Sprintf("%d of %d messages sent to it did not arrive; %s", len(due), drainMarkers*len(all), s.whoConsumes())
		}
	}
	return taken, "the time for it ran out"
}

// whoConsumes says why messages may miss a drain.
func (s *T) whoConsumes() string {
	if s.Known.overlooksResets {
		return "the target goes on giving them to a consumer whose connection was reset"
	}
	return "does it exist, and does nobody else consume from it?"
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
