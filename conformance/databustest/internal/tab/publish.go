package tab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func publishCases() []conformance.Case {
	return slices.Concat(publishRouteCases(), publishOnceCases(), publishWaitCases())
}

// publishRouteCases cover which tab's transport sends a publication of the application.
func publishRouteCases() []conformance.Case {
	const law = "DATABUS-PUBLISH-001"
	own := func(t *driver.T, reason string, did driver.Effects, from *driver.Tab) {
		t.Equal(law, reason+": the own transport publishes, once", from.Name+": tpub x 1", did.Of(driver.DidTPub))
		t.Equal(law, reason+": no CONTROL is sent", "nothing", did.Where(noNudge).Of(driver.DidPost))
		stored := append(did.Family("route"), did.Family("subscriber")...)
		quiet(t, law, reason+": no route and no subscriber is written", stored, driver.DidWrite)
	}
	sent := func(t *driver.T, reason string, did driver.Effects, to *driver.Tab) {
		t.Equal(law, reason+": PUBLISH goes to the owner", []string{to.Worker}, targets(posted(did, driver.IsPublish)))
		t.Equal(law, reason+": the own transport does not publish", "nothing", did.Of(driver.DidTPub))
		stored := append(did.Family("route"), did.Family("subscriber")...)
		quiet(t, law, reason+": no route and no subscriber is written", stored, driver.DidWrite)
	}
	return []conformance.Case{
		driver.Case("publish/no-route", "without a route the own transport publishes", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			own(t, "without a route", b.Publish("x", "1"), b)
			own(t, "again", a.Publish("x", "1"), a)
			o.Settle()
			s := o.Snapshot()
			t.Equal(law, "nothing of the topic is stored", fmt.Sprint(0, []string(nil)), fmt.Sprint(len(s.Routes), s.Subscribers("x")))
		}),
		driver.Case("publish/self", "an owner publishes by its own transport", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			own(t, "as the owner", a.Publish("x", "1"), a)
			a.Subscribe("x")
			own(t, "as the owner that subscribes", a.Publish("x", "1"), a)
			b.Unsubscribe("x")
			o.Drain()
			own(t, "as the only subscriber", a.Publish("x", "1"), a)
		}),
		driver.Case("publish/owner-elsewhere", "with a live owner elsewhere it is asked, subscribed or not", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			sent(t, "from a subscriber", b.Publish("x", "1"), a)
			sent(t, "from anybody", c.Publish("x", "1"), a)
			did := o.Drain()
			t.Equal(law, "the transport of the owner publishes", "A: tpub x 1; A: tpub x 1", did.Of(driver.DidTPub))
			t.Equal(law, "nobody else subscribes", []string{b.ID}, o.Snapshot().Subscribers("x"))
		}),
		driver.Case("publish/dead-owner", "an owner is asked until its time is over, and no longer", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			a.Subscribe("x")
			o.Drain()
			a.Crash()
			o.Advance(driver.TTL)
			sent(t, "when the owner's last heartbeat is exactly workerTtlMs old", b.Publish("x", "1"), a)
			o.Advance(1)
			did := b.Publish("x", "1")
			if len(posted(did, driver.IsPublish)) > 0 && len(did.Of(driver.DidTPub)) == 0 {
				t.Detail(law, "a publication for an expired owner goes to", "the tab's own transport", "that owner", asksDeadOwner)
				return
			}
			own(t, "a millisecond later", did, b)
			t.Equal(law, "the route is as it was", a.Worker, o.Snapshot().Owner("x"))
		}),
		driver.Case("publish/owner-unheard-of", "a route that names nobody is none", suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, _, b := twoTabs(t)
			o.Put(routeKey(o, "x"), routeTo(o, "x", &driver.Tab{ID: "tabZ", Worker: "workerZ"}, 3))
			// publish/dead-owner reports a bus that follows the route regardless.
			if did := b.Publish("x", "1"); t.Target().Reference() || len(posted(did, driver.IsPublish)) == 0 {
				own(t, "with a route that names nobody", did, b)
			}
			t.Equal(law, "the route is as it was", "workerZ", o.Snapshot().Owner("x"))
		}),
		driver.Case("publish/unconfirmed", "an owner that has not confirmed is asked like any other", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			b.Subscribe("x")
			sent(t, "before the owner knows", b.Publish("x", "1"), a)
			t.Equal(law, "it publishes", "A: tpub x 1", o.Drain().Of(driver.DidTPub))
		}),
		driver.Case("publish/unhealthy-owner", "an owner without a connection is still the owner", suitedef.Laws(law), suitedef.Needs(driver.Statuses), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Status("disconnected")
			o.Drain()
			sent(t, "to a disconnected owner", b.Publish("x", "1"), a)
		}),
	}
}

// publishOnceCases check that a publication is sent at most once, and cover failures to send it.
func publishOnceCases() []conformance.Case {
	const once, failed, most = "DATABUS-PUBLISH-002", "DATABUS-PUBLISH-003", "DATABUS-PUBLISH-004"
	return []conformance.Case{
		driver.Case("publish/each-once", "each PUBLISH is carried out once, with its data, in order", suitedef.Laws(once), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			var want []string
			for _, data := range []string{"null", "0", "false", `""`, `"text"`, "[1,[2]]", `{"a":{"b":null}}`, `"😀"`, `{"a":{"b":null}}`} {
				b.Publish("x", data)
				want = append(want, "A: tpub x "+data)
			}
			t.Equal(once, "without a subscription of its own", strings.Join(want, "; "), o.Drain().Of(driver.DidTPub))
			a.Subscribe("x")
			b.Publish("x", "1")
			t.Equal(once, "with a subscription of its own", "A: tpub x 1", o.Drain().Of(driver.DidTPub))
			quiet(t, once, "the publication is not repeated later", o.Settle(), driver.DidTPub)
		}),
		driver.Case("publish/each-frame", "a PUBLISH that comes again is carried out again", suitedef.Laws(once), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			frame := controlFrame(driver.IsPublish, "x", b.Worker, a.Worker, "7")
			for range 3 {
				t.Equal(once, "once for each frame", "A: tpub x 7", a.Inject(frame).Of(driver.DidTPub))
			}
			quiet(t, once, "the publication is not repeated later", o.Settle(), driver.DidTPub)
		}),
		driver.Case("publish/not-dispatched", "what is published comes back by the server only", suitedef.Laws(once), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Subscribe("x")
			did := append(b.Publish("x", "1"), a.Publish("x", "2")...)
			did = append(did, o.Settle()...)
			quiet(t, once, "no handler is called", did, driver.DidDispatch)
			quiet(t, once, "nothing is fanned out", posted(did, driver.IsEvent), driver.DidPost)
		}),
		driver.Case("publish/failed-post", "a PUBLISH that cannot be sent is told to the application, once",
			suitedef.Laws(failed), suitedef.Needs(driver.Failures), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				b.FailPosts(1)
				var r driver.EffectsReply
				thrown := t.Ask("publish", driver.DataRequest{Tab: b.Name, Topic: "x", Data: []byte("1")}, &r)
				t.Check(thrown == nil, failed, "publish returns normally", "nothing thrown", fmt.Sprint(thrown))
				did := o.Noted(r.Did)
				t.Detail(failed, "exactly one error is reported to the application", 1, len(did.Of(driver.DidError)), hidesFailedPost)
				quiet(t, failed, "the tab does not fall back to its own transport", did, driver.DidTPub)
				quiet(t, failed, "it is not tried again", append(o.Settle(), o.Drain()...), driver.DidTPub, driver.DidError)
				b.Publish("x", "2")
				t.Equal(failed, "the next one is sent", "A: tpub x 2", o.Drain().Of(driver.DidTPub))
				t.Equal("", "the owner stayed", a.Worker, o.Snapshot().Owner("x"))
			}),
		driver.Case("publish/lost", "a PUBLISH that is lost is lost", suitedef.Laws(most), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Publish("x", `"marker-of-the-data"`)
			o.Drop(firstTo(o, a, driver.IsPublish))
			did := o.Settle()
			a.PageHide()
			did = append(did, o.Settle()...)
			a.PageShow()
			did = append(did, o.Settle()...)
			quiet(t, most, "nobody ever publishes it", did, driver.DidTPub)
			quiet(t, most, "nobody sends it again", posted(did, driver.IsPublish), driver.DidPost)
			quiet(t, most, "no error is reported for the lost PUBLISH", did, driver.DidError)
			t.Check(!strings.Contains(o.All.Of(driver.DidWrite).String(), "marker-of-the-data"), most, "it is stored nowhere", "no marker",
				"a write that contains the marker")
		}),
		driver.Case("publish/crashed-owner", "a PUBLISH for an owner that has crashed is lost, takeover or not", suitedef.Laws(most), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Crash()
			did := b.Publish("x", "1")
			did = append(did, o.Settle()...)
			t.Equal("", "another worker took over", []string{"B"}, o.Snapshot().Served("x"))
			quiet(t, most, "nobody ever publishes it", did, driver.DidTPub)
			t.Equal(most, "it was sent once", 1, len(posted(did, driver.IsPublish)))
			b.Publish("x", "2")
			t.Equal(most, "the next one is published", "B: tpub x 2", o.All.Of(driver.DidTPub))
		}),
		driver.Case("publish/no-answer", "a PUBLISH is not acknowledged", suitedef.Laws(most), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			b.Publish("x", "1")
			t.Equal(most, "the owner does nothing but publish", "A: tpub x 1", o.Drain())
		}),
	}
}

// publishWaitCases cover publishing from a tab that cannot send yet, or can no longer send.
func publishWaitCases() []conformance.Case {
	const law = "DATABUS-PUBLISH-005"
	return []conformance.Case{
		driver.Case("publish/suspended", "a tab that is hidden away publishes nothing, now or later", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, b := twoTabs(t)
			b.PageHide()
			o.Drain()
			did := b.Publish("x", "1")
			quiet(t, law, "without an owner it is dropped", did, driver.DidTPub, driver.DidPost, driver.DidWrite)
			did = append(o.Settle(), b.PageShow()...)
			did = append(did, o.Settle()...)
			quiet(t, law, "the dropped publication is not sent after pageshow", did, driver.DidTPub)
			t.Equal(law, "the next one is published", "B: tpub x 2", b.Publish("x", "2").Of(driver.DidTPub))
		}),
		driver.Case("publish/suspended-remote", "a tab that is hidden away cannot reach the owner, and is told", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.PageHide()
			o.Drain()
			did := c.Publish("x", "1")
			t.Equal(law, "exactly one error is reported to the application", 1, len(did.Of(driver.DidError)))
			quiet(t, law, "nothing is sent or published", did, driver.DidTPub, driver.DidPost)
			did = append(c.PageShow(), o.Settle()...)
			quiet(t, law, "the failed publication is not sent after pageshow", did, driver.DidTPub)
			t.Equal("", "the owner stayed", fmt.Sprint(a.Worker, []string{b.ID}), fmt.Sprint(o.Snapshot().Owner("x"), o.Snapshot().Subscribers("x")))
		}),
		driver.Case("publish/to-suspended", "a PUBLISH under way to an owner that hides away is never made", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Publish("x", "1")
			a.PageHide()
			did := o.Settle()
			a.PageShow()
			did = append(did, o.Settle()...)
			quiet(t, law, "nobody publishes it", did, driver.DidTPub)
		}),
		driver.Case("publish/opening", "while the transport opens publications wait for it, in order", suitedef.Laws(law), suitedef.Needs(driver.Manual), func(t *driver.T) {
			o := t.Origin()
			a := o.TabWith("A", driver.TabRequest{Opens: driver.OpensManual})
			a.Start()
			did := append(a.Publish("x", "1"), a.Publish("x", "2")...)
			did = append(did, o.Settle()...)
			quiet(t, law, "a transport that opens publishes nothing", did, driver.DidTPub)
			t.Equal(law, "when the transport has opened, each queued publication is sent once", "A: tpub x 1; A: tpub x 2", a.Opened().Of(driver.DidTPub))
			quiet(t, law, "the queued operations are not repeated later", o.Settle(), driver.DidTPub)
		}),
	}
}
