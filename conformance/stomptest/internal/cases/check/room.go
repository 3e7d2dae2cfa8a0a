package check

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A broker that has reached a limit on memory, disk or queues still opens sessions, and rightly refuses valid frames. The messages and
// queues that fill it may be Assay's own. So a refusal counts only while the broker takes what it took in the probe.

type mayBeFullKey struct{}

// mayBeFull says that the target has answered valid frames with ERROR since it was last seen to have room.
func mayBeFull(ctx context.Context) *atomic.Bool {
	return casecontext.Shared[atomic.Bool](ctx, mayBeFullKey{})
}

// AliveWithRoom is the health check of a run. It is [Alive], and ends the run without blame if the target stays full.
func AliveWithRoom(ctx context.Context, t *conformance.T) {
	Alive(ctx, t)
	s := NewT(t)
	if !s.Has(traits.Delivery) || !s.MakesUpNames() || !mayBeFull(ctx).Swap(false) {
		return
	}
	refusal := refusalOfNewPlace(s, "1", 0)
	// Running cases may hold the room or the id, and a broker may confirm a subscription before its destination exists.
	for deadline := time.Now().Add(s.Timing().Close); refusal != "" && time.Now().Before(deadline) && ctx.Err() == nil; {
		s.Pause(s.Timing().Quiet)
		refusal = refusalOfNewPlace(s, s.Unique("s"), s.Timing().Quiet)
	}
	if refusal != "" && ctx.Err() == nil {
		const reason = "the broker now answers even a plain SUBSCRIBE or SEND to a new destination with %s. " +
			"If it is full, empty it or raise its limits, and run Assay again"
		casecontext.ServerOf(ctx).Abandon(fmt.Sprintf(reason, refusal), conformance.Symptom{})
	}
}

// refusalOfNewPlace subscribes to a new destination, and sends to it after a pause. It quotes the ERROR for that; empty if there is none.
func refusalOfNewPlace(s *T, id string, pause time.Duration) string {
	subscriber, sender, place := s.TrySession("subscriber"), s.TrySession("sender"), s.Place()
	if subscriber == nil || sender == nil {
		return ""
	}
	defer subscriber.Close()
	defer sender.Close()
	reply := subscriber.Ask(wire.NewFrame("SUBSCRIBE", "id", id, "destination", place))
	if reply.Frame != nil {
		s.Pause(pause)
		s.MayHold(place)
		reply = sender.Ask(wire.NewFrame("SEND", "destination", place).Carrying("room"))
	}
	if reply.Error == nil {
		return ""
	}
	return reply.Objection()
}
