package property

import (
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
)

type tiesQueuesKey struct{}

// mayTieQueues reports whether a queue of a session may end with the connection that has made it. Few sessions need the answer, so the
// first of them makes the experiment. One that decides nothing excuses the target for that session alone.
func (x *search) mayTieQueues(steps []step) bool {
	if !slices.ContainsFunc(steps, isTransient) {
		return false
	}
	known := casecontext.Shared[atomic.Pointer[bool]](x.t.Context(), tiesQueuesKey{})
	if ties := known.Load(); ties != nil {
		return *ties
	}
	var ties, decided bool
	x.t.Try(check.Run(func(s *check.T) { ties, decided = tiesQueues(s) }))
	if decided {
		known.Store(&ties)
	}
	return ties || !decided
}

// isTransient reports whether a step sends a message with persistent:false.
func isTransient(st guide.Step) bool {
	return st.Sends("SEND") && session.LiteralOf(st.Frame.Value("persistent")) == "false"
}

// tiesQueues finds out, by an experiment of its own, whether a SEND with persistent:false makes a queue that belongs to the sender's
// connection, as on RabbitMQ. Such a queue ends with that connection, and until then the target refuses other connections. The refusal
// tells it from a target that merely loses such messages.
func tiesQueues(s *check.T) (ties, decided bool) {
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
