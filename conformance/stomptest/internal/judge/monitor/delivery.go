package monitor

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// BehindFatalError is the reason of the rule about a SEND behind a frame that ends the session.
const BehindFatalError = "frames behind a fatal error are not processed"

// OneCopy is the reason of the rule about a message that comes twice.
const OneCopy = "one SEND makes one MESSAGE for a subscription in auto mode"

var (
	passesHeaders    = newRule(server, "SEND-003", "the user headers of a SEND stand unchanged in its MESSAGE", "the header as sent")
	passesBodies     = newRule(server, "SEND-004", "a MESSAGE has the body of its SEND", "the body as sent")
	deliversOnce     = newRule(server, "SEND-004", OneCopy, noSuchFrame)
	waitsForCommit   = newRule(server, "TX-003", "a SEND in a transaction is delivered only after its COMMIT", noSuchFrame)
	abortsOnLeaving  = newRule(server, "TX-005", "a transaction that its connection leaves open is aborted", noSuchFrame)
	stopsSubscribers = newRule(server, "UNSUBSCRIBE-003", "what is sent after the RECEIPT of an UNSUBSCRIBE does not reach that subscription", noSuchFrame)
	// The text demands the end of the connection, and is silent on frames that were already read.
	stopsAtFatalError = newRule(server, "SEND-001", BehindFatalError, "no MESSAGE", loose)
)

var afterError = conformance.Symptom{
	Kind: conformance.SymptomUnexpected, Subject: "ERROR", Consequence: conformance.ToleratesInvalid, InvalidInput: true, Evidence: "MESSAGE",
	Headline: "Processes frames that follow a fatal ERROR",
}.After(StaysOpen)

// A delivery is a MESSAGE with its subscription and the SENDs that have its body.
type delivery struct {
	frame
	on   *Conn
	sub  *subscription
	msg  *message
	copy int // how many of them the subscription has had; 0: unknown
}

// delivered judges a MESSAGE against the SENDs.
func (m *Monitor) delivered(c *Conn, sub *subscription, f frame, body uint64) {
	d := delivery{frame: f, on: c, sub: sub, msg: m.messageOf(sub, f, body)}
	d.judgeEndedSubscription()
	if d.msg == nil {
		m.deliveredUnknown(d, body)
		return
	}
	d.copy = d.msg.countCopy(sub)
	c.breaks(passesBodies, false)
	m.suspectDoomed(d)
	m.clearSuspicions(d)
	if !d.msg.certain() || m.sendingUnfinished() {
		return
	}
	m.judgeRouting(d)
	c.awaitAck(d)
	if m.judgeReturn(d) {
		return
	}
	if (m.complete() || m.vouches(d)) && !sub.acked && !sub.reused && sub.id != "" && c.breaks(deliversOnce, d.copy > d.msg.count) {
		c.reportFrame(deliversOnce, Twice, d.msg.sends[0].frame, f)
	}
	if m.complete() && sub.acked && !sub.reused && !c.turnedDown && d.copy > d.msg.count {
		c.unexplained(f, "a message came again to a subscriber that had not turned it down")
	}
	m.judgeHeaders(d) // first, since an intact copy clears what was suspected of the one before
	m.judgeTransaction(d)
}

// deliveredDoubtfully takes a MESSAGE that cannot be judged against its SEND, but may be the copy that a suspicion waits for.
func (m *Monitor) deliveredDoubtfully(c *Conn, f frame, body uint64) {
	if msg, ok := m.sends.get(m.hash(body, f.Get("destination"))); ok {
		d := delivery{frame: f, on: c, sub: &subscription{}, msg: msg}
		m.suspectDoomed(d)
		m.dropSuspicions(func(s *suspicion) bool { return s.msg == msg })
	}
}

func (d delivery) judgeEndedSubscription() {
	c, sub := d.on, d.sub
	if sub.unsubscribe.Frame == nil || sub.confirmed.Frame == nil {
		return
	}
	r, symptom := endsSubscriptions, InFlight
	if c.m.sentAfter(d.msg, sub.confirmed.At) {
		r, symptom = stopsSubscribers, Unsubscribed
	}
	if c.breaks(r, true) {
		c.reportFrame(r, symptom, sub.unsubscribe, sub.confirmed, d.frame)
	}
}

// sentAfter reports whether a message is known to have had no SEND until some time.
func (m *Monitor) sentAfter(msg *message, then time.Time) bool {
	return msg != nil && m.complete() && !slices.ContainsFunc(msg.sends, func(s *send) bool { return !s.At.After(then) })
}

// mayBeForEarlier reports whether a MESSAGE may have been on its way to an earlier subscription with the id of sub.
func (m *Monitor) mayBeForEarlier(sub *subscription, f frame, body uint64) bool {
	return sub.reused && (sub.othersEnded.IsZero() || !m.sentAfter(m.messageOf(sub, f, body), sub.othersEnded))
}

// suspectDoomed waits for the ERROR that makes the frame before a SEND a fatal one.
func (m *Monitor) suspectDoomed(d delivery) {
	s := d.msg.sends[0]
	if s.doomed && len(d.msg.sends) == 1 && (m.cfg.Complete || m.cfg.Cases) && d.on.breaks(stopsAtFatalError, true) {
		f := d.on.finding(stopsAtFatalError, afterError, m.describe(d.frame), s.frame, d.frame)
		f.Compared = true
		m.suspect(&suspicion{finding: f, holds: func() bool { return s.from.failure.Frame != nil }}, d.At)
	}
}

func (m *Monitor) judgeTransaction(d delivery) {
	var withheld *send
	for _, s := range d.msg.sends {
		switch {
		case s.tx == nil || !s.from.trusts(client):
			return
		case s.tx.end == "COMMIT":
			d.on.breaks(waitsForCommit, false)
			return
		}
		withheld = s
	}
	r, symptom := waitsForCommit, BeforeCommit
	switch withheld.tx.end {
	case "ABORT":
		symptom = AfterAbort
	case abandoned:
		if withheld.from.version == "1.0" {
			return
		}
		r, symptom = abortsOnLeaving, AfterLeaving
	}
	if sure := m.identity(d, withheld); sure > unknown && d.on.breaks(r, true) {
		m.accuse(d, sure, d.on.finding(r, symptom, m.describe(d.frame), withheld.frame, withheld.tx.by, d.frame))
	}
}

// Headers that servers read, rewrite or drop, and that are therefore no user's. Case does not matter to all servers.
var (
	serverHeaders = []string{
		"destination", "receipt", "transaction", "content-length", "content-type", "message-id", "subscription", "ack", "id", "redelivered",
		"persistent", "priority", "expires", "expiration", "timestamp", "reply-to", "type", "transformation", "destination-type", "durable",
		"auto-delete", "exclusive", "prefetch-count", "user-id", "cc", "bcc", "x-expires", "x-delay", "x-death", "x-delivery-count",
	}
	serverPrefixes = []string{"amq", "_amq", "__amq", "jms", "activemq.", "x-queue-", "x-message-ttl", "x-max-", "x-dead-letter-", "x-stream-", "x-opt-"}
)

// isUsers reports whether a server has to pass a header on to a subscriber of that version.
func (m *Monitor) isUsers(s *send, h codec.Header, version string) bool {
	if IsServerHeader(h.Name) || slices.Contains(m.cfg.Extensions, h.Name) {
		return false
	}
	// Which value of a repeated header counts is another law, and 1.1 has no way to write a CR.
	repeated := slices.ContainsFunc(s.Headers, func(o codec.Header) bool { return o.Name == h.Name && o.Value != h.Value })
	return !repeated && !(min(version, s.from.version) == "1.1" && strings.Contains(h.Name+h.Value, "\r"))
}

// missing returns the user headers of a SEND that a MESSAGE does not have as they were sent.
func (m *Monitor) missing(s *send, d delivery) (headers []codec.Header, compared int) {
	for _, h := range s.Headers {
		switch value, present := d.Lookup(h.Name); {
		case h.Name == "destination" || h.Name == "content-length" || h.Name == "content-type" || h.Name == "receipt":
		case present && value == h.Value:
			compared++
		case m.isUsers(s, h, d.on.version):
			headers = append(headers, h)
		}
	}
	return headers, compared
}

func (m *Monitor) judgeHeaders(d delivery) {
	var closest *send
	var differing []codec.Header
	// 1.0 does not ask that user headers are passed on.
	if d.on.version == "1.0" || slices.ContainsFunc(d.msg.sends, func(s *send) bool { return s.from.version == "1.0" }) {
		return
	}
	// The finding is then that the MESSAGE came at all, and another producer may have sent it.
	if !m.cfg.Cases && !slices.ContainsFunc(d.msg.sends, func(s *send) bool { return s.tx == nil || s.tx.end == "COMMIT" }) {
		return
	}
	for _, s := range d.msg.sends {
		if headers, compared := m.missing(s, d); len(headers) == 0 {
			m.arrivedIntact(d, compared > 0)
			return
		}
	}
	if !d.on.breaks(passesHeaders, true) {
		return
	}
	// Of several SENDs with this body, take the one whose headers the MESSAGE has most of, whole or altered; or else the latest.
	best := -1
	for _, s := range d.msg.sends {
		headers, fit := m.missing(s, d)
		for _, h := range headers {
			if recognisable(CompareHeader(h, d.Frame, d.on.version, s.Headers...)) {
				fit++
			}
		}
		if fit >= best {
			closest, differing, best = s, headers, fit
		}
	}
	m.reportHeader(d, closest, differing[0])
}

func (m *Monitor) arrivedIntact(d delivery, withHeaders bool) {
	m.dropSuspicions(func(s *suspicion) bool { return s.msg == d.msg && s.subscription == d.sub.serial })
	if withHeaders {
		d.on.breaks(passesHeaders, false)
	}
	if withHeaders && d.sub.acked {
		d.msg.intact = d.kept()
	}
}

func (m *Monitor) reportHeader(d delivery, s *send, h codec.Header) {
	symptom := CompareHeader(h, d.Frame, d.on.version, s.Headers...)
	first := d.msg.intact
	again := first.Frame != nil && d.msg.count == 1 && (d.Get("redelivered") == "true" || d.Get("message-id") == first.Get("message-id") || m.complete())
	// A subscription that was there beside the first gets a copy, and no redelivery.
	again = again && (d.copy > 1 || d.sub.At.After(first.At) || d.Get("redelivered") == "true")
	sure := m.identity(d, s)
	switch {
	case again:
		sure = likely
		if m.complete() || d.Get("message-id") == first.Get("message-id") {
			sure = proven
		}
		// It was right the first time, so this is another fault than one in all deliveries.
		symptom.Headline += " when it redelivers a message"
		symptom.When, symptom.Cause, symptom.ExplainedBy = "", "redelivery changes headers", ""
	case sure == proven:
		first = frame{}
	case recognisable(symptom):
		first, sure = frame{}, likely
	case symptom.Kind != conformance.SymptomMissing && !m.vouches(d):
		return // another producer's message may have the same body and its own time or id
	default:
		first = frame{}
	}
	if sure == unknown {
		return
	}
	sent := s.frame
	if symptom.Kind != conformance.SymptomMissing { // or else its value does not matter
		sent.about, first.about, d.about = h.Name, h.Name, h.Name
	}
	seen := "no such header in " + m.describe(d.frame)
	if value, present := d.Lookup(h.Name); present {
		seen = m.header(d.frame, codec.Header{Name: h.Name, Value: value})
	}
	f := d.on.finding(passesHeaders, symptom, seen, sent, first, d.frame)
	f.Expected, f.Header, f.Compared = m.header(sent, h), h.Name, again
	m.accuse(d, sure, f)
}

// recognisable reports whether a difference is one that a server makes of a text, and hardly one between two messages.
func recognisable(s conformance.Symptom) bool {
	switch s.Kind {
	case conformance.SymptomTrimmed, conformance.SymptomCutAtNUL, conformance.SymptomEscapedTwice, conformance.SymptomNotEscaped, conformance.SymptomRecoded:
		return true
	}
	return s.Headline == CutsAtColon
}

// maxForeign is after how many unknown messages a destination is taken to have other producers, and they are no longer compared.
const maxForeign = 16

// deliveredUnknown judges a MESSAGE whose body no SEND to its destination had.
func (m *Monitor) deliveredUnknown(d delivery, body uint64) {
	if use, known := m.bodies.get(body); known && m.cfg.AllProducers {
		// It was sent to another destination, or so long ago that only its body is remembered.
		if d.msg, _ = m.sends.get(use.latest); d.msg != nil {
			m.judgeRouting(d)
		}
		return
	}
	place := m.destination(d.sub.destination)
	place.foreign++
	if m.complete() && !m.sendingUnfinished() {
		d.on.unexplained(d.frame, "a message came that nobody had sent to its destination")
	}
	if place.foreign > maxForeign || m.bodies.has(body) || m.sendingUnfinished() {
		return
	}
	var closest *message
	var symptom conformance.Symptom
	sure := unknown
	for _, msg := range place.latest {
		s := msg.sends[0]
		delivered := slices.ContainsFunc(msg.copies, func(c copies) bool { return c.subscription == d.sub.serial && c.n >= msg.count })
		if delivered || !msg.certain() || !m.mustKeepBody(s, d) {
			continue
		}
		difference := Fault(conformance.SymptomChanged, Bodies, conformance.LosesData, "Changes "+Bodies)
		if len(s.Body) == s.size {
			difference = CompareBody(string(s.Body), string(d.Body))
		}
		if fit := m.bodyIdentity(d, s, difference); fit > sure {
			closest, symptom, sure = msg, difference, fit
		}
	}
	if closest == nil || !m.complete() && sure < likely || !d.on.breaks(passesBodies, true) {
		return
	}
	s := closest.sends[0]
	if m.complete() {
		sure = proven
	}
	place.foreign--
	d.msg, d.copy = closest, 0
	f := d.on.finding(passesBodies, symptom, m.body(d.frame), s.frame, d.frame)
	f.Expected = m.body(s.frame)
	m.accuse(d, min(sure, m.sureAtMost()), f)
}

// sendingUnfinished reports whether, in a complete view, a client is in the middle of a frame, which a server may have delivered.
func (m *Monitor) sendingUnfinished() bool {
	if !m.cfg.Complete {
		return false
	}
	for c := range m.conns {
		if c.sides[client].reader.Partial() {
			return true
		}
	}
	return false
}

// mustKeepBody reports whether a server has to deliver a body as it was sent.
func (m *Monitor) mustKeepBody(s *send, d delivery) bool {
	_, transformed := s.Lookup("transformation")
	_, converted := d.sub.Lookup("transformation")
	inOld := d.on.version == "1.0" || s.from.version == "1.0"
	return !transformed && !converted && !(inOld && (len(s.Body) < s.size || slices.Contains(s.Body, 0)))
}

// body shows the body of a frame, as far as it may be shown.
func (m *Monitor) body(f frame) string {
	if m.hidesBodies() || len(f.Body) < f.size {
		return fmt.Sprintf("a body of %d bytes", f.size)
	}
	return codec.Quoted(string(f.Body), 200)
}
