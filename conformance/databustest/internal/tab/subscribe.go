package tab

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func subscribeCases() []conformance.Case {
	return slices.Concat(subscribeCountCases(), subscribeOrderCases(), subscribeSelfCases(), subscribeQueueCases(), subscribeIntentCases())
}

// outward returns the kinds of effect that other tabs or the server can observe.
func outward() []string {
	return []string{driver.DidWrite, driver.DidRemove, driver.DidRefused, driver.DidPost, driver.DidTSub, driver.DidTUnsub, driver.DidTPub, driver.DidTStart, driver.DidTStop}
}

// subscribeCountCases are about several handlers of one topic.
func subscribeCountCases() []conformance.Case {
	counted := suitedef.Laws("DATABUS-SUBSCRIBE-001")
	const law = "DATABUS-SUBSCRIBE-001"
	return []conformance.Case{
		driver.Case("subscribe/count", "the first handler of a topic enters the cluster, further ones do nothing", counted, nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			t.Equal(law, "the first writes the subscriber record once", 1, len(a.Handle("x", "h1").Family("subscriber")))
			quiet(t, law, "a second handler causes no storage, channel or transport activity", a.Handle("x", "h2"), outward()...)
			quiet(t, law, "a third handler causes no storage, channel or transport activity", a.Handle("x", "h3"), outward()...)
			t.Equal(law, "one publication calls each once", []string{"A h1 1", "A h2 1", "A h3 1"}, calledAnyOrder(o.Server("x", "1")))
		}),
		driver.Case("subscribe/count-remote", "three handlers, with the owner elsewhere, make one SUBSCRIBE", counted, nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			did := b.Handle("x", "h1")
			did = append(did, b.Handle("x", "h2")...)
			did = append(did, b.Handle("x", "h3")...)
			t.Equal(law, "one subscriber record is written", 1, len(did.Family("subscriber")))
			did = append(did, o.Drain()...)
			t.Equal(law, "SUBSCRIBE is sent once", 1, len(posted(did, driver.IsSubscribe)))
			owns(o, a, "x")
			did = append(o.Server("x", "1"), o.Drain()...)
			t.Equal(law, "one publication calls each once", []string{"B h1 1", "B h2 1", "B h3 1"}, calledAnyOrder(did))
		}),
		driver.Case("subscribe/count-again", "the first handler after the last had left enters anew", counted, nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			for range 3 {
				t.Equal(law, "the first handler of a topic writes the subscriber record", 1, len(a.Handle("x", "h1").Family("subscriber").Of(driver.DidWrite)))
				quiet(t, law, "a further handler causes no storage, channel or transport activity", a.Handle("x", "h2"), outward()...)
				a.Unhandle("x", "h1")
				a.Unhandle("x", "h2")
			}
			t.Equal(law, "nobody subscribes in the end", []string(nil), o.Snapshot().Subscribers("x"))
		}),
		driver.Case("subscribe/count-topics", "each topic has a count of its own", counted, nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			a.Handle("x", "h")
			t.Equal(law, "a topic that differs only in case gets its own subscriber record", 1, len(a.Handle("X", "h").Family("subscriber")))
			t.Equal(law, "a topic that differs only by a trailing space gets its own subscriber record", 1, len(a.Handle("x ", "h").Family("subscriber")))
			t.Equal(law, "a publication is of one topic", []string{"A h 1"}, called(o.Server("X", "1")))
		}),
	}
}

// subscribeOrderCases cover the effects of subscribing, and their order.
func subscribeOrderCases() []conformance.Case {
	ordered := suitedef.Laws("DATABUS-SUBSCRIBE-002")
	const law = "DATABUS-SUBSCRIBE-002"
	return []conformance.Case{
		driver.Case("subscribe/new", "without a route: the record, a first route that nobody confirmed, and SUBSCRIBE",
			ordered, nil, func(t *driver.T) {
				o, a, b := twoTabs(t)
				did := b.Subscribe("x")
				t.Equal(law, "the subscriber record is written before the route", []string{"subscriber", "route"}, families(did))
				firstRoute(o, law, did, a, 1)
				sent := posted(did, driver.IsSubscribe)
				t.Equal(law, "the elected worker is asked, once", []string{a.Worker}, targets(sent))
				t.Equal(law, "the tab wants the topic", []string{"x"}, o.Snapshot().Tab(b).Subscribed)
				quiet(t, law, "and asks its own transport nothing", did, driver.DidTSub)
			}),
		driver.Case("subscribe/second", "with a live owner only the own record is written", ordered, nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			did := a.Subscribe("x")
			t.Equal(law, "records written when the owner subscribes", []string{"subscriber"}, families(did))
			quiet(t, law, "the owner sends and asks nothing", did.Where(noNudge), driver.DidPost, driver.DidTSub)
			c := o.Tab("C")
			did = c.Subscribe("x")
			t.Equal(law, "records written when a third tab subscribes", []string{"subscriber"}, families(did))
			quiet(t, law, "it sends and asks nothing", did.Where(noNudge), driver.DidPost, driver.DidTSub)
			t.Equal(law, "all three subscribe", []string{a.ID, b.ID, c.ID}, o.Snapshot().Subscribers("x"))
		}),
		driver.Case("subscribe/dead-owner", "an owner that is dead is replaced with the next generation", ordered, nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			c := o.Tab("C")
			a.Subscribe("x")
			o.Drain()
			a.Crash()
			o.Advance(driver.TTL)
			did := c.Subscribe("x")
			quiet(t, law, "an owner whose last heartbeat is exactly workerTtlMs old is not replaced", did.Where(noNudge), driver.DidPost)
			c.Unsubscribe("x")
			o.Advance(1)
			did = c.Subscribe("x")
			firstRoute(o, law, did, b, 2)
			t.Equal(law, "the elected worker is asked", []string{b.Worker}, targets(posted(did, driver.IsSubscribe)))
			t.Equal(law, "the record is written before the route", []string{"subscriber", "route"}, families(did.Of(driver.DidWrite)))
		}),
		driver.Case("subscribe/owner-unheard-of", "an owner that nobody knows is replaced with the next generation",
			ordered, suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := twoTabs(t)
				nobody := &driver.Tab{Name: "Z", ID: "tabZ", Worker: "workerZ"}
				o.Put(routeKey(o, "x"), routeTo(o, "x", nobody, 41))
				did := b.Subscribe("x")
				firstRoute(o, law, did, a, 42)
				t.Equal(law, "the elected worker is asked", []string{a.Worker}, targets(posted(did, driver.IsSubscribe)))
				o.Drain()
				owns(o, a, "x")
			}),
		driver.Case("subscribe/flush", "the record and the route wait for one flush, which writes them in that order",
			suitedef.Laws(law, "DATABUS-BATCH-001"), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
				o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
				a := startFlushed(o, "A")
				b := startFlushed(o, "B")
				did := b.Subscribe("x")
				quiet(t, "DATABUS-BATCH-001", "nothing is written inside the task", did, driver.DidWrite, driver.DidRemove)
				t.Equal(law, "SUBSCRIBE is sent", []string{a.Worker}, targets(posted(did, driver.IsSubscribe)))
				did = b.Flush()
				t.Equal(law, "then the record and the route are written", []string{"subscriber", "route"}, families(did))
				firstRoute(o, law, did, a, 1)
			}),
	}
}

// startFlushed opens and starts a tab in an origin with manual flush, and flushes the resulting writes.
func startFlushed(o *driver.Origin, name string) *driver.Tab {
	t := o.TabWith(name, driver.TabRequest{})
	t.Start()
	t.Flush()
	drainFlushed(o)
	return t
}

// drainFlushed alternately delivers all frames and flushes all tabs, until nothing is left.
func drainFlushed(o *driver.Origin) driver.Effects {
	var did driver.Effects
	for range 10 {
		step := o.Drain()
		for name := range o.Snapshot().Tabs {
			step = append(step, o.Do("flush", driver.TabOnlyRequest{Tab: name})...)
		}
		did = append(did, step...)
		if len(step) == 0 {
			break
		}
	}
	return did
}

// families returns the key family of each write and removal, in order, omitting worker records.
func families(did driver.Effects) []string {
	out := []string{}
	for _, d := range did.Of(driver.DidWrite, driver.DidRemove) {
		if of := driver.KeyFamily(d.Key); of != "worker" {
			out = append(out, of)
		}
	}
	return out
}

// targets returns the target worker of each posted frame.
func targets(posts driver.Effects) []string {
	out := []string{}
	for _, d := range posts {
		out = append(out, driver.ParseFrame(d.Message).TargetWorkerID)
	}
	return out
}

// noNudge is a filter that keeps every effect except posts of REGISTRY frames.
func noNudge(d *driver.Effect) bool {
	return d.Kind != driver.DidPost || driver.ParseFrame(d.Message).Type != driver.IsRegistry
}

// firstRoute checks that the first route written for x names the given tab and generation, and is neither confirmed nor a handoff.
func firstRoute(o *driver.Origin, law string, did driver.Effects, to *driver.Tab, generation int64) {
	written := did.Family("route").Of(driver.DidWrite)
	if !o.T.Check(len(written) > 0, law, "a route is written", "a write", did.String()) {
		return
	}
	var got driver.RouteRecord
	_ = json.Unmarshal([]byte(written[0].Value), &got)
	want := driver.RouteRecord{TopicKey: driver.Hash("x"), WorkerID: to.Worker, TabID: to.ID, UpdatedAt: written[0].At, Generation: generation}
	o.T.Equal(law, "the route", fmt.Sprintf("%+v", want), fmt.Sprintf("%+v", got))
}

// subscribeSelfCases are about a tab that elects itself.
func subscribeSelfCases() []conformance.Case {
	self := suitedef.Laws("DATABUS-SUBSCRIBE-003")
	const law = "DATABUS-SUBSCRIBE-003"
	selfElected := func(t *driver.T, o *driver.Origin, a *driver.Tab, did driver.Effects, topic string) {
		s := o.Snapshot()
		r, _ := s.Route(topic)
		t.Equal(law, "the topic is assigned in the same task", []string{a.Name}, s.Assigned(topic))
		t.Equal(law, "the route names the elector", a.Worker, r.WorkerID)
		t.Check(r.ConfirmedAt > 0, law, "the route is confirmed in the same flush", "confirmedAt", fmt.Sprintf("%+v", r))
		t.Equal(law, "the transport is asked once", a.Name+": tsub "+topic, did.Of(driver.DidTSub))
		quiet(t, law, "no CONTROL is sent", did.Where(noNudge), driver.DidPost)
	}
	return []conformance.Case{
		driver.Case("subscribe/alone", "who is alone elects itself, without a word", self, nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			selfElected(t, o, a, a.Subscribe("x"), "x")
			quiet(t, law, "nothing follows", o.Drain(), driver.DidTSub)
		}),
		driver.Case("subscribe/self-among-others", "who elects itself among others does so without CONTROL", self, nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			selfElected(t, o, a, a.Subscribe("x"), "x")
			o.Drain()
			selfElected(t, o, b, b.Subscribe("y"), "y") // a already owns x, so b has the lower load
		}),
		driver.Case("subscribe/self-one-flush", "route and confirmation of oneself are one write",
			suitedef.Laws(law, "DATABUS-BATCH-001"), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
				o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
				a := startFlushed(o, "A")
				did := a.Subscribe("x")
				t.Equal(law, "the transport is asked before anything is written", "A: tsub x", did.Of(driver.DidTSub))
				t.Equal(law, "the topic is assigned before anything is written", []string{"A"}, o.Snapshot().Assigned("x"))
				quiet(t, "DATABUS-BATCH-001", "nothing is written inside the task", did, driver.DidWrite, driver.DidRemove)
				did = a.Flush()
				t.Equal("DATABUS-BATCH-001", "the route is written once", 1, len(did.Family("route")))
				r, _ := o.Snapshot().Route("x")
				t.Check(r.ConfirmedAt > 0, law, "it is confirmed in that write", "confirmedAt", fmt.Sprintf("%+v", r))
			}),
		driver.Case("subscribe/self-takeover", "who takes over from the dead does so without CONTROL", self, nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			a.Subscribe("x")
			o.Drain()
			a.Crash()
			o.Pass(driver.TTL + 1)
			selfElected(t, o, b, b.Subscribe("x"), "x")
		}),
	}
}

// subscribeQueueCases are about subscriptions that the transport cannot take yet, and about repeated ones.
func subscribeQueueCases() []conformance.Case {
	const queued, repeated = "DATABUS-SUBSCRIBE-004", "DATABUS-SUBSCRIBE-005"
	return []conformance.Case{
		driver.Case("subscribe/while-opening", "what is subscribed while the transport opens is subscribed once it has",
			suitedef.Laws(queued), suitedef.Needs(driver.Manual), func(t *driver.T) {
				o := t.Origin()
				a := o.TabWith("A", driver.TabRequest{Opens: driver.OpensManual})
				a.Start()
				did := append(a.Handle("x", "h1"), a.Handle("x", "h2")...)
				did = append(did, a.Subscribe("y")...)
				did = append(did, a.Subscribe("gone")...)
				did = append(did, a.Unsubscribe("gone")...)
				did = append(did, o.Drain()...)
				quiet(t, queued, "a transport that opens is asked nothing", did, driver.DidTSub)
				did = a.Opened().Of(driver.DidTSub)
				t.Equal(queued, "each topic is subscribed once", []string{"tsub x", "tsub y"}, sortedTrail(append(did.For("x"), did.For("y")...)))
				t.Equal(queued, "what is not wanted any more is not served", []string(nil), o.Snapshot().Served("gone"))
				quiet(t, queued, "the queued operations are not repeated later", o.Settle(), driver.DidTSub)
				t.Equal(queued, "publications arrive", []string{"A h1 1", "A h2 1"}, calledAnyOrder(o.Server("x", "1")))
			}),
		driver.Case("subscribe/before-start", "what is subscribed before the start is subscribed once it has", suitedef.Laws(queued), nil, func(t *driver.T) {
			o := t.Origin()
			a := o.TabWith("A", driver.TabRequest{})
			var first driver.EffectsReply
			if thrown := t.Ask("subscribe", driver.HandlerRequest{Tab: a.Name, Topic: "x", Handler: "x"}, &first); thrown != nil {
				t.Unsupported("nothing can be subscribed before the start: %s", thrown.Message)
			}
			did := append(o.Noted(first.Did), a.Subscribe("y")...)
			quiet(t, queued, "before the start nothing happens outside", did, outward()...)
			did = append(a.Start(), o.Settle()...)
			t.Equal(queued, "each topic is subscribed once", []string{"tsub x", "tsub y"}, sortedTrail(did.Of(driver.DidTSub)))
			t.Equal(queued, "the record is there", []string{a.ID}, o.Snapshot().Subscribers("x"))
			t.Equal(queued, "publications arrive", []string{"A x 1"}, called(o.Server("x", "1")))
		}),
		driver.Case("subscribe/owner-opening", "SUBSCRIBE at an owner whose transport opens waits for it",
			suitedef.Laws(queued, repeated), suitedef.Needs(driver.Manual), func(t *driver.T) {
				o := t.Origin()
				a := o.TabWith("A", driver.TabRequest{Opens: driver.OpensManual})
				a.Start()
				b := o.Tab("B")
				did := append(b.Subscribe("x"), o.Drain()...)
				did = append(did, o.Advance(2*driver.Heartbeat)...)
				t.Equal("", "A is the owner", []string{"A"}, o.Snapshot().Assigned("x"))
				quiet(t, queued, "a transport that opens is asked nothing", did, driver.DidTSub)
				did = append(a.Opened(), o.Settle()...)
				t.Equal(queued, "the owner subscribes its transport once, after the transport opens", "A: tsub x", did.Of(driver.DidTSub))
			}),
		driver.Case("subscribe/repeated", "SUBSCRIBE again and again asks the transport once for each connection",
			suitedef.Laws(repeated), suitedef.Needs(driver.Forges, driver.Statuses), func(t *driver.T) {
				_, a, b := remoteOwnerSetup(t)
				again := controlFrame(driver.IsSubscribe, "x", b.Worker, a.Worker, "")
				for range 5 {
					quiet(t, repeated, "a repeated SUBSCRIBE causes no further transport subscribe", a.Inject(again), driver.DidTSub)
				}
				a.Status("disconnected")
				did := append(a.Inject(again), a.Status("connected")...)
				t.Equal(repeated, "the owner subscribes its transport once after reconnecting", "A: tsub x", did.Of(driver.DidTSub))
				for range 3 {
					quiet(t, repeated, "a repeated SUBSCRIBE after reconnecting causes no further transport subscribe", a.Inject(again), driver.DidTSub)
				}
			}),
		driver.Case("subscribe/again-after-release", "a topic that was released is subscribed anew, once", suitedef.Laws(repeated), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			for range 3 {
				did := append(b.Unsubscribe("x"), o.Drain()...)
				t.Equal("", "A lets go", "A: tunsub x", did.Of(driver.DidTUnsub))
				did = append(b.Subscribe("x"), o.Settle()...)
				t.Equal(repeated, "A is asked once", "A: tsub x", did.Of(driver.DidTSub))
			}
			owns(o, a, "x")
		}),
		driver.Case("subscribe/retried", "SUBSCRIBE that is sent again because its confirmation is not stored asks once",
			suitedef.Laws(repeated), suitedef.Needs(driver.Failures), func(t *driver.T) {
				o, a, b := twoTabs(t)
				b.Subscribe("x")
				a.FailWrites(-1)
				did := append(o.Drain(), o.Advance(2*driver.Heartbeat)...)
				t.Check(len(posted(did.By(b), driver.IsSubscribe)) >= 2, "", "B asks again", "at least 2", did.String())
				t.Equal(repeated, "the transport of A is asked once", "A: tsub x", did.Of(driver.DidTSub))
			}),
	}
}

// sortedTrail is like summarize, but sorts the result.
func sortedTrail(did driver.Effects) []string {
	out := summarize(did)
	slices.Sort(out)
	return out
}

// subscribeIntentCases check that only the application changes its set of subscriptions.
func subscribeIntentCases() []conformance.Case {
	intent := suitedef.Laws("DATABUS-SUBSCRIBE-006")
	const law = "DATABUS-SUBSCRIBE-006"
	wants := func(t *driver.T, o *driver.Origin, b *driver.Tab, reason string, want ...string) {
		got := slices.Clone(o.Snapshot().Tab(b).Subscribed)
		slices.Sort(got)
		t.Equal(law, reason, fmt.Sprint(want), fmt.Sprint(got))
	}
	return []conformance.Case{
		driver.Case("subscribe/intent-transport", "what the transport does leaves the wishes of a tab alone",
			intent, suitedef.Needs(driver.Statuses, driver.Manual), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				b.Subscribe("y")
				for _, status := range []string{"disconnected", "connected", "error", "connecting", "connected", "error"} {
					b.Status(status)
					a.Status(status)
					wants(t, o, b, "after "+status, "x", "y")
				}
				b.Opens(driver.OpensFail)
				o.Settle()
				wants(t, o, b, "after failed openings", "x", "y")
				b.Unsubscribe("x")
				wants(t, o, b, "after unsubscribe", "y")
			}),
		driver.Case("subscribe/intent-page", "hiding and showing the page leaves the wishes of a tab alone", intent, nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			b.Subscribe("y")
			b.PageHide()
			wants(t, o, b, "while the page is away", "x", "y")
			o.Settle()
			b.Subscribe("z")
			b.Unsubscribe("y")
			wants(t, o, b, "what the application does meanwhile counts", "x", "z")
			b.PageShow()
			o.Settle()
			wants(t, o, b, "when the page is back", "x", "z")
			t.Equal(law, "and it is served", []string{b.ID}, o.Snapshot().Subscribers("z"))
			did := append(o.Server("z", "1"), o.Drain()...)
			t.Equal(law, "publications arrive for a topic subscribed while the page was suspended", []string{"B z 1"}, called(did))
		}),
		driver.Case("subscribe/intent-owner", "handoff and takeover leave the wishes of a tab alone", intent, nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.Subscribe("x")
			a.PageHide()
			o.Settle()
			wants(t, o, b, "after a handoff", "x")
			wants(t, o, c, "after a handoff", "x")
			owner, other := b, c
			if o.Snapshot().Owner("x") == c.Worker {
				owner, other = c, b
			}
			owner.Crash()
			o.Settle()
			wants(t, o, other, "after a takeover", "x")
			did := append(o.Server("x", "1"), o.Drain()...)
			t.Equal(law, "and its handler is called", []string{other.Name + " x 1"}, called(did))
		}),
		driver.Case("subscribe/intent-stop", "stop ends all wishes", intent, nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			b.Subscribe("y")
			b.Stop()
			o.Drain()
			wants(t, o, b, "after stop")
			b.Start()
			o.Drain()
			wants(t, o, b, "after another start")
		}),
	}
}
