package bus

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
)

// busRetainCases are about events that are stored and not delivered.
func busRetainCases() []conformance.Case {
	const law = "EVENTBUS-PUBLISH-009"
	small := driver.Event{Data: `{"k":0}`}
	return []conformance.Case{
		{
			ID:       "eventbus/bus/publish/retain-is-replayed-only",
			Title:    "a retained event between published ones, for a waiting, a buffering and a resuming subscriber",
			Laws:     []string{law},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				buffering := bus.Subscribe()
				bus.Burst(1)
				waiting := bus.Subscribe()
				waiting.Park()
				retained := bus.Retain(small)
				b.Equal(law, "retain returns the event, with the next id", 2, idOf(retained))
				b.Equal(law, "a waiting subscriber goes on waiting", driver.StateParked, waiting.Poll())
				bus.Burst(1)
				b.Equal(law, "a buffering subscriber gets the published events", []int64{1, 3}, buffering.Drain().IDs())
				b.Equal(law, "a waiting subscriber gets the next published event", []int64{3}, waiting.Drain().IDs())
				replay := bus.Subscribe(driver.ResumeAfter(0)).Drain()
				if b.Equal(law, "a resume gets all", numbers(1, 3), replay.IDs()) && retained != nil {
					b.Exactly(law, "what is replayed is what retain returned", replay.Frames[1], string(retained.Raw))
				}
			}),
		},
		{
			ID:       "eventbus/bus/publish/retain-fills-no-queue",
			Title:    "retained events beyond both caps of a subscriber that does not read",
			Laws:     []string{law},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				data := fitting(b)
				bus := b.New(driver.BusSettings{MaxQueuedBytes: 1000})
				sub := bus.Subscribe(driver.MaxQueued(16))
				bus.Burst(1)
				for range 20 {
					bus.Retain(driver.Event{Data: data(400)})
				}
				bus.Burst(1)
				b.Equal(law, "there is no warning and no eviction", "1 22 parked", sub.Drain())
			}),
		},
		{
			ID:       "eventbus/bus/publish/retain-refuses-as-publish-does",
			Title:    "retain of an unserialisable event, and on a closed bus",
			Laws:     []string{law},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				b.Equal(law, "a plain event takes the first id", 1, idOf(bus.Retain(small)))
				refusal := b.As(symptom.ByLaw()["EVENTBUS-PUBLISH-008"])
				refusal.Equal(law, "an unserialisable event takes no id", 0, idOf(bus.Retain(driver.Event{Special: driver.Circular})))
				refusal.Equal(law, "lastEventId stays after an unserialisable event", 1, bus.LastEventID())
				bus.Close()
				b.As(symptom.ByLaw()["EVENTBUS-PUBLISH-002"]).Equal(law, "a closed bus retains nothing", 0, idOf(bus.Retain(small)))
			}),
		},
	}
}
