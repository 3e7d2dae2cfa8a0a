package bus

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/internal/throwing"
	"github.com/assay/assay/conformance/suitetest"
)

func throws(when func([]throwing.Request) bool) conformance.Config {
	return conformance.Config{Target: suitetest.InGo(), Adapter: throwing.At(bridge.ServeReference, when)}
}

// A bus may throw in a state that only one case reaches, so that case has to report it.
func TestThrowOnValidCallIsAFinding(t *testing.T) {
	t.Parallel()
	var all []suitetest.Broken
	for _, c := range []struct {
		name, law, only string
		when            func([]throwing.Request) bool
	}{
		{"publish", "EVENTBUS-PUBLISH-003", "id/grows-by-one", throwing.With("publish", "bus")},
		{"burst", "EVENTBUS-PUBLISH-003", "subscribe/count-*", throwing.With("burst", "bus")},
		{"second subscribe", "EVENTBUS-LIMIT-001", "subscribe/count-refused-is-not-counted", throwing.After("subscribe", "subscribe")},
		{"subscribe with a cursor", "EVENTBUS-REPLAY-002", "resync/*", throwing.With("subscribe", "lastEventId")},
		{"next after abort", "EVENTBUS-ABORT-001", "abort/*", throwing.After("abort", "drain")},
		{"next after close", "EVENTBUS-CLOSE-001", "close/*", throwing.After("close", "drain")},
	} {
		all = append(all, suitetest.Broken{Name: c.name, Law: c.law, Only: []string{"eventbus/bus/" + c.only + "@later"}, Config: throws(c.when), Suite: Suite()})
	}
	suitetest.GoesRed(t, 2, all, nil)
}

// A bus may check the range of maxQueued itself, as the daemon does (EVENTBUS-RING-007).
func TestRefusedQueueSizeIsNoFinding(t *testing.T) {
	t.Parallel()
	cfg := throws(throwing.With("subscribe", "maxQueued"))
	if got := suitetest.One(t, Suite(), cfg, "eventbus/bus/publish/never-throws@later"); got.Verdict != conformance.Blocked {
		t.Error(suitetest.Told(got))
	}
}
