package tab

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/internal/selftest/faultyadapter"
	"github.com/assay/assay/conformance/suitetest"
)

// A law that says that a failure is isolated is broken when the failure is thrown to the caller.
func TestEscapingExceptionIsAFinding(t *testing.T) {
	t.Parallel()
	inTabWithBadSink := func(all []faultyadapter.Request) bool {
		last := all[len(all)-1]
		return last.Op == "subscribe" && string(last.Members["tab"]) == `"B2"`
	}
	atBadHandler := func(all []faultyadapter.Request) bool {
		return all[len(all)-1].Op == "server" && slices.ContainsFunc(all, func(r faultyadapter.Request) bool { return r.Members["throws"] != nil })
	}
	var all []suitetest.Broken
	for _, c := range []struct {
		law, only string
		when      func([]faultyadapter.Request) bool
	}{
		{"DATABUS-GATE-007", "databus/tab/gate/throw-owner", atBadHandler},
		{"DATABUS-GATE-007", "databus/tab/gate/throw-receiver", atBadHandler},
		{"DATABUS-GATE-007", "databus/tab/gate/throw-only", atBadHandler},
		{"DATABUS-BATCH-005", "databus/tab/batch/useless-storage", faultyadapter.After("subscribe", "publish")},
		{"DATABUS-BATCH-005", "databus/tab/batch/useless-for-owner", faultyadapter.After("subscribe", "publish")},
		{"DATABUS-TRACE-001", "DATABUS-TRACE-001", inTabWithBadSink},
	} {
		target := suitetest.InGo()
		if c.law == "DATABUS-GATE-007" && c.only != "databus/tab/gate/throw-owner" {
			target = suitetest.Target(t, "ref") // another bus is told of this detail in one case only
		}
		all = append(all, suitetest.Broken{Name: c.only, Law: c.law, Only: []string{c.only}, Suite: Suite(), Config: conformance.Config{
			Target: target, Adapter: faultyadapter.At(bridge.ServeReference, c.when),
		}})
	}
	suitetest.GoesRed(t, 2, all, nil)
}
