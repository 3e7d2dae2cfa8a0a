package tab

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func batchCases() []conformance.Case {
	return slices.Concat(batchTaskCases(), batchRetryCases(), batchFailureCases(), batchLeaveCases())
}

// subscribersOf returns the stored subscribers of each topic.
func subscribersOf(s *driver.Snapshot, topics ...string) [][]string {
	var out [][]string
	for _, topic := range topics {
		out = append(out, s.Subscribers(topic))
	}
	return out
}

// batchTaskCases cover how the storage writes of one task are batched.
func batchTaskCases() []conformance.Case {
	const law, read = "DATABUS-BATCH-001", "DATABUS-BATCH-002"
	return []conformance.Case{
		driver.Case("batch/one-write", "a task writes each key once, with what it was last", suitedef.Laws(law), nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			did := a.Subscribe("x")
			keys := map[string]int{}
			for _, d := range did.Of(driver.DidWrite, driver.DidRemove) {
				keys[d.Key]++
			}
			for _, key := range slices.Sorted(maps.Keys(keys)) {
				t.Equal(law, "how often a task writes "+key, 1, keys[key])
			}
			s := o.Snapshot()
			r, _ := s.Route("x")
			w, _ := s.Worker(a)
			t.Equal(law, "route confirmed and topic counted", "true 1", fmt.Sprint(r.ConfirmedAt > 0, w.Load))
		}),
		driver.Case("batch/set-and-delete", "of a record that is written and removed in one task only the removal is left",
			suitedef.Laws(law), suitedef.Needs(driver.Batches), func(t *driver.T) {
				o := t.Origin()
				a := o.Tab("A")
				x := func(op string) driver.BatchItem { return driver.BatchItem{Op: op, Topic: "x", Handler: "h"} }
				did := a.Batch(x("subscribe"), x("unsubscribe"), x("subscribe"), x("unsubscribe"))
				quiet(t, law, "no subscriber is written", did.Family("subscriber"), driver.DidWrite)
				quiet(t, law, "no route is written", did.Family("route"), driver.DidWrite)
				t.Check(len(did.Family("subscriber")) <= 1, law, "the record is removed at most once", "1", did.String())
				t.Equal(law, "nothing is left", fmt.Sprint(0, 0), fmt.Sprint(len(o.Snapshot().Routes), len(o.Snapshot().SubscriberRecords)))
				did = a.Batch(x("subscribe"), x("unsubscribe"), x("subscribe"))
				t.Equal(law, "only the last change to a key in a task is applied",
					"write write", fmt.Sprint(kindsOf(did.Family("subscriber")), " ", kindsOf(did.Family("route"))))
			}),
		driver.Case("batch/one-pass", "what several tasks wrote goes in one pass when it goes",
			suitedef.Laws(law), suitedef.Needs(driver.ManualFlush, driver.PendingKeys), func(t *driver.T) {
				o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
				a := startFlushed(o, "A")
				did := append(a.Subscribe("x"), a.Subscribe("y")...)
				did = append(did, a.Unsubscribe("x")...)
				quiet(t, law, "nothing is written before", did, driver.DidWrite, driver.DidRemove)
				pending := o.Snapshot().Tab(a).Pending
				t.Check(slices.Contains(pending, subscriberKey(o, "y", a)), law, "the keys wait", "the subscriber of y", strings.Join(pending, " "))
				did = a.Flush()
				t.Equal(law, "all waiting keys are applied", len(pending), len(did.Of(driver.DidWrite, driver.DidRemove)))
				t.Equal(law, "nothing waits any more", 0, len(o.Snapshot().Tab(a).Pending))
				t.Equal(law, "x is gone, y is there", [][]string{nil, {a.ID}}, subscribersOf(o.Snapshot(), "x", "y"))
			}),
		driver.Case("batch/own-view", "a tab sees what it has not written yet", suitedef.Laws(read), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
			o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
			a := startFlushed(o, "A")
			a.Subscribe("x")
			t.Equal(read, "unsubscribe finds the tab's own unflushed route", "A: tunsub x", a.Unsubscribe("x").Of(driver.DidTUnsub))
			did := a.Subscribe("x")
			t.Equal(read, "a new subscribe sees the tab's own unflushed removal of the route", "A: tsub x", did.Of(driver.DidTSub))
			a.Flush()
			r, _ := o.Snapshot().Route("x")
			t.Equal(read, "the route began anew", int64(1), r.Generation)
		}),
		driver.Case("batch/own-removals", "a tab does not see what it has removed", suitedef.Laws(read), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
			o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
			a := startFlushed(o, "A")
			b := startFlushed(o, "B")
			b.Subscribe("x")
			b.Flush()
			drainFlushed(o)
			owns(o, a, "x")
			b.Unsubscribe("x")
			t.Equal("", "the route is stored still", a.Worker, o.Snapshot().Owner("x"))
			quiet(t, read, "B finds no owner to publish to", posted(b.Publish("x", "1"), driver.IsPublish), driver.DidPost)
			did := b.Subscribe("x")
			t.Equal(read, "B finds no route", 1, len(posted(did, driver.IsSubscribe))+len(did.Of(driver.DidTSub)))
		}),
		driver.Case("batch/own-listing", "a tab finds what it has not written yet among all records", suitedef.Laws(read),
			suitedef.Needs(driver.ManualFlush, driver.Forges), func(t *driver.T) {
				o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
				a := startFlushed(o, "A")
				for range 4 {
					o.Pass(driver.Heartbeat)
					a.Flush()
				}
				o.Put(routeKey(o, "x"), fmt.Sprintf(`{"topicKey":%q,"workerId":%q,"tabId":%q,"updatedAt":%d,"generation":7,"confirmedAt":%d}`,
					driver.Hash("x"), a.Worker, a.ID, driver.StartTime, driver.StartTime))
				a.Subscribe("x")
				a.Inject(driver.RegistryFrame("workerZ"))
				t.Equal(read, "then the record is written", 1, len(a.Flush().Family("subscriber")))
				r, _ := o.Snapshot().Route("x")
				t.Equal(read, "a route whose only subscriber record is unflushed is not garbage collected", int64(7), r.Generation)
			}),
		driver.Case("batch/others-view", "other tabs see writes and removals only when they are made",
			suitedef.Laws(read), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
				o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
				a := startFlushed(o, "A")
				b := startFlushed(o, "B")
				a.Subscribe("x")
				t.Equal(read, "B finds no owner", "B: tpub x 1", b.Publish("x", "1").Of(driver.DidTPub))
				a.Flush()
				t.Equal(read, "after A flushes the route, B sends PUBLISH to A", []string{a.Worker}, targets(posted(b.Publish("x", "2"), driver.IsPublish)))
				a.Unsubscribe("x")
				t.Equal(read, "B still sends PUBLISH to A while A's removal of the route is unflushed",
					[]string{a.Worker}, targets(posted(b.Publish("x", "3"), driver.IsPublish)))
				a.Flush()
				t.Equal(read, "after A flushes the removal, B publishes on its own transport", "B: tpub x 4", b.Publish("x", "4").Of(driver.DidTPub))
			}),
	}
}

// slow starts a tab with a very long heartbeat interval, so that heartbeats do not interfere with write retries.
func slow(o *driver.Origin) *driver.Tab {
	a := o.TabWith("A", driver.TabRequest{Heartbeat: 1_000_000, TTL: 3_000_000})
	a.Start()
	o.Drain()
	return a
}

// refusals returns the distinct times at which writes were rejected, in ms after since.
func refusals(did driver.Effects, since int64) []int64 {
	out := []int64{}
	for _, d := range did.Of(driver.DidRefused) {
		out = append(out, d.At-since)
	}
	return slices.Compact(out)
}

// batchRetryCases are about when a failed write is tried again.
func batchRetryCases() []conformance.Case {
	const law = "DATABUS-BATCH-003"
	return []conformance.Case{
		driver.Case("batch/delays", "a failed write is tried again after 50, 100, 200, 400, 800, 1600, 1600 ms",
			suitedef.Laws(law), suitedef.Needs(driver.Failures), func(t *driver.T) {
				o := t.Origin()
				a := slow(o)
				a.FailWrites(-1)
				did := append(a.Subscribe("x"), o.Advance(8000)...)
				t.Equal(law, "tries", []int64{0, 50, 150, 350, 750, 1550, 3150, 4750, 6350, 7950}, refusals(did, driver.StartTime))
				a.FailWrites(0)
				quiet(t, law, "not a millisecond early", o.Advance(1549), driver.DidWrite, driver.DidRefused)
				o.Advance(1)
				t.Equal(law, "the next try succeeds", []string{a.ID}, o.Snapshot().Subscribers("x"))
				quiet(t, law, "and nothing is tried again", o.Advance(8000), driver.DidWrite, driver.DidRefused)
			}),
		driver.Case("batch/reset", "a pass that succeeds brings the delay back to 50 ms", suitedef.Laws(law), suitedef.Needs(driver.Failures), func(t *driver.T) {
			o := t.Origin()
			a := slow(o)
			for i, topic := range []string{"x", "y", "z"} {
				since := o.Snapshot().Now
				a.FailWrites(-1)
				did := append(a.Subscribe(topic), o.Advance(349)...)
				t.Equal(law, fmt.Sprintf("tries of round %d", i+1), []int64{0, 50, 150}, refusals(did, since))
				a.FailWrites(0)
				o.Advance(1)
				t.Equal(law, "the next try succeeds", []string{a.ID}, o.Snapshot().Subscribers(topic))
			}
		}),
		driver.Case("batch/one-timer", "writes that come while a retry is due do not make another", suitedef.Laws(law), suitedef.Needs(driver.Failures), func(t *driver.T) {
			o := t.Origin()
			a := slow(o)
			a.FailWrites(-1)
			a.Subscribe("x")
			a.Subscribe("y")
			a.Publish("w", "1")
			a.Subscribe("z")
			// The laws do not say whether the backoff grows when a newly queued write fails on its first attempt.
			tries, delays := refusals(o.Advance(1600), driver.StartTime), "50 100 200 400 800"
			var waited []string
			for i, at := range tries {
				if i > 0 {
					at -= tries[i-1]
				}
				waited = append(waited, fmt.Sprint(at))
			}
			got := strings.Join(waited, " ")
			t.Check(len(tries) > 2 && strings.HasSuffix(delays, got), law, "delays in ms between retries of a failed write", "a suffix of "+delays, got)
		}),
	}
}

// batchFailureCases cover a tab's behaviour while storage writes fail.
func batchFailureCases() []conformance.Case {
	const order, harmless = "DATABUS-BATCH-004", "DATABUS-BATCH-005"
	return []conformance.Case{
		driver.Case("batch/blocks", "the first write that fails holds up the rest, in their order",
			suitedef.Laws(order), suitedef.Needs(driver.Failures, driver.PendingKeys), func(t *driver.T) {
				o := t.Origin()
				a := slow(o)
				a.FailWrites(1)
				did := a.Subscribe("x")
				var refused []string
				for _, d := range did.Of(driver.DidRefused) {
					refused = append(refused, d.Key)
				}
				t.Equal(order, "the subscriber record is refused, and nothing else tried", []string{subscriberKey(o, "x", a)}, refused)
				quiet(t, order, "nothing is written", did, driver.DidWrite)
				pending := o.Snapshot().Tab(a).Pending
				t.Check(len(pending) >= 3, order, "all writes stay pending behind the failed write", "subscriber, route and worker", strings.Join(pending, " "))
				var written []string
				did = o.Advance(50).Of(driver.DidWrite, driver.DidRemove)
				for _, d := range did {
					written = append(written, d.Key)
				}
				t.Equal(order, "they are written in the order in which they waited", pending, written)
				t.Equal(order, "subscriber before route", []string{"subscriber", "route"}, families(did))
			}),
		driver.Case("batch/blocks-later", "what is wanted later waits behind what failed, but a key keeps its place",
			suitedef.Laws(order), suitedef.Needs(driver.Failures, driver.PendingKeys), func(t *driver.T) {
				o := t.Origin()
				a := slow(o)
				a.FailWrites(-1)
				a.Subscribe("x")
				a.Subscribe("y")
				a.Unsubscribe("x")
				pending := o.Snapshot().Tab(a).Pending
				x, y := slices.Index(pending, subscriberKey(o, "x", a)), slices.Index(pending, subscriberKey(o, "y", a))
				t.Check(x >= 0 && x < y, order, "x, which came first, is before y", "x before y", strings.Join(pending, " "))
				a.FailWrites(0)
				did := o.Advance(5000)
				t.Equal(order, "x is removed, y is written", [][]string{nil, {a.ID}}, subscribersOf(o.Snapshot(), "x", "y"))
				t.Equal(order, "the pending removal of x is applied before the write of y", "remove, write", kindsOf(did.Family("subscriber")))
			}),
		driver.Case("batch/forever", "a write that fails is tried without limit", suitedef.Laws(order), suitedef.Needs(driver.Failures), func(t *driver.T) {
			o := t.Origin()
			a := slow(o)
			a.FailWrites(-1)
			did := append(a.Subscribe("x"), o.Advance(100_000)...)
			t.Check(len(did.Of(driver.DidRefused)) > 60, order, "tries in 100 s", "more than 60", fmt.Sprint(len(did.Of(driver.DidRefused))))
			a.FailWrites(0)
			o.Advance(1600)
			t.Equal(order, "the failed write is applied once storage works again", []string{a.ID}, o.Snapshot().Subscribers("x"))
		}),
		driver.Case("batch/useless-storage", "a storage that takes nothing stops no subscription and no publication",
			suitedef.Laws(harmless), suitedef.Needs(driver.Failures), func(t *driver.T) {
				o := t.Origin()
				a := o.Tab("A")
				a.FailWrites(-1)
				o.Throws = harmless
				var r driver.EffectsReply
				thrown := t.Ask("subscribe", driver.HandlerRequest{Tab: a.Name, Topic: "x", Handler: "x"}, &r)
				t.Check(thrown == nil, harmless, "subscribe returns normally", "nothing thrown", fmt.Sprint(thrown))
				t.Equal(harmless, "the transport subscribes", "A: tsub x", o.Noted(r.Did).Of(driver.DidTSub))
				t.Equal(harmless, "publications arrive", []string{"A x 1"}, called(o.Server("x", "1")))
				t.Equal(harmless, "publications leave", "A: tpub x 2", a.Publish("x", "2").Of(driver.DidTPub))
				o.Settle()
				t.Equal(harmless, "handlers are still called after several heartbeats of failing writes", []string{"A x 3"}, called(o.Server("x", "3")))
				t.Equal(harmless, "the transport unsubscribes", "A: tunsub x", a.Unsubscribe("x").Of(driver.DidTUnsub))
				a.FailWrites(0)
				o.Settle()
				s := o.Snapshot()
				held := fmt.Sprint(len(s.Routes), len(s.SubscriberRecords), len(s.Workers))
				t.Equal(harmless, "numbers of routes, subscribers and workers stored after storage recovers", "0 0 1", held)
			}),
		driver.Case("batch/useless-for-owner", "an owner whose writes fail serves the others", suitedef.Laws(harmless), suitedef.Needs(driver.Failures), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.FailWrites(-1)
			o.Throws = harmless
			b.Subscribe("y")
			o.Drain()
			a.Subscribe("x")
			did := append(o.Server("x", "1"), o.Drain()...)
			t.Equal(harmless, "handlers here and there are called", []string{"A x 1", "B x 1"}, calledAnyOrder(did))
			b.Publish("x", "2")
			t.Equal(harmless, "the owner still publishes for other tabs while its writes fail", "A: tpub x 2", o.Drain().Of(driver.DidTPub))
		}),
	}
}

// batchLeaveCases cover the writes made on pagehide and stop.
func batchLeaveCases() []conformance.Case {
	const law = "DATABUS-BATCH-006"
	stored := func(t *driver.T, o *driver.Origin, a, b *driver.Tab, did driver.Effects) {
		s := o.Snapshot()
		_, there := s.Worker(a)
		t.Equal(law, "no own record is left", false, there)
		t.Equal(law, "the route names the next owner", b.Worker, s.Owner("x"))
		t.Equal(law, "the own subscriptions are gone", [][]string{{b.ID}, nil}, subscribersOf(s, "x", "late"))
		if v := s.Tabs[a.Name]; v != nil {
			t.Equal(law, "nothing waits", 0, len(v.Pending))
		}
		quiet(t, law, "nothing is written later", o.Pass(2*driver.Heartbeat).By(a), driver.DidWrite, driver.DidRemove)
		t.Check(len(did.Of(driver.DidWrite, driver.DidRemove)) > 0, law, "pending writes are flushed during pagehide or stop", "writes", did.String())
	}
	manual := func(t *driver.T) (o *driver.Origin, a, b *driver.Tab) {
		o = t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
		a, b = startFlushed(o, "A"), startFlushed(o, "B")
		b.Subscribe("x")
		b.Flush()
		drainFlushed(o)
		owns(o, a, "x")
		a.Subscribe("x")
		a.Subscribe("late")
		return o, a, b
	}
	return []conformance.Case{
		driver.Case("batch/pagehide", "pagehide writes what waits before it returns", suitedef.Laws(law), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
			o, a, b := manual(t)
			stored(t, o, a, b, a.PageHide())
		}),
		driver.Case("batch/stop", "stop writes what waits before it returns", suitedef.Laws(law), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
			o, a, b := manual(t)
			stored(t, o, a, b, a.Stop())
		}),
		driver.Case("batch/pagehide-retry", "pagehide does not wait for a retry that is due", suitedef.Laws(law), suitedef.Needs(driver.Failures), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.FailWrites(-1)
			a.Subscribe("x")
			a.Subscribe("late")
			o.Advance(3000)
			a.FailWrites(0)
			stored(t, o, a, b, a.PageHide())
		}),
	}
}
