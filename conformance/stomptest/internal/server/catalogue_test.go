package server

import (
	"testing"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
)

const ofItsVersion = "later versions state it: recorded before them"

// The catalogue is as large and as wide as it is said to be, and every MUST and SHOULD law of the roles
// codec and server that a black box can decide is cited by a case.
func TestCatalogue(t *testing.T) {
	t.Parallel()
	suitetest.Catalogue{
		Protocol: "stomp", Paths: []string{"stomp/server"}, Least: 150,
		Groups: []string{
			"frame", "header", "escape", "body", "connect", "negotiate", "heart-beat", "send", "subscribe", "unsubscribe",
			"ack", "nack", "transaction", "receipt", "error", "disconnect", "robustness", "interop",
		},
		Roles: []string{"codec", "server"}, Levels: []spec.Level{spec.Must, spec.Should},
		Hidden: map[string]string{"STOMP-DISCONNECT-010": "only a campaign has the time for its plays"},
		Options: []string{
			traits.Queues, traits.Topics, traits.Transactions, traits.Nack, traits.ClientIndividual, traits.Acks, traits.HeartBeats, traits.Receipts, traits.Loopback, traits.Redelivery, traits.BinaryBodies, traits.Prefetch,
			traits.Delivery, traits.ByteStream,
		},
		Records: map[string]string{
			"stomp/server/ambiguity/*":                                              "what is left open is recorded in every version",
			"stomp/server/frame/commands-are-case-sensitive":                        ofItsVersion,
			"stomp/server/header/*-case-sensitive":                                  ofItsVersion,
			"stomp/server/header/first-{*-header,content-length,destination}*-wins": ofItsVersion,
		},
	}.Check(t, Suite().Cases)
}
