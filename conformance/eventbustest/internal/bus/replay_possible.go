package bus

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// busCanReplayCases compare the answer of canReplayFrom with what a resume then gets, so that a fault of the ring is not held against it.
func busCanReplayCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/bus/replay/can-replay-from-every-cursor",
			Title:    "every cursor of an empty ring, a full one, one beyond its budget and one beyond its bytes",
			Laws:     []string{lawCanReplay},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				s := sizeWith(b, `{"k":0}`)
				agreesWithResume(b, "a new bus", b.New(driver.BusSettings{}))
				agreesWithResume(b, "a ring of 3 after 5 events", filled(b, driver.BusSettings{RingSize: 3}, 5))
				agreesWithResume(b, "a budget of two events", filled(b, driver.BusSettings{ReplayBudgetBytes: 2 * s}, 4))
				agreesWithResume(b, "a budget below one event", filled(b, driver.BusSettings{ReplayBudgetBytes: 1}, 2))
				agreesWithResume(b, "a ring with the bytes of two events", filled(b, driver.BusSettings{MaxRingBytes: 2 * s}, 4))
			}),
		},
		{
			ID:       "eventbus/bus/replay/can-replay-after-expiry",
			Title:    "an oversized event has expired, and another event was published",
			Laws:     []string{lawCanReplay},
			Versions: driver.SinceBounded,
			Needs:    conformance.Needs{Options: []string{driver.Clock}},
			Run: driver.Run(func(b *driver.T) {
				data := fitting(b)
				bus := publishSizes(b.New(driver.BusSettings{OversizedBytes: 300}), data, 100, 300)
				b.Clock(driver.StartOfTime + eventbusmodel.DefaultOversizedRetention.Milliseconds())
				agreesWithResume(b, "after an expiry", publishSizes(bus, data, 100))
			}),
		},
		{
			ID:       "eventbus/bus/replay/can-replay-after-seeding",
			Title:    "seeded history has emptied the ring",
			Laws:     []string{lawCanReplay},
			Versions: driver.SinceBounded,
			Needs:    conformance.Needs{Options: []string{driver.Seeding}},
			Run: driver.Run(func(b *driver.T) {
				bus := filled(b, driver.BusSettings{}, 2)
				bus.Seed(`{"k":3}`)
				agreesWithResume(b, "an empty ring after seeding", bus)
				bus.Burst(2)
				agreesWithResume(b, "two events after seeding", bus)
			}),
		},
		{
			ID:       "eventbus/bus/replay/closed-bus-cannot-replay",
			Title:    "the cursor at the last id, before and after close",
			Laws:     []string{lawCanReplay},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				bus := filled(b, driver.BusSettings{}, 2)
				b.Equal(lawCanReplay, "an open bus can replay from its last id", true, bus.CanReplayFrom(2))
				bus.Close()
				b.Equal(lawCanReplay, "a closed bus cannot", false, bus.CanReplayFrom(2))
			}),
		},
	}
}

const lawCanReplay = "EVENTBUS-REPLAY-012"

// agreesWithResume tries every cursor up to one beyond the last id.
func agreesWithResume(b *driver.T, situation string, bus *driver.Bus) {
	for cursor := range bus.LastEventID() + 2 {
		can := bus.CanReplayFrom(cursor)
		got := bus.Subscribe(driver.ResumeAfter(cursor)).Drain()
		complete := len(got.Of(eventbusmodel.TypeResync)) == 0
		b.Check(can == complete, lawCanReplay, fmt.Sprintf("%s, cursor %d", situation, cursor),
			fmt.Sprintf("%t, since a resume gives %s", complete, got), fmt.Sprint(can))
	}
}
