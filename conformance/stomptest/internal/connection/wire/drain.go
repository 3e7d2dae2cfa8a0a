package wire

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
)

const (
	DrainAtOnce = 16 // destinations on one connection
	// A broker that takes turns among consumers gives one of these to any other consumer.
	drainMarkers = 3
)

// Drain empties listed destinations, and returns how many messages it took. It gives no verdict.
func (s *Client) Drain(all []*place.Existing) (taken int) {
	s = s.Unrecorded() // not monitored
	used := slices.DeleteFunc(slices.Clone(all), func(d *place.Existing) bool { return d.Empty })
	for some := range slices.Chunk(used, DrainAtOnce) {
		n, problem, reached := s.drainSome(some)
		taken += n
		for _, d := range some {
			d.Empty, d.Problem = problem == "", problem
			switch {
			case d.Empty:
				d.Failures.Store(0)
			case reached && len(some) > 1: // which of them?
				taken += s.Drain([]*place.Existing{d})
			case reached:
				d.Failures.Add(1)
			}
		}
	}
	return taken
}

// drainSome empties destinations side by side. A target that refuses may allow a connection only a few subscriptions.
func (s *Client) drainSome(some []*place.Existing) (taken int, problem string, reached bool) {
	for perConn := cmp.Or(int(s.tally().drainsPerConn.Load()), DrainAtOnce); ; perConn /= 4 {
		sender := s.TrySession("drain-sender")
		var receivers []*Conn
		for range slices.Chunk(some, perConn) {
			receivers = append(receivers, s.TrySession("drain"))
		}
		reached, problem = sender != nil && !slices.Contains(receivers, nil), "the target opens no session"
		refused := false
		if reached {
			for i, d := range some {
				receivers[i/perConn].Send(NewFrame("SUBSCRIBE", "id", strconv.Itoa(i%perConn), "destination", d.Name, "ack", "auto"))
			}
			var n int
			n, problem = drainOver(sender, receivers, some)
			taken += n
			for i, p := range receivers {
				refused = refused || p.Refusal() != ""
				p.unsubscribeAndLeave(min(perConn, len(some)-i*perConn))
			}
		}
		for _, p := range append(receivers, sender) {
			if p != nil {
				p.Close()
			}
		}
		if problem == "" && perConn < len(some) {
			s.tally().drainsPerConn.Store(int32(perConn))
		}
		if !refused || perConn == 1 || len(some) == 1 {
			return taken, problem, reached && s.Context().Err() == nil
		}
	}
}

// pullAny is [Conn.Pull] on several connections.
func pullAny(conns []*Conn, until time.Time) bool {
	const turn = 2 * time.Millisecond
	for len(conns) > 1 && time.Until(until) > turn && conns[0].Client.Context().Err() == nil {
		if slices.ContainsFunc(conns, func(p *Conn) bool {
			return p.Pull(time.Now()) || p.Refusal() != "" || slices.ContainsFunc(p.Inbox, Is("MESSAGE"))
		}) {
			return true
		}
		time.Sleep(turn)
	}
	return conns[0].Pull(until)
}

// drainOver consumes until nothing but its own markers has come for the quiet window. That all markers come shows that no consumer of
// an earlier case lingers, to take the messages of the next.
func drainOver(sender *Conn, receivers []*Conn, all []*place.Existing) (taken int, problem string) {
	s := sender.Client
	quiet := max(s.Timing().Quiet, s.Listed.Quiet) + s.Known.RedeliveryDelay
	// A topic drops a marker that overtakes the SUBSCRIBE, so the first rounds are short.
	active := time.Now()
	for wait := quiet / 16; s.Context().Err() == nil; wait *= 2 {
		due := map[string]bool{}
		for _, d := range all {
			for range drainMarkers {
				body := place.DrainMarker + s.Unique("m")
				due[body] = true
				sender.Deliver(d.Name, body)
			}
		}
		for sent := time.Now(); s.Context().Err() == nil; {
			until := active.Add(quiet)
			if len(due) > 0 {
				until = slices.MaxFunc([]time.Time{sent, active}, time.Time.Compare).Add(wait)
			}
			more, refusal := pullAny(receivers, until), sender.Refusal()
			var messages []*Frame
			for _, p := range receivers {
				refusal = cmp.Or(p.Refusal(), refusal)
				messages = append(messages, p.Drain(Is("MESSAGE"))...)
			}
			for _, m := range messages {
				if body := string(m.Body); due[body] {
					delete(due, body)
				} else if !strings.HasPrefix(body, place.DrainMarker) {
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
			return taken, fmt.Sprintf("%d of %d messages sent to it did not arrive; %s", len(due), drainMarkers*len(all), s.WhoConsumes())
		}
	}
	return taken, "the time for it ran out"
}

// unsubscribeAndLeave ends the subscriptions 0 to n-1 and the session, and waits until the target has dealt with that.
func (p *Conn) unsubscribeAndLeave(n int) {
	if p.Refusal() != "" {
		return
	}
	for i := range n {
		p.Send(NewFrame("UNSUBSCRIBE", "id", strconv.Itoa(i)))
	}
	if !p.Client.Receipts("DISCONNECT") {
		p.Send(NewFrame("DISCONNECT"))
		p.Ends(p.Client.Timing().Quiet)
		return
	}
	p.Send(NewFrame("DISCONNECT", "receipt", "drained"))
	p.Await(Is("RECEIPT"), p.Client.Timing().Reply)
}
