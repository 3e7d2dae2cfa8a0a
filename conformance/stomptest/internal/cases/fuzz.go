package cases

import (
	"context"
	"math/rand/v2"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// generators returns the cases that only a campaign runs.
func generators() []conformance.Case {
	cases := []conformance.Case{{
		ID: "handshakes", Title: "generated CONNECT frames get the right version or refusal",
		Laws: []string{
			"STOMP-CONNECT-004", "STOMP-CONNECT-005", "STOMP-CONNECT-007", "STOMP-CONNECT-008", "STOMP-CONNECT-012", "STOMP-ESC-007",
			"STOMP-NEGOTIATE-002", "STOMP-NEGOTIATE-003", "STOMP-NEGOTIATE-004", "STOMP-NEGOTIATE-005",
		},
		Run: fromInputs(96, drawHandshake, checkHandshake),
	}, {
		ID: "heart-beats", Title: "generated heart-beat offers are kept",
		Laws:     []string{"STOMP-HEARTBEAT-001", "STOMP-HEARTBEAT-003", "STOMP-HEARTBEAT-004", "STOMP-HEARTBEAT-006", "STOMP-HEARTBEAT-007"},
		Versions: traits.Since11, Needs: conformance.Needs{Options: []string{traits.HeartBeats}}, Run: fromInputs(12, drawIdleSession, CheckIdleSession),
	}, {
		ID: "frames", Title: "generated frames get their RECEIPT, and an invalid one its ERROR",
		Laws: []string{
			"STOMP-RECEIPT-001", "STOMP-DISCONNECT-003", "STOMP-SEND-001", "STOMP-SUBSCRIBE-001", "STOMP-SUBSCRIBE-004", "STOMP-TX-001",
			"STOMP-ERROR-001", "STOMP-ERROR-002", "STOMP-ERROR-003", "STOMP-ERROR-004", "STOMP-LIMIT-019", "STOMP-HDR-014",
		},
		Versions: traits.AllVersions, Alone: true, Run: fromInputs(48, drawRequests, checkRequests),
	}, {
		ID: "packets", Title: "a valid frame is processed whichever invalid one follows in its packet", Laws: []string{"STOMP-FRAME-012"},
		Versions: traits.AllVersions, Needs: conformance.Needs{Options: []string{traits.Delivery, traits.ByteStream}, Transports: []string{"tcp", "tls"}},
		Run: fromInputs(6, drawPacket, checkPacket),
	}, {
		ID: "mutations", Title: "the broker survives mutated frames and cut connections",
		Laws: []string{"STOMP-DISCONNECT-004"}, Versions: traits.AllVersions, Alone: true, Run: check.Run(mutations),
	}, {
		ID: "counts", Title: "messages arrive among many connections, destinations or equal messages",
		Laws: []string{lawDelivered}, Needs: conformance.Needs{Options: []string{traits.Delivery}}, Run: fuzzCounts,
	}}
	for i := range cases {
		cases[i].ID, cases[i].Explores, cases[i].Monitored = "stomp/server/fuzz/"+cases[i].ID, true, true
	}
	return append(cases, property.Generators()...)
}

// fromInputs makes a case that checks up to n generated inputs.
func fromInputs[I any](n int, draw func(*check.T, *rand.Rand) I, play func(*check.T, I)) func(context.Context, *conformance.T) {
	return func(_ context.Context, t *conformance.T) {
		generate.Inputs[I]{
			Runs: n, AtOnce: 12,
			Draw: func(r *rand.Rand) I { return draw(check.NewT(t), r) },
			Check: func(input I) func(context.Context, *conformance.T) {
				return check.Run(func(s *check.T) { play(s, input) })
			},
		}.Judge(t)
	}
}

// A pieces is a text in the parts that shrinking may remove.
type pieces []string

func (p pieces) String() string { return strings.Join(p, "") }

// drawHeaderValue draws what the session's version can carry.
func drawHeaderValue(s *check.T, r *rand.Rand) pieces {
	if r.IntN(3) == 0 {
		return pieces{generate.OneOf(r, grammar.KindsOf(grammar.HeaderKinds, s.Version(), false)...).Text}
	}
	choices := []string{"a", "Z", "7"}
	if s.Version() >= "1.1" {
		choices = append(choices, " ", ":", `\`, `\n`, "\n", "é", "世")
	}
	if s.Version() == "1.2" {
		choices = append(choices, "\r")
	}
	return generate.UpTo(r, 4, choices...)
}
