package generator

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// ForComparison returns steps from which to make a [Determinate] session. A new consumer at their end shows what is left in the queue.
func ForComparison(a session.Abilities, r *rand.Rand) []Step {
	steps := session.EditIf(plainSwarm(a, r).extend(nil, 8+r.IntN(16), r), session.Does(scenario.Leave), func(st *Step) { st.Argument = scenario.ByReset })
	return append(steps, session.Lines("c0 reset", "c1 reset", "c0 > CONNECT", "c0 > SUBSCRIBE id:s0 destination:{queue} ack:auto")...)
}

// Determinate returns a session without the steps whose effect is the broker's free pick each time: a second consumer of a queue, and an
// ACK on a connection where deliveries to several subscriptions may have come in any order.
func Determinate(a session.Abilities, steps []Step) (kept []Step) {
	s := newScene(a)
	for _, st := range steps {
		st.Unordered = false
		destination := session.Destination(st)
		competes := !session.IsTopic(destination) && s.subscribed(destination)
		acksTwice := session.Mode(st) != "auto" && slices.ContainsFunc(s.conns[session.Conn(st)].subs, subscription.needsAcks)
		if st.Do != scenario.Wait && !(st.Sends("SUBSCRIBE") && (competes || acksTwice)) && s.tryTake(st) {
			kept = append(kept, st)
		}
	}
	return session.Spell(kept)
}
