package client

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/client/fuzzer"
	"github.com/assay/assay/conformance/stomptest/internal/client/limits"
)

const raceLaw = "STOMP-SUBSCRIBE-021"

// Suite returns the suite that judges STOMP clients: it plays the broker, fair and deviant, to a testee
// (spec/testee.md). Laws of the roles codec and client, and on the reference those of reference-client.
func Suite() *conformance.Suite {
	cases := driver.Scheduled(slices.Concat(
		clientConnectCases(),
		clientSendCases(),
		clientEscapeCases(),
		clientSubscribeCases(),
		clientAckCases(),
		clientTransactionCases(),
		clientReceiptCases(),
		clientDisconnectCases(),
		leftoversCases(),
		clientDecodeCases(),
		clientChunkCases(),
		clientHeartBeatCases(),
		clientErrorCases(),
		clientWebSocketCases(),
		clientCutCases(),
		clientCrossedCases(),
		habitCases(),
		forwardCases(),
		driver.Deviant(clientDeviantCases()),
		limits.Cases(),
		clientOwnCases(),
	))
	return &conformance.Suite{
		Name: "stomp-client", Protocol: "stomp", Title: "STOMP client",
		Laws:         suitedef.LawsOf("stomp"),
		Cases:        cases,
		Generators:   append(slices.Concat(applicationGenerators(), fuzzer.Generators()), varied(cases).Generator(), limits.Generator()),
		Section:      clientlimits.Section{},
		Subprotocols: []string{"v12.stomp", "v11.stomp", "v10.stomp"},
		WebSocket:    true,
		Schemes:      []string{"exec"},
		Clients:      true,
		Testees:      true,
		Parallel:     32,
		Reference:    driver.Reference,
		SelfTest:     []string{"stomp/client/{send,decode}/*"},
		Probe:        limits.Probe,
		Alive:        driver.Alive,
		Race:         raceLaw,
		Invariants:   driver.Invariants,
	}
}
