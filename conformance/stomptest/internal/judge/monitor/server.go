package monitor

import (
	"cmp"
	"fmt"
	"hash/maphash"
	"time"

	"github.com/assay/assay/conformance"
)

// Reasons of rules that hold whatever else a case has found, and however plain the exchange that breaks them.
const (
	ReceiptOnce     = "a receipt is answered once"
	UniqueMessageID = "message-id identifies a message uniquely"
)

var (
	answersOnce       = newRule(server, "RECEIPT-001", ReceiptOnce, "one RECEIPT")
	answersRequests   = newRule(server, "RECEIPT-001", "a RECEIPT has the receipt of a frame as its receipt-id", "such a receipt-id")
	answersDisconnect = newRule(server, "DISCONNECT-003", "a DISCONNECT with a receipt is answered before the connection is closed", "RECEIPT", racy)

	addressesMessages = newRule(server, "SUBSCRIBE-010", "a MESSAGE carries destination and message-id", "both headers")
	namesSubscription = newRule(server, "SUBSCRIBE-010", "subscription names the subscription that the MESSAGE is for", "the id of a SUBSCRIBE")
	uniqueMessageIDs  = newRule(server, "SUBSCRIBE-010", UniqueMessageID, "a fresh message-id")
	namesID10         = newRule(server, "SUBSCRIBE-002", "a MESSAGE for a subscription with an id should carry it", "a subscription header")
	carriesAck        = newRule(server, "SUBSCRIBE-011", "a MESSAGE that needs an ACK carries an ack header", "a non-empty ack header")
	endsSubscriptions = newRule(server, "UNSUBSCRIBE-003", "after the RECEIPT of its UNSUBSCRIBE a subscription gets no MESSAGE", noSuchFrame, racy)

	describesErrors    = newRule(server, "ERROR-003", "an ERROR describes the problem in a message header", "a message header")
	identifiesErrors   = newRule(server, "ERROR-004", "an ERROR identifies the frame that it is about by receipt-id", "the receipt of that frame")
	closesAfterError   = newRule(server, "ERROR-001", "the connection is closed just after an ERROR", "end of the connection", timed)
	closesAfterRefusal = newRule(server, "ERROR-002", "the client is disconnected after a SEND or SUBSCRIBE that cannot be processed", "end of the connection", timed)
	stopsAfterError    = newRule(server, "ERROR-001", "a frame that is sent after an ERROR is not answered", "end of the connection", racy)

	refusesWithError = map[string]*rule{
		"SEND":      newRule(server, "SEND-001", "a SEND that cannot be processed is answered with ERROR", "ERROR"),
		"SUBSCRIBE": newRule(server, "SUBSCRIBE-001", "a subscription that cannot be created is answered with ERROR", "ERROR"),
	}
	// The header is required of the client, and no text says how a server refuses.
	refusesUnnamed = map[string]*rule{
		"BEGIN":  newRule(server, "TX-001", "BEGIN requires a transaction header; without it the answer is ERROR", "ERROR", loose),
		"COMMIT": newRule(server, "TX-001", "COMMIT requires a transaction header; without it the answer is ERROR", "ERROR", loose),
		"ABORT":  newRule(server, "TX-001", "ABORT requires a transaction header; without it the answer is ERROR", "ERROR", loose),
	}
)

// Symptoms of ERROR and of the end of a subscription.
var (
	ErrorLacksMessage = Provoked(Lacks("ERROR", "message"), "ERROR")
	ErrorLacksReceipt = Provoked(misbehaves(conformance.SymptomMissing, "receipt-id of ERROR", "ERROR lacks the receipt-id of the frame that caused it"), "ERROR").
				After(WrongReceiptID, Lacks("RECEIPT", "receipt-id"))
	FramesAfterError = Provoked(misbehaves(conformance.SymptomUnexpected, "ERROR", "Sends further frames after an ERROR"), "").After(StaysOpen)
	InFlight         = At("MESSAGE", misbehaves(conformance.SymptomUnexpected, "UNSUBSCRIBE", "Sends messages in flight after the RECEIPT of UNSUBSCRIBE")).After(Unsubscribed)
)

// Provoked returns s as something that only an invalid frame brings about, shown by the line that starts with evidence.
func Provoked(s conformance.Symptom, evidence string) conformance.Symptom {
	s.InvalidInput, s.Evidence = true, evidence
	return s
}

// Unnamed is the invalid frame of STOMP-TX-001, for [NoError].
const Unnamed = "a BEGIN, COMMIT or ABORT without a transaction header"

// NoError returns the symptom of a server that answers an invalid frame otherwise than with ERROR. what is a noun: "an unknown command".
func NoError(what string, closes bool) conformance.Symptom {
	if closes {
		return Provoked(misbehaves(conformance.SymptomCloses, "ERROR", "Closes the connection without an ERROR").For("after "+what), "")
	}
	return Provoked(Fault(conformance.SymptomMissing, "ERROR", conformance.ToleratesInvalid, "Sends no ERROR for "+what), "")
}

// NoReceipt returns the symptom of a frame that gets no RECEIPT.
func NoReceipt(command string) conformance.Symptom {
	return misbehaves(conformance.SymptomMissing, "RECEIPT for "+command, "Sends no RECEIPT").For("for " + command)
}

// fromServer follows a frame in the state of the session.
func (c *Conn) fromServer(f frame) {
	switch f.Command {
	case "CONNECTED":
		c.serverConnects(f)
		return
	case "ERROR":
		c.serverFails(f)
		return
	}
	if c.trusts(client) && c.breaks(connectedFirst, c.version == "") {
		c.reportFrame(connectedFirst, misbehaves(conformance.SymptomUnexpected, "CONNECTED", "Sends a "+f.Command+" before CONNECTED"), c.connect, f)
	}
	switch {
	case c.version == "":
		c.doubt(server)
	case f.Command == "RECEIPT":
		c.serverConfirms(f)
	default:
		c.serverDelivers(f)
	}
}

func (c *Conn) serverConfirms(f frame) {
	id, named := f.Lookup("receipt-id")
	key := c.m.hash(0, id)
	r := c.requests[id]
	if r == nil || !named {
		c.judgeUnasked(f, named && c.answered.has(key))
		return
	}
	c.breaks(answersOnce, false)
	c.answered.put(key, struct{}{}, 1)
	r.open--
	if r.open == 0 {
		delete(c.requests, id)
	}
	if r.ends != nil {
		r.ends.confirmed = f.kept()
	}
	for _, s := range r.acks {
		s.confirm(f)
	}
	if r.Command == "DISCONNECT" && c.version != "1.0" {
		c.breaks(answersDisconnect, false)
	}
	if c.unprocessable.Frame != nil && r.Number >= c.unprocessable.Number {
		if r.Number == c.unprocessable.Number {
			c.suspectAccepted(f)
		}
		c.unprocessable = frame{} // the server has taken it, or gone past it
	}
	if c.failure.Frame != nil && c.version == "1.2" && r.At.After(c.failure.At) && c.breaks(stopsAfterError, true) {
		c.reportFrame(stopsAfterError, FramesAfterError, c.failure, r.frame, f)
	}
}

// suspectAccepted waits for the ERROR that may still follow the RECEIPT of a frame without a required header.
func (c *Conn) suspectAccepted(receipt frame) {
	cause := c.unprocessable
	// Whether an empty value is valid is up to the server, and it may make up the id of a subscription.
	if _, present := cause.Lookup(c.lacking); present || c.lacking == "id" || c.failure.Frame != nil || c.version < "1.1" {
		return
	}
	r, symptom := refusesWithError[cause.Command], NoError(fmt.Sprintf("a %s without %s", cause.Command, c.lacking), false)
	if r == nil {
		r, symptom = refusesUnnamed[cause.Command], NoError(Unnamed, false).After(NotCarriedOut(cause.Command)...)
	}
	if c.breaks(r, true) {
		f := c.finding(r, symptom, c.m.describe(receipt), cause, receipt)
		f.Compared, f.Timed = true, true
		c.m.suspect(&suspicion{finding: f, holds: func() bool { return c.failure.Frame == nil }}, receipt.At)
	}
}

func (c *Conn) judgeUnasked(f frame, again bool) {
	switch {
	case again && !c.sides[client].garbled:
		if c.breaks(answersOnce, true) {
			c.report(answersOnce, SecondReceipt, "a second "+c.m.describe(f), f)
		}
	case !c.trusts(client) || !c.breaks(answersRequests, true):
	case f.Get("receipt-id") == "":
		c.reportFrame(answersRequests, Lacks("RECEIPT", "receipt-id").After(UnaskedReceipt), c.oldestRequest(), f)
	case len(c.requests) > 0:
		c.reportHeader(answersRequests, WrongReceiptID.After(UnaskedReceipt), "receipt-id", c.oldestRequest(), f)
	default:
		c.reportFrame(answersRequests, UnaskedReceipt, f)
	}
}

func (c *Conn) oldestRequest() (oldest frame) {
	for _, r := range c.requests {
		if oldest.Frame == nil || r.Number < oldest.Number {
			oldest = r.frame
		}
	}
	return oldest
}

func (c *Conn) serverDelivers(f frame) {
	c.mayBeAcked(f)
	destination, id, body := f.Get("destination"), f.Get("message-id"), maphash.Bytes(c.m.seed, f.Body)
	// A redelivery, and a copy for another subscription, may keep the id.
	key := c.m.hash(0, id, f.Get("subscription"), destination)
	if other, seen := c.messageIDs.get(key); id != "" && c.breaks(uniqueMessageIDs, seen && other != body) {
		c.report(uniqueMessageIDs, At("message-id:", SameMessageID), "the id of another message in "+c.m.describe(f), f)
	}
	c.messageIDs.put(key, body, 1)
	if !c.trusts(client) || c.echoesGarbage(f) || len(f.Faults) > 0 && !onlyRawColons(f) {
		c.m.deliveredDoubtfully(c, f, body)
		return
	}
	for _, header := range []string{"destination", "message-id"} {
		if c.serverLacks(addressesMessages, f, header) {
			break
		}
	}
	sub := c.subscriptionOf(f)
	if sub == nil {
		return
	}
	if c.version == "1.2" && sub.acked && !c.m.mayBeForEarlier(sub, f, body) {
		c.serverLacks(carriesAck, f, "ack", sub.frame)
	}
	c.m.delivered(c, sub, f, body)
}

func onlyRawColons(f frame) bool {
	for _, fault := range f.Faults {
		if fault.Law != "STOMP-HDR-005" {
			return false
		}
	}
	return true
}

// serverLacks checks that a MESSAGE has a header with a value, and reports whether it has none.
func (c *Conn) serverLacks(r *rule, f frame, header string, before ...frame) bool {
	lacks := f.Get(header) == ""
	if c.breaks(r, lacks) {
		c.reportHeader(r, Lacks("MESSAGE", header), header, append(before, f)...)
	}
	if lacks {
		c.doubt(server)
	}
	return lacks
}

// subscriptionOf returns the subscription that a MESSAGE is for; nil if that is unknown.
func (c *Conn) subscriptionOf(f frame) *subscription {
	if c.version == "1.0" {
		return c.subscriptionOf10(f)
	}
	if c.serverLacks(namesSubscription, f, "subscription") {
		return nil
	}
	id := f.Get("subscription")
	sub := c.named(id)
	if sub == nil && !c.unsubscribed.forgot && !c.replyTo.forgot && !c.replyTo.has(c.m.hash(0, id)) {
		if c.breaks(namesSubscription, true) {
			c.reportHeader(namesSubscription, WrongSubscription, "subscription", c.subscribedTo(f.Get("destination")).frame, f)
		}
		c.doubt(server)
	}
	return sub
}

// subscriptionOf10 is subscriptionOf for 1.0, which is more lenient: the subscription header is only recommended, and a server may make
// an id up.
func (c *Conn) subscriptionOf10(f frame) *subscription {
	id, destination := f.Get("subscription"), f.Get("destination")
	if sub := c.named(id); sub != nil {
		c.breaks(namesID10, false)
		return sub
	}
	if sub := c.named(anonymous(destination)); sub != nil {
		return sub
	}
	if sub := c.subscribedTo(destination); sub.Frame != nil && id == "" && c.breaks(namesID10, true) {
		c.reportHeader(namesID10, Lacks("MESSAGE", "subscription"), "subscription", sub.frame, f)
	}
	return nil
}

// named returns the open subscription with that key, or else one that has ended.
func (c *Conn) named(key string) *subscription {
	if sub := c.subscriptions[key]; sub != nil {
		return sub
	}
	sub, _ := c.unsubscribed.get(c.m.hash(0, key))
	return sub
}

// subscribedTo returns the first open subscription to a destination; one without a frame if there is none.
func (c *Conn) subscribedTo(destination string) *subscription {
	first := &subscription{}
	for _, sub := range c.subscriptions {
		if sub.destination == destination && (first.Frame == nil || sub.serial < first.serial) {
			first = sub
		}
	}
	return first
}

func (c *Conn) serverFails(f frame) {
	if c.breaks(describesErrors, f.Get("message") == "") {
		c.reportFrame(describesErrors, ErrorLacksMessage, f)
	}
	if c.failure.Frame != nil {
		return
	}
	c.failure = f.kept()
	if c.version != "" && c.trusts(client) && !c.sides[client].reader.Partial() && !c.sides[client].overdue(f.At) {
		c.unexplained(f, "an ERROR came although no frame of its connection was invalid")
	}
	// Only an invalid frame that nothing has followed is certain to be what the ERROR is about.
	if cause := c.unprocessable; cause.Frame != nil && c.version >= "1.1" && cause.Number == c.sides[client].last.Number {
		c.breaks(cmp.Or(refusesWithError[cause.Command], refusesUnnamed[cause.Command]), false)
		c.refused = refusesWithError[cause.Command] != nil
		id, named := cause.Get("receipt"), f.Get("receipt-id")
		if id != "" && len(c.requests) == 1 && (named == id || !c.mayStillFail(named)) && c.breaks(identifiesErrors, named != id) {
			c.reportFrame(identifiesErrors, ErrorLacksReceipt, cause, f)
		}
	}
}

// mayStillFail reports whether a receipt is that of a frame in a transaction whose end has not been confirmed. An ERROR for that
// transaction may name the frame, even after its RECEIPT.
func (c *Conn) mayStillFail(receipt string) bool {
	tx, staged := c.staged.get(c.m.hash(0, receipt))
	return staged && (tx.by.Frame == nil || !c.answered.has(c.m.hash(0, tx.by.Get("receipt"))))
}

// serverClosed judges the end of a connection that the client has not ended first. A reset may have swallowed the last frames.
func (c *Conn) serverClosed(how conformance.Ending, at time.Time) {
	if r := c.mustClose(); r != nil {
		c.breaks(r, false)
	}
	if how != conformance.EOF || c.failure.Frame != nil || c.version < "1.1" || c.sides[server].garbled || c.sides[server].reader.Partial() {
		return
	}
	// A server may close for reasons of its own, so only a close right after the frame counts as its answer.
	answers := func(f frame) bool { return f.Frame != nil && !at.Before(f.At) && at.Sub(f.At) < c.m.cfg.Timing.Reply }
	closed := "connection " + how.String()
	if cause := c.unprocessable; answers(cause) && c.disconnect.Frame == nil && refusesWithError[cause.Command] != nil && c.breaks(refusesWithError[cause.Command], true) {
		what := fmt.Sprintf("a %s without %s", cause.Command, c.lacking)
		if _, present := cause.Lookup(c.lacking); present {
			what = fmt.Sprintf("a %s with an empty %s", cause.Command, c.lacking)
		}
		c.reportClose(refusesWithError[cause.Command], NoError(what, true), closed, cause)
	}
	if answers(c.disconnect) && c.trusts(client) && c.trusts(server) && c.requests[c.disconnect.Get("receipt")] != nil && c.breaks(answersDisconnect, true) {
		c.reportClose(answersDisconnect, NoReceipt("DISCONNECT"), closed, c.disconnect)
	}
}

// reportClose reports the end of a connection as the answer to a frame.
func (c *Conn) reportClose(r *rule, symptom conformance.Symptom, seen string, cause frame) {
	f := c.finding(r, symptom, seen, cause)
	f.Exchange = append(f.Exchange, conformance.Record{Conn: c.Name, Dir: "-", Text: "closed by the server"})
	c.m.cfg.Found(f)
}

// mustClose returns the rule by which the server has to close the connection after its ERROR; nil if it need not.
func (c *Conn) mustClose() *rule {
	switch {
	case c.failure.Frame != nil && c.version == "1.2":
		return closesAfterError
	case c.refused:
		return closesAfterRefusal
	}
	return nil
}

func (c *Conn) judgeStayingOpen(now time.Time) {
	open := c.sides[client].ending == conformance.Open && c.sides[server].ending == conformance.Open
	r := c.mustClose()
	if r == nil || c.stayedOpen || !open || now.Sub(c.sides[server].active) <= c.m.cfg.Timing.Close {
		return
	}
	c.stayedOpen = true
	if c.breaks(r, true) {
		c.report(r, StaysOpen, fmt.Sprintf("connection still open after %v", now.Sub(c.failure.At).Round(100*time.Millisecond)), c.failure)
	}
}
