package liveness

import (
	"context"
	"sync/atomic"

	"github.com/assay/assay/conformance/result"
)

// A target may answer every request, and still have stopped giving what the cases need, as a feed that sends only keep-alives. That is no
// death, for which the running case would be blamed: the feed may only be quiet. Its health check passes, and says what is to follow.

// outage is what health checks have said of such a target. It needs no lock, since a check runs under that of the monitor.
type outage struct {
	again atomic.Bool
	final atomic.Pointer[Defect]
}

// AskAgain has the running health check repeated, so that no case begins yet. If the target turns out to hang, a restart lets the run
// go on.
func (m *Monitor) AskAgain() {
	m.outage.again.Store(true)
	if m.Restart != nil {
		m.Doubt()
	}
}

// Abandon ends the run for a reason, and blames no case. With a symptom, the target also gets a defect.
func (m *Monitor) Abandon(reason string, symptom result.Symptom) {
	m.outage.final.CompareAndSwap(nil, &Defect{Name: "outage", Symptom: symptom, Seen: reason, Expected: "the target goes on working"})
}

// waitsOn reports whether the latest health check has to be repeated.
func (m *Monitor) waitsOn(ctx context.Context) bool {
	return m.outage.again.Swap(false) && ctx.Err() == nil && m.outage.final.Load() == nil
}

func (o *outage) reason() string {
	if d := o.final.Load(); d != nil {
		return d.Seen
	}
	return ""
}

func (o *outage) defects() []Defect {
	if d := o.final.Load(); d != nil && d.Symptom.Headline != "" {
		return []Defect{*d}
	}
	return nil
}
