package node

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// newJournal returns a connected node that keeps its outbox in a journal.
func newJournal(t *driver.T) *driver.Node { return t.Connected(driver.Setup{Form: driver.FormJournal}) }

// journalCase returns a test case for a node that keeps its outbox in a journal.
func journalCase(name, title string, laws, options []string, do func(*driver.T)) conformance.Case {
	return driver.Case("journal/"+name, title, laws, append(suitedef.Needs(driver.JournalForm), options...), do)
}

// nodeJournalCases test an outbox that is stored in a journal.
func nodeJournalCases() []conformance.Case {
	return slices.Concat(writtenCases(), failedWriteCases(), unwrittenCases(), fullCases(), freedCases(), reloadedCases(), outlivedCases(), tornCases(), queueCases(), ownerCases())
}

// rowsOf formats frames in the same way as Node.Rows formats rows.
func rowsOf(sent []*wire.Frame) string {
	all := []string{}
	for _, f := range sent {
		all = append(all, fmt.Sprintf("%s %d %s %s", f.Kind(), f.Seq(), f.ID(), f.Body))
	}
	return fmt.Sprint(all)
}

// writtenFirst checks that a durable commit precedes the first frame of kind verb in got.
func writtenFirst(t *driver.T, got driver.Effects, verb string) {
	const law = "SUBSTRATE-JOURNAL-001"
	written := slices.IndexFunc(got, func(d *driver.Effect) bool { return d.Kind == driver.DidCommit && d.Durable })
	sent := slices.IndexFunc(got, func(d *driver.Effect) bool { return d.Kind == driver.DidTransmit && d.Frame.Kind() == verb })
	if t.Check(sent >= 0, law, "what is written is sent", "a "+verb, got.String()) {
		t.Check(written >= 0 && written < sent, law, "an op is durable in the journal before it is transmitted", "a durable commit, then "+verb, got.String())
	}
}

// writtenCases test that ops and answers are written before they are sent.
func writtenCases() (out []conformance.Case) {
	first := suitedef.Laws("SUBSTRATE-JOURNAL-001")
	for _, verb := range []string{"open", "send", "req", "close"} {
		out = append(out, journalCase(verb+"-is-written-first", verb+" is in the journal before it can be on the wire", first, suitedef.Needs(driver.Refusing), func(t *driver.T) {
			n := newJournal(t)
			o := n.Object("session")
			if verb != "open" {
				o = n.Ours("session")
			}
			writtenFirst(t, n.Call(verb, o.Addr, driver.CallRequest{ObjKind: o.Kind}).Did, verb)
		}))
	}
	for _, x := range []struct{ to, verb, sends string }{
		{"open", "accept", "accept"},
		{"open", "reject", "reject"},
		{"req", "respond", "res"},
		{"req", "end", "end"},
		{"req", "fail", "err"},
	} {
		out = append(out, journalCase(x.sends+"-is-written-first", x.sends+" is in the journal before it can be on the wire", first, suitedef.Needs(driver.Refusing), func(t *driver.T) {
			n := newJournal(t)
			o := n.Object("session")
			if x.to == "req" {
				o = n.Theirs("session")
			}
			d := n.Single("", "it is delivered", n.Gets(o.Make(x.to, "")), driver.DidDeliver)
			q := driver.AnswerRequest{}
			if x.verb == "reject" || x.verb == "fail" {
				q.Code = "app_error"
			}
			writtenFirst(t, n.Answer(x.verb, d, q), x.sends)
		}))
	}
	return append(out, journalCase("written-without-a-connection", "an op is on the disk when its call returns, connection or not", first, nil, func(t *driver.T) {
		n := newJournal(t)
		o := n.Ours("session")
		n.Disconnect()
		c := n.Send(o.Addr, "kept")
		n.Restart()
		sent := n.Drains(o, n.Connect())
		t.Equal("SUBSTRATE-JOURNAL-001", "the op is still in the journal after a crash", fmt.Sprintf("[send 2 %s kept]", c.ID), rowsOf(sent))
	}))
}

// journalRefusals are the ways in which a journal write can fail, with the options that each needs.
var journalRefusals = []struct {
	name, law string
	options   []string
	refuse    driver.RefuseRequest
}{
	{"refused", "SUBSTRATE-JOURNAL-003", suitedef.Needs(driver.Refusing, driver.Kept), driver.RefuseRequest{Times: 1}},
	{"aborted", "SUBSTRATE-JOURNAL-002", suitedef.Needs(driver.Refusing, driver.LateRefusal, driver.Kept), driver.RefuseRequest{Times: 1, Late: true}},
}

// failedWriteCases fail the write of each of three ops in turn.
func failedWriteCases() (out []conformance.Case) {
	const n = 3
	for _, how := range journalRefusals {
		for k := range n {
			for _, where := range []string{"online", "offline", "busy"} {
				out = append(out, journalCase(fmt.Sprintf("%s-%d-of-%d-%s", how.name, k+1, n, where), fmt.Sprintf("the write of op %d of %d is %s: it fails alone", k+1, n, how.name),
					suitedef.Laws(how.law, "SUBSTRATE-JOURNAL-004"), how.options, func(t *driver.T) { failsAlone(t, how.law, how.refuse, k, n, where) }))
			}
		}
	}
	return out
}

// failsAlone fails the write of op k of n, and checks that the others are sent in order with consecutive seqs.
func failsAlone(t *driver.T, law string, refuse driver.RefuseRequest, k, n int, where string) {
	x := newJournal(t)
	o := x.Ours("session")
	want := []string{}
	seq := 2
	var did driver.Effects
	sends := func(body string) {
		c := x.Send(o.Addr, body)
		did = append(did, c.Did...)
		want = append(want, fmt.Sprintf("send %d %s %s", seq, c.ID, body))
		seq++
	}
	switch where {
	case "offline":
		x.Disconnect()
	case "busy":
		sends("first")
	}
	for i := range n {
		body := fmt.Sprint(i + 1)
		if i == k {
			x.Unwritten(law, refuse, "send", o.Addr, driver.CallRequest{Body: []byte(body)})
			continue
		}
		sends(body)
	}
	if where == "offline" {
		did = x.Connect()
	}
	sent := x.Drains(o, did)
	t.Equal("SUBSTRATE-JOURNAL-004", "the others are sent in order, under seqs without a hole", fmt.Sprint(want), rowsOf(sent))
	for _, f := range sent {
		t.Check(!f.Has("prev"), "SUBSTRATE-JOURNAL-004", "no seq is missing, and so there is no prev", "a frame without prev", f.String())
	}
}

// unwrittenCases test that a failed write leaves no row or object and uses up no seq.
func unwrittenCases() (out []conformance.Case) {
	for _, how := range journalRefusals {
		out = append(out,
			journalCase(how.name+"-and-a-crash", "what was not written is not there after a crash either", suitedef.Laws(how.law, "SUBSTRATE-JOURNAL-004"), how.options, func(t *driver.T) {
				n := newJournal(t)
				o := n.Ours("session")
				n.Disconnect()
				first := n.Send(o.Addr, "1")
				n.Unwritten(how.law, how.refuse, "send", o.Addr, driver.CallRequest{Body: []byte("lost")})
				n.Restart()
				second := n.Send(o.Addr, "2")
				sent := n.Drains(o, n.Connect())
				t.Equal("SUBSTRATE-JOURNAL-004", "only the ops that were written are sent after the crash", fmt.Sprintf("[send 2 %s 1 send 3 %s 2]", first.ID, second.ID), rowsOf(sent))
			}),
			journalCase(how.name+"-answer", "an answer that is not written can be given again, under the same seq", suitedef.Laws(how.law, "SUBSTRATE-JOURNAL-004"), how.options, func(t *driver.T) {
				n := newJournal(t)
				o := n.Theirs("session")
				d := n.Single("", "a req is delivered", n.Gets(o.Make("req", "?")), driver.DidDeliver)
				q := how.refuse
				q.Node = n.Name
				n.RefuseCommits(q)
				_, refused := n.TryAnswer("respond", d, driver.AnswerRequest{Body: []byte("!")})
				n.RefuseCommits(driver.RefuseRequest{Node: n.Name})
				if !t.Check(refused != nil && refused.Name == driver.ErrStoreRefused, how.law, "the answer fails with the store's error", driver.ErrStoreRefused, fmt.Sprintf("%+v", refused)) {
					return
				}
				n.Quietly(how.law, "nothing is on the wire", refused.Did)
				res := n.Sent("SUBSTRATE-JOURNAL-004", "it can be given again", n.Respond(d, "!"), "res")
				t.Equal("SUBSTRATE-JOURNAL-004", "the repeated answer gets the seq that the failed one did not consume", uint64(2), res.Seq())
			}),
			journalCase(how.name+"-open", "an open that is not written leaves no object", suitedef.Laws(how.law, "SUBSTRATE-JOURNAL-004"), how.options, func(t *driver.T) {
				n := newJournal(t)
				o := n.Object("session")
				n.Unwritten(how.law, how.refuse, "open", o.Addr, driver.CallRequest{ObjKind: o.Kind})
				t.Equal("SUBSTRATE-JOURNAL-004", "no object is left", 0, len(n.Kept().Objects))
				c, refused := n.TryCall("open", o.Addr, driver.CallRequest{ObjKind: o.Kind})
				if !t.Check(refused == nil, "SUBSTRATE-JOURNAL-004", "it can be opened", "no refusal", fmt.Sprintf("%+v", refused)) {
					return
				}
				open := n.Sent("SUBSTRATE-JOURNAL-004", "it is sent then", c.Did, "open")
				t.Equal("SUBSTRATE-JOURNAL-004", "the failed open consumed no seq, so the next open has the first seq", uint64(1), open.Seq())
			}),
		)
	}
	return out
}

// fullCases test the metrics after a failed write, and a journal that reaches its quota.
func fullCases() []conformance.Case {
	return []conformance.Case{
		journalCase("refused-without-a-trace", "a write that fails changes no depth and counts nothing as queued", suitedef.Laws("SUBSTRATE-JOURNAL-004", "SUBSTRATE-JOURNAL-003"), suitedef.Needs(driver.Refusing, driver.Signals, driver.Kept), func(t *driver.T) {
			n := newJournal(t)
			o := n.Ours("session")
			n.Send(o.Addr, "1")
			n.Signals()
			n.Unwritten("SUBSTRATE-JOURNAL-003", driver.RefuseRequest{Times: 1}, "send", o.Addr, driver.CallRequest{Body: []byte("lost")})
			r := n.Signals()
			t.Equal("SUBSTRATE-JOURNAL-004", "nothing is queued", 0, int(r.Count("substrate.ops.enqueued")))
			for _, m := range r.Measures {
				t.Check(m.Name != "substrate.outbox.depth" || m.Value == 1, "SUBSTRATE-JOURNAL-004", "the depth is what it was", "1", fmt.Sprintf("%+v", m))
			}
		}),
		journalCase("quota", "a journal that is full refuses calls until there is room", suitedef.Laws("SUBSTRATE-JOURNAL-003", "SUBSTRATE-JOURNAL-004"), suitedef.Needs(driver.Quota, driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{Form: driver.FormJournal, Quota: 8192})
			o := n.Ours("session")
			body := string(slices.Repeat([]byte{'x'}, 1000))
			did := n.Send(o.Addr, body).Did
			var refused *driver.RefusedCall
			for range 16 {
				_, refused = n.TryCall("send", o.Addr, driver.CallRequest{Body: []byte(body)})
				if refused != nil {
					break
				}
			}
			if !t.Check(refused != nil && refused.Name == driver.ErrStoreRefused, "SUBSTRATE-JOURNAL-003", "17 bodies of 1000 octets do not fit into 8192", driver.ErrStoreRefused, fmt.Sprintf("%+v", refused)) {
				return
			}
			rows := n.Rows()
			sent := n.Drains(o, did)
			t.Equal("SUBSTRATE-JOURNAL-004", "what is sent is what was written", rows, rowsOf(sent))
			last := n.Sent("SUBSTRATE-JOURNAL-003", "there is room again", n.Send(o.Addr, "y").Did, "send")
			t.Equal("SUBSTRATE-JOURNAL-004", "and no seq is missing", uint64(len(sent))+2, last.Seq())
		}),
	}
}

// refusedAs returns the code of an error from TryNew, or its name if it has no code.
func refusedAs(thrown *adapter.TargetError) (code string) {
	if thrown == nil {
		return "no error"
	}
	if raw, given := thrown.Members["code"]; !given || json.Unmarshal(raw, &code) != nil {
		return thrown.Name
	}
	return code
}
