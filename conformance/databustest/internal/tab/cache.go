package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// maxKnown is the capacity of a tab's cache of topic names (DATABUS-CACHE-001).
const maxKnown = 500

func cacheCases() []conformance.Case {
	return slices.Concat(cacheCapCases(), cacheOrderCases(), cacheMoveCases(), cacheOwnedCases())
}

// publishMany publishes to topics t{from} to t{to-1}, in one task.
func publishMany(t *driver.Tab, from, to int) {
	var ops []driver.BatchItem
	for i := from; i < to; i++ {
		ops = append(ops, driver.BatchItem{Op: "publish", Topic: fmt.Sprintf("t%d", i), Data: []byte("1")})
	}
	t.Batch(ops...)
}

// knows returns those of the topics that are in the tab's topic cache, in the order given.
func knows(t *driver.Tab, topics ...string) []string {
	known := t.Origin.Snapshot().Tab(t).Known
	out := []string{}
	for _, topic := range topics {
		if slices.Contains(known, driver.Hash(topic)) {
			out = append(out, topic)
		}
	}
	return out
}

// size returns the number of entries in a tab's topic cache.
func size(t *driver.Tab) int { return len(t.Origin.Snapshot().Tab(t).Known) }

// owner opens two tabs. A owns the topics "x", which only B subscribes to, and "own", which A subscribes to.
func owner(t *driver.T) (o *driver.Origin, a, b *driver.Tab) {
	o = t.Origin()
	a = o.Tab("A")
	a.Subscribe("x")
	a.Subscribe("own")
	b = o.Tab("B")
	b.Subscribe("x")
	a.Unsubscribe("x")
	o.Drain()
	owns(o, a, "x")
	owns(o, a, "own")
	return o, a, b
}

// cacheCapCases cover the size limit of the topic cache.
func cacheCapCases() []conformance.Case {
	const law = "DATABUS-CACHE-001"
	return []conformance.Case{
		driver.Case("cache/cap", "500 topics fit, and 501 do not", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Batches), func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			publishMany(a, 0, maxKnown-1)
			t.Equal("", "each topic is known", maxKnown-1, size(a))
			publishMany(a, maxKnown-1, maxKnown)
			t.Equal(law, "after 500", maxKnown, size(a))
			publishMany(a, maxKnown, maxKnown+1)
			t.Equal(law, "after 501", maxKnown, size(a))
			publishMany(a, maxKnown+1, 700)
			t.Equal(law, "after 700", maxKnown, size(a))
		}),
		driver.Case("cache/cap-peers", "peers that name one topic after the other do not fill the memory",
			suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Forges), func(t *driver.T) {
				o, a, b := twoTabs(t)
				for i := range maxKnown + 20 {
					a.Inject(controlFrame(driver.IsPublish, fmt.Sprintf("t%d", i), b.Worker, a.Worker, "1"))
				}
				t.Equal(law, "after 520 of them", maxKnown, size(a))
				for i := range 20 {
					a.Inject(controlFrame(driver.IsUnsubscribe, fmt.Sprintf("u%d", i), b.Worker, a.Worker, ""))
				}
				t.Equal(law, "after 20 more", maxKnown, size(a))
				o.Settle()
				t.Check(size(a) <= maxKnown, law, "topic cache size after the cluster has settled", "at most 500", fmt.Sprint(size(a)))
			}),
		driver.Case("cache/cap-owned", "an owned topic that came first does not lift the limit",
			suitedef.Laws(law, "DATABUS-CACHE-003"), suitedef.Needs(driver.KnownTopics, driver.Batches), func(t *driver.T) {
				o := t.Origin()
				a := o.Tab("A")
				a.Subscribe("own")
				publishMany(a, 0, 2*maxKnown)
				t.Check(size(a) <= maxKnown+1, law, "the topic cache holds at most 500 topics plus the owned topics", "at most 501", fmt.Sprint(size(a)))
				t.Check(size(a) <= maxKnown+1, "DATABUS-CACHE-003", "the topic cache holds at most 500 topics plus the owned topics",
					"at most 501", fmt.Sprint(size(a)))
				t.Equal("", "the owned one is known", []string{"own"}, knows(a, "own"))
			}),
	}
}

// cacheOrderCases cover the eviction order of the topic cache.
func cacheOrderCases() []conformance.Case {
	const law = "DATABUS-CACHE-002"
	return []conformance.Case{
		driver.Case("cache/fifo", "the topic that came first goes first", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Batches), func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			publishMany(a, 0, maxKnown)
			t.Equal("", "the first are known", []string{"t0", "t1", "t2"}, knows(a, "t0", "t1", "t2"))
			a.Publish("new1", "1")
			t.Equal(law, "cached topics after one insertion into a full cache",
				[]string{"t1", "t2", "t499", "new1"}, knows(a, "t0", "t1", "t2", "t499", "new1"))
			a.Publish("new2", "1")
			t.Equal(law, "cached topics after two insertions into a full cache",
				[]string{"t2", "t499", "new1", "new2"}, knows(a, "t0", "t1", "t2", "t499", "new1", "new2"))
		}),
		driver.Case("cache/no-refresh", "a topic that comes again keeps its place", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Batches), func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			publishMany(a, 0, maxKnown)
			a.Publish("t0", "1") // t0 is already cached
			a.Emit("t1", "1")    // only looks t1 up in the cache
			t.Equal(law, "using a topic that is already cached evicts nothing", maxKnown, size(a))
			a.Publish("new1", "1")
			a.Publish("new2", "1")
			t.Equal(law, "the first two go", []string{"t2", "t3"}, knows(a, "t0", "t1", "t2", "t3"))
		}),
		driver.Case("cache/owned-stays", "an owned topic does not go, however old", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Batches), func(t *driver.T) {
			o, a, b := owner(t)
			publishMany(a, 0, 2*maxKnown)
			t.Equal(law, "both topics that A owns are known", []string{"x", "own"}, knows(a, "x", "own"))
			t.Equal(law, "the most recently inserted topic stays cached", []string{"t999"}, knows(a, "t999"))
			o.Drain()
			b.Subscribe("y")
			publishMany(b, 0, 2*maxKnown)
			t.Equal(law, "a topic of another owner goes, though subscribed", []string{}, knows(b, "x"))
		}),
		driver.Case("cache/newest-stays", "the topic that came last does not go, though all others are owned",
			suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Forges), func(t *driver.T) {
				o := t.Origin()
				a := o.Tab("A")
				for i := range maxKnown {
					topic := fmt.Sprintf("own%d", i)
					o.Put(routeKey(o, topic), routeTo(o, topic, a, 1))
					a.Inject(controlFrame(driver.IsSubscribe, topic, "workerNobody", a.Worker, ""))
				}
				t.Equal("", "500 topics are owned", maxKnown, len(o.Snapshot().Tab(a).Assigned))
				a.Publish("new", "1")
				t.Equal(law, "the new one is known, and the owned ones are", []string{"new", "own0", "own499"}, knows(a, "new", "own0", "own499"))
				t.Equal(law, "none has gone", maxKnown+1, size(a))
			}),
	}
}

// cacheMoveCases cover the events that add topics to the cache and remove them.
func cacheMoveCases() []conformance.Case {
	const law = "DATABUS-CACHE-004"
	return []conformance.Case{
		driver.Case("cache/inserters", "subscribe, publish and each CONTROL to the worker make a topic known",
			suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Forges), func(t *driver.T) {
				o, a, b := twoTabs(t)
				b.Subscribe("x")
				t.Equal(law, "subscribe", []string{"x"}, knows(b, "x"))
				t.Equal(law, "not before SUBSCRIBE arrives", []string{}, knows(a, "x"))
				o.Drain()
				t.Equal(law, "SUBSCRIBE at its target", []string{"x"}, knows(a, "x"))
				b.Publish("y", "1")
				t.Equal(law, "publish", []string{"y"}, knows(b, "y"))
				o.Put(routeKey(o, driver.IsSubscribe), routeTo(o, driver.IsSubscribe, a, 1)) // the fenced version rejects a SUBSCRIBE without a route
				for _, action := range []string{driver.IsPublish, driver.IsUnsubscribe, driver.IsSubscribe} {
					a.Inject(controlFrame(action, action, b.Worker, a.Worker, "1"))
					t.Equal(law, action+" at its target", []string{action}, knows(a, action))
				}
			}),
		driver.Case("cache/no-inserters", "no other frame makes a topic known", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			before := fmt.Sprint(o.Snapshot().Tab(b).Known)
			for _, action := range []string{driver.IsPublish, driver.IsUnsubscribe, driver.IsSubscribe} {
				b.Inject(controlFrame(action, "y", "workerZ", a.Worker, "1"))
			}
			b.Inject(driver.ReleaseFrame("y", "workerZ", a.Worker, 1))
			frame := eventFrame(o, "x", "1")
			o.Drain()
			b.Inject(frame)
			b.Inject(driver.RegistryFrame("workerZ"))
			t.Equal(law, "B knows what it knew", before, fmt.Sprint(o.Snapshot().Tab(b).Known))
		}),
		driver.Case("cache/unsubscribe", "unsubscribe forgets a topic that another owns", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Unsubscribe("x")
			t.Equal(law, "B forgets", []string{}, knows(b, "x"))
			o.Drain()
			t.Equal(law, "the owner keeps the topic cached after receiving UNSUBSCRIBE", []string{"x"}, knows(a, "x"))
		}),
		driver.Case("cache/unsubscribe-owner", "unsubscribe keeps a topic that the worker owns still",
			suitedef.Laws(law), suitedef.Needs(driver.KnownTopics), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				a.Subscribe("x")
				o.Drain()
				a.Unsubscribe("x")
				t.Equal(law, "while another subscribes A keeps it", []string{"x"}, knows(a, "x"))
				a.Subscribe("x")
				b.Unsubscribe("x")
				o.Drain()
				a.Unsubscribe("x")
				t.Equal(law, "the owner drops the topic from its cache when it unsubscribes as the last subscriber", []string{}, knows(a, "x"))
			}),
		driver.Case("cache/drop", "a topic that goes to another worker is forgotten unless it is subscribed",
			suitedef.Laws(law), suitedef.Needs(driver.KnownTopics, driver.Forges), func(t *driver.T) {
				o, a, b := owner(t)
				o.Put(routeKey(o, "x"), routeTo(o, "x", b, 2))
				o.Put(routeKey(o, "own"), routeTo(o, "own", b, 2))
				a.Inject(driver.RegistryFrame(b.Worker))
				t.Equal("", "both are let go", 0, len(o.Snapshot().Tab(a).Assigned))
				t.Equal(law, "after losing both routes, the tab caches only the topic it subscribes to", []string{"own"}, knows(a, "x", "own"))
			}),
		driver.Case("cache/stop", "stop forgets all topics, hiding does not", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics), func(t *driver.T) {
			o, a, _ := remoteOwnerSetup(t)
			a.Subscribe("own")
			a.Publish("y", "1")
			o.Drain()
			a.PageHide()
			t.Equal(law, "topics still cached after pagehide", []string{"own", "y"}, knows(a, "own", "y"))
			a.PageShow()
			o.Drain()
			a.Stop()
			t.Equal(law, "a bus that stopped", 0, size(a))
		}),
	}
}

// cacheOwnedCases check that a worker never forgets the name of a topic that it owns.
func cacheOwnedCases() []conformance.Case {
	const law = "DATABUS-CACHE-005"
	return []conformance.Case{
		driver.Case("cache/alone", "a tab without a storage names what it owns after 600 others",
			suitedef.Laws(law), suitedef.Needs(driver.Degrades, driver.Batches), func(t *driver.T) {
				o := t.Origin()
				a := o.TabWith("A", driver.TabRequest{NoStorage: true})
				a.Start()
				a.Subscribe("x")
				publishMany(a, 0, 600)
				t.Equal(law, "the topic is assigned", []string{"x"}, o.Snapshot().Tab(a).Assigned)
				t.Equal(law, "its publications are taken", []string{"A x 1"}, called(o.Server("x", "1")))
				t.Equal(law, "it publishes itself", "A: tpub x 1", a.Publish("x", "1").Of(driver.DidTPub))
				t.Equal(law, "unsubscribe passes the topic's name to the transport", "A: tunsub x", a.Unsubscribe("x").Of(driver.DidTUnsub))
			}),
		driver.Case("cache/replay", "an owner names its topics to the next connection after 600 others",
			suitedef.Laws(law), suitedef.Needs(driver.Statuses, driver.Batches), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				publishMany(a, 0, 600)
				a.Status("disconnected")
				t.Equal(law, "it subscribes the topic", "A: tsub x", a.Status("connected").Of(driver.DidTSub))
				o.Settle()
				did := append(b.Unsubscribe("x"), o.Drain()...)
				t.Equal(law, "the owner unsubscribes its transport after the last subscriber leaves", "A: tunsub x", did.Of(driver.DidTUnsub))
			}),
		driver.Case("cache/handoff", "an owner names its topics to its successor after 600 others", suitedef.Laws(law), suitedef.Needs(driver.Batches), func(t *driver.T) {
			o, a, _ := remoteOwnerSetup(t)
			publishMany(a, 0, 600)
			did := append(a.PageHide(), o.Drain()...)
			t.Equal(law, "the next owner subscribes the topic", "B: tsub x", did.Of(driver.DidTSub))
		}),
	}
}
