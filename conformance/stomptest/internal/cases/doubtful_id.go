package cases

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

const lawEnds = "STOMP-UNSUBSCRIBE-003"

func idInUseCase() conformance.Case {
	const when = "a SUBSCRIBE has the id of an open subscription"
	return conformance.Case{
		ID: casePrefix + "doubtful/second-subscribe", Title: "the session stays sound when " + when, Laws: []string{lawReceipt, lawEnds},
		Needs: conformance.Needs{Options: []string{traits.Delivery, traits.Receipts}}, Run: withControl(when, subscribeAgain),
	}
}

// subscribeAgain allows for a broker that keeps both subscriptions, and ends one with each UNSUBSCRIBE.
func subscribeAgain(s *check.T, withDoubt bool) *conformance.Break {
	p, producer := s.Connect("a"), s.Connect("producer")
	places := []string{s.Place()}
	p.Subscribe("s", places[0], "auto")
	if withDoubt {
		places = append(places, s.Place())
		a := answerTo(p, []*wire.Frame{wire.NewFrame("SUBSCRIBE", "id", "s", "destination", places[1], "ack", "auto")}, 0)
		if a.refusal != nil {
			return a.takenBack
		}
	}
	var late *wire.Frame
	for range places {
		a := answerTo(p, []*wire.Frame{wire.NewFrame("UNSUBSCRIBE", "id", "s")}, -1)
		if a.refusal != nil || !a.confirmed[0] {
			// A broker that knows no such subscription any more has no excuse for the message that has come.
			if a.refusal == nil || a.refusal.Error == nil {
				return nil
			}
			break
		}
		body := s.Unique("late")
		for _, place := range places {
			producer.Deliver(place, body)
		}
		producer.Sync()
		if late = p.Watch(wire.HasBody(body), s.Timing().Quiet); late == nil {
			return nil
		}
	}
	if late == nil {
		return nil
	}
	return &conformance.Break{
		Law: lawEnds, Reason: "nothing comes for a subscription that has ended", Expected: "no MESSAGE", Seen: late.String(),
		Symptom: p.Showing(monitor.At("MESSAGE", monitor.Fault(conformance.SymptomUnexpected, "id in use", conformance.Misbehaves,
			"Keeps a subscription that no UNSUBSCRIBE can end"))),
	}
}
