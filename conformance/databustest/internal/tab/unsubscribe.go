package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func unsubscribeCases() []conformance.Case {
	return slices.Concat(
		unsubscribeCountCases(), unsubscribeOthersCases(), unsubscribeLastCases(), unsubscribeDeadCases(), unsubscribeLostCases(),
	)
}

// unsubscribeCountCases are about handlers of one topic in one tab.
func unsubscribeCountCases() []conformance.Case {
	const law = "DATABUS-UNSUBSCRIBE-001"
	return []conformance.Case{
		driver.Case("unsubscribe/count", "only the last handler leaves the cluster", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			b.Handle("x", "h")
			quiet(t, law, "removing one of two handlers causes no storage, channel or transport activity", b.Unhandle("x", "h"), outward()...)
			quiet(t, law, "removing the same handler again causes no storage, channel or transport activity", b.Unhandle("x", "h"), outward()...)
			did := append(o.Server("x", "1"), o.Drain()...)
			t.Equal(law, "the other is still called", []string{"B x 1"}, called(did))
			did = b.Unsubscribe("x")
			t.Equal(law, "the last removes the record", "remove", kindsOf(did.Family("subscriber")))
			t.Equal(law, "nobody subscribes any more", []string(nil), o.Snapshot().Subscribers("x"))
		}),
		driver.Case("unsubscribe/unknown", "to remove what is not there any more does nothing", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Handle("x", "h")
			b.Handle("y", "h")
			o.Drain()
			b.Unhandle("x", "h")
			b.Unhandle("y", "h")
			o.Settle()
			for range 3 {
				quiet(t, law, "a handler that was removed, of a topic with another", b.Unhandle("x", "h"), outward()...)
				quiet(t, law, "a handler that was removed, of a topic with none", b.Unhandle("y", "h"), outward()...)
			}
			t.Equal(law, "the other is still called", []string{"B x 1"}, called(append(o.Server("x", "1"), o.Drain()...)))
			owns(o, a, "x")
			b.Unsubscribe("x")
			a.Subscribe("x")
			o.Settle()
			quiet(t, law, "a handler that was removed, of a topic that another tab subscribes", b.Unsubscribe("x"), outward()...)
			t.Equal(law, "the other tab's subscriber record stays", []string{a.ID}, o.Snapshot().Subscribers("x"))
			a.Stop()
			quiet(t, law, "a handler that went with a stop", a.Unsubscribe("x"), outward()...)
		}),
		driver.Case("unsubscribe/order-of-handlers", "whichever goes last is the last", suitedef.Laws(law), nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			for _, order := range [][]string{{"h1", "h2", "h3"}, {"h3", "h2", "h1"}, {"h2", "h3", "h1"}} {
				for _, h := range []string{"h1", "h2", "h3"} {
					a.Handle("x", h)
				}
				quiet(t, law, "removing the first of three handlers has no outside effect", a.Unhandle("x", order[0]), outward()...)
				quiet(t, law, "removing the second of three handlers has no outside effect", a.Unhandle("x", order[1]), outward()...)
				t.Equal(law, "the last is called", []string{"A " + order[2] + " 1"}, called(o.Server("x", "1")))
				t.Equal(law, "removing the last handler unsubscribes the transport", "A: tunsub x", a.Unhandle("x", order[2]).Of(driver.DidTUnsub))
			}
		}),
	}
}

// kindsOf returns the kinds of the effects, in order, separated by commas.
func kindsOf(did driver.Effects) string {
	var out string
	for i, d := range did {
		if i > 0 {
			out += ", "
		}
		out += d.Kind
	}
	return out
}

// unsubscribeOthersCases cover unsubscribing while other tabs still subscribe.
func unsubscribeOthersCases() []conformance.Case {
	const law = "DATABUS-UNSUBSCRIBE-002"
	return []conformance.Case{
		driver.Case("unsubscribe/owner-stays", "an owner that unsubscribes before others keeps the topic and fans out",
			suitedef.Laws(law), nil, func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				a.Subscribe("x")
				o.Drain()
				before, _ := o.Snapshot().Route("x")
				did := a.Unsubscribe("x")
				t.Equal(law, "only its own record goes", []string{"remove subscriber"}, summarize(did))
				o.Settle()
				after, _ := o.Snapshot().Route("x")
				t.Equal(law, "the route stays", before, after)
				t.Equal(law, "one subscriber is left", []string{b.ID}, o.Snapshot().Subscribers("x"))
				did = append(o.Server("x", "1"), o.Drain()...)
				t.Equal(law, "it still fans out, and calls nothing here", []string{"B x 1"}, called(did))
			}),
		driver.Case("unsubscribe/other-leaves", "a tab that is not the owner leaves without a word while another stays",
			suitedef.Laws(law), nil, func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				c := o.Tab("C")
				c.Subscribe("x")
				o.Drain()
				t.Equal(law, "only its own record goes", []string{"remove subscriber"}, summarize(b.Unsubscribe("x")))
				o.Settle()
				owns(o, a, "x")
				t.Equal(law, "the other stays", []string{c.ID}, o.Snapshot().Subscribers("x"))
			}),
	}
}

// unsubscribeLastCases cover the last subscriber leaving a topic.
func unsubscribeLastCases() []conformance.Case {
	const law = "DATABUS-UNSUBSCRIBE-003"
	gone := func(t *driver.T, o *driver.Origin, reason string) {
		s := o.Snapshot()
		_, routed := s.Route("x")
		t.Equal(law, reason+": route, subscribers, assignment and transport", fmt.Sprint(false, []string(nil), []string(nil), []string(nil)),
			fmt.Sprint(routed, s.Subscribers("x"), s.Assigned("x"), s.Served("x")))
	}
	return []conformance.Case{
		driver.Case("unsubscribe/last", "the last subscriber deletes the route and tells the owner", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			did := b.Unsubscribe("x")
			want := []string{"post UNSUBSCRIBE", "remove route", "remove subscriber"}
			t.Equal(law, "record and route are removed, the owner is told", want, sortedTrail(did))
			t.Equal(law, "the worker that the route named", []string{a.Worker}, targets(posted(did, driver.IsUnsubscribe)))
			_, routed := o.Snapshot().Route("x")
			t.Equal(law, "the route is gone at once", false, routed)
			did = o.Drain()
			t.Equal(law, "the owner asks its transport once", "A: tunsub x", did.Of(driver.DidTUnsub))
			gone(t, o, "in the end")
			w, _ := o.Snapshot().Worker(a)
			t.Equal(law, "the owner does not count the topic", 0, w.Load)
			quiet(t, law, "and nothing follows", o.Settle(), driver.DidTUnsub)
		}),
		driver.Case("unsubscribe/last-is-owner", "an owner that is the last subscriber lets go in the same task", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, _ := twoTabs(t)
			a.Subscribe("x")
			o.Drain()
			did := a.Unsubscribe("x")
			t.Equal(law, "the transport is asked once", "A: tunsub x", did.Of(driver.DidTUnsub))
			t.Equal(law, "route and record are removed", []string{"remove route", "remove subscriber"}, sortedTrail(did.Of(driver.DidRemove)))
			gone(t, o, "at once")
			quiet(t, law, "and nothing follows", o.Settle(), driver.DidTUnsub)
		}),
		driver.Case("unsubscribe/last-of-three", "of three that leave only the last deletes",
			suitedef.Laws("DATABUS-UNSUBSCRIBE-002", law), nil, func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				c := o.Tab("C")
				c.Subscribe("x")
				a.Subscribe("x")
				o.Drain()
				t.Equal("DATABUS-UNSUBSCRIBE-002", "the first of three tabs to unsubscribe removes only its own record",
					[]string{"remove subscriber"}, summarize(a.Unsubscribe("x")))
				t.Equal("DATABUS-UNSUBSCRIBE-002", "the second of three tabs to unsubscribe removes only its own record",
					[]string{"remove subscriber"}, summarize(c.Unsubscribe("x")))
				did := append(b.Unsubscribe("x"), o.Drain()...)
				t.Equal(law, "the last tells the owner", []string{a.Worker}, targets(posted(did, driver.IsUnsubscribe)))
				t.Equal(law, "the owner unsubscribes its transport once on UNSUBSCRIBE", "A: tunsub x", did.Of(driver.DidTUnsub))
				gone(t, o, "in the end")
			}),
		driver.Case("unsubscribe/last-new-owner", "the owner that is told is the one that the route names now", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.Subscribe("x")
			o.Drain()
			a.PageHide()
			o.Drain()
			s := o.Snapshot()
			t.Equal("", "two subscribe", 2, len(s.Subscribers("x")))
			t.Equal("", "the topic was handed over", true, s.Owner("x") != a.Worker)
			did := append(b.Unsubscribe("x"), c.Unsubscribe("x")...)
			did = append(did, o.Drain()...)
			t.Equal(law, "the new owner asks its transport once", 1, len(did.Of(driver.DidTUnsub)))
			gone(t, o, "in the end")
		}),
		driver.Case("unsubscribe/none-to-tell", "the last leaves a topic without a route without a word", suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			o.Remove(routeKey(o, "x"))
			quiet(t, law, "there is nobody to tell", posted(b.Unsubscribe("x"), driver.IsUnsubscribe), driver.DidPost)
			t.Equal(law, "the record is gone", []string(nil), o.Snapshot().Subscribers("x"))
			o.Settle()
			gone(t, o, "in the end")
		}),
	}
}

// besideCrashed is like remoteOwnerSetup, with a third tab that subscribed to x and then crashed.
func besideCrashed(t *driver.T) (o *driver.Origin, b *driver.Tab) {
	o, _, b = remoteOwnerSetup(t)
	c := o.Tab("C")
	c.Subscribe("x")
	o.Drain()
	c.Crash()
	return o, b
}

// unsubscribeDeadCases cover the subscriber records of dead tabs.
func unsubscribeDeadCases() []conformance.Case {
	const law = "DATABUS-UNSUBSCRIBE-004"
	return []conformance.Case{
		driver.Case("unsubscribe/absent", "the record of a tab without a worker counts for nothing and goes",
			suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				absent := &driver.Tab{ID: "tabZ"}
				o.Put(subscriberKey(o, "x", absent), fmt.Sprintf(`{"topicKey":%q,"tabId":"tabZ","updatedAt":%d}`, driver.Hash("x"), driver.StartTime))
				did := b.Unsubscribe("x")
				s := o.Snapshot()
				_, routed := s.Route("x")
				t.Equal(law, "the route is deleted", false, routed)
				t.Equal(law, "UNSUBSCRIBE is sent to the owner", []string{a.Worker}, targets(posted(did, driver.IsUnsubscribe)))
				t.Detail(law, "the record is removed on sight", []string(nil), s.Subscribers("x"), keepsDead)
			}),
		driver.Case("unsubscribe/crashed", "a crashed subscriber counts until its time is over", suitedef.Laws(law), nil, func(t *driver.T) {
			o, b := besideCrashed(t)
			o.Advance(driver.TTL)
			did := b.Unsubscribe("x")
			_, routed := o.Snapshot().Route("x")
			t.Equal(law, "the route stays while the crashed subscriber's last heartbeat is exactly workerTtlMs old", true, routed)
			quiet(t, law, "no UNSUBSCRIBE is sent while the crashed subscriber has not expired", posted(did, driver.IsUnsubscribe), driver.DidPost)
		}),
		driver.Case("unsubscribe/dead", "a dead subscriber does not count", suitedef.Laws(law), nil, func(t *driver.T) {
			o, b := besideCrashed(t)
			o.Advance(driver.TTL + 1)
			did := b.Unsubscribe("x")
			s := o.Snapshot()
			_, routed := s.Route("x")
			t.Equal(law, "the route is deleted once the crashed subscriber has expired", false, routed)
			t.Equal(law, "UNSUBSCRIBE is sent to the owner", 1, len(posted(did, driver.IsUnsubscribe)))
			t.Original(law, "the record is removed on sight", []string(nil), s.Subscribers("x"))
		}),
		driver.Case("unsubscribe/other-topic", "subscribers of another topic count for nothing",
			suitedef.Laws(law, "DATABUS-UNSUBSCRIBE-003"), nil, func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				c := o.Tab("C")
				c.Subscribe("y")
				o.Drain()
				did := b.Unsubscribe("x")
				t.Equal("DATABUS-UNSUBSCRIBE-003", "UNSUBSCRIBE is sent to the owner", []string{a.Worker}, targets(posted(did, driver.IsUnsubscribe)))
				t.Equal(law, "their record stays", []string{c.ID}, o.Snapshot().Subscribers("y"))
			}),
	}
}

// unsubscribeLostCases are about an UNSUBSCRIBE that does not arrive.
func unsubscribeLostCases() []conformance.Case {
	const law = "DATABUS-UNSUBSCRIBE-005"
	healed := func(t *driver.T, o *driver.Origin, did driver.Effects) {
		s := o.Snapshot()
		t.Equal(law, "the owner unsubscribes its transport within one heartbeat without UNSUBSCRIBE", "A: tunsub x", did.Of(driver.DidTUnsub))
		t.Equal(law, "the topic is no longer assigned or subscribed at the server",
			fmt.Sprint([]string(nil), []string(nil)), fmt.Sprint(s.Assigned("x"), s.Served("x")))
	}
	return []conformance.Case{
		driver.Case("unsubscribe/lost", "an owner that is not told lets go within one heartbeat", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Unsubscribe("x")
			o.Drop(firstTo(o, a, driver.IsUnsubscribe))
			o.Lose() // a REGISTRY would tell the owner too
			t.Equal("", "the owner does not know yet", []string{"A"}, o.Snapshot().Assigned("x"))
			healed(t, o, o.Advance(driver.Heartbeat))
		}),
		driver.Case("unsubscribe/unsent", "an owner that could not be told lets go within one heartbeat",
			suitedef.Laws(law), suitedef.Needs(driver.Failures), func(t *driver.T) {
				o, _, b := remoteOwnerSetup(t)
				b.FailPosts(-1)
				b.Unsubscribe("x")
				o.Drain()
				t.Equal("", "the owner does not know yet", []string{"A"}, o.Snapshot().Assigned("x"))
				healed(t, o, o.Advance(driver.Heartbeat))
			}),
		driver.Case("unsubscribe/lost-and-nudged", "an owner that is not told lets go when it reconciles", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Unsubscribe("x")
			o.Drop(firstTo(o, a, driver.IsUnsubscribe))
			b.Visibility("hidden")
			healed(t, o, o.Drain())
		}),
	}
}
