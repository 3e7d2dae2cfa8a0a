package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// sinkHorizon is how long a sink must recognise a duplicate id, in ms (SUBSTRATE-RELAY-007).
const sinkHorizon = 604_800_000

// chainBound is how many ops of an object may wait behind the one that is being stored (SUBSTRATE-RELAY-008).
const chainBound = 64

// forgettingCases test how long a sink must recognise duplicates.
func forgettingCases() (out []conformance.Case) {
	for _, ms := range []int64{0, 120_000, sinkHorizon - 1} {
		out = append(out, relayCase(fmt.Sprintf("sink-that-forgets-after-%d-ms", ms), "an edge in front of a sink that forgets too soon cannot be made",
			suitedef.Laws("SUBSTRATE-RELAY-007"), nil, func(t *driver.T) {
				_, thrown := t.TryNew(driver.Setup{Form: driver.FormRelay, Remembers: &ms})
				name := "no error"
				if thrown != nil {
					name = thrown.Name
				}
				t.Equal("SUBSTRATE-RELAY-007", "its construction is refused", driver.ErrConfig, name)
			}))
	}
	return append(out,
		relayCase("sink-that-remembers", "an edge in front of a sink that remembers for as long as the ledger does works", suitedef.Laws("SUBSTRATE-RELAY-007"), nil, func(t *driver.T) {
			for _, ms := range []int64{sinkHorizon, sinkHorizon + 1, 10 * sinkHorizon} {
				n, thrown := t.TryNew(driver.Setup{Form: driver.FormRelay, Remembers: &ms})
				if !t.Check(thrown == nil, "SUBSTRATE-RELAY-007", "604800000 ms and more are enough", "a node", fmt.Sprint(thrown)) {
					return
				}
				e := &edge{Node: n, ended: map[*driver.Effect]bool{}}
				e.Connect()
				f := e.Object("session").Make("send", "x")
				e.Gets(f)
				e.Acked("SUBSTRATE-RELAY-007", "an edge with a long enough deduplication window stores ops", e.Settle(), f)
			}
		}),
		relayCase("replay-after-six-days", "what was stored six days ago is stored again, and the sink knows it", suitedef.Laws("SUBSTRATE-RELAY-006", "SUBSTRATE-RELAY-007"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			f := o.Make("send", "x")
			e.Gets(f)
			e.Settle()
			e.Disconnect()
			e.Advance(6 * 86_400_000)
			e.Connect()
			f = o.Copy(f)
			e.Quietly("SUBSTRATE-RELAY-006", "the edge does not ack a resent op before the sink confirms it", e.Gets(f))
			e.Acked("SUBSTRATE-RELAY-006", "it is acked as a duplicate", e.Settle(), f)
		}),
	)
}

// overdueCases test store calls that time out.
func overdueCases() []conformance.Case {
	late := suitedef.Laws("SUBSTRATE-RELAY-008")
	return []conformance.Case{
		relayCase("late-result", "a result that comes after 30000 ms is ignored, and the op is stored once", late, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			f := o.Make("send", "x")
			e.Gets(f)
			d := e.Call("", "the op is being stored")
			e.Quiet("SUBSTRATE-RELAY-008", "a call that takes more than 30000 ms has failed", e.Advance(30_001))
			e.Quiet("SUBSTRATE-RELAY-008", "its late result is ignored", e.Stores(d))
			f = o.Copy(f)
			e.Gets(f)
			again := e.Call("SUBSTRATE-RELAY-008", "what is sent again is stored again")
			_, duplicate := e.Lies(again)
			t.Check(duplicate, "SUBSTRATE-RELAY-008", "the sink has it once", "the same id", again.String())
			e.Acked("SUBSTRATE-RELAY-008", "and it is acked", e.Stores(again), f)
		}),
		relayCase("late-result-of-another-call", "a late result does not end the call that came after it", late, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			f := o.Make("send", "x")
			e.Gets(f)
			d := e.Call("", "the op is being stored")
			e.Advance(30_001)
			e.ended[d] = true
			f = o.Copy(f)
			e.Gets(f)
			again := e.Call("SUBSTRATE-RELAY-008", "what is sent again is stored again")
			for _, result := range []driver.StoredRequest{{Seq: 1}, {Failed: true}} {
				e.Quiet("SUBSTRATE-RELAY-008", "a late result is ignored, whatever it says", e.Stored(d, result))
			}
			e.Acked("SUBSTRATE-RELAY-008", "the later call has a result of its own", e.Stores(again), f)
		}),
		relayCase("timeout-of-the-next-call", "each call of a chain has 30000 ms of its own", late, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(3)
			for _, f := range ops {
				e.Gets(f)
			}
			for _, f := range ops {
				e.Quietly("SUBSTRATE-RELAY-008", "29999 ms are not too long", e.Advance(29_999))
				e.Acked("SUBSTRATE-RELAY-008", "a sink.store call that succeeds within 30000 ms is acked", e.Stores(e.Call("SUBSTRATE-RELAY-008", "a sink.store call is pending for the op")), f)
			}
		}),
	}
}

// disconnectedCallCases test store calls whose connection ends, and the limit on queued ops.
func disconnectedCallCases() []conformance.Case {
	late := suitedef.Laws("SUBSTRATE-RELAY-008")
	return []conformance.Case{
		relayCase("result-after-the-connection-has-gone", "the result of an op whose connection has gone acks nothing", late, nil, func(t *driver.T) {
			for _, next := range []string{"none", "another", "superseding"} {
				e := newEdge(t, driver.Setup{})
				o := e.Object("session")
				f := o.Make("send", "x")
				e.Gets(f)
				d := e.Call("", "the op is being stored")
				if next != "superseding" {
					e.Disconnect()
				}
				if next != "none" {
					e.Connect()
				}
				e.Quiet("SUBSTRATE-RELAY-008", "no ack on another connection than the one that carried the op: "+next, e.Stores(d))
			}
		}),
		relayCase("sent-again-while-the-old-call-is-out", "an op that comes again on another connection is acked there once, by its own result", late, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			f := o.Make("send", "x")
			e.Gets(f)
			old := e.Call("", "the op is being stored")
			e.Reconnect()
			f = o.Copy(f)
			e.Quietly("SUBSTRATE-RELAY-008", "no ack before it is stored", e.Gets(f))
			var acks []*wire.Frame
			for _, d := range append(driver.Effects{old}, slices.DeleteFunc(e.Out(), func(d *driver.Effect) bool { return d == old })...) {
				acks = append(acks, e.Stores(d).Frames("ack")...)
			}
			acks = append(acks, e.Settle().Frames("ack")...)
			seen := fmt.Sprint(len(acks), " acks")
			if len(acks) == 1 {
				seen = acks[0].Without("level").String()
			}
			t.Equal("SUBSTRATE-RELAY-008", "only the copy resent on the new connection is acked, once", wire.AckOf(f).String(), seen)
			t.Equal("SUBSTRATE-RELAY-008", "the sink holds the resent op only once", 1, len(e.sunk))
		}),
		relayCase("chain-is-bounded", "64 ops wait behind the one that is being stored, and the next is refused", late, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			for i, f := range o.Ops(1 + chainBound) {
				e.Quietly("SUBSTRATE-RELAY-008", fmt.Sprintf("%d ops wait", i), e.Gets(f))
			}
			over := o.Ops(1)[0]
			bounce := e.Sent("SUBSTRATE-RELAY-008", "the 65th that would wait is refused", e.Gets(over), "err")
			t.Equal("SUBSTRATE-RELAY-008", "retryably", wire.BounceOf(over, "queue_full").String(), bounce.Without("msg").String())
			other := e.Object("session").Make("send", "x")
			e.Quietly("SUBSTRATE-RELAY-008", "another object has a chain of its own", e.Gets(other))
			e.Stores(e.Out()[0])
			e.Quietly("SUBSTRATE-RELAY-008", "then there is room", e.Gets(o.Copy(over)))
			e.Settle()
			t.Equal("SUBSTRATE-RELAY-008", "all are stored", 3+chainBound, len(e.sunk))
		}),
	}
}

// formCases test that an edge still authorizes ops, and that other kinds of node do not use a sink.
func formCases() []conformance.Case {
	base := suitedef.Laws("SUBSTRATE-RELAY-009")
	return []conformance.Case{
		relayCase("denied-op-is-not-stored", "the gate is before the sink", base, suitedef.Needs(driver.GateRules), func(t *driver.T) {
			for _, verb := range []string{"open", "send", "req", "close"} {
				e := newEdge(t, driver.Setup{Gate: []driver.GateMember{{Verb: verb, Then: "deny", Code: "unauthorized"}}})
				o := e.Object("session")
				f := o.Make(verb, "")
				got := e.Gets(f)
				t.Check(len(got.Of(driver.DidStore)) == 0, "SUBSTRATE-RELAY-009", "a denied op never reaches the sink", "no store call", got.String())
				bounce := e.Sent("SUBSTRATE-RELAY-009", "it is bounced", got, "err")
				t.Equal("SUBSTRATE-RELAY-009", "with the code of the denial", wire.BounceOf(f, "unauthorized").String(), bounce.Without("msg").String())
				e.Gate()
				f = o.At(verb, f.Seq(), "")
				e.Gets(f)
				e.Acked("SUBSTRATE-RELAY-009", "its seq is not consumed: what the gate allows under it is stored", e.Settle(), f)
			}
		}),
		relayCase("gate-is-asked-first", "what is allowed is stored after the gate was asked, once", base, suitedef.Needs(driver.GateRules), func(t *driver.T) {
			e := newEdge(t, driver.Setup{Gate: []driver.GateMember{{Then: "allow"}}})
			got := e.Gets(e.Object("session").Make("send", "x"))
			asks, stores := got.Of(driver.DidAsk), got.Of(driver.DidStore)
			ok := len(asks) == 1 && len(stores) == 1 && slices.Index(got, asks[0]) < slices.Index(got, stores[0])
			t.Check(ok, "SUBSTRATE-RELAY-009", "the gate precedes the sink", "one ask, then one store call", got.String())
		}),
		driver.Case("relay/base-profile-acks-by-itself", "without the form an op is acked as it is committed, and nothing says stored", base, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			for _, f := range []*wire.Frame{o.Make("send", "a"), o.Make("req", "b")} {
				got := n.Gets(f)
				if n.Acked("SUBSTRATE-RELAY-009", "acked at once", got, f) {
					t.Check(!got.Frames("ack")[0].Has("level"), "SUBSTRATE-RELAY-009", "no level", "an ack without level", got.String())
				}
				t.Check(len(got.Of(driver.DidStore)) == 0, "SUBSTRATE-RELAY-009", "no sink", "no store call", got.String())
			}
		}),
		driver.Case("relay/base-profile-has-no-feeds", "without the form a resync asks for rows, and a frame of a feed is bad", suitedef.Laws("SUBSTRATE-RELAY-009", "SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			got := n.Gets(wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", 1))
			base := n.Sent("SUBSTRATE-RELAY-009", "a resync for ops that were already freed is answered with a resync that has base", got, "resync")
			t.Equal("SUBSTRATE-RELAY-009", "the base is the next seq", 2, int(base.Number("base")))
			t.Check(len(got.Of(driver.DidResume)) == 0, "SUBSTRATE-RELAY-009", "no stream is asked for", "no resume", got.String())
			f := o.Make("send", "x").Without("receipt").With("prev", 0)
			bounce := n.Sent("SUBSTRATE-FEED-005", "without feeds, a frame that has no receipt is bounced", n.Gets(f), "err")
			t.Equal("SUBSTRATE-FEED-005", "without feeds, a frame that has no receipt is bad_frame", "bad_frame", bounce.Code())
		}),
	}
}
