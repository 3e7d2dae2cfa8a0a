package bus

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/eventbustest/internal/symptom"
	"github.com/assay/assay/model/eventbusmodel"
)

const lawFallback = "EVENTBUS-QUEUE-012"

// busFallbackCases are about the event that is made smaller for a subscriber at its byte cap.
func busFallbackCases() []conformance.Case {
	app, fallback := driver.App(strings.Repeat("h", 2000)), driver.App("")
	return []conformance.Case{
		{
			ID:       "eventbus/bus/queue/app-is-queued-without-html",
			Title:    "an app behind a queued event, beside a subscriber with an empty queue and a replay",
			Laws:     []string{lawFallback},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				for _, kind := range []string{"tool_call", "tool_call_update"} {
					whole, small := edited(app, "tool_call", kind), edited(fallback, "tool_call", kind)
					bus, slow := behindOneEvent(b, 1000)
					idle := bus.Subscribe()
					bus.PublishEv(whole)
					hasData(b, "the slow subscriber gets the text fallback", slow.Drain(), small.Data)
					hasData(b, "a subscriber with an empty queue gets the whole app", idle.Drain(), whole.Data)
					hasData(b, "the ring keeps the whole app", bus.Subscribe(driver.ResumeAfter(1)).Drain(), whole.Data)
				}
			}),
		},
		{
			ID:       "eventbus/bus/queue/fallback-at-the-byte-cap",
			Title:    "byte caps that just fit the whole app, the fallback, and neither",
			Laws:     []string{lawFallback},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				first := sizeWith(b, `{"k":0}`)
				wholeSize, smallSize := sizeOfEvent(b, app), sizeOfEvent(b, fallback)
				for _, c := range []struct {
					room int
					want driver.Event
				}{{wholeSize, app}, {wholeSize - 1, fallback}, {smallSize, fallback}} {
					bus, sub := behindOneEvent(b, first+c.room)
					bus.PublishEv(app)
					hasData(b, fmt.Sprintf("an app of %d bytes, or %d without HTML, with room for %d", wholeSize, smallSize, c.room), sub.Drain(), c.want.Data)
				}
				bus, sub := behindOneEvent(b, first+smallSize-1)
				bus.PublishEv(app)
				eviction := b.The(lawFallback, "a fallback that does not fit evicts", sub.Drain(), eventbusmodel.TypeEvicted)
				b.As(symptom.ByLaw()["EVENTBUS-EVICT-003"]).Numbers(lawFallback, "eventBytes is the size of the fallback", eviction, "eventBytes", smallSize)
			}),
		},
		{
			ID:       "eventbus/bus/queue/fallback-counts-with-its-own-size",
			Title:    "the room that is left behind a fallback is filled, and exceeded by one byte",
			Laws:     []string{lawFallback},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				data, used := fitting(b), sizeWith(b, `{"k":0}`)+sizeOfEvent(b, fallback)
				for over, want := range [][]int64{numbers(1, 3), numbers(1, 2)} {
					bus, sub := behindOneEvent(b, 1000)
					bus.PublishEv(app)
					bus.Publish(data(1000 - used + over))
					b.Equal(lawFallback, fmt.Sprintf("the events that are queued if the third exceeds the cap by %d bytes", over), want, sub.Drain().IDs())
				}
			}),
		},
		{
			ID:       "eventbus/bus/queue/only-an-app-has-a-fallback",
			Title:    "events that differ from an app in one member each evict",
			Laws:     []string{lawFallback},
			Versions: driver.SinceBounded,
			Run: driver.Run(func(b *driver.T) {
				bus, sub := behindOneEvent(b, 1000)
				bus.PublishEv(app)
				hasData(b, "an app has a fallback", sub.Drain(), fallback.Data)
				for _, c := range []struct {
					what  string
					event driver.Event
				}{
					{"another type", driver.Event{Data: app.Data}},
					{"another sessionUpdate", edited(app, "tool_call", "plan")},
					{"another type of output", edited(app, "mcp_app", "page")},
					{"an empty fallbackText", edited(app, `"fallbackText":"t"`, `"fallbackText":""`)},
					{"no fallbackText", edited(app, "fallbackText", "text")},
				} {
					bus, sub := behindOneEvent(b, 1000)
					bus.PublishEv(c.event)
					b.Equal(lawFallback, "an event with "+c.what+" is not queued beyond the cap", numbers(1, 1), sub.Drain().IDs())
				}
			}),
		},
	}
}

// behindOneEvent returns a bus with that byte cap, and a subscriber that has one small event queued.
func behindOneEvent(b *driver.T, byteCap int) (*driver.Bus, *driver.Sub) {
	bus := b.New(driver.BusSettings{MaxQueuedBytes: byteCap})
	sub := bus.Subscribe()
	bus.Burst(1)
	return bus, sub
}

func edited(e driver.Event, old, replacement string) driver.Event {
	e.Data = strings.Replace(e.Data, old, replacement, 1)
	return e
}

// hasData checks the data of event 2.
func hasData(b *driver.T, reason string, got driver.Items, want string) {
	for _, f := range got.Frames {
		if f.ID() == 2 {
			b.Same(lawFallback, reason, want, f.Data())
			return
		}
	}
	b.Check(false, lawFallback, reason, "event 2", got.String())
}
