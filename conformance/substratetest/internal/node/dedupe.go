package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeDedupeCases test how long a node recognises duplicates of an accepted op.
func nodeDedupeCases() []conformance.Case {
	var out []conformance.Case
	edge := suitedef.Laws("SUBSTRATE-DEDUPE-003")
	for _, store := range []string{driver.StoreMemory, driver.StoreFile} {
		for _, age := range []int64{driver.Horizon - 1, driver.Horizon, driver.Horizon + 1} {
			title := fmt.Sprintf("an op comes again %d ms after it was taken, store %s", age, store)
			out = append(out, driver.Case(fmt.Sprintf("dedupe/age-%d-%s", age, store), title,
				edge, driver.StoreNeeds(store), func(t *driver.T) {
					n := t.Connected(driver.Setup{Store: store})
					comesAgain(t, n, age, func() driver.Effects { return n.Advance(age) })
				}))
		}
	}
	for _, store := range []string{driver.StoreHost, driver.StoreFile} {
		for _, age := range []int64{driver.Horizon - 60_000, driver.Horizon, driver.Horizon + 1} {
			out = append(out, driver.Case(fmt.Sprintf("dedupe/downtime-%d-%s", age, store),
				fmt.Sprintf("an op comes again when the process was down for %d ms, store %s", age, store),
				suitedef.Laws("SUBSTRATE-DEDUPE-003", "SUBSTRATE-DEDUPE-002"), driver.StoreNeeds(store), func(t *driver.T) {
					n := t.Connected(driver.Setup{Store: store})
					comesAgain(t, n, age, func() driver.Effects { return append(n.RestartAfter(age), n.Connect()...) })
				}))
		}
	}
	for _, after := range []string{"consume", "close", "restart", "reconnect", "time", "all of them"} {
		out = append(out, driver.Case("dedupe/outlives-"+afterWord(after), "an op is known again after "+after,
			suitedef.Laws("SUBSTRATE-DEDUPE-002", "SUBSTRATE-DEDUPE-008"), nil,
			func(t *driver.T) { outlives(t, after) }))
	}
	return append(out,
		driver.Case("dedupe/no-refresh", "an op that comes again each day is known for a week, and no longer", edge, nil, noRefresh),
		driver.Case("dedupe/clock-steps-back", "a wall clock that steps back makes nothing older", edge, suitedef.Needs(driver.WallClock), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			f := takes(n, o)
			n.Clock(driver.StartOfTime - driver.Day)
			known(n, o, f, "the clock is a day back")
			n.Advance(driver.Day + driver.Horizon)
			known(n, o, f, "a week has passed by that clock since the commit")
			n.Advance(1)
			fresh(n, o, f, "more than a week has passed")
		}),
		driver.Case("dedupe/never-too-often", "an op that comes 100 times is acked 100 times and delivered once",
			suitedef.Laws("SUBSTRATE-DEDUPE-001", "SUBSTRATE-ACK-006"), nil,
			func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				f := takes(n, o)
				for range 100 {
					n.Advance(50_000)
					got := n.Gets(f)
					n.Acked("SUBSTRATE-ACK-006", "a duplicate is acked", got, f)
					t.Equal("SUBSTRATE-DEDUPE-001", "a duplicate op is not delivered again", 0, len(got.Of(driver.DidDeliver)))
				}
			}),
		driver.Case("dedupe/tombstone-ages", "a tombstone lasts 7 days",
			suitedef.Laws("SUBSTRATE-TOMBSTONE-003", "SUBSTRATE-TOMBSTONE-004"), nil, tombstoneAges),
		driver.Case("dedupe/tombstone-is-forgotten", "a restart forgets tombstones, and the op is judged afresh",
			suitedef.Laws("SUBSTRATE-TOMBSTONE-004"), nil, func(t *driver.T) {
				n := t.Durable()
				o := n.Object("session")
				f := o.Make("send", "too early")
				n.Sent("", "a send on no object is bounced", n.Gets(f), "err")
				n.Restart()
				n.Connect()
				open := n.Object("session")
				open.Addr = o.Addr
				n.Handled(n.Single("", "an open is delivered", n.Gets(open.At("open", 2, "")), driver.DidDeliver))
				got := n.Gets(f)
				t.Check(len(got.Frames("err"))+len(got.Frames("ack")) == 1, "SUBSTRATE-TOMBSTONE-004", "the resent op gets an err or an ack",
					"an err or an ack", got.String())
			}),
	)
}

func afterWord(after string) string {
	if after == "all of them" {
		return "all"
	}
	return after
}

// takes delivers a send to the node, has the application handle it, and returns the frame.
func takes(n *driver.Node, o *driver.Object) *wire.Frame {
	f := o.Make("send", "once")
	n.Handled(n.Single("", "a send is delivered", n.Gets(f), driver.DidDeliver))
	return f
}

// again returns a duplicate of f with the next seq, so that the node can recognise it only by its id.
func again(o *driver.Object, f *wire.Frame) *wire.Frame {
	return f.With("seq", int(o.Seq+1)).With("prev", int(o.Seq)).With("receipt", []byte(o.Node.T.Unique("r")))
}

// known checks that a duplicate of f is acked and not delivered.
func known(n *driver.Node, o *driver.Object, f *wire.Frame, when string) bool {
	f = again(o, f)
	got := n.Gets(f)
	ok := n.Acked("SUBSTRATE-DEDUPE-003", "a duplicate is acked: "+when, got, f)
	return n.T.Equal("SUBSTRATE-DEDUPE-003", "a duplicate is not delivered: "+when, 0, len(got.Of(driver.DidDeliver))) && ok
}

// fresh checks that a duplicate of f is acked and delivered as a new op. The document promises at least seven days, so only the reference
// must have forgotten it; fresh reports whether another target still knows it.
func fresh(n *driver.Node, o *driver.Object, f *wire.Frame, when string) (stillKnown bool) {
	f = again(o, f)
	got := n.Gets(f)
	n.Acked("SUBSTRATE-DEDUPE-003", "it is acked: "+when, got, f)
	delivered := len(got.Of(driver.DidDeliver))
	if delivered == 0 && !n.T.Target().Reference() {
		n.T.Chose("SUBSTRATE-DEDUPE-003", "an id is known for more than seven days", when)
		return true
	}
	n.T.Equal("SUBSTRATE-DEDUPE-003", "an op whose ledger entry has expired is delivered as a new op: "+when, 1, delivered)
	return false
}

// comesAgain repeats an op after age ms. It must count as a duplicate up to the horizon, and as new after it.
func comesAgain(t *driver.T, n *driver.Node, age int64, pass func() driver.Effects) {
	o := n.Theirs("session")
	f := takes(n, o)
	for _, d := range pass().Of(driver.DidDeliver) {
		n.Handled(d) // after a restart it may be redelivered (SUBSTRATE-DEDUPE-008)
	}
	when := fmt.Sprintf("at an age of %d ms", age)
	if age <= driver.Horizon {
		known(n, o, f, when)
		return
	}
	fresh(n, o, f, when)
}

func noRefresh(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	f := takes(n, o)
	for d := range 7 {
		n.Advance(driver.Day)
		known(n, o, f, fmt.Sprintf("day %d", d+1))
	}
	n.Advance(driver.Day)
	if fresh(n, o, f, "day 8") {
		t.Loose(conformance.Break{
			Law: "SUBSTRATE-DEDUPE-003", Reason: "an id is forgotten after seven days (this is Assay's choice; the description says at least seven)",
			Expected: "a delivery on day 8", Seen: "only an ack",
			Symptom: suitedef.Misbehaves(conformance.SymptomDelayed, "ledger expiry", "Remembers ids for longer than seven days"),
		})
	}
}

func outlives(t *driver.T, after string) {
	n := t.Durable()
	o := n.Theirs("session")
	f := o.Make("send", "once")
	d := n.Single("", "a send is delivered", n.Gets(f), driver.DidDeliver)
	whole := after == "all of them"
	if whole || after == "consume" || after == "close" {
		n.Handled(d)
	}
	if whole || after == "close" {
		n.Ack(n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close"))
	}
	again := 0
	if whole || after == "restart" {
		over := append(n.Restart(), n.Connect()...).Of(driver.DidDeliver)
		for _, d := range over {
			n.Handled(d)
		}
		again = len(over)
	}
	if whole || after == "reconnect" {
		n.Reconnect()
	}
	if whole || after == "time" {
		n.Advance(driver.Horizon - 60_000)
	}
	got := n.Gets(f)
	n.Acked("SUBSTRATE-DEDUPE-002", "it is known again after "+after, got, f)
	t.Equal("SUBSTRATE-DEDUPE-002", "the resent op is not delivered a second time", 0, len(got.Of(driver.DidDeliver)))
	if after == "restart" {
		t.Equal("SUBSTRATE-DEDUPE-008", "an unhandled op is delivered once more after the restart", 1, again)
	}
}

func tombstoneAges(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Object("session")
	f := o.Make("send", "too early")
	n.Sent("", "a send on no object is bounced", n.Gets(f), "err")
	n.Advance(driver.Horizon - 60_000)
	n.Silent("SUBSTRATE-TOMBSTONE-003", "a tombstoned op resent on the same connection gets no reply", n.Gets(f))
	n.Advance(60_000 + 1)
	n.Sent("SUBSTRATE-TOMBSTONE-004", "after 7 days the tombstone has expired and the op is evaluated again", n.Gets(f), "err")
}
