package cases

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

const answersReceipt = "a frame that asks for a receipt is answered with one RECEIPT of that id once it is processed"

func receiptCases() []conformance.Case {
	cases := []conformance.Case{
		{
			ID:       "stomp/server/receipt/id-is-kept-octet-for-octet",
			Title:    "receipt-id equals receipt whatever characters it has",
			Laws:     []string{"STOMP-RECEIPT-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: check.Run(func(s *check.T) {
				ids := []string{"0", "a-b_c.d", "with space inside", `{"json":1}`[:6], "x;y=z"}
				if s.Version() != "1.0" {
					ids = append(ids, "colon:inside", "back\\slash", "new\nline", "ünïcødé-中", " spaces ")
				}
				for _, id := range ids {
					id = id + s.Unique("")
					p := askReceipt(s, id)
					f := p.Expect("STOMP-RECEIPT-001", answersReceipt, fmt.Sprintf("RECEIPT receipt-id:%q", id), wire.Is("RECEIPT"))
					s.CheckHeader(f, "STOMP-RECEIPT-001", "receipt-id is the octets of the receipt header, after decoding", "receipt-id", id)
				}
			}),
		},
		{
			ID:       "stomp/server/receipt/exactly-one",
			Title:    "each receipt is answered once, none without request",
			Laws:     []string{"STOMP-RECEIPT-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a")
				topic := s.Topic()
				want := map[string]int{}
				for i := range 20 {
					f := wire.NewFrame("SEND", "destination", topic).Carrying("x")
					if i%2 == 0 {
						id := s.Unique("r")
						want[id] = 1
						f.With("receipt", id)
					}
					p.Send(f)
				}
				for range len(want) {
					f := p.Expect("STOMP-RECEIPT-001", answersReceipt, "RECEIPT", wire.Is("RECEIPT"))
					id := f.Get("receipt-id")
					s.CheckFrame(f, "", want[id] == 1, "STOMP-RECEIPT-001", "a RECEIPT answers a request, once", "a receipt-id asked for and not yet answered", f.String())
					want[id]--
				}
				p.Quiet("STOMP-RECEIPT-001", "no RECEIPT comes without a request", wire.Is("RECEIPT"))
			}),
		},
		{
			ID:       "stomp/server/receipt/not-for-a-failed-frame",
			Title:    "a frame that is answered with ERROR gets no RECEIPT",
			Laws:     []string{"STOMP-RECEIPT-001"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Receipts}},
			Run: check.Run(func(s *check.T) {
				p := s.Connect("a")
				p.Send(wire.NewFrame("SEND", "receipt", "no").Carrying("no destination"))
				o := p.Await(wire.Is("RECEIPT"), s.Timing().Reply)
				if o.Frame != nil {
					// Whether the frame had to fail is the business of the send group.
					s.Blocked("stomp/server/send/destination-is-required", "a SEND without destination is answered with %s", o)
				}
				if o.Ended == conformance.Reset {
					s.Inconclusive("the connection was reset, which may have swallowed a RECEIPT")
				}
				s.Means(monitor.ReceiptAndError)
				p.Quiet("STOMP-RECEIPT-001", "an ERROR says that the frame was not processed; a RECEIPT would say that it was", wire.Is("RECEIPT"))
			}),
		},
		{
			ID:       "stomp/server/receipt/covers-earlier-frames",
			Title:    "after the RECEIPT of the last frame all earlier ones count as received",
			Laws:     []string{"STOMP-RECEIPT-002"},
			Versions: traits.Only12,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Receipts}},
			Run: check.Run(func(s *check.T) {
				if !s.Receipts("SEND") {
					s.Blocked("stomp/server/receipt/send", "a SEND gets no RECEIPT")
				}
				q, consumer := lateConsumer(s)
				s.Means(harms(conformance.SymptomMissing, "", "Loses messages that were sent before a frame that it confirmed, when the connection is reset"))
				bodies := wire.NumberedBodies("m", 101)
				p := s.Connect("a")
				p.Deliver(q, bodies[:100]...)
				p.Send(wire.NewFrame("SEND", "destination", q, "receipt", "last").Carrying(bodies[100]))
				p.Receipt("STOMP-RECEIPT-002", answersReceipt, "last")
				p.Reset()
				c := consumer()
				for _, b := range bodies {
					c.MessageOf("STOMP-RECEIPT-002", "every frame sent before one that was receipted has been received by the server", b)
				}
			}),
		},
	}
	return cases
}

// askReceipt asks a new session for a receipt, by a command that the target gives one for.
func askReceipt(s *check.T, id string) *check.Conn {
	p := s.Connect("a")
	switch {
	case s.Receipts("SEND"):
		p.Send(wire.NewFrame("SEND", "destination", s.Sink(), "receipt", id).Carrying("x"))
	case s.Receipts("DISCONNECT"):
		p.Send(wire.NewFrame("DISCONNECT", "receipt", id))
	default:
		s.Blocked("stomp/server/receipt/send", "neither SEND nor DISCONNECT gets a RECEIPT")
	}
	return p
}

// withReceipt asks for a receipt unless the profile says that the target has none.
func withReceipt(s *check.T, f *wire.Frame, id string) *wire.Frame {
	if s.Has(traits.Receipts) {
		f.With("receipt", id)
	}
	return f
}
