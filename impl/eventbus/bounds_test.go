package eventbus_test

import (
	"context"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"
	"weak"

	"github.com/assay/assay/impl/eventbus"
)

// sized returns an event that has so many bytes while its id has one digit.
func sized(tb testing.TB, size int) eventbus.Input {
	tb.Helper()
	return eventbus.Input{Type: "e", Data: raw(tb, `"`+strings.Repeat("x", size-int(sizeOf1)-1)+`"`)}
}

func kept(b *eventbus.Bus) string {
	s := b.Snapshot()
	return fmt.Sprint(s.RingFirst, "..", s.RingLast)
}

func TestBoundsAreOptionsOfEveryDialect(t *testing.T) { // EVENTBUS-RING-008, EVENTBUS-RING-009, EVENTBUS-RING-010
	inBoth(t, func(t *testing.T, d eventbus.Dialect) {
		now := time.UnixMilli(stamp)
		unbounded := newBus(t, eventbus.Config{Dialect: d, MaxRingBytes: eventbus.Unlimited})
		bytes := newBus(t, eventbus.Config{Dialect: d, MaxRingBytes: 1 << 20})
		share := newBus(t, eventbus.Config{Dialect: d, MaxOversizedRingBytes: 1 << 20, Now: func() time.Time { return now }})
		for range 9 {
			for _, b := range []*eventbus.Bus{unbounded, bytes, share} {
				// A value, which the seed dialect would not measure by itself.
				b.Publish(eventbus.Input{Type: "e", Value: strings.Repeat("x", 500_000)})
			}
		}
		same(t, "without bounds", kept(unbounded), "1..9")
		same(t, "MaxRingBytes", kept(bytes), "8..9")
		same(t, "MaxOversizedRingBytes", kept(share), "8..9")
		now = now.Add(eventbus.DefaultOversizedRetention)
		same(t, "after the retention", kept(share), "0..0")
		same(t, "CanReplayFrom after the retention", share.CanReplayFrom(8), false)
	})
}

func TestARingIsBoundedInBytesByDefault(t *testing.T) {
	inBoth(t, func(t *testing.T, d eventbus.Dialect) {
		large := sized(t, 10<<20)
		for want, cfg := range map[string]eventbus.Config{
			"4..9": {Dialect: d},
			"1..9": {Dialect: d, MaxRingBytes: eventbus.Unlimited},
			"2..9": {Dialect: d, RingSize: 320_000},
		} {
			b := newBus(t, cfg)
			for range 9 {
				b.Publish(large)
			}
			same(t, fmt.Sprintf("%+v", cfg), kept(b), want)
		}
	})
}

func TestEventsBeyondTheByteBoundAreReleased(t *testing.T) {
	large := sized(t, 300_000)
	for name, store := range map[string]func(*eventbus.Bus, *eventbus.Subscription) *eventbus.Event{
		"published to a reader": func(b *eventbus.Bus, s *eventbus.Subscription) *eventbus.Event {
			e, _ := b.Publish(large)
			drain(t, s)
			return e
		},
		"retained past a stalled reader": func(b *eventbus.Bus, _ *eventbus.Subscription) *eventbus.Event {
			e, _ := b.Retain(large)
			return e
		},
	} {
		b := newBus(t, eventbus.Config{MaxRingBytes: 1 << 20})
		s := subscribe(t, b, eventbus.Options{})
		publish(t, b, 1)
		var events []weak.Pointer[eventbus.Event]
		for range 100 {
			events = append(events, weak.Make(store(b, s)))
		}
		same(t, name+": events in memory", countAlive(events), 3)
		runtime.KeepAlive(s)
	}
}

// Consumers read chunks without the lock, while publishers replace them and move the consumers past retained events.
func TestConsumersBesideABoundedRingGetEachEventOnce(t *testing.T) { // EVENTBUS-PUBLISH-009, EVENTBUS-CONCURRENCY-002
	const events = 3000
	b := newBus(t, eventbus.Config{Dialect: eventbus.Bounded, MaxRingBytes: 400_000, MaxQueuedBytes: 1 << 40})
	var consumers sync.WaitGroup
	for range 3 {
		s := subscribe(t, b, eventbus.Options{MaxQueued: 2 * events})
		consumers.Go(func() {
			want := int64(1)
			for e := range s.All(context.Background()) {
				if e.ID != want {
					t.Errorf("got event %d, want %d", e.ID, want)
					return
				}
				if want++; want%7 == 0 {
					want++
				}
			}
			same(t, "the id after the last", want, events+1)
		})
	}
	in := sized(t, 100_000)
	for id := 1; id <= events; id++ {
		if id%7 == 0 {
			b.Retain(in)
		} else {
			b.Publish(in)
		}
	}
	b.Close()
	consumers.Wait()
}

func TestTextFallbackKeepsTheRestOfAnEvent(t *testing.T) { // EVENTBUS-QUEUE-012
	app := func(html string) string {
		return `{"z":{"html":"h"},"update":{"rawOutput":{"html":"` + html + `","type":"mcp_app","fallbackText":"é"},"sessionUpdate":"tool_call"}}`
	}
	b := newBus(t, eventbus.Config{Dialect: eventbus.Bounded, MaxQueuedBytes: 1000})
	s := subscribe(t, b, eventbus.Options{})
	publish(t, b, 1)
	b.Publish(eventbus.Input{Type: "session_update", Data: raw(t, app(strings.Repeat(`\"`, 1000))), Originator: "c", Meta: map[string]any{"a": 1}})
	want := `{"id":2,"v":1,"type":"session_update","data":` + app("") + `,"originatorClientId":"c","_meta":{"serverTimestamp":1719000000000,"a":1}}`
	same(t, "queued bytes", b.Snapshot().Subscribers[0].LiveBytes, sizeOf1+int64(len(want)))
	s.TryNext()
	e, _ := s.TryNext()
	got, err := e.MarshalJSON()
	same(t, "the fallback", fmt.Sprint(string(got), " ", err), want+" <nil>")
}
