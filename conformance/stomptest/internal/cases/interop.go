package cases

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// The interop group repeats recorded profiles of real brokers, scenario by scenario. Their laws are of
// level REFERENCE: a difference on other software is information, never red.
func interopCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/interop/transactional-ack-after-abort",
			Title:    "whether ABORT takes a transactional ACK back",
			Laws:     []string{"STOMP-INTEROP-006", "STOMP-INTEROP-008"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Transactions}},
			Run: check.Run(func(s *check.T) {
				redelivers("client")(s)
				q := ackedIn(s, "ABORT")
				seen := "the message does not come back: a known limitation of the recorded Artemis profile"
				if comeBack(s, q)["m"] {
					seen = "the message comes back"
				}
				s.Chose("STOMP-INTEROP-006", "Artemis 2.57.0 is recorded not to roll a transactional ACK back", seen)
				s.Chose("STOMP-INTEROP-008", "a transactional ACK on ActiveMQ Classic 6.3.2 has no recorded result", seen)
			}),
		},
	}
}
