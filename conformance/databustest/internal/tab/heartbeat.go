package tab

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// heartbeatCases cover a worker's periodic work: heartbeats, reconciles and pings.
func heartbeatCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("heartbeat/every-3000-ms", "a worker writes its record every 3000 ms, not earlier, and tells nobody",
			suitedef.Laws("DATABUS-HEARTBEAT-001"), nil, beats),
		driver.Case("heartbeat/other-interval", "an interval of the application's is kept",
			suitedef.Laws("DATABUS-HEARTBEAT-001"), nil, beatsOtherwise),
		driver.Case("heartbeat/reconciles", "each heartbeat reconciles once",
			suitedef.Laws("DATABUS-HEARTBEAT-001", "DATABUS-HEARTBEAT-002"), suitedef.Needs(driver.Forges), beatsAndReconciles),
		driver.Case("heartbeat/order-of-reconcile", "what is dead goes first, in its order, and then what is wanted is seen to",
			suitedef.Laws("DATABUS-HEARTBEAT-002"), suitedef.Needs(driver.Forges), reconcilesInOrder),
		driver.Case("heartbeat/reconcile-takes-over", "a reconcile takes over what a dead worker owned, and asks again for what nobody confirmed",
			suitedef.Laws("DATABUS-HEARTBEAT-002", "DATABUS-CONFIRM-003"), suitedef.Needs(driver.Forges), reconcilesRoutes),
		driver.Case("heartbeat/reconcile-lets-go", "a reconcile drops what a route gives to somebody else, and counts again",
			suitedef.Laws("DATABUS-HEARTBEAT-002", "DATABUS-INV-007"), suitedef.Needs(driver.Forges), reconcilesAssignments),
		driver.Case("heartbeat/reconcile-finds-its-role", "a reconcile writes the role that its place among all workers gives it",
			suitedef.Laws("DATABUS-HEARTBEAT-002"), suitedef.Needs(driver.Forges), reconcilesRole),
		driver.Case("heartbeat/none-while-suspended", "a page that is away writes nothing for a minute",
			suitedef.Laws("DATABUS-HEARTBEAT-003"), nil, func(t *driver.T) { beatsNoMore(t, (*driver.Tab).PageHide) }),
		driver.Case("heartbeat/none-once-stopped", "nor does a bus that stopped",
			suitedef.Laws("DATABUS-HEARTBEAT-003"), nil, func(t *driver.T) { beatsNoMore(t, (*driver.Tab).Stop) }),
		driver.Case("heartbeat/anew-from-the-return", "a page that returns beats from then on",
			suitedef.Laws("DATABUS-HEARTBEAT-003", "DATABUS-HEARTBEAT-001", "DATABUS-RECORD-004"), nil, beatsAnew),
		driver.Case("heartbeat/quick-return", "a page that is away for less than an interval does not beat twice",
			suitedef.Laws("DATABUS-HEARTBEAT-003"), nil, beatsOnce),
		driver.Case("heartbeat/ping", "a tab sends a PING to its SharedWorker every 10000 ms",
			suitedef.Laws("DATABUS-HEARTBEAT-004"), suitedef.Needs(driver.Backend), pings),
		driver.Case("heartbeat/ping-interval", "an infinite interval is never, and one that is not positive is refused",
			suitedef.Laws("DATABUS-HEARTBEAT-004"), suitedef.Needs(driver.Backend), pingIntervals),
		driver.Case("heartbeat/reaper", "a port that is silent for more than 30000 ms ends, and one that is not does not",
			suitedef.Laws("DATABUS-HEARTBEAT-004"), suitedef.Needs(driver.Backend), reaps),
		driver.Case("heartbeat/reaper-edges", "exactly 30000 ms of silence are no reason, and one ms less is none either",
			suitedef.Laws("DATABUS-HEARTBEAT-004"), suitedef.Needs(driver.Backend), reapsAtTheEdge),
	}
}

func beats(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-001"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	for n := range int64(4) {
		did := o.Pass(driver.Heartbeat - 1)
		t.Equal(law, "what it writes before its heartbeat", 0, len(did.Of(driver.DidWrite, driver.DidRemove)))
		did = o.Pass(1)
		w := did.Family("worker")
		if t.Check(len(w) == 1 && w[0].Kind == driver.DidWrite, law, "a heartbeat is one write of the own record", "one write", did.String()) {
			r, _ := o.Snapshot().Worker(a)
			t.Equal(law, "the heartbeat that it wrote", driver.StartTime+(n+1)*driver.Heartbeat, r.HeartbeatAt)
			t.Equal(law, "registeredAt in the worker record", driver.StartTime, r.RegisteredAt)
		}
		t.Equal(law, "what it tells others", "nothing", did.Of(driver.DidPost).String())
	}
}

func beatsOtherwise(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-001"
	o := t.Origin()
	a := o.TabWith("A", driver.TabRequest{Heartbeat: 700})
	a.Start()
	o.Drain()
	did := o.Pass(699)
	t.Equal(law, "what it writes in 699 ms", 0, len(did.Family("worker")))
	did = o.Pass(3 * 700)
	var at []int64
	for _, d := range did.Family("worker") {
		at = append(at, d.At-driver.StartTime)
	}
	t.Equal(law, "when it writes", []int64{700, 1400, 2100}, at)
}

func beatsAndReconciles(t *driver.T) {
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Drain()
	gone := a.Key("subscriber", driver.Hash("x"), a.ID)
	o.Remove(gone)
	did := o.Pass(driver.Heartbeat - 1)
	t.Equal("DATABUS-HEARTBEAT-001", "what it does before its heartbeat", 0, len(did.Family("subscriber")))
	did = o.Pass(1)
	t.Equal("DATABUS-HEARTBEAT-001", "writes of the missing subscriber record by one heartbeat", 1, len(did.Family("subscriber")))
	t.Equal("DATABUS-HEARTBEAT-002", "who is recorded as a subscriber", []string{a.ID}, o.Snapshot().Subscribers("x"))
}

// reconcilesInOrder plants one stale record of each kind, and checks the order in which one reconcile handles them.
func reconcilesInOrder(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-002"
	o := t.Origin()
	a := o.Tab("A")
	a.Subscribe("x")
	o.Advance(20_000)
	now := o.Snapshot().Now
	a.PutWorker("Dead", driver.TTL+1)
	a.PutSubscriber("old", "tabDead")
	a.PutRoute("old", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, UpdatedAt: now - driver.TTL - 1, Generation: 1})
	a.PutRoute("x", driver.RouteRecord{WorkerID: "workerDead", TabID: "tabDead", UpdatedAt: now, Generation: 7, ConfirmedAt: now})
	did := a.Nudge().By(a)
	t.Equal(law, "the order of what it removes and writes", []string{
		"remove worker", "remove subscriber", "remove route", "write subscriber", "write route",
	}, driver.StepsOf(did.Steps("remove worker", "remove subscriber", "remove route", "write subscriber", "write route")))
	r := o.Owner(law, "a topic of a dead worker", "x", a)
	t.Equal(law, "the generation of the topic that is taken over", 8, r.Generation)
	t.Check(r.ConfirmedAt != 0, law, "who elects itself confirms", "confirmed", driver.JSON(r))
	o.Owner(law, "a route without subscribers", "old", nil)
}

func reconcilesRoutes(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-002"
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	now := o.Snapshot().Now
	b.Subscribe("x")
	o.Drain()
	o.Owner("", "of equal workers the first is chosen", "x", a)
	a.PutRoute("x", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, UpdatedAt: now, Generation: 1})
	did := b.Nudge()
	t.Equal(law, "how often a subscriber asks for what is not confirmed", 1, driver.CountOf(did, "post CONTROL SUBSCRIBE"))
	t.Equal(law, "route writes by the subscriber when it resends SUBSCRIBE", 0, driver.CountOf(did, "write route"))
	o.Drain()
	o.Single(law, "when that has arrived", "x")
	t.Equal("DATABUS-CONFIRM-003", "SUBSCRIBE frames sent for a route that is already confirmed", 0, driver.CountOf(b.Nudge(), "post CONTROL SUBSCRIBE"))
	a.PutRoute("x", driver.RouteRecord{WorkerID: "workerGone", TabID: "tabGone", UpdatedAt: now, Generation: 3, ConfirmedAt: now})
	b.Nudge()
	r, _ := o.Snapshot().Route("x")
	t.Check(r.Generation == 4 && r.WorkerID != "workerGone", law, "it takes over for a worker that is not there", "generation 4", driver.JSON(r))
	o.Settle()
	o.Single(law, "in the end", "x")
}

func reconcilesAssignments(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-002"
	o, a, b, _ := ownedByA(t, driver.OriginRequest{}, "x")
	now := o.Snapshot().Now
	a.PutRoute("x", driver.RouteRecord{WorkerID: b.Worker, TabID: b.ID, UpdatedAt: now, Generation: 2})
	did := a.Nudge().By(a)
	t.Equal(law, "how often the transport is told to leave", 1, driver.CountOf(did, "tunsub x"))
	s := o.Snapshot()
	t.Check(!slices.Contains(s.Tab(a).Assigned, "x"), "DATABUS-INV-007", "an assignment that no route backs does not outlive a reconcile",
		"x not assigned", driver.JSON(s.Tab(a).Assigned))
	w, _ := s.Worker(a)
	t.Equal(law, "the load that it records", 0, w.Load)
	o.Drain()
	o.Advance(driver.Heartbeat)
	o.Served(law, "one heartbeat later", "x", b)
}

func reconcilesRole(t *driver.T) {
	const law = "DATABUS-HEARTBEAT-002"
	o := t.Origin()
	tabs := []*driver.Tab{}
	for _, name := range []string{"A", "B", "C", "D"} {
		tabs = append(tabs, o.Tab(name))
	}
	o.Advance(driver.Heartbeat)
	t.Equal(law, "the roles of four equal workers", []string{"active", "active", "active", "standby"}, rolesOf(o, tabs))
	tabs[1].Crash()
	o.Advance(driver.Heartbeat + driver.TTL)
	t.Equal(law, "the roles when one is dead", []string{"active", "active", "active"}, rolesOf(o, []*driver.Tab{tabs[0], tabs[2], tabs[3]}))
}

// rolesOf returns the role in each tab's stored worker record.
func rolesOf(o *driver.Origin, tabs []*driver.Tab) []string {
	s := o.Snapshot()
	var out []string
	for _, one := range tabs {
		w, _ := s.Worker(one)
		out = append(out, w.Role)
	}
	return out
}
