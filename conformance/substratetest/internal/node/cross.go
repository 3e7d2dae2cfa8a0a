package node

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// winner is a peer id that sorts before the node's, so its open wins when both sides open the same name at once.
const winner = "alpha"

// nodeCrossCases test opens, closes and answers of the two sides that cross in transit.
func nodeCrossCases() []conformance.Case {
	var out []conformance.Case
	for _, how := range []string{"closed", "rejected", "accepted-and-closed", "killed"} {
		for _, answer := range []string{"accept", "reject"} {
			out = append(out, driver.Case("cross/glare-"+how+"-"+answer, "the open that won a glare is "+how+", and the own one gets its "+answer,
				suitedef.Laws("SUBSTRATE-OBJ-011", "SUBSTRATE-OBJ-006", "SUBSTRATE-ANSWER-007"), nil, func(t *driver.T) { losingOpenResumes(t, how, answer) }))
		}
	}
	return append(out,
		driver.Case("cross/close-and-open", "a close that crosses an open of this side changes nothing",
			suitedef.Laws("SUBSTRATE-OBJ-010"), nil, closeCrosses),
		driver.Case("cross/closes", "two closes that cross: both are acked, none is bounced", suitedef.Laws("SUBSTRATE-FINALITY-009"), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			own := n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close")
			f := o.Make("close", "")
			got := n.Gets(f)
			n.Acked("SUBSTRATE-FINALITY-009", "the close of the peer is acked", got, f)
			t.Equal("SUBSTRATE-FINALITY-009", "a close that crosses a local close has no effect besides its ack", 1, len(t.Outward(got)))
			got = n.Ack(own)
			t.Equal("SUBSTRATE-FINALITY-009", "the peer's ack settles the local close", 1, len(got.Of(driver.DidSettle)))
			if !t.Lacks(driver.Happenings) {
				t.Equal("SUBSTRATE-FINALITY-009", "simultaneous closes end the object only once", 1, len(n.All.Events("bridge/closed")))
			}
		}),
		driver.Case("cross/close-of-what-the-peer-opened", "an open of the peer is answered and not closed",
			suitedef.Laws("SUBSTRATE-OBJ-010", "SUBSTRATE-OBJ-012"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Object("session")
				d := n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
				_, refused := n.TryCall("close", o.Addr, driver.CallRequest{})
				if t.Check(refused != nil, "SUBSTRATE-OBJ-010", "close is refused", "not_live", "a call") {
					t.Equal("SUBSTRATE-OBJ-010", "the error has the code that the law requires", "not_live", refused.Code)
				}
				n.Sent("SUBSTRATE-OBJ-010", "an unanswered open of the peer can still be rejected", n.Answer("reject", d, driver.AnswerRequest{Code: "app_error"}), "reject")
			}),
		driver.Case("cross/answer-without-a-record", "an answer that somebody waits for settles a req of which there is no record",
			suitedef.Laws("SUBSTRATE-ANSWER-007", "SUBSTRATE-OBJ-012"), nil,
			func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Object("session")
				c := n.Req(o.Addr, "?")
				q := n.Sent("SUBSTRATE-OBJ-012", "a req on an idle name is sent", c.Did, "req")
				n.Ack(q)
				f := o.Answer("res", q, "!")
				got := n.Gets(f)
				n.Acked("SUBSTRATE-ANSWER-007", "the answer is acked", got, f)
				s := c.Settled(got)
				t.Check(s != nil && s.Verb == "res" && string(s.Body) == "!", "SUBSTRATE-ANSWER-007", "the answer settles the req although the object has no record",
					"settle res", driver.Effects{s}.First())
			}),
		driver.Case("cross/answer-of-an-earlier-incarnation", "answers to what an earlier incarnation delivered are refused",
			suitedef.Laws("SUBSTRATE-ANSWER-008"), nil,
			earlierIncarnation),
		driver.Case("cross/answer-of-a-forgotten-incarnation", "an answer to a req that outlived the memory of its object is refused",
			suitedef.Laws("SUBSTRATE-ANSWER-008"), nil,
			forgottenIncarnation),
		driver.Case("cross/answer-of-a-closed-object", "answers to what a closed object delivered are refused",
			suitedef.Laws("SUBSTRATE-ANSWER-008"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				d := n.Single("", "a req is delivered", n.Gets(o.Make("req", "?")), driver.DidDeliver)
				n.Gets(o.Make("close", ""))
				for _, verb := range []string{"respond", "end", "fail"} {
					_, refused := n.TryAnswer(verb, d, driver.AnswerFor(verb))
					t.Check(refused != nil && refused.Code == "closed", "SUBSTRATE-ANSWER-008", verb+" is refused with closed", "closed", refused.String())
				}
				_, refused := n.TryAnswer("handled", d, driver.AnswerRequest{})
				t.Check(refused == nil, "SUBSTRATE-ANSWER-008", "the delivery can still be marked as handled", "done", refused.String())
			}),
		driver.Case("cross/two-nodes", "two nodes talk: lifecycle, both acks, a disconnect",
			suitedef.Laws("SUBSTRATE-OBJ-009", "SUBSTRATE-RECONNECT-001", "SUBSTRATE-VERB-001", "SUBSTRATE-VERB-002", "SUBSTRATE-VERB-003"), nil,
			twoNodes),
	)
}

// closeCrosses delivers a close from the peer while an open of the node is unanswered.
func closeCrosses(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	n.Ack(n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close"))
	c := n.Open(o.Addr, "session")
	open := n.Sent("", "the name is opened again", c.Did, "open")
	n.Ack(open)
	f := o.Make("close", "")
	got := n.Gets(f)
	n.Acked("SUBSTRATE-OBJ-010", "the close is committed and acked", got, f)
	t.Check(c.Settled(got) == nil, "SUBSTRATE-OBJ-010", "the peer's close does not settle the pending local open", "no settle", got.String())
	accept := o.Answer("accept", open, "")
	got = n.Gets(accept)
	n.Acked("SUBSTRATE-OBJ-010", "the accept is acked", got, accept)
	s := c.Settled(got)
	t.Check(s != nil && s.Verb == "accept", "SUBSTRATE-OBJ-010", "the accept settles the pending local open", "settle accept", got.String())
	_, refused := n.TryCall("send", o.Addr, driver.CallRequest{})
	t.Check(refused == nil, "SUBSTRATE-OBJ-010", "the object is live", "a call", refused.String())
}

// losingOpenResumes has both sides open one name, ends the peer's winning object, and then answers the node's own open.
func losingOpenResumes(t *driver.T, how, answer string) {
	n := t.Connected(driver.Setup{Remote: winner})
	o := n.Object("session")
	c := n.Open(o.Addr, "session")
	own := n.Sent("", "an open is sent", c.Did, "open")
	n.Ack(own)
	theirs := o.Make("open", "")
	got := n.Gets(theirs)
	n.Acked("SUBSTRATE-OBJ-006", "the open of the smaller id is taken", got, theirs)
	d := n.Single("SUBSTRATE-OBJ-006", "and delivered", got, driver.DidDeliver)
	switch how {
	case "closed":
		n.Gets(o.Make("close", ""))
		n.Handled(d)
	case "rejected":
		n.Ack(n.Sent("", "a reject is sent", n.Answer("reject", d, driver.AnswerRequest{Code: "app_error"}), "reject"))
	case "accepted-and-closed":
		n.Ack(n.Sent("", "an accept is sent", n.Accept(d), "accept"))
		n.Gets(o.Make("close", ""))
	case "killed":
		accept := n.Sent("", "an accept is sent", n.Accept(d), "accept")
		n.Gets(wire.BounceOf(accept, "no_such_object"))
	}
	t.Check(c.Settled(n.All) == nil, "SUBSTRATE-OBJ-011", "the local open that lost is still waiting for its answer",
		"no settle", driver.Effects{c.Settled(n.All)}.First())
	for _, d := range n.All.Of(driver.DidDeliver) {
		if d.Verb == "close" {
			n.Handled(d)
		}
	}
	f := o.Answer(answer, own, "")
	if answer == "reject" {
		f = f.With("code", "open_conflict")
	}
	got = n.Gets(f)
	n.Acked("SUBSTRATE-ANSWER-007", "the answer to the local open is acked, not bounced", got, f)
	s := c.Settled(got)
	t.Check(s != nil && s.Verb == answer, "SUBSTRATE-ANSWER-007", "the answer settles the local open that had lost", "settle "+answer, got.String())
	_, refused := n.TryCall("send", o.Addr, driver.CallRequest{})
	if answer == "accept" {
		t.Check(refused == nil, "SUBSTRATE-OBJ-011", "the local open was resumed and accepted, so the object is live", "a call", refused.String())
	} else {
		t.Check(refused != nil && refused.Code == "not_live", "SUBSTRATE-OBJ-011", "the object is rejected", "not_live", refused.String())
	}
}

// earlierIncarnation checks that a delivery cannot be answered after its object was closed and reopened.
func earlierIncarnation(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	req := n.Single("", "a req is delivered", n.Gets(o.Make("req", "?")), driver.DidDeliver)
	n.Handled(req)
	send := n.Single("", "a send is delivered", n.Gets(o.Make("send", "!")), driver.DidDeliver)
	n.Gets(o.Make("close", ""))
	n.Gets(o.Make("open", ""))
	for _, x := range []struct {
		d    *driver.Effect
		verb string
	}{{req, "respond"}, {req, "end"}, {req, "fail"}, {send, "fail"}} {
		_, refused := n.TryAnswer(x.verb, x.d, driver.AnswerFor(x.verb))
		ok := refused != nil && (refused.Code == "closed" || refused.Code == "not_pending" && x.d == req)
		t.Check(ok, "SUBSTRATE-ANSWER-008", x.verb+" to the "+x.d.Verb+" of an earlier incarnation is refused",
			"closed, or not_pending of a req", refused.String())
	}
	// The send is still being handled, and the close and the open are delivered only after it.
	got := n.Handled(send)
	for range 2 {
		next := n.Single("SUBSTRATE-ANSWER-008", "the delivery can be marked as handled, and the next one follows", got, driver.DidDeliver)
		if next.Verb == "open" {
			accept := n.Sent("SUBSTRATE-ANSWER-008", "the new object lives", n.Accept(next), "accept")
			t.Equal("SUBSTRATE-ANSWER-008", "nothing was queued in between", uint64(2), accept.Seq())
			return
		}
		got = n.Handled(next)
	}
}

// forgottenIncarnation checks that a req cannot be answered if its object was closed, expired and was reopened before delivery.
func forgottenIncarnation(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	slow := n.Single("", "a send is delivered", n.Gets(o.Make("send", "!")), driver.DidDeliver)
	t.Equal("", "a req is not delivered until the earlier send is handled", 0, len(n.Gets(o.Make("req", "?")).Of(driver.DidDeliver)))
	n.Gets(o.Make("close", ""))
	n.Advance(8 * driver.Day)
	n.Gets(o.Make("open", ""))
	req := n.Single("SUBSTRATE-ANSWER-008", "the req follows when the send is handled", n.Handled(slow), driver.DidDeliver)
	_, refused := n.TryAnswer("respond", req, driver.AnswerFor("respond"))
	t.Check(refused != nil && (refused.Code == "closed" || refused.Code == "not_pending"), "SUBSTRATE-ANSWER-008",
		"an answer to a req of an incarnation that is forgotten is refused", "closed or not_pending", refused.String())
}

// A nodePair is two nodes whose frames the case delivers explicitly.
type nodePair struct {
	a, b *driver.Node
}

// connect makes a connection ready on both, and returns what each sends.
func (p nodePair) connect() (fromA, fromB []*wire.Frame) {
	p.a.Epoch, p.b.Epoch = p.b.Own, p.a.Own
	return p.a.Connect().Frames(), p.b.Connect().Frames()
}

// run delivers frames alternately until none are left. react simulates the application's response to a delivery.
func (p nodePair) run(fromA, fromB []*wire.Frame, react func(n *driver.Node, d *driver.Effect) driver.Effects) {
	for len(fromA)+len(fromB) > 0 {
		if len(fromA) > 0 {
			fromB = append(fromB, p.hand(p.b, fromA[0], react)...)
			fromA = fromA[1:]
		}
		if len(fromB) > 0 {
			fromA = append(fromA, p.hand(p.a, fromB[0], react)...)
			fromB = fromB[1:]
		}
	}
}

// hand delivers a frame's raw bytes to a node, and returns the frames that the node sends.
func (p nodePair) hand(n *driver.Node, f *wire.Frame, react func(n *driver.Node, d *driver.Effect) driver.Effects) (out []*wire.Frame) {
	got := n.Do("frame", driver.NodeFrameRequest{Node: n.Name, Conn: n.Conn, Octets: f.Raw})
	for len(got) > 0 {
		d := got[0]
		got = got[1:]
		switch d.Kind {
		case driver.DidTransmit:
			out = append(out, d.Frame)
		case driver.DidDeliver:
			got = append(got, react(n, d)...)
		}
	}
	return out
}

// twoNodes runs a scripted dialogue between two nodes.
func twoNodes(t *driver.T) {
	p := nodePair{t.New(driver.Setup{Local: "left", Remote: "right"}), t.New(driver.Setup{Local: "right", Remote: "left"})}
	delivered := map[string]int{}
	react := func(n *driver.Node, d *driver.Effect) driver.Effects {
		delivered[n.Local+" "+d.Verb]++
		switch d.Verb {
		case "open":
			return n.Accept(d)
		case "req":
			return n.Respond(d, "re:"+string(d.Body))
		}
		return n.Handled(d)
	}
	settled := func(law string, c *driver.Call, verb string) {
		s := c.Settled(append(p.a.All, p.b.All...))
		t.Check(s != nil && s.Verb == verb && s.Code == "", law, "a call ends with "+verb, "settle "+verb, driver.Effects{s}.First())
	}
	p.connect()
	obj := t.Unique("o")
	open := p.a.Open(obj, "session")
	p.run(open.Did.Frames(), nil, react)
	settled("SUBSTRATE-VERB-001", open, "accept")
	req := p.b.Req(obj, "what")
	send := p.a.Send(obj, "this")
	p.run(send.Did.Frames(), req.Did.Frames(), react)
	settled("SUBSTRATE-VERB-003", req, "res")
	settled("SUBSTRATE-VERB-002", send, "ack")
	// The connection drops with an ack in transit.
	send = p.a.Send(obj, "that")
	p.hand(p.b, p.a.Sent("SUBSTRATE-VERB-002", "a send is transmitted at once when the outbox is empty", send.Did, "send"), react)
	p.a.Disconnect()
	p.b.Disconnect()
	offline := p.b.Send(obj, "later")
	fromA, fromB := p.connect()
	p.run(fromA, fromB, react)
	settled("SUBSTRATE-VERB-002", send, "ack")
	settled("SUBSTRATE-VERB-002", offline, "ack")
	end := p.b.Close(obj)
	p.run(nil, end.Did.Frames(), react)
	settled("SUBSTRATE-VERB-001", end, "ack")
	t.Equal("SUBSTRATE-OBJ-009", "the script has run: each of its calls has ended once",
		6, len(append(p.a.All.Of(driver.DidSettle), p.b.All.Of(driver.DidSettle)...)))
	for _, want := range []struct {
		what string
		n    int
	}{{"right open", 1}, {"left req", 1}, {"right send", 2}, {"left send", 1}, {"left close", 1}} {
		t.Equal("SUBSTRATE-RECONNECT-001", "each op is delivered once: "+want.what, want.n, delivered[want.what])
	}
	_, refused := p.a.TryCall("send", obj, driver.CallRequest{})
	t.Check(refused != nil && refused.Code == "closed", "SUBSTRATE-VERB-001", "both ends know that it is closed", "closed", refused.String())
}
