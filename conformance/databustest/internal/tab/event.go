package tab

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

func eventCases() []conformance.Case { return append(eventTypeCases(), eventFanCases()...) }

// eventTypeCases are about events that carry no publication.
func eventTypeCases() []conformance.Case {
	const law = "DATABUS-EVENT-001"
	return []conformance.Case{
		driver.Case("event/other-type", "an EVENT of another type calls nobody", suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			frame := eventFrame(o, "x", "1")
			o.Drain()
			for _, kind := range []string{
				`"DATABUS_OTHER"`, `"databus_publication"`, `"DATABUS_PUBLICATION "`, `""`, `"PUBLICATION"`, `null`, `1`, `{}`,
				`["DATABUS_PUBLICATION"]`,
			} {
				changed := strings.Replace(frame, `"DATABUS_PUBLICATION"`, kind, 1)
				t.Check(changed != frame, "", "the frame can be changed", "another type", changed)
				if kind[0] == '"' {
					dropped(t, law, "type "+kind, b.Inject(changed))
				} else {
					receiveForged(t, b, changed)
				}
			}
			t.Equal(law, "only what came of the server was dispatched", []string{"B x 1"}, called(o.All))
			t.Equal(law, "an EVENT of type DATABUS_PUBLICATION calls the handler", []string{"B x 1"}, called(b.Inject(frame)))
		}),
		driver.Case("event/other-channel-types", "a frame that is no EVENT calls nobody, whatever it carries",
			suitedef.Laws(law), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, _, b := remoteOwnerSetup(t)
				frame := eventFrame(o, "x", "1")
				o.Drain()
				for _, kind := range []string{"REGISTRY", "CONTROL", "ROUTE_RELEASED", "event", "PUBLICATION"} {
					receiveForged(t, b, strings.Replace(frame, `"EVENT"`, fmt.Sprintf("%q", kind), 1))
				}
				o.Settle()
				t.Equal(law, "only what came of the server was dispatched", []string{"B x 1"}, called(o.All))
			}),
		driver.Case("event/broken-payload", "an EVENT whose payload is none leaves a bus that works",
			suitedef.Laws("DATABUS-LIMIT-005"), suitedef.Needs(driver.Forges), func(t *driver.T) {
				o, a, b := remoteOwnerSetup(t)
				for _, payload := range []string{
					`null`, `"x"`, `1`, `[]`, `{}`, `{"topic":1,"data":1}`, `{"topic":null}`, `{"topic":"y","data":1}`,
					`{"topic":{"topic":"x"}}`,
				} {
					receiveForged(t, b, fmt.Sprintf(`{"type":"EVENT","sourceWorkerId":%q,"eventType":"DATABUS_PUBLICATION","payload":%s}`, a.Worker, payload))
				}
				did := append(o.Server("x", "1"), o.Drain()...)
				t.Equal("DATABUS-LIMIT-005", "publications arrive", []string{"B x 1"}, called(did))
			}),
	}
}

// eventFanCases cover the guarantees and limits of forwarding publications to other tabs.
func eventFanCases() []conformance.Case {
	const law = "DATABUS-EVENT-002"
	return []conformance.Case{
		driver.Case("event/order", "publications of one owner arrive in their order", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, _ := remoteOwnerSetup(t)
			var want []string
			for i := range 30 {
				o.Server("x", fmt.Sprint(i))
				want = append(want, fmt.Sprintf("B x %d", i))
			}
			t.Equal(law, "at a subscriber", want, called(o.Drain()))
		}),
		driver.Case("event/once", "an EVENT that arrives is dispatched once and answered by nothing", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			o.Server("x", "1")
			frames := o.OnWire(b, `"EVENT"`)
			t.Equal("", "one EVENT is under way to B", 1, len(frames))
			did := o.Deliver(frames[0])
			t.Equal(law, "nothing but a call follows", "B: dispatch x 1 x", did)
			quiet(t, law, "the publication is not repeated later", o.Settle(), driver.DidDispatch)
		}),
		driver.Case("event/lost", "an EVENT that is lost is not sent again", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			o.Server("x", `"marker-of-the-data"`)
			for _, f := range o.OnWire(nil, `"EVENT"`) {
				o.Drop(f)
			}
			did := o.Settle()
			b.PageHide()
			did = append(did, o.Settle()...)
			b.PageShow()
			did = append(did, o.Settle()...)
			quiet(t, law, "nobody is called", did, driver.DidDispatch)
			quiet(t, law, "nothing is sent", posted(did, driver.IsEvent), driver.DidPost)
			t.Check(!strings.Contains(o.All.Of(driver.DidWrite).String(), "marker-of-the-data"), law, "it is stored nowhere", "no marker",
				"a write that contains the marker")
		}),
		driver.Case("event/suspended", "a tab that is hidden away when an EVENT arrives misses it", suitedef.Laws(law), nil, func(t *driver.T) {
			o, _, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.Subscribe("x")
			o.Drain()
			o.Server("x", "1")
			b.PageHide()
			did := append(o.Drain(), o.Server("x", "2")...)
			did = append(did, o.Drain()...)
			did = append(did, b.PageShow()...)
			did = append(did, o.Settle()...)
			t.Equal(law, "the running tab gets both publications, and the suspended tab gets none", []string{"C x 1", "C x 2"}, called(did))
			t.Equal(law, "after pageshow the tab gets new publications", []string{"B x 3", "C x 3"}, calledAnyOrder(append(o.Server("x", "3"), o.Drain()...)))
		}),
		driver.Case("event/late", "who subscribes later does not get what was before", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, _ := remoteOwnerSetup(t)
			o.Server("x", "1")
			o.Drain()
			c := o.Tab("C")
			did := append(c.Subscribe("x"), a.Subscribe("x")...)
			quiet(t, law, "nothing is replayed", append(did, o.Settle()...), driver.DidDispatch)
		}),
		driver.Case("event/gone", "an EVENT for a tab that stopped or crashed reaches nobody", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := remoteOwnerSetup(t)
			c := o.Tab("C")
			c.Subscribe("x")
			o.Drain()
			o.Server("x", "1")
			b.Stop()
			c.Crash()
			quiet(t, law, "nobody is called", o.Settle(), driver.DidDispatch)
			t.Equal("", "the owner lives", true, o.Snapshot().Tab(a).Active)
		}),
		driver.Case("event/two-owners", "events of two owners arrive in any order", suitedef.Laws(law), nil, func(t *driver.T) {
			o, a, b := twoTabs(t)
			a.Subscribe("x")
			o.Drain()
			b.Subscribe("y")
			o.Drain()
			c := o.Tab("C")
			c.Subscribe("x")
			c.Subscribe("y")
			o.Drain()
			o.Server("x", "1")
			o.Server("y", "2")
			frames := o.OnWire(c, `"EVENT"`)
			t.Equal("", "two owners have one EVENT each under way", 2, len(frames))
			did := append(o.Deliver(frames[1]), o.Deliver(frames[0])...)
			t.Equal(law, "each is dispatched when it arrives", []string{"C y 2", "C x 1"}, called(did))
		}),
	}
}
