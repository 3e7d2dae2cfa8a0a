package bus

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// busCloseClientCases are about ending the subscriptions of one client.
func busCloseClientCases() []conformance.Case {
	const law = "EVENTBUS-ABORT-007"
	return []conformance.Case{
		{
			ID:       "eventbus/bus/abort/client-is-closed",
			Title:    "two subscriptions of a client, beside one of another client and one of none",
			Laws:     []string{law},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				buffering, other, anonymous := bus.Subscribe(driver.OfClient("a")), bus.Subscribe(driver.OfClient("ab")), bus.Subscribe()
				bus.Burst(2)
				waiting := bus.Subscribe(driver.OfClient("a"))
				waiting.Park()
				b.Equal(law, "both are counted", 2, bus.CloseClient("a"))
				b.Equal(law, "their slots are free at once", 2, bus.Subscribers())
				b.Equal(law, "a pending read ends", driver.StateDone, waiting.Poll())
				bus.Burst(1)
				b.Equal(law, "what was buffered is dropped", driver.StateDone, buffering.Drain())
				b.Equal(law, "another client goes on", numbers(1, 3), other.Drain().IDs())
				b.Equal(law, "a subscription without a client goes on", numbers(1, 3), anonymous.Drain().IDs())
			}),
		},
		{
			ID:       "eventbus/bus/abort/closed-client-comes-back",
			Title:    "a client is closed twice, subscribes again, and is closed after it has left",
			Laws:     []string{law},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				bus := b.New(driver.BusSettings{})
				bus.Subscribe(driver.OfClient("a"))
				b.Equal(law, "an unknown client has no subscription", 0, bus.CloseClient("b"))
				b.Equal(law, "the client has one", 1, bus.CloseClient("a"))
				b.Equal(law, "it is not counted twice", 0, bus.CloseClient("a"))
				again := bus.Subscribe(driver.OfClient("a"))
				bus.Burst(1)
				b.Equal(law, "a new subscription of the client is served", numbers(1, 1), again.Drain().IDs())
				again.Abort()
				b.Equal(law, "one that has left is not counted", 0, bus.CloseClient("a"))
			}),
		},
	}
}
