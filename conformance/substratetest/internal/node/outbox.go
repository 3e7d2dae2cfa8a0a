package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeOutboxCases test when and in which order outbox rows are sent and resent.
func nodeOutboxCases() []conformance.Case {
	ladder := slices.Clip(suitedef.Laws("SUBSTRATE-OUTBOX-005"))
	return []conformance.Case{
		driver.Case("outbox/ladder", "an op that is not acked goes out at 0, 10, 30 and 70 s, and at 130 s the connection ends",
			suitedef.Laws("SUBSTRATE-OUTBOX-005", "SUBSTRATE-OUTBOX-004", "SUBSTRATE-OUTBOX-006"), nil, checkResendSchedule),
		driver.Case("outbox/ladder-of-an-answer", "an answer has the same schedule", append(ladder, "SUBSTRATE-ANSWER-002"), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Object("session")
			d := n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
			n.Accept(d)
			checkResendTimes(t, n, "accept", 0, 10_000, 30_000, 70_000)
		}),
		driver.Case("outbox/ladder-begins-anew-with-a-connection", "a reconnect resets the schedule",
			append(ladder, "SUBSTRATE-RECONNECT-003"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				n.Send(o.Addr, "a")
				n.Advance(31_000)
				n.Sent("SUBSTRATE-RECONNECT-003", "it is sent at once", n.Reconnect(), "send")
				got := n.Advance(9_999)
				n.Silent("SUBSTRATE-OUTBOX-005", "the first wait of a connection is 10 s", got)
				n.Sent("SUBSTRATE-OUTBOX-005", "10 s after the reconnect", n.Advance(1), "send")
				n.Silent("SUBSTRATE-OUTBOX-005", "the second wait is 20 s", n.Advance(19_999))
				n.Sent("SUBSTRATE-OUTBOX-005", "20 s later", n.Advance(1), "send")
			}),
		driver.Case("outbox/ladder-is-of-one-op", "the next op begins at the bottom",
			append(ladder, "SUBSTRATE-OUTBOX-002", "SUBSTRATE-OUTBOX-004", "SUBSTRATE-SEQ-001"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				first := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
				n.Send(o.Addr, "b")
				n.Advance(35_000)
				second := n.Sent("SUBSTRATE-OUTBOX-002", "the next one follows its ack", n.Ack(first), "send")
				t.Equal("SUBSTRATE-SEQ-001", "its seq is the next", first.Seq()+1, second.Seq())
				n.Silent("SUBSTRATE-OUTBOX-005", "it waits 10 s", n.Advance(9_999))
				again := n.Sent("SUBSTRATE-OUTBOX-005", "the next op is resent after 10 s", n.Advance(1), "send")
				t.Check(wire.SameBytes(second, again), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", second.String(), again.String())
			}),
		driver.Case("outbox/ladder-of-each-object", "two objects keep two schedules", append(ladder, "SUBSTRATE-SEQ-014"), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			a, b := n.Theirs("session"), n.Theirs("session")
			n.Send(a.Addr, "a")
			n.Advance(5_000)
			n.Send(b.Addr, "b")
			for _, want := range []struct {
				ms  int64
				obj string
			}{{5_000, a.Addr}, {5_000, b.Addr}, {15_000, a.Addr}, {5_000, b.Addr}} {
				n.Silent("SUBSTRATE-OUTBOX-005", "neither object resends before its own timer is due", n.Advance(want.ms-1))
				f := n.Sent("SUBSTRATE-OUTBOX-005", "each object resends when its own timer is due", n.Advance(1), "send")
				t.Equal("SUBSTRATE-OUTBOX-005", "the resent op belongs to the object whose timer is due", want.obj, f.Obj())
			}
		}),
		driver.Case("outbox/silence-without-a-connection", "no timer sends anything while there is no connection",
			suitedef.Laws("SUBSTRATE-OUTBOX-004", "SUBSTRATE-OUTBOX-005", "SUBSTRATE-OUTBOX-006"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				f := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
				n.Disconnect()
				n.Silent("SUBSTRATE-OUTBOX-005", "nothing is sent during a day without a connection", n.Advance(driver.Day))
				got := n.Sent("SUBSTRATE-OUTBOX-006", "the row is still there", n.Connect(), "send")
				t.Check(wire.SameBytes(f, got), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", f.String(), got.String())
			}),
		driver.Case("outbox/backs-off", "a retryable code is waited out for 1, 2, 4, 8, 16, 30, 30 s",
			suitedef.Laws("SUBSTRATE-FINALITY-007"), nil, backsOff),
		driver.Case("outbox/backing-off-and-reconnect", "a reconnect resends at once and keeps the count",
			suitedef.Laws("SUBSTRATE-FINALITY-007"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				f := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
				n.Gets(wire.BounceOf(f, "busy"))
				n.Advance(1_000)
				n.Gets(wire.BounceOf(f, "busy"))
				n.Sent("SUBSTRATE-FINALITY-007", "a reconnect resends at once", n.Reconnect(), "send")
				n.Gets(wire.BounceOf(f, "busy"))
				n.Silent("SUBSTRATE-FINALITY-007", "the third wait is 4 s", n.Advance(3_999))
				n.Sent("SUBSTRATE-FINALITY-007", "the op is resent after the third wait of 4 s", n.Advance(1), "send")
			}),
		driver.Case("outbox/offline-order", "100 calls without a connection keep their order",
			suitedef.Laws("SUBSTRATE-RECONNECT-005"), nil, offline),
		driver.Case("outbox/restart", "a restart restores rows and counters, and mints receipts",
			suitedef.Laws("SUBSTRATE-OUTBOX-007", "SUBSTRATE-ACK-005"), nil, restores),
		driver.Case("outbox/heads-first", "at ready what is in flight goes first, by its first transmission, then what never was",
			suitedef.Laws("SUBSTRATE-RECONNECT-003"), nil, headsFirst),
	}
}

// checkResendTimes checks that a frame is resent at exactly these times, in ms. at[0] is the transmission that has just happened.
func checkResendTimes(t *driver.T, n *driver.Node, kind string, at ...int64) {
	for i := 1; i < len(at); i++ {
		n.Silent("SUBSTRATE-OUTBOX-005", fmt.Sprintf("nothing is sent before %d ms", at[i]), n.Advance(at[i]-at[i-1]-1))
		n.Sent("SUBSTRATE-OUTBOX-005", fmt.Sprintf("it goes out at %d ms", at[i]), n.Advance(1), kind)
	}
}

func checkResendSchedule(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	first := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
	began := len(n.All)
	checkResendTimes(t, n, "send", 0, 10_000, 30_000, 70_000)
	n.Silent("SUBSTRATE-OUTBOX-005", "the sender waits 60 s after the last resend before closing", n.Advance(59_999))
	end := n.Single("SUBSTRATE-OUTBOX-005", "at 130 s the connection is ended", n.Advance(1), driver.DidEnd)
	t.Equal("SUBSTRATE-OUTBOX-005", "the close code", 4008, end.Close)
	for _, f := range append(n.All[began:].Frames("send"), n.Sent("SUBSTRATE-OUTBOX-006", "the unacked op is still in the outbox after the connection closes", n.Connect(), "send")) {
		t.Check(wire.SameBytes(first, f), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", first.String(), f.String())
	}
}

func backsOff(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	c := n.Send(o.Addr, "a")
	f := n.Sent("", "a send is sent", c.Did, "send")
	n.Send(o.Addr, "b")
	for _, s := range []int64{1, 2, 4, 8, 16, 30, 30} {
		n.Silent("SUBSTRATE-FINALITY-007", "a retryable bounce has no immediate visible effect", n.Gets(wire.BounceOf(f, "queue_full")))
		n.Silent("SUBSTRATE-FINALITY-007", fmt.Sprintf("it waits for %d s", s), n.Advance(s*1000-1))
		again := n.Sent("SUBSTRATE-FINALITY-007", fmt.Sprintf("after %d s it is sent", s), n.Advance(1), "send")
		t.Check(wire.SameBytes(f, again), "SUBSTRATE-FINALITY-007", "the row keeps id, seq and receipt", f.String(), again.String())
	}
	got := n.Ack(f)
	t.Check(c.Settled(got) != nil, "SUBSTRATE-FINALITY-007", "the op succeeds in the end", "it is settled", got.String())
	n.Sent("SUBSTRATE-FINALITY-007", "the next one follows", got, "send")
}

func offline(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	n.Disconnect()
	for i := range 100 {
		c, refused := n.TryCall("send", o.Addr, driver.CallRequest{Body: []byte(fmt.Sprint(i))})
		if !t.Check(refused == nil, "SUBSTRATE-RECONNECT-005", "nothing is refused for lack of a connection", "a call", "it is refused") {
			return
		}
		n.Silent("SUBSTRATE-RECONNECT-005", "nothing is sent without a connection", c.Did)
	}
	got := n.Connect()
	for i := range 100 {
		f := n.Sent("SUBSTRATE-RECONNECT-005", "they go out one after the other", got, "send")
		if !t.Equal("SUBSTRATE-RECONNECT-005", "in the order of the calls", fmt.Sprint(i), string(f.Body)) {
			return
		}
		got = n.Ack(f)
	}
	n.Silent("SUBSTRATE-RECONNECT-005", "nothing more is transmitted after the last op is acked", driver.Effects(got.Of(driver.DidTransmit)))
}

func headsFirst(t *driver.T) {
	n := t.Connected(driver.Setup{})
	var all []*driver.Object
	for range 20 {
		all = append(all, n.Theirs("session"))
	}
	var want []string
	// Send in reverse name order, so that a node that sorts by name fails.
	for i := 9; i >= 0; i-- {
		n.Send(all[i].Addr, "in flight")
		n.Advance(10)
		want = append(want, all[i].Addr)
	}
	n.Disconnect()
	for i := 19; i >= 10; i-- {
		n.Send(all[i].Addr, "new")
	}
	got := n.Connect().Frames()
	if !t.Equal("SUBSTRATE-RECONNECT-003", "each object sends its head and nothing else", 20, len(got)) {
		return
	}
	var seen []string
	for i, f := range got {
		if i < 10 {
			seen = append(seen, f.Obj())
		} else {
			t.Equal("SUBSTRATE-RECONNECT-003", "ops that were never transmitted are sent after those in flight", "new", string(f.Body))
		}
	}
	t.Equal("SUBSTRATE-RECONNECT-003", "the oldest first transmission goes first", fmt.Sprint(want), fmt.Sprint(seen))
}

func restores(t *driver.T) {
	n := t.Durable()
	o := n.Theirs("session")
	first := n.Sent("", "a send is sent", n.Send(o.Addr, "1").Did, "send")
	n.Send(o.Addr, "2")
	n.Send(o.Addr, "3")
	third := n.Sent("", "the third is sent", n.Ack(n.Sent("", "the second is sent", n.Ack(first), "send")), "send")
	n.Silent("SUBSTRATE-OUTBOX-007", "without a connection nothing is sent", n.Restart())
	again := n.Sent("SUBSTRATE-OUTBOX-007", "the head is sent, and it alone", n.Connect(), "send")
	t.Equal("SUBSTRATE-OUTBOX-007", "the frame carries the id of the original op", third.ID(), again.ID())
	t.Equal("SUBSTRATE-OUTBOX-007", "its seq", third.Seq(), again.Seq())
	t.Equal("SUBSTRATE-OUTBOX-007", "its body", string(third.Body), string(again.Body))
	t.Check(string(third.Receipt()) != string(again.Receipt()), "SUBSTRATE-ACK-005", "its receipt is minted anew",
		"another one", wire.ShortHex(again.Receipt()))
	n.Silent("SUBSTRATE-ACK-005", "an ack with the old receipt frees nothing", driver.Effects(n.Ack(third).Of(driver.DidTransmit)))
	n.Send(o.Addr, "4")
	fourth := n.Sent("SUBSTRATE-ACK-005", "the ack of the resend frees it", n.Ack(again), "send")
	t.Equal("SUBSTRATE-OUTBOX-007", "the next seq is one more than the last that was assigned", third.Seq()+1, fourth.Seq())
	t.Check(!fourth.Has("prev"), "SUBSTRATE-OUTBOX-007", "after a restart the predecessor is still the previous op", "no prev", fourth.String())
}
