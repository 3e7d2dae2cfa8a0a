package guide

import (
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// IsTransient reports whether a step sends a message with persistent:false.
func IsTransient(st Step) bool {
	return st.Sends("SEND") && session.LiteralOf(st.Frame.Value("persistent")) == "false"
}

// TiesQueues finds out, by an experiment of its own, whether a SEND with persistent:false makes a queue that belongs to the sender's
// connection, as on RabbitMQ. Such a queue ends with that connection, and until then the target refuses other connections. The refusal
// tells it from a target that merely loses such messages.
func TiesQueues(s *check.T) (ties, decided bool) {
	if !s.Has(traits.Queues) {
		return false, true
	}
	queue, sender, other := s.Queue(), s.TrySession("sender"), s.TrySession("other")
	if sender == nil || other == nil {
		return false, false
	}
	sent := sender.Ask(wire.NewFrame("SEND", "destination", queue, "persistent", "false").Carrying("transient"))
	if sent.Frame == nil {
		return false, sent.Error != nil
	}
	subscribed := other.Ask(wire.NewFrame("SUBSCRIBE", "id", "other", "destination", queue, "ack", "auto"))
	if subscribed.Frame == nil {
		return true, subscribed.Error != nil
	}
	other.Watch(wire.HasBody("transient"), s.Timing().Quiet) // so that the queue is left empty
	return false, true
}
