package bus

import (
	"fmt"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// exits are the ways in which a subscription ends.
var exits = []string{"abort", "return", "evict", "close"}

// exit makes a subscription, with a cap of 2, take one of them; an exit that throws breaks EVENTBUS-ABORT-004.
func exit(b *driver.T, bus *driver.Bus, sub *driver.Sub, how string) {
	var thrown *adapter.TargetError
	switch how {
	case "abort", "return":
		thrown = b.Ask(how, driver.SubRequest{Sub: sub.ID}, nil)
	case "close":
		thrown = b.Ask("close", driver.BusRequest{Bus: bus.Name}, nil)
	case "evict":
		// Four events are too many for the cap even if a waiting consumer takes the first.
		thrown = b.Ask("burst", driver.BurstRequest{Bus: bus.Name, Count: 4, Event: new(driver.Event{Data: `{}`}.Carried())}, &driver.BurstReply{})
	}
	b.Check(thrown == nil, "EVENTBUS-ABORT-004", how+" raises no error", "none", fmt.Sprint(thrown))
}

// leave takes exits in turn and looks after each of them whether the slot was released once. Two others stay.
func leave(b *driver.T, waiting bool, hows ...string) {
	bus := b.New(driver.BusSettings{})
	bus.Subscribe()
	sub := bus.Subscribe(driver.MaxQueued(2))
	bus.Subscribe()
	if waiting {
		sub.Park()
	} else {
		bus.Burst(1)
	}
	others := 2
	for i, how := range hows {
		exit(b, bus, sub, how)
		if how == "close" {
			others = 0
		}
		b.Equal("EVENTBUS-ABORT-004", fmt.Sprintf("subscribers after %v", hows[:i+1]), others, bus.Subscribers())
	}
	b.Equal("EVENTBUS-ABORT-004", fmt.Sprintf("the subscription is over after %v", hows), driver.StateDone, sub.Drain().State)
	b.Equal("EVENTBUS-ABORT-004", fmt.Sprintf("being told so releases nothing more after %v", hows), others, bus.Subscribers())
}

// maxID returns the largest id among the items, 0 for none.
func maxID(got driver.Items) int64 {
	var id int64
	for _, f := range got.Frames {
		id = max(id, f.ID())
	}
	return id
}
