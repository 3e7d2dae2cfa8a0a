package cases

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func transactionCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/transaction/header-is-required",
			Title:    "BEGIN, COMMIT and ABORT without transaction are refused",
			Laws:     []string{"STOMP-TX-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Transactions}},
			Run: check.Run(func(s *check.T) {
				s.Control("transactions", transacts)
				for _, command := range []string{"BEGIN", "COMMIT", "ABORT"} {
					p := s.Connect(command)
					s.Step()
					// The header is required of the client. No text says how a server refuses.
					if o := p.Ask(wire.NewFrame(command)); o.Error == nil && p.Watch(wire.Is("ERROR"), s.Timing().Quiet) == nil {
						s.Tolerated(conformance.Break{
							Law: "STOMP-TX-001", Reason: command + " requires a transaction header; without it the answer is ERROR",
							Expected: "ERROR", Seen: o.String(), Timed: o.Timed, Symptom: p.Showing(check.NoError(monitor.Unnamed, o).After(monitor.NotCarriedOut(command)...)),
						})
						return
					}
				}
			}),
		},
		{
			ID:       "stomp/server/transaction/must-be-in-progress",
			Title:    "COMMIT and ABORT of a transaction that is not in progress",
			Laws:     []string{"STOMP-TX-001", "STOMP-RECEIPT-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Transactions}},
			Run: check.Run(func(s *check.T) {
				s.Control("transactions", transacts)
				for _, command := range []string{"COMMIT", "ABORT"} {
					p := s.Connect(command)
					o := p.Ask(wire.NewFrame(command, "transaction", s.Unique("tx")))
					if o.Frame != nil && o.Frame.Command == "RECEIPT" {
						// It may have refused all the same.
						if e := p.Watch(wire.Is("ERROR"), s.Timing().Quiet); e != nil && o.Frame.Command == "RECEIPT" {
							s.Broken(conformance.Break{
								Law: "STOMP-RECEIPT-001", Reason: "a frame that is answered with ERROR was not processed and has no RECEIPT",
								Expected: command + ": ERROR alone", Seen: command + ": RECEIPT, then ERROR", Symptom: p.Showing(monitor.ReceiptAndError),
							})
							continue
						}
					}
					if o.Frame != nil || o.Timed {
						s.Loose(conformance.Break{
							Law: "STOMP-TX-001", Reason: command + " must name a transaction in progress", Timed: o.Timed,
							Expected: "ERROR", Seen: o.String(), Symptom: p.Showing(check.NoError("a COMMIT or ABORT of a transaction that was never begun", o).After(monitor.NotCarriedOut(command)...)),
						})
					}
				}
			}),
		},
		{
			ID:       "stomp/server/transaction/ack-joins",
			Title:    "an ACK in a transaction that is aborted has no effect",
			Laws:     []string{"STOMP-TX-004"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Transactions, traits.Redelivery}},
			Run: check.Run(func(s *check.T) {
				q, control := s.Queue(), s.Queue()
				a, tx := s.Connect("a"), s.Unique("tx")
				a.Subscribe("s", q, "client")
				a.Subscribe("control", control, "client")
				p := s.Connect("producer")
				p.Deliver(q, "m")
				p.Deliver(control, "control")
				m := a.MessageOf("", "the message arrives", "m")
				a.MessageOf("", "the control message arrives", "control")
				a.Confirmed(wire.NewFrame("BEGIN", "transaction", tx))
				a.Confirmed(a.AckFrame("ACK", m).With("transaction", tx))
				a.Confirmed(wire.NewFrame("ABORT", "transaction", tx))
				s.Control("transactional ACK", commitSettles)
				a.Abandon()
				if !comeBack(s, control, "control")["control"] {
					requirePromptRedelivery(s)
					s.Inconclusive("the control message was not redelivered in time, so the effect of the ACK cannot be seen")
				}
				s.Means(monitor.AckOutsideTx.For("in spite of an ABORT")).Check(comeBack(s, q, "m")["m"], "STOMP-TX-004", "an ACK in a transaction takes effect at COMMIT only; after ABORT the message is unacknowledged and redelivered like any other",
					"m redelivered", "m is gone: acknowledged in spite of ABORT")
			}),
		},
		{
			ID:       "stomp/server/transaction/commit-leaves-other-acks",
			Title:    "COMMIT of one transaction does not commit the ACK of another",
			Laws:     []string{"STOMP-TX-004"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Transactions, traits.Redelivery}},
			Run: check.Run(func(s *check.T) {
				q, a, got := unacked(s, "client", 1)
				control, b, _ := unacked(s, "client", 1)
				open, committed := s.Unique("tx"), s.Unique("tx")
				a.Confirmed(wire.NewFrame("BEGIN", "transaction", open))
				a.Confirmed(wire.NewFrame("BEGIN", "transaction", committed))
				a.Send(a.AckFrame("ACK", got[0]).With("transaction", open))
				a.Confirmed(wire.NewFrame("COMMIT", "transaction", committed))
				s.Control("transactional ACK", commitSettles)
				a.Abandon()
				b.Abandon()
				if !comeBack(s, control, "m1")["m1"] {
					requirePromptRedelivery(s)
					s.Inconclusive("the control message was not redelivered in time, so the effect of the ACK cannot be seen")
				}
				s.Means(monitor.AckOutsideTx.For("at the COMMIT of another transaction")).Check(comeBack(s, q, "m1")["m1"], "STOMP-TX-004", "an ACK in a transaction takes effect at the COMMIT of that transaction only",
					"m1 redelivered", "m1 is gone: acknowledged without its COMMIT")
			}),
		},
	}
}

// ackedIn acknowledges the message m of a queue in a transaction, ends that by COMMIT or ABORT and the connection behind it.
func ackedIn(s *check.T, end string) (q string) {
	q = s.Queue()
	a, tx := s.Connect("a"), s.Unique("tx")
	a.Subscribe("s", q, "client")
	s.Connect("producer").Deliver(q, "m")
	m := a.MessageOf("", "the message arrives", "m")
	a.Confirmed(wire.NewFrame("BEGIN", "transaction", tx))
	a.Confirmed(a.AckFrame("ACK", m).With("transaction", tx))
	a.Confirmed(wire.NewFrame(end, "transaction", tx))
	a.Reset()
	return q
}

// commitSettles is the control of a case that sees a transactional ACK have no effect.
func commitSettles(s *check.T) {
	if comeBack(s, ackedIn(s, "COMMIT"))["m"] {
		s.Blocked("stomp/server/transaction/ack-takes-effect-at-commit", "not even a committed ACK settles its message")
	}
}
