package check

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// requireWorkingServer is for the end of a case. A verdict that may rest on events which have not come stands only if the server still
// sends events.
func (t *T) requireWorkingServer() {
	_, missed := t.Outage().Lasted()
	lacks := t.Verdict() == conformance.Unsupported && len(t.Streams) > 0 && t.Known.Sign != feed.AnyEvent && !t.HasJustWorked()
	if t.Known.Sign == feed.NoSign || t.Verdict().Deviation() || !missed && !lacks {
		return
	}
	for _, s := range t.Streams {
		s.Close()
	}
	t.Outage().Begin(time.Now())
	within := t.NextEventWait()
	if t.Known.Sign == feed.OwnEvent {
		within = max(within, t.PauseLeft()) // a repeat would meet the next pause of the feed
	}
	asked := time.Now()
	if c, seen := t.Another().Look(within); c != feed.Works && !t.MayBeALimit(c) {
		t.OutOfTime("the server sends no events any more, so the case has shown nothing: %s", seen)
	}
	t.sawPause = time.Since(asked) > 2*t.Timing().Quiet+t.Known.Delay+3*t.Known.Own.Interval
}
