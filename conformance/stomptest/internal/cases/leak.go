package cases

import (
	"errors"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/leak"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func LeakCase() conformance.Case {
	return leak.Case("stomp/server/leak/departures", "STOMP-DISCONNECT-008", conformance.Needs{}, leakServer)
}

// leakCycles are the cycles of one run. They share one destination, and send only to a topic, so that no message remains.
type leakCycles struct {
	s       *check.T // no monitor sees it, since that would keep every frame
	place   string
	topic   string // empty: the broker has none
	staying []*stayer
}

func leakServer(t *conformance.T) leak.Server {
	s := check.NewT(t)
	l := &leakCycles{s: s, place: s.Place()}
	if s.Has(traits.Topics) {
		l.topic = s.Topic()
	}
	cycles := []leak.Cycle{
		l.visits("disconnects", "client that has left", false, (*check.Conn).Disconnect),
		l.visits("resets", "client that leaves by a reset", false, func(p *check.Conn) {
			if s.Has(traits.Transactions) {
				p.Send(wire.NewFrame("BEGIN", "transaction", p.T.Unique("tx")))
				roundTrip(p)
			}
			p.Reset()
		}),
		l.pairs("unsubscribes", "subscription that has ended", "subscriptions", func(id string) (begin []*wire.Frame, end *wire.Frame) {
			return []*wire.Frame{wire.NewFrame("SUBSCRIBE", "id", id, "destination", l.place)}, wire.NewFrame("UNSUBSCRIBE", "id", id)
		}),
	}
	if s.Has(traits.Transactions) {
		cycles = append(cycles, l.transactions("commits", "committed", "COMMIT"), l.transactions("aborts", "aborted", "ABORT"))
	}
	if l.topic != "" {
		cycles = append(cycles, l.visits("unread", "client that leaves with unread messages", true, (*check.Conn).HangUp))
	}
	return leak.Server{Cycles: cycles, Stir: l.stir}
}

// roundTrip is Sync without the pause that a broker without receipts gets there, which would add up over hundreds of clients.
func roundTrip(p *check.Conn) {
	if reply := p.Behind(""); reply.Frame == nil {
		p.Miss("", "the target deals with the frames sent so far", "the session goes on", reply)
	}
}

// visits is a cycle of clients that connect, subscribe and leave. With unread, they stop reading and get a flood first.
func (l *leakCycles) visits(id, each string, unread bool, leave func(*check.Conn)) leak.Cycle {
	flood := func(s *check.T) {
		sender := s.Connect("sender")
		for sent := 0; sent < leak.Flood; sent += leak.FloodMessage {
			sender.Deliver(l.topic, strings.Repeat("s", leak.FloodMessage))
		}
		// A broker may hold the sender back until the subscribers have left.
		sender.Await(wire.Is("ERROR"), s.Timing().Quiet/10)
		s.Cleanup(func() { sender.Barrier() })
	}
	play := func(s *check.T, n int, present func()) int {
		var clients []*check.Conn
		connect := func() {
			for range n {
				clients = append(clients, s.Connect("client"))
			}
		}
		place, mode := l.place, "auto"
		if unread {
			leak.Narrowly(s.T, connect)
			if place = l.topic; s.Has(traits.Acks) {
				mode = "client"
			}
		} else {
			connect()
		}
		for _, p := range clients {
			p.Send(wire.NewFrame("SUBSCRIBE", "id", s.Unique("s"), "destination", place, "ack", mode))
		}
		for _, p := range clients[1:] {
			roundTrip(p)
		}
		clients[0].Sync()
		for _, p := range clients {
			if unread {
				p.Socket.Hold()
			}
		}
		if present(); unread {
			flood(s)
		}
		for _, p := range clients {
			leave(p)
		}
		return n
	}
	return leak.Cycle{
		ID: id, Each: each, Plural: "clients", AtOnce: 10, Round: 100,
		Play: func(n int, present func()) (int, error) {
			return leak.Batch(l.s.T, n, func(t *conformance.T) int {
				trial := check.NewT(t)
				l.s.ShareNames(trial.Client)
				return play(trial, n, present)
			})
		},
		Control: func(calls, n int) error {
			if unread {
				return l.control().send(calls*(n+leak.Flood/leak.FloodMessage), strings.Repeat("s", leak.FloodMessage))
			}
			return l.control().send(calls*n, "m")
		},
	}
}

func (l *leakCycles) transactions(id, ended, command string) leak.Cycle {
	return l.pairs(id, ended+" transaction", "transactions", func(id string) (begin []*wire.Frame, end *wire.Frame) {
		begin = []*wire.Frame{wire.NewFrame("BEGIN", "transaction", id)}
		if l.topic != "" {
			begin = append(begin, wire.NewFrame("SEND", "destination", l.topic, "transaction", id).Carrying("m"))
		}
		return begin, wire.NewFrame(command, "transaction", id)
	})
}

// pairs is a cycle of something that begins and ends on a connection that stays.
func (l *leakCycles) pairs(id, each, plural string, frames func(id string) (begin []*wire.Frame, end *wire.Frame)) leak.Cycle {
	stays := l.newStayer(plural)
	return leak.Cycle{
		ID: id, Each: each + ", on a connection that stays", Plural: plural, AtOnce: 25, Round: 1000,
		Play: func(n int, present func()) (int, error) {
			var begins, ends []*wire.Frame
			for range n {
				begin, end := frames(l.s.Unique("c"))
				begins, ends = append(begins, begin...), append(ends, end)
			}
			if err := stays.write(begins); err != nil {
				return 0, err
			}
			present()
			return n, stays.write(ends)
		},
		Control: func(calls, n int) error { return l.control().send(calls*n, "m") },
	}
}

// A stayer is a connection that is opened when it is first needed, and stays.
type stayer struct {
	*leakCycles
	name string
	conn *check.Conn
}

func (l *leakCycles) newStayer(name string) *stayer {
	l.staying = append(l.staying, &stayer{leakCycles: l, name: name})
	return l.staying[len(l.staying)-1]
}

func (l *leakCycles) control() *stayer {
	if last := l.staying[len(l.staying)-1]; last.name == "control" {
		return last
	}
	return l.newStayer("control")
}

// write returns once the broker has dealt with the frames.
func (st *stayer) write(frames []*wire.Frame) error {
	if st.conn == nil {
		if st.conn = st.s.TrySession(st.name); st.conn == nil {
			return errors.New("the broker opens no further session")
		}
	}
	if len(frames) > 2 {
		defer st.s.Rewind()
	}
	for _, f := range frames {
		st.conn.Send(f)
	}
	reply := st.conn.Barrier()
	st.conn.Drain(wire.AnyFrame)
	if reply.Frame == nil {
		st.conn.Close()
		st.conn = nil
		return fmt.Errorf("the broker has not gone on: %s", reply.Objection())
	}
	return nil
}

// send sends messages that reach nobody.
func (st *stayer) send(n int, body string) error {
	var frames []*wire.Frame
	for i := 0; i < n && st.topic != ""; i++ {
		frames = append(frames, wire.NewFrame("SEND", "destination", st.topic).Carrying(body))
	}
	return st.write(frames)
}

// stir keeps a broker from closing the connections that stay for being idle.
func (l *leakCycles) stir() (err error) {
	for _, st := range l.staying {
		if st.conn != nil {
			err = errors.Join(err, st.write(nil))
		}
	}
	return err
}
