package driver

import (
	"cmp"
	"context"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// T is what a case of the client suite works with: the T of the runner, the testee that it steers by orders,
// and the broker's side of the sessions that the testee opens.
type T struct {
	*check.T
	process
	Traits   libraryTraits
	Process  *conformance.Testee
	Numbered int    // orders sent
	pending  *Order // the latest one, until its report is taken
	Subjects []*check.Conn
	Messages int // MESSAGE frames made
	traffic  traffic
	crash    string // why the testee's process has ended, or an application's would have
	varied   varying

	Spent       bool // the process is not kept for a later case
	Limited     bool // the testee has set the time limits of its library for the latest session
	Oversized   bool // the case is about a frame that may be over the client's limit
	MayRefuseID bool // the orders from now on introduce an id that a seed has chosen
	Breaks      int  // checks that have failed

	// Promise is the interval of the heart-beats that the broker owes; zero for none.
	Promise time.Duration

	// What symptoms are made of.
	Fed       *input        // of the latest session
	Situation string        // see Meets
	Condition string        // ends a headline about an order that is not plain: "when the body is empty"
	Taken     []*wire.Frame // from the client
	Acked     Event         // the message that the user acknowledged last
	Suspects  []Symptom     // faults that showed on the way, and would explain a later failure
}

// Run makes a case of what is written against T.
func Run(run func(*T)) CaseFunc {
	return func(ctx context.Context, t *conformance.T) {
		c := Of(t)
		c.Spent = ctx.Value(keeps{}) == nil
		defer c.JudgeTraffic()
		if deviant, is := ctx.Value(deviates{}).(conformance.Case); is {
			defer c.judgeCrash(deviant)
		}
		run(c)
		c.needsPendingOrder()
	}
}

func Of(t *conformance.T) *T {
	known, _ := t.Capabilities().State.(libraryTraits)
	return &T{T: check.NewT(t), Traits: known, Fed: &input{}, Spent: true, varied: varying{active: variation.Active(t.Context())}}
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
	Reactions           = "react"
	ReceiptReactions    = "react-receipt"
	Throws              = "throw"
	Reconnects          = "reconnect"
	Retries             = "retry"
	LeavesUnread        = "unread"
	Waits               = "wait"
	Habits              = "habit"
	Forwards            = "forward"
	ListsStuck          = "stuck"
)

// optionNames maps the names of hello to options of this package where they differ.
var optionNames = map[string]string{"receipt": traits.Receipts, "transaction": traits.Transactions, "beats": traits.HeartBeats}

func OptionOf(capability string) string { return cmp.Or(optionNames[capability], capability) }

// Options are the capabilities that cases need. Besides these, hello lists versions and [OptionalOrders].
var Options = []string{
	"receipt", "nack", "transaction", TransactionAcks, "beats", Binary, OwnHeaders, UnsubscribeReceipts, DisconnectReceipts,
	ChoiceOfAck, ErrorEvents, ClosedEvents, ChoiceOfVersion, ChoiceOfID,
}

// OptionalOrders are the capabilities that a testee has for an order beyond the basic ones.
var OptionalOrders = []string{Reactions, ReceiptReactions, Throws, Reconnects, Retries, LeavesUnread, Waits, Habits, Forwards, ListsStuck}

// A CaseFunc is what a case runs.
type CaseFunc = func(context.Context, *conformance.T)
