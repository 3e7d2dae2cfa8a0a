package property

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
)

// A feature is something that a session may have and a failure may need. The same features name a finding, keep later sessions clear of
// it, and count as coverage.
type feature struct {
	triage.Need
	in     func([]move) bool
	remove func([]move) []move
	// weak says that it is worth naming only if nothing more telling is.
	weak bool
	// inStepName says that it is in which frames are sent, and not in how they are written.
	inStepName bool
}

func (f feature) Without(moves []move) ([]move, bool) { return f.remove(moves), f.in(moves) }

func (f feature) Needs() []triage.Need { return []triage.Need{f.Need} }

// ofMoves returns the feature that any move has which remove changes.
func ofMoves(when, family string, laws []string, remove func(*move)) feature {
	f := feature{Need: triage.Need{When: when, Family: family}}
	for _, law := range laws {
		f.Laws = append(f.Laws, "STOMP-"+law)
	}
	f.remove = func(moves []move) []move { return changed(moves, remove) }
	f.in = func(moves []move) bool { return !sameMoves(moves, f.remove(moves)) }
	return f
}

func ofSteps(when, family string, laws []string, remove func(*move)) feature {
	f := ofMoves(when, family, laws, remove)
	f.inStepName = true
	return f
}

func weak(f feature) feature {
	f.weak = true
	return f
}

// grouping makes one defect of all failures that need the feature.
func grouping(f feature) feature {
	f.Character = true
	return f
}

// instead returns the edit that puts another op in the place of one. The empty one drops the move.
func instead(op, other string) func(*move) {
	return func(m *move) {
		if m.Op == op {
			*m = move{Op: other, Conn: m.Conn, Tx: m.Tx, Pick: m.Pick, More: m.More, Awaits: m.Awaits}
		}
	}
}

func insteadOfMode(mode, other string) func(*move) {
	return func(m *move) {
		if m.Mode == mode {
			m.Mode = other
		}
	}
}

func insteadOfLeaving(how, other string) func(*move) {
	return func(m *move) {
		if (m.Op == opDrop || m.Op == opLeave) && m.Leaves == how {
			m.Leaves = other
		}
	}
}

func both(first, second func(*move)) func(*move) {
	return func(m *move) {
		first(m)
		second(m)
	}
}

var ackLaws = []string{"SUBSCRIBE-005", "SUBSCRIBE-006", "SUBSCRIBE-007", "SUBSCRIBE-011", "ACK"}

// insisting is left out of a headline about a missing RECEIPT, which implies that one was asked for.
var insisting = ofSteps("a frame asks for a receipt", "RECEIPT", []string{"RECEIPT"}, func(m *move) { m.Insists = false })

var overflowing = grouping(ofSteps("another subscriber stops reading", "overflow", nil, insteadOfLeaving(byOverflow, beforeFlood)))

// plainFeatures are those without a number or a text. Shrinking takes them out in this order, and a headline names them in it.
var plainFeatures = slices.Concat(framingFeatures(), []feature{
	insisting,
	ofMoves("SUBSCRIBE has no ack header", "no ack", []string{"SUBSCRIBE-004"}, func(m *move) { m.DefaultMode = false }),
	ofMoves("UNSUBSCRIBE follows SUBSCRIBE at once", "churn", []string{"UNSUBSCRIBE"}, func(m *move) { m.Churn = 0 }),
	ofSteps("UNSUBSCRIBE asks for no receipt", "unconfirmed", []string{"UNSUBSCRIBE"}, func(m *move) { m.Unconfirmed = false }),
	ofMoves("the name of one destination begins with that of another", "nested", nil, func(m *move) { m.Nested = false }),
	ofMoves("a receipt id is used again", "same receipt", []string{"RECEIPT"}, func(m *move) { m.SameReceipt = false }),
	ofMoves("a header is repeated", "repeated header", []string{"HDR-009"}, func(m *move) { m.Repeats = false }),
	ofMoves("the body is empty", "empty body", []string{"SEND-004"}, func(m *move) { m.Empty = false }),
	ofMoves("a SEND has no content-length", "no content-length", []string{"BODY"}, func(m *move) { m.Uncounted = false }),
	ofMoves("a frame has a content-type header", "content-type", []string{"HDR-014"}, func(m *move) { m.Typed, m.Type = false, "" }),
	weak(ofMoves("a frame has a user header", "user header", []string{"SEND-003"}, func(m *move) { m.Tagged, m.Headers = false, nil })),
	ofSteps("UNSUBSCRIBE names the destination", "by destination", []string{"UNSUBSCRIBE"}, func(m *move) { m.ByDestination = false }),
	overflowing,
	grouping(ofSteps("another subscriber misses its heart-beats", "silence", []string{"HEARTBEAT"}, insteadOfLeaving(bySilence, byClosing))),
	grouping(ofSteps("another client is refused with ERROR", "refusal", nil, insteadOfLeaving(byRefusal, byClosing))),
	ofSteps("a NACK is sent", "NACK", []string{"NACK"}, instead(opNack, opAck)),
	ofSteps("a transaction is aborted", "ABORT", []string{"TX"}, instead(opAbort, "")),
	ofSteps("it is in a transaction", "transaction", []string{"TX"}, func(m *move) {
		if m.Op == opBegin || m.Op == opCommit || m.Op == opAbort {
			m.Op = ""
		}
		m.Tx = 0
	}),
	ofSteps("a subscription is ended", "UNSUBSCRIBE", []string{"UNSUBSCRIBE"}, both(instead(opUnsubscribe, ""), insteadOfLeaving(byUnsubscribing, byClosing))),
	ofSteps("a connection ends inside a frame", "cut", []string{"FRAME-001"}, insteadOfLeaving(byCutting, byClosing)),
	ofSteps("a client sends DISCONNECT", "DISCONNECT", []string{"DISCONNECT"}, both(instead(opDisconnect, opDrop), insteadOfLeaving(byDisconnecting, ""))),
	ofSteps("a client's connection is reset", "reset", []string{"DISCONNECT"}, insteadOfLeaving("", byClosing)),
	ofSteps("a client's connection ends", "leaving", []string{"DISCONNECT", "TX-005"}, both(instead(opDrop, ""), instead(opLeave, ""))),
	ofSteps("an ACK is sent", "ACK", ackLaws, instead(opAck, "")),
	ofSteps("the ack mode is client-individual", "ack mode", ackLaws, insteadOfMode("client-individual", "client")),
	weak(ofSteps("the ack mode is not auto", "not auto", ackLaws, func(m *move) {
		if m.Op == opSubscribe {
			m.Mode = "auto"
		}
	})),
	ofSteps("the destination is a topic", "topic", nil, func(m *move) { m.Dest %= topicDest }),
	weak(ofMoves("a frame follows another without waiting for a receipt", "no receipt", nil, func(m *move) { m.Bare = false })),
	weak(ofSteps("two destinations are in use", "two queues", nil, func(m *move) {
		if m.Dest != topicDest {
			m.Dest = 0
		}
	})),
})

func framingFeatures() (all []feature) {
	for _, name := range slices.Sorted(maps.Keys(framings)) {
		f := ofMoves(framings[name].when, framings[name].family, nil, func(m *move) {
			if m.Framing == name {
				m.Framing, m.Cut = "", 0
			}
		})
		f.Laws, f.Character = []string{framings[name].law}, true
		all = append(all, f)
	}
	return all
}

// implied are the families that go without saying where another is named.
var implied = map[string][]string{
	"media type": {"content-type"}, "unconfirmed": {"UNSUBSCRIBE"}, "overflow": {"leaving"}, "silence": {"leaving"}, "refusal": {"leaving"},
	"ABORT": {"transaction"}, "NACK": {"ACK", "not auto"}, "ACK": {"not auto"}, "ack mode": {"not auto"}, "by destination": {"UNSUBSCRIBE"}, "cut": {"leaving"}, "reset": {"leaving"},
}

// A quantity is a number of a session that a failure may need some of.
type quantity struct {
	when, family string // when takes the number
	of           func(*move) *int
	counts       func(move) bool // nil: the largest number matters, and not how many such moves there are
}

func repeats(op ...string) quantity {
	counts := func(m move) bool { return slices.Contains(op, m.Op) }
	return quantity{counts: counts, of: func(m *move) *int {
		if counts(*m) {
			return &m.More
		}
		return new(int)
	}}
}

func (q quantity) named(when, family string) quantity {
	q.when, q.family = when, family
	return q
}

var quantities = []quantity{
	{when: "the body has %d bytes or more", family: "size of body", of: func(m *move) *int { return &m.Size }},
	repeats(opSend).named("%d messages are sent", "several messages"),
	repeats(opSubscribe).named("%d subscriptions are made", "several subscriptions"),
	repeats(opVisit).named("%d other connections subscribe", "several visitors"),
	repeats(opBegin).named("%d transactions are begun", "several transactions"),
	repeats(opAck, opNack).named("%d messages are acknowledged", "several ACKs"),
}

func (q quantity) in(moves []move) (n int) {
	for _, m := range moves {
		switch {
		case q.counts == nil:
			n = max(n, *q.of(&m))
		case q.counts(m):
			n += *q.of(&m) + 1
		}
	}
	return n
}

// few is how many moves of a kind any session has, so that needing them tells little.
const few = 3

// atLeast returns the feature of having that much.
func (q quantity) atLeast(n int) feature {
	return feature{
		Need: triage.Need{When: fmt.Sprintf(q.when, n), Family: q.family}, weak: n <= few,
		in: func(moves []move) bool { return q.in(moves) >= n },
		remove: func(moves []move) []move {
			left := n - 1
			if n > 2*endFrames {
				left = n / 2 // the end of a session adds subscriptions and messages of its own
			}
			return changed(moves, func(m *move) {
				switch number := q.of(m); {
				case q.counts == nil:
					// A limit may be on the whole frame, whose ids differ in length from one play to the next.
					*number = min(*number, n/2)
				case !q.counts(*m):
				case left == 0:
					m.Op = ""
				default:
					*number = min(*number, left-1)
					left -= *number + 1
				}
			})
		},
	}
}

func manyHeaders(n int) feature {
	return ofMoves(fmt.Sprintf("a frame has %d user headers or more", n), "size of header list", []string{"LIMIT"}, func(m *move) {
		m.Headers = m.Headers[:min(len(m.Headers), n-1)]
	})
}

// typedAs returns the feature of having a media type, with any parameters.
func typedAs(contentType string) feature {
	media, _, _ := strings.Cut(contentType, ";")
	return ofMoves("the content-type is "+media, "media type", nil, func(m *move) {
		if strings.HasPrefix(m.Type, media) {
			m.Type = ""
		}
	})
}

// A textField is a place of a move that holds a text.
type textField struct {
	grammar.Part
	of func(*move) []*vary.Text
	// plain is the text that has no feature.
	plain vary.Text
}

func nameOf(op string) func(*move) []*vary.Text {
	return func(m *move) []*vary.Text {
		if m.Op != op {
			return nil
		}
		return []*vary.Text{&m.Name}
	}
}

func eachHeader(part func(*header) *vary.Text) func(*move) []*vary.Text {
	return func(m *move) (texts []*vary.Text) {
		for i := range m.Headers {
			texts = append(texts, part(&m.Headers[i]))
		}
		return texts
	}
}

var textFields = []textField{
	{grammar.SubscriptionID, nameOf(opSubscribe), ""},
	{grammar.TransactionID, nameOf(opBegin), ""},
	{grammar.ReceiptID, func(m *move) []*vary.Text { return []*vary.Text{&m.Receipt} }, ""},
	{grammar.Destination, func(m *move) []*vary.Text { return []*vary.Text{&m.Suffix} }, ""},
	{grammar.HeaderName, eachHeader(func(h *header) *vary.Text { return &h.Name }), ""},
	{grammar.HeaderValue, eachHeader(func(h *header) *vary.Text { return &h.Value }), "b"},
	{grammar.BodyText, func(m *move) []*vary.Text { return []*vary.Text{&m.Body} }, ""},
}

func (f textField) traits(text vary.Text) []grammar.Trait {
	if text == f.plain {
		return nil
	}
	return f.Traits(string(text))
}

// with returns the feature of having a text with a trait.
func (f textField) with(trait grammar.Trait) feature {
	out := ofMoves(trait.When, trait.Family, nil, func(m *move) {
		for _, text := range f.of(m) {
			if *text != f.plain && trait.In(string(*text)) {
				*text = f.plain
			}
		}
	})
	out.Need = trait.Need
	return out
}
