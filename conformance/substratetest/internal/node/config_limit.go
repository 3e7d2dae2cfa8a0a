package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeLimitCases test the limits on outboxes, inboxes, objects and buffered frames.
func nodeLimitCases() []conformance.Case {
	return slices.Concat(outboxCapCases(), inboxCapCases(), objectCapCases(), memoryCapCases())
}

// refusedWith checks that a call is refused with code and leaves the store unchanged.
func refusedWith(n *driver.Node, law, reason, code, verb, obj string, o driver.CallRequest) {
	before := n.Kept()
	_, refused := n.TryCall(verb, obj, o)
	seen := "it is made"
	if refused != nil {
		seen = refused.Name + " " + refused.Code
	}
	n.T.Check(refused != nil && refused.Name == driver.ErrRefusedCall && refused.Code == code, law, reason, driver.ErrRefusedCall+" "+code, seen)
	n.T.Equal(law, reason+": it leaves no trace", before, n.Kept())
}

// outboxCapCases test the limit on an outbox's depth.
func outboxCapCases() []conformance.Case {
	const law = "SUBSTRATE-LIMIT-002"
	return []conformance.Case{
		driver.Case("config/outbox-of-1024", "1024 rows are queued for an object, and the next is refused", suitedef.Laws(law), suitedef.Needs(driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o, other := n.Ours("session"), n.Ours("session")
			n.Disconnect()
			for range 1024 {
				n.Send(o.Addr, "x")
			}
			refusedWith(n, law, "the 1025th send", "queue_full", "send", o.Addr, driver.CallRequest{})
			refusedWith(n, law, "the 1025th req", "queue_full", "req", o.Addr, driver.CallRequest{})
			n.Send(other.Addr, "of another object")
			heads := n.Connect().Frames("send")
			if !t.Check(len(heads) == 2, law, "the heads of both objects are sent", "two sends", n.All.String()) {
				return
			}
			next := n.Sent("", "the next is sent", n.Ack(heads[0]), "send")
			n.Send(o.Addr, "last")
			refusedWith(n, law, "freeing one outbox row makes room for exactly one more call", "queue_full", "send", o.Addr, driver.CallRequest{})
			for range 1023 {
				next = n.Sent(law, "stored rows are never dropped", n.Ack(next), "send")
			}
			t.Equal(law, "the call made after a row was freed is sent last, in order", "last", string(next.Body))
		}),
		driver.Case("config/outbox-exempts", "answers and close are exempt from the depth cap", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"outbox": 2}})
			o := n.Ours("session")
			d := n.Single("", "a req is delivered", n.Gets(o.Make("req", "?")), driver.DidDeliver)
			n.Send(o.Addr, "a")
			n.Send(o.Addr, "b")
			_, refused := n.TryCall("req", o.Addr, driver.CallRequest{})
			t.Check(refused != nil, "", "the outbox is full", "queue_full", "it is made")
			_, no := n.TryAnswer("respond", d, driver.AnswerRequest{Body: []byte("!")})
			t.Check(no == nil, law, "answers are exempt", "an answer", fmt.Sprint(no))
			_, no = n.TryCall("close", o.Addr, driver.CallRequest{})
			t.Check(no == nil, law, "close is exempt", "a close", fmt.Sprint(no))
		}),
		driver.Case("config/outbox-of-an-open", "an open counts, and is refused when the outbox is full", suitedef.Laws(law), suitedef.Needs(driver.Kept, driver.Lowered), func(t *driver.T) {
			n := t.New(driver.Setup{Limits: map[string]int{"outbox": 2}})
			o := n.Object("session")
			n.Open(o.Addr, o.Kind)
			n.Close(o.Addr)
			refusedWith(n, law, "an open beyond the cap", "queue_full", "open", o.Addr, driver.CallRequest{ObjKind: o.Kind})
		}),
	}
}

// inboxCapCases test the limit on ops that wait for the application.
func inboxCapCases() []conformance.Case {
	const law = "SUBSTRATE-LIMIT-002"
	return []conformance.Case{
		driver.Case("config/inbox-of-1024", "1024 ops of an object wait for the application, and the next is refused for now", suitedef.Laws(law), suitedef.Needs(driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			var first *driver.Effect
			for i := range 1024 {
				got := n.Gets(o.Make("send", fmt.Sprint(i)))
				if i == 0 {
					first = n.Single("", "the first is delivered", got, driver.DidDeliver)
				}
			}
			kept := n.Kept()
			f := o.Make("send", "last")
			for range 2 {
				t.Now(law, "a further fresh op gets a retryable err, each time it comes", n.Gets(f), "transmit err code=queue_full")
			}
			t.Equal(law, "there is no commit", kept, n.Kept())
			t.Now(law, "an op bounced with queue_full does not advance nextExpected", n.Gets(o.At("send", f.Seq(), "another in its place")), "transmit err code=queue_full")
			n.Handled(first)
			n.Acked(law, "once the application consumes an op, the op bounced with queue_full is accepted", n.Gets(f), f)
		}),
		driver.Case("config/inbox-exempts", "close and answers are always admitted", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"inbox": 2}})
			o := n.Theirs("session")
			req := n.Sent("", "a req is sent", n.Req(o.Addr, "?").Did, "req")
			n.Ack(req)
			n.Gets(o.Make("send", "a"))
			n.Gets(o.Make("send", "b"))
			full := o.At("req", o.Seq+1, "c")
			t.Now("", "the inbox is full", n.Gets(full), "transmit err code=queue_full")
			answer := o.Answer("res", req, "!")
			n.Acked(law, "an answer is admitted", n.Gets(answer), answer)
			end := o.Make("close", "")
			n.Acked(law, "a close is admitted", n.Gets(end), end)
		}),
		driver.Case("config/inbox-of-one-object", "a full inbox of one object is none of another's business", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"inbox": 1}})
			o, other := n.Theirs("session"), n.Theirs("session")
			n.Gets(o.Make("send", "a"))
			t.Now("", "the inbox is full", n.Gets(o.Make("send", "b")), "transmit err code=queue_full")
			f := other.Make("send", "c")
			n.Acked(law, "the cap is per object", n.Gets(f), f)
		}),
		driver.Case("config/inbox-of-a-host", "what waits in the inbox of a queue counts until the host takes it", suitedef.Laws(law), suitedef.Needs(driver.Lowered, driver.HostInbox), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"inbox": 3}})
			o := n.Object("queue")
			d := n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
			n.Answer("accept", d, driver.AnswerRequest{Queue: true})
			for i := range 3 {
				n.Gets(o.Make("send", fmt.Sprint(i)))
			}
			f := o.Make("send", "last")
			t.Now(law, "1 more than the cap", n.Gets(f), "transmit err code=queue_full")
			n.Inbox(o.Addr, 1)
			n.Acked(law, "once the host removes an inbox row, the op bounced with queue_full is accepted", n.Gets(f), f)
		}),
	}
}

// objectCapCases test the limit on objects that are opening or live.
func objectCapCases() []conformance.Case {
	const law = "SUBSTRATE-LIMIT-003"
	return []conformance.Case{
		driver.Case("config/objects-of-a-peer", "256 opens are taken, the next is rejected with rate_limited, and closing one allows one", suitedef.Laws(law), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			var all []*driver.Object
			for range 256 {
				o := n.Object("session")
				f := o.Make("open", "")
				n.Acked(law, "256 opens are taken", n.Gets(f), f)
				all = append(all, o)
			}
			o := n.Object("session")
			f := o.Make("open", "")
			got := n.Gets(f)
			reject := n.Sent(law, "the 257th is rejected", got, "reject")
			t.Equal(law, "with rate_limited", "rate_limited", reject.Code())
			n.Acked(law, "it is answered and not bounced", got, f)
			n.Gets(all[0].Make("close", ""))
			another := n.Object("session")
			n.Single(law, "a closed record does not count", n.Gets(another.Make("open", "")), driver.DidDeliver)
		}),
		driver.Case("config/objects-of-this-side", "a local open beyond the cap is refused with rate_limited", suitedef.Laws(law), suitedef.Needs(driver.Lowered, driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"objects": 3}})
			n.Theirs("session")
			a := n.Ours("queue")
			b := n.Object("session")
			n.Open(b.Addr, b.Kind)
			refusedWith(n, law, "opening and live objects count toward the limit, whichever side opened them", "rate_limited", "open", n.Object("session").Addr, driver.CallRequest{ObjKind: "session"})
			n.Gets(a.Make("close", ""))
			_, refused := n.TryCall("open", n.Object("session").Addr, driver.CallRequest{ObjKind: "session"})
			t.Check(refused == nil, law, "closing an object makes room for one more open", "an open", fmt.Sprint(refused))
		}),
		driver.Case("config/objects-after-restart", "objects are counted on after a restart", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Store: t.Lasting(), Limits: map[string]int{"objects": 2}})
			n.Theirs("session")
			n.Theirs("session")
			n.Restart()
			n.Connect()
			reject := n.Sent(law, "one more is rejected", n.Gets(n.Object("session").Make("open", "")), "reject")
			t.Equal(law, "with rate_limited", "rate_limited", reject.Code())
		}),
		driver.Case("config/objects-of-an-edge", "an edge bounces any op of a further name with rate_limited", suitedef.Laws(law), suitedef.Needs(driver.Lowered, driver.RelayForm), func(t *driver.T) {
			n := t.Connected(driver.Setup{Form: driver.FormRelay, Limits: map[string]int{"objects": 2}})
			for range 2 {
				d := n.Single("", "an op is to be stored", n.Gets(n.Object("session").Make("send", "a")), driver.DidStore)
				n.Stored(d, driver.StoredRequest{Seq: 1})
			}
			for _, verb := range []string{"open", "send", "req"} {
				t.Now(law, "an edge has no outbox for a reject: "+verb, n.Gets(n.Object("session").At(verb, 1, "b")), "transmit err code=rate_limited")
			}
		}),
	}
}

// memoryCapCases test the limits on the memory that a peer can make a node use.
func memoryCapCases() []conformance.Case {
	const law = "SUBSTRATE-LIMIT-005"
	body := func(octets int) string { return string(make([]byte, octets)) }
	// filled withholds one frame of o, sends count later frames of that size, and returns how many the node buffered.
	filled := func(n *driver.Node, o *driver.Object, count, octets int) int {
		lost := o.Make("send", "lost")
		for range count {
			n.Silent(law, "a frame ahead of its turn is not acked", n.Gets(o.Make("send", body(octets))))
		}
		kept := len(n.Gets(lost).Frames("ack")) - 1
		o.Seq = lost.Seq() + uint64(max(kept, 0))
		return kept
	}
	return []conformance.Case{
		driver.Case("config/gap-of-64-frames", "64 frames of an object are buffered", suitedef.Laws(law), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			t.Equal(law, "64 frames per object", 63, filled(n, n.Theirs("session"), 63, 10))
		}),
		driver.Case("config/gap-of-an-object", "the bodies that are buffered for an object are bounded", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"gapBytes": 1000}})
			t.Equal(law, "frames beyond the gap buffer's byte limit for an object are dropped", 4, filled(n, n.Theirs("session"), 8, 250))
		}),
		driver.Case("config/gap-of-a-peer", "the bodies that are buffered for all objects of a peer are bounded", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"peerGapBytes": 1000}})
			a, b := n.Theirs("session"), n.Theirs("session")
			lost := a.Make("send", "lost")
			for range 3 {
				n.Gets(a.Make("send", body(250)))
			}
			t.Equal(law, "all objects of a peer share one byte limit for buffered frames", 1, filled(n, b, 5, 250))
			t.Equal(law, "the buffered frames are acked when the gap fills", 4, len(n.Gets(lost).Frames("ack")))
			t.Equal(law, "frames released from the gap buffer no longer count toward its limit", 4, filled(n, b, 5, 250))
		}),
		driver.Case("config/gap-and-reconnect", "what was buffered on a connection leaves its room with it", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"peerGapBytes": 1000}})
			o := n.Theirs("session")
			for i := range 4 {
				n.Gets(o.At("send", o.Seq+2+uint64(i), body(250)))
			}
			n.Reconnect()
			t.Equal(law, "frames buffered on an earlier connection no longer count toward the limit", 4, filled(n, o, 6, 250))
		}),
		driver.Case("config/tombstones", "the oldest tombstone makes room for a new one", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"tombstones": 3}})
			var all []*wire.Frame
			for range 4 {
				f := n.Object("session").At("send", 1, "nobody")
				all = append(all, f)
				n.Sent("", "an op of no object is bounced", n.Gets(f), "err")
			}
			for _, f := range all[1:] {
				n.Silent(law, "the three newest tombstones are kept, so their ops get no second err", n.Gets(f))
			}
			n.Sent(law, "the oldest tombstone was evicted, so its op is bounced again", n.Gets(all[0]), "err")
		}),
	}
}
