package ssetest

import (
	"context"
	"net/http"
	"net/url"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/ssetest/internal/client"
	"github.com/assay/assay/conformance/ssetest/internal/sseproxy"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/suitetest"
)

// TestServer serves h and tests the event stream at path, with one subtest per case. Delivery and replay are tested if the profile has a
// [Section] that says how to publish.
//
// A plain test is run again in other processes of the test binary, up to this call, and the handlers of those are tested. So a panic or
// a deadlock is a defect, and the run goes on, and the long cases get virtual time. If that would repeat more than the test
// function, such as TestMain or a parent test, h itself is tested; see [suitetest.AllowRestarts].
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped.
func TestServer(t *testing.T, h http.Handler, path string, o suitetest.Options) {
	t.Helper()
	target := madeHandler(h)
	target.Instead = "ssetest.TestHandler"
	suiterun.Run(t, sseserver.Suite(), configAt(t, path, o), suiterun.Server{Target: target})
}

// TestHandler is [TestServer] for the handler that newHandler makes. Only one such handler exists at a time: the cleanups of one have
// run, or its process has died, before the next is made. Use it for a handler that has a database or a queue, and in a parallel test,
// whose handler gets virtual time only in this way.
func TestHandler(t *testing.T, newHandler func(testing.TB) http.Handler, path string, o suitetest.Options) {
	t.Helper()
	start := func(ctx context.Context, t testing.TB, _ string) string { return serve(ctx, t, newHandler(t)) }
	suiterun.Run(t, sseserver.Suite(), configAt(t, path, o), suiterun.Server{Target: hosted.Target{Start: start}})
}

// PublishAt returns the options for a handler that publishes an event at a POST of path. path has {text} in its query, as in
// /publish?text={text}. For any other request, and for the other settings, use a [Section].
func PublishAt(path string) suitetest.Options {
	how := HTTP{Publish: Request{Method: http.MethodPost, Path: path}}
	return suitetest.Options{Profile: conformance.Profile{Sections: []conformance.Section{Section{HTTP: how}}}}
}

func madeHandler(h http.Handler) hosted.Target {
	return hosted.Target{Start: func(ctx context.Context, t testing.TB, _ string) string { return serve(ctx, t, h) }, Made: true}
}

func configAt(t testing.TB, path string, o suitetest.Options) conformance.Config {
	t.Helper()
	return o.Config(suitetest.Target(t, "http://"+hosted.AnyAddress+path))
}

func serve(ctx context.Context, t testing.TB, h http.Handler) (address string) {
	address, stop, err := sseserver.Serve(ctx, hosted.NotingPanics(h))
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	t.Cleanup(stop)
	return address
}

// TestProxy tests the relay that build makes for an upstream. Streams are requested at path; one that ends in /chat/completions,
// /v1/messages or /responses marks an LLM gateway. Subtests pass and fail as in [TestServer].
func TestProxy(t *testing.T, build func(upstream *url.URL) http.Handler, path string, o suitetest.Options) {
	t.Helper()
	upstream, err := network.Listen(t.Context(), "127.0.0.1:0")
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	t.Cleanup(func() { _ = upstream.Close() })
	start := func(ctx context.Context, t testing.TB, upstream string) string {
		return serve(ctx, t, build(&url.URL{Scheme: "http", Host: upstream}))
	}
	suiterun.Run(t, sseproxy.Suite(upstream), configAt(t, path, o), suiterun.Server{
		Target: hosted.Target{Start: start, Argument: upstream.Addr().String()}, NeedsSockets: "a relay dials its upstream on a socket",
	})
}

// TestClient tests a Go event stream client. The cases act as its server on loopback. Subtests pass and fail as in [TestServer].
func TestClient(t *testing.T, library sseclient.Library, o suitetest.Options) {
	t.Helper()
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = sseclient.Adapter(library)
	suiterun.Run(t, client.Suite(), cfg, suiterun.Library{})
}
