package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeFailCases test failed store writes, and that data is written before it is sent.
func nodeFailCases() []conformance.Case {
	var out []conformance.Case
	for k := range 3 {
		title := fmt.Sprintf("of three sends the %s is not written", []string{"first", "second", "third"}[k])
		out = append(out, driver.Case(fmt.Sprintf("fail/enqueue-%d-of-3", k+1), title, suitedef.Laws("SUBSTRATE-OUTBOX-009", "SUBSTRATE-STORE-008"),
			suitedef.Needs(driver.Refusing), func(t *driver.T) { oneOfThree(t, k) }))
	}
	for _, verb := range []string{"open", "send", "req", "close"} {
		out = append(out, driver.Case("fail/call-"+verb, "the store refuses a call: "+verb, suitedef.Laws("SUBSTRATE-OUTBOX-009", "SUBSTRATE-OUTBOX-001"),
			suitedef.Needs(driver.Refusing), func(t *driver.T) { callFails(t, verb) }))
	}
	for _, verb := range []string{"accept", "reject", "respond", "end", "fail"} {
		out = append(out, driver.Case("fail/answer-"+verb, "the store refuses an answer: "+verb,
			suitedef.Laws("SUBSTRATE-OUTBOX-009", "SUBSTRATE-OUTBOX-001", "SUBSTRATE-ANSWER-001", "SUBSTRATE-ANSWER-002"),
			suitedef.Needs(driver.Refusing), func(t *driver.T) { answerFails(t, verb) }))
	}
	for _, store := range []string{driver.StoreMemory, driver.StoreFile} {
		for _, kind := range []string{"open", "send", "req", "close", "accept", "res"} {
			out = append(out, driver.Case("fail/commit-"+kind+"-"+store, "the store refuses to take what comes: "+kind+", store "+store,
				suitedef.Laws("SUBSTRATE-STORE-008", "SUBSTRATE-ACK-002", "SUBSTRATE-TOMBSTONE-004", "SUBSTRATE-DEDUPE-007"),
				append(driver.StoreNeeds(store), driver.Refusing),
				func(t *driver.T) { commitFails(t, kind, store) }))
		}
	}
	return append(out,
		driver.Case("fail/commit-err", "an err that cannot be written is neither acked nor answered",
			suitedef.Laws("SUBSTRATE-STORE-008", "SUBSTRATE-BOUNCE-002"),
			suitedef.Needs(driver.Refusing), func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Ours("session")
				c := n.Req(o.Addr, "?")
				q := n.Sent("", "a req is sent", c.Did, "req")
				n.Ack(q)
				f := o.Answer("err", q, "").With("code", "app_error")
				n.Refuse(0, 1)
				n.Silent("SUBSTRATE-STORE-008", "an err whose commit fails gets neither an ack nor an err", n.Gets(f))
				got := n.Gets(f)
				n.Acked("SUBSTRATE-STORE-008", "the err is committed and acked when it is resent", got, f)
				s := c.Settled(got)
				t.Check(s != nil && s.Code == "app_error", "SUBSTRATE-STORE-008", "the resent err settles the call", "settle app_error", got.String())
			}),
		driver.Case("fail/first-transmission", "what has not been written as sent is not sent",
			suitedef.Laws("SUBSTRATE-OUTBOX-008", "SUBSTRATE-RECONNECT-003"),
			suitedef.Needs(driver.Refusing), func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				n.Disconnect()
				n.Send(o.Addr, "a")
				n.Refuse(0, -1)
				n.Silent("SUBSTRATE-OUTBOX-008", "an op is not transmitted until its first-transmission time is stored", n.Connect())
				n.Silent("SUBSTRATE-OUTBOX-008", "the op stays unsent for as long as the store refuses writes", n.Advance(20_000))
				n.Refuse(0, 0)
				got := append(n.Advance(60_000), n.Reconnect()...)
				t.Check(len(got.Frames("send")) > 0, "SUBSTRATE-RECONNECT-003", "the op is transmitted once the store accepts writes again", "transmit send", got.String())
			}),
		driver.Case("fail/free", "the store refuses to free a row: nothing is lost, and the next op is sent once",
			suitedef.Laws("SUBSTRATE-STORE-008", "SUBSTRATE-OUTBOX-006", "SUBSTRATE-SEQ-001"), suitedef.Needs(driver.Refusing), freeFails),
		driver.Case("fail/lookup", "a ledger that cannot be read takes nothing and acks nothing", suitedef.Laws("SUBSTRATE-STORE-008", "SUBSTRATE-ACK-002"),
			suitedef.Needs(driver.Refusing), func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				f := o.Make("send", "a")
				n.RefuseCommits(driver.RefuseRequest{Node: n.Name, Times: -1, Reads: true})
				got := n.Gets(f)
				t.Check(len(got.Frames("ack")) == 0 && len(got.Of(driver.DidDeliver)) == 0, "SUBSTRATE-ACK-002", "no ack, no delivery",
					"neither", got.String())
				n.Refuse(0, 0)
				got = n.Gets(f)
				n.Acked("SUBSTRATE-STORE-008", "the op is committed and acked once the store works again", got, f)
				n.Single("SUBSTRATE-STORE-008", "and delivered", got, driver.DidDeliver)
			}),
		driver.Case("fail/others-go-on", "a store that refuses one op delays no other",
			suitedef.Laws("SUBSTRATE-SEQ-014", "SUBSTRATE-STORE-008"), suitedef.Needs(driver.Refusing), func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				a, b := n.Theirs("session"), n.Theirs("session")
				bad, good := a.Make("send", "bad"), b.Make("send", "good")
				n.Refuse(0, 1)
				n.Gets(bad)
				got := n.Gets(good)
				n.Acked("SUBSTRATE-SEQ-014", "the other object goes on", got, good)
				n.Single("SUBSTRATE-SEQ-014", "the op of the other object is delivered", got, driver.DidDeliver)
			}),
		driver.Case("fail/write-before-wire", "whatever is sent was written before",
			suitedef.Laws("SUBSTRATE-OUTBOX-001", "SUBSTRATE-ACK-002"), suitedef.Needs(driver.Refusing), writesFirst),
	)
}

// oneOfThree fails the store write of send k of three.
func oneOfThree(t *driver.T, k int) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	before := n.All.Frames("accept")[0].Seq()
	n.Disconnect()
	for i := range 3 {
		if i == k {
			n.Refuse(0, 1)
		}
		_, refused := n.TryCall("send", o.Addr, driver.CallRequest{Body: []byte(fmt.Sprint(i))})
		t.Check((refused != nil) == (i == k), "SUBSTRATE-OUTBOX-009", fmt.Sprintf("call %d of three, of which %d is not written", i+1, k+1),
			fmt.Sprint("refused ", i == k), fmt.Sprint("refused ", refused != nil))
	}
	got := n.Connect()
	for i := range 3 {
		if i == k {
			continue
		}
		f := n.Sent("SUBSTRATE-OUTBOX-009", "the others are sent", got, "send")
		before++
		t.Equal("SUBSTRATE-OUTBOX-009", "the calls that were stored are sent in call order", fmt.Sprint(i), string(f.Body))
		t.Equal("SUBSTRATE-OUTBOX-009", "the seqs have no gap", before, f.Seq())
		t.Check(!f.Has("prev") || f.Number("prev") == before-1, "SUBSTRATE-OUTBOX-009", "nothing is skipped", "no prev", f.String())
		got = n.Ack(f)
	}
}

// callFails fails the store write of an API call.
func callFails(t *driver.T, verb string) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	obj := o.Addr
	if verb == "open" {
		obj = n.Object("session").Addr
	}
	n.Refuse(0, 1)
	_, refused := n.TryCall(verb, obj, driver.CallRequest{})
	if !t.Check(refused != nil && refused.Name == driver.ErrStoreRefused, "SUBSTRATE-OUTBOX-009", "the call fails", driver.ErrStoreRefused, "the call succeeds") {
		return
	}
	t.Now("SUBSTRATE-OUTBOX-001", "an op or answer that could not be stored is not transmitted", refused.Did)
	n.Silent("SUBSTRATE-OUTBOX-001", "a call that could not be stored is not transmitted later", n.Advance(100_000))
	n.Silent("SUBSTRATE-OUTBOX-009", "a call that could not be stored is not transmitted after a reconnect", n.Reconnect())
	c := n.Call(verb, obj, driver.CallRequest{})
	f := n.Sent("SUBSTRATE-OUTBOX-009", "the same call succeeds afterwards", c.Did, verb)
	want := uint64(1)
	if verb != "open" {
		want = n.All.Frames("accept")[0].Seq() + 1
	}
	t.Equal("SUBSTRATE-OUTBOX-009", "the seq was not consumed", want, f.Seq())
}

// answerFails fails the store write of an answer.
func answerFails(t *driver.T, verb string) {
	n := t.Connected(driver.Setup{})
	var o *driver.Object
	var op *wire.Frame
	if verb == "accept" || verb == "reject" {
		o = n.Object("session")
		op = o.Make("open", "")
	} else {
		o = n.Theirs("session")
		op = o.Make("req", "?")
	}
	d := n.Single("", "the op is delivered", n.Gets(op), driver.DidDeliver)
	answer := driver.AnswerFor(verb)
	n.Refuse(0, 1)
	_, refused := n.TryAnswer(verb, d, answer)
	failed := refused != nil && refused.Name == driver.ErrStoreRefused
	if !t.Check(failed, "SUBSTRATE-OUTBOX-009", "the answer fails", driver.ErrStoreRefused, refused.String()) {
		return
	}
	t.Now("SUBSTRATE-OUTBOX-001", "an op or answer that could not be stored is not transmitted", refused.Did)
	n.Silent("SUBSTRATE-OUTBOX-001", "an answer that could not be stored is not transmitted after a reconnect", n.Reconnect())
	got, again := n.TryAnswer(verb, d, answer)
	if t.Check(again == nil, "SUBSTRATE-OUTBOX-009", "the op can still be answered", "an answer", "it is refused") {
		kind := map[string]string{"accept": "accept", "reject": "reject", "respond": "res", "end": "end", "fail": "err"}[verb]
		f := n.Sent("SUBSTRATE-ANSWER-002", "the answer is sent", got, kind)
		t.Equal("SUBSTRATE-ANSWER-001", "the answer carries the id of the op it answers", op.ID(), f.ID())
	}
}

// commitFails fails the commit of an incoming frame.
func commitFails(t *driver.T, kind, store string) {
	n := t.Connected(driver.Setup{Store: store})
	f := coming(n, kind)
	n.Refuse(0, 1)
	got := n.Gets(f)
	t.Now("SUBSTRATE-STORE-008", "a commit that fails acks and delivers nothing, and says store_unavailable", got, "transmit err")
	err := n.Sent("SUBSTRATE-STORE-008", "a retryable err", got, "err")
	t.Equal("SUBSTRATE-STORE-008", "the error has the code that the law requires", "store_unavailable", err.Code())
	t.Equal("SUBSTRATE-STORE-008", "the frame carries the id of the original op", f.ID(), err.ID())
	if store == driver.StoreFile {
		again := append(n.Restart(), n.Connect()...)
		t.Check(len(again.Of(driver.DidDeliver)) == 0, "SUBSTRATE-DEDUPE-007", "the failed commit leaves nothing to deliver after a restart", "no delivery", again.String())
	}
	got = n.Gets(f)
	n.Acked("SUBSTRATE-TOMBSTONE-004", "the resent op is committed: a retryable code leaves no tombstone", got, f)
	if kind != "accept" && kind != "res" {
		d := n.Single("SUBSTRATE-STORE-008", "and delivered", got, driver.DidDeliver)
		t.Check(d.ID == f.ID() && !d.Redelivered, "SUBSTRATE-STORE-008", "the resent op is delivered as new, not as a redelivery", f.ID(), d.String())
	} else if n.Lives == 0 {
		t.Check(len(got.Of(driver.DidSettle)) == 1, "SUBSTRATE-STORE-008", "the accepted frame settles the pending call", "settle", got.String())
	}
}

// coming brings the node into a state in which it accepts a frame of that kind, and returns the frame.
func coming(n *driver.Node, kind string) *wire.Frame {
	switch kind {
	case "open":
		o := n.Object("session")
		return o.Make("open", "")
	case "accept":
		o := n.Object("session")
		open := n.Sent("", "an open is sent", n.Open(o.Addr, "session").Did, "open")
		n.Ack(open)
		return o.Answer("accept", open, "")
	case "res":
		o := n.Ours("session")
		q := n.Sent("", "a req is sent", n.Req(o.Addr, "?").Did, "req")
		n.Ack(q)
		return o.Answer("res", q, "!")
	}
	o := n.Theirs("session")
	return o.Make(kind, "x")
}

// freeFails fails the store write that removes an acked row.
func freeFails(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	first := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
	c := n.Send(o.Addr, "b")
	n.Refuse(0, 1)
	n.Ack(first)
	got := n.Ack(first)
	var second *wire.Frame
	for _, f := range append(n.All.Frames("send"), n.Advance(11_000).Frames("send")...) {
		if string(f.Body) == "b" {
			second = f
		}
	}
	if !t.Check(second != nil, "SUBSTRATE-STORE-008", "the next op is sent once the ack has come again", "transmit send", got.String()) {
		return
	}
	t.Equal("SUBSTRATE-SEQ-001", "its seq is the next", first.Seq()+1, second.Seq())
	got = n.Ack(second)
	t.Check(c.Settled(got) != nil, "SUBSTRATE-STORE-008", "the next op is settled by its own ack", "settle ack", got.String())
	n.Silent("SUBSTRATE-OUTBOX-006", "nothing is left to be sent", n.Reconnect())
}

// writesFirst checks that the node commits before it sends a new op, answer or ack.
func writesFirst(t *driver.T) {
	n := t.Connected(driver.Setup{})
	wants := func(law, what string, did driver.Effects) driver.Effects {
		commits, sent := 0, 0
		for _, d := range did {
			switch d.Kind {
			case driver.DidCommit:
				commits++
			case driver.DidTransmit:
				sent++
				t.Check(commits > 0, law, what+" is written before anything is sent", "a commit, then a message", did.String())
			}
		}
		t.Check(sent > 0, "", what+" leads to a message", "a message", did.String())
		return did
	}
	for _, verb := range []string{"accept", "reject"} {
		o := n.Object("session")
		d := n.Single("", "an open is delivered", wants("SUBSTRATE-ACK-002", "an open of the peer", n.Gets(o.Make("open", ""))), driver.DidDeliver)
		wants("SUBSTRATE-OUTBOX-001", verb, n.Answer(verb, d, driver.AnswerFor(verb)))
	}
	for _, verb := range []string{"respond", "end", "fail"} {
		o := n.Theirs("session")
		d := n.Single("", "a req is delivered", wants("SUBSTRATE-ACK-002", "a req of the peer", n.Gets(o.Make("req", "?"))), driver.DidDeliver)
		wants("SUBSTRATE-OUTBOX-001", verb, n.Answer(verb, d, driver.AnswerFor(verb)))
	}
	wants("SUBSTRATE-OUTBOX-001", "open", n.Open(n.Object("session").Addr, "session").Did)
	for _, verb := range []string{"send", "req", "close"} {
		wants("SUBSTRATE-OUTBOX-001", verb, n.Call(verb, n.Theirs("session").Addr, driver.CallRequest{}).Did)
		o := n.Theirs("session")
		wants("SUBSTRATE-ACK-002", "a "+verb+" of the peer", n.Gets(o.Make(verb, "x")))
	}
}
