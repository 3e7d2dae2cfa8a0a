package server

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// warnTries bounds the search for a warning.
const warnTries = 12

func serverWarnCases() []conformance.Case {
	return []conformance.Case{
		laggard("eventbus/server/warn/before-an-eviction", "a reader is warned before it is evicted for its frames", driver.AllDialects, []string{"EVENTBUS-WARN-001"}, func(w *wire.T) {
			o := overrun(w)
			o.mustEvict()
			w.Check(len(o.warnings()) > 0, "EVENTBUS-WARN-001", "a queue that fills up passes the warning line first", "slow_client_warning", o.seen())
			for _, e := range o.warnings() {
				n, _ := e.Number("queueSize")
				bytes, _ := e.Number("queuedBytes")
				w.Check(n >= 0.75*smallQueue || bytes >= 0.75*(2<<20), "EVENTBUS-WARN-001", "a warning comes at three quarters of a cap", "queueSize of at least 12", e.String())
			}
		}),
		laggard("eventbus/server/warn/behind-its-trigger", "a warning stands right behind the event that caused it", driver.AllDialects, []string{"EVENTBUS-WARN-007", "EVENTBUS-WARN-008"}, func(w *wire.T) {
			o := warned(w)
			var before *wire.Event
			for _, e := range o.reader.Events {
				if e.Kind() == "slow_client_warning" && before != nil {
					equals(w, "EVENTBUS-WARN-007", "the warning follows the event that it names", e, "lastEventId", before.ID())
					equals(w, "EVENTBUS-WARN-008", "maxQueued is the cap of this reader", e, "maxQueued", smallQueue)
				}
				if !e.Synthetic() {
					before = e
				}
			}
		}),
		laggard("eventbus/server/warn/base-members", "a warning says no more than the seed lets it say", driver.SeedOnly, []string{"EVENTBUS-WARN-008"}, func(w *wire.T) {
			for _, e := range warned(w).warnings() {
				exactly(w, "EVENTBUS-WARN-008", "data holds queueSize, maxQueued and lastEventId", e, "lastEventId maxQueued queueSize")
			}
		}),
		laggard("eventbus/server/warn/members", "a warning tells frames and bytes, and which of them it is about", driver.SinceLater, []string{"EVENTBUS-WARN-009"}, func(w *wire.T) {
			for _, e := range warned(w).warnings() {
				exactly(w, "EVENTBUS-WARN-009", "data has six members", e, "lastEventId maxQueued maxQueuedBytes queueSize queuedBytes threshold")
				w.Check(strings.Contains(" frames bytes frames_and_bytes ", " "+e.Text("threshold")+" "), "EVENTBUS-WARN-009", "threshold names the dimension", "frames, bytes or frames_and_bytes", e.Text("threshold"))
			}
		}),
		laggard("eventbus/server/warn/is-private", "a reader that keeps up gets no warning of another one's", driver.AllDialects, []string{"EVENTBUS-WARN-010", "EVENTBUS-ID-004"}, func(w *wire.T) {
			o := warned(w)
			for _, e := range o.warnings() {
				w.Check(e.Synthetic() && len(e.IDLines) == 0, "EVENTBUS-ID-004", "a warning has no id", "no id", e.Lines[0])
			}
			for _, e := range o.healthy.All(wire.OfKind("slow_client_warning")) {
				// The other reader may have lagged itself: its own cap tells whose warning it is.
				n, _ := e.Number("maxQueued")
				w.Check(n != smallQueue, "EVENTBUS-WARN-010", "a warning goes to the reader that lags", "no warning with its cap on another stream", e.String())
			}
		}),
	}
}

// warnings returns the warnings of the reader.
func (o *overflow) warnings() []*wire.Event { return o.reader.All(wire.OfKind("slow_client_warning")) }

// warned finds the number of events at which a reader that takes nothing is warned and not yet overrun: how many the systems on
// both ends hold for it is theirs to choose, and the range above that has only a quarter of its queue. A target on which that
// number is never the same twice cannot be judged.
func warned(w *wire.T) *overflow {
	o := newOverflow(w)
	few, many := 0, heavyEnough
	for range warnTries {
		n := (few + many) / 2
		switch kept := o.stall(smallQueue, n); {
		case kept && len(o.warnings()) > 0:
			return o
		case kept:
			few = n
		default:
			many = n
		}
		o.reader.Close()
		if many-few <= 1 {
			few, many = max(0, few-heavyBurst), min(heavyEnough, many+heavyBurst)
		}
	}
	w.Unsupported("between %d and %d events of %d KiB brought a reader with maxQueued=%d no warning in %d tries", few, many, heavySize>>10, smallQueue, warnTries)
	return nil
}
