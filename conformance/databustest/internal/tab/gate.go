package tab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func gateCases() []conformance.Case {
	return slices.Concat(gateFirstCases(), gateSecondCases(), gateThirdCases(), gateAssignedCases(), gateThrowCases())
}

// dropped checks that a publication caused no EVENT, handler call or error.
func dropped(t *driver.T, law, reason string, did driver.Effects) {
	t.Equal(law, reason, "nothing", append(posted(did, driver.IsEvent), did.Of(driver.DidDispatch, driver.DidError)...))
}

// gateFirstCases cover publications that a transport delivers to a worker that does not own the topic.
func gateFirstCases() []conformance.Case {
	const law = "DATABUS-GATE-001"
	return []conformance.Case{
		driver.Case("gate/not-owner", "what comes to a tab that does not own the topic goes nowhere", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			dropped(t, law, "at a subscriber", append(b.Emit("x", "1"), o.Drain()...))
			dropped(t, law, "of a topic that nobody knows, at a tab that owns another", append(a.Emit("y", "1"), o.Drain()...))
			t.Equal(law, "at the owner it is taken", []string{"B x 2"}, called(append(a.Emit("x", "2"), o.Drain()...)))
		}),
		driver.Case("gate/released", "what comes after the topic was released goes nowhere", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			b.Unsubscribe("x")
			t.Equal("", "the owner does not know yet", []string{"A"}, o.Snapshot().Assigned("x"))
			o.Drain()
			dropped(t, law, "a publication is discarded after the owner has released the topic", append(a.Emit("x", "1"), o.Drain()...))
		}),
		driver.Case("gate/own-release", "what comes after the owner itself unsubscribed as the last goes nowhere", suitedef.Laws(law), nil, func(t *driver.T) {
			o := t.Origin()
			a := o.Tab("A")
			a.Subscribe("x")
			owns(o, a, "x")
			a.Unsubscribe("x")
			dropped(t, law, "after", a.Emit("x", "2"))
		}),
		driver.Case("gate/overtaken", "what comes after the route went to another worker goes nowhere", suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Subscribe("x")
			o.Put(routeKey(o, "x"), routeTo(o, "x", b, 2))
			a.Inject(driver.RegistryFrame(b.Worker))
			t.Equal("", "the old owner let go", []string(nil), o.Snapshot().Assigned("x"))
			dropped(t, law, "at the old owner, subscribed or not", append(a.Emit("x", "1"), o.Drain()...))
		}),
	}
}

// gateSecondCases cover how an owner forwards a publication to the other tabs.
func gateSecondCases() []conformance.Case {
	const law, echo = "DATABUS-GATE-002", "DATABUS-GATE-004"
	return []conformance.Case{
		driver.Case("gate/one-event", "each publication that is taken makes one EVENT with topic and payload", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, _ := remoteOwnerSetup(t)
			for i, data := range []string{`"one"`, `{"two":[2]}`, `"one"`} {
				sent := posted(a.Emit("x", data), driver.IsEvent)
				if !t.Equal(law, fmt.Sprintf("posts of publication %d", i+1), 1, len(sent)) {
					continue
				}
				f := driver.ParseFrame(sent[0].Message)
				t.Equal(law, "the type of the event", "DATABUS_PUBLICATION", f.EventType)
				t.Check(driver.ContainsAll(string(f.Payload), []string{`"x"`, data}), law, "it carries topic and payload", `"x" and `+data, string(f.Payload))
			}
			a.Handle("x", "h1")
			a.Handle("x", "h2")
			o.Drain()
			t.Equal(law, "the owner posts one EVENT however many handlers it has", 1, len(posted(a.Emit("x", "1"), driver.IsEvent)))
		}),
		driver.Case("gate/fan-out", "a publication reaches each handler of each tab once", suitedef.Laws(law, "DATABUS-GATE-003", echo), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			a.Handle("x", "h")
			c.Handle("x", "h1")
			c.Handle("x", "h2")
			b.Handle("y", "other")
			o.Drain()
			did := append(o.Server("x", "1"), o.Drain()...)
			t.Equal(law, "one EVENT", 1, len(posted(did, driver.IsEvent)))
			want := []string{"A h 1", "B x 1", "C h1 1", "C h2 1"}
			t.Equal("DATABUS-GATE-003", "each handler of the topic is called once", want, calledAnyOrder(did))
			quiet(t, echo, "and nothing is called later", o.Settle(), driver.DidDispatch)
		}),
		driver.Case("gate/no-echo", "an owner does not take its own EVENT", suitedef.Laws(echo), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			a.Subscribe("x")
			o.Drain()
			frame := eventFrame(o, "x", "1")
			o.Drain()
			if !strings.Contains(frame, a.Worker) && !t.Target().Reference() {
				t.Unsupported("the bus's EVENT names no sender, and a BroadcastChannel never returns a message to its sender")
			}
			t.Equal(echo, "its own EVENT", "nothing", a.Inject(frame))
			t.Equal("", "the same from another worker is taken", []string{"A x 1"}, called(a.Inject(strings.Replace(frame, a.Worker, b.Worker, 1))))
			t.Equal(echo, "the owner ignores its own EVENT a second time", "nothing", a.Inject(frame))
		}),
		driver.Case("gate/not-forwarded", "a tab that receives an EVENT does not send it on", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, _ := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.Subscribe("x")
			o.Drain()
			sent := posted(append(o.Server("x", "1"), o.Drain()...), driver.IsEvent)
			t.Equal(law, "one post, by the owner", "A", fmt.Sprint(tabsOfDeeds(sent)...))
		}),
	}
}

func tabsOfDeeds(did driver.Effects) []any {
	var out []any
	for _, d := range did {
		out = append(out, d.Tab)
	}
	return out
}

// gateThirdCases cover publications that reach a tab that does not subscribe to their topic.
func gateThirdCases() []conformance.Case {
	const law, memory = "DATABUS-GATE-003", "DATABUS-GATE-006"
	return []conformance.Case{
		driver.Case("gate/owner-without-interest", "an owner that does not subscribe calls nobody", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, _ := remoteOwnerSetup(t)
			a.Handle("y", "other")
			o.Drain()
			did := o.Server("x", "1")
			quiet(t, law, "at the owner", did, driver.DidDispatch)
			t.Equal(law, "at the subscriber", []string{"B x 1"}, called(o.Drain()))
		}),
		driver.Case("gate/left-in-flight", "an EVENT that arrives after its topic was left calls nobody", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.Subscribe("x")
			o.Drain()
			o.Server("x", "1")
			b.Unsubscribe("x")
			t.Equal(law, "only who still subscribes is called", []string{"C x 1"}, called(o.Drain()))
			a.Subscribe("x")
			o.Drain()
			a.Unsubscribe("x")
			t.Equal(law, "an owner that has unsubscribed forwards the publication but calls no local handler",
				[]string{"C x 2"}, called(append(o.Server("x", "2"), o.Drain()...)))
		}),
		driver.Case("gate/joined-in-flight", "an EVENT that arrives after its topic was subscribed calls the handler",
			suitedef.Laws(law), nil, func(t *driver.T) {
				o, _, _ := remoteOwnerSetup(t)
				c := o.Tab("C")
				o.Server("x", "1")
				c.Subscribe("x")
				t.Equal(law, "the topic is subscribed when the EVENT arrives", []string{"B x 1", "C x 1"}, calledAnyOrder(o.Drain()))
			}),
		driver.Case("gate/strange-topics", "an EVENT of a topic that nobody subscribes calls nobody, whatever its name",
			suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				for _, topic := range []string{"", "X", "x ", "constructor", "__proto__", "toString", driver.Hash("x")} {
					frame := strings.Replace(eventFrame(o, "x", "1"), `"x"`, fmt.Sprintf("%q", topic), 1)
					o.Drain()
					dropped(t, law, fmt.Sprintf("EVENT of %q", topic), b.Inject(frame))
					dropped(t, law, fmt.Sprintf("publication of %q", topic), a.Emit(topic, "1"))
				}
			}),
		driver.Case("gate/record-gone", "local interest is what the tab knows, not what is stored", suitedef.Laws(memory), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			o.Remove(subscriberKey(o, "x", b))
			t.Equal(memory, "without its record a handler is called", []string{"B x 1"}, called(append(o.Server("x", "1"), o.Drain()...)))
			o.Put(subscriberKey(o, "x", a), fmt.Sprintf(`{"topicKey":%q,"tabId":%q,"updatedAt":%d}`, driver.Hash("x"), a.ID, driver.StartTime))
			t.Equal(memory, "a stored subscriber record alone causes no handler call", []string{"B x 2"}, called(append(o.Server("x", "2"), o.Drain()...)))
		}),
	}
}

// gateAssignedCases are about how a worker knows that it owns a topic.
func gateAssignedCases() []conformance.Case {
	const law = "DATABUS-GATE-005"
	return []conformance.Case{
		driver.Case("gate/unflushed", "an assignment counts before its route is written", suitedef.Laws(law), suitedef.Needs(driver.ManualFlush), func(t *driver.T) {
			o := t.OriginWith(driver.OriginRequest{Flush: driver.FlushManual})
			a := startFlushed(o, "A")
			a.Subscribe("x")
			_, routed := o.Snapshot().Route("x")
			t.Equal("", "the route is not written", false, routed)
			t.Equal(law, "the worker owns the topic", []string{"A x 1"}, called(a.Emit("x", "1")))
		}),
		driver.Case("gate/memory-first", "an assignment counts though the stored route is gone or another's",
			suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				o.Put(routeKey(o, "x"), routeTo(o, "x", b, 2))
				t.Equal(law, "with a route to another", []string{"B x 1"}, called(append(a.Emit("x", "1"), o.Drain()...)))
				o.Remove(routeKey(o, "x"))
				t.Equal(law, "without a route", []string{"B x 2"}, called(append(a.Emit("x", "2"), o.Drain()...)))
			}),
		driver.Case("gate/route-second", "without an assignment a stored route that names the worker counts",
			suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, _, b := remoteOwnerSetup(t)
				c := o.Tab("C")
				o.Put(routeKey(o, "y"), routeTo(o, "y", c, 1))
				t.Equal(law, "it is fanned out", 1, len(posted(c.Emit("y", "1"), driver.IsEvent)))
				dropped(t, law, "a worker that the route does not name discards the publication", b.Emit("y", "1"))
			}),
		driver.Case("gate/reads-only", "to ask for the owner changes nothing", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			before := state(o.Snapshot())
			for i := range 100 {
				a.Emit(fmt.Sprintf("unknown%d", i), "1")
				b.Emit("x", "1")
			}
			t.Equal(law, "everything is as it was", before, state(o.Snapshot()))
		}),
		driver.Case("gate/keeps-no-topics", "to ask for the owner of a topic does not cache it", suitedef.Laws(law), suitedef.Needs(driver.KnownTopics), func(t *driver.T) {
			o, a, _ := remoteOwnerSetup(t)
			for i := range 510 {
				a.Emit(fmt.Sprintf("unknown%d", i), "1")
			}
			t.Equal(law, "the cache is as it was", []string{driver.Hash("x")}, o.Snapshot().Tab(a).Known)
		}),
	}
}

// gateThrowCases are about handlers that throw.
func gateThrowCases() []conformance.Case {
	const law = "DATABUS-GATE-007"
	return []conformance.Case{
		driver.Case("gate/throw-owner", "a handler that throws at the owner stops nothing", suitedef.Laws(law), nil, func(t *driver.T) {
			if !t.Target().Reference() && !isolatesHandlers(t) {
				t.Detail(law, "after a handler has thrown", "the others are called and an error is reported", "one of the two is missing", stopsAtThrow)
				return
			}
			o, a, _ := remoteOwnerSetup(t)
			a.Throw("x", "bad")
			o.Throws = law
			a.Handle("x", "good")
			o.Drain()
			for _, data := range []string{"1", "2"} {
				did := append(o.Server("x", data), o.Drain()...)
				t.Equal(law, "all handlers are called", []string{"A bad " + data, "A good " + data, "B x " + data}, calledAnyOrder(did))
				t.Equal(law, "one error is reported, in the tab whose handler threw", "A", fmt.Sprint(tabsOfDeeds(did.Of(driver.DidError))...))
			}
		}),
		driver.Case("gate/throw-receiver", "a handler that throws in another tab stops nothing", suitedef.Laws(law), nil, func(t *driver.T) {
			needsIsolation(t)
			o, a, b := remoteOwnerSetup(t)
			b.Throw("x", "bad")
			o.Throws = law
			b.Handle("x", "good")
			for _, data := range []string{"1", "2"} {
				did := append(o.Server("x", data), o.Drain()...)
				t.Equal(law, "all handlers are called", []string{"B bad " + data, "B good " + data, "B x " + data}, calledAnyOrder(did))
				t.Equal(law, "one error is reported, in the tab whose handler threw", "B", fmt.Sprint(tabsOfDeeds(did.Of(driver.DidError))...))
			}
			o.Settle()
			owns(o, a, "x")
		}),
		driver.Case("gate/throw-only", "a bus whose only handler throws goes on", suitedef.Laws(law), nil, func(t *driver.T) {
			needsIsolation(t)
			o := t.Origin()
			a := o.Tab("A")
			a.Throw("x", "bad")
			o.Throws = law
			for range 3 {
				did := o.Server("x", "1")
				t.Equal(law, "the throwing handler is called once and one error is reported",
					"1 1", fmt.Sprint(len(did.Of(driver.DidDispatch)), len(did.Of(driver.DidError))))
			}
			a.Unhandle("x", "bad")
			quiet(t, law, "it can be removed", o.Server("x", "1"), driver.DidDispatch)
		}),
	}
}
