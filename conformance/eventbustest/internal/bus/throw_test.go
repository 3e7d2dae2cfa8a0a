package bus

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/internal/selftest/faultyadapter"
	"github.com/assay/assay/conformance/suitetest"
)

func throws(when func([]faultyadapter.Request) bool) conformance.Config {
	return conformance.Config{Target: suitetest.InGo(), Adapter: faultyadapter.At(bridge.ServeReference, when)}
}

// A bus may throw in a state that only one case reaches, so that case has to report it.
func TestThrowOnValidCallIsAFinding(t *testing.T) {
	t.Parallel()
	var all []suitetest.Broken
	for _, c := range []struct {
		name, law, only string
		when            func([]faultyadapter.Request) bool
	}{
		{"publish", "EVENTBUS-PUBLISH-003", "id/grows-by-one", faultyadapter.With("publish", "bus")},
		{"burst", "EVENTBUS-PUBLISH-003", "subscribe/count-*", faultyadapter.With("burst", "bus")},
		{"second subscribe", "EVENTBUS-LIMIT-001", "subscribe/count-refused-is-not-counted", faultyadapter.After("subscribe", "subscribe")},
		{"subscribe with a cursor", "EVENTBUS-REPLAY-002", "resync/*", faultyadapter.With("subscribe", "lastEventId")},
		{"next after abort", "EVENTBUS-ABORT-001", "abort/*", faultyadapter.After("abort", "drain")},
		{"next after close", "EVENTBUS-CLOSE-001", "close/*", faultyadapter.After("close", "drain")},
	} {
		all = append(all, suitetest.Broken{Name: c.name, Law: c.law, Only: []string{"eventbus/bus/" + c.only + "@later"}, Config: throws(c.when), Suite: Suite()})
	}
	suitetest.GoesRed(t, 2, all, nil)
}

// A bus may check the range of maxQueued itself, as the daemon does (EVENTBUS-RING-007).
func TestRefusedQueueSizeIsNoFinding(t *testing.T) {
	t.Parallel()
	cfg := throws(faultyadapter.With("subscribe", "maxQueued"))
	if got := suitetest.One(t, Suite(), cfg, "eventbus/bus/publish/never-throws@later"); got.Verdict != conformance.Blocked {
		t.Error(suitetest.Told(got))
	}
}
