package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// degradeCases are about a bus that cannot reach the other tabs.
func degradeCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("degrade/no-storage", "without a storage a tab is on its own",
			suitedef.Laws("DATABUS-DEGRADE-001"), suitedef.Needs(driver.Degrades), func(t *driver.T) { degrades(t, driver.TabRequest{NoStorage: true}, false) }),
		driver.Case("degrade/no-channel", "without a channel a tab is on its own, and writes nothing",
			suitedef.Laws("DATABUS-DEGRADE-001"), suitedef.Needs(driver.Degrades), func(t *driver.T) { degrades(t, driver.TabRequest{NoChannel: true}, false) }),
		driver.Case("degrade/neither", "so it is without both, as where there is no browser",
			suitedef.Laws("DATABUS-DEGRADE-001"), suitedef.Needs(driver.Degrades), func(t *driver.T) { degrades(t, driver.TabRequest{NoStorage: true, NoChannel: true}, false) }),
		driver.Case("degrade/full-storage", "a storage that refuses the probe is none",
			suitedef.Laws("DATABUS-DEGRADE-001"), suitedef.Needs(driver.Failures), func(t *driver.T) { degrades(t, driver.TabRequest{}, true) }),
		driver.Case("degrade/coordinated", "with both a tab coordinates, and the probe leaves nothing behind",
			suitedef.Laws("DATABUS-DEGRADE-001"), nil, coordinates),
		driver.Case("degrade/beside-others", "a tab on its own neither hears nor disturbs those that coordinate",
			suitedef.Laws("DATABUS-DEGRADE-001", "DATABUS-DEGRADE-002"), suitedef.Needs(driver.Degrades), degradesBeside),
		driver.Case("degrade/each-its-own", "two tabs on their own subscribe twice, and each calls its handlers",
			suitedef.Laws("DATABUS-DEGRADE-002"), suitedef.Needs(driver.Degrades), degradesTwice),
		driver.Case("degrade/publish", "a tab on its own publishes over its own transport",
			suitedef.Laws("DATABUS-DEGRADE-002"), suitedef.Needs(driver.Degrades), degradedPublish),
		driver.Case("degrade/page", "a tab on its own hides, shows and stops as others do",
			suitedef.Laws("DATABUS-DEGRADE-002"), suitedef.Needs(driver.Degrades), degradedPage),
		driver.Case("degrade/gates", "it takes publications of what it wants, and of nothing else",
			suitedef.Laws("DATABUS-DEGRADE-003"), suitedef.Needs(driver.Degrades), degradedGates),
		driver.Case("degrade/last-subscriber", "it is the only subscriber of what it wants",
			suitedef.Laws("DATABUS-DEGRADE-003"), suitedef.Needs(driver.Degrades), degradedLast),
		driver.Case("degrade/600-topics", "what it wants it can name after 600 other topics",
			suitedef.Laws("DATABUS-DEGRADE-003"), suitedef.Needs(driver.Degrades), degradedMany),
		driver.Case("degrade/worker-modes", "each mode takes the first worker of its row that can be made",
			suitedef.Laws("DATABUS-DEGRADE-004"), suitedef.Needs(driver.Backend), picks),
	}
}

// degrades checks that a tab falls back to local mode. Either q removes its storage or channel, or full makes all its writes fail.
func degrades(t *driver.T, q driver.TabRequest, full bool) {
	const law = "DATABUS-DEGRADE-001"
	o := t.Origin()
	o.Tab("B")
	before := o.Snapshot().Storage
	a := o.TabWith("A", q)
	if full {
		a.FailWrites(-1)
	}
	did := a.Start()
	t.Equal(law, "how the start ends", "ok", settled(did, a.LastCall()))
	did = append(did, a.Subscribe("x")...)
	did = append(did, a.Publish("x", "1")...)
	did = append(did, a.Publish("y", "2")...)
	did = append(did, o.Pass(4*driver.Heartbeat)...)
	did = append(did, a.PageHide()...)
	did = did.By(a)
	t.Equal(law, "what it posts", "nothing", did.Of(driver.DidPost).String())
	t.Equal(law, "which records it writes or removes", 0, len(did.Of(driver.DidWrite, driver.DidRemove, driver.DidRefused).Where(func(d *driver.Effect) bool { return ofRecord(d) })))
	a.PageShow()
	t.Equal(law, "whether it knows that it is alone", true, o.Snapshot().Tab(a).Local)
	after := o.Snapshot()
	for key := range after.Storage {
		_, found := before[key]
		t.Check(found, law, "it leaves nothing in the storage", "no new key", key)
	}
	o.Served(law, "it serves itself", "x", a)
}

// ofRecord reports whether an effect concerns a worker, route or subscriber record, rather than the storage probe.
func ofRecord(d *driver.Effect) bool { return driver.KeyFamily(d.Key) != "other" }

func coordinates(t *driver.T) {
	const law = "DATABUS-DEGRADE-001"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	s := o.Snapshot()
	t.Equal(law, "whether it is alone", false, s.Tab(a).Local)
	t.Equal(law, "what is in the storage beside records", "[]", fmt.Sprint(s.Other))
	t.Check(s.Tab(a).Channel != "", law, "its channel is open", "a name", "none")
	for _, d := range o.All.Of(driver.DidOpen) {
		t.Equal(law, "the name of a channel that it opened", s.Tab(a).Channel, d.Name)
	}
}

func degradesBeside(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	o.Drain()
	o.Served("", "of equal workers the first is chosen", "x", a)
	c := o.TabWith("C", driver.TabRequest{NoStorage: true})
	c.Start()
	o.Drain()
	did := append(c.Subscribe("x"), o.Drain()...)
	t.Equal("DATABUS-DEGRADE-002", "how often it subscribes what others serve", 1, driver.CountOf(did.By(c), "tsub x"))
	t.Equal("DATABUS-DEGRADE-001", "effects in other tabs when a tab in local mode subscribes", "nothing", append(did.By(a), did.By(b)...).String())
	did = append(o.Server("x", "1"), o.Drain()...)
	t.Equal("DATABUS-DEGRADE-002", "how often the tab on its own is called", 1, driver.CountOf(did.By(c), "dispatch x"))
	t.Equal("DATABUS-DEGRADE-002", "handler calls in the subscribing tab that is not in local mode", 1, driver.CountOf(did.By(b), "dispatch x"))
	did = append(a.Emit("x", "2"), o.Drain()...)
	t.Equal("DATABUS-DEGRADE-002", "effects in the tab in local mode when another tab's transport receives a publication", 0, len(did.By(c)))
	c.Stop()
	o.Settle()
	o.Served("DATABUS-DEGRADE-001", "after the tab in local mode has stopped", "x", a)
}

func degradesTwice(t *driver.T) {
	const law = "DATABUS-DEGRADE-002"
	o := t.Origin()
	a, b := o.TabWith("A", driver.TabRequest{NoStorage: true}), o.TabWith("B", driver.TabRequest{NoChannel: true})
	for _, one := range []*driver.Tab{a, b} {
		one.Start()
		did := one.Subscribe("x")
		t.Equal(law, "how often tab "+one.Name+" subscribes", 1, driver.CountOf(did, "tsub x"))
	}
	o.Served(law, "each serves itself", "x", a, b)
	did := append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the handlers are called", []string{"dispatch x", "dispatch x"}, driver.StepsOf(did.Of(driver.DidDispatch)))
	t.Equal(law, "handler calls in tab A for one publication", 1, driver.CountOf(did.By(a), "dispatch x"))
	did = a.Emit("x", "2")
	t.Equal(law, "effects in tab B when A's transport receives a publication", 0, len(append(did, o.Drain()...).By(b)))
	did = a.Unsubscribe("x")
	t.Equal(law, "how often the transport of A is told to leave", 1, driver.CountOf(did, "tunsub x"))
	o.Served(law, "who is left", "x", b)
}

func degradedPublish(t *driver.T) {
	const law = "DATABUS-DEGRADE-002"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{NoChannel: true})
	b := o.Tab("B")
	b.Subscribe("x")
	o.Drain()
	a.Start()
	did := append(a.Publish("x", "1"), a.Publish("y", "2")...)
	t.Equal(law, "what it publishes itself", []string{"1", "2"}, published(did.By(a)))
	t.Equal(law, "publications that another tab sends for the tab in local mode", 0, len(append(did, o.Drain()...).By(b).Of(driver.DidTPub)))
}

func degradedPage(t *driver.T) {
	const law = "DATABUS-DEGRADE-002"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{NoStorage: true})
	a.Start()
	a.Subscribe("x")
	a.PageHide()
	o.Served(law, "while it is away", "x")
	did := a.PageShow()
	t.Equal(law, "what it subscribes when it returns", 1, driver.CountOf(did, "tsub x"))
	o.Advance(4 * driver.Heartbeat)
	o.Served(law, "when it has returned", "x", a)
	did = append(o.Server("x", "1"), o.Drain()...)
	t.Equal(law, "how often the handler is called", 1, driver.CountOf(did, "dispatch x"))
	a.Stop()
	o.Served(law, "when it has stopped", "x")
}

func degradedGates(t *driver.T) {
	const law = "DATABUS-DEGRADE-003"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{NoStorage: true})
	a.Start()
	a.Publish("published", "1")
	a.Subscribe("wanted")
	a.Subscribe("left")
	a.Unsubscribe("left")
	for _, topic := range []string{"unknown", "published", "left"} {
		t.Equal(law, "handler calls for a publication on the topic named "+topic+", which has no subscription",
			0, len(a.Emit(topic, "7").Of(driver.DidDispatch)))
	}
	t.Equal(law, "handler calls for a publication on the subscribed topic", 1, len(a.Emit("wanted", "7").Of(driver.DidDispatch)))
	s := o.Snapshot()
	t.Equal(law, "what it owns", []string{"wanted"}, s.Tab(a).Assigned)
	t.Equal(law, "what the server sends it", []string{"wanted"}, s.Tab(a).Server)
}

func degradedLast(t *driver.T) {
	const law = "DATABUS-DEGRADE-003"
	o := t.Origin()
	a, b := o.TabWith("A", driver.TabRequest{NoStorage: true}), o.TabWith("B", driver.TabRequest{NoStorage: true})
	for _, one := range []*driver.Tab{a, b} {
		one.Start()
		one.Subscribe("x")
		one.Handle("x", "second")
	}
	t.Equal(law, "transport unsubscribes while one handler remains", 0, driver.CountOf(a.Unsubscribe("x"), "tunsub x"))
	t.Equal(law, "transport unsubscribes when the tab's last handler is removed", 1, driver.CountOf(a.Unhandle("x", "second"), "tunsub x"))
	t.Equal(law, "what it owns then", 0, len(o.Snapshot().Tab(a).Assigned))
	o.Served(law, "the other tab", "x", b)
}

func degradedMany(t *driver.T) {
	const law = "DATABUS-DEGRADE-003"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{NoStorage: true})
	a.Start()
	a.Subscribe("x")
	for n := range 600 {
		a.Publish(fmt.Sprintf("other%d", n), "1")
	}
	o.Served(law, "after publishing to 600 other topics", "x", a)
	t.Equal(law, "what it publishes for x", []string{"2"}, published(a.Publish("x", "2")))
	t.Equal(law, "how often its handler is called", 1, driver.CountOf(a.Emit("x", "3"), "dispatch x"))
	o.Advance(driver.Heartbeat)
	t.Equal(law, "what it owns one heartbeat later", []string{"x"}, o.Snapshot().Tab(a).Assigned)
	t.Equal(law, "transport unsubscribes after the application unsubscribes", 1, driver.CountOf(a.Unsubscribe("x"), "tunsub x"))
}

// pickedFor asks which kind of worker the target picks for a mode.
func pickedFor(t *driver.T, mode string, shared, dedicated bool) driver.BackendPickReply {
	var r driver.BackendPickReply
	t.MustAsk("backend-pick", driver.BackendPickRequest{Mode: mode, Shared: shared, Dedicated: dedicated}, &r)
	return r
}

func picks(t *driver.T) {
	const law = "DATABUS-DEGRADE-004"
	for _, mode := range []string{"auto", "shared", "dedicated", ""} {
		row := []string{driver.BackendShared, driver.BackendDedicated}
		if mode == "dedicated" || mode == "" {
			slices.Reverse(row)
		}
		for _, works := range [][2]bool{{true, true}, {true, false}, {false, true}, {false, false}} {
			can := map[string]bool{driver.BackendShared: works[0], driver.BackendDedicated: works[1]}
			want, tried := driver.BackendMain, row
			if n := slices.IndexFunc(row, func(kind string) bool { return can[kind] }); n >= 0 {
				want, tried = row[n], row[:n+1]
			}
			got := pickedFor(t, mode, works[0], works[1])
			name := fmt.Sprintf("mode %q, shared %t, dedicated %t", mode, works[0], works[1])
			t.Equal(law, name, want, got.Backend)
			t.Equal(law, name+": what is tried", tried, append([]string{}, got.Tried...))
		}
	}
}
