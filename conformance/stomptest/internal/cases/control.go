package cases

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// controlled sends a sample in the ordinary way and returns what the target gets right of it, which is all that a case may then expect
// when it is sent in an unusual way. The rest is another law's fault. A sample that does not arrive gives way to a plain one.
func (r *relay) controlled(f sample) sample {
	p := r.s.Connect("control")
	defer p.Close()
	p.RawString(f.octets)
	m := r.witness.Await(wire.Is("MESSAGE"), r.s.Patience()).Frame
	if m == nil || string(m.Body) != f.body {
		r.s.Note("control", "%s does not arrive even when sent in the ordinary way", wire.Quoted(f.octets, 120))
		return sample{name: f.name, octets: r.raw("SEND", "", "plain"), body: "plain"}
	}
	f.headers = slices.DeleteFunc(slices.Clone(f.headers), func(h wire.Header) bool { return !wire.Is("MESSAGE", h.Name, h.Value)(m) })
	return f
}

// works reports whether a plain message arrives.
func (r *relay) works() bool {
	r.s.Connect("control").Deliver(r.place, "control")
	return r.witness.Await(wire.HasBody("control"), r.s.Patience()).Frame != nil
}

// passes reports whether the target relays a header as it was sent.
func (r *relay) passes(name, value string) bool {
	octets := r.s.Encode(wire.NewFrame("SEND", "destination", r.place, name, value).Carrying("control"))
	return len(r.controlled(sample{octets: string(octets), body: "control", headers: []wire.Header{{Name: name, Value: value}}}).headers) > 0
}

// requireHeaders ends a case about some kind of user header on a target that relays none.
func (r *relay) requireHeaders() {
	switch {
	case r.passes("x-plain", "1"):
	case r.s.Version() == "1.0":
		r.s.Unsupported("user headers are not relayed in 1.0, which does not ask for it")
	default:
		r.s.Blocked("stomp/server/send/user-headers-pass-through", "not even a plain user header is relayed")
	}
}

func relaysHeaders(s *check.T) { NewRelay(s).requireHeaders() }

// takesUnknownHeaders is the control of a case that sees a frame with an odd header refused.
func takesUnknownHeaders(s *check.T) {
	r := NewRelay(s)
	if r.controlled(sample{octets: r.raw("SEND", "x:a\n", "control"), body: "control"}).body != "control" {
		s.Blocked("stomp/server/send/user-headers-pass-through", "a SEND with a plain user header is refused too")
	}
}

// takes is the control of a case that sees a frame refused: the target takes those bytes, which lack only what is under test.
func takes(s *check.T, prerequisite, octets string) {
	s.Control(octets, func(s *check.T) {
		p := s.Connect("control")
		defer p.CloseAtEnd()
		if o := p.Behind(octets); o.Frame == nil {
			command, _, _ := strings.Cut(octets, "\n")
			s.Blocked(prerequisite, "a valid %s is refused too: %s", command, o)
		}
	})
}

// delivers is the control of a case that sees a SEND or SUBSCRIBE refused.
func delivers(s *check.T) {
	if !s.Has(traits.Delivery) {
		s.Blocked("stomp/server/send/is-delivered", "a valid SEND is not delivered either")
	}
}

// holdsBack reports whether a SEND in an open transaction stays invisible.
func holdsBack(s *check.T) bool {
	r, p, tx := NewRelay(s), s.Connect("control"), s.Unique("tx")
	p.Send(wire.NewFrame("BEGIN", "transaction", tx))
	p.RawString(r.raw("SEND", "transaction:"+tx+"\n", "staged"))
	return r.witness.Watch(wire.Is("MESSAGE"), s.Timing().Quiet) == nil
}

// transacts is the control of a case about transactions: a SEND in one arrives at COMMIT, and not before.
func transacts(s *check.T) {
	const prerequisite = "stomp/server/transaction/commit-makes-visible"
	delivers(s)
	r, p, tx := NewRelay(s), s.Connect("control"), s.Unique("tx")
	p.Send(wire.NewFrame("BEGIN", "transaction", tx))
	p.RawString(r.raw("SEND", "transaction:"+tx+"\n", "staged"))
	p.Sync()
	// On a busy machine an early delivery can outlast a short wait, but hardly a message that is sent after it.
	s.Connect("behind").Deliver(r.place, "behind")
	staged := func(f *wire.Frame) bool {
		return f != nil && f.Command == "MESSAGE" && strings.Contains(string(f.Body), "staged")
	}
	first := r.witness.Expect("", "a message that is sent beside a transaction arrives", "MESSAGE", wire.Is("MESSAGE"))
	if staged(first) || r.witness.Watch(staged, s.Timing().Quiet/3) != nil {
		s.Blocked(prerequisite, "a SEND in a transaction is delivered before its COMMIT")
	}
	p.Send(wire.NewFrame("COMMIT", "transaction", tx))
	if r.witness.Await(wire.Is("MESSAGE"), s.Patience()).Frame == nil {
		s.Blocked(prerequisite, "not even a committed SEND is delivered")
	}
}

// redelivers returns the control of a case that sees a message stay away: without an ACK it would have come back.
func redelivers(mode string) func(*check.T) {
	return func(s *check.T) {
		if !s.Has(traits.Redelivery) || !s.Has(traits.Queues) || !s.Has(traits.Acks) {
			s.Unsupported("the target redelivers nothing, so a settled message cannot be told from an unsettled one")
		}
		if abandoned(s, mode).WatchRedelivery(wire.HasBody("m1"), 2*s.Timing().Reply) == nil {
			requirePromptRedelivery(s)
			s.Inconclusive("a control message without ACK in %s mode was not redelivered in time, so the effect of an ACK cannot be seen", mode)
		}
	}
}

// ackSettles is the control of a case that sees an ACK accepted: it does something to its message.
func ackSettles(s *check.T) {
	redelivers("client")(s)
	q, p, got := unacked(s, "client", 1)
	p.Confirmed(p.AckFrame("ACK", got[0]))
	if p.Abandon(); comeBack(s, q)["m1"] {
		s.Unsupported("an ACK does not settle its message; see ack/settles-in-client-mode")
	}
}

// nackActs returns the control of a case about NACK: it does something to its message.
func nackActs(mode string) func(*check.T) {
	return func(s *check.T) {
		if effect, seen := nackEffect(s, mode); !seen {
			s.Unsupported("NACK shows no effect on a message: %s", effect)
		}
	}
}

// mayUse reports whether hand-written frames keep clear of what the profile declares unsupported.
func mayUse(s *check.T, octets string) bool {
	for header, option := range map[string]string{"\ntransaction:": traits.Transactions, "\nreceipt:": traits.Receipts, "\nack:client": traits.Acks} {
		if strings.Contains(octets, header) && !s.Has(option) {
			return false
		}
	}
	return true
}

// abandoned has a consumer leave the message m1 without ACK, and returns the next consumer of its queue.
func abandoned(s *check.T, mode string) *check.Conn {
	q, p, _ := unacked(s, mode, 1)
	p.Abandon()
	next := s.Connect("control")
	next.Subscribe("control", q, "auto")
	return next
}

// requirePromptRedelivery ends the case as out of time unless redelivery still works as the probe has seen it. A busy broker may
// answer every frame at once, and yet be a minute behind with the consumers that have left. The long wait lets it catch up before
// the case is played again.
func requirePromptRedelivery(s *check.T) {
	if !s.Has(traits.Redelivery) || !s.Has(traits.Acks) {
		return
	}
	next := abandoned(s, "client")
	if next.Watch(wire.HasBody("m1"), s.Timing().Reply) == nil {
		next.Watch(wire.HasBody("m1"), s.Timing().Case/3)
		s.OutOfTime("a control message without ACK was not redelivered within %v, although the probe's was; raise deadlines.reply", s.Timing().Reply)
	}
}
