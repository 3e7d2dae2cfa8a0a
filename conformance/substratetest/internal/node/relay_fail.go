package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// ackedCases test that an edge acks an op only after it is stored.
func ackedCases() []conformance.Case {
	after := suitedef.Laws("SUBSTRATE-RELAY-003")
	out := []conformance.Case{
		relayCase("no-ack-while-the-call-is-out", "an op is acked when it is stored, and not when it is being stored", after, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			f := o.Make("send", "slow")
			e.Quietly("SUBSTRATE-RELAY-003", "no ack is sent when sink.store is called", e.Gets(f))
			e.Quietly("SUBSTRATE-RELAY-003", "no ack after 29999 ms", e.Advance(29_999))
			e.Acked("SUBSTRATE-RELAY-003", "the ack is sent when sink.store succeeds", e.Stores(e.Call("", "the op is being stored")), f)
		}),
		relayCase("no-ack-of-a-call-that-takes-too-long", "a timeout is no result", after, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			e.Gets(e.Object("session").Make("send", "slow"))
			e.Quietly("SUBSTRATE-RELAY-003", "an op whose sink.store call timed out is never acked", e.Advance(600_000))
		}),
		relayCase("each-ack-is-of-its-op", "each op of a chain is acked by its own result", after, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(5)
			for _, f := range ops {
				e.Gets(f)
			}
			for _, f := range ops {
				e.Acked("SUBSTRATE-RELAY-003", "a successful sink.store call acks only its own op", e.Stores(e.Call("SUBSTRATE-RELAY-003", "the next op is being stored")), f)
			}
		}),
	}
	for _, verb := range []string{"open", "close", "send", "req", "accept", "reject", "res", "end", "err"} {
		out = append(out, relayCase("stored-is-said-of-"+verb, "the ack of "+verb+" says stored, and comes after the result", after, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			f := e.Object("session").Make(verb, "")
			if verb == "reject" || verb == "err" {
				f = f.With("code", "app_error")
			}
			e.Quietly("SUBSTRATE-RELAY-003", "no ack is sent when sink.store is called", e.Gets(f))
			got := e.Stores(e.Call("SUBSTRATE-RELAY-003", "an accepted op is passed to sink.store"))
			if e.Acked("SUBSTRATE-RELAY-003", "the ack is sent when sink.store succeeds", got, f) {
				t.Equal("SUBSTRATE-RELAY-003", "the level of the ack", "stored", got.Frames("ack")[0].Text("level"))
			}
		}))
	}
	return out
}

// failures are the ways in which a store call can fail.
var failures = map[string]func(*edge, *driver.Effect) driver.Effects{
	"fails": (*edge).Fails,
	"times-out": func(e *edge, d *driver.Effect) driver.Effects {
		e.ended[d] = true
		return e.Advance(30_001)
	},
	// The op is stored, but the edge is told that the call failed.
	"fails-though-stored": func(e *edge, d *driver.Effect) driver.Effects {
		e.Lies(d)
		return e.Fails(d)
	},
}

// failedCases fail the store call of each of four queued ops in turn.
func failedCases() (out []conformance.Case) {
	const n = 4
	for _, how := range []string{"fails", "times-out", "fails-though-stored"} {
		for k := range n {
			out = append(out, relayCase(fmt.Sprintf("op-%d-of-%d-%s", k+1, n, how), fmt.Sprintf("op %d of a chain of %d comes to nothing, and so does what is behind it", k+1, n),
				suitedef.Laws("SUBSTRATE-RELAY-004", "SUBSTRATE-RELAY-005"), nil, func(t *driver.T) {
					e := newEdge(t, driver.Setup{})
					o := e.Object("session")
					ops := o.Ops(n)
					for _, f := range ops {
						e.Gets(f)
					}
					for _, f := range ops[:k] {
						e.Acked("", "those before it are stored and acked", e.Stores(e.Call("", "the next op is being stored")), f)
					}
					got := failures[how](e, e.Call("", "the op is being stored"))
					e.Quiet("SUBSTRATE-RELAY-004", "after a failed sink.store there is no ack, no err and no call for the ops queued after it", got)
					e.Quiet("SUBSTRATE-RELAY-004", "the ops dropped after a failed sink.store are not stored or acked later", e.Advance(60_000))
					for _, f := range ops[k:] {
						f = o.Copy(f)
						e.Gets(f)
						e.Acked("SUBSTRATE-RELAY-005", "what is sent again is stored and acked", e.Settle(), f)
					}
					t.Equal("SUBSTRATE-RELAY-004", "the order in the sink", "1 2 3 4", e.Sink(""))
				}))
		}
	}
	return out
}

// rolledBackCases test that a failed store call rolls the next expected seq back.
func rolledBackCases() (out []conformance.Case) {
	const n = 3
	back := suitedef.Laws("SUBSTRATE-RELAY-005")
	for _, first := range []uint64{1, 41} {
		for k := range uint64(n) {
			out = append(out, relayCase(fmt.Sprintf("after-%d-of-chain-from-%d", first+k, first), "what comes first after a failure is not stored before the op that failed",
				back, nil, func(t *driver.T) { rollsBack(t, first, k, n) }))
		}
	}
	return out
}

// failedReplayCases test that a failed store call for a duplicate does not roll back past stored ops.
func failedReplayCases() []conformance.Case {
	back := suitedef.Laws("SUBSTRATE-RELAY-005", "SUBSTRATE-RELAY-004")
	return []conformance.Case{
		relayCase("replay-that-fails", "a replay of a stored op that fails takes nothing back", back, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(4)
			for _, f := range ops[:3] {
				e.Gets(f)
				e.Settle()
			}
			for _, f := range ops[:3] {
				e.Gets(o.Copy(f))
				e.Quiet("SUBSTRATE-RELAY-004", "a replay that fails is not answered", e.Fails(e.Call("SUBSTRATE-RELAY-005", "a replay goes to the sink")))
			}
			e.Gets(ops[3])
			e.Acked("SUBSTRATE-RELAY-005", "the next op is in order, and the object does not stall", e.Settle(), ops[3])
			last := o.Copy(ops[1])
			e.Gets(last)
			e.Acked("SUBSTRATE-RELAY-005", "a replay of one that failed is acked", e.Settle(), last)
			t.Equal("SUBSTRATE-RELAY-005", "the order in the sink", "1 2 3 4", e.Sink(""))
		}),
		relayCase("replay-that-fails-in-a-chain", "a replay that fails drops what is behind it, and the frontier stays behind what is stored", back, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(4)
			for _, f := range ops[:2] {
				e.Gets(f)
				e.Settle()
			}
			e.Gets(o.Copy(ops[0]))
			e.Gets(ops[2])
			e.Quiet("SUBSTRATE-RELAY-005", "the ops queued after a failed replay are neither stored nor acked", e.Fails(e.Call("", "the replay is being stored")))
			e.Gets(ops[3])
			t.Check(len(e.Out()) == 0, "SUBSTRATE-RELAY-005", "op 4 is ahead of op 3, which is not stored", "no store call", e.Out().String())
			e.Gets(o.Copy(ops[2]))
			e.Settle()
			t.Equal("SUBSTRATE-RELAY-005", "the order in the sink", "1 2 3 4", e.Sink(""))
		}),
	}
}

// clearedCases test that a failed store call clears the buffered frames of its object, and of no other.
func clearedCases() []conformance.Case {
	back := suitedef.Laws("SUBSTRATE-RELAY-005")
	return []conformance.Case{
		relayCase("buffer-is-cleared", "a failure clears what was buffered ahead", back, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(3)
			e.Gets(ops[0])
			e.Gets(ops[2])
			e.Fails(e.Call("", "op 1 is being stored"))
			e.Gets(o.Copy(ops[0]))
			e.Gets(o.Copy(ops[1]))
			e.Settle()
			t.Equal("SUBSTRATE-RELAY-005", "op 3, which came before the failure, is gone", "1 2", e.Sink(""))
			last := o.Copy(ops[2])
			e.Gets(last)
			e.Acked("SUBSTRATE-RELAY-005", "it is stored when it comes again", e.Settle(), last)
		}),
		relayCase("others-go-on", "a failure of one object takes nothing of another", back, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			bad, good := e.Object("session"), e.Object("session")
			ops := good.Ops(3)
			e.Gets(bad.Make("send", "bad"))
			e.Gets(ops[0])
			e.Gets(ops[1])
			e.Fails(e.Out()[0])
			e.Gets(ops[2])
			got := e.Settle()
			t.Equal("SUBSTRATE-RELAY-005", "the other object is stored", "1 2 3", e.Sink(good.Addr))
			t.Equal("SUBSTRATE-RELAY-005", "and acked", 3, len(got.Frames("ack")))
		}),
	}
}

// rollsBack fails op k of n, whose seqs start at first. It resends the later ops in reverse order and op k last, and checks the order in
// the sink.
func rollsBack(t *driver.T, first, k uint64, n int) {
	e := newEdge(t, driver.Setup{})
	o := e.Object("session")
	o.Seq = first - 1
	ops := o.Ops(n + 1)
	for _, f := range ops[:n] {
		e.Gets(f)
	}
	for range k {
		e.Stores(e.Call("", "the next op is being stored"))
	}
	e.Fails(e.Call("", "the op is being stored"))
	behind := ops[k+1:]
	for _, f := range slices.Backward(behind) {
		e.Gets(o.Copy(f))
		t.Check(len(e.Out()) == 0, "SUBSTRATE-RELAY-005", "ops after the failed one are ahead of nextExpected and are not stored first", "no store call", e.Out().String())
	}
	e.Gets(o.Copy(ops[k]))
	acks := e.Settle().Frames("ack")
	for _, f := range behind {
		e.Gets(o.Copy(f))
	}
	acks = append(acks, e.Settle().Frames("ack")...)
	want := ""
	for i := range ops {
		want += fmt.Sprintf(" %d", first+uint64(i))
	}
	t.Equal("SUBSTRATE-RELAY-005", "the order in the sink", want[1:], e.Sink(""))
	t.Check(len(acks) >= len(ops)-int(k), "SUBSTRATE-RELAY-005", "the object does not stall", fmt.Sprintf("%d acks at least", len(ops)-int(k)), fmt.Sprint(len(acks)))
}

// replayCases test duplicate ops at an edge.
func replayCases() []conformance.Case {
	replay := suitedef.Laws("SUBSTRATE-RELAY-006")
	return []conformance.Case{
		relayCase("replay-goes-to-the-sink", "an op that comes again is stored again, and acked when the sink knows it", replay, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(3)
			for _, f := range ops {
				e.Gets(f)
				e.Settle()
			}
			for _, f := range ops {
				f = o.Copy(f)
				e.Quietly("SUBSTRATE-RELAY-006", "an edge acks nothing from its own memory", e.Gets(f))
				d := e.Call("SUBSTRATE-RELAY-006", "a replay goes to the sink")
				t.Equal("SUBSTRATE-RELAY-006", "a resent op reaches sink.store with the same id", f.ID(), d.ID)
				e.Acked("SUBSTRATE-RELAY-006", "a duplicate is acked like a first one", e.Stores(d), f)
			}
			t.Equal("SUBSTRATE-RELAY-006", "the sink holds each op exactly once", "1 2 3", e.Sink(""))
		}),
		relayCase("replay-of-what-is-not-stored-yet", "an op that comes again while it is accepted and not stored is not acked", replay, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(3)
			for _, f := range ops {
				e.Gets(f)
			}
			copies := []*wire.Frame{o.Copy(ops[2]), o.Copy(ops[0])}
			for _, f := range copies {
				e.Quietly("SUBSTRATE-RELAY-006", "a duplicate of an op that is queued but not yet stored is not acked", e.Gets(f))
			}
			for _, f := range append(slices.Clone(ops), copies...) {
				e.Acked("SUBSTRATE-RELAY-006", "each copy is acked by a result of its own", e.Stores(e.Call("SUBSTRATE-RELAY-006", "each copy goes to the sink")), f)
			}
			t.Equal("SUBSTRATE-RELAY-006", "the sink holds each op exactly once", "1 2 3", e.Sink(""))
		}),
		relayCase("replay-after-its-end", "an object that was closed is still the sink's to know", replay, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := []*wire.Frame{o.Make("open", ""), o.Make("send", "x"), o.Make("close", "")}
			for _, f := range ops {
				e.Gets(f)
				e.Settle()
			}
			bye := o.Copy(ops[2])
			e.Quietly("SUBSTRATE-RELAY-006", "a resent close is not acked before the sink confirms it", e.Gets(bye))
			e.Acked("SUBSTRATE-RELAY-006", "a close that comes again is acked by the sink", e.Settle(), bye)
			t.Equal("SUBSTRATE-RELAY-006", "the sink holds each op exactly once", len(ops), len(e.sunk))
		}),
	}
}
