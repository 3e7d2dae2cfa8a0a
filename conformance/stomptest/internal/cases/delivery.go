package cases

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// deliveryCases provoke what the monitor looks for, and record what STOMP leaves open about delivery.
func deliveryCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:    probe.BurstCase,
			Title: "500 messages of one sender arrive, in order or not",
			Laws:  []string{"STOMP-SEND-009", "STOMP-SEND-004"},
			Needs: relayed,
			Run:   check.Run(burst),
		},
		{
			ID:    traits.StoppageCase,
			Title: "a destination delivers again after its last subscriber has left",
			Laws:  []string{"STOMP-SEND-004", judge.RefusalLaw},
			Needs: conformance.Needs{Options: []string{traits.Delivery}},
			Run:   judgeStoppages,
		},
	}
}

func burst(s *check.T) {
	r, sender := NewRelay(s), s.Connect("sender")
	b := probe.SendBurst(sender.Conn, r.witness.Conn, r.place)
	// What the probe has seen may need several bursts to come again.
	for deadline := time.Now().Add(s.Timing().Reply); s.Known.LostInBurst && b.Arrived == b.Sent && time.Now().Before(deadline); {
		b = probe.SendBurst(sender.Conn, r.witness.Conn, r.place)
	}
	if b.Arrived > 0 {
		s.Chose("STOMP-SEND-009", "STOMP does not promise the order of messages", b.Order())
		s.Note("inversions", "%d", b.Overtaken)
	}
	switch {
	case b.Lost:
		s.Broken(conformance.Break{
			Law: "STOMP-SEND-004", Reason: "a subscriber gets each message that the server has taken without ERROR", Timed: true,
			Expected: fmt.Sprint(b.Sent, " messages"), Seen: b.String(), Symptom: judge.LosesInBurst,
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
func lateConsumer(s *check.T) (string, func() *check.Conn) {
	place := s.Place()
	subscribe := func() *check.Conn {
		c := s.Connect("consumer")
		c.Subscribe("1", place, "auto")
		return c
	}
	if s.Has(traits.Queues) {
		return place, subscribe
	}
	c := subscribe()
	return place, func() *check.Conn { return c }
}
