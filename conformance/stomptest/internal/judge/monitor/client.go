package monitor

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

var (
	sendsToDestination  = newRule(client, "SEND-007", "a SEND has a destination", "a destination header")
	countsSentBodies    = newRule(client, "BODY-007", "a frame with a body should carry content-length", "content-length")
	subscribesFully     = newRule(client, "SUBSCRIBE-017", "a SUBSCRIBE has a destination and, from 1.1, an id", "those headers")
	subscribesUnderNew  = newRule(client, "SUBSCRIBE-003", "the open subscriptions of a connection have different ids", "another id")
	knowsAckModes       = newRule(client, "SUBSCRIBE-018", "the ack header is a mode that STOMP defines", "auto, client or client-individual")
	unsubscribesByID    = newRule(client, "UNSUBSCRIBE-001", "an UNSUBSCRIBE has the id of an open subscription", "such an id")
	unsubscribes10      = newRule(client, "UNSUBSCRIBE-010", "a 1.0 UNSUBSCRIBE has a destination or an id", "one of them")
	noNack10            = newRule(client, "NACK-001", "1.0 has no NACK", noSuchFrame)
	beginsUnderNew      = newRule(client, "TX-002", "the open transactions of a connection have different ids", "another id")
	namesTransaction    = newRule(client, "TX-009", "BEGIN names a transaction, and COMMIT and ABORT an open one", "such a transaction header")
	usesOpenTransaction = newRule(client, "TX-010", "the transaction header of a SEND, ACK or NACK names an open transaction", "the id of a BEGIN")
	leavesWithReceipt   = newRule(client, "DISCONNECT-001", "a receipt tells that what was sent has arrived", "receipt")
	endsWithDisconnect  = newRule(client, "DISCONNECT-002", "a client sends no frame after DISCONNECT", noSuchFrame)

	namesMessage = map[string]*rule{
		"1.0": newRule(client, "ACK-001", "an ACK has the message-id of a MESSAGE", "that header"),
		"1.1": newRule(client, "ACK-002", "an ACK or NACK has the message-id and the subscription of a MESSAGE", "those headers"),
		"1.2": newRule(client, "ACK-003", "the id of an ACK or NACK is the ack header of a MESSAGE", "that id"),
	}
)

// ackHeaders are those by which an ACK names its message.
var ackHeaders = map[string][]string{"1.0": {"message-id"}, "1.1": {"message-id", "subscription"}, "1.2": {"id"}}

// protocolHeaders are those of a client's frames that mean something to STOMP.
var protocolHeaders = []string{"destination", "id", "ack", "transaction", "receipt", "content-length", "message-id", "subscription"}

// fromClient follows a frame in the state of the session.
func (c *Conn) fromClient(f frame) {
	connects := f.Command == "CONNECT" || f.Command == "STOMP"
	if c.sides[client].last.Frame == nil {
		c.clientBreaks(connectsFirst, !connects, f, misbehaves(conformance.SymptomUnexpected, "CONNECT", "Sends a frame before CONNECT"))
	}
	if connects {
		c.clientConnects(f)
		return
	}
	if c.connect.Frame != nil && c.breaks(waitsForConnected, c.version == "" && c.failure.Frame == nil) {
		c.reportFrame(waitsForConnected, SendsEarly, c.connect, f)
	}
	if c.disconnect.Frame != nil {
		if c.version != "1.0" && c.breaks(endsWithDisconnect, true) {
			c.reportFrame(endsWithDisconnect, AfterDisconnect, c.disconnect, f)
		}
		c.doubt(client)
	}
	if c.ambiguous(f) {
		c.doubt(client)
		c.m.garbled = c.m.garbled || f.Command == "SEND"
	}
	if length := f.Get("content-length"); slices.ContainsFunc(f.Headers, func(h Header) bool { return h.Name == "content-length" && h.Value != length }) {
		c.garbledBy(f) // a server that takes the other value ends the frame elsewhere
	}
	asked := c.ask(f)
	switch f.Command {
	case "SEND":
		c.clientSends(f)
	case "SUBSCRIBE":
		c.clientSubscribes(f)
	case "UNSUBSCRIBE":
		c.clientUnsubscribes(f, asked)
	case "ACK", "NACK":
		c.clientSettles(f, asked)
	case "BEGIN":
		c.clientBegins(f)
	case "COMMIT", "ABORT":
		c.clientEndsTransaction(f, asked)
	case "DISCONNECT":
		c.breaks(endsWithDisconnect, false)
		// After an ERROR there is nothing left to confirm.
		if c.version >= "1.1" && c.failure.Frame == nil && c.trusts(server) && c.breaks(leavesWithReceipt, asked == nil) {
			c.reportFrame(leavesWithReceipt, LeavesUnasking, f)
		}
		c.disconnect = f.kept()
		c.abandonTransactions()
	}
	if tx := c.transactions[f.Get("transaction")]; tx != nil && asked != nil {
		c.staged.put(c.m.hash(0, f.Get("receipt")), tx, 1)
	}
}

// clientBreaks checks a rule whose break makes the frame invalid, and reports whether it is broken. The client is not accused of
// what a faulty server may have led it to, nor by the rules of a version that is not yet agreed.
func (c *Conn) clientBreaks(r *rule, broken bool, f frame, symptom conformance.Symptom, before ...frame) bool {
	if c.trusts(server) && !c.extended && (c.version != "" || r == connectsFirst) && c.breaks(r, broken) {
		c.reportFrame(r, symptom, append(before, f)...)
	}
	if broken {
		c.doubt(client)
	}
	return broken
}

// lacks checks that a frame has a header with a value, and reports whether it has none.
func (c *Conn) lacks(r *rule, f frame, header string) bool {
	value, present := f.Lookup(header)
	if value != "" {
		c.breaks(r, false)
		return false
	}
	if c.trusts(client) && (refusesWithError[f.Command] != nil || !present && refusesUnnamed[f.Command] != nil) {
		c.unprocessable, c.lacking = f.kept(), header
	}
	if present && header == "destination" {
		c.doubt(client) // STOMP leaves the syntax of a destination to the server
		return true
	}
	return c.clientBreaks(r, true, f, omitted(f, header))
}

// omitted is the symptom of a frame without a header, which an ACK may have left out for that of another version.
func omitted(f frame, header string) conformance.Symptom {
	settles := f.Command == "ACK" || f.Command == "NACK"
	switch {
	case settles && header == "id" && f.Get("message-id") != "":
		return AcksByMessageID
	case settles && header == "message-id" && f.Get("id") != "":
		return AcksByID
	}
	return Omits(f.Command, header)
}

// ambiguous reports whether servers differ on what the protocol's own headers of a frame say.
func (c *Conn) ambiguous(f frame) bool {
	for i, h := range f.Headers {
		name := protocolHeader(h.Name)
		switch {
		case name == "":
		case name != h.Name, h.Value != strings.TrimSpace(h.Value), name == "receipt" && h.Value == "":
			return true
		case c.version != "1.2" && strings.Contains(h.Value, "\r"):
			return true
		case c.version <= "1.0" && (strings.Contains(h.Value, `\`) || !isASCII(h.Value)):
			return true
		case i > 0 && h.Value != f.Get(name):
			return true // that the first value counts is only a SHOULD
		}
	}
	return false
}

// protocolHeader returns the header of the protocol that some server may take a name for; empty if there is none.
func protocolHeader(name string) string {
	name = strings.TrimSpace(name)
	for _, known := range protocolHeaders {
		if len(known) == len(name) && (known == name || strings.EqualFold(known, name)) {
			return known
		}
	}
	return ""
}

func repeatsHeader(f frame) bool {
	for _, h := range f.Headers {
		if h.Value != f.Get(h.Name) {
			return true
		}
	}
	return false
}

// ask notes the receipt that a frame asks for; nil if it asks for none.
func (c *Conn) ask(f frame) *request {
	id, asks := f.Lookup("receipt")
	if !asks {
		return nil
	}
	r := c.requests[id]
	if r == nil {
		r = &request{frame: f.kept()}
		c.requests[id] = r
	}
	r.open++
	return r
}

// transactionOf returns the transaction that a SEND, ACK or NACK is in; nil if there is none.
func (c *Conn) transactionOf(f frame) *transaction {
	id, named := f.Lookup("transaction")
	if !named {
		return nil
	}
	tx := c.transactions[id]
	if c.clientBreaks(usesOpenTransaction, tx == nil, f, notOpen(f)) {
		c.m.garbled = true
	}
	return tx
}

func notOpen(f frame) conformance.Symptom {
	return miswritesAs(f.Command, "transaction", "Names a transaction that is not open").After(Miswrites("BEGIN", "transaction"))
}

func (c *Conn) clientSends(f frame) {
	if c.lacks(sendsToDestination, f, "destination") {
		c.fatal = c.fatal || len(f.Headers) == 0 && c.version >= "1.1"
		c.m.garbled = c.m.garbled || len(f.Headers) > 0
		return
	}
	// A frame that is malformed may have lost the header.
	if _, counted := f.Lookup("content-length"); f.size > 0 && len(f.Faults) == 0 && c.breaks(countsSentBodies, !counted) {
		c.reportFrame(countsSentBodies, Uncounted, f)
	}
	if replyTo := f.Get("reply-to"); replyTo != "" {
		c.replyTo.put(c.m.hash(0, replyTo), struct{}{}, 1)
	}
	c.m.sent(c, f, c.transactionOf(f))
}

func (c *Conn) clientSubscribes(f frame) {
	if c.lacks(subscribesFully, f, "destination") || c.version >= "1.1" && c.lacks(subscribesFully, f, "id") {
		return
	}
	mode, given := f.Lookup("ack")
	if given {
		known := mode == "auto" || mode == "client" || mode == "client-individual"
		c.clientBreaks(knowsAckModes, !known, f, miswritesAs(f.Command, "ack", "Subscribes with an ack mode that STOMP does not define"))
	}
	c.m.serial++
	sub := &subscription{frame: f.kept(), on: c, serial: c.m.serial, id: f.Get("id"), destination: f.Get("destination"), acked: given && mode != "auto"}
	earlier := c.subscriptions[sub.key()]
	switch {
	case earlier == nil:
		c.breaks(subscribesUnderNew, false)
	case c.version == "1.0":
		c.doubt(client)
	default:
		c.clientBreaks(subscribesUnderNew, true, f, At("id:", SameIDs), earlier.frame)
	}
	ended, _ := c.unsubscribed.get(c.m.hash(0, sub.key()))
	sub.reused = earlier != nil || ended != nil
	if earlier == nil && ended != nil && ended.confirmed.Frame != nil && (!ended.reused || !ended.othersEnded.IsZero()) {
		sub.othersEnded = ended.confirmed.At
	}
	c.subscriptions[sub.key()] = sub
}

func (c *Conn) clientUnsubscribes(f frame, asked *request) {
	id, destination := f.Get("id"), f.Get("destination")
	sub := c.subscriptions[id]
	if c.version == "1.0" {
		if c.clientBreaks(unsubscribes10, id == "" && destination == "", f, Omits(f.Command, "id")) {
			return
		}
		if id == "" {
			sub = c.subscriptions[anonymous(destination)]
		}
	} else if c.lacks(unsubscribesByID, f, "id") {
		return
	}
	if sub == nil {
		// With more headers it may end a durable subscription of an earlier connection, which several servers offer.
		plain := !slices.ContainsFunc(f.Headers, func(h Header) bool { return !slices.Contains(protocolHeaders, h.Name) })
		if plain && c.version != "1.0" && !c.replyTo.has(c.m.hash(0, id)) && !c.sides[client].garbled {
			c.clientBreaks(unsubscribesByID, true, f, miswritesAs(f.Command, "id", "Unsubscribes from a subscription that is not open"))
		}
		c.doubt(client)
		return
	}
	sub.unsubscribe = f.kept()
	delete(c.subscriptions, sub.key())
	c.unsubscribed.put(c.m.hash(0, sub.key()), sub, 1)
	if asked != nil && asked.open == 1 {
		asked.ends = sub
	}
}

func (c *Conn) clientSettles(f frame, asked *request) {
	tx := c.transactionOf(f)
	c.turnedDown = c.turnedDown || f.Command == "NACK" || tx != nil
	if c.version == "" {
		c.doubt(client)
		return
	}
	if c.version == "1.0" && c.clientBreaks(noNack10, f.Command == "NACK", f, NacksIn10) {
		return
	}
	r := namesMessage[c.version]
	key := uint64(0)
	for _, header := range ackHeaders[c.version] {
		if c.lacks(r, f, header) {
			return
		}
		key = c.m.hash(key, f.Get(header))
	}
	switch {
	case c.ackable.has(key):
		c.settle(f, key, tx, asked)
		c.noteCovered(key)
	case c.version == "1.2" && c.ackable.has(c.m.hash(byMessageID, f.Get("id"))):
		c.clientBreaks(r, true, f, At("id:", AcksByMessageID))
	case c.ackable.forgot || c.sides[client].garbled:
		c.doubt(client)
	default:
		symptom := miswritesAs(f.Command, ackHeaders[c.version][0], "Acknowledges a message that was not delivered on this connection")
		c.clientBreaks(r, true, f, symptom.After(Miswrites(f.Command, "subscription")))
	}
}

// byMessageID sets the message-id of a 1.2 MESSAGE apart from its ack header among the keys of ackable.
const byMessageID = 1

// mayBeAcked notes what an ACK for a MESSAGE has to say. In auto mode an ACK has no defined meaning, and is no fault.
func (c *Conn) mayBeAcked(f frame) {
	nth := c.ordinalOf(f)
	id := f.Get("message-id")
	ack, hasAck := f.Lookup("ack")
	switch {
	case c.version == "1.2" && hasAck:
		c.ackable.put(c.m.hash(0, ack), nth, 1)
		c.ackable.put(c.m.hash(byMessageID, id), nth, 1)
	case c.version == "1.1":
		c.ackable.put(c.m.hash(0, id, f.Get("subscription")), nth, 1)
	default:
		c.ackable.put(c.m.hash(0, id), nth, 1)
	}
}

func (c *Conn) clientBegins(f frame) {
	if c.lacks(namesTransaction, f, "transaction") {
		return
	}
	id := f.Get("transaction")
	if c.version == "1.2" {
		c.clientBreaks(beginsUnderNew, c.transactions[id] != nil, f, At("transaction:", SameTransactions))
	}
	if c.transactions[id] != nil {
		c.doubt(client)
		return
	}
	c.transactions[id] = &transaction{conn: c}
}

func (c *Conn) clientEndsTransaction(f frame, asked *request) {
	if c.lacks(namesTransaction, f, "transaction") {
		return
	}
	id := f.Get("transaction")
	tx := c.transactions[id]
	if c.clientBreaks(namesTransaction, tx == nil, f, notOpen(f)) {
		return
	}
	tx.end, tx.by = f.Command, f.kept()
	if f.Command == "COMMIT" {
		asked.confirms(tx.acks)
	}
	tx.acks = nil
	delete(c.transactions, id)
}
