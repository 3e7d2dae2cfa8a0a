package eventbustest

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/eventbustest/internal/client"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/eventbustest/internal/sseproxy"
	"github.com/assay/assay/conformance/eventbustest/internal/sseserver"
	"github.com/assay/assay/conformance/internal/suitedef"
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
	inGo(t, bus.Suite(), bridge.Serve("a bus in Go", f, bridge.Extras{}), o)
}

// TestClient tests a Go event stream client. The cases act as its server on loopback. Subtests pass and fail as in [TestBus].
func TestClient(t *testing.T, library sseclient.Library, o suitetest.Options) {
	t.Helper()
	inGo(t, client.Suite(), sseclient.Adapter(library), o)
}

// TestServer tests an HTTP server of event streams. url is http://HOST:PORT or https://HOST:PORT or, if the profile has no events path,
// the URL of one stream. An empty url selects the reference. Start the server on a loopback address first.
//
// The profile says how to open sessions and publish events; without one, a stream is only read and resumed. Subtests pass and fail as
// in [TestBus].
func TestServer(t *testing.T, url string, o suitetest.Options) {
	t.Helper()
	suitetest.Run(t, server.Suite(), o.Config(suitetest.Target(t, url)))
}

// TestHandler serves h on loopback and tests the event stream at path with [SSEServer]. Delivery and replay are tested if the profile
// has a [Section] that says how to publish.
func TestHandler(t *testing.T, h http.Handler, path string, o suitetest.Options) {
	t.Helper()
	address, stop, err := sseserver.Serve(h)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	suitetest.Run(t, sseserver.Suite(), o.Config(suitetest.Target(t, "http://"+address+path)))
}

// TestProxy tests the relay that build makes for an upstream, with [SSEProxy]. Streams are requested at path; one that ends in
// /chat/completions or /messages marks an LLM gateway. Subtests pass and fail as in [TestBus].
func TestProxy(t *testing.T, build func(upstream *url.URL) http.Handler, path string, o suitetest.Options) {
	t.Helper()
	proxy, err := sseproxy.Serve(build)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(proxy.Stop)
	suitetest.Run(t, sseproxy.Suite(proxy.Upstream), o.Config(suitetest.Target(t, "http://"+proxy.Address+path)))
}

// inGo judges what answers the requests of spec/adapter.md in this process.
func inGo(t *testing.T, suite *conformance.Suite, serve adapter.Adapter, o suitetest.Options) {
	t.Helper()
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = serve
	suitetest.Run(t, suite, cfg)
}
