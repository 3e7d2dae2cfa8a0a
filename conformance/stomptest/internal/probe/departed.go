package probe

import (
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A server that takes turns among consumers gives some of this many messages to each.
const turns = 4

// TakenByDeparted returns how many messages of a queue miss its only consumer, after another one has left in that way and the target
// has had the close deadline to notice. ok is false if the experiment could not be made. It gives no verdict.
func TakenByDeparted(s *wire.Client, leave func(*wire.Conn)) (taken int, ok bool) {
	queue := s.Queue()
	departed, consumer, producer := s.TrySession("departed"), s.TrySession("consumer"), s.TrySession("producer")
	if departed == nil || consumer == nil || producer == nil {
		return 0, false
	}
	defer consumer.Close()
	defer producer.Close()
	subscribes := func(p *wire.Conn) bool {
		return p.Ask(wire.NewFrame("SUBSCRIBE", "id", p.Name, "destination", queue, "ack", "auto")).Frame != nil
	}
	if !subscribes(departed) {
		return 0, false
	}
	leave(departed)
	if !subscribes(consumer) {
		return 0, false
	}
	round := func(name string, within time.Duration, gets func(wire.Match, time.Duration) *wire.Frame) (missing int) {
		bodies := wire.NumberedBodies(name, turns)
		producer.Deliver(queue, bodies...)
		deadline := time.Now().Add(within)
		for _, body := range bodies {
			if gets(wire.HasBody(body), max(time.Millisecond, time.Until(deadline))) == nil {
				missing++
			}
		}
		return missing
	}
	// These may rightly go to the consumer that has left, so that none of them is an answer that is owed.
	if round("early", s.Timing().Close, consumer.Watch) == 0 {
		return 0, true
	}
	taken = round("late", s.Patience(), func(m wire.Match, within time.Duration) *wire.Frame { return consumer.Await(m, within).Frame })
	return taken, consumer.Refusal() == "" && producer.Refusal() == ""
}

func probeResets(s *wire.Client, _, _ *wire.Conn) {
	if !s.Has(traits.Queues) {
		return
	}
	taken, ok := TakenByDeparted(s, (*wire.Conn).Reset)
	if !ok || taken == 0 {
		return
	}
	if control, ok := TakenByDeparted(s, (*wire.Conn).Disconnect); ok && control == 0 {
		s.Known.OverlooksResets = true
		s.Known.Note("resets", "a consumer took %d of %d messages after its reset, so other cases leave by DISCONNECT", taken, turns)
	}
}
