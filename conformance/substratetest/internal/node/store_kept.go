package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A lastingStore is a kind of store that survives a restart, with the option that it needs.
type lastingStore struct{ name, option string }

func lastingStores() []lastingStore {
	return []lastingStore{{driver.StoreHost, driver.HostStore}, {driver.StoreFile, driver.FileStore}, {driver.FormJournal, driver.JournalForm}}
}

// setup returns the Setup of a node with this store.
func (s lastingStore) setup() driver.Setup {
	if s.name == driver.FormJournal {
		return driver.Setup{Form: driver.FormJournal}
	}
	return driver.Setup{Store: s.name}
}

// storeKeptCases test what each kind of store preserves across a restart.
func storeKeptCases() []conformance.Case {
	var out []conformance.Case
	for _, s := range lastingStores() {
		out = append(out,
			driver.Case("store/none-and-empty-"+s.name, "a body of no octets is kept apart from none ("+s.name+")", suitedef.Laws("SUBSTRATE-STORE-010"), suitedef.Needs(s.option), func(t *driver.T) {
				noneAndEmpty(t, s.setup())
			}),
			driver.Case("store/counters-outlive-"+s.name, "the counters of an object outlive its record ("+s.name+")",
				suitedef.Laws("SUBSTRATE-STORE-010", "SUBSTRATE-STORE-001"), suitedef.Needs(s.option, driver.Kept), func(t *driver.T) {
					countersOutlive(t, s.setup())
				}))
		if s.name == driver.FormJournal {
			continue
		}
		out = append(out, driver.Case("store/four-tables-"+s.name, "outbox, inbox, ledger and registry are all in the one store ("+s.name+")",
			suitedef.Laws("SUBSTRATE-STORE-001"), suitedef.Needs(s.option, driver.Kept), func(t *driver.T) {
				fourTables(t, s.setup())
			}))
	}
	return out
}

// noneAndEmpty checks that absent and empty bodies and caps stay distinct across a restart.
func noneAndEmpty(t *driver.T, s driver.Setup) {
	const law = "SUBSTRATE-STORE-010"
	n := t.New(s)
	for _, octets := range [][]byte{nil, {}, {0}, []byte("text")} {
		o := n.Object("session")
		n.Call("open", o.Addr, driver.CallRequest{ObjKind: "session", Cap: octets})
		n.Restart()
		open := n.Sent("", "the open is sent", n.Connect(), "open")
		capsule, has := open.Env["cap"].([]byte)
		t.Check(has == (octets != nil) && slices.Equal(capsule, octets), law, "a cap of no octets is kept apart from none", fmt.Sprintf("%v: %x", octets != nil, octets), open.String())
		n.Gets(o.Answer("accept", open, ""))
		n.Ack(open)
		n.Disconnect()
		n.Call("send", o.Addr, driver.CallRequest{Body: octets})
		n.Restart()
		send := n.Sent("", "the send is sent", n.Connect(), "send")
		t.Check((send.Body != nil) == (octets != nil) && slices.Equal(send.Body, octets), law, "a body of no octets is kept apart from none", fmt.Sprintf("%v: %x", octets != nil, octets), send.String())
		n.Ack(send)
		n.Disconnect()
	}
	if s.Form == driver.FormJournal {
		return
	}
	n.Connect()
	for _, octets := range [][]byte{nil, {}, {0}} {
		o := n.Theirs("session")
		n.Gets(o.Make("send", "").Carrying(octets))
		n.Restart()
		n.Connect()
		found := false
		for _, d := range n.All.Of(driver.DidDeliver) {
			if d.Obj == o.Addr && d.Redelivered && d.Verb == "send" {
				found = true
				t.Check((d.Body != nil) == (octets != nil) && slices.Equal(d.Body, octets), law, "in the inbox too", fmt.Sprintf("%v: %x", octets != nil, octets), d.String())
			}
		}
		t.Check(found, "SUBSTRATE-STORE-010", "what was not handled is delivered again", "a delivery", "none")
	}
}

// countersOutlive checks that seqs continue when an object is reopened after its record has expired.
func countersOutlive(t *driver.T, s driver.Setup) {
	const law = "SUBSTRATE-STORE-010"
	n := t.Connected(s)
	o := n.Ours("session")
	for range 3 {
		n.Ack(n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send"))
	}
	last := n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close")
	n.Ack(last)
	n.Disconnect()
	n.RestartAfter(15 * 24 * 3_600_000)
	n.Advance(3_600_000)
	for _, kept := range n.Kept().Objects {
		t.Check(kept.Obj != o.Addr, "", "the record has expired", "no record", kept.State)
	}
	// The record's deletion need not be durable by itself, so force it with a durable write.
	n.Open(n.Object("session").Addr, "session")
	n.Restart()
	n.Connect()
	open := n.Sent("", "an open is sent", n.Open(o.Addr, "session").Did, "open")
	t.Equal(law, "counters outlive the record of their object", last.Seq()+1, open.Seq())
}

// fourTables checks that the outbox, inbox, ledger and object registry all survive a restart.
func fourTables(t *driver.T, s driver.Setup) {
	const law = "SUBSTRATE-STORE-001"
	n := t.Connected(s)
	o := n.Theirs("session")
	taken, waits := o.Make("send", "taken"), o.Make("send", "waits")
	n.Handled(n.Single("", "an op is delivered", n.Gets(taken), driver.DidDeliver))
	n.Single("", "another is delivered", n.Gets(waits), driver.DidDeliver)
	n.Send(o.Addr, "queued")
	before := n.Kept()
	did := n.Restart()
	t.Equal(law, "the stored state is the same before and after a restart", before, n.Kept())
	did = append(did, n.Connect()...)
	t.Equal(law, "the outbox is there", "queued", string(n.Sent(law, "the head of the outbox is sent", did, "send").Body))
	t.Equal(law, "the inbox is there", 1, delivered(did, waits))
	t.Equal(law, "an op that was already handled is not delivered after a restart", 0, delivered(did, taken))
	for _, f := range []*wire.Frame{taken, waits} {
		got := n.Gets(f)
		n.Acked(law, "the ledger is there: a copy is acked", got, f)
		t.Equal(law, "a duplicate op is not delivered again", 0, delivered(got, f))
	}
	_, refused := n.TryCall("open", o.Addr, driver.CallRequest{ObjKind: "session"})
	t.Check(refused != nil && refused.Code == "already_exists", law, "the registry is there: the object is live", "already_exists", fmt.Sprint(refused))
}

// storeFailureCases test failing store writes and reads.
func storeFailureCases() []conformance.Case {
	const law = "SUBSTRATE-STORE-008"
	lies := suitedef.Laws(law)
	out := []conformance.Case{
		driver.Case("store/refused-commit", "an op whose commit fails is not acked, leaves nothing, and is told to come later", lies, suitedef.Needs(driver.Refusing, driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			for _, verb := range []string{"send", "req", "close"} {
				f := o.At(verb, o.Seq+1, "x")
				before := n.Kept()
				n.Refuse(0, 2)
				for range 2 {
					t.Now(law, "the receiver sends no ack and answers with a retryable err: "+verb, n.Gets(f), "transmit err code=store_unavailable")
				}
				t.Equal(law, "it rolls back", before, n.Kept())
				got := n.Gets(f)
				n.Acked(law, "when it comes again it is taken", got, f)
				o.Seq++
				if d := got.Of(driver.DidDeliver); len(d) == 1 && verb != "close" {
					if verb == "req" {
						n.Respond(d[0], "!")
					} else {
						n.Handled(d[0])
					}
				}
			}
			open := n.Object("session")
			f := open.Make("open", "")
			n.Refuse(0, 1)
			t.Now(law, "an open", n.Gets(f), "transmit err code=store_unavailable")
			n.Single(law, "when it comes again it is taken", n.Gets(f), driver.DidDeliver)
		}),
		driver.Case("store/refused-lookup", "an op of which the ledger cannot be asked is told to come later", lies, suitedef.Needs(driver.Refusing), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			known, fresh := o.Make("send", "known"), o.Make("send", "fresh")
			n.Gets(known)
			n.RefuseCommits(driver.RefuseRequest{Node: n.Name, Times: -1, Reads: true})
			for _, f := range []*wire.Frame{known, fresh} {
				t.Now(law, "an op is bounced with store_unavailable when the ledger cannot be read", n.Gets(f), "transmit err code=store_unavailable")
			}
			n.Refuse(0, 0)
			n.Acked(law, "the known one is acked when it is found", n.Gets(known), known)
			n.Acked(law, "the fresh one is taken", n.Gets(fresh), fresh)
			t.Equal(law, "each is delivered once", []int{1, 0}, []int{delivered(n.All, known), delivered(n.All, fresh)})
		}),
		driver.Case("store/refused-enqueue", "a call that is not written fails, and nothing of it is there", lies, suitedef.Needs(driver.Refusing, driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			for _, verb := range []string{"send", "req", "close", "open"} {
				before := n.Kept()
				obj := o.Addr
				if verb == "open" {
					obj = n.Object("session").Addr
				}
				n.Refuse(0, 1)
				_, refused := n.TryCall(verb, obj, driver.CallRequest{ObjKind: "session", Body: []byte("x")})
				if verb != "open" {
					_, refused = refusedAgain(n, refused, verb, obj)
				}
				t.Check(refused != nil && refused.Name == driver.ErrStoreRefused, law, "if an enqueue write fails the call fails: "+verb, driver.ErrStoreRefused, fmt.Sprint(refused))
				t.Equal(law, "nothing is written", before, n.Kept())
			}
			n.Refuse(0, 0)
			f := n.Sent(law, "the next call is sent", n.Send(o.Addr, "next").Did, "send")
			t.Equal(law, "it has the seq of the one that failed", o.Open.Seq()+1, f.Seq())
		}),
		driver.Case("store/refused-err", "an err whose commit fails is not answered", lies, suitedef.Needs(driver.Refusing), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			req := n.Sent("", "a req is sent", n.Req(o.Addr, "?").Did, "req")
			n.Ack(req)
			f := o.Answer("err", req, "").With("code", "app_error")
			n.Refuse(0, 1)
			n.Silent(law, "an err whose commit fails is not answered with an err", n.Gets(f))
			got := n.Gets(f)
			n.Acked(law, "when it comes again it is taken", got, f)
			n.Single(law, "the resent err settles the call", got, driver.DidSettle)
		}),
	}
	for every := range 6 {
		out = append(out, driver.Case(fmt.Sprint("store/every-", every+2), fmt.Sprintf("memory is what is kept while one step in %d fails", every+2),
			suitedef.Laws(law), suitedef.Needs(driver.Refusing, driver.HostStore, driver.Kept), func(t *driver.T) {
				failing(t, every+2)
			}))
	}
	return out
}

// refusedAgain returns obj and refused, but blocks the case if the refusal came from the node itself rather than from a store failure.
func refusedAgain(n *driver.Node, refused *driver.RefusedCall, verb, obj string) (string, *driver.RefusedCall) {
	if refused != nil && refused.Name == driver.ErrRefusedCall {
		n.T.Blocked("prerequisite", "%s on %s is refused: %s", verb, obj, refused.Code)
	}
	return obj, refused
}

// A failingRun is a node whose commits fail now and then.
type failingRun struct {
	n            *driver.Node
	ours, theirs *driver.Object
	sent         *wire.Frame // the peer's op that is not acked yet
	sends        int
	taken        []string // ids of the peer's acked ops
	handled      int
	commits      int
}

// failing injects a store failure into one step out of every few (the argument every), and compares memory with the store after each step.
func failing(t *driver.T, every int) {
	const law = "SUBSTRATE-STORE-008"
	n := t.Durable()
	r := &failingRun{n: n, ours: n.Ours("session"), theirs: n.Theirs("session")}
	for range 12 {
		for _, do := range []func(){r.call, r.get, r.free, r.done} {
			r.commits++
			if r.commits%every == 0 {
				n.Refuse(0, 1)
			}
			do()
			n.Refuse(0, 0)
			if !r.compare() {
				return
			}
		}
	}
	before := len(n.All)
	n.Restart()
	n.Connect()
	waited := slices.Clone(r.taken[r.handled:])
	for r.handled < len(r.taken) {
		handled := r.handled
		r.done()
		if handled == r.handled {
			break
		}
	}
	again := []string{}
	for _, d := range n.All[before:].Of(driver.DidDeliver) {
		again = append(again, d.ID)
	}
	t.Equal(law, "after a restart what was acked and not handled is delivered, in order", waited, again)
	f := r.theirs.At("send", r.theirs.Seq+1, "after")
	n.Acked(law, "and the frontier is where it was", n.Gets(f), f)
}

// call has the application make a send.
func (r *failingRun) call() { r.n.TryCall("send", r.ours.Addr, driver.CallRequest{Body: []byte("x")}) }

// get gives the node the peer's unacked op again, or else a new one.
func (r *failingRun) get() {
	if r.sent == nil {
		r.sends++
		r.sent = r.theirs.At("send", r.theirs.Seq+1, fmt.Sprint(r.sends))
	}
	if len(r.n.Gets(r.sent).Frames("ack")) == 1 {
		r.taken = append(r.taken, r.sent.ID())
		r.theirs.Seq++
		r.sent = nil
	}
}

// free acks the node's latest send.
func (r *failingRun) free() {
	if sends := r.n.All.Frames("send"); len(sends) > 0 {
		r.n.Ack(sends[len(sends)-1])
	}
}

// done has the application handle its oldest unhandled delivery.
func (r *failingRun) done() {
	if r.handled == len(r.taken) {
		return
	}
	for _, d := range slices.Backward(r.n.All.Of(driver.DidDeliver)) {
		if d.ID != r.taken[r.handled] {
			continue
		}
		_, refused := r.n.TryAnswer("handled", d, driver.AnswerRequest{})
		if refused == nil {
			r.handled++
			return
		}
		r.n.T.Check(refused.Name == driver.ErrStoreRefused, "SUBSTRATE-STORE-008", "a step whose write fails reports the store's error and can be retried", driver.ErrStoreRefused, refused.Name+" "+refused.Code)
		return
	}
}

// compare checks the node against its store: a reconnect must resend each outbox's first row, and the inbox must hold the unhandled ops.
func (r *failingRun) compare() bool {
	const law, reason = "SUBSTRATE-STORE-008", "in-memory state equals durable state after every failure"
	kept := r.n.Kept()
	heads, sent := map[string]string{}, map[string]string{}
	for _, row := range kept.Outbox {
		if heads[row.Obj] == "" {
			heads[row.Obj] = fmt.Sprint(row.Verb, " ", row.ID, " ", row.Seq)
		}
	}
	for _, f := range r.n.Reconnect().Frames() {
		sent[f.Obj()] = fmt.Sprint(f.Kind(), " ", f.ID(), " ", f.Seq())
	}
	waits := []string{}
	for _, row := range kept.Inbox {
		waits = append(waits, row.ID)
	}
	ok := r.n.T.Equal(law, reason+": the heads of the outbox", heads, sent)
	return r.n.T.Equal(law, reason+": what was acked and is not handled", append([]string{}, r.taken[r.handled:]...), waits) && ok
}

// storeOwnerCases test that a store file has one owner at a time.
func storeOwnerCases() []conformance.Case {
	const law = "SUBSTRATE-STORE-009"
	return []conformance.Case{
		driver.Case("store/one-owner", "a file has one owner, until that ends", suitedef.Laws(law), suitedef.Needs(driver.FileStore, driver.Kept), func(t *driver.T) {
			n := t.Connected(driver.Setup{Store: driver.StoreFile})
			o := n.Theirs("session")
			n.Send(o.Addr, "queued")
			for range 2 {
				second, thrown := t.TryNew(driver.Setup{File: n})
				t.Check(second == nil && thrown != nil && thrown.Name == driver.ErrLocked, law, "the second open fails as locked", driver.ErrLocked, fmt.Sprint(thrown))
			}
			f := o.Make("send", "a")
			n.Acked(law, "the current owner keeps working", n.Gets(f), f)
			kept := n.Kept()
			n.Stop()
			after, thrown := t.TryNew(driver.Setup{File: n})
			if !t.Check(thrown == nil, law, "when the owner has ended it can be opened", "a node", fmt.Sprint(thrown)) {
				return
			}
			t.Equal(law, "the next owner of the file finds the stored state", kept, after.Kept())
			_, thrown = t.TryNew(driver.Setup{File: n})
			t.Check(thrown != nil && thrown.Name == driver.ErrLocked, law, "the file is locked again by its new owner", driver.ErrLocked, fmt.Sprint(thrown))
		}),
		driver.Case("store/owner-of-another-file", "a file that is in use is none of another's business", suitedef.Laws(law), suitedef.Needs(driver.FileStore), func(t *driver.T) {
			for range 3 {
				n, thrown := t.TryNew(driver.Setup{Store: driver.StoreFile})
				if !t.Check(thrown == nil, law, "each file has an owner of its own", "a node", fmt.Sprint(thrown)) {
					return
				}
				n.Connect()
				f := n.Object("session").Make("open", "")
				n.Acked(law, "a node with a file of its own can commit an op", n.Gets(f), f)
			}
		}),
	}
}
