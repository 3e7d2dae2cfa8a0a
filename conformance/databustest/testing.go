package databustest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/tab"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/suitetest"
)

// TestRuntime judges a data bus inside a Go test, one subtest for each case: f makes the bus of each tab, over a storage, a channel, a
// clock, a transport and a page that the case moves. A broken law and a doubt fail the subtest; a broken SHOULD and a recorded choice are
// logged; what does not apply is skipped, such as the cases of a version that f does not have.
func TestRuntime(t *testing.T, f Factory, o suitetest.Options) {
	t.Helper()
	if o.Profile.Deadlines == (conformance.ProfileDeadlines{}) {
		o.Profile.Deadlines = suitedef.InProcessDeadlines()
	}
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = bridge.Serve("a bus in Go", f, nil, bridge.Hooks{})
	suitetest.Run(t, tab.Suite(), cfg)
}
