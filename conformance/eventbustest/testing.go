package eventbustest

import (
	"net/http"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/eventbustest/internal/client"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/eventbustest/internal/sseserver"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/suitetest"
)

// TestBus judges a bus inside a Go test, one subtest for each case. A broken law and a doubt fail the subtest; a broken SHOULD and
// a recorded choice are logged; what does not apply is skipped.
func TestBus(t *testing.T, f Factory, o suitetest.Options) {
	t.Helper()
	if o.Profile.Deadlines == (conformance.ProfileDeadlines{}) {
		o.Profile.Deadlines = suitedef.InProcessDeadlines()
	}
	inGo(t, bus.Suite(), bridge.Serve("a bus in Go", f, bridge.Extras{}), o)
}

// TestClient judges a Go client of event streams inside a Go test. Subtests end as those of [TestBus] do. The cases play the server
// on loopback.
func TestClient(t *testing.T, library sseclient.Library, o suitetest.Options) {
	t.Helper()
	inGo(t, client.Suite(), sseclient.Adapter(library), o)
}

// TestServer judges a server of event streams over HTTP inside a Go test, at http://HOST:PORT or https://HOST:PORT or, where the
// profile names no path of events, at the address of one stream; empty: the reference. The profile says how sessions are opened and
// events are made: of a target without one a stream is read and resumed. Subtests end as those of [TestBus] do. Serve on a loopback
// address first.
func TestServer(t *testing.T, url string, o suitetest.Options) {
	t.Helper()
	suitetest.Run(t, server.Suite(), o.Config(suitetest.Target(t, url)))
}

// TestHandler serves h on loopback and judges the event stream at path by [SSEServer]. Delivery and replay are judged if the
// profile has a [Section] that says how to publish.
func TestHandler(t *testing.T, h http.Handler, path string, o suitetest.Options) {
	t.Helper()
	address, stop, err := sseserver.Serve(h)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	suitetest.Run(t, sseserver.Suite(), o.Config(suitetest.Target(t, "http://"+address+path)))
}

// inGo judges what answers the requests of spec/adapter.md in this process.
func inGo(t *testing.T, suite *conformance.Suite, serve adapter.Adapter, o suitetest.Options) {
	t.Helper()
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = serve
	suitetest.Run(t, suite, cfg)
}
