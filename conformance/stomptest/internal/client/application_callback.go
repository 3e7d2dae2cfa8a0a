package client

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const callbackLaw = "STOMP-SUBSCRIBE-020"

// A callback says what the application does, once, when its library calls it.
type callback struct {
	Do        string `json:"do,omitempty"`        // a key of actions
	OnReceipt bool   `json:"onReceipt,omitempty"` // the callback is that of a RECEIPT, not of a MESSAGE
	Behind    uint8  `json:"behind,omitempty"`    // messages that follow at once
	Packed    bool   `json:"packed,omitempty"`    // they are in the same write
}

var actions = map[string]struct {
	clause  string // completes "when a callback …"
	command string // of the frame that it leads to, if any
}{
	"throw":       {"throws", ""},
	"block":       {"blocks for a while", ""},
	"send":        {"sends", "SEND"},
	"subscribe":   {"subscribes", "SUBSCRIBE"},
	"unsubscribe": {"unsubscribes", "UNSUBSCRIBE"},
	"ack":         {"acknowledges a message", "ACK"},
	"disconnect":  {"disconnects", ""}, // a client may leave without DISCONNECT
}

type refusedActionsKey struct{}

// refusedActions are those that the testee cannot take in a callback. Each would leave its whole input undecided.
func refusedActions(c *driver.T) *syncmap.Map {
	return casecontext.Shared[syncmap.Map](c.Context(), refusedActionsKey{})
}

func drawCallback(c *driver.T, r *rand.Rand) callback {
	possible := []string{"block", "send", "subscribe", "unsubscribe", "disconnect"}
	if c.Has(driver.Throws) {
		possible = append(possible, "throw", "throw")
	}
	if c.Has(driver.ChoiceOfAck) {
		possible = append(possible, "ack")
	}
	isRefused := func(action string) bool {
		_, refused := refusedActions(c).Load(action)
		return refused
	}
	if accepted := slices.DeleteFunc(slices.Clone(possible), isRefused); len(accepted) > 0 {
		possible = accepted
	}
	return callback{
		Do: generate.OneOf(r, possible...), OnReceipt: c.Has(driver.ReceiptReactions) && r.IntN(4) == 0,
		Behind: generate.OneOf[uint8](r, 0, 1, 2, 2, 17, 33), Packed: r.IntN(2) == 0,
	}
}

func (x callback) features() []string {
	return []string{fmt.Sprint(x.Do, " ", x.OnReceipt, x.Behind > 0, x.Packed)}
}

func (x callback) play(c *driver.T) {
	action, known := actions[x.Do]
	if !known {
		c.Unsupported("a callback cannot %q", x.Do)
	}
	p, mode := c.Connect(), "auto"
	if x.Do == "ack" {
		mode = "client"
	}
	own, other := c.SubscribeAs(p, "own", mode), c.SubscribeAs(p, "other", "auto")
	own.Deliver("first")
	first := c.Await("message")
	// The same traffic comes first without the reaction, so that a fault in reading it is not blamed on the callback.
	if first.Kind != "message" || len(await(c, x.feed(own, other, "before")...).missing) > 0 {
		c.Blocked("prerequisite", "the client loses these frames even if its callbacks do nothing")
	}
	p.Drain(wire.AnyFrame)
	x.install(c, first)
	due := x.feed(own, other, "during")
	switch x.Do {
	case "disconnect":
		due = nil
	case "unsubscribe":
		due = due[1:] // another thread may react to a later message first, and so end the subscription of this one
	}
	got := await(c, append(due, reacted)...)
	c.Step()
	if !x.goesOn(c, p, got) || x.Do == "disconnect" {
		return
	}
	// A library may refuse a call from its callback, since the application then knows.
	if action.command != "" && got.refusal == "" && p.Await(wire.Is(action.command), c.Patience()).Frame == nil {
		x.fails(c, conformance.Break{
			Symptom: driver.LosesData(conformance.SymptomMissing, action.command, "Sends no "+action.command),
			Law:     callbackLaw, Expected: action.command, Seen: "the call returns without an error, and no such frame comes", Timed: true,
		})
	}
	x.remaining(own, other).Deliver("afterwards")
	x.goesOn(c, p, await(c, "afterwards"))
}

func (x callback) install(c *driver.T, earlier driver.Event) {
	defer func() {
		if c.Verdict() == conformance.Unsupported {
			refusedActions(c).LoadOrStore(x.Do, nil)
		}
	}()
	c.Do("react", driver.Fields{"on": x.event(), "then": x.order(c, earlier)})
}

func (x callback) event() string {
	if x.OnReceipt {
		return "receipt"
	}
	return "message"
}

// order returns what the callback is to do. It asks for no receipt, which a library with one thread could not read meanwhile.
func (x callback) order(c *driver.T, earlier driver.Event) driver.Fields {
	order := driver.Fields{"do": x.Do, "wait": c.Timing().Reply.Milliseconds() / 2}
	switch x.Do {
	case "block", "disconnect":
		order["wait"] = c.Timing().Quiet.Milliseconds() / 2
	case "send":
		order["destination"], order["body"], order["text"] = "/queue/a", driver.Octets("from a callback"), true
	case "subscribe":
		order["id"], order["destination"] = "new", "/queue/new"
	case "unsubscribe":
		order["id"] = "own"
	case "ack":
		order["message"] = earlier.Message
	}
	return order
}

// remaining returns a subscription that is still open after the reaction: that of the callback, if possible.
func (x callback) remaining(own, other *driver.Subscription) *driver.Subscription {
	if x.Do == "unsubscribe" {
		return other
	}
	return own
}

// feed writes the frame that calls the callback and the messages behind it. It returns the events that are due.
func (x callback) feed(own, other *driver.Subscription, label string) (due []string) {
	c, p := own.Client, own.Conn
	var frames []*wire.Frame
	if x.OnReceipt {
		p.Receipts = false
		send := c.Sends(p, "", driver.Fields{"receipt": true})
		p.Receipts = true
		frames, due = append(frames, wire.NewFrame("RECEIPT", "receipt-id", send.Get("receipt"))), append(due, "receipt")
	} else {
		frames, due = append(frames, own.MessageFrame(label)), append(due, label)
	}
	for i := range int(x.Behind) {
		body := fmt.Sprint(label, " ", i+1)
		frames, due = append(frames, x.remaining(own, other).MessageFrame(body)), append(due, body)
	}
	if x.Packed && !c.Traits.NoSharing {
		p.SendAll(frames...)
		return due
	}
	for _, f := range frames {
		p.Send(f)
	}
	return due
}

// goesOn reports whether all events have come. It ends the case if the library had no right to keep one back.
func (x callback) goesOn(c *driver.T, p *check.Conn, got awaited) bool {
	if len(got.missing) == 0 {
		return true
	}
	b := conformance.Break{
		Law: callbackLaw, Expected: "the session goes on", Seen: got.last.String(),
		Symptom: driver.Misbehaves(conformance.SymptomCloses, "session", "Ends the session"),
	}
	ended, crashed := got.last.Over() || driver.Over(p), got.last.Kind == "lost" && !got.last.Hangs
	switch {
	case ended && x.Do == "throw", ended && !crashed && x.Do == "disconnect":
		// An uncaught exception may end the connection or the process, since neither goes unnoticed.
	case ended:
		x.fails(c, b)
	case slices.Contains(got.missing, reacted) || got.last.Hangs:
		b.Expected, b.Timed = "the callback returns", true
		b.Symptom = driver.Misbehaves(conformance.SymptomMissing, "return", "Hangs")
		x.fails(c, b)
	default:
		b.Law, b.Timed = driver.HandsOn, true
		if p.Version == "1.0" {
			b.Law = callbackLaw
		}
		b.Expected = "the application gets " + wire.Quoted(strings.Join(got.missing, ", "), 80) + ", or the connection ends"
		b.Seen += ", and the connection stays open"
		b.Symptom = driver.LosesData(conformance.SymptomMissing, "messages", "Silently loses later messages")
		x.fails(c, b)
	}
	return false
}

func (x callback) fails(c *driver.T, b conformance.Break) {
	condition := "a callback " + actions[x.Do].clause
	b.Symptom.Subject += " after " + x.Do
	b.Reason, b.Symptom = "the library keeps working when "+condition, b.Symptom.If(condition)
	c.Note("application", "its %s callback %s, once", x.event(), actions[x.Do].clause)
	c.Stopped(b)
}
