package cases

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func unsubscribeCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/unsubscribe/no-message-after-the-receipt",
			Title:    "once UNSUBSCRIBE is receipted no MESSAGE comes for the subscription",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery}},
			Run: check.Run(func(s *check.T) {
				place := s.Place()
				c := s.Connect("consumer")
				c.Subscribe("1", place, "auto")
				p := s.Connect("producer")
				p.Deliver(place, "before")
				c.MessageOf("", "the subscription works", "before")
				c.Confirmed(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
				c.Drain(wire.Is("MESSAGE"))
				p.Deliver(place, wire.NumberedBodies("after", 100)...)
				p.Sync()
				c.Quiet("STOMP-UNSUBSCRIBE-003", "a subscription that has been removed gets no further MESSAGE", wire.Is("MESSAGE"))
			}),
		},
		{
			ID:       "stomp/server/unsubscribe/with-messages-in-flight",
			Title:    "messages in flight do not follow the RECEIPT of UNSUBSCRIBE",
			Laws:     []string{"STOMP-UNSUBSCRIBE-003", judge.RefusalLaw},
			Versions: traits.Only12,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Receipts, traits.Loopback}},
			Explores: true, // how often a broker loses this race depends on its load
			Run:      check.Run(unsubscribeInFlight),
		},
	}
}

func unsubscribeInFlight(s *check.T) {
	if !s.Receipts("UNSUBSCRIBE") {
		s.Unsupported("without a RECEIPT of UNSUBSCRIBE nothing marks the end of the subscription")
	}
	q := s.Queue()
	var loose *check.Refusal
	for try, start := 0, time.Now(); try < s.Sessions(30) && time.Since(start) < 2*s.Timing().Reply; try++ {
		s.Rewind()
		p := s.Connect("a")
		// Only on a connection without a SEND is an ERROR certain to be about the UNSUBSCRIBE.
		producer := p
		if try%2 == 0 {
			producer = s.Connect("producer")
		}
		producer.Deliver(q, wire.NumberedBodies("m", 10)...)
		producer.Sync()
		p.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", q))
		p.Message("", "delivery begins")
		producer.Deliver(q, wire.NumberedBodies("n", 1+s.Rand().IntN(20))...)
		p.Send(wire.NewFrame("UNSUBSCRIBE", "id", "1", "receipt", "gone"))
		o := p.Await(wire.AnyFrame, s.Patience())
		for o.Frame != nil && o.Frame.Command == "MESSAGE" {
			o = p.Await(wire.AnyFrame, s.Patience())
		}
		confirmed := o.Frame != nil && o.Frame.Command == "RECEIPT"
		late := p.Watch(wire.Is("MESSAGE"), s.Timing().Quiet/10)
		const after = "after the RECEIPT of its UNSUBSCRIBE a subscription gets no MESSAGE"
		r := p.TakeRefusal()
		if r != nil && r.Loose {
			loose = r
		}
		switch {
		case r != nil && !r.Loose:
			r.Report(s)
			return
		case r == nil && !confirmed:
			p.Miss("", "UNSUBSCRIBE is processed", "RECEIPT", o)
		case confirmed && late != nil:
			s.Step()
			s.Stopped(conformance.Break{
				Law: "STOMP-UNSUBSCRIBE-003", Reason: after, Expected: "no such frame", Seen: late.String(),
				Symptom: monitor.InFlight,
			})
		}
		p.Close()
		producer.Close()
	}
	if loose != nil {
		loose.Report(s)
	}
}
