package server

import (
	"context"
	"math/rand/v2"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// generators returns the cases that only a campaign runs.
func generators() []conformance.Case {
	messageLaws := []string{
		"STOMP-SEND-002", "STOMP-SEND-003", "STOMP-SEND-004", "STOMP-BODY-014", "STOMP-HDR-009", "STOMP-SUBSCRIBE-002", "STOMP-FRAME-001",
		"STOMP-SUBSCRIBE-011", "STOMP-FRAME-006", "STOMP-FRAME-010", "STOMP-FRAME-012", "STOMP-WS-001", "STOMP-WS-003",
	}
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
		Versions: wire.Since11, Needs: conformance.Needs{Options: []string{wire.HeartBeats}}, Run: fromInputs(12, drawIdleSession, checkIdleSession),
	}, {
		ID: "frames", Title: "generated frames get their RECEIPT, and an invalid one its ERROR",
		Laws: []string{
			"STOMP-RECEIPT-001", "STOMP-DISCONNECT-003", "STOMP-SEND-001", "STOMP-SUBSCRIBE-001", "STOMP-SUBSCRIBE-004", "STOMP-TX-001",
			"STOMP-ERROR-001", "STOMP-ERROR-002", "STOMP-ERROR-003", "STOMP-ERROR-004", "STOMP-LIMIT-019", "STOMP-HDR-014",
		},
		Versions: wire.AllVersions, Alone: true, Run: fromInputs(48, drawRequests, checkRequests),
	}, {
		ID: "messages", Title: "generated headers and bodies, in any pieces, arrive unchanged",
		Laws: messageLaws, Versions: wire.AllVersions, Run: fromInputs(24, drawMessages("split", "eols", "crlf"), checkMessages), Needs: relayed,
	}, {
		ID: "websocket", Title: "generated messages in WebSocket fragments arrive unchanged",
		Laws: messageLaws, Run: fromInputs(12, drawMessages("fragments", "ping", "eols"), checkMessages),
		Needs: conformance.Needs{Options: []string{wire.Delivery}, Transports: []string{"ws", "wss"}},
	}, {
		ID: "acks", Title: "valid ACKs and NACKs are accepted in any order, and settle their messages",
		Laws:     []string{"STOMP-SUBSCRIBE-004", "STOMP-SUBSCRIBE-005", "STOMP-SUBSCRIBE-006", "STOMP-SUBSCRIBE-007", "STOMP-NACK-002", wire.RefusalLaw},
		Versions: wire.AllVersions, Run: whereRedelivered(fromInputs(12, drawConsumer, checkConsumer)), Needs: conformance.Needs{Options: []string{wire.Delivery, wire.Acks}},
	}, {
		ID: "deliveries", Title: "messages of any size reach any number of subscribers, in any ack mode and with transactions",
		Laws: []string{"STOMP-SEND-004", "STOMP-BODY-014"}, Versions: wire.AllVersions, Needs: relayed, Alone: true,
		Run: func(_ context.Context, t *conformance.T) { inputsOf(t, 24, 1, drawWorkload, checkWorkload) },
	}, {
		ID: "mutations", Title: "the broker survives mutated frames and cut connections",
		Laws: []string{"STOMP-DISCONNECT-004"}, Versions: wire.AllVersions, Alone: true, Run: wire.Run(mutations),
	}}
	for i := range cases {
		cases[i].ID, cases[i].Explores, cases[i].Monitored = "stomp/server/fuzz/"+cases[i].ID, true, true
	}
	return cases
}

// fromInputs makes a case that checks up to n generated inputs.
func fromInputs[I any](n int, draw func(*wire.T, *rand.Rand) I, check func(*wire.T, I)) func(context.Context, *conformance.T) {
	return func(_ context.Context, t *conformance.T) { inputsOf(t, n, 12, draw, check) }
}

func inputsOf[I any](t *conformance.T, n, atOnce int, draw func(*wire.T, *rand.Rand) I, check func(*wire.T, I)) {
	generate.Inputs[I]{
		Runs: n, AtOnce: atOnce,
		Draw: func(r *rand.Rand) I { return draw(wire.NewT(t), r) },
		Check: func(input I) func(context.Context, *conformance.T) {
			return wire.Run(func(s *wire.T) { check(s, input) })
		},
	}.Judge(t)
}

// A pieces is a text in the parts that shrinking may remove.
type pieces []string

func (p pieces) String() string { return strings.Join(p, "") }

// drawHeaderValue draws what the session's version can carry.
func drawHeaderValue(s *wire.T, r *rand.Rand) pieces {
	if r.IntN(3) == 0 {
		return pieces{generate.OneOf(r, wire.KindsOf(wire.HeaderKinds, s.Version(), false)...).Text}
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
