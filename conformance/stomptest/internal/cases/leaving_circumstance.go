package cases

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A circumstance is something special about the moment at which a client leaves.
type circumstance string

const (
	ordinarily       circumstance = ""
	twice            circumstance = "twice"
	inTransaction    circumstance = "open-transaction"
	unacknowledged   circumstance = "unacknowledged-message"
	ackInTransaction circumstance = "ack-in-open-transaction"
)

var circumstances = map[circumstance]struct {
	phrase   string         // in a headline
	needs    []string       // options of the broker
	controls []circumstance // those that are plainer in one respect
}{
	ordinarily:       {},
	twice:            {"twice in a row", nil, []circumstance{ordinarily}},
	inTransaction:    {"with an open transaction", []string{traits.Transactions}, []circumstance{ordinarily}},
	unacknowledged:   {"with an unacknowledged message", []string{traits.Acks, traits.Redelivery}, []circumstance{ordinarily}},
	ackInTransaction: {"with an ACK in an open transaction", []string{traits.Acks, traits.Redelivery, traits.Transactions}, []circumstance{unacknowledged, inTransaction}},
}

func (c circumstance) holdsMessage() bool { return c == unacknowledged || c == ackInTransaction }

// The names that a circumstance adds to a feature's own.
const (
	heldMessage     = "held message"
	openTransaction = "tx99"
)

// bringAbout returns the departure with the steps that lead to the circumstance. It reports false if there are no such steps.
func (c circumstance) bringAbout(d departure, way wayOut, pause scenario.Duration) (_ departure, possible bool) {
	begin, ack := d.send("BEGIN"), d.send("ACK")
	begin.Frame.Set("transaction", scenario.Text{{Name: openTransaction}})
	ack.Frame.Settles, ack.Frame.Headers = heldMessage, begin.Frame.Headers
	switch c {
	case twice:
		returns := d.sent("CONNECT", "STOMP", "SUBSCRIBE")
		if way.End == staysConnected {
			returns = d.sent("SUBSCRIBE")
		}
		d.before = slices.Concat(d.before, way.steps(d, pause), returns)
		return d, d.sent("SUBSCRIBE") != nil
	case inTransaction:
		d.before = append(slices.Clip(d.before), begin)
		return d, way.End != staysConnected
	case unacknowledged:
		return d.holdingMessage()
	case ackInTransaction:
		d, possible = d.holdingMessage()
		d.before = append(slices.Clip(d.before), begin, ack)
		return d, possible
	}
	return d, true
}

// holdingMessage returns the departure of a client that has not acknowledged its last message. A client that would leave just before a
// SEND stays for that message.
func (d departure) holdingMessage() (_ departure, possible bool) {
	if d.sent("SUBSCRIBE") == nil {
		return d, false
	}
	d = d.withHeader("ack", "client", "SUBSCRIBE")
	last := &d.before[len(d.before)-1]
	if last.Of == d.client && last.Capture == "" && slices.ContainsFunc(last.Outcomes, goesOnWithMessage) {
		last.Capture = heldMessage
		return d, true
	}
	next := slices.IndexFunc(d.after, func(st scenario.Step) bool { return st.Do != scenario.Wait })
	// Only an heir gets the message in the client's place.
	if !last.Sends("SUBSCRIBE") || d.heir == "" || !d.after[next].Sends("SEND") {
		return d, false
	}
	gets, end := d.step(scenario.Expect), endOfSend(d.after, next)
	gets.Outcomes, gets.Capture, gets.Rule.Level = []scenario.Outcome{{Frame: scenario.Frame{Command: "MESSAGE"}}}, heldMessage, scenario.Given
	d.before, d.after = slices.Concat(d.before, d.after[next:end], []scenario.Step{gets}), d.after[end:]
	return d, true
}

func goesOnWithMessage(o scenario.Outcome) bool { return o.Frame.Command == "MESSAGE" && o.Then == "" }
