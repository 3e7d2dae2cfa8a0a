package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// nodeAnswerCases test late and misdirected answers, an object's participants, and inboxes that the host reads directly.
func nodeAnswerCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("answer/first-decides-for-good", "an answer that comes when the ledger has forgotten the first settles nothing", suitedef.Laws("SUBSTRATE-ANSWER-001"), nil,
			firstDecides),
		driver.Case("answer/frees-its-own-op", "an answer frees no other op than its own", suitedef.Laws("SUBSTRATE-ANSWER-004", "SUBSTRATE-OUTBOX-002"), nil, freesItsOwn),
		driver.Case("object/participants", "opener and acceptor take part in an object, whoever has opened it", suitedef.Laws("SUBSTRATE-OBJ-002"), suitedef.Needs(driver.Kept), participants),
		driver.Case("object/durable-inbox", "what comes to a queue accepted with acceptQueue waits in the store until the host takes it", suitedef.Laws("SUBSTRATE-OBJ-008"),
			suitedef.Needs(driver.HostInbox, driver.FileStore), durableInbox),
	}
}

// firstDecides answers a req twice, the second time after the first answer's ledger entry has expired.
func firstDecides(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Ours("session")
	c := n.Req(o.Addr, "?")
	q := n.Sent("", "a req is sent", c.Did, "req")
	n.Ack(q)
	s := c.Settled(n.Gets(o.Answer("res", q, "first")))
	if !t.Check(s != nil && string(s.Body) == "first", "SUBSTRATE-ANSWER-001", "the first answer settles the req", "settle res", driver.Effects{s}.First()) {
		return
	}
	n.Advance(8 * driver.Day)
	f := o.Answer("res", q, "second")
	got := n.Gets(f)
	n.Acked("SUBSTRATE-ANSWER-001", "a later answer is acked", got, f)
	t.Equal("SUBSTRATE-ANSWER-001", "a later answer is ignored", 0, len(got.Of(driver.DidSettle)))
}

// freesItsOwn answers an acked req while a second req is in flight, and checks that the second one's row is not freed.
func freesItsOwn(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Ours("session")
	first := n.Req(o.Addr, "first")
	q := n.Sent("", "a req is sent", first.Did, "req")
	n.Ack(q)
	second := n.Sent("", "a second req is sent", n.Req(o.Addr, "second").Did, "req")
	n.Silent("", "a send queued after an unacked req is not transmitted yet", n.Send(o.Addr, "behind").Did)
	answer := o.Answer("res", q, "!")
	got := n.Gets(answer)
	n.Acked("SUBSTRATE-ANSWER-004", "an answer is acked", got, answer)
	t.Check(first.Settled(got) != nil, "SUBSTRATE-ANSWER-004", "an answer settles its own call", "settle res", got.String())
	t.Equal("SUBSTRATE-ANSWER-004", "an answer does not free the outbox row of another op", 0, len(got.Frames("send")))
	answer = o.Answer("res", second, "!")
	next := n.Sent("SUBSTRATE-ANSWER-004", "an answer frees the row of its own op", n.Gets(answer), "send")
	t.Check(!next.Has("prev"), "SUBSTRATE-ANSWER-004", "an op freed by an answer counts as the predecessor, so the next op has no prev", "no prev", next.String())
}

// participants checks the stored records of two objects, one opened by each side.
func participants(t *driver.T) {
	n := t.Connected(driver.Setup{})
	want := []string{n.Local, n.Remote}
	slices.Sort(want)
	for _, o := range []*driver.Object{n.Theirs("session"), n.Ours("queue")} {
		got := "no record"
		for _, k := range n.Kept().Objects {
			if k.Obj == o.Addr {
				slices.Sort(k.Participants)
				got = fmt.Sprint(k.ObjKind, k.State, k.Participants)
			}
		}
		t.Equal("SUBSTRATE-OBJ-002", "after the accept the object has a record with both peers as participants", fmt.Sprint(o.Kind, "live", want), got)
	}
}

// durableInbox checks that the inbox of a queue that the host reads directly survives a restart and a close.
func durableInbox(t *driver.T) {
	const law = "SUBSTRATE-OBJ-008"
	n := t.Connected(driver.Setup{Store: driver.StoreFile})
	o := n.Object("queue")
	d := n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
	n.Ack(n.Sent("", "an accept is sent", n.Answer("accept", d, driver.AnswerRequest{Queue: true}), "accept"))
	takes := func(kind, body string) {
		f := o.Make(kind, body)
		got := n.Gets(f)
		n.Acked(law, "a "+kind+" is committed and acked", got, f)
		t.Equal(law, "an op on a queue accepted with acceptQueue is not delivered to the handler", 0, len(got.Of(driver.DidDeliver)))
	}
	for i := range 3 {
		takes("send", fmt.Sprint(i))
	}
	wait := func(when string, want ...string) {
		bodies := []string{}
		for _, r := range n.Inbox(o.Addr, 0) {
			bodies = append(bodies, string(r.Body))
		}
		t.Equal(law, when+" the host lists what waits, in the order of the commits", fmt.Sprint(want), fmt.Sprint(bodies))
	}
	wait("at first", "0", "1", "2")
	n.Inbox(o.Addr, 1)
	wait("after it has taken one", "1", "2")
	n.Restart()
	wait("after a restart", "1", "2")
	n.Connect()
	takes("send", "3")
	wait("after a restart and a send", "1", "2", "3")
	takes("close", "")
	wait("when the queue is closed", "1", "2", "3")
}
