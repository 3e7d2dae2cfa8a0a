package cases

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

const settled = "a message that was acknowledged is settled and must not come back"

func ackCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/ack/client-mode-is-cumulative",
			Title:    "an ACK in client mode covers the message and all before it on the subscription",
			Laws:     []string{"STOMP-SUBSCRIBE-006"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Prefetch}},
			Run: check.Run(func(s *check.T) {
				q, a, got := unacked(s, "client", 3)
				a.Confirmed(a.AckFrame("ACK", got[1]))
				a.Abandon()
				back := comeBack(s, q, string(got[2].Body))
				s.Note("unacknowledged message after a reset", "%v", back["m3"])
				s.Means(monitor.AckCoversLess)
				if back["m2"] {
					s.Means(monitor.AckIgnored.For(inMode("client")))
				}
				for i, body := range []string{"m1", "m2"} {
					s.Check(!back[string(got[i].Body)], "STOMP-SUBSCRIBE-006", "a message covered by a cumulative ACK is settled and must not come back", "not redelivered", body+" redelivered")
				}
				leavesLater(s, "STOMP-SUBSCRIBE-006", "client", back["m3"])
			}),
		},
		{
			ID:       "stomp/server/ack/cumulative-ack-stays-on-its-subscription",
			Title:    "an ACK in client mode settles nothing of another subscription",
			Laws:     []string{"STOMP-SUBSCRIBE-006"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.Redelivery}},
			Run: check.Run(func(s *check.T) {
				mine, other, control := s.Queue(), s.Queue(), s.Queue()
				a, beside := s.Connect("a"), s.Connect("beside")
				beside.Subscribe("control", control, "client")
				a.Subscribe("other", other, "client")
				a.Subscribe("mine", mine, "client")
				p := s.Connect("producer")
				p.Deliver(control, "control")
				p.Deliver(other, "other")
				p.Sync()
				beside.MessageOf("", "the control message arrives", "control")
				a.MessageOf("", "the message of the other subscription arrives", "other")
				p.Deliver(mine, "mine")
				a.Confirmed(a.AckFrame("ACK", a.MessageOf("", "the message arrives", "mine")))
				// A connection without any ACK shows what a reset does by itself.
				b := s.Connect("b")
				b.Subscribe("b", control, "auto")
				beside.Abandon()
				a.Abandon()
				if b.WatchRedelivery(wire.HasBody("control"), s.Timing().Reply) == nil {
					requirePromptRedelivery(s)
					s.Unsupported("the target does not redeliver, so that a lost message cannot be told from a settled one")
				}
				s.Means(monitor.AckCrosses).Check(comeBack(s, other, "other")["other"], "STOMP-SUBSCRIBE-006",
					"a cumulative ACK covers messages of its own subscription only: the target redelivers what is not acknowledged",
					"the other subscription's message redelivered", "settled by an ACK on another subscription")
			}),
		},
		{
			ID:       "stomp/server/ack/client-individual-is-not-cumulative",
			Title:    "an ACK in client-individual mode settles the named message alone",
			Laws:     []string{"STOMP-SUBSCRIBE-007"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Queues, traits.Acks, traits.ClientIndividual, traits.Prefetch}},
			Run: check.Run(func(s *check.T) {
				q, a, got := unacked(s, "client-individual", 3)
				a.Confirmed(a.AckFrame("ACK", got[1]))
				a.Abandon()
				back := comeBack(s, q, string(got[2].Body))
				body := func(i int) string { return string(got[i].Body) }
				s.Means(monitor.AckIgnored.For(inMode("client-individual"))).Check(!back[body(1)], "STOMP-SUBSCRIBE-007", settled, "not redelivered", body(1)+" redelivered")
				s.Means(monitor.IndividualIsCumulative).Check(!back[body(2)] || back[body(0)], "STOMP-SUBSCRIBE-007",
					"an individual ACK does not settle an earlier message: the target redelivers what is not acknowledged",
					body(0)+" redelivered like "+body(2), body(0)+" settled")
				leavesLater(s, "STOMP-SUBSCRIBE-007", "client-individual", back[body(2)])
			}),
		},
	}
}

// copiesCase is about one message that is unacknowledged twice on one connection.
func copiesCase() conformance.Case {
	return conformance.Case{
		ID:       "stomp/server/ack/each-copy-of-a-topic-message",
		Title:    "two subscriptions of one connection get a topic message, and each acknowledges its copy",
		Laws:     []string{judge.RefusalLaw},
		Versions: traits.Since11,
		Needs:    conformance.Needs{Options: []string{traits.Delivery, traits.Topics, traits.Acks}},
		Run: check.Run(func(s *check.T) {
			s.Control("ACK", ackSettles)
			topic, a := s.Topic(), s.Connect("a")
			a.Subscribe("first", topic, "client")
			if o := a.Ask(wire.NewFrame("SUBSCRIBE", "id", "second", "destination", topic, "ack", "client")); o.Frame == nil {
				a.TakeRefusal()
				s.Unsupported("a second subscription to a topic is not accepted on one connection: %s", o)
			}
			a.Sync()
			s.Connect("producer").Deliver(topic, "m")
			first, second := a.MessageOf("", "the message arrives", "m"), a.Watch(wire.HasBody("m"), s.Timing().Reply/2)
			if second == nil {
				s.Unsupported("a connection gets one copy of a message, however many subscriptions it has")
			}
			a.Confirmed(a.AckFrame("ACK", first))
			if s.Version() != "1.2" || first.Get("ack") == "" || first.Get("ack") != second.Get("ack") {
				a.Accepted(judge.RefusalLaw, "a valid ACK is accepted", a.AckFrame("ACK", second))
			} else if o := a.Ask(a.AckFrame("ACK", second)); o.Error != nil {
				s.Step()
				s.Stopped(conformance.Break{
					Law: judge.RefusalLaw, Reason: "a valid ACK is accepted", Expected: "ACK is accepted", Seen: o.String(), Symptom: a.Showing(sharesAck),
				})
			}
			a.Sync()
		}),
	}
}

var sharesAck = monitor.At("ack:", monitor.Fault(conformance.SymptomRefused, "ACK", conformance.RefusesValid,
	"Gives two copies of a message the same ack header, and refuses the second ACK")).After(monitor.SameAck, monitor.SameMessageID)

// unacked has n messages delivered to one connection. Each is sent when the one before has come, so that none can overtake another.
func unacked(s *check.T, mode string, n int) (q string, p *check.Conn, got []*wire.Frame) {
	q, p = s.Queue(), s.Connect("a")
	p.Subscribe("s", q, mode)
	producer := s.Connect("producer")
	for i := range n {
		body := fmt.Sprint("m", i+1)
		producer.Deliver(q, body)
		got = append(got, p.MessageOf("", "the message arrives", body))
	}
	return q, p, got
}

// comeBack subscribes to a queue from a connection of its own and returns the bodies of what it still
// delivers until it has been quiet for a while. Bodies that are due are waited for longer: a broker may take seconds to
// notice that their consumer is gone.
func comeBack(s *check.T, q string, due ...string) map[string]bool {
	b := s.Connect(s.Unique("again"))
	b.Subscribe("again", q, "auto")
	out := map[string]bool{}
	for {
		wait := s.Timing().Quiet * 2
		isAwaited := s.Has(traits.Redelivery) && slices.ContainsFunc(due, func(body string) bool { return !out[body] })
		if isAwaited {
			wait = max(s.Timing().Reply, s.WithoutUtmost(2*s.Timing().Reply))
		}
		m := b.Watch(wire.Is("MESSAGE"), wait)
		if m == nil {
			if isAwaited {
				b.MissedRedelivery(func(f *wire.Frame) bool { return slices.Contains(due, string(f.Body)) })
			}
			if isAwaited && len(out) > 0 {
				requireStillServed(s, b, q)
			}
			return out
		}
		out[string(m.Body)] = true
	}
}

// requireStillServed ends the case if a subscriber gets no further message. That a message stays away is the doing of an ACK or a NACK
// only if the subscriber has not stalled.
func requireStillServed(s *check.T, subscriber *check.Conn, q string) {
	subscriber.Deliver(q, "fresh")
	if subscriber.Await(wire.HasBody("fresh"), s.Timing().Reply).Frame == nil {
		casecontext.PaceOf(s.Context()).Unanswered()
		s.Inconclusive("the subscriber gets no new message either, so a settled message cannot be told from one that is held up")
	}
}

// leavesLater judges the message behind the acknowledged one. If it came back, it is the case's control.
func leavesLater(s *check.T, law, mode string, back bool) {
	if back {
		return
	}
	s.Control("redelivery", func(s *check.T) {
		redelivers(mode)(s)
		s.Step()
		s.Broken(conformance.Break{
			Law: law, Reason: "an ACK does not settle a later message: the target redelivers what is not acknowledged",
			Expected: "the later message redelivered", Seen: "an ACK settled a later message too", Timed: true, Symptom: monitor.AckCoversMore.For(inMode(mode)),
		})
	})
}
