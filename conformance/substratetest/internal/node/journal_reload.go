package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// outboxHorizon is how long after its first transmission a row may be resent, in ms (SUBSTRATE-OUTBOX-008).
const outboxHorizon = 601_200_000

// freedCases test that an ack removes its row from the journal.
func freedCases() []conformance.Case {
	freed := suitedef.Laws("SUBSTRATE-JOURNAL-005")
	return []conformance.Case{
		journalCase("freed-by-its-ack", "a row is gone with the ack that has its receipt, and with no other", freed, suitedef.Needs(driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			f := n.Sent("", "it is sent", n.Send(o.Addr, "x").Did, "send")
			n.Gets(wire.AckOf(f).With("receipt", []byte("another")))
			n.Gets(wire.AckOf(f).With("id", "another"))
			t.Equal("SUBSTRATE-JOURNAL-005", "an ack with another receipt does not delete the journal row", rowsOf([]*wire.Frame{f}), n.Rows())
			n.Ack(f)
			t.Equal("SUBSTRATE-JOURNAL-005", "the ack with the row's receipt deletes the journal row", "[]", n.Rows())
		}),
		journalCase("freed-for-good", "a row that was freed before a later write is not sent after a crash", freed, suitedef.Needs(driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			n.Ack(n.Sent("", "it is sent", n.Send(o.Addr, "freed").Did, "send"))
			c := n.Send(o.Addr, "left")
			n.Restart()
			t.Equal("SUBSTRATE-JOURNAL-005", "the later one alone is left", fmt.Sprintf("[send 3 %s left]", c.ID), n.Rows())
		}),
		journalCase("deletion-that-is-lost", "a row whose deletion is lost is sent again as it was, and freed by the ack of the duplicate", freed, suitedef.Needs(driver.Refusing, driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			f := n.Sent("", "it is sent", n.Send(o.Addr, "x").Did, "send")
			n.Refuse(0, -1)
			n.Ack(f)
			n.Restart()
			n.Refuse(0, 0)
			again := n.Sent("SUBSTRATE-JOURNAL-005", "it comes again", n.Connect(), "send")
			t.Equal("SUBSTRATE-JOURNAL-005", "the row is resent unchanged after its deletion was lost", rowsOf([]*wire.Frame{f}), rowsOf([]*wire.Frame{again}))
			n.Ack(again)
			t.Equal("SUBSTRATE-JOURNAL-005", "the ack of the duplicate deletes the journal row", "[]", n.Rows())
			n.Quietly("SUBSTRATE-JOURNAL-005", "it is not sent a third time", append(n.Reconnect(), n.Advance(60_000)...))
		}),
		journalCase("crash-after-the-ack", "a crash right after an ack causes a duplicate at most", freed, nil, func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			f := n.Sent("", "it is sent", n.Send(o.Addr, "x").Did, "send")
			n.Ack(f)
			n.Restart()
			got := n.Connect()
			if again := got.Frames("send"); len(again) > 0 {
				t.Equal("SUBSTRATE-JOURNAL-005", "the same op", rowsOf([]*wire.Frame{f}), rowsOf(again))
				n.Ack(again[0])
			}
			next := n.Sent("SUBSTRATE-JOURNAL-005", "after the crash the next op is sent", n.Send(o.Addr, "y").Did, "send")
			t.Equal("SUBSTRATE-JOURNAL-005", "after the crash the next op has the next seq", f.Seq()+1, next.Seq())
		}),
	}
}

// reloadedCases restart a node with each combination of queued and acked ops.
func reloadedCases() (out []conformance.Case) {
	const n = 3
	reload := suitedef.Laws("SUBSTRATE-JOURNAL-006")
	for queued := range n + 1 {
		for acked := range queued + 1 {
			out = append(out, journalCase(fmt.Sprintf("reload-with-%d-queued-and-%d-acked", queued, acked), "what is left after a reload is sent in order, and what is new comes after it",
				reload, nil, func(t *driver.T) { reloads(t, queued, acked) }))
		}
	}
	return append(out,
		journalCase("reload-with-several-objects", "each object has its rows back, in the order of its seqs", reload, suitedef.Needs(driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			objs := []*driver.Object{n.Ours("session"), n.Ours("queue"), n.Ours("session")}
			n.Disconnect()
			want := make([]string, len(objs))
			for i := range 4 {
				for k, o := range objs {
					c := n.Send(o.Addr, fmt.Sprint(i))
					want[k] += fmt.Sprintf("send %d %s %d ", i+2, c.ID, i)
				}
			}
			n.Restart()
			got := n.Connect()
			for k, o := range objs {
				t.Equal("SUBSTRATE-JOURNAL-006", "all journal rows of an object are resent in seq order", "["+want[k][:len(want[k])-1]+"]", rowsOf(n.Drains(o, got)))
			}
			t.Equal("SUBSTRATE-JOURNAL-006", "nothing is left", "[]", n.Rows())
		}),
		journalCase("reload-twice", "a reload before anything was sent loses nothing", reload, nil, func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			n.Disconnect()
			a := n.Send(o.Addr, "a")
			n.Restart()
			b := n.Send(o.Addr, "b")
			n.Restart()
			n.Restart()
			t.Equal("SUBSTRATE-JOURNAL-006", "both are sent", fmt.Sprintf("[send 2 %s a send 3 %s b]", a.ID, b.ID), rowsOf(n.Drains(o, n.Connect())))
		}),
	)
}

// outlivedCases test which rows are resent after a reload, and when they expire.
func outlivedCases() []conformance.Case {
	reload := suitedef.Laws("SUBSTRATE-JOURNAL-006")
	return []conformance.Case{
		journalCase("reload-keeps-answers", "an answer is sent after a reload as well", reload, nil, func(t *driver.T) {
			n := newJournal(t)
			o := n.Object("session")
			d := n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
			accept := n.Sent("", "it is accepted", n.Accept(d), "accept")
			n.Restart()
			t.Equal("SUBSTRATE-JOURNAL-006", "the accept comes again", rowsOf([]*wire.Frame{accept}), rowsOf(n.Drains(o, n.Connect())))
		}),
		journalCase("reload-after-six-days", "time alone takes no row", reload, nil, func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			f := n.Sent("", "it is sent", n.Send(o.Addr, "x").Did, "send")
			n.RestartAfter(outboxHorizon - 10_000)
			t.Equal("SUBSTRATE-JOURNAL-006", "it is sent again", rowsOf([]*wire.Frame{f}), rowsOf(n.Drains(o, n.Connect())))
		}),
		journalCase("reload-after-the-horizon", "a row that was first sent 7 days less an hour ago is purged after a reload, and one that never was is not", suitedef.Laws("SUBSTRATE-OUTBOX-008"),
			suitedef.Needs(driver.Happenings), func(t *driver.T) {
				n := newJournal(t)
				o := n.Ours("session")
				f := n.Sent("", "it is sent", n.Send(o.Addr, "x").Did, "send")
				c := n.Send(o.Addr, "y")
				n.RestartAfter(outboxHorizon)
				got := append(n.Connect(), n.Advance(0)...)
				t.Equal("SUBSTRATE-OUTBOX-008", "only the row that was never transmitted is sent after the reload", fmt.Sprintf("[send 3 %s y]", c.ID), rowsOf(got.Frames("send")))
				var gone []string
				for _, d := range n.All.Events("bridge/futile") {
					gone = append(gone, d.ID+" "+d.Code)
				}
				t.Equal("SUBSTRATE-OUTBOX-008", "one event", fmt.Sprint([]string{f.ID() + " expired"}), fmt.Sprint(gone))
			}),
	}
}

// reloads queues ops, acks some of them, restarts the node, and checks that the rest are resent in order.
func reloads(t *driver.T, queued, acked int) {
	n := newJournal(t)
	o := n.Ours("session")
	var ids []string
	var did driver.Effects
	for i := range queued {
		c := n.Send(o.Addr, fmt.Sprint(i))
		ids, did = append(ids, c.ID), append(did, c.Did...)
	}
	for range acked {
		did = n.Ack(n.Sent("", "the head is in flight", did, "send"))
	}
	n.Restart()
	fresh := n.Send(o.Addr, "fresh")
	n.Quietly("SUBSTRATE-JOURNAL-006", "there is no connection", fresh.Did)
	got := n.Connect()
	head := n.Sent("SUBSTRATE-JOURNAL-006", "what is left is sent again", got, "send")
	t.Check(head.Seq() <= uint64(acked)+2, "SUBSTRATE-JOURNAL-006", "the first that is left goes first", fmt.Sprint("seq ", acked+2, " at most"), head.String())
	sent := n.Drains(o, got)
	// The most recently acked ops may be resent, because their deletion need not be durable yet (SUBSTRATE-JOURNAL-005).
	for acked > 0 && len(sent) > queued-acked+1 {
		acked--
	}
	want := []string{}
	for i := acked; i < queued; i++ {
		want = append(want, fmt.Sprintf("send %d %s %d", i+2, ids[i], i))
	}
	want = append(want, fmt.Sprintf("send %d %s fresh", queued+2, fresh.ID))
	t.Equal("SUBSTRATE-JOURNAL-006", "the remaining rows are sent in order with their ids, before new ops", fmt.Sprint(want), rowsOf(sent))
}

// tornCases test recovery from a journal that ends in the middle of a record.
func tornCases() (out []conformance.Case) {
	for _, torn := range []int{1, 4, 8, 9, 40, 1 << 16} {
		out = append(out, journalCase(fmt.Sprintf("torn-after-%d-octets", torn), "a write that a crash tore is cut off, and all before it is there", suitedef.Laws("SUBSTRATE-JOURNAL-006"), suitedef.Needs(driver.TornJournal, driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			n.Disconnect()
			n.Send(o.Addr, "a")
			n.Send(o.Addr, "b")
			rows := n.Rows()
			n.Torn(torn)
			t.Equal("SUBSTRATE-JOURNAL-006", "rows written before the torn write are restored", rows, n.Rows())
			n.Send(o.Addr, "c")
			rows = n.Rows()
			n.Torn(torn)
			t.Equal("SUBSTRATE-JOURNAL-006", "rows written after recovery from a torn write are restored too", rows, n.Rows())
			t.Equal("SUBSTRATE-JOURNAL-006", "and it is sent", rows, rowsOf(n.Drains(o, n.Connect())))
		}))
	}
	return out
}

// queueCases test that a node with a journal refuses acceptQueue.
func queueCases() (out []conformance.Case) {
	const law = "SUBSTRATE-JOURNAL-007"
	refused := func(t *driver.T, n *driver.Node, d *driver.Effect) {
		rows, objects := n.Rows(), fmt.Sprint(n.Kept().Objects)
		_, refused := n.TryAnswer("accept", d, driver.AnswerRequest{Queue: true})
		if !t.Check(refused != nil && refused.Code == "unsupported", law, "acceptQueue fails", "unsupported", fmt.Sprintf("%+v", refused)) {
			t.Stop()
		}
		t.Equal(law, "nothing is queued", rows, n.Rows())
		t.Equal(law, "nothing is accepted", objects, fmt.Sprint(n.Kept().Objects))
		n.Quietly(law, "nothing is sent", n.Advance(60_000))
		n.Sent(law, "after acceptQueue fails, a plain accept still works", n.Accept(d), "accept")
	}
	return append(out,
		journalCase("accept-queue", "acceptQueue is refused at once", suitedef.Laws(law), suitedef.Needs(driver.HostInbox, driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Object("queue")
			refused(t, n, n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver))
		}),
		journalCase("accept-queue-of-a-feed", "acceptQueue of what comes by a feed is refused at once", suitedef.Laws(law), suitedef.Needs(driver.Feeds, driver.HostInbox, driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{Form: driver.FormJournal, Feeds: true})
			s := &stream{Object: n.Object("queue"), seqs: []uint64{4}}
			n.Follow(s.Addr, s.Kind, 0)
			open := s.At("open", 4, "").Without("receipt").With("prev", 0)
			refused(t, n, n.Single("", "an open is delivered", n.Gets(open), driver.DidDeliver))
		}),
		journalCase("accept-queue-after-a-reload", "acceptQueue is refused after a reload as before", suitedef.Laws(law), suitedef.Needs(driver.HostInbox, driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			n.Restart()
			n.Connect()
			o := n.Object("queue")
			refused(t, n, n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver))
		}),
	)
}

// ownerCases test that only one node at a time can open a journal.
func ownerCases() []conformance.Case {
	const law = "SUBSTRATE-JOURNAL-008"
	return []conformance.Case{
		journalCase("one-owner", "a journal that is open cannot be opened a second time, and can be once it is closed", suitedef.Laws(law), suitedef.Needs(driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			n.Disconnect()
			a := n.Send(o.Addr, "a")
			for range 2 {
				_, thrown := t.TryNew(driver.Setup{Form: driver.FormJournal, With: n})
				t.Equal(law, "the second open fails", "journal_locked", refusedAs(thrown))
			}
			b := n.Send(o.Addr, "b")
			rows := n.Rows()
			t.Equal(law, "the current owner keeps working", fmt.Sprintf("[send 2 %s a send 3 %s b]", a.ID, b.ID), rows)
			n.Stop()
			next, thrown := t.TryNew(driver.Setup{Form: driver.FormJournal, With: n})
			if !t.Check(thrown == nil, law, "the journal can be opened after its owner has closed it", "a node", fmt.Sprint(thrown)) {
				return
			}
			t.Equal(law, "the next owner of the journal finds its rows", rows, next.Rows())
			t.Equal(law, "and it is sent", rows, rowsOf(next.Drains(&driver.Object{Node: next, Addr: o.Addr, Kind: o.Kind}, next.Connect())))
		}),
		journalCase("one-owner-after-a-crash", "a crash gives the journal up, and the next owner has it alone", suitedef.Laws(law), nil, func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			n.Restart()
			n.Connect()
			_, thrown := t.TryNew(driver.Setup{Form: driver.FormJournal, With: n})
			t.Equal(law, "the second open fails", "journal_locked", refusedAs(thrown))
			n.Sent(law, "the current owner keeps working", n.Send(o.Addr, "x").Did, "send")
		}),
		journalCase("a-journal-for-each", "journals of two nodes are apart", suitedef.Laws(law), suitedef.Needs(driver.Kept), func(t *driver.T) {
			a, b := newJournal(t), newJournal(t)
			o := a.Ours("session")
			a.Disconnect()
			a.Send(o.Addr, "x")
			t.Equal(law, "the other has none of its rows", "[]", b.Rows())
			b.Restart()
			t.Equal(law, "a node has no rows of another node's journal after a reload", "[]", b.Rows())
		}),
	}
}
