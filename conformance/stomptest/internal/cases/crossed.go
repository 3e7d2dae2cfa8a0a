package cases

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// crossedCases pair what other cases vary one at a time. They provoke, and the monitor judges.
func crossedCases() []conformance.Case {
	unchanged := []string{"STOMP-SEND-003", "STOMP-SEND-004"}
	needs := func(options ...string) conformance.Needs {
		return conformance.Needs{Options: append(options, traits.Delivery)}
	}
	cases := []conformance.Case{
		{
			ID: "first-delivery", Title: "each kind of header value and body arrives unchanged",
			Laws: unchanged, Versions: traits.AllVersions, Needs: needs(), Run: check.Run(crossFirstDelivery),
		},
		{
			ID: "redelivery", Title: "each kind of header value and body is unchanged when it goes to the next consumer",
			Laws: unchanged, Versions: traits.AllVersions, Needs: needs(traits.Queues, traits.Acks, traits.Redelivery), Run: along(crossRedelivery, kindFrames),
		},
		{
			ID: "nack", Title: "each kind of header value and body is unchanged when it comes again after a NACK",
			Laws: unchanged, Versions: traits.Since11, Needs: needs(traits.Queues, traits.Acks, traits.Nack), Run: check.Run(crossNack),
		},
		{
			ID: "transaction", Title: "each kind of header value and body arrives unchanged from a transaction",
			Laws: unchanged, Versions: traits.AllVersions, Needs: needs(traits.Transactions), Run: along(crossTransaction, kindFrames),
		},
		{
			ID: "backlog", Title: "each kind of header value and body arrives unchanged after it has waited in a queue",
			Laws: unchanged, Versions: traits.AllVersions, Needs: needs(traits.Queues), Run: along(crossBacklog, kindFrames),
		},
		{
			ID: "fan-out", Title: "each kind of header value and body reaches several subscribers unchanged",
			Laws: unchanged, Versions: traits.AllVersions, Needs: needs(traits.Topics), Run: along(crossFanOut, kindFrames),
		},
		{
			ID: "another-version", Title: "each kind of header value and body arrives unchanged from a sender of another version",
			Laws: unchanged, Versions: traits.AllVersions, Needs: needs(), Run: check.Run(crossVersions),
		},
		{
			ID: "large-redelivery", Title: "a large body is unchanged when it goes to the next consumer",
			Laws: unchanged, Needs: needs(traits.Queues, traits.Acks, traits.Redelivery), Run: along(crossRedelivery, largeFrames),
		},
		{
			ID: "large-transaction", Title: "a large body arrives unchanged from a transaction",
			Laws: unchanged, Needs: needs(traits.Transactions), Run: along(crossTransaction, largeFrames),
		},
		{
			ID: "large-backlog", Title: "a large body arrives unchanged after it has waited in a queue",
			Laws: unchanged, Needs: needs(traits.Queues), Run: along(crossBacklog, largeFrames),
		},
		{
			ID: "large-fan-out", Title: "a large body reaches several subscribers unchanged",
			Laws: unchanged, Needs: needs(traits.Topics), Run: along(crossFanOut, largeFrames),
		},
		{
			ID: "required-headers", Title: "each required header is absent, empty and repeated",
			Laws:     []string{"STOMP-SEND-001", "STOMP-SUBSCRIBE-001", "STOMP-HDR-009"},
			Versions: traits.Since11, Needs: needs(), Run: check.Run(crossRequiredHeaders),
		},
		{
			ID: "signs-of-life", Title: "each kind of frame keeps a client alive in place of heart-beats",
			Laws: []string{"STOMP-HEARTBEAT-007"}, Versions: traits.Since11, Needs: needs(traits.HeartBeats), Long: true, Run: check.Run(crossSignsOfLife),
		},
	}
	for i := range cases {
		cases[i].ID, cases[i].Monitored = "stomp/server/crossed/"+cases[i].ID, true
	}
	return cases
}

// A payload returns the SENDs that a case sends along its path.
type payload func(s *check.T, version, destination string) []*wire.Frame

func along(path func(*check.T, payload), load payload) func(context.Context, *conformance.T) {
	return check.Run(func(s *check.T) { path(s, load) })
}

// largeFrames returns a SEND above the size from which brokers page or stream a body, and a small one that shares its fate if
// the end of the large one is misplaced. A target may have any limit, so a plain delivery has to show that it takes this size.
func largeFrames(s *check.T, _, destination string) []*wire.Frame {
	var body strings.Builder
	for i := 0; body.Len() < 110<<10; i++ {
		fmt.Fprintf(&body, "%07d ", i)
	}
	large := func(destination, name string) *wire.Frame {
		return wire.NewFrame("SEND", "destination", destination, "number", name).Carrying(name + body.String())
	}
	if s.Known.MaxBody > 0 {
		s.Unsupported("the target takes no large bodies")
	}
	r, sender := NewRelay(s), s.Connect("control")
	sender.Send(large(r.place, "control"))
	if r.witness.Await(wire.Is("MESSAGE"), s.Timing().Reply).Frame == nil {
		s.Unsupported("a body of %d KiB is not delivered in the plainest way either", body.Len()>>10)
	}
	return []*wire.Frame{large(destination, "large"), wire.NewFrame("SEND", "destination", destination, "number", "small").Carrying("small")}
}

// kindFrames returns SENDs that have each kind of header value and of body that a version must carry. A second header tells a
// message whose body was changed. Their names are plain words, which every broker takes.
func kindFrames(s *check.T, version, destination string) []*wire.Frame {
	binary := s.Has(traits.BinaryBodies)
	values, bodies := grammar.KindsOf(grammar.HeaderKinds, version, binary), grammar.KindsOf(grammar.BodyKinds, version, binary)
	frames := make([]*wire.Frame, max(len(values), len(bodies)))
	for i := range frames {
		frames[i] = wire.NewFrame("SEND", "destination", destination, "number", fmt.Sprint("n", i)).Carrying(fmt.Sprint("m", i))
		if i < len(values) {
			frames[i].With("value", values[i].Text)
		}
		if i < len(bodies) {
			frames[i].Carrying(bodies[i].Text)
		}
	}
	if s.Known.MaxHeader == 0 {
		frames = append(frames, wire.NewFrame("SEND", "destination", destination, "value", strings.Repeat("long", 150)).Carrying("long value"))
	}
	return frames
}

// arrives waits for the next MESSAGE. One that stays away after a sender was refused is that refusal, which is judged as such.
func arrives(consumer, sender *check.Conn) *wire.Frame {
	s := consumer.T
	s.Step()
	o := consumer.Await(wire.Is("MESSAGE"), s.Timing().Quiet)
	if o.Timed && sender.Await(func(*wire.Frame) bool { return false }, 0).Timed {
		o = consumer.Await(wire.Is("MESSAGE"), s.Patience())
	}
	if o.Frame != nil {
		return o.Frame
	}
	for _, p := range []*check.Conn{sender, consumer} {
		if refusal := p.TakeRefusal(); refusal != nil {
			refusal.Report(s)
			s.Stop()
		}
	}
	consumer.Miss("STOMP-SEND-004", "a valid SEND is delivered or refused", "MESSAGE", o)
	return nil
}

func crossFirstDelivery(s *check.T) {
	r, sender := NewRelay(s), s.Connect("sender")
	for _, f := range kindFrames(s, s.Version(), r.place) {
		sender.Send(f)
		arrives(r.witness, sender)
	}
}

func crossTransaction(s *check.T, load payload) {
	r, sender := NewRelay(s), s.Connect("sender")
	frames := load(s, s.Version(), r.place)
	// The transactions grow: one message, then two, then three.
	for size := 1; len(frames) > 0; size++ {
		tx, batch := s.Unique("tx"), frames[:min(size, len(frames))]
		frames = frames[len(batch):]
		sender.Send(wire.NewFrame("BEGIN", "transaction", tx))
		for _, f := range batch {
			sender.Send(f.With("transaction", tx))
		}
		sender.Send(wire.NewFrame("COMMIT", "transaction", tx))
		for range batch {
			arrives(r.witness, sender)
		}
	}
}

func crossBacklog(s *check.T, load payload) {
	queue, sender := s.Queue(), s.Connect("sender")
	frames := load(s, s.Version(), queue)
	for _, f := range frames {
		sender.Send(f)
	}
	if sender.Behind("").Frame == nil {
		arrives(sender, sender)
	}
	consumer := s.Connect("consumer")
	consumer.Subscribe("c", queue, "auto")
	for range frames {
		arrives(consumer, sender)
	}
}

func crossFanOut(s *check.T, load payload) {
	topic, sender := s.Topic(), s.Connect("sender")
	subscribers := []*check.Conn{s.Connect("first"), s.Connect("second"), s.Connect("third")}
	for _, p := range subscribers {
		p.Subscribe(p.Name, topic, "auto")
	}
	for _, f := range load(s, s.Version(), topic) {
		sender.Send(f)
		for _, p := range subscribers {
			arrives(p, sender)
		}
	}
}

func crossVersions(s *check.T) {
	others := slices.DeleteFunc(slices.Clone(s.Known.Versions), func(v string) bool { return v == s.Version() })
	if len(others) == 0 {
		s.Unsupported("the target speaks one version")
	}
	for _, version := range others {
		r, sender := NewRelay(s), s.ConnectAs("sender-"+version, version)
		for _, f := range kindFrames(s, min(version, s.Version()), r.place) {
			sender.Send(f)
			arrives(r.witness, sender)
		}
	}
	// The monitor has now seen the target speak each version, and so knows which it has to choose.
	p := s.Open("all versions")
	p.Send(s.ConnectFrame(strings.Join(s.Known.Versions, ",")))
	p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
}

// leaveUnacknowledged sends a payload to a queue whose consumer takes what it is given and settles nothing.
func leaveUnacknowledged(s *check.T, mode string, load payload) (queue string, consumer *check.Conn, got []*wire.Frame) {
	queue, consumer = s.Queue(), s.Connect("first")
	consumer.Subscribe("first", queue, mode)
	sender := s.Connect("sender")
	for _, f := range load(s, s.Version(), queue) {
		sender.Send(f)
		// The target may refuse a kind, or limit what is in flight. Other cases judge that.
		within := 2 * s.Timing().Quiet
		if got == nil {
			within = s.Timing().Reply // without the first message nothing is tested
		}
		m := consumer.Await(wire.Is("MESSAGE"), within).Frame
		if m == nil {
			s.RuleOutFlowControl()
			break
		}
		got = append(got, m)
	}
	if got == nil {
		s.Unsupported("nothing is delivered in %s mode", mode)
	}
	return queue, consumer, got
}

// comeAgain waits for up to n messages, and returns how many came.
func comeAgain(p *check.Conn, n int) (came int) {
	for wait := 2 * p.T.Timing().Reply; came < n && p.Await(wire.Is("MESSAGE"), wait).Frame != nil; wait = p.T.Timing().Quiet {
		came++
	}
	return came
}

func crossRedelivery(s *check.T, load payload) {
	queue, first, got := leaveUnacknowledged(s, "client", load)
	first.Close()
	second := s.Connect("second")
	second.Subscribe("second", queue, "auto")
	came := comeAgain(second, len(got))
	if came == 0 {
		requirePromptRedelivery(s)
		s.Unsupported("no message came again, which STOMP allows")
	}
	s.Note("redelivered", "%d of %d", came, len(got))
}

func crossNack(s *check.T) {
	mode := "client"
	if s.Has(traits.ClientIndividual) {
		mode = "client-individual"
	}
	_, consumer, got := leaveUnacknowledged(s, mode, kindFrames)
	rejected := got
	if mode == "client" {
		rejected = got[len(got)-1:]
	}
	for _, m := range rejected {
		consumer.Send(consumer.AckFrame("NACK", m))
	}
	if consumer.Await(wire.Is("MESSAGE"), 2*s.Timing().Quiet).Frame == nil {
		s.Unsupported("no message came again at once after its NACK, which STOMP allows")
	}
	came := 1
	for came < len(got) && consumer.Await(wire.Is("MESSAGE"), s.Timing().Quiet).Frame != nil {
		came++
	}
	s.Note("redelivered", "%d of %d", came, len(got))
}
