package scripted

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A pattern is the MESSAGE of a step, with its body expanded once.
type pattern struct {
	body    *string
	headers scenario.Frame
}

func (r *replay) pattern(at int) *pattern {
	if r.patterns[at] == nil {
		p := &pattern{headers: r.scenario.Steps[at].Outcomes[0].Frame}
		if p.headers.Body != nil {
			p.body, p.headers.Body = new(r.text(p.headers.Body)), nil
		}
		r.patterns[at] = p
	}
	return r.patterns[at]
}

func (p *pattern) hasBodyOf(f *wire.Frame) bool {
	return f.Command == "MESSAGE" && (p.body == nil || *p.body == string(f.Body))
}

// expects reports whether the step at an index can take a frame. One that needs a capture which is still to come cannot.
func (r *replay) expects(at int, f *wire.Frame) bool {
	if slices.ContainsFunc(r.scenario.Steps[at].Uses(), func(name string) bool { return r.captures[name] == nil }) {
		return false
	}
	p := r.pattern(at)
	return p.hasBodyOf(f) && r.fits(p.headers, f)
}

// named returns the connections of a step that have been opened.
func (r *replay) named(st *scenario.Step) (all []*conn) {
	for _, name := range st.Conns() {
		if p := r.conn(name); p != nil {
			all = append(all, p)
		}
	}
	return all
}

// subscriptionOf returns nil for a subscription that the broker has made.
func (r *replay) subscriptionOf(p *conn, f *wire.Frame) *subscribed {
	all := r.session(p).subscriptions
	return cmp.Or(all[f.Get("subscription")], all[f.Get("destination")])
}

// claim gives the step at an index a frame that has come on one of the connections, and reports whether it has one.
func (r *replay) claim(at int, on []*conn, eligible func(*wire.Frame) bool) bool {
	// Among equal messages, that of a consumer which has left comes first, since no later step can take it.
	for _, hasLeft := range []bool{true, false} {
		for _, p := range on {
			if (p.left || p.closed) == hasLeft && slices.Contains(r.scenario.Steps[at].Conns(), p.Name) {
				r.claimOn(at, p, eligible)
			}
		}
	}
	return r.claimed[at] != nil
}

// claimOn gives the step at an index a frame that has come on p, unless the step has one.
func (r *replay) claimOn(at int, p *conn, eligible func(*wire.Frame) bool) {
	if r.claimed[at] != nil || !r.keepsGroup(at, p) {
		return
	}
	i := slices.IndexFunc(p.Inbox, func(f *wire.Frame) bool { return r.expects(at, f) && eligible(f) && !r.isTakenBack(p, f) })
	if i >= 0 {
		st := &r.scenario.Steps[at]
		c := &capture{Frame: p.Inbox[i], on: p, unordered: st.Quantity == scenario.Some}
		p.Inbox, r.claimed[at], r.captures[st.Capture] = slices.Delete(p.Inbox, i, i+1), c, c
		r.took(p, c.Frame)
	}
}

// keepsGroup reports whether the message of the step at an index may come on p: it goes with no other, or with one that came there, or the
// consumer of that one has left.
func (r *replay) keepsGroup(at int, p *conn) bool {
	with := r.scenario.Steps[at].With
	first := r.captures[with]
	if with == "" || first == nil || first.on == p || first.on.left || first.on.closed {
		return true
	}
	s := r.subscriptionOf(first.on, first.Frame)
	return s != nil && s.ended
}

// isTakenBack reports whether a consumer has left without settling a message, so that the broker delivers it again.
func (r *replay) isTakenBack(p *conn, f *wire.Frame) bool {
	s := r.subscriptionOf(p, f)
	return s.mode() != "" && (s.ended || p.left || p.closed)
}

// claimAhead gives the later steps their frames, as far as these have come on some connections.
func (r *replay) claimAhead(on []*conn, eligible func(*wire.Frame) bool) {
	for i := r.at + 1; i < len(r.scenario.Steps); i++ {
		if st := r.scenario.Steps[i]; st.AwaitsMessage() && r.claimed[i] == nil {
			r.claim(i, on, eligible)
		}
	}
}

func (r *replay) awaitMessage(st *scenario.Step) {
	r.Step()
	on, stalled := r.named(st), time.Now()
	come := func() bool {
		if r.claim(r.at, on, wire.AnyFrame) {
			return true
		}
		// The broker may be waiting for the ACK of a message that the recording settles later.
		if time.Since(stalled) > r.Timing().Quiet/3 && st.Outcomes[0].After == 0 {
			r.claimAhead(on, wire.AnyFrame)
			r.settleAhead(func(_ *scenario.Step, c *capture) bool { return slices.Contains(on, c.on) })
			stalled = time.Now()
		}
		return false
	}
	// The time begins anew if the broker has been given ACKs meanwhile.
	for ahead := len(r.done); !r.awaitOwed(r.longest()+r.duration(st.Time), on, come); ahead = len(r.done) {
		if len(r.done) == ahead {
			r.differ(on[0], st, r.whyMissing(st, on))
		}
	}
	c := r.claimed[r.at]
	s := r.subscriptionOf(c.on, c.Frame)
	// A message that has arrived needs no round trip to show that it was dealt with.
	for _, p := range r.conns {
		if f := p.unsynced; f != nil && f.Command == "SEND" && string(f.Body) == string(c.Body) && r.countSent(f) == 1 {
			p.unsynced = nil
		}
	}
	if s.mode() == "" {
		r.left.balance[c.Get("destination")]--
	}
	if after, sent := st.Outcomes[0].After, r.sendOf(c.Frame); after > 0 && sent != nil && c.At.Sub(sent.at) < after {
		r.differ(c.on, st, r.early(sent, c.At.Sub(sent.at)))
	}
	if s == nil {
		return
	}
	if s.got++; st.Quantity == scenario.Next {
		r.requireOrder(c, s, st)
	}
	if s.mode() != "" && c.on.Name != st.Of {
		r.settleUnasked(c, st)
	}
}

// requireOrder holds a message to being the next of its subscription, among those that have to come in order.
func (r *replay) requireOrder(c *capture, s *subscribed, st *scenario.Step) {
	if earlier := s.inOrder; earlier != nil && earlier.Number > c.Number {
		r.differ(c.on, st, r.overtaken(s, c.Frame, earlier))
	}
	s.inOrder = c.Frame
}

func (r *replay) isExpectedLater(p *conn, f *wire.Frame) bool {
	for i := r.at + 1; i < len(r.scenario.Steps); i++ {
		st := r.scenario.Steps[i]
		// What a consumer does not settle goes to another.
		if st.AwaitsMessage() && r.claimed[i] == nil && (slices.Contains(st.Conns(), p.Name) && r.keepsGroup(i, p) && r.expects(i, f) ||
			r.subscriptionOf(p, f).mode() != "" && r.pattern(i).hasBodyOf(f) && st.Quantity == scenario.Some) {
			return true
		}
	}
	return false
}

// sendOf returns the first SEND with the body of a MESSAGE; nil if there is none.
func (r *replay) sendOf(f *wire.Frame) *sentMessage {
	if i := slices.IndexFunc(r.sent, func(m *sentMessage) bool { return m.body == string(f.Body) }); i >= 0 {
		return r.sent[i]
	}
	return nil
}

// forbidMessages counts its time from the last frame that can bring a message, so that several consumers share one wait.
func (r *replay) forbidMessages(p *conn, st *scenario.Step) {
	r.Step()
	var found *wire.Frame
	passed := map[*wire.Frame]bool{}
	come := func() bool {
		for _, f := range p.Inbox {
			if !passed[f] && r.expects(r.at, f) && !r.isExpectedLater(p, f) {
				found = f
				return true
			}
			passed[f] = true
		}
		return false
	}
	window := cmp.Or(r.duration(st.Time), r.Timing().Quiet)
	r.syncOthers(nil)
	if !r.await(time.Until(r.lastWrite.Add(window)), come) {
		r.catchUp(p)
		r.await(0, come)
	}
	if found != nil {
		r.differ(p, st, r.extra(p, found))
	}
	r.Watched(window)
}
