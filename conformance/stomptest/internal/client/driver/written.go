package driver

import (
	"encoding/json"
	"maps"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// The laws of what a client's frames carry.
const (
	SendCarries        = "STOMP-SEND-007"        // destination
	HeadersPass        = "STOMP-SEND-008"        // headers of the user
	SubscribeCarries   = "STOMP-SUBSCRIBE-017"   // destination, and id since 1.1
	UnsubscribeCarries = "STOMP-UNSUBSCRIBE-010" // destination or id in 1.0
	TransactionCarries = "STOMP-TX-009"          // transaction on BEGIN, COMMIT and ABORT
	JoinsTransaction   = "STOMP-TX-010"          // transaction on what belongs to one
)

// WireLaws are those of the grammar that the monitor decides in any frame.
var WireLaws = []string{"STOMP-FRAME-007", "STOMP-HDR-001", "STOMP-FRAME-014", "STOMP-BODY-008"}

// Sends orders a SEND, of a text to /queue/a unless f says otherwise, and returns its frame. One that does not
// come breaks law, or blocks when law is empty; a library that refuses it does not have what the case asks for.
func (c *T) Sends(p *check.Conn, law string, f Fields) *wire.Frame {
	all := Fields{"destination": "/queue/a", "body": Octets("x"), "text": true}
	maps.Copy(all, f)
	c.OrdersSend(law, all)
	return c.Takes(p, law, "what the user sends leaves as one SEND", "SEND")
}

// peek returns the order's report if it has come, and leaves it to be taken by Try.
func (o *Order) peek() (r Report, reported bool) {
	for o.Client.ControlConn.Pull(time.Now()) {
	}
	for _, f := range o.Client.ControlConn.Inbox {
		if wire.Is("SEND", "destination", reportsPlace)(f) {
			_ = json.Unmarshal(f.Body, &r) // what is malformed, Try says
			return r, true
		}
	}
	return Report{}, false
}

// Reports waits for the order's report for at most d and leaves it to be taken by Try.
func (o *Order) Reports(d time.Duration) bool {
	for deadline := time.Now().Add(d); ; {
		if _, ok := o.peek(); ok {
			return true
		}
		if !time.Now().Before(deadline) {
			return false
		}
		for _, p := range o.Client.Subjects {
			for p.Pull(time.Now()) {
			}
		}
		o.Client.ControlConn.Pull(time.Now().Add(4 * time.Millisecond))
	}
}

// LeadsTo waits for the frame that an order leads to, before or after its report. A library that reports an error
// instead does not have what the case asks for.
func (o *Order) LeadsTo(p *check.Conn, command string) *wire.Frame {
	for deadline := time.Now().Add(o.Client.Timing().Reply); ; {
		if f := p.Await(wire.Is(command), 0).Frame; f != nil {
			o.Client.Inspect(f)
			return f
		}
		o.Client.needsPendingOrder()
		if r, _ := o.peek(); r.Error != "" && !r.Hangs {
			o.Client.Unsupported("the library refuses to %s like that: %s", o.Text, r.Error)
		}
		if !time.Now().Before(deadline) {
			o.Client.Blocked("prerequisite", "the order to %s leads to no %s", o.Text, command)
		}
		o.Client.ControlConn.Pull(time.Now().Add(time.Millisecond))
	}
}

// Begins orders a transaction and returns its BEGIN.
func (c *T) Begins(p *check.Conn, name string) *wire.Frame {
	o := c.Order("begin", Fields{"transaction": name})
	f := o.LeadsTo(p, "BEGIN")
	o.Done()
	if f.Get("transaction") == "" {
		c.Blocked("stomp/client/transaction/begin-names-it", "%s", f)
	}
	return f
}

// Joined checks that a frame names its transaction.
func (c *T) Joined(f *wire.Frame, tx string) {
	c.Carries(f, JoinsTransaction, "what belongs to a transaction names it", "transaction", tx)
}

func JoinsUnasked(command string) Symptom {
	return LosesData(conformance.SymptomUnexpected, "transaction", "Puts a frame into a transaction without being asked to").For("(" + command + ")")
}

// NamesSubscription checks that an UNSUBSCRIBE names a subscription as the version does.
func (c *T) NamesSubscription(f *wire.Frame, s *Subscription) {
	const reason = "an UNSUBSCRIBE names an open subscription"
	switch {
	case c.Version() != "1.0":
		c.Carries(f, "STOMP-UNSUBSCRIBE-001", reason, "id", s.ID)
	case HeaderNamed(f, "id"):
		c.Carries(f, UnsubscribeCarries, reason, "id", s.ID)
	default:
		symptom := c.SentHeader(f, "id", s.ID) // one that names nothing is the same fault as in later versions
		if HeaderNamed(f, "destination") {
			symptom = c.SentHeader(f, "destination", s.Destination)
		}
		c.Matches(symptom, UnsubscribeCarries, reason, s.Destination, f.Get("destination"))
	}
}

// OrdersSend orders a SEND and waits for the report. A client that ends or hangs breaks law.
func (c *T) OrdersSend(law string, f Fields) {
	if r := c.Order("send", f).Survived(law); r.Error != "" {
		c.Unsupported("the library refuses to send that: %s", r.Error)
	}
}

// An OpenTransaction has a name in orders, and one on the wire.
type OpenTransaction struct{ Name, ID string }
