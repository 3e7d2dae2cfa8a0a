package bus

import (
	"errors"
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/model/eventbusmodel"
)

// The laws of the ring's bounds on bytes and age.
const (
	lawRingBytes = "EVENTBUS-RING-008"
	lawShare     = "EVENTBUS-RING-009"
	lawExpiry    = "EVENTBUS-RING-010"
	lawBounds    = "EVENTBUS-RING-011"
)

// busRingBoundCases are about the bounds on the bytes and the age of the ring.
func busRingBoundCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "eventbus/bus/ring/bytes-at-their-bound",
			Title:    "events of several sizes under byte bounds at, below and far below their sum",
			Laws:     []string{lawRingBytes},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				data := fitting(b)
				for _, c := range []struct {
					sizes  []int
					bound  int
					oldest int64
				}{
					{[]int{200, 200, 200}, 600, 1},
					{[]int{200, 200, 200}, 599, 2},
					{[]int{200, 200, 200}, 1, 3},
					{[]int{100, 100, 100, 100, 450}, 650, 3},
					{[]int{100, 900}, 500, 2},
					{[]int{900, 100}, 500, 2},
				} {
					bus := publishSizes(b.New(driver.BusSettings{MaxRingBytes: c.bound}), data, c.sizes...)
					startsAt(b, lawRingBytes, fmt.Sprintf("sizes %d under a bound of %d bytes", c.sizes, c.bound), bus, c.oldest)
				}
			}),
		},
		{
			ID:       "eventbus/bus/ring/default-bytes-are-8-mib",
			Title:    "8 MiB of events that are not oversized, and one byte more",
			Laws:     []string{lawRingBytes},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				const quarter = eventbusmodel.DefaultMaxRingBytes / 4
				data := fitting(b)
				for over, oldest := range []int64{1, 2} {
					bus := b.New(driver.BusSettings{OversizedBytes: eventbusmodel.LargestRingBytes})
					bus.Publish(data(200 + over))
					bus.Publish(data(200))
					bus.BurstEv(3, driver.Event{Data: data(quarter)})
					bus.BurstEv(1, driver.Event{Data: data(quarter - 400)})
					startsAt(b, lawRingBytes, fmt.Sprintf("events of 8 MiB and %d bytes in all", over), bus, oldest)
				}
			}),
		},
		{
			ID:       "eventbus/bus/ring/oversized-share",
			Title:    "small and oversized events at the threshold and at the share",
			Laws:     []string{lawShare},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				data := fitting(b)
				for _, c := range []struct {
					what   string
					sizes  []int
					oldest int64
				}{
					{"events below the threshold do not count", []int{299, 299, 299, 299}, 1},
					{"the share itself is kept", []int{100, 300, 100, 300}, 1},
					{"one byte more drops the oldest oversized event and what is older", []int{100, 300, 100, 301}, 3},
					{"events at the threshold count", []int{100, 300, 100, 300, 300}, 3},
					{"several go for one", []int{300, 300, 100, 600}, 3},
					{"the newest event stays, with the small ones before it", []int{100, 601}, 1},
					{"it stays only until the next event", []int{100, 601, 100}, 3},
				} {
					bus := publishSizes(b.New(driver.BusSettings{OversizedBytes: 300, MaxOversizedBytes: 600}), data, c.sizes...)
					startsAt(b, lawShare, fmt.Sprintf("%s: sizes %d, oversized from 300 bytes, a share of 600", c.what, c.sizes), bus, c.oldest)
				}
			}),
		},
		{
			ID:       "eventbus/bus/ring/default-oversized-share",
			Title:    "events of 256 KiB and one byte less, and 2 MiB of oversized events and one byte more",
			Laws:     []string{lawShare},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				const threshold, share = eventbusmodel.DefaultOversizedBytes, eventbusmodel.DefaultMaxOversizedBytes
				data := fitting(b)
				for _, c := range []struct {
					settings driver.BusSettings
					sizes    []int
					oldest   int64
				}{
					{driver.BusSettings{MaxOversizedBytes: 1}, []int{threshold - 1, 100}, 1},
					{driver.BusSettings{MaxOversizedBytes: 1}, []int{threshold, 100}, 2},
					{driver.BusSettings{OversizedBytes: 200}, []int{200, 200, share - 400}, 1},
					{driver.BusSettings{OversizedBytes: 200}, []int{201, 200, share - 400}, 2},
				} {
					startsAt(b, lawShare, fmt.Sprintf("sizes %d", c.sizes), publishSizes(b.New(c.settings), data, c.sizes...), c.oldest)
				}
			}),
		},
		{
			ID:       "eventbus/bus/ring/oversized-events-expire",
			Title:    "two oversized events among small ones, just before and at the end of their time",
			Laws:     []string{lawExpiry},
			Versions: driver.SinceBounded,
			Needs:    conformance.Needs{Options: []string{driver.Clock}},
			Run: driver.Run(func(b *driver.T) {
				data := fitting(b)
				for _, c := range []struct{ given, retention int64 }{{0, eventbusmodel.DefaultOversizedRetention.Milliseconds()}, {90_000, 90_000}} {
					b.Clock(driver.StartOfTime)
					bus := publishSizes(b.New(driver.BusSettings{OversizedBytes: 300, OversizedRetentionMs: int(c.given)}), data, 100, 300, 100)
					b.Clock(driver.StartOfTime + 1000)
					publishSizes(bus, data, 300, 100)
					for _, at := range []struct{ ms, oldest int64 }{{-1, 1}, {0, 3}, {999, 3}, {1000, 5}, {100 * c.retention, 5}} {
						b.Clock(driver.StartOfTime + c.retention + at.ms)
						what := fmt.Sprintf("events 2 and 4 are oversized, were stored at 0 and 1000 ms and expire after %d ms; at %d ms", c.retention, c.retention+at.ms)
						startsAt(b, lawExpiry, what, bus, at.oldest)
					}
				}
			}),
		},
		{
			ID:       "eventbus/bus/ring/expiry-empties-the-ring",
			Title:    "the newest event expires too, and a resume is told so",
			Laws:     []string{lawExpiry, "EVENTBUS-RESYNC-012"},
			Versions: driver.SinceBounded,
			Needs:    conformance.Needs{Options: []string{driver.Clock}},
			Run: driver.Run(func(b *driver.T) {
				bus := publishSizes(b.New(driver.BusSettings{OversizedBytes: 300}), fitting(b), 100, 300)
				reader := bus.Subscribe(driver.ResumeAfter(0))
				b.Clock(driver.StartOfTime + eventbusmodel.DefaultOversizedRetention.Milliseconds())
				if !startsAt(b, lawExpiry, "the newest event has expired", bus, 3) {
					return
				}
				b.Sees("EVENTBUS-RESYNC-012", "an empty ring is announced", bus.Subscribe(driver.ResumeAfter(1)).Drain(), "seeded_replay_not_in_ring replay_complete parked")
				b.As(symptom.DropsEarly()).Equal(lawExpiry, "what a subscriber has buffered does not expire", numbers(1, 2), reader.Drain().IDs())
			}),
		},
		{
			ID:       "eventbus/bus/ring/age-is-by-the-clock-of-the-bus",
			Title:    "an oversized event whose publisher stamps it an hour early or late",
			Laws:     []string{lawExpiry},
			Versions: driver.SinceBounded,
			Needs:    conformance.Needs{Options: []string{driver.Clock}},
			Run: driver.Run(func(b *driver.T) {
				const hour = 3_600_000
				retention, data := eventbusmodel.DefaultOversizedRetention.Milliseconds(), fitting(b)
				for _, stamp := range []int64{driver.StartOfTime - hour, driver.StartOfTime + hour} {
					b.Clock(driver.StartOfTime)
					bus := b.New(driver.BusSettings{OversizedBytes: 300})
					bus.PublishEv(driver.Event{Data: data(300), Meta: fmt.Sprintf(`{"serverTimestamp":%d}`, stamp)})
					bus.Publish(data(100))
					startsAt(b, lawExpiry, "an oversized event with a timestamp of its publisher was just stored", bus, 1)
					b.Clock(driver.StartOfTime + retention)
					startsAt(b, lawExpiry, "an oversized event with a timestamp of its publisher was stored 60 s ago", bus, 2)
				}
			}),
		},
		{
			ID:       "eventbus/bus/ring/retention-of-zero-is-for-ever",
			Title:    "an oversized event after a day, beside a bus in which it expires",
			Laws:     []string{lawExpiry},
			Versions: driver.SinceBounded,
			Needs:    conformance.Needs{Options: []string{driver.Clock}},
			Run: driver.Run(func(b *driver.T) {
				data := fitting(b)
				expiring := publishSizes(b.New(driver.BusSettings{OversizedBytes: 300}), data, 300, 100)
				keeping := publishSizes(b.New(driver.BusSettings{OversizedBytes: 300, Raw: map[string]string{"oversizedFrameRetentionMs": "0"}}), data, 300, 100)
				b.Clock(driver.StartOfTime + 86_400_000)
				startsAt(b, lawExpiry, "a day later, with the default retention", expiring, 2)
				startsAt(b, lawExpiry, "a day later, with a retention of 0", keeping, 1)
			}),
		},
		{
			ID:       "eventbus/bus/ring/bounds-out-of-range",
			Title:    "each bound at and beyond the ends of its range",
			Laws:     []string{lawBounds},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				for _, c := range []struct {
					name           string
					valid, invalid []string
				}{
					{"maxRingBytes", []string{"1", "268435456"}, []string{"-1", "0", "1.5", "268435457"}},
					{"oversizedFrameThresholdBytes", []string{"1", "9007199254740991"}, []string{"-1", "0", "1.5", "9007199254740992"}},
					{"maxOversizedRingBytes", []string{"1", "9007199254740991"}, []string{"-1", "0", "1.5", "9007199254740992"}},
					{"oversizedFrameRetentionMs", []string{"0", "1"}, []string{"-1", "1.5", "9007199254740992"}},
				} {
					for _, value := range c.valid {
						constructs(b, c.name, value, "a bus")
					}
					for _, value := range c.invalid {
						constructs(b, c.name, value, "TypeError")
					}
				}
			}),
		},
	}
}

// constructs checks what comes of one setting, unless the target's language cannot pass its value.
func constructs(b *driver.T, name, value, want string) {
	_, err := b.TryNew(driver.BusSettings{Raw: map[string]string{name: value}})
	if _, unsupported := errors.AsType[*adapter.UnsupportedError](err); unsupported {
		return
	}
	seen := "a bus"
	if thrown, ok := errors.AsType[*adapter.TargetError](err); ok {
		seen = thrown.Name
	}
	b.Equal(lawBounds, name+" "+value, want, seen)
}

// publishSizes publishes an event of each size, and returns the bus.
func publishSizes(bus *driver.Bus, data func(octets int) string, sizes ...int) *driver.Bus {
	for _, size := range sizes {
		bus.BurstEv(1, driver.Event{Data: data(size)})
	}
	return bus
}

// startsAt breaks law unless the oldest event that a resume gets has that id. The id after the last stands for an empty ring.
func startsAt(b *driver.T, law, situation string, bus *driver.Bus, want int64) bool {
	sub := bus.Subscribe(driver.ResumeAfter(0))
	defer sub.Abort()
	oldest := bus.LastEventID() + 1
	// A resync frame may come first. The rest of the ring, which may be large, is not read.
	if ids := sub.Next(2).IDs(); len(ids) > 0 {
		oldest = ids[0]
	}
	if oldest > want {
		b = b.As(symptom.DropsEarly())
	}
	return b.Equal(law, situation+": the oldest event that is replayed", want, oldest)
}
