package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeAnswerLimitCases test the limit on answers that the peer has not acked.
func nodeAnswerLimitCases() []conformance.Case {
	const law = "SUBSTRATE-LIMIT-008"
	two := driver.Setup{Limits: map[string]int{"outbox": 2}}
	return []conformance.Case{
		driver.Case("limit/answers-unacked", "while 2 answers that may be unfreed are, further ops of the object are bounced busy", suitedef.Laws(law), suitedef.Needs(driver.Lowered),
			func(t *driver.T) {
				n := t.Connected(two)
				o, other := n.Theirs("session"), n.Theirs("session")
				asked, head := answers(n, o, 2)
				kept := keeps(n)
				for _, verb := range []string{"send", "req", "open"} {
					f := o.At(verb, o.Seq+1, verb)
					for range 2 {
						t.Now(law, "each copy of a further "+verb+" is bounced", n.Gets(f), "transmit err code=busy")
					}
				}
				t.Equal(law, "nothing is committed", kept, keeps(n))
				n.Acked(law, "a duplicate of a committed op is still acked", n.Gets(asked[0]), asked[0])
				f := other.Make("req", "of another object")
				n.Acked(law, "another object is not affected", n.Gets(f), f)
				n.Ack(head)
				f = o.Make("req", "?")
				got := n.Gets(f)
				n.Acked(law, "once an answer is acked the bounced op is accepted: nextExpected has not moved", got, f)
				n.Single(law, "and delivered", got, driver.DidDeliver)
			}),
		driver.Case("limit/answers-count", "rejects and errs are answers like others, and they are counted on after a restart", suitedef.Laws(law), suitedef.Needs(driver.Lowered),
			func(t *driver.T) {
				n := t.Connected(driver.Setup{Store: t.Lasting(), Limits: map[string]int{"outbox": 2}})
				o := n.Theirs("session")
				n.Sent("", "an open of a live name is rejected", n.Gets(o.Make("open", "")), "reject")
				d := n.Single("", "a send is delivered", n.Gets(o.Make("send", "a")), driver.DidDeliver)
				n.Answer("fail", d, driver.AnswerRequest{Code: "app_error"})
				f := o.At("req", o.Seq+1, "b")
				t.Now(law, "a reject and an err both count as unacked answers", n.Gets(f), "transmit err code=busy")
				n.Restart()
				again := n.Sent("", "the reject is sent again", n.Connect(), "reject")
				t.Now(law, "both unacked answers still count after a restart", n.Gets(f), "transmit err code=busy")
				n.Ack(again)
				n.Acked(law, "acking one of the two answers makes room for the bounced op", n.Gets(f), f)
			}),
		driver.Case("limit/answers-exempt", "close and answers are taken however many answers are unfreed", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(two)
			o := n.Theirs("session")
			call := n.Req(o.Addr, "?")
			req := n.Sent("", "a req is sent", call.Did, "req")
			n.Ack(req)
			answers(n, o, 2)
			t.Now("", "a further op is bounced busy while the answers are unacked", n.Gets(o.At("send", o.Seq+1, "")), "transmit err code=busy")
			answer := o.Answer("res", req, "!")
			got := n.Gets(answer)
			n.Acked(law, "an answer is admitted", got, answer)
			s := call.Settled(got)
			t.Check(s != nil && s.Code == "", law, "the accepted frame settles the pending call", "settle", got.String())
			end := o.Make("close", "")
			n.Acked(law, "a close is admitted", n.Gets(end), end)
		}),
		driver.Case("limit/deadlock-broken", "an op that is refused for now while 2 answers wait behind it gives way to them",
			suitedef.Laws(law), suitedef.Needs(driver.Lowered), blockedHeadFails),
		driver.Case("limit/deadlock-not-yet", "an op that is refused for now while 1 answer waits behind it is sent again",
			suitedef.Laws(law, "SUBSTRATE-FINALITY-007"), suitedef.Needs(driver.Lowered), func(t *driver.T) {
				n := t.Connected(two)
				o := n.Theirs("session")
				call := n.Req(o.Addr, "?")
				req := n.Sent("", "a req is sent", call.Did, "req")
				answers(n, o, 1)
				n.Silent(law, "there is room for another answer: the op keeps its place", n.Gets(wire.BounceOf(req, "busy")))
				again := n.Sent("SUBSTRATE-FINALITY-007", "it is sent again", n.Advance(1000), "req")
				t.Equal("SUBSTRATE-FINALITY-007", "unchanged", req.String(), again.String())
				n.Sent("SUBSTRATE-FINALITY-007", "the answer follows it", n.Ack(again), "res")
			}),
	}
}

// blockedHeadFails bounces the first outbox row with each retryable code while the maximum number of answers waits behind it. The op must fail, so
// that the answers are sent.
func blockedHeadFails(t *driver.T) {
	const law = "SUBSTRATE-LIMIT-008"
	n := t.Connected(driver.Setup{Limits: map[string]int{"outbox": 2}})
	for _, verb := range []string{"req", "send"} {
		for _, code := range []string{"busy", "queue_full", "rate_limited", "store_unavailable"} {
			o := n.Theirs("session")
			call := n.Call(verb, o.Addr, driver.CallRequest{Body: []byte("?")})
			own := n.Sent("", "an op is sent", call.Did, verb)
			answers(n, o, 2)
			got := n.Gets(wire.BounceOf(own, code))
			s := call.Settled(got)
			t.Check(s != nil && s.Code == code && s.Retryable && !s.Unknown, law, "its call is settled with "+code, "settle "+code, got.String())
			if !t.Lacks(driver.Happenings) {
				gone := got.Events("bridge/futile")
				t.Check(len(gone) == 1 && gone[0].ID == own.ID() && gone[0].Code == code, law, "one futile event says so",
					"event bridge/futile "+code+" id="+own.ID(), got.String())
			}
			first := n.Sent(law, "the answers follow", got, "res")
			second := n.Sent(law, "one after the other", n.Ack(first), "res")
			t.Equal(law, "the purged op does not count as the predecessor in prev", fmt.Sprint(own.Seq()-1), fmt.Sprint(first.Number("prev")))
			n.Silent(law, "nothing else is left", n.Ack(second))
		}
	}
	n.Silent(law, "the purged op is never resent", n.Advance(60_000))
}

// answers has the peer send count reqs and the application answer them. It returns the reqs and the first answer sent, or nil.
func answers(n *driver.Node, o *driver.Object, count int) (asked []*wire.Frame, head *wire.Frame) {
	for range count {
		f := o.Make("req", "?")
		got := n.Respond(n.Single("", "a req is delivered", n.Gets(f), driver.DidDeliver), "!")
		if sent := got.Frames("res"); head == nil && len(sent) > 0 {
			head = sent[0]
		}
		asked = append(asked, f)
	}
	return asked, head
}

// keeps formats the node's stored state, or returns "" if the adapter cannot report it.
func keeps(n *driver.Node) string {
	if n.T.Lacks(driver.Kept) {
		return ""
	}
	return fmt.Sprint(n.Kept())
}
