package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// fenceCases cover frames that contradict the receiver's view of the route, and a worker's missing record. Several come in pairs: the
// behaviour of the fenced version, and that of 0.1.0.
func fenceCases() []conformance.Case {
	return []conformance.Case{
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/an-old-unsubscribe-is-refused", "an UNSUBSCRIBE arrives when the tab owns the topic again",
			suitedef.Laws("DATABUS-FENCE-001"), nil, oldUnsubscribeIsRefused)),
		driver.OnlyVersion(driver.V010, driver.Case("fence/an-old-unsubscribe-is-obeyed", "an UNSUBSCRIBE arrives when the tab owns the topic again",
			suitedef.Laws("DATABUS-CONTROL-004"), nil, oldUnsubscribeIsObeyed)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/lets-go-later", "an UNSUBSCRIBE outruns the removal of the route that it speaks of",
			suitedef.Laws("DATABUS-FENCE-001", "DATABUS-UNSUBSCRIBE-005"), suitedef.Needs(driver.ManualFlush), letsGoLater)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/a-late-confirmation-serves", "a late confirmation brings back the route that was removed meanwhile",
			suitedef.Laws("DATABUS-FENCE-001", "DATABUS-LIVE-005"), suitedef.Needs(driver.ManualFlush), lateConfirmationServes)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/a-foreign-subscribe-is-refused", "a SUBSCRIBE for a topic that another tab owns",
			suitedef.Laws("DATABUS-FENCE-002"), suitedef.Needs(driver.Forges), foreignSubscribeIsRefused)),
		driver.OnlyVersion(driver.V010, driver.Case("fence/a-foreign-subscribe-is-obeyed", "a SUBSCRIBE for a topic that another tab owns",
			suitedef.Laws("DATABUS-CONTROL-004"), suitedef.Needs(driver.Forges), foreignSubscribeIsObeyed)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/a-subscribe-without-route-is-refused", "a SUBSCRIBE outruns the route that it rests on",
			suitedef.Laws("DATABUS-FENCE-002"), suitedef.Needs(driver.ManualFlush), subscribeWithoutRouteIsRefused)),
		driver.OnlyVersion(driver.V010, driver.Case("fence/a-subscribe-without-route-is-obeyed", "a SUBSCRIBE outruns the route that it rests on",
			suitedef.Laws("DATABUS-CONTROL-004"), suitedef.Needs(driver.ManualFlush), subscribeWithoutRouteIsObeyed)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/a-subscribe-in-a-handoff-is-refused", "a SUBSCRIBE while the old owner still has the topic",
			suitedef.Laws("DATABUS-FENCE-002"), suitedef.Needs(driver.Forges), subscribeInAHandoffIsRefused)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/a-lost-record-is-written-again", "a reconcile finds the own record missing",
			suitedef.Laws("DATABUS-FENCE-003"), suitedef.Needs(driver.Forges), lostRecordIsWrittenAgain)),
		driver.OnlyVersion(driver.Fenced, driver.Case("fence/a-lost-record-is-written-before-an-election", "a reconcile finds the own record and the route missing",
			suitedef.Laws("DATABUS-FENCE-003"), suitedef.Needs(driver.Forges), lostRecordComesFirst)),
		driver.Case("fence/only-with-the-heartbeat-otherwise", "the heartbeat finds the own record missing",
			suitedef.Laws("DATABUS-HEARTBEAT-001"), suitedef.Needs(driver.Forges), heartbeatWritesTheRecord),
	}
}

// oldUnsubscribe makes A subscribe to and own x while a SUBSCRIBE and an UNSUBSCRIBE from B are in flight to it. It returns A's effects
// when they arrive.
func oldUnsubscribe(t *driver.T) (o *driver.Origin, did driver.Effects) {
	o = t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	b.Subscribe("x")
	b.Unsubscribe("x")
	a.Subscribe("x")
	if s := o.Snapshot(); s.Owner("x") != a.Worker || len(s.Served("x")) != 1 {
		t.Blocked("prerequisite", "A does not own x: its route names %q", s.Owner("x"))
	}
	return o, o.Drain().By(a)
}

func oldUnsubscribeIsRefused(t *driver.T) {
	o, did := oldUnsubscribe(t)
	t.Check(len(did.Of(driver.DidTUnsub)) == 0, "DATABUS-FENCE-001", "an UNSUBSCRIBE against the stored route changes nothing", "no tunsub", did.String())
	serves(o, "DATABUS-FENCE-001", "x", "A")
}

func oldUnsubscribeIsObeyed(t *driver.T) {
	o, did := oldUnsubscribe(t)
	t.Check(len(did.Of(driver.DidTUnsub)) == 1, "DATABUS-CONTROL-004", "an UNSUBSCRIBE is obeyed against the route", "tunsub x", did.String())
	serves(o, "DATABUS-CONTROL-004", "x")
}

// serves checks that exactly the given tabs own a topic and receive it from the server.
func serves(o *driver.Origin, law, topic string, tabs ...string) {
	s := o.Snapshot()
	o.T.Equal(law, "tabs that own the topic", tabs, s.Assigned(topic))
	o.T.Equal(law, "tabs to which the server sends the topic", tabs, s.Served(topic))
}

func letsGoLater(t *driver.T) {
	o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	a, b := flushed(o, "A"), flushed(o, "B")
	b.Subscribe("x")
	b.Flush()
	o.Drain()
	a.Flush()
	b.Unsubscribe("x")
	o.Drain()
	serves(o, "DATABUS-FENCE-001", "x", "A")
	b.Flush()
	o.Advance(driver.Heartbeat)
	a.Flush()
	serves(o, "DATABUS-UNSUBSCRIBE-005", "x")
}

// flushed opens and starts a tab in an origin with manual flush, and flushes the writes of all tabs.
func flushed(o *driver.Origin, name string) *driver.Tab {
	t := o.Tab(name)
	for range 3 { // delivered frames cause more writes
		for _, other := range o.Tabs {
			other.Flush()
		}
		o.Drain()
	}
	return t
}

func lateConfirmationServes(t *driver.T) {
	o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	a, b := flushed(o, "A"), flushed(o, "B")
	b.Subscribe("x")
	b.Flush()
	o.Drain()
	b.Unsubscribe("x")
	b.Flush()
	a.Flush()
	o.Drain()
	c := flushed(o, "C")
	c.Subscribe("x")
	c.Flush()
	for range 3 {
		o.Advance(driver.Heartbeat)
		a.Flush()
		b.Flush()
		c.Flush()
	}
	s := o.Snapshot()
	t.Check(len(s.Served("x")) == 1 && len(s.Assigned("x")) == 1, "DATABUS-LIVE-005", "a topic with a subscriber is served", "by one tab",
		fmt.Sprintf("assigned %v, served %v", s.Assigned("x"), s.Served("x")))
	t.Check(s.Owner("x") == a.Worker, "DATABUS-FENCE-001", "the worker named by the restored route remains the owner", a.Worker, s.Owner("x"))
}

func foreignSubscribe(t *driver.T) (o *driver.Origin, did driver.Effects) {
	o = t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	a.Subscribe("x")
	o.Drain()
	if owner := o.Snapshot().Owner("x"); owner != a.Worker {
		t.Blocked("prerequisite", "A does not own x: its route names %q", owner)
	}
	return o, b.Inject(controlFrame("SUBSCRIBE", "x", a.Worker, b.Worker, "")).By(b)
}

func foreignSubscribeIsRefused(t *driver.T) {
	o, did := foreignSubscribe(t)
	t.Check(len(did) == 0, "DATABUS-FENCE-002", "a SUBSCRIBE against the stored route changes nothing", "nothing", did.String())
	serves(o, "DATABUS-FENCE-002", "x", "A")
}

func foreignSubscribeIsObeyed(t *driver.T) {
	o, did := foreignSubscribe(t)
	t.Check(len(did.Of(driver.DidTSub)) == 1, "DATABUS-CONTROL-004", "a SUBSCRIBE is obeyed against the route", "tsub x", did.String())
	serves(o, "DATABUS-CONTROL-004", "x", "A", "B")
}

// outrun makes B elect A for x, and delivers the SUBSCRIBE before B has flushed the route. It returns A's effects.
func outrun(t *driver.T) (o *driver.Origin, did driver.Effects) {
	o = t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
	a, b := flushed(o, "A"), flushed(o, "B")
	b.Subscribe("x")
	asked := o.OnWire(a, `"SUBSCRIBE"`)
	if len(asked) != 1 {
		t.Blocked("prerequisite", "%d SUBSCRIBE are under way to A", len(asked))
	}
	return o, o.Deliver(asked[0]).By(a)
}

func subscribeWithoutRouteIsRefused(t *driver.T) {
	o, did := outrun(t)
	t.Check(len(did.Of(driver.DidTSub, driver.DidPost)) == 0, "DATABUS-FENCE-002", "a SUBSCRIBE without a route changes nothing", "nothing", did.String())
	serves(o, "DATABUS-FENCE-002", "x")
}

func subscribeWithoutRouteIsObeyed(t *driver.T) {
	o, did := outrun(t)
	t.Check(len(did.Of(driver.DidTSub)) == 1, "DATABUS-CONTROL-004", "a SUBSCRIBE is obeyed without a route", "tsub x", did.String())
	serves(o, "DATABUS-CONTROL-004", "x", "A")
}

func subscribeInAHandoffIsRefused(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	a.Subscribe("x")
	b.Subscribe("x")
	o.Drain()
	o.Pass(1)
	a.PutRoute("x", driver.RouteRecord{WorkerID: b.Worker, TabID: b.ID, UpdatedAt: driver.StartTime + 1, Generation: 7, HandoffFrom: a.Worker})
	did := b.Inject(controlFrame("SUBSCRIBE", "x", a.Worker, b.Worker, "")).By(b)
	t.Check(len(did.Of(driver.DidTSub)) == 0, "DATABUS-FENCE-002", "a SUBSCRIBE in a handoff that is pending changes nothing", "no tsub", did.String())
	serves(o, "DATABUS-FENCE-002", "x", "A")
}

// writes returns the values that were written to a key.
func writes(ds driver.Effects, key string) (values []string) {
	for _, d := range ds.Of(driver.DidWrite) {
		if d.Key == key {
			values = append(values, d.Value)
		}
	}
	return values
}

func lostRecordIsWrittenAgain(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	key := a.Key("worker", a.Worker)
	o.Remove(key)
	did := a.Inject(driver.RegistryFrame(b.Worker)).By(a)
	t.Check(len(writes(did, key)) == 1, "DATABUS-FENCE-003", "a reconcile writes the own record that is missing", "write "+key, did.String())
	_, there := o.Snapshot().Worker(a)
	t.Check(there, "DATABUS-FENCE-003", "the record is back", "the record of A", "none")
}

func lostRecordComesFirst(t *driver.T) {
	o := t.Origin()
	a, b := o.Tab("A"), o.Tab("B")
	a.Subscribe("x")
	o.Drain()
	worker, route := a.Key("worker", a.Worker), a.Key("route", driver.Hash("x"))
	o.Remove(worker)
	o.Remove(route)
	did := a.Inject(driver.RegistryFrame(b.Worker)).By(a).Of(driver.DidWrite)
	first := slices.IndexFunc(did, func(d *driver.Effect) bool { return d.Key == worker })
	elected := slices.IndexFunc(did, func(d *driver.Effect) bool { return d.Key == route })
	t.Check(elected >= 0, "", "the topic is elected anew", "write "+route, did.String())
	t.Check(first >= 0 && first < elected, "DATABUS-FENCE-003", "the own record is written before the election", "the worker, then the route", did.String())
}

func heartbeatWritesTheRecord(t *driver.T) {
	o := t.Origin()
	a := o.Tab("A")
	key := a.Key("worker", a.Worker)
	o.Remove(key)
	did := o.Advance(driver.Heartbeat).By(a)
	t.Check(len(writes(did, key)) > 0, "DATABUS-HEARTBEAT-001", "each heartbeat writes the own record", "write "+key, did.String())
}
