package scripted

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func (x *player) expect(p *conn, st *scenario.Step) {
	onlyClose := len(st.Outcomes) == 1 && st.Outcomes[0].Event == scenario.Closes
	if onlyClose && st.Quantity == scenario.Next && st.Rule.Level == scenario.Binding && !x.ofUser && !x.isGiven() {
		p.End(st.Rule.Law, st.Rule.Reason)
		return
	}
	x.Step()
	switch {
	case st.Quantity == scenario.No && (asksAnswer(st) || onlyClose && p.raw != ""):
		x.forbidAnswer(p, st)
	case st.Quantity == scenario.No:
		x.forbid(p, st, 0)
	case st.Quantity == scenario.AtMost:
		x.forbid(p, st, st.Count-len(x.matching(st, p.taken)))
	case st.Quantity == scenario.AtLeast:
		for len(x.matching(st, p.taken)) < st.Count {
			x.judge(p, st, x.await(p, st))
		}
		x.captures[st.Capture] = &capture{Frame: x.matching(st, p.taken)[st.Count-1], on: p}
	case hasEvent(st, scenario.Beats):
		x.judge(p, st, x.awaitBeats(p))
	case asksAnswer(st):
		x.judge(p, st, x.answer(p))
	default:
		x.judge(p, st, x.await(p, st))
	}
}

func (x *player) matching(st *scenario.Step, frames []*wire.Frame) []*wire.Frame {
	match := x.anyOf(st)
	return slices.DeleteFunc(slices.Clone(frames), func(f *wire.Frame) bool { return !match(f) })
}

// answer returns what the broker has made of the last write.
func (x *player) answer(p *conn) wire.Reply {
	if p.answer == nil {
		p.answer, p.unsynced = new(p.Barrier()), nil
	}
	return *p.answer
}

// await returns the first thing to happen that a step has to judge.
func (x *player) await(p *conn, st *scenario.Step) wire.Reply {
	if p.answer != nil && p.answer.Error != nil && !slices.Contains(p.taken, p.answer.Error) {
		return *p.answer // it was read when the write was ordered
	}
	mayStayAway := hasEvent(st, scenario.Nothing, scenario.Anything) || st.Rule.Level == scenario.Choice
	window := x.window(st, mayStayAway)
	if mayStayAway {
		x.syncAllBut(p)
		window = idleFor(p, st, window)
	}
	r := p.Await(x.anyOf(st), window)
	// A broker says ERROR before it closes.
	if r.Error != nil && x.outcomeOf(st, r) == nil && hasEvent(st, scenario.Closes) {
		p.take(r.Error)
		r = p.Await(x.anyOf(st), window)
	}
	if r.Timed && mayStayAway {
		x.Watched(window)
	}
	return r
}

// idleFor waits for a step that is only about a close, and returns what is left of the window. A wait for frames would write markers,
// and the connection would no longer be idle.
func idleFor(p *conn, st *scenario.Step, window time.Duration) time.Duration {
	if !hasEvent(st, scenario.Closes) || slices.ContainsFunc(st.Outcomes, func(o scenario.Outcome) bool { return o.Event == "" }) {
		return window
	}
	p.Ends(window)
	return 0
}

func (x *player) window(st *scenario.Step, mayStayAway bool) time.Duration {
	stated := x.duration(st.Time)
	switch {
	case mayStayAway && stated > 0 && x.observer != nil:
		return stated + x.Known.RedeliveryDelay
	case mayStayAway && stated > 0:
		return stated
	case len(st.Outcomes) == 1 && st.Outcomes[0].Event == scenario.Nothing:
		return x.Timing().Quiet
	case mayStayAway && x.observer != nil:
		return x.Patience()/2 + 2*x.Known.RedeliveryDelay // a second play has to see the same silence
	case len(st.Outcomes) == 1 && st.Outcomes[0].Event == scenario.Closes:
		return stated + x.Timing().Close // a longer wait would meet the broker's idle timeout
	case !x.ofUser && x.sender != nil && x.sender.raw != "" && x.sender.answer.Frame == nil:
		return x.Timing().Quiet
	}
	// A stated time is no deadline, since a slow machine would miss it.
	return stated + x.Patience()
}

func (x *player) judge(p *conn, st *scenario.Step, r wire.Reply) {
	f := cmp.Or(r.Frame, r.Error)
	x.observer.sees(r)
	if f != nil && (!asksAnswer(st) || r.Error != nil) {
		x.took(p, f)
	}
	got := &capture{Frame: f, on: p}
	x.captures[st.Capture] = got
	outcome := x.outcomeOf(st, r)
	switch {
	case outcome != nil || st.Rule.Level == scenario.Choice:
		if x.ofUser && (r.Ended != conformance.Open || f != nil && f.Command == "ERROR") {
			p.TakeRefusal() // the user knows why, as with a destination that is forbidden
			p.unsynced, p.dismissed = nil, true
		}
		x.follow(st, cmp.Or(outcome, &scenario.Outcome{}), r)
	case r.Frame != nil && st.Outcomes[0].After > 0 && x.fits(st.Outcomes[0].Frame, f):
		x.report(p, conformance.Break{Seen: f.Command + " sooner than that"})
	case r.Frame != nil && st.Outcomes[0].Frame.Command == f.Command:
		x.differs(got, st)
	default:
		x.missed(p, st, r)
	}
}

func (x *player) took(p *conn, f *wire.Frame) {
	p.take(f)
	// A message that has arrived needs no receipt to show that it was dealt with.
	if s := x.sender; s != nil && s.unsynced != nil && !x.ofUser && s.unsynced.Command == "SEND" && f.Command == "MESSAGE" {
		s.unsynced = nil
	}
}

// follow records an outcome, and ends the scenario if that says so.
func (x *player) follow(st *scenario.Step, o *scenario.Outcome, r wire.Reply) {
	if x.observer != nil {
		x.observe(o)
		return
	}
	switch {
	case o.Name != "":
		x.record(o.Name)
	case st.Rule.Level != scenario.Choice || o.Then == scenario.Blocked || o.Then == scenario.Unsupported:
	case r.Frame != nil && r.Frame.Command == "MESSAGE":
		x.record("MESSAGE " + wire.Quoted(string(r.Frame.Body), shownValue))
	default:
		x.record(r.Kind())
		x.Note("answer", "%s", r)
	}
	if r.Timed && o.Then != "" && o.Then != scenario.End && x.ofUser {
		casecontext.PaceOf(x.Context()).Unanswered()
	}
	switch o.Then {
	case scenario.End:
		x.ended = true
	case scenario.Unsupported:
		x.Unsupported("%s", o.Why)
	case scenario.Blocked:
		x.Blocked(o.Why, "expected %s, seen %s", x.expected(), r)
	}
}

// record names a user's line, since diff would take equal outcomes of two steps for one.
func (x *player) record(outcome string) {
	if x.ofUser {
		outcome = fmt.Sprintf("line %d: %s", x.step().Line, outcome)
	}
	if x.law() != "" {
		x.Chose(x.law(), x.reason(), outcome)
	}
}

func (x *player) inspect(c *capture, st *scenario.Step) {
	x.Step()
	r := wire.Reply{Frame: c.Frame}
	if o := x.outcomeOf(st, r); o != nil || st.Rule.Level == scenario.Choice {
		x.follow(st, cmp.Or(o, &scenario.Outcome{}), r)
		return
	}
	x.differs(c, st)
}

// forbidAnswer says nothing more of raw bytes that were wrongly delivered. A reset may have swallowed an ERROR.
func (x *player) forbidAnswer(p *conn, st *scenario.Step) {
	r := x.answer(p)
	if x.outcomeOf(st, r) == nil || !x.ofUser && (p.relayed && r.Frame != nil || r.Ended != conformance.Open && r.Ended != conformance.EOF) {
		return
	}
	x.report(p, conformance.Break{Seen: x.seen(r), Symptom: x.showing(p, x.symptom(r), nil)})
}

// maxReported bounds the frames that one step reports.
const maxReported = 20

// forbid watches for more frames than are allowed. It leaves them in the inbox: what has come too early is not missing afterwards.
func (x *player) forbid(p *conn, st *scenario.Step, allowed int) {
	x.syncAllBut(nil)
	window, match := cmp.Or(x.duration(st.Time), x.Timing().Quiet), x.anyOf(st)
	if before := x.scenario.Steps[x.at-1]; before.Quantity == scenario.No && before.Of == st.Of && before.Rule.Certain && st.Time == (scenario.Duration{}) && !x.ofUser {
		window = 0 // that step has watched already
	}
	window = idleFor(p, st, window)
	var found []*wire.Frame
	for len(found) <= allowed || st.Rule.Certain && len(found) < maxReported && !x.ofUser {
		f := p.Watch(match, window)
		if f == nil {
			break
		}
		found = append(found, f)
	}
	p.Inbox = append(p.Inbox, found...)
	slices.SortStableFunc(p.Inbox, func(a, b *wire.Frame) int { return a.Number - b.Number })
	if allowed < 0 {
		x.report(p, conformance.Break{Seen: fmt.Sprint(st.Count-allowed, " have come")})
	}
	for _, f := range found[min(max(allowed, 0), len(found)):] {
		x.unexpected(p, f)
	}
	x.afterSilence(p, st)
}

// afterSilence looks for another reason why frames have stayed away.
func (x *player) afterSilence(p *conn, st *scenario.Step) {
	if ending, _ := p.Socket.Ending(); ending != conformance.Open && hasEvent(st, scenario.Closes) {
		x.report(p, conformance.Break{Seen: "connection " + ending.String()})
		return
	}
	if st.Outcomes[0].Frame.Command != "MESSAGE" {
		return
	}
	if x.ofUser && !p.unordered && !p.dismissed {
		if r := p.Await(wire.Is("ERROR"), 0); !r.Timed {
			p.Miss("", x.prerequisite("the session of "+p.Name+" goes on"), "an open connection", r)
		}
	}
	for _, sender := range x.conns {
		if sender.raw != "" && !sender.relayed && !x.ofUser {
			x.lib.Unrelayed(x.T, sender.raw)
		}
	}
}

// rawSenderOf returns the connection whose raw bytes have a message's body; nil if there is none.
func (x *player) rawSenderOf(f *wire.Frame) *conn {
	for _, p := range x.conns {
		if _, body, ok := strings.Cut(p.raw, "\n\n"); ok && len(body) > 1 && strings.Contains(string(f.Body), strings.TrimSuffix(body, "\x00")) {
			return p
		}
	}
	return nil
}
