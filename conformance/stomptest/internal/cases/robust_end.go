package cases

import (
	"bytes"
	"cmp"
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func robustEndCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/robustness/reset-in-each-state",
			Title:    "a client that resets its connection, whatever the state of the session",
			Laws:     []string{served, "STOMP-FRAME-001", "STOMP-TX-003"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.ByteStream}},
			Alone:    true,
			Run:      check.Run(func(s *check.T) { leaveInEachState(s, "reset", (*check.Conn).Reset) }),
		},
		{
			ID:       "stomp/server/robustness/close-in-each-state",
			Title:    "a client that closes its connection without DISCONNECT, whatever the state of the session",
			Laws:     []string{served, "STOMP-FRAME-001", "STOMP-TX-003"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.ByteStream}},
			Alone:    true,
			Run:      check.Run(func(s *check.T) { leaveInEachState(s, "close", (*check.Conn).HangUp) }),
		},
		{
			ID:       "stomp/server/robustness/half-close",
			Title:    "a client that closes its sending direction",
			Laws:     []string{served, "STOMP-FRAME-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}, Transports: []string{"tcp"}},
			Alone:    true,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				whole := s.Connect("whole")
				whole.Deliver(r.place, "whole")
				_ = whole.Unmonitored().CloseWrite()
				half := s.Connect("half")
				half.RawString(r.raw("SEND", "", "half")[:len(r.raw("SEND", "", "half"))-1])
				_ = half.Unmonitored().CloseWrite()
				early := s.Open("early")
				_ = early.Unmonitored().CloseWrite()
				serves(s, "a half-closed connection")
				s.Note("frame before a half-close", "%s", r.witness.Watch(wire.HasBody("whole"), s.Timing().Quiet))
				s.Means(incompleteFrame)
				r.witness.Quiet("STOMP-FRAME-001", "a frame without its NUL is not whole and not processed", func(f *wire.Frame) bool {
					return f.Command == "MESSAGE" && !bytes.HasPrefix(f.Body, []byte("whole"))
				})
			}),
		},
		{
			ID:       "stomp/server/robustness/unfinished-transactions",
			Title:    "100 transactions that are never finished leave nothing behind",
			Laws:     []string{"STOMP-TX-003", "STOMP-TX-005", served},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Transactions}},
			Alone:    true,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				for i, leave := range []func(*check.Conn){(*check.Conn).Reset, (*check.Conn).HangUp} {
					p := s.Connect("a")
					for n := range 50 {
						tx := s.Unique("tx")
						p.Send(wire.NewFrame("BEGIN", "transaction", tx))
						p.Send(wire.NewFrame("SEND", "destination", r.place, "transaction", tx).Carrying(fmt.Sprintf("staged %d-%d", i, n)))
					}
					p.Sync()
					leave(p)
				}
				serves(s, "100 unfinished transactions")
				s.Control("transactions", transacts)
				law := "STOMP-TX-005"
				if s.Version() == "1.0" {
					law = "STOMP-TX-003"
				}
				s.Means(conformance.Symptom{})
				r.witness.Quiet(law, "a transaction that was not committed when its connection failed has no effect", wire.Is("MESSAGE"))
			}),
		},
	}
}

// leaveInEachState brings sessions into every state, leaves each, and checks that the target serves on
// and did nothing by half.
func leaveInEachState(s *check.T, how string, leave func(*check.Conn)) {
	r := NewRelay(s)
	send := r.raw("SEND", "", "half")
	connect := s.Encode(s.ConnectFrame(s.Version()))
	states := []struct {
		name string
		run  func(p *check.Conn)
	}{
		{"before CONNECT", func(*check.Conn) {}},
		{"inside CONNECT", func(p *check.Conn) { p.Raw(connect[:len(connect)/2]) }},
		{"before CONNECTED", func(p *check.Conn) { p.Raw(connect) }},
		{"inside a command", inside(s, connect, send[:3])},
		{"inside a header", inside(s, connect, send[:8])},
		{"inside a body", inside(s, connect, send[:len(send)-2])},
		{"before the NUL", inside(s, connect, send[:len(send)-1])},
		{"with a subscription", inside(s, connect, string(s.Encode(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", s.Topic()))))},
		{"after an ERROR", inside(s, connect, "BOGUS\n\n\x00")},
		{"after DISCONNECT", inside(s, connect, string(s.Encode(withReceipt(s, wire.NewFrame("DISCONNECT"), "bye"))))},
	}
	if !s.Has(traits.Transactions) {
		s.Untested("STOMP-TX-003")
	} else {
		s.Control("transactions", transacts)
		begin := func(tx string) string {
			return string(s.Encode(wire.NewFrame("BEGIN", "transaction", tx))) + r.raw("SEND", "transaction:"+tx+"\n", "staged")
		}
		committing := s.ShortID()
		states = append(states, []struct {
			name string
			run  func(p *check.Conn)
		}{
			{"inside a transaction", inside(s, connect, begin(s.ShortID()))},
			{"inside COMMIT", inside(s, connect, begin(committing)+"COMMIT\ntransaction:"+committing+"\n\n")},
		}...)
	}
	for _, state := range states {
		for range 3 {
			p := stillDials(s, "leaving", "a client that left "+state.name)
			state.run(p)
			leave(p)
		}
		s.Step()
	}
	serves(s, "a client that left by "+how+" in each state")
	if m := r.witness.Watch(wire.Is("MESSAGE"), s.Timing().Quiet); m != nil {
		law, reason := "STOMP-FRAME-001", "a frame without its NUL is not whole and not processed"
		if string(m.Body) == "staged" {
			law, reason = "STOMP-TX-003", "no message of a transaction is visible before its COMMIT"
		}
		s.Broken(conformance.Break{Law: law, Reason: reason, Expected: "no MESSAGE", Seen: m.String(), Symptom: cmp.Or(s.WhatIsWrong(m, ""), incompleteFrame)})
	}
}

// inside returns what opens a session and sends octets, which may end anywhere.
func inside(s *check.T, connect []byte, octets string) func(*check.Conn) {
	return func(p *check.Conn) {
		p.Raw(connect)
		p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
		p.RawString(octets)
	}
}
