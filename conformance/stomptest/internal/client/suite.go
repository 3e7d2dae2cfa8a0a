package client

import (
	"cmp"
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// Suite returns the suite that judges STOMP clients: it plays the broker, fair and deviant, to a testee
// (spec/testee.md). Laws of the roles codec and client, and on the reference those of reference-client.
func Suite() *conformance.Suite {
	return &conformance.Suite{
		Name: "stomp-client", Protocol: "stomp", Title: "STOMP client",
		Laws: suitedef.LawsOf("stomp"),
		Cases: scheduled(slices.Concat(
			clientConnectCases(),
			clientSendCases(),
			clientEscapeCases(),
			clientSubscribeCases(),
			clientAckCases(),
			clientTransactionCases(),
			clientReceiptCases(),
			clientDisconnectCases(),
			clientDecodeCases(),
			clientChunkCases(),
			clientHeartBeatCases(),
			clientErrorCases(),
			clientWebSocketCases(),
			clientCutCases(),
			clientCrossedCases(),
			clientDeviantCases(),
			clientOwnCases(),
		)),
		Generators:   generators(),
		Subprotocols: []string{"v12.stomp", "v11.stomp", "v10.stomp"},
		WebSocket:    true,
		Schemes:      []string{"exec"},
		Clients:      true,
		Testees:      true,
		Parallel:     32,
		Reference:    clientReference,
		SelfTest:     []string{"stomp/client/{send,decode}/*"},
		Probe:        clientProbe,
		Alive:        keeping(runClient(clientAlive)),
		Invariants:   invariants,
	}
}

// clientT is what a case of the client suite works with: the T of the runner, the testee that it steers by orders,
// and the broker's side of the sessions that the testee opens.
type clientT struct {
	*wire.T
	process
	traits   traits
	testee   *conformance.Testee
	numbered int    // orders sent
	pending  *order // the latest one, until its report is taken
	subjects []*wire.Conn
	messages int // MESSAGE frames made
	traffic  traffic

	spent     bool // the process is not kept for a later case
	oversized bool // the case is about a frame that may be over the client's limit
	breaks    int  // checks that have failed

	// What symptoms are made of.
	input     *input        // of the latest session
	situation string        // see meets
	condition string        // ends a headline about an order that is not plain: "when the body is empty"
	taken     []*wire.Frame // from the client
	acked     event         // the message that the user acknowledged last
	suspects  []symptom     // faults that showed on the way, and would explain a later failure
}

// runClient makes a case of what is written against clientT.
func runClient(run func(*clientT)) caseFunc {
	return func(ctx context.Context, t *conformance.T) {
		c := clientOf(t)
		c.spent = ctx.Value(keeps{}) == nil
		defer c.judgeTraffic()
		run(c)
	}
}

func clientOf(t *conformance.T) *clientT {
	known, _ := t.Capabilities().State.(traits)
	return &clientT{T: wire.NewT(t), traits: known, input: &input{}, spent: true}
}

// Options of a client: what hello lists (spec/testee.md). Receipts, Nack, Transactions and HeartBeats are
// among those of servers.
const (
	TransactionAcks     = "transaction-ack"
	ChoiceOfAck         = "ack-mode"
	Binary              = "binary"
	OwnHeaders          = "headers"
	UnsubscribeReceipts = "unsubscribe-receipt"
	DisconnectReceipts  = "disconnect-receipt"
	ErrorEvents         = "error-event"
	ClosedEvents        = "closed-event"
	ChoiceOfVersion     = "choose-version"
	ChoiceOfID          = "choose-id"
)

// optionNames maps the names of hello to options of this package where they differ.
var optionNames = map[string]string{"receipt": wire.Receipts, "transaction": wire.Transactions, "beats": wire.HeartBeats}

func optionOf(capability string) string { return cmp.Or(optionNames[capability], capability) }

// clientOptions are all that hello may list, but the versions.
var clientOptions = []string{
	"receipt", "nack", "transaction", TransactionAcks, "beats", Binary, OwnHeaders, UnsubscribeReceipts, DisconnectReceipts,
	ChoiceOfAck, ErrorEvents, ClosedEvents, ChoiceOfVersion, ChoiceOfID,
}
