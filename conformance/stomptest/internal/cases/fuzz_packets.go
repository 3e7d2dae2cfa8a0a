package cases

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A packet is one write: a valid SEND, and an invalid frame behind it.
type packet struct {
	Invalid   string `json:"invalid,omitempty"`
	Uncounted bool   `json:"uncounted,omitempty"` // the SEND has no content-length
	EOLs      pieces `json:"eols,omitempty"`      // between the two
}

func drawPacket(s *check.T, r *rand.Rand) packet {
	in := packet{Invalid: generate.OneOf(r, session.InvalidFrames...), Uncounted: r.IntN(2) == 0}
	if s.Version() != "1.0" {
		in.EOLs = generate.UpTo(r, 1, "\n")
	}
	return in
}

var losesFrameBeforeInvalid = monitor.Fault(conformance.SymptomMissing, "SEND", conformance.LosesData, "Drops a valid frame that shares its packet with an invalid one")

// checkPacket looks for the message at a subscriber, since the RECEIPT of a SEND may be lost when the broker ends the connection.
func checkPacket(s *check.T, in packet) {
	if !slices.Contains(session.InvalidFrames, in.Invalid) {
		return // shrinking has removed it
	}
	place, witness := s.Place(), s.Connect("witness")
	witness.Subscribe("w", place, "auto")
	send := func(body string) *wire.Frame {
		f := wire.NewFrame("SEND", "destination", place).Carrying(body)
		f.Uncounted = in.Uncounted
		return f
	}
	rest := in.EOLs.String() + in.Invalid
	// A broker may give up all that it has not confirmed when it ends a connection. So the control does not wait for an answer either.
	apart := s.Connect("apart")
	apart.Apart(apart.Encode(send("apart")))
	apart.CloseAfter(rest)
	if witness.Watch(wire.HasBody("apart"), s.Timing().Quiet) == nil {
		s.Unsupported("a SEND just before an invalid frame is not delivered at once even from a packet of its own")
	}
	together := s.Connect("together")
	together.CloseAfter(string(together.Encode(send("together"))) + rest)
	if o := witness.Await(wire.HasBody("together"), s.Patience()); o.Frame == nil {
		s.Means(losesFrameBeforeInvalid)
		witness.Miss("STOMP-FRAME-012", "what follows a frame in its packet does not change it", "the MESSAGE of the SEND", o)
	}
}
