package features

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// bursts is how many have to keep their order. A broker with several threads reorders only some.
const bursts = 3

// orderCase is no scenario, since it takes hundreds of messages.
func orderCase() conformance.Case {
	const title = "Order of one sender's messages"
	return conformance.Case{
		ID: FeaturePrefix + "order", Title: title, Laws: []string{law.ID}, Needs: conformance.Needs{Options: []string{traits.Delivery}},
		Feature: &result.Feature{ID: "order", Title: title, Laws: []string{"STOMP-SEND-009"}},
		Run: func(_ context.Context, t *conformance.T) {
			s := check.NewT(t)
			place, receiver, sender := s.Place(), s.Connect("a"), s.Connect("b")
			receiver.Subscribe("1", place, "")
			reorders := s.Known.Reorders
			for i := 0; i < bursts && !reorders; i++ {
				t.Rewind()
				b := probe.SendBurst(sender.Conn, receiver.Conn, place)
				t.Event("a", b.String()+"; their order is "+b.Order())
				if reorders = b.Overtaken > 0; b.Arrived < b.Sent {
					s.MayHold(place)
					if !b.Lost && b.Refusal == "" || b.Arrived < 2 {
						s.OutOfTime("%s", b)
					}
					break // the limits are about the rest
				}
			}
			if reorders {
				s.Supports(result.Support{Status: result.SupportOther, Detail: "messages overtake each other", Harm: result.HarmReorders})
				return
			}
			s.Supports(result.Support{Status: result.SupportWorks})
		},
	}
}
