package driver

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// givesUp is the law that a call which waits for the broker has a time limit.
const givesUp = "STOMP-RECEIPT-008"

// A blockingCall is an order for which a library may wait for a RECEIPT.
type blockingCall struct {
	do string
	// prepare does what has to come first, and returns the fields of the order.
	prepare func(c *T, p *check.Conn) Fields
}

var blockingCalls = []blockingCall{
	{"disconnect", func(*T, *check.Conn) Fields { return Fields{} }},
	{"send", func(c *T, _ *check.Conn) Fields {
		return Fields{"destination": "/queue/a", "body": Octets("x"), "text": true, "receipt": c.Has(traits.Receipts)}
	}},
	{"subscribe", func(c *T, _ *check.Conn) Fields {
		return Fields{"id": "unanswered", "destination": "/queue/a", "ack": "auto", "receipt": c.Has(traits.Receipts)}
	}},
	{"unsubscribe", func(c *T, p *check.Conn) Fields {
		c.SubscribeAs(p, "unanswered", "auto")
		return Fields{"id": "unanswered", "receipt": c.Has(UnsubscribeReceipts)}
	}},
	{"commit", inTransaction},
	{"abort", inTransaction},
}

func inTransaction(c *T, p *check.Conn) Fields {
	if !c.Has(traits.Transactions) {
		c.Unsupported("the library has no transactions")
	}
	c.Begins(p, "unanswered")
	return Fields{"transaction": "unanswered"}
}

func (b blockingCall) command() string { return strings.ToUpper(b.do) }

func (b blockingCall) name() string { return "answer to " + b.command() }

// dimension is one for each call, so that a campaign which avoids one that hangs still tries the others.
func (b blockingCall) dimension() vary.Dimension {
	return vary.Dimension{
		Name: b.name(),
		Draw: func(_ *conformance.T, _ string, r *rand.Rand) string {
			// Seldom, since silence takes the place of the case.
			if r.IntN(16) == 0 {
				return "none"
			}
			return ""
		},
		Reduce: func(value string, _ func(string) bool) (string, []triage.Need) {
			return value, []triage.Need{{When: "the broker never answers " + b.command(), Family: "silence"}}
		},
	}
}

// unanswered returns the call that the broker is not to answer, if one is chosen.
func (c *T) unanswered() (call blockingCall, chosen bool) {
	i := slices.IndexFunc(blockingCalls, func(b blockingCall) bool { return variation.Choice(c.Context(), b.name()) != "" })
	if i < 0 {
		return call, false
	}
	return blockingCalls[i], true
}

// staySilent makes a call that the broker does not answer, and ends the case, whose own checks need a broker that does. limited says
// that the testee has set whatever time limits its library has. Without that, a long default looks like none.
func (c *T) staySilent(p *check.Conn, call blockingCall, limited bool) {
	order := call.prepare(c, p)
	order["wait"] = c.Timing().Quiet
	p.Drain(wire.AnyFrame)
	p.Receipts, c.Spent = false, true
	r, err := c.Order(call.do, order).Try()
	if !slices.ContainsFunc(p.Drain(wire.Is(call.command())), func(f *wire.Frame) bool { return HeaderNamed(f, "receipt") }) {
		c.Unsupported("the library asks for no receipt on %s", call.command())
	}
	c.Step()
	b := conformance.Break{
		Law: givesUp, Reason: "a call that waits for a RECEIPT can be given a time limit",
		Expected: fmt.Sprintf("%s returns after %v", call.do, c.Timing().Quiet), Seen: r.Error,
		Symptom: Symptom{Kind: conformance.SymptomCrash, Subject: call.command(), Consequence: conformance.Crashes, Evidence: call.command()},
	}
	if err != nil {
		b.Seen = err.Error()
	}
	switch {
	case err != nil && !Hangs(err):
		b.Symptom.Headline = "Crashes in " + call.do
		c.Broken(b)
	case err == nil:
	case limited:
		b.Symptom.Headline, b.Timed = "Hangs in "+call.do, true
		c.Broken(b)
	default:
		c.Unsupported("%s does not return, but the testee does not pass timeout on to the library", call.do)
	}
	c.Stop()
}
