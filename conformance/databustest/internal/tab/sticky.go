package tab

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// stickyCases check that a topic stays with its live owner.
func stickyCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("sticky/live-owner", "in a walk only a leaving owner gives away a topic of a live one",
			suitedef.Laws("DATABUS-STICKY-001"), suitedef.Needs(driver.Statuses), liveOwnerKeeps),
		driver.Case("sticky/whatever-changes", "joins, loads, visibility, status and other candidates leave a route alone",
			suitedef.Laws("DATABUS-STICKY-001"), suitedef.Needs(driver.Statuses), whateverChanges),
		driver.Case("sticky/asleep", "an owner that sleeps keeps its topic until the TTL, and one that wakes in time for longer",
			suitedef.Laws("DATABUS-STICKY-001"), suitedef.Needs(driver.Freezes), sleepingOwner),
		driver.Case("sticky/last-subscriber", "the last subscriber and the owner that leaves end it",
			suitedef.Laws("DATABUS-STICKY-001"), nil, endsOfRoutes),
		driver.Case("sticky/no-rebalancing", "an idle worker takes nothing over of one that owns ten topics",
			suitedef.Laws("DATABUS-STICKY-002"), nil, noRebalancing),
		driver.Case("sticky/no-rebalancing-when-subscribed", "nor when it subscribes them all",
			suitedef.Laws("DATABUS-STICKY-002"), nil, noRebalancingSubscribed),
		driver.Case("sticky/second-subscriber", "a further subscriber writes its own record and no more",
			suitedef.Laws("DATABUS-STICKY-003"), nil, secondSubscriber),
		driver.Case("sticky/second-subscriber-unconfirmed", "also of a route that its owner has not confirmed",
			suitedef.Laws("DATABUS-STICKY-003"), nil, secondUnconfirmed),
		driver.Case("sticky/owner-subscribes", "an owner that subscribes later does not subscribe at the transport again",
			suitedef.Laws("DATABUS-STICKY-003"), nil, ownerSubscribes),
		driver.Case("sticky/returning-owner", "an owner that comes back from the cache finds its topic with another, and leaves it there",
			suitedef.Laws("DATABUS-STICKY-004"), nil, returningOwner),
		driver.Case("sticky/returning-owner-alone", "even if the other one hides away in the meantime",
			suitedef.Laws("DATABUS-STICKY-004"), nil, returningHidden),
		driver.Case("sticky/reloaded-owner", "nor does a reloaded tab take it back", suitedef.Laws("DATABUS-STICKY-004"), nil, reloadedOwner),
		driver.Case("sticky/failed-transport", "an owner whose transport fails keeps its topics while its heart beats",
			suitedef.Laws("DATABUS-STICKY-005"), suitedef.Needs(driver.Statuses, driver.Manual), failedTransport),
	}
}

func liveOwnerKeeps(t *driver.T) {
	routes(t, 300, func(w *walk, d *driver.Effect) {
		before, was := w.route(d.Key)
		var now driver.RouteRecord
		if !was || readRecord(d.Value, &now) != nil || now.WorkerID == before.WorkerID {
			return
		}
		t.Check(!w.live(before.WorkerID, d) || w.names[d.Tab].Worker == before.WorkerID, "DATABUS-STICKY-001",
			"a topic moves from a dead owner, or by the owner", "an owner that is dead or leaves",
			fmt.Sprint(d.Tab, " ", d, " over ", w.store[d.Key]))
	})
}

// unmoved runs do and one heartbeat, and checks that x's route was neither changed nor rewritten.
func unmoved(o *driver.Origin, law, when string, do func()) {
	from, before := len(o.All), o.Snapshot().Storage
	key := ""
	for k := range before {
		if strings.HasSuffix(k, ":route:"+driver.Hash("x")) {
			key = k
		}
	}
	do()
	o.Advance(driver.Heartbeat)
	o.T.Equal(law, "the route of x, "+when, before[key], o.Snapshot().Storage[key])
	o.T.Equal(law, "writes and removals of x's route, "+when, "nothing", o.All[from:].Where(func(d *driver.Effect) bool { return d.Key == key }))
}

func whateverChanges(t *driver.T) {
	const law = "DATABUS-STICKY-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	t.Equal("", "a owns the topic", a.Worker, o.Snapshot().Owner("x"))
	var c *driver.Tab
	unmoved(o, law, "when the owner hides", func() { a.Visibility("hidden") })
	unmoved(o, law, "when a worker joins", func() { c = o.Tab("c") })
	unmoved(o, law, "when three more join", func() { o.Tab("d"); o.Tab("e"); o.Tab("f") })
	unmoved(o, law, "when the new one subscribes", func() { c.Subscribe("x") })
	unmoved(o, law, "when the owner loses its connection", func() { a.Status("disconnected") })
	unmoved(o, law, "when it connects again", func() { a.Status("connected") })
	unmoved(o, law, "when all others hide", func() { b.Visibility("hidden"); c.Visibility("hidden") })
	unmoved(o, law, "when a publication goes by", func() { c.Publish("x", `1`); o.Server("x", `2`) })
	unmoved(o, law, "when the owner is busy", func() {
		for i := range 5 {
			a.Subscribe(fmt.Sprint("y", i))
		}
	})
	unmoved(o, law, "when the subscriber for which it was elected leaves", func() { b.Unsubscribe("x") })
	unmoved(o, law, "when another worker leaves", func() { b.PageHide() })
	unmoved(o, law, "when another worker crashes and is forgotten", func() { o.Advance(1); b.Crash(); o.Settle() })
}

// sleepingOwner freezes the owner first until exactly the TTL, when it must keep its topic, and then for longer, when it must lose it.
func sleepingOwner(t *driver.T) {
	const law = "DATABUS-STICKY-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	w, _ := o.Snapshot().Worker(a)
	a.Freeze()
	o.Advance(w.HeartbeatAt + driver.TTL - driver.StartTime)
	b.Visibility("hidden")
	t.Equal(law, "the owner at the TTL", a.Worker, o.Snapshot().Owner("x"))
	a.Thaw()
	o.Advance(driver.TTL)
	t.Equal(law, "the owner that has woken in time", a.Worker, o.Snapshot().Owner("x"))
	r, _ := o.Snapshot().Route("x")
	t.Equal(law, "the generation of a topic that stayed", int64(1), r.Generation)
	a.Freeze()
	o.Advance(driver.Heartbeat + driver.TTL)
	t.Equal(law, "the owner when it has slept for longer", b.Worker, o.Snapshot().Owner("x"))
	a.Thaw()
	o.Settle()
	t.Equal(law, "it does not take the topic back when it wakes", b.Worker, o.Snapshot().Owner("x"))
}

func endsOfRoutes(t *driver.T) {
	const law = "DATABUS-STICKY-001"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	c := o.Tab("c")
	for _, x := range []*driver.Tab{a, b, c} {
		x.Subscribe("x")
		o.Drain()
	}
	unmoved(o, law, "when the owner unsubscribes", func() { a.Unsubscribe("x") })
	unmoved(o, law, "when a second subscriber unsubscribes", func() { b.Unsubscribe("x") })
	c.Unsubscribe("x")
	o.Drain()
	_, ok := o.Snapshot().Route("x")
	t.Check(!ok, law, "the route is removed when the last subscriber unsubscribes", "no route", "a route")
	c.Subscribe("x")
	o.Drain()
	t.Equal(law, "and a new one is made", a.Worker, o.Snapshot().Owner("x"))
	a.Stop()
	o.Drain()
	t.Equal(law, "an owner that stops hands the topic to another worker", "[b]", o.Snapshot().Served("x"))
}

// ten returns an origin with one tab, which subscribes to and owns ten topics.
func ten(t *driver.T) (o *driver.Origin, a *driver.Tab) {
	o = t.Origin()
	a = o.Tab("a")
	for i := range 10 {
		a.Subscribe(fmt.Sprint("x", i))
	}
	o.Drain()
	t.Equal("", "one worker owns ten topics", 10, len(o.Snapshot().Tab(a).Assigned))
	return o, a
}

// routesIn returns the writes and removals of routes.
func routesIn(ds driver.Effects) driver.Effects {
	return ds.Of(driver.DidWrite, driver.DidRemove).Where(func(d *driver.Effect) bool { return keyOf(d.Key).family == "route" })
}

func noRebalancing(t *driver.T) {
	const law = "DATABUS-STICKY-002"
	o, a := ten(t)
	from := len(o.All)
	b := o.Tab("b")
	o.Advance(10 * driver.Heartbeat)
	o.Tab("c")
	a.Visibility("hidden")
	o.Advance(10 * driver.Heartbeat)
	t.Equal(law, "what happened to the routes in 20 heartbeats beside idle workers", "nothing", routesIn(o.All[from:]))
	t.Equal(law, "topics of the old worker", 10, len(o.Snapshot().Tab(a).Assigned))
	b.Subscribe("y")
	o.Drain()
	t.Equal(law, "a new topic goes to who owns less", b.Worker, o.Snapshot().Owner("y"))
}

func noRebalancingSubscribed(t *driver.T) {
	const law = "DATABUS-STICKY-002"
	o, a := ten(t)
	from := len(o.All)
	b := o.Tab("b")
	for i := range 10 {
		b.Subscribe(fmt.Sprint("x", i))
		o.Drain()
	}
	o.Advance(10 * driver.Heartbeat)
	for i := range 10 {
		a.Unsubscribe(fmt.Sprint("x", i))
	}
	o.Advance(10 * driver.Heartbeat)
	t.Equal(law, "what happened to the routes while another worker subscribes all, and then alone", "nothing", routesIn(o.All[from:]))
	t.Equal(law, "topics of the old worker", 10, len(o.Snapshot().Tab(a).Assigned))
}

// joins subscribes a tab to a topic that has an owner, and checks that it writes only its subscriber record and sends no CONTROL.
func joins(x *driver.Tab, topic, when string) {
	const law = "DATABUS-STICKY-003"
	t, root := x.Origin.T, root(x.Origin, x)
	did := x.Subscribe(topic)
	got := did.Of(driver.DidWrite, driver.DidRemove)
	want := root + ":subscriber:" + driver.Hash(topic) + ":" + x.ID
	t.Check(len(got) == 1 && got[0].Kind == driver.DidWrite && got[0].Key == want, law, "a subscriber "+when+" writes one key", "write "+want,
		got.String())
	t.Equal(law, "no CONTROL frame is sent by a subscriber "+when, "nothing",
		did.Of(driver.DidPost).Where(func(d *driver.Effect) bool { return strings.Contains(string(d.Message), `"CONTROL"`) }))
	t.Equal(law, "no transport call is made by a subscriber "+when, "nothing", did.Of(driver.DidTSub, driver.DidTUnsub))
}

func secondSubscriber(t *driver.T) {
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	a.Subscribe("x")
	o.Drain()
	joins(b, "x", "beside the owner")
	o.Drain()
	a.Unsubscribe("x")
	joins(c, "x", "of an owner that does not subscribe")
	o.Drain()
	d := o.TabWith("d", driver.TabRequest{Visibility: "hidden"})
	d.Start()
	o.Drain()
	joins(d, "x", "in a hidden tab")
	a.Visibility("hidden")
	o.Drain()
	e := o.Tab("e")
	joins(e, "x", "that would be the better owner")
	o.Settle()
	s := o.Snapshot()
	t.Equal("DATABUS-STICKY-003", "who serves the topic", "[a]", s.Served("x"))
	t.Equal("DATABUS-STICKY-003", "who subscribes it", "[tabb tabc tabd tabe]", s.Subscribers("x"))
}

func secondUnconfirmed(t *driver.T) {
	o := t.Origin()
	o.Tab("a")
	b, c := o.Tab("b"), o.Tab("c")
	b.Subscribe("x")
	for _, f := range controls(o, "SUBSCRIBE", "x") {
		o.Drop(f)
	}
	o.Drain()
	joins(c, "x", "of a route that is not confirmed")
	o.Drain()
}

func ownerSubscribes(t *driver.T) {
	const law = "DATABUS-STICKY-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	joins(a, "x", "that owns the topic")
	did := o.Server("x", `1`)
	did = append(did, o.Drain()...)
	t.Equal(law, "one publication reaches each once", "a: dispatch x 1 x; b: dispatch x 1 x", sorted(did.Of(driver.DidDispatch)))
}

// returns checks that tab a, back in the cluster, only subscribes to x, and that owner has taken x over at generation 2.
func returns(t *driver.T, o *driver.Origin, a *driver.Tab, owner *driver.Tab) {
	const law = "DATABUS-STICKY-004"
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Equal(law, "owner and generation are those of the replacement", owner.Worker+" 2", fmt.Sprint(r.WorkerID, " ", r.Generation))
	t.Equal(law, "who came back has no assignment", "[]", fmt.Sprint(s.Tab(a).Assigned))
	t.Equal(law, "the replacement serves it", fmt.Sprintf("[%s]", owner.Name), s.Served("x"))
	t.Check(strings.Contains(strings.Join(s.Subscribers("x"), " "), a.ID), law, "who came back is a subscriber", a.ID,
		fmt.Sprint(s.Subscribers("x")))
	did := o.Server("x", `1`)
	did = append(did, o.Drain()...)
	t.Equal(law, "the topic is subscribed at the server and reaches the subscriber", "dispatch x 1 x", texts(did.By(a).Of(driver.DidDispatch)))
}

// texts formats effects on one line, without their tabs.
func texts(ds driver.Effects) string {
	lines := make([]string, len(ds))
	for i, d := range ds {
		lines[i] = d.String()
	}
	return strings.Join(lines, "; ")
}

func returningOwner(t *driver.T) {
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	for _, x := range []*driver.Tab{a, b, c} {
		x.Subscribe("x")
		o.Drain()
	}
	a.PageHide()
	o.Drain()
	o.Advance(100)
	from := len(o.All)
	a.PageShow()
	o.Drain()
	returns(t, o, a, b)
	o.Settle()
	returns(t, o, a, b)
	t.Equal("DATABUS-STICKY-004", "no route was written since", "nothing", routesIn(o.All[from:]))
}

func returningHidden(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	a.Subscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	a.PageHide()
	o.Drain()
	b.Visibility("hidden")
	for i := range 4 {
		b.Subscribe(fmt.Sprint("y", i))
	}
	o.Drain()
	a.PageShow()
	o.Settle()
	returns(t, o, a, b)
}

// reloadedOwner checks that an owner that reloads its page does not take its topic back.
func reloadedOwner(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	a.Subscribe("x")
	o.Drain()
	b.Subscribe("x")
	o.Drain()
	a.PageHide()
	a.Crash()
	o.Drain()
	again := o.TabWith("c", driver.TabRequest{TabID: a.ID})
	again.Start()
	again.Subscribe("x")
	o.Settle()
	returns(t, o, again, b)
}

func failedTransport(t *driver.T) {
	const law = "DATABUS-STICKY-005"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	a.Opens(driver.OpensFail)
	for _, status := range []string{"error", "disconnected"} {
		unmoved(o, law, "while its owner is "+status+" for a minute", func() { a.Status(status); o.Advance(60_000) })
		t.Equal(law, "it is not served meanwhile", "[]", o.Snapshot().Served("x"))
	}
	a.Opens(driver.OpensOK)
	a.Status("error")
	o.Advance(driver.Cooldown)
	t.Equal(law, "the topic is served again when the owner's transport recovers", "[a]", o.Snapshot().Served("x"))
}
