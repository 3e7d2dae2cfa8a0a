package server

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A consumer has one subscription. The model lets a broker refuse any frame; here a refusal has no other cause, and is a finding.
type consumer struct {
	Mode     string `json:"mode,omitempty"`
	Picks    []uint `json:"picks,omitempty"` // one for each message: which of the unsettled ones is named next
	NackLast bool   `json:"nack_last,omitempty"`
}

func drawAckMode(s *wire.T, r *rand.Rand) string {
	mode := generate.OneOf(r, "", "auto", "client", "client", "client-individual", "client-individual")
	if !s.Has(wire.Acks) || mode == "client-individual" && (!s.Has(wire.ClientIndividual) || cmp.Or(s.Version(), s.Best()) == "1.0") {
		return ""
	}
	return mode
}

func drawConsumer(s *wire.T, r *rand.Rand) consumer {
	in := consumer{Mode: drawAckMode(s, r), Picks: []uint{r.UintN(4)}, NackLast: s.Has(wire.Nack) && s.Version() != "1.0" && r.IntN(3) == 0}
	if s.Has(wire.Prefetch) {
		in.Picks = append(in.Picks, generate.UpTo[uint](r, 3, 0, 1, 2, 3)...)
	}
	return in
}

// laws returns those that say that the mode is valid, and what settles a message in it.
func (in consumer) laws(version string) (valid, settles string) {
	switch {
	case version == "1.0":
		return "STOMP-SUBSCRIBE-005", "STOMP-SUBSCRIBE-005"
	case in.Mode == "client":
		return "STOMP-SUBSCRIBE-004", "STOMP-SUBSCRIBE-006"
	case in.Mode == "client-individual":
		return "STOMP-SUBSCRIBE-004", "STOMP-SUBSCRIBE-007"
	}
	return "STOMP-SUBSCRIBE-004", "STOMP-SUBSCRIBE-004"
}

// whereRedelivered keeps a generator from vouching for the laws of ACK and NACK where nothing would be redelivered without them.
func whereRedelivered(run func(context.Context, *conformance.T)) func(context.Context, *conformance.T) {
	return func(ctx context.Context, t *conformance.T) {
		if !wire.NewT(t).Has(wire.Redelivery) {
			t.Untested("STOMP-SUBSCRIBE-005", "STOMP-SUBSCRIBE-006", "STOMP-SUBSCRIBE-007", "STOMP-NACK-002")
			t.Chose("STOMP-SUBSCRIBE-004", "redelivery is the server's choice", "nothing is redelivered, so an ACK is only seen to be accepted")
		}
		run(ctx, t)
	}
}

func checkConsumer(s *wire.T, in consumer) {
	valid, settles := in.laws(s.Version())
	p, place := s.Connect("consumer"), s.Place()
	subscribe := wire.NewFrame("SUBSCRIBE", "id", "1", "destination", place)
	if in.Mode != "" {
		subscribe.With("ack", in.Mode)
	}
	p.Accepted(valid, "a valid ack mode is accepted", subscribe)
	producer := s.Connect("producer")
	var unsettled []*wire.Frame
	for i := range in.Picks {
		producer.Deliver(place, fmt.Sprint("m", i))
		unsettled = append(unsettled, p.Message("", "the message arrives"))
	}
	for i := 0; len(unsettled) > 0 && strings.HasPrefix(in.Mode, "client"); i++ {
		from, at := 0, int(in.Picks[i]%uint(len(unsettled)))
		if in.Mode == "client-individual" {
			from = at
		} else if s.Version() == "1.0" {
			at = 0 // no text says whether its ACK is cumulative
		}
		ack := p.AckFrame("ACK", unsettled[at])
		if ack.Headers[0].Value == "" {
			return // the messages generator reports that
		}
		unsettled = slices.Delete(unsettled, from, at+1)
		if in.NackLast && len(unsettled) == 0 {
			ack.Command = "NACK"
			p.Accepted("STOMP-NACK-002", "the NACK of an unsettled message is accepted", ack)
			return
		}
		p.Accepted(settles, "the ACK of an unsettled message is accepted", ack)
	}
	if !s.Has(wire.Queues) {
		return
	}
	// In auto mode a broker may note a delivery a moment after writing it.
	p.Ends(s.Timing().Quiet / 3)
	p.Ask(wire.NewFrame("DISCONNECT"))
	p.Close()
	producer.Send(wire.NewFrame("SUBSCRIBE", "id", "again", "destination", place, "ack", "auto"))
	s.Means(monitor.AutoUnsettled)
	if strings.HasPrefix(in.Mode, "client") {
		s.Means(monitor.AckIgnored.For(inMode(in.Mode)))
	}
	producer.Quiet(settles, "a message that was acknowledged, or needs no ACK, does not come back", wire.Is("MESSAGE"))
}
