package recording

import (
	"bytes"
	"cmp"
	"hash/maphash"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A body is what is kept of one.
type body struct {
	hash uint64
	size int
	// mark is a character of the body's class, since brokers treat text and binary bodies differently. It is empty for ASCII.
	mark string
	text string // only with --bodies
}

// maxKeptBody is the size of the largest body that --bodies writes out.
const maxKeptBody = 16 << 10

func (r *Recorder) bodyOf(data []byte, hash uint64) body {
	b := body{hash: hash, size: len(data)}
	switch {
	case bytes.IndexByte(data, 0) >= 0:
		b.mark = "\x00"
	case isASCII(data):
	case utf8.Valid(data):
		b.mark = "é"
	default:
		b.mark = "\xff"
	}
	if r.bodies && b.size <= maxKeptBody {
		b.text = string(data)
	}
	return b
}

func isASCII(data []byte) bool {
	var all byte
	for _, c := range data {
		all |= c
	}
	return all < utf8.RuneSelf
}

// A chain links the messages that have one body, oldest first.
type chain struct{ undelivered, first, last *message }

func (r *Recorder) add(m *message) {
	m.deliveries = m.single[:0]
	r.messages = append(r.messages, m)
	r.load += m.weight()
	r.index(m)
}

func (r *Recorder) index(m *message) {
	c := r.byBody[m.body.hash]
	if m.sameBody = nil; c.last != nil {
		c.last.sameBody, c.last.common, m.common = m, true, true
	}
	r.byBody[m.body.hash] = chain{cmp.Or(c.undelivered, m), cmp.Or(c.first, m), m}
}

func (t *tap) send(f *codec.Frame) {
	r := t.r
	m := &message{destination: r.destination(f.Get("destination")), transaction: t.transactionOf(f)}
	t.fill(&m.send, f)
	m.body = r.bodyOf(f.Body, maphash.Bytes(r.shapes.seed, f.Body))
	m.shape = r.shapes.of(f)
	if d := m.destination; !slices.ContainsFunc(d.live, func(s *subscription) bool { return s.outstanding == 0 }) {
		if d.backlog == nil {
			d.backlog = &backlog{}
		}
		m.backlog = d.backlog
	}
	if len(r.requests) > 0 {
		m.request = t.answer(f)
	}
	r.add(m)
}

// answer returns the request to which a SEND is the reply; nil if it is none.
func (t *tap) answer(f *codec.Frame) *delivery {
	r, address := t.r, f.Get("destination")
	open := r.requests[address]
	if open == nil {
		return nil
	}
	at := -1
	if id := f.Get("correlation-id"); id != "" {
		at = slices.IndexFunc(open, func(d *delivery) bool { return strings.Contains(d.head, id) })
	}
	if at < 0 {
		at = max(0, slices.IndexFunc(open, func(d *delivery) bool { return d.conn == t.connection }))
	}
	request := open[at]
	// The last one stays, since a request may get several replies.
	if len(open) > 1 {
		r.requests[address] = slices.Delete(open, at, at+1)
	}
	request.answered = true
	return request
}

func (r *Recorder) ask(d *delivery, replyTo string) {
	const mostOpen = 256
	open := slices.DeleteFunc(r.requests[replyTo], func(earlier *delivery) bool { return earlier.answered })
	r.requests[replyTo] = append(open[max(0, len(open)+1-mostOpen):], d)
}

func (t *tap) deliver(f *codec.Frame) {
	r, s := t.r, t.subscriptionOf(f)
	hash := maphash.Bytes(r.shapes.seed, f.Body)
	if s == nil || s.surplus || t.disconnect != nil {
		t.passBy(s, hash)
		return
	}
	if !s.served.happened() {
		s.served = moment{r.frames + 1, f.At}
	}
	m := r.match(s, f, hash)
	if m == nil {
		from := r.destination(f.Get("destination"))
		m = &message{send: event{moment: r.next(f.At)}, destination: from, body: r.bodyOf(f.Body, hash), shape: r.shapes.of(f)}
		if from.forgot || s.destination.forgot {
			m.partial, m.dropped, from.overlooked = true, true, true
			m.deliveries = m.single[:0]
		} else {
			r.add(m)
		}
	}
	d := &m.first
	if len(m.deliveries) > 0 {
		d = new(delivery)
	}
	*d = delivery{event: event{moment: r.next(f.At), conn: t.connection, head: f.Head}, message: m, subscription: s, again: m.returnsTo(s)}
	if len(m.deliveries) > 0 && !d.again {
		m.destination.fansOut = true
		m.destination.copies = m.destination.copies || m.wouldBeCopyOn(s)
	}
	const mostDeliveries = 40
	if len(m.deliveries) < mostDeliveries {
		m.deliveries = append(m.deliveries, d)
	} else {
		m.partial = true
	}
	s.latest, m.destination.backlog = m, nil
	if replyTo := f.Get("reply-to"); replyTo != "" {
		r.ask(d, replyTo)
	}
	if s.mode != "" {
		t.awaitSettlement(d, f)
	}
}

// passBy takes a MESSAGE that no step is written for, as one that has crossed a DISCONNECT. If that consumes it, it is left out.
func (t *tap) passBy(s *subscription, hash uint64) {
	isLate := s == nil || !s.surplus
	if isLate {
		t.r.leftOut[late]++
		t.forgets = true
	}
	if s != nil && isLate && s.mode != "" {
		return // it is not acknowledged any more, and so stays on the broker
	}
	if m := t.r.byBody[hash].nextUndelivered(); m != nil && !m.destination.isTopic() {
		m.partial, m.crossed = true, isLate
	}
}

// whyPartial returns the omission of a message that lacks some of its deliveries.
func (m *message) whyPartial() omission {
	if m.crossed {
		return raced
	}
	return repeatedMessage
}

func (t *tap) awaitSettlement(d *delivery, f *codec.Frame) {
	s := d.subscription
	s.outstanding++
	if s.mode == "client" {
		s.uncovered = append(s.uncovered, d)
	}
	// Some clients name the message-id where the version asks for the ack header.
	id, ack := f.Get("message-id"), f.Get("ack")
	t.unsettled[id] = d
	if ack != "" && ack != id {
		t.unsettled[ack] = d
	}
	t.r.load++
}

// subscriptionOf returns nil for a subscription that has ended.
func (t *tap) subscriptionOf(f *codec.Frame) *subscription {
	id, name := f.Get("subscription"), f.Get("destination")
	if s := t.subscriptions[id]; s != nil {
		return s
	}
	if s := t.subscriptions[name]; s != nil || !strings.HasPrefix(id, "/temp-") {
		return s
	}
	// RabbitMQ subscribes a client to the temporary queue that it names in reply-to.
	s := &subscription{event: event{moment: t.opened, conn: t.connection}, destination: t.r.destination(id)}
	t.subscriptions[s.destination.name], t.r.subscriptions = s, append(t.r.subscriptions, s)
	return s
}

// returnsTo reports whether a further delivery on s would be a redelivery, and no copy for another subscriber.
func (m *message) returnsTo(s *subscription) bool {
	return slices.ContainsFunc(m.deliveries, func(d *delivery) bool {
		earlier := d.subscription
		gaveUp := earlier.mode != "" && !d.settlement.takesEffect() && (d.settlement != nil || earlier.end().happened())
		isCopy := m.destination.isTopic() && earlier.destination == s.destination && earlier != s && s.number < d.number
		return earlier == s || gaveUp && !isCopy
	})
}

// wouldBeCopyOn reports whether another subscription to the message's own destination has consumed it, while s was there too.
func (m *message) wouldBeCopyOn(s *subscription) bool {
	first := m.first.subscription
	return s.destination == m.destination && first.destination == m.destination && m.deliveryOn(s) == nil && s.number < m.first.number &&
		!s.browses() && !first.browses()
}

// isConsumed reports whether the last delivery needed no ACK, or has got one.
func (m *message) isConsumed() bool {
	last := m.deliveries[len(m.deliveries)-1]
	return last.subscription.mode == "" || last.settlement.takesEffect()
}

func (c chain) nextUndelivered() *message {
	m := c.undelivered
	for m != nil && (len(m.deliveries) > 0 || m.partial) {
		m = m.sameBody
	}
	return m
}

// match returns the message that a MESSAGE delivers; nil if no watched client has sent it.
func (r *Recorder) match(s *subscription, f *codec.Frame, hash uint64) (best *message) {
	c := r.byBody[hash]
	redelivered := f.Get("redelivered") == "true"
	if c.first == c.last {
		m := c.first
		isPlain := m != nil && m.destination == s.destination && len(m.deliveries) == 0 && m.transaction == nil && !m.partial
		if isPlain || m != nil && m.likelihood(s, f, redelivered) > 0 {
			return m
		}
		return nil
	}
	c.undelivered = c.nextUndelivered()
	r.byBody[hash] = c
	// An application may send one body for hours, so only the likely stretches of its chain are searched.
	starts, stretch := []*message{c.undelivered, c.last}, 4
	if s.latest != nil && s.latest.body.hash == hash && !s.latest.dropped {
		starts = []*message{s.latest, c.undelivered, c.last}
	}
	most := 0
	for _, exhaustive := range []bool{false, true} {
		if exhaustive {
			starts, stretch = []*message{c.first}, 4*window
		}
		for _, m := range starts {
			for n := 0; m != nil && n < stretch; m, n = m.sameBody, n+1 {
				if score := m.likelihood(s, f, redelivered); score > most || score == most && score > 0 && m.isLikelier(best, s) {
					best, most = m, score
				}
			}
		}
		if best != nil && most&s.goodFit(best) == s.goodFit(best) {
			break
		}
	}
	return best
}

// isLikelier decides between two messages that fit alike. A queue delivers the oldest, and a topic at most the newest of those that were
// sent before the subscription.
func (m *message) isLikelier(other *message, s *subscription) bool {
	if m.destination.isTopic() && m.send.number < s.number {
		return m.send.number > other.send.number
	}
	return m.send.number < other.send.number
}

// The parts of a likelihood, the weightiest last.
const (
	possible = 1 << iota
	sentMeanwhile
	sameDestination
	sameState
	sameHeaders
)

// goodFit returns the parts of a likelihood with which no other message can be much likelier than m.
func (s *subscription) goodFit(m *message) int {
	parts := sameState | sameHeaders
	if s.latest == nil || s.latest.destination == s.destination {
		parts |= sameDestination
	}
	if !m.destination.isQueue() {
		parts |= sentMeanwhile
	}
	return parts
}

// likelihood says how well a MESSAGE with the body of m fits it; 0: it is another message.
func (m *message) likelihood(s *subscription, f *codec.Frame, redelivered bool) int {
	score := possible
	switch delivered := len(m.deliveries) > 0; {
	case m.transaction != nil && !m.transaction.commits, m.partial && !delivered:
		return 0
	case (m.fromOutside() || m.common && s.plain) && m.destination.isTopic() && m.send.number < s.number && !redelivered:
		return 0
	case !delivered && !redelivered, delivered && redelivered && m.returnsTo(s) && !m.isConsumed():
		score |= sameState
	case delivered && !m.mayComeAgain(s, f):
		// A broker may copy the messages of any name. Each other message with this body is likelier, and so is an unwatched producer's next.
		if redelivered || m.fromOutside() || m.destination.forgot || !m.wouldBeCopyOn(s) || !m.hasUserHeadersIn(f) {
			return 0
		}
		return score | sameDestination
	case delivered && !redelivered && !m.returnsTo(s):
		score |= sameState
	}
	if m.destination == s.destination {
		score |= sameDestination
	}
	if m.send.number > s.number {
		score |= sentMeanwhile
	}
	if m.hasUserHeadersIn(f) {
		score |= sameHeaders
	}
	// One body may be sent to several destinations, or by several producers of which only one is watched.
	if score&sameDestination == 0 && (score&sameHeaders == 0 || !m.mayBeRoutedTo(s, f)) {
		return 0
	}
	return score
}

// mayBeRoutedTo reports whether a subscription to another destination can have got this very message: the MESSAGE names where it was
// sent, or nobody else has had its body and its own destination has not kept it.
func (m *message) mayBeRoutedTo(s *subscription, f *codec.Frame) bool {
	_, name, _ := ownPart(m.destination.name)
	if m.request != nil || strings.Contains(name, ",") || strings.Contains(f.Head, name) || strings.Contains(s.destination.name, name) {
		return true
	}
	if len(m.deliveries) > 0 {
		return !m.common && m.returnsTo(s)
	}
	return !m.common && len(m.destination.live) == 0
}

// mayComeAgain reports whether a message that was delivered can be the one of a MESSAGE without a flag.
func (m *message) mayComeAgain(s *subscription, f *codec.Frame) bool {
	last := m.deliveries[len(m.deliveries)-1]
	switch id := f.Get("message-id"); {
	case id != "" && last.frame().Get("message-id") == id:
		return true
	case slices.ContainsFunc(m.deliveries, func(d *delivery) bool { return d.subscription == s }):
		return s.mode != "" && last.settlement != nil && !last.settlement.takesEffect()
	}
	return m.returnsTo(s) || !m.destination.isQueue() || last.subscription.destination != s.destination || last.subscription.browses()
}

// hasUserHeadersIn reports whether a MESSAGE has the headers that a broker has to pass on.
func (m *message) hasUserHeadersIn(f *codec.Frame) bool {
	head := m.send.head
	if m.fromOutside() {
		head = m.first.head
	}
	_, lines, _ := strings.Cut(head, "\n")
	for line := range strings.SplitSeq(lines, "\n") {
		name, value, _ := strings.Cut(strings.TrimSuffix(line, "\r"), ":")
		// A value with an escape would have to be decoded, and the others mostly tell.
		passedOn := !isOption(name) || name == "reply-to" && !strings.HasPrefix(value, "/temp-")
		if f.Get(name) != value && !strings.Contains(line, `\`) && passedOn {
			return false
		}
	}
	return true
}
