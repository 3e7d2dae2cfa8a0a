package wire

import (
	"time"
)

// A server that takes turns among consumers gives some of this many messages to each.
const turns = 4

// TakenByDeparted returns how many messages of a queue miss its only consumer, after another one has left in that way and the target
// has had the close deadline to notice. ok is false if the experiment could not be made. It gives no verdict.
func (s *T) TakenByDeparted(leave func(*Conn)) (taken int, ok bool) {
	queue := s.Queue()
	departed, consumer, producer := s.TrySession("departed"), s.TrySession("consumer"), s.TrySession("producer")
	if departed == nil || consumer == nil || producer == nil {
		return 0, false
	}
	defer consumer.Close()
	defer producer.Close()
	subscribes := func(p *Conn) bool {
		return p.Ask(NewFrame("SUBSCRIBE", "id", p.Name, "destination", queue, "ack", "auto")).Frame != nil
	}
	if !subscribes(departed) {
		return 0, false
	}
	leave(departed)
	if !subscribes(consumer) {
		return 0, false
	}
	round := func(name string, within time.Duration) (missing int) {
		bodies := NumberedBodies(name, turns)
		producer.Deliver(queue, bodies...)
		deadline := time.Now().Add(within)
		for _, body := range bodies {
			if consumer.Await(HasBody(body), max(time.Millisecond, time.Until(deadline))).Frame == nil {
				missing++
			}
		}
		return missing
	}
	if round("early", s.Timing().Close) == 0 {
		return 0, true
	}
	taken = round("late", s.Patience())
	return taken, consumer.refusal() == "" && producer.refusal() == ""
}

// Disconnect leaves as the specification recommends.
func (p *Conn) Disconnect() {
	if p.T.Receipts("DISCONNECT") {
		p.Ask(NewFrame("DISCONNECT"))
	} else {
		p.Send(NewFrame("DISCONNECT"))
		p.Ends(p.T.Timing().Quiet)
	}
	p.Close()
}

// Abandon ends a consumer's connection, so that its unacknowledged messages may come again. That is a reset, unless the target is known
// to overlook one.
func (p *Conn) Abandon() {
	if p.T.Known.overlooksResets {
		p.Disconnect()
	} else {
		p.Reset()
	}
}

func (s *T) probeResets(_, _ *Conn) {
	if !s.Has(Queues) {
		return
	}
	taken, ok := s.TakenByDeparted((*Conn).Reset)
	if !ok || taken == 0 {
		return
	}
	if control, ok := s.TakenByDeparted((*Conn).Disconnect); ok && control == 0 {
		s.Known.overlooksResets = true
		s.Known.note("resets", "a consumer took %d of %d messages after its reset, so other cases leave by DISCONNECT", taken, turns)
	}
}
