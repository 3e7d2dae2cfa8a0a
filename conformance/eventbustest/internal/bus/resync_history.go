package bus

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// busResyncHistoryCases are about the other reasons of dialect later: budget cuts and seeded history.
func busResyncHistoryCases() []conformance.Case {
	seeding := conformance.Needs{Options: []string{driver.Seeding}}
	return []conformance.Case{
		{
			ID:       "eventbus/bus/resync/budget-frame",
			Title:    "the whole replay_budget_exceeded frame, for cuts behind one and two frames",
			Laws:     []string{"EVENTBUS-RESYNC-011"},
			Versions: driver.SinceLater,
			Run: driver.Run(func(b *driver.T) {
				s := sizeWith(b, `{"k":0}`)
				for _, c := range []struct {
					fit, ring        int
					cursor           int64
					last, firstSkips int64
				}{
					{1, 8, 0, 1, 2}, {2, 8, 0, 2, 3}, {1, 8, 1, 2, 3}, {3, 8, 1, 4, 5}, {2, 3, 0, 4, 5}, {1, 3, 0, 3, 4}, {2, 3, 99, 4, 5},
				} {
					got := filled(b, driver.BusSettings{RingSize: c.ring, ReplayBudgetBytes: c.fit * s}, 5).Subscribe(driver.ResumeAfter(c.cursor)).Drain()
					var cut *driver.Frame
					for _, f := range got.Of("state_resync_required") {
						if f.DataText("reason") == "replay_budget_exceeded" {
							cut = f
						}
					}
					b.Exactly("EVENTBUS-RESYNC-011", fmt.Sprintf("room for %d, ring of %d, cursor %d", c.fit, c.ring, c.cursor), cut, resyncFrame("replay_budget_exceeded", c.last, c.firstSkips))
				}
			}),
		},
		{
			ID:       "eventbus/bus/resync/budget-frame-after-a-wrong-epoch",
			Title:    "the detail of a wrong token is not that of the cut behind it",
			Laws:     []string{"EVENTBUS-RESYNC-011"},
			Versions: driver.SinceLater,
			Run: driver.Run(func(b *driver.T) {
				got := filled(b, driver.BusSettings{ReplayBudgetBytes: 1}, 3).Subscribe(driver.ResumeAfter(2), driver.WithEpoch("x")).Drain()
				if cuts := got.Of("state_resync_required"); b.Equal("EVENTBUS-RESYNC-011", "a reset and a cut", "[epoch_reset replay_budget_exceeded]", reasons(got)) {
					b.Exactly("EVENTBUS-RESYNC-011", "the cut counts from what was replayed", cuts[1], resyncFrame("replay_budget_exceeded", 1, 2))
				}
			}),
		},
		{
			ID:       "eventbus/bus/resync/history-behind-the-cursor",
			Title:    "four seeded events and cursors below, at and above the last id",
			Laws:     []string{"EVENTBUS-RESYNC-012"},
			Versions: driver.SinceLater,
			Needs:    seeding,
			Run: driver.Run(func(b *driver.T) {
				for _, published := range []int{0, 2} {
					bus := filled(b, driver.BusSettings{}, published)
					bus.Seed(`1`, `2`, `3`, `4`)
					last := int64(published + 4)
					for cursor := range last {
						got := bus.Subscribe(driver.ResumeAfter(cursor)).Drain()
						b.Sees("EVENTBUS-RESYNC-012", fmt.Sprintf("the ring is empty and cursor %d is below %d", cursor, last), got, "seeded_replay_not_in_ring replay_complete parked")
						b.Exactly("EVENTBUS-RESYNC-012", "the earliest id to be had is the next one", got.First(), resyncFrame("seeded_replay_not_in_ring", cursor, last+1))
					}
					b.Sees("EVENTBUS-RESYNC-012", "the last id is up to date", bus.Subscribe(driver.ResumeAfter(last)).Drain(), "replay_complete parked")
					b.Sees("EVENTBUS-RESYNC-012", "what is beyond is a reset", bus.Subscribe(driver.ResumeAfter(last+1)).Drain(), "epoch_reset replay_complete parked")
				}
			}),
		},
		{
			ID:       "eventbus/bus/resync/history-and-a-live-event",
			Title:    "four seeded events, a live one, and cursors around them",
			Laws:     []string{"EVENTBUS-RESYNC-012"},
			Versions: driver.SinceLater,
			Needs:    seeding,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				bus.Seed(`1`, `2`, `3`, `4`)
				bus.PublishN(1)
				for cursor := range int64(4) {
					got := bus.Subscribe(driver.ResumeAfter(cursor)).Drain()
					b.Sees("EVENTBUS-RESYNC-012", "with an event in the ring a gap is a gap", got, "ring_evicted 5 replay_complete parked")
					b.Exactly("EVENTBUS-RESYNC-012", "up to the first live id", got.First(), resyncFrame("ring_evicted", cursor, 5))
				}
				b.Sees("EVENTBUS-RESYNC-012", "there is none behind the last seeded id", bus.Subscribe(driver.ResumeAfter(4)).Drain(), "5 replay_complete parked")
			}),
		},
		{
			ID:       "eventbus/bus/resync/history-leads-and-flows-on",
			Title:    "live events behind seeded_replay_not_in_ring",
			Laws:     []string{"EVENTBUS-RESYNC-003", "EVENTBUS-RESYNC-004"},
			Versions: driver.SinceLater,
			Needs:    seeding,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				bus.Seed(`1`, `2`)
				sub := bus.Subscribe(driver.ResumeAfter(0))
				bus.Burst(2)
				b.Sees("EVENTBUS-RESYNC-003", "the resync is the very first item", sub.Drain(), "seeded_replay_not_in_ring replay_complete 3 4 parked")
				bus.PublishN(1)
				b.Sees("EVENTBUS-RESYNC-004", "the subscription lives on", sub.Drain(), "5 parked")
			}),
		},
		{
			ID:       "eventbus/bus/resync/reset-on-an-empty-ring",
			Title:    "cursors from the future and wrong tokens behind seeded history",
			Laws:     []string{"EVENTBUS-RESYNC-006", "EVENTBUS-RESYNC-008"},
			Versions: driver.SinceLater,
			Needs:    seeding,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				bus.Seed(`1`, `2`, `3`)
				for _, cursor := range []int64{4, 5, farthest} {
					b.Exactly("EVENTBUS-RESYNC-006", "with an empty ring the earliest id is the next one", bus.Subscribe(driver.ResumeAfter(cursor)).Next(1).Only(), resyncFrame("epoch_reset", cursor, 4))
				}
				for _, cursor := range []int64{0, 3, 4} {
					b.Exactly("EVENTBUS-RESYNC-008", "a wrong token comes before the ring test", bus.Subscribe(driver.ResumeAfter(cursor), driver.WithEpoch("x")).Next(1).Only(), mismatchFrame(cursor, 4))
				}
			}),
		},
	}
}
