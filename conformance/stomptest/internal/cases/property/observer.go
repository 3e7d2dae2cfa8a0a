package property

import (
	"fmt"
	"math/bits"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// The target's code is out of sight, so coverage is that of the model: in which abstract state each step was taken, with which features,
// and how the target answered (Gulcan and others, "Model-Guided Fuzzing of Distributed Systems", OOPSLA 2025).

// An observer collects the points of coverage that a dialogue reaches.
type observer struct {
	points  []string
	answers []string          // to the step under way
	hits    map[[2]string]int // by event and subject
}

// A situation is one fact of the abstract state, as seen from a connection.
type situation struct {
	text     string
	possible func(abilities) bool
	holds    func(v view) bool
}

// A view counts what the book says of a connection.
type view struct {
	subscriptions, unsettled, stagedSends, stagedAcks, transactions int
	rivals, backlog, departed, redelivered, messages                int
}

func anywhere(abilities) bool   { return true }
func withAcks(a abilities) bool { return a.acks && (!a.reorders || a.individual) }
func withTxs(a abilities) bool  { return a.txs }
func withBoth(a abilities) bool { return withAcks(a) && a.txs }

var situations = []situation{
	{"its connection has several subscriptions", anywhere, func(v view) bool { return v.subscriptions > 1 }},
	{"its connection holds an unacknowledged message", withAcks, func(v view) bool { return v.unsettled > 0 }},
	{"its connection holds over 10 unacknowledged messages", withAcks, func(v view) bool { return v.unsettled > 10 }},
	{"a SEND of its connection waits for COMMIT", withTxs, func(v view) bool { return v.stagedSends > 0 }},
	{"over 100 SENDs of its connection wait for COMMIT", withTxs, func(v view) bool { return v.stagedSends > 100 }},
	{"an ACK of its connection waits for COMMIT", withBoth, func(v view) bool { return v.stagedAcks > 0 }},
	{"its connection has two open transactions", withTxs, func(v view) bool { return v.transactions > 1 }},
	{"two connections subscribe to one destination", anywhere, func(v view) bool { return v.rivals > 0 }},
	{"a message that was sent has not come", anywhere, func(v view) bool { return v.backlog > 0 }},
	{"a subscriber has left", anywhere, func(v view) bool { return v.departed > 0 }},
	{"a message has come again", withAcks, func(v view) bool { return v.redelivered > 0 }},
	{"over 100 messages were sent", anywhere, func(v view) bool { return v.messages > 100 }},
}

func (d *dialogue) view(conn int) (v view) {
	b := d.judge.book
	own := b.session(conn)
	subscribed := map[string]*pageSession{}
	for _, s := range b.sessions {
		for _, sub := range s.subs {
			if s.gone || sub.closing {
				v.departed++
				continue
			}
			v.subscriptions += one(s == own)
			v.rivals += one(subscribed[sub.dest] != nil && subscribed[sub.dest] != s)
			subscribed[sub.dest] = s
		}
	}
	for key, p := range b.posts {
		v.stagedSends += one(p.session == own && p.fate == postStaged)
		v.backlog += one(p.fate != postStaged && p.fate < postAborted && b.deliveries(key) == 0)
		v.redelivered += one(b.deliveries(key) > 1 && !b.isTopic(p.dest))
	}
	for _, h := range b.hands {
		v.unsettled += one(h.session == own && h.sub.mode != "auto" && h.state == handWaiting)
		v.stagedAcks += one(h.session == own && h.state == handStaged)
	}
	for s := range d.names {
		v.transactions += one(s.op == opBegin && s.conn == conn)
	}
	v.messages = len(b.posts)
	return v
}

func one(holds bool) int {
	if holds {
		return 1
	}
	return 0
}

// stepName says what a move does, without the numbers of what it does it to.
func stepName(m move) string {
	name := m.command()
	switch {
	case m.Op == opDrop:
		return map[string]string{"": "a reset", byClosing: "a close", byCutting: "a close inside a frame", byRefusal: "a refusal"}[m.Leaves]
	case m.Op == opLeave:
		return "visitors leave " + m.Leaves
	case m.Op == opVisit:
		return "a visit"
	case m.hasDestination() && m.Dest == topicDest:
		name += " to a topic"
	case m.hasDestination():
		name += " to a queue"
	}
	if m.Op == opSubscribe {
		name += " in " + m.Mode + " mode"
	}
	if m.inTransaction() {
		name += " in a transaction"
	}
	return name
}

func goal(step string, s situation) string { return step + " while " + s.text }

// step notes the state before a move, and returns what notes the answers after it.
func (o *observer) step(d *dialogue, m move) (done func()) {
	name := stepName(m)
	// Under go test -fuzz, the coverage of the broker's code guides instead.
	if name == "" || d.peers[m.Conn] == nil || d.s.Input() != nil {
		return func() {}
	}
	v, state := d.view(m.Conn), 0
	var facts []situation
	for i, s := range situations {
		if s.holds(v) {
			state, facts = state|1<<i, append(facts, s)
		}
	}
	o.answers = nil
	return func() {
		slices.Sort(o.answers)
		o.points = append(o.points, fmt.Sprint(d.version, name, slices.Compact(o.answers)), fmt.Sprint(name, state))
		for _, s := range facts {
			o.points = append(o.points, goal(name, s))
		}
		for _, feature := range featuresOf(m) {
			o.points = append(o.points, d.version+feature, name+feature)
			for _, s := range facts {
				o.points = append(o.points, feature+s.text)
			}
		}
	}
}

func (o *observer) answered(f *wire.Frame) {
	o.answers = append(o.answers, f.Command+f.Get("redelivered"))
}

// featuresOf names how a move differs from the plainest of its kind. Counts and sizes go by their number of digits in base 4.
func featuresOf(m move) (names []string) {
	for _, f := range plainFeatures {
		if f.in([]move{m}) && !f.inStepName {
			names = append(names, f.Family)
		}
	}
	for what, n := range map[string]int{"count": m.More, "size": m.Size, "headers": len(m.Headers)} {
		if n > 0 {
			names = append(names, fmt.Sprint(what, bits.Len(uint(n))/2))
		}
	}
	for _, field := range textFields {
		for _, text := range field.of(&m) {
			for _, trait := range field.traits(*text) {
				names = append(names, trait.When)
			}
		}
	}
	return names
}

// goals returns each step in each situation, as far as the target has both.
func (a abilities) goals() (all []string) {
	s := newScene(a)
	var steps []move
	for dest := range propertyDests {
		for _, mode := range []string{"auto", "client", "client-individual"} {
			if s.modeKnown(mode) && (dest != topicDest || a.topics) {
				steps = append(steps, move{Op: opSubscribe, Dest: dest, Mode: mode}, move{Op: opSend, Dest: dest}, move{Op: opSend, Dest: dest, Tx: one(a.txs)})
			}
		}
	}
	for op, has := range map[string]bool{opAck: withAcks(a), opNack: withAcks(a) && a.nack, opBegin: a.txs, opCommit: a.txs, opAbort: a.txs, opUnsubscribe: true, opDisconnect: true, opDrop: true} {
		if has {
			steps = append(steps, move{Op: op}, move{Op: op, Tx: one(a.txs)})
		}
	}
	for _, m := range steps {
		for _, s := range situations {
			if s.possible(a) {
				all = append(all, goal(stepName(m), s))
			}
		}
	}
	return all
}
