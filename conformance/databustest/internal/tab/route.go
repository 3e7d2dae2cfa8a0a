package tab

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// routeCases cover the contents of route records, and which tabs may write them.
func routeCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("route/last-write-wins", "a route that changed after it was read is written over all the same",
			suitedef.Laws("DATABUS-ROUTE-001"), suitedef.Needs(driver.ManualFlush, driver.Forges), lastWrite),
		driver.Case("route/two-writers", "of two tabs that make a route at once the one that writes last has made it",
			suitedef.Laws("DATABUS-ROUTE-001"), suitedef.Needs(driver.ManualFlush), twoWriters),
		driver.Case("route/one-per-topic", "however often a topic moves, one route is stored", suitedef.Laws("DATABUS-ROUTE-001"), nil, oneRoute),
		driver.Case("route/rights", "each route is written by a subscriber without an owner, a leaving owner or the owner that confirms",
			suitedef.Laws("DATABUS-ROUTE-002"), suitedef.Needs(driver.Statuses), routeRights),
		driver.Case("route/publisher", "who publishes writes no route, whether there is one, none or one of a dead owner",
			suitedef.Laws("DATABUS-ROUTE-002"), nil, publisherWrites),
		driver.Case("route/bystander", "who does not subscribe writes no route, not even when its owner is dead",
			suitedef.Laws("DATABUS-ROUTE-002"), nil, bystander),
		driver.Case("route/takeover", "who takes a topic over of a dead owner says nothing of a handoff",
			suitedef.Laws("DATABUS-ROUTE-002"), nil, takeoverRoute),
		driver.Case("route/lost-control", "a route whose SUBSCRIBE was lost is not confirmed, and nobody serves it",
			suitedef.Laws("DATABUS-ROUTE-003"), nil, lostControl),
		driver.Case("route/confirmed-unserved", "a route is confirmed when the control arrives, whatever the transport does",
			suitedef.Laws("DATABUS-ROUTE-003"), suitedef.Needs(driver.Manual), confirmedUnserved),
		driver.Case("route/updated-at", "updatedAt is the moment of the assignment and stays until the next",
			suitedef.Laws("DATABUS-ROUTE-004"), nil, updatedAt),
		driver.Case("route/updated-at-ahead", "the owner confirms a route of a clock that is ahead, and leaves its updatedAt",
			suitedef.Laws("DATABUS-ROUTE-004"), suitedef.Needs(driver.Forges), updatedAhead),
	}
}

// classifyRouteWrite classifies a route write as "made", "moved", "handed" or "confirmed". If the tab was not allowed to write, wrong says why.
func (w *walk) classifyRouteWrite(d *driver.Effect) (right, wrong string) {
	before, was := w.route(d.Key)
	var now driver.RouteRecord
	if err := readRecord(d.Value, &now); err != nil {
		return "", "the route cannot be parsed"
	}
	by, topic := w.names[d.Tab], keyOf(d.Key).topic
	confirmed := before
	confirmed.ConfirmedAt = now.ConfirmedAt
	switch {
	case was && w.T.Lasting(now) == w.T.Lasting(confirmed) && before.ConfirmedAt == 0 && now.ConfirmedAt != 0:
		if by.Worker != now.WorkerID {
			return "", "the route is confirmed by a worker that it does not name"
		}
		return "confirmed", ""
	case now.HandoffFrom != "":
		if now.HandoffFrom != by.Worker || !was || before.WorkerID != by.Worker {
			return "", "the route is handed over by a worker that does not own the topic"
		}
		return "handed", ""
	case was && w.live(before.WorkerID, d):
		return "", "the route of a live owner is overwritten"
	case !w.subscribes(by, topic):
		return "", "the route is written by a tab that does not subscribe"
	case was:
		return "moved", ""
	}
	return "made", ""
}

// subscribes reports whether the storage holds the tab's subscriber record for a topic key.
func (w *walk) subscribes(t *driver.Tab, topic string) bool {
	for key := range w.store {
		if k := keyOf(key); k.family == "subscriber" && k.topic == topic && k.id == t.ID {
			return true
		}
	}
	return false
}

// routes lets tabs perform random actions for the given number of steps, and calls look for each write of a route.
func routes(t *driver.T, steps int, look func(w *walk, d *driver.Effect)) {
	newWalk(t, steps, watch{onEffect: func(w *walk, d *driver.Effect) {
		if d.Kind == driver.DidWrite && keyOf(d.Key).family == "route" {
			look(w, d)
		}
	}})
}

func routeRights(t *driver.T) {
	seen := map[string]int{}
	routes(t, 300, func(w *walk, d *driver.Effect) {
		right, wrong := w.classifyRouteWrite(d)
		seen[right]++
		t.Check(wrong == "", "DATABUS-ROUTE-002", "a route is written only by a tab that is allowed to write it",
			"a subscriber without a live owner, a leaving owner or a confirmation",
			fmt.Sprint(wrong, ": ", d.Tab, " ", d, " over ", w.store[d.Key]))
	})
	t.Check(seen["made"] > 0, "", "routes are made", "some", fmt.Sprint(seen))
}

// lastWrite stores another route between a tab's read and its flush, and checks that the tab's write wins.
func lastWrite(t *driver.T) {
	const law = "DATABUS-ROUTE-001"
	o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	a := o.Tab("a")
	a.Flush()
	b := o.Tab("b")
	b.Flush()
	a.Subscribe("x")
	a.PutRoute("x", driver.RouteRecord{WorkerID: b.Worker, TabID: b.ID, Generation: 7, ConfirmedAt: driver.StartTime})
	a.Flush()
	r, _ := o.Snapshot().Route("x")
	t.Equal(law, "a pending route write overwrites a route stored in the meantime", "workera generation 1",
		fmt.Sprint(r.WorkerID, " generation ", r.Generation))
}

// twoWriters makes two tabs elect different owners before either sees the other's route, and checks that the last flush wins.
func twoWriters(t *driver.T) {
	const law = "DATABUS-ROUTE-001"
	for _, last := range []string{"a", "b"} {
		o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
		a, b := disagree(t, o)
		first, second := a, b
		if last == "a" {
			first, second = b, a
		}
		key := root(o, a) + ":route:" + driver.Hash("x")
		w1 := first.Flush().Where(func(d *driver.Effect) bool { return d.Key == key })
		w2 := second.Flush().Where(func(d *driver.Effect) bool { return d.Key == key })
		if !t.Check(len(w1) == 1 && len(w2) == 1, law, "both write a route, whatever is stored by then", "two writes",
			w1.String()+"; "+w2.String()) {
			return
		}
		t.Equal(law, "the last one is stored, whole", w2[0].Value, o.Snapshot().Storage[key])
	}
}

// disagree makes two tabs elect different owners for x before either flushes: a elects b, which has less load, and b elects a, whose load
// is not stored yet.
func disagree(t *driver.T, o *driver.Origin) (a, b *driver.Tab) {
	a, b = o.Tab("a"), o.Tab("b")
	for _, x := range []*driver.Tab{a, b, a, b} {
		x.Flush()
		o.Drain()
	}
	a.Subscribe("load")
	a.Subscribe("x")
	b.Subscribe("x")
	return a, b
}

// oneRoute checks that a topic has a single stored route through a handoff, a crash and a resubscription.
func oneRoute(t *driver.T) {
	const law = "DATABUS-ROUTE-001"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	one := func(when string, want ...string) {
		o.Settle()
		s := o.Snapshot()
		t.Equal(law, "routes "+when, 1, len(s.Routes))
		t.Equal(law, "the owner "+when, t.Tie(s.Owner("x"), want...), s.Owner("x"))
	}
	for _, x := range []*driver.Tab{a, b, c} {
		x.Subscribe("x")
	}
	one("after three subscriptions", "workera")
	a.PageHide()
	one("after a handoff", "workerb")
	b.Crash()
	one("after a crash", "workerc")
	a.PageShow()
	one("after a return", "workerc")
	c.Unsubscribe("x")
	a.Unsubscribe("x")
	o.Settle()
	t.Equal(law, "no route without subscribers", 0, len(o.Snapshot().Routes))
	a.Subscribe("x")
	one("after a new beginning", "workera", "workerc")
}

// routesBy returns the writes and removals of routes by a tab.
func routesBy(ds driver.Effects, t *driver.Tab) driver.Effects {
	return ds.By(t).Of(driver.DidWrite, driver.DidRemove).Where(func(d *driver.Effect) bool { return keyOf(d.Key).family == "route" })
}

func publisherWrites(t *driver.T) {
	const law = "DATABUS-ROUTE-002"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	b.Subscribe("x")
	o.Drain()
	c.Publish("x", `1`)
	c.Publish("of nobody", `1`)
	o.Drain()
	a.Crash()
	c.Publish("x", `2`)
	o.Pass(driver.TTL + 1)
	did := c.Publish("x", `3`)
	t.Original("", "the owner is dead, and nobody has taken the topic over yet", `c: tpub x 3`, did.Of(driver.DidTPub))
	t.Equal(law, "a publisher writes no route", "nothing", routesBy(o.All, c))
	t.Equal(law, "publishing leaves the route of a dead owner unchanged", "workera", o.Snapshot().Owner("x"))
}

func bystander(t *driver.T) {
	const law = "DATABUS-ROUTE-002"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	b.Subscribe("x")
	o.Drain()
	a.Crash()
	b.Crash()
	c.Subscribe("y")
	o.Advance(2 * driver.TTL)
	t.Equal(law, "who does not subscribe writes no route", "nothing",
		routesBy(o.All, c).Where(func(d *driver.Effect) bool {
			return d.Kind == driver.DidWrite && strings.Contains(d.Key, driver.Hash("x"))
		}))
}

// takeoverRoute crashes an owner that got its topic by handoff, and checks that the replacement route has no handoff field.
func takeoverRoute(t *driver.T) {
	const law = "DATABUS-ROUTE-002"
	o := t.Origin()
	a, b, c := o.Tab("a"), o.Tab("b"), o.Tab("c")
	c.Subscribe("x")
	o.Drain()
	a.PageHide()
	o.Drain()
	s := o.Snapshot()
	t.Original("", "the topic was handed over", "workerb of workera", s.Owner("x")+" of "+s.Routes[driver.Hash("x")].HandoffFrom)
	b.Crash()
	o.Settle()
	r, _ := o.Snapshot().Route("x")
	t.Equal(law, "the subscriber takes the topic over, and that is no handoff", fmt.Sprintf("%q 3 from %q", c.Worker, ""),
		fmt.Sprintf("%q %d from %q", r.WorkerID, r.Generation, r.HandoffFrom))
}

// controls returns the CONTROL frames in flight with the given action and topic.
func controls(o *driver.Origin, action, topic string) []driver.InFlight {
	return o.OnWire(nil, `"CONTROL"`, fmt.Sprintf("%q", action), fmt.Sprintf("%q", topic))
}

func lostControl(t *driver.T) {
	const law = "DATABUS-ROUTE-003"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	for _, f := range controls(o, "SUBSCRIBE", "x") {
		o.Drop(f)
	}
	did := o.Drain()
	did = append(did, o.Pass(driver.Heartbeat-1)...)
	s := o.Snapshot()
	r, ok := s.Route("x")
	t.Check(ok && r.WorkerID == a.Worker && r.ConfirmedAt == 0, law, "the route stays as an intention", "of workera, not confirmed",
		fmt.Sprintf("%+v", r))
	t.Equal(law, "the owner does not subscribe its transport when SUBSCRIBE is lost", "nothing", did.By(a).Of(driver.DidTSub))
	t.Equal(law, "nobody is assigned", "[]", s.Assigned("x"))
}

func confirmedUnserved(t *driver.T) {
	const law = "DATABUS-ROUTE-003"
	o := t.Origin()
	a := o.TabWith("a", driver.TabRequest{Opens: driver.OpensManual})
	a.Start()
	o.Drain()
	b := o.Tab("b")
	b.Subscribe("x")
	o.Drain()
	s := o.Snapshot()
	r, _ := s.Route("x")
	t.Check(r.WorkerID == a.Worker && r.ConfirmedAt != 0, law, "the control has reached the owner, whose transport is not open",
		"a confirmed route of workera", fmt.Sprintf("%+v", r))
	t.Equal(law, "the server sends to nobody", "[]", s.Served("x"))
	a.Opened()
	s = o.Snapshot()
	t.Equal(law, "the owner is subscribed at the server once its transport opens", "[a]", s.Served("x"))
	again, _ := s.Route("x")
	t.Equal(law, "the route is unchanged when the owner's transport opens", fmt.Sprintf("%+v", r), fmt.Sprintf("%+v", again))
}

// updatedAt checks that assignments change a route's updatedAt, and that confirmations and heartbeats do not.
func updatedAt(t *driver.T) {
	const law = "DATABUS-ROUTE-004"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	o.Pass(100)
	b.Subscribe("x")
	r, _ := o.Snapshot().Route("x")
	t.Equal(law, "updatedAt of a new route", int64(driver.StartTime+100), r.UpdatedAt)
	o.Pass(200)
	o.Drain()
	r, _ = o.Snapshot().Route("x")
	t.Equal(law, "updatedAt and confirmedAt of one that is confirmed later", []int64{driver.StartTime + 100, driver.StartTime + 300},
		[]int64{r.UpdatedAt, r.ConfirmedAt})
	o.Advance(5 * driver.Heartbeat)
	r, _ = o.Snapshot().Route("x")
	t.Equal(law, "heartbeats change neither updatedAt nor confirmedAt",
		[]int64{driver.StartTime + 100, driver.StartTime + 300}, []int64{r.UpdatedAt, r.ConfirmedAt})
	a.PageHide()
	r, _ = o.Snapshot().Route("x")
	at := int64(driver.StartTime + 300 + 5*driver.Heartbeat)
	t.Equal(law, "a handoff sets updatedAt to the current time", at, r.UpdatedAt)
	o.Pass(50)
	o.Drain()
	r, _ = o.Snapshot().Route("x")
	t.Equal(law, "confirming a handoff leaves updatedAt unchanged", []int64{at, at + 50}, []int64{r.UpdatedAt, r.ConfirmedAt})
}

// updatedAhead checks that confirming a route keeps its updatedAt, even if that lies in the future.
func updatedAhead(t *driver.T) {
	const law = "DATABUS-ROUTE-004"
	o := t.Origin()
	a, b := o.Tab("a"), o.Tab("b")
	b.Subscribe("x")
	a.PutRoute("x", driver.RouteRecord{WorkerID: a.Worker, TabID: a.ID, UpdatedAt: driver.StartTime + 60_000, Generation: 3})
	o.Drain()
	r, _ := o.Snapshot().Route("x")
	t.Check(r.ConfirmedAt != 0, law, "the route is confirmed", "confirmedAt", fmt.Sprintf("%+v", r))
	t.Equal(law, "its updatedAt is what it was", int64(driver.StartTime+60_000), r.UpdatedAt)
	o.Advance(2 * driver.Heartbeat)
	r, _ = o.Snapshot().Route("x")
	t.Equal(law, "heartbeats leave an updatedAt in the future unchanged", int64(driver.StartTime+60_000), r.UpdatedAt)
}
