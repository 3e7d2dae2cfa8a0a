package guide

import (
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

const redeliveryExperiment = `
a > SUBSCRIBE id:a destination:{place} ack:client
b > SEND destination:{place} "m"
a < MESSAGE | anything -> end
a reset
b > SUBSCRIBE id:b destination:{place} ack:client
b < MESSAGE | anything -> end
b > UNSUBSCRIBE id:b
b < accepted
b > SUBSCRIBE id:c destination:{place} ack:client
b < MESSAGE | anything -> end
b close
`

// Redelivers finds out, by an experiment of its own, whether the target makes an unsettled message available again both when its
// consumer's connection is lost and at UNSUBSCRIBE. Only then can a message that does not come back be missed: the laws leave redelivery
// to the server (STOMP-SUBSCRIBE-008).
func Redelivers(s *check.T, a session.Abilities) bool {
	if a.Mute["SEND"] || a.Mute["SUBSCRIBE"] || a.Mute["UNSUBSCRIBE"] || !a.Acks || !s.Has(traits.Redelivery) || a.NoLoopback {
		return false
	}
	parsed, err := scenario.Parse("the experiment on redelivery", []byte(redeliveryExperiment), scenario.Vocabulary{})
	if err != nil {
		panic(err)
	}
	steps := parsed[0].Steps
	for i := range steps {
		steps[i].Time.Fixed = s.Timing().Reply / 2 // a slower redelivery could miss the deadline of a session
	}
	return len(scripted.Perform(s, steps)) == len(steps)
}
