package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/suitetest"
)

// TestBus tests the buses that f creates, with one subtest per case.
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped.
func TestBus(t *testing.T, f Factory, o suitetest.Options) {
	t.Helper()
	if o.Profile.Deadlines == (conformance.ProfileDeadlines{}) {
		o.Profile.Deadlines = suitedef.InProcessDeadlines()
	}
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = bridge.Serve("a bus in Go", f, bridge.Extras{})
	suiterun.Run(t, bus.Suite(), cfg, suiterun.Library{})
}

// TestServer tests an HTTP server of event streams. url is http://HOST:PORT or https://HOST:PORT or, if the profile has no events path,
// the URL of one stream. An empty url selects the reference. Start the server on a loopback address first.
//
// The profile says how to open sessions and publish events; without one, a stream is only read and resumed. Subtests pass and fail as
// in [TestBus].
func TestServer(t *testing.T, url string, o suitetest.Options) {
	t.Helper()
	cfg := o.Config(suitetest.Target(t, url))
	suiterun.Run(t, server.Suite(), cfg, suiterun.AtURL(cfg.Target, ""))
}
