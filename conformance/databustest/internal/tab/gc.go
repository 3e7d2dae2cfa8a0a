package tab

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// gcCases cover the garbage collection of stale records.
func gcCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("gc/subscribers-of-a-crash", "all that a tab wanted goes when its worker is dead, and not before",
			suitedef.Laws("DATABUS-GC-001", "DATABUS-GC-003", "DATABUS-LIVE-004"), nil, collectsSubscribers),
		driver.Case("gc/subscribers-of-nobody", "any tab removes a subscriber that no worker belongs to, at once",
			suitedef.Laws("DATABUS-GC-001"), suitedef.Needs(driver.Forges), collectsPlanted),
		driver.Case("gc/edge-of-a-route", "a route that nobody wants stays for 10000 ms and is gone at 10001 ms",
			suitedef.Laws("DATABUS-GC-002"), suitedef.Needs(driver.Forges), func(t *driver.T) { agesRoute(t, 0, driver.TTL) }),
		driver.Case("gc/edge-of-another-ttl", "so it is with a TTL of the application's",
			suitedef.Laws("DATABUS-GC-002"), suitedef.Needs(driver.Forges), func(t *driver.T) { agesRoute(t, 7000, 7000) }),
		driver.Case("gc/wanted-route", "a route that somebody wants stays however old it is",
			suitedef.Laws("DATABUS-GC-002", "DATABUS-GC-003"), suitedef.Needs(driver.Forges), keepsWanted),
		driver.Case("gc/subscribers-go-first", "a route whose last subscriber is dead goes with that subscriber",
			suitedef.Laws("DATABUS-GC-002"), suitedef.Needs(driver.Forges), collectsBoth),
		driver.Case("gc/live-tabs", "in a minute nothing of a live tab is removed, hidden or disconnected though it be",
			suitedef.Laws("DATABUS-GC-003"), suitedef.Needs(driver.Statuses), keepsLive),
		driver.Case("gc/tab-at-the-edge", "a worker that is 10000 ms old keeps its subscribers",
			suitedef.Laws("DATABUS-GC-003"), suitedef.Needs(driver.Forges), keepsAtTheEdge),
		driver.Case("gc/two-workers-of-one-tab", "a subscriber whose tab has one live worker among dead ones stays",
			suitedef.Laws("DATABUS-GC-003"), suitedef.Needs(driver.Forges), keepsWithOneWorker),
		driver.Case("gc/owner-lets-go", "an owner whose route was collected lets go of the topic by itself",
			suitedef.Laws("DATABUS-GC-004"), nil, freesOwner),
		driver.Case("gc/owner-lets-go-of-a-planted-hole", "so it does when the route just vanishes",
			suitedef.Laws("DATABUS-GC-004"), suitedef.Needs(driver.Forges), freesOwnerAtOnce),
		driver.Case("gc/reused-tab-id", "a tab that crashed and came back keeps what it wanted alive",
			suitedef.Laws("DATABUS-GC-005"), nil, keepsReused),
	}
}

func collectsSubscribers(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	topics := []string{"x", "y", "z"}
	for _, topic := range topics {
		b.Subscribe(topic)
		o.Drain()
	}
	a.Subscribe("x")
	o.Drain()
	b.Crash()
	o.Advance(driver.TTL)
	t.Equal("DATABUS-GC-003", "the subscribers of y while the worker is 10000 ms old", []string{b.ID}, o.Snapshot().Subscribers("y"))
	o.Advance(driver.Heartbeat)
	s := o.Snapshot()
	t.Equal("DATABUS-GC-001", "the subscribers of x", []string{a.ID}, s.Subscribers("x"))
	for _, topic := range topics[1:] {
		t.Equal("DATABUS-GC-001", "the subscribers of "+topic, 0, len(s.Subscribers(topic)))
	}
	o.Advance(driver.Heartbeat)
	for _, topic := range topics[1:] {
		o.Owner("DATABUS-LIVE-004", "one heartbeat later", topic, nil)
		o.Served("DATABUS-LIVE-004", "one heartbeat later", topic)
	}
	o.Single("DATABUS-GC-003", "what is wanted", "x")
}

func collectsPlanted(t *driver.T) {
	const law = "DATABUS-GC-001"
	o := t.Origin()
	a := o.Tab("A")
	a.PutSubscriber("x", "tabNone")
	a.PutSubscriber("y", "tabNone")
	did := a.Nudge()
	t.Equal(law, "how many of two are removed", 2, driver.CountOf(did, "remove subscriber"))
	s := o.Snapshot()
	t.Equal(law, "who is left", 0, len(s.Subscribers("x"))+len(s.Subscribers("y")))
}

func agesRoute(t *driver.T, own, limit int64) {
	const law = "DATABUS-GC-002"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{TTL: own})
	a.Start()
	o.Advance(20_000)
	now := o.Snapshot().Now
	for n, age := range []int64{limit - 1, limit, limit + 1} {
		topic := fmt.Sprintf("x%d", n)
		a.PutRoute(topic, driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, UpdatedAt: now - age, Generation: 1, ConfirmedAt: now - age})
	}
	did := a.Nudge()
	t.Equal(law, "how many of three routes are removed", 1, driver.CountOf(did, "remove route"))
	s := o.Snapshot()
	for n, age := range []int64{limit - 1, limit, limit + 1} {
		_, found := s.Route(fmt.Sprintf("x%d", n))
		t.Equal(law, fmt.Sprintf("whether a route of %d ms is there", age), age <= limit, found)
	}
	o.Advance(driver.Heartbeat)
	t.Equal(law, "how many are left one heartbeat later", 0, len(o.Snapshot().Routes))
}

func keepsWanted(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	o.Drain()
	did := o.Advance(120_000)
	did = append(did, a.Nudge()...)
	t.Equal("DATABUS-GC-002", "how often the route is removed in two minutes", 0, driver.CountOf(did, "remove route"))
	t.Equal("DATABUS-GC-003", "removals of subscriber records in two minutes", 0, driver.CountOf(did, "remove subscriber"))
	o.Served("DATABUS-GC-003", "in the end", "x", a)
}

func collectsBoth(t *driver.T) {
	const law = "DATABUS-GC-002"
	o := t.Origin()
	a := o.Tab("A")
	o.Advance(20_000)
	now := o.Snapshot().Now
	a.PutSubscriber("x", "tabDead")
	a.PutRoute("x", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, UpdatedAt: now - driver.TTL - 1, Generation: 1})
	did := a.Nudge()
	t.Equal(law, "what one reconcile removes", []string{"remove subscriber", "remove route"},
		driver.StepsOf(did.Steps("remove subscriber", "remove route")))
}

func keepsLive(t *driver.T) {
	const law = "DATABUS-GC-003"
	o, a, b, c := ownedByA(t, driver.OriginRequest{}, "x", "y")
	b.Subscribe("x")
	c.Visibility("hidden")
	b.Status("disconnected")
	did := append(o.Drain(), o.Advance(60_000)...)
	t.Equal(law, "what is removed in a minute", "nothing", did.Of(driver.DidRemove).String())
	s := o.Snapshot()
	t.Equal(law, "who wants x", []string{a.ID, b.ID, c.ID}, s.Subscribers("x"))
	t.Equal(law, "who wants y", []string{a.ID, c.ID}, s.Subscribers("y"))
}

func keepsAtTheEdge(t *driver.T) {
	const law = "DATABUS-GC-003"
	o := t.Origin()
	a := o.Tab("A")
	o.Advance(30_000)
	now := o.Snapshot().Now
	a.PutWorker("Old", driver.TTL)
	a.PutSubscriber("x", "tabOld")
	a.PutRoute("x", driver.RouteRecord{WorkerID: "workerOld", TabID: "tabOld", UpdatedAt: now - 2*driver.TTL, Generation: 1, ConfirmedAt: now - 2*driver.TTL})
	t.Equal(law, "what is removed", "nothing", a.Nudge().Of(driver.DidRemove).String())
	a.PutWorker("Old", driver.TTL+1)
	did := a.Nudge()
	t.Equal(law, "what is removed 1 ms later", []string{"remove route", "remove subscriber", "remove worker"},
		driver.Sorted(driver.StepsOf(did.Of(driver.DidRemove))))
}

func keepsWithOneWorker(t *driver.T) {
	const law = "DATABUS-GC-003"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	o.Advance(20_000)
	a.PutWorkerOf("Older", b.ID, 2*driver.TTL)
	did := a.Nudge()
	t.Equal(law, "how often the older worker is removed", 1, driver.CountOf(did, "remove worker"))
	t.Equal(law, "removals of subscriber records of a tab that still has a live worker", 0, driver.CountOf(did, "remove subscriber"))
	t.Equal(law, "who wants x", []string{b.ID}, o.Snapshot().Subscribers("x"))
}

func freesOwner(t *driver.T) {
	const law = "DATABUS-GC-004"
	o := t.Origin()
	a := o.Tab("A")
	o.Pass(100)
	o.Tab("B")
	o.Pass(100)
	c := o.Tab("C")
	c.Subscribe("x")
	o.Drain()
	o.Served("", "the oldest of equal workers is chosen", "x", a)
	c.Crash()
	did := o.Advance(driver.Heartbeat + driver.TTL)
	t.Equal(law, "the control frames that are sent", 0, driver.CountOf(did, "post CONTROL UNSUBSCRIBE"))
	o.Owner(law, "when the subscriber is dead", "x", nil)
	o.Advance(driver.Heartbeat)
	o.Served(law, "one heartbeat later", "x")
}

func freesOwnerAtOnce(t *driver.T) {
	const law = "DATABUS-GC-004"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	o.Drain()
	o.Served("", "of equal workers the first is chosen", "x", a)
	b.Crash()
	o.Remove(a.Key("route", driver.Hash("x")))
	did := o.Pass(driver.Heartbeat)
	t.Equal(law, "transport unsubscribes by the owner within one heartbeat", 1, driver.CountOf(did.By(a), "tunsub x"))
	o.Served(law, "one heartbeat later", "x")
	w, _ := o.Snapshot().Worker(a)
	t.Equal(law, "the load that it records", 0, w.Load)
}

func keepsReused(t *driver.T) {
	const law = "DATABUS-GC-005"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	o.Drain()
	o.Served("", "of equal workers the first is chosen", "x", a)
	b.Crash()
	again := o.TabWith("B2", driver.TabRequest{TabID: b.ID})
	again.Start()
	o.Drain()
	o.Advance(60_000)
	s := o.Snapshot()
	t.Equal(law, "who is recorded as a subscriber", []string{b.ID}, s.Subscribers("x"))
	t.Equal(law, "who serves it", driver.TabNames(a), append([]string{}, s.Served("x")...))
}
