package ssetest

import (
	"net/http"
	"net/url"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/ssetest/internal/client"
	"github.com/assay/assay/conformance/ssetest/internal/sseproxy"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/session"
	"github.com/assay/assay/conformance/suitetest"
)

// TestServer serves h on loopback and tests the event stream at path, with one subtest per case. Delivery and replay are tested if the
// profile has a [Section] that says how to publish. The group leak reads the goroutines and the live heap of this process.
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped.
func TestServer(t *testing.T, h http.Handler, path string, o suitetest.Options) {
	t.Helper()
	address, stop, err := sseserver.Serve(t.Context(), h)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	cfg := o.Config(suitetest.Target(t, "http://"+address+path))
	cfg.InProcess = true
	suitetest.Run(t, sseserver.Suite(), cfg)
}

// FuzzServer runs generated sessions against the event stream that h serves at path, on a network in memory. The profile needs a
// [Section] that says how to publish. The fuzz input selects the generator and each step of one session, so coverage of h guides the
// search. Only a violated MUST fails the test.
//
// [suitetest.Options.Only] selects generators; `assay fuzz sse-server --list` lists them. Under -fuzz those that take seconds or have
// no input run only if no other is selected.
func FuzzServer(f *testing.F, h http.Handler, path string, o suitetest.Options) {
	f.Helper()
	inputs := gofuzz.Inputs{SeedBytes: 100, Slow: session.Slow, OnlyByID: session.OnlyByID, Network: virtual.Network()}
	inputs.SeedCount = func(in conformance.Instance) int {
		if session.Slow(in) {
			return 1
		}
		return 4
	}
	address, stop, err := sseserver.Serve(network.ForTarget(network.With(f.Context(), inputs.Network)), h)
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(stop)
	inputs.Fuzz(f, sseserver.Suite(), o.Config(suitetest.Target(f, "http://"+address+path)))
}

// TestProxy tests the relay that build makes for an upstream. Streams are requested at path; one that ends in /chat/completions,
// /v1/messages or /responses marks an LLM gateway. Subtests pass and fail as in [TestServer].
func TestProxy(t *testing.T, build func(upstream *url.URL) http.Handler, path string, o suitetest.Options) {
	t.Helper()
	proxy, err := sseproxy.Serve(t.Context(), build)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(proxy.Stop)
	cfg := o.Config(suitetest.Target(t, "http://"+proxy.Address+path))
	cfg.InProcess = true
	suitetest.Run(t, sseproxy.Suite(proxy.Upstream), cfg)
}

// TestClient tests a Go event stream client. The cases act as its server on loopback. Subtests pass and fail as in [TestServer].
func TestClient(t *testing.T, library sseclient.Library, o suitetest.Options) {
	t.Helper()
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = sseclient.Adapter(library)
	suitetest.Run(t, client.Suite(), cfg)
}
