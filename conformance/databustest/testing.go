package databustest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/tab"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/suitetest"
)

// TestRuntime tests a data bus, with one subtest per case. f creates the bus of each tab, on a storage, channel, clock, transport and
// page that the case controls.
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped. So are the cases of a version that f does not support.
func TestRuntime(t *testing.T, f Factory, o suitetest.Options) {
	t.Helper()
	if o.Profile.Deadlines == (conformance.ProfileDeadlines{}) {
		o.Profile.Deadlines = suitedef.InProcessDeadlines()
	}
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = bridge.Serve("a bus in Go", f, nil, bridge.Hooks{})
	suiterun.Run(t, tab.Suite(), cfg, suiterun.Library{})
}
