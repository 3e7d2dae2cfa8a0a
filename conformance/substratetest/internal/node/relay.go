package node

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// An edge is a connected node that runs as a stateless relay. The suite acts as its browser and its sink.
type edge struct {
	*driver.Node
	ended map[*driver.Effect]bool // store calls that were answered or abandoned
	sunk  []*driver.Effect        // the ops in the sink, in order
}

// newEdge returns a connected edge.
func newEdge(t *driver.T, o driver.Setup) *edge {
	o.Form = driver.FormRelay
	return &edge{Node: t.Connected(o), ended: map[*driver.Effect]bool{}}
}

// Out returns the pending store calls, oldest first.
func (e *edge) Out() driver.Effects {
	return slices.DeleteFunc(e.All.Of(driver.DidStore), func(d *driver.Effect) bool { return e.ended[d] })
}

// Call returns the only pending store call. Any other count violates law and ends the case.
func (e *edge) Call(law, reason string) *driver.Effect {
	out := e.Out()
	if !e.T.Check(len(out) == 1, law, reason, "one store call", out.String()) {
		e.T.Stop()
	}
	return out[0]
}

// Lies adds a call's op to the sink without telling the edge. It returns the op's position, and whether its id was already there.
func (e *edge) Lies(d *driver.Effect) (seq uint64, duplicate bool) {
	for i, x := range e.sunk {
		if x.ID == d.ID {
			return uint64(i) + 1, true
		}
	}
	e.sunk = append(e.sunk, d)
	return uint64(len(e.sunk)), false
}

// Stores adds a call's op to the sink and reports success to the edge.
func (e *edge) Stores(d *driver.Effect) driver.Effects {
	seq, duplicate := e.Lies(d)
	e.ended[d] = true
	return e.Stored(d, driver.StoredRequest{Seq: seq, Duplicate: duplicate})
}

// Fails reports to the edge that a call failed. The op may be in the sink all the same.
func (e *edge) Fails(d *driver.Effect) driver.Effects {
	e.ended[d] = true
	return e.Stored(d, driver.StoredRequest{Failed: true})
}

// Settle completes store calls successfully until none is pending.
func (e *edge) Settle() (did driver.Effects) {
	for range 1000 {
		out := e.Out()
		if len(out) == 0 {
			return did
		}
		did = append(did, e.Stores(out[0])...)
	}
	e.T.Blocked("substrate/node/relay/one-call-for-an-object", "1000 store calls have ended, and there is another: %s", e.Out())
	return nil
}

// Swap replaces the edge with a new replica and reconnects. Pending store calls are abandoned.
func (e *edge) Swap() {
	for _, d := range e.Out() {
		e.ended[d] = true
	}
	e.Restart()
	e.Connect()
}

// Sink returns the bodies of the ops in the sink, only those of obj if it is not empty.
func (e *edge) Sink(obj string) string {
	var all []string
	for _, d := range e.sunk {
		if obj == "" || d.Obj == obj {
			all = append(all, string(d.Body))
		}
	}
	return strings.Join(all, " ")
}

// Quiet checks that got contains no frame and no store call.
func (e *edge) Quiet(law, reason string, got driver.Effects) bool {
	seen := append(slices.Clone(got.Of(driver.DidTransmit)), got.Of(driver.DidStore)...)
	return e.T.Check(len(seen) == 0, law, reason, "no frame and no store call", seen.String())
}

// relayCase returns a test case for a node that runs as an edge.
func relayCase(name, title string, laws, options []string, do func(*driver.T)) conformance.Case {
	return driver.Case("relay/"+name, title, laws, append(suitedef.Needs(driver.RelayForm), options...), do)
}

// nodeRelayCases test how an edge stores ops in its sink.
func nodeRelayCases() []conformance.Case {
	return slices.Concat(edgeCases(), swapCases(), chainCases(), sideCases(), ackedCases(), failedCases(), rolledBackCases(), failedReplayCases(), clearedCases(),
		replayCases(), forgettingCases(), overdueCases(), disconnectedCallCases(), formCases())
}

// edgeCases test that an edge needs no state of its own.
func edgeCases() []conformance.Case {
	adopts := suitedef.Laws("SUBSTRATE-RELAY-001")
	return []conformance.Case{
		relayCase("adopts-at-seq-41", "a fresh edge takes an object up in the middle, at the seq of its first op", adopts, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			first := o.At("send", 41, "first")
			e.Gets(first)
			e.Acked("SUBSTRATE-RELAY-001", "the first op is stored without an open, and acked", e.Stores(e.Call("SUBSTRATE-RELAY-001", "an accepted op is passed to sink.store")), first)
			e.Gets(o.At("send", 43, "third"))
			t.Check(len(e.Out()) == 0, "SUBSTRATE-RELAY-001", "nextExpected is adopted from the first op, so seq 43 waits for seq 42", "no store call", e.Out().String())
			e.Gets(o.At("send", 42, "second"))
			e.Settle()
			t.Equal("SUBSTRATE-RELAY-001", "all are stored in order", "first second third", e.Sink(""))
		}),
		relayCase("adopted-may-be-closed", "the browser takes part in an object that an edge has adopted", adopts, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			bye := o.At("close", 7, "")
			e.Gets(bye)
			e.Acked("SUBSTRATE-RELAY-001", "a close is stored and acked", e.Stores(e.Call("SUBSTRATE-RELAY-001", "the edge calls sink.store for a close")), bye)
		}),
		relayCase("writes-nothing-itself", "an edge writes nothing but by the sink", adopts, suitedef.Needs(driver.Refusing), func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			for _, f := range []*wire.Frame{o.Make("open", ""), o.Make("send", "a"), o.Make("req", "b"), o.Make("close", "")} {
				e.Gets(f)
			}
			e.Settle()
			e.Gets(o.Make("send", "c"))
			e.Fails(e.Call("", "an accepted op is passed to sink.store"))
			e.Feed(driver.FeedRequest{Obj: o.Addr, ObjKind: o.Kind, Verb: "send", ID: "f1", Seq: 3})
			e.Advance(60_000)
			e.Swap()
			wrote := e.All.Of(driver.DidCommit)
			t.Check(len(wrote) == 0, "SUBSTRATE-RELAY-001", "no transaction of a store", "no commit", wrote.String())
		}),
		relayCase("waiting-ops-end-with-their-connection", "what waits in a chain is dropped when its connection ends", adopts, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			ops := o.Ops(3)
			for _, f := range ops {
				e.Gets(f)
			}
			d := e.Call("SUBSTRATE-RELAY-001", "sink.store is called for only the first of the queued ops")
			e.Disconnect()
			e.Quiet("SUBSTRATE-RELAY-001", "nothing that waited is stored after the end of its connection", e.Stores(d))
			e.Connect()
			e.Gets(o.Copy(ops[1]))
			e.Settle()
			e.Gets(o.Make("send", "4"))
			t.Check(len(e.Out()) == 0, "SUBSTRATE-RELAY-001", "the frontier is adopted anew: op 4 waits for op 3", "no store call", e.Out().String())
			e.Gets(o.Copy(ops[2]))
			e.Settle()
			t.Equal("SUBSTRATE-RELAY-001", "all are stored in order", "1 2 3 4", e.Sink(""))
		}),
	}
}

// swapCases replace the edge by another replica at each step of a run of three ops.
func swapCases() (out []conformance.Case) {
	const ops = 3
	for i := range ops {
		for _, when := range []string{"before-it-comes", "while-it-is-stored", "when-it-lies-there", "when-its-ack-is-lost"} {
			out = append(out, relayCase(fmt.Sprintf("swap-%s-%d-of-%d", when, i+1, ops),
				fmt.Sprintf("another replica takes over at op %d of %d: %s", i+1, ops, strings.ReplaceAll(when, "-", " ")),
				suitedef.Laws("SUBSTRATE-RELAY-001", "SUBSTRATE-RELAY-006"), nil, func(t *driver.T) {
					e := newEdge(t, driver.Setup{})
					o := e.Object("session")
					for k, f := range o.Ops(ops) {
						if k == i {
							e.swapped(when, f)
							f = o.Copy(f)
						}
						e.Gets(f)
						got := e.Settle()
						e.Acked("SUBSTRATE-RELAY-006", "each op is acked, whichever replica has it", got, f)
					}
					t.Equal("SUBSTRATE-RELAY-001", "the sink holds the same ops as without the change of replica", "1 2 3", e.Sink(""))
				}))
		}
	}
	return out
}

// swapped processes op f up to the stage named by the argument when, and then replaces the edge.
func (e *edge) swapped(when string, f *wire.Frame) {
	if when != "before-it-comes" {
		e.Gets(f)
		d := e.Call("SUBSTRATE-RELAY-001", "the edge calls sink.store for the op")
		switch when {
		case "when-it-lies-there":
			e.Lies(d)
		case "when-its-ack-is-lost":
			e.Acked("SUBSTRATE-RELAY-001", "the op is acked", e.Stores(d), f)
		}
	}
	e.Swap()
}

// chainCases test the order and the contents of one object's store calls.
func chainCases() []conformance.Case {
	serial := suitedef.Laws("SUBSTRATE-RELAY-002")
	return []conformance.Case{
		relayCase("one-call-for-an-object", "for one object one store call is out at a time, in the order of seqs", serial, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			const n = 6
			for _, f := range o.Ops(n) {
				e.Gets(f)
				t.Equal("SUBSTRATE-RELAY-002", "exactly one sink.store call is pending for the object", 1, len(e.Out()))
			}
			for i := range n {
				d := e.Call("SUBSTRATE-RELAY-002", "one sink.store call is pending for as long as ops are queued")
				t.Equal("SUBSTRATE-RELAY-002", "calls are made in the order of seqs", uint64(i)+1, d.Seq)
				e.Stores(d)
			}
			t.Equal("SUBSTRATE-RELAY-002", "the order in the sink", "1 2 3 4 5 6", e.Sink(""))
		}),
		relayCase("whole-ops-are-stored", "a store call has all of an op, and whose it is", serial, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("queue")
			f := o.Make("open", "").With("cap", []byte{0, 255})
			e.Gets(f)
			d := e.Call("SUBSTRATE-RELAY-002", "every accepted op is stored")
			t.Equal("SUBSTRATE-RELAY-002", "sink.store receives the peer and all fields of the op", fmt.Sprint("peer open ", o.Addr, " queue ", f.ID(), " 1 [0 255] none"),
				fmt.Sprint(d.Peer, " ", d.Verb, " ", d.Obj, " ", d.ObjKind, " ", d.ID, " ", d.Seq, " ", d.Cap, " ", orNone(d.Body)))
			e.Stores(d)
			for _, body := range [][]byte{{}, {0}, []byte("a\x00b\xff")} {
				e.Gets(o.Make("send", "").Carrying(body))
				d := e.Call("SUBSTRATE-RELAY-002", "every accepted op is stored")
				t.Equal("SUBSTRATE-RELAY-002", "the body is untouched", orNone(body), orNone(d.Body))
				e.Stores(d)
			}
		}),
	}
}

// sideCases test that the store calls of different objects are independent.
func sideCases() []conformance.Case {
	serial := suitedef.Laws("SUBSTRATE-RELAY-002")
	return []conformance.Case{
		relayCase("objects-do-not-wait-for-another", "a call of one object holds up no other", serial, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			slow, fast := e.Object("session"), e.Object("session")
			held := slow.Make("send", "held")
			e.Gets(held)
			d := e.Call("SUBSTRATE-RELAY-002", "the first op is being stored")
			for _, f := range fast.Ops(3) {
				e.Gets(f)
				out := slices.DeleteFunc(e.Out(), func(x *driver.Effect) bool { return x == d })
				if !t.Check(len(out) == 1, "SUBSTRATE-RELAY-002", "another object is stored meanwhile", "one more call", out.String()) {
					t.Stop()
				}
				e.Acked("SUBSTRATE-RELAY-002", "and acked", e.Stores(out[0]), f)
			}
			e.Acked("SUBSTRATE-RELAY-002", "the slow call ends", e.Stores(d), held)
		}),
		relayCase("calls-end-in-any-order", "calls of objects that end in any order leave each object's ops in order", serial, nil, func(t *driver.T) {
			for _, order := range [][]int{{0, 1, 2}, {0, 2, 1}, {1, 0, 2}, {1, 2, 0}, {2, 0, 1}, {2, 1, 0}} {
				e := newEdge(t, driver.Setup{})
				objs := []*driver.Object{e.Object("session"), e.Object("queue"), e.Object("session")}
				for range 3 {
					for _, o := range objs {
						e.Gets(o.Ops(1)[0])
					}
				}
				for range 3 {
					out := e.Out()
					if !t.Check(len(out) == len(objs), "SUBSTRATE-RELAY-002", "one sink.store call is pending for each of the objects", "3 store calls", out.String()) {
						t.Stop()
					}
					for _, i := range order {
						e.Stores(out[i])
					}
				}
				for _, o := range objs {
					t.Equal("SUBSTRATE-RELAY-002", "the order of an object", "1 2 3", e.Sink(o.Addr))
				}
			}
		}),
	}
}

// orNone quotes b, or returns "none" if it is nil.
func orNone(b []byte) string {
	if b == nil {
		return "none"
	}
	return fmt.Sprintf("%q", b)
}
