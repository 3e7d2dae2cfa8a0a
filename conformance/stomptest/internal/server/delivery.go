package server

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// deliveryCases provoke what the monitor looks for, and record what STOMP leaves open about delivery.
func deliveryCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:    wire.BurstCase,
			Title: "500 messages of one sender arrive, in order or not",
			Laws:  []string{"STOMP-SEND-009", "STOMP-SEND-004"},
			Needs: relayed,
			Run:   wire.Run(burst),
		},
		{
			ID:    wire.StoppageCase,
			Title: "a destination delivers again after its last subscriber has left",
			Laws:  []string{"STOMP-SEND-004", wire.RefusalLaw},
			Needs: conformance.Needs{Options: []string{wire.Delivery}},
			Run:   wire.JudgeStoppages,
		},
	}
}

func burst(s *wire.T) {
	r, sender := newRelay(s), s.Connect("sender")
	b := wire.SendBurst(sender, r.witness, r.place)
	// What the probe has seen may need several bursts to come again.
	for deadline := time.Now().Add(s.Timing().Reply); s.Known.LostInBurst && b.Arrived == b.Sent && time.Now().Before(deadline); {
		b = wire.SendBurst(sender, r.witness, r.place)
	}
	if b.Arrived > 0 {
		s.Chose("STOMP-SEND-009", "STOMP does not promise the order of messages", b.Order())
		s.Note("inversions", "%d", b.Overtaken)
	}
	switch {
	case b.Lost:
		s.Broken(conformance.Break{
			Law: "STOMP-SEND-004", Reason: "a subscriber gets each message that the server has taken without ERROR", Timed: true,
			Expected: fmt.Sprint(b.Sent, " messages"), Seen: b.String(), Symptom: wire.LosesInBurst,
		})
	case b.Refusal != "": // the check of every connection judges that
		s.Note("burst", "%s", b)
	case b.Arrived < b.Sent:
		s.OutOfTime("%s", b)
	case s.Known.LostInBurst:
		s.Inconclusive("a burst of the probe lost messages, and those of this case lost none")
	}
}

// lateConsumer returns a destination and a way to its consumer. Where the target retains messages it subscribes only when asked
// for, since a waiting consumer hides what is buffered and then dropped.
func lateConsumer(s *wire.T) (string, func() *wire.Conn) {
	place := s.Place()
	subscribe := func() *wire.Conn {
		c := s.Connect("consumer")
		c.Subscribe("1", place, "auto")
		return c
	}
	if s.Has(wire.Queues) {
		return place, subscribe
	}
	c := subscribe()
	return place, func() *wire.Conn { return c }
}
