package bus

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// unencodable are the payloads that have no JSON text.
func unencodable() []string { return []string{driver.Circular, driver.BigInt, driver.ThrowingToJSON} }

// busPublishThrowCases are about publish being total.
func busPublishThrowCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/bus/publish/never-throws",
			Title:    "good and bad payloads to subscribers in every state",
			Laws:     []string{"EVENTBUS-PUBLISH-003"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				states := map[string]func(bus *driver.Bus){
					"nobody there":      func(*driver.Bus) {},
					"one waiting":       func(bus *driver.Bus) { bus.Subscribe().Park() },
					"one lagging":       func(bus *driver.Bus) { bus.Subscribe() },
					"one full":          func(bus *driver.Bus) { bus.Subscribe(driver.MaxQueued(1)); bus.Burst(1) },
					"one evicted":       func(bus *driver.Bus) { bus.Subscribe(driver.MaxQueued(1)); bus.Burst(2) },
					"one aborted":       func(bus *driver.Bus) { bus.Subscribe().Abort() },
					"one that returned": func(bus *driver.Bus) { s := bus.Subscribe(); s.Park(); s.Return() },
					"one still born":    func(bus *driver.Bus) { bus.Subscribe(driver.Aborted()) },
					"one resuming":      func(bus *driver.Bus) { bus.Burst(3); bus.Subscribe(driver.ResumeAfter(1)) },
					"a closed bus":      func(bus *driver.Bus) { bus.Subscribe().Park(); bus.Close() },
				}
				for state, reach := range states {
					for _, special := range append(unencodable(), "", driver.Undefined) {
						bus := b.New(driver.BusSettings{})
						reach(bus)
						for range 2 {
							publishes(b, bus, driver.Event{Special: special}, state)
						}
						publishes(b, bus, driver.Event{Data: `{}`}, state+", after it")
					}
				}
			}),
		},
		{
			ID:       "eventbus/bus/publish/throws-at-no-octet-cap",
			Title:    "payloads that have no size, to queues whose octets are used up",
			Laws:     []string{"EVENTBUS-PUBLISH-003"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				for _, special := range unencodable() {
					bus := b.New(driver.BusSettings{MaxQueuedBytes: 1, RingSize: 1})
					bus.Subscribe()
					publishes(b, bus, driver.Event{Data: `{}`}, "the first is admitted")
					publishes(b, bus, driver.Event{Special: special}, "a backlog at its cap")
					publishes(b, bus, driver.Event{Data: `{}`}, "a backlog over its cap")
					publishes(b, bus, driver.Event{Special: special}, "nobody left")
					bus.Subscribe(driver.ResumeAfter(0))
				}
			}),
		},
		{
			ID:       "eventbus/bus/publish/throws-for-no-diagnostic",
			Title:    "diagnostic callbacks that throw, at a warning and at an eviction",
			Laws:     []string{"EVENTBUS-PUBLISH-003"},
			Versions: driver.SinceLater,
			Needs:    conformance.Needs{Options: []string{driver.Callbacks}},
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				sub, other := bus.Subscribe(driver.MaxQueued(1), driver.Diagnose("throw")), bus.Subscribe()
				for n := 1; n <= 3; n++ {
					publishes(b, bus, driver.Event{Data: `{}`}, "a callback that throws")
					b.Equal("EVENTBUS-PUBLISH-003", "the publish is not undone", n, bus.LastEventID())
				}
				b.Sees("EVENTBUS-PUBLISH-003", "nor the warning and the eviction", sub.Drain(), "1 slow_client_warning client_evicted done")
				b.Sees("EVENTBUS-PUBLISH-003", "others get all events", other.Drain(), "1..3 parked")
			}),
		},
		{
			ID:       "eventbus/bus/publish/throws-in-no-random-run",
			Title:    "two hundred random operations",
			Laws:     []string{"EVENTBUS-PUBLISH-003"},
			Versions: driver.AllDialects,
			Run: driver.Run(func(b *driver.T) {
				rand := b.Rand()
				bus := b.New(driver.BusSettings{RingSize: 1 + rand.IntN(6), MaxQueuedBytes: 1 + rand.IntN(900)})
				var subs []*driver.Sub
				bad := append(unencodable(), driver.Undefined, driver.CountingData, driver.NaNTimestamp, driver.InfiniteTimestamp)
				for range 200 {
					switch n := rand.IntN(10); {
					case len(subs) < 2 || n == 0 && bus.Subscribers() < 64:
						subs = append(subs, bus.Subscribe([]driver.SubOption{driver.ResumeAfter(rand.Int64N(20)), driver.MaxQueued(1 + rand.IntN(4))}[rand.IntN(2)]))
					case n == 1:
						subs[rand.IntN(len(subs))].Abort()
					case n == 2:
						subs[rand.IntN(len(subs))].Return()
					case n == 3:
						subs[rand.IntN(len(subs))].Drain()
					case n < 7:
						publishes(b, bus, driver.Event{Data: randomJSON(b, 2), Type: []string{"", "a", "client_evicted"}[rand.IntN(3)]}, "at random")
					default:
						publishes(b, bus, driver.Event{Special: bad[rand.IntN(len(bad))]}, "at random")
					}
				}
			}),
		},
	}
}

// publishes breaks EVENTBUS-PUBLISH-003 if publish throws.
func publishes(b *driver.T, bus *driver.Bus, e driver.Event, when string) {
	_, thrown := bus.TryPublish(e)
	b.Check(thrown == nil, "EVENTBUS-PUBLISH-003", fmt.Sprintf("publish never throws: %s %s", e.Special, when), "nothing thrown", fmt.Sprint(thrown))
}
