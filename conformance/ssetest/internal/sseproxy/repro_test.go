package sseproxy

import (
	"context"
	"net"
	"net/url"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/portclaim"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/spec/testtier"
)

func TestAScriptShowsItsFaultAndNothingOnASoundRelay(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for only, y := range map[string]relay{
		"prompt/event": {noFlush: true}, "end/broken-upstream": {noAbort: true}, "crossed/numbers": {pass: replacing(`(?m)^id: 0+(\d)`, "id: $1")},
	} {
		t.Run(only, func(t *testing.T) {
			t.Parallel()
			restarts := 0
			run := judge
			if y.noAbort {
				run = serveAndJudge // how a connection breaks is for real sockets to show
			}
			res, _ := run(t, y, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
				cfg.Selection.Only, cfg.Out = []string{"sse/proxy/" + only}, t.TempDir()
				cfg.Revive = func(context.Context) error { restarts++; return nil }
				return s
			})
			if restarts != 1 {
				t.Errorf("%d restarts, want one to try the script", restarts)
			}
			checkScript(t, scripttest.Of(t, res), y)
		})
	}
}

func checkScript(t *testing.T, script scripttest.Script, faulty relay) {
	t.Helper()
	for want, one := range []relay{0: {}, 1: faulty} {
		upstream, unclaim, err := portclaim.Listen(net.ListenConfig{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(unclaim)
		_ = upstream.Close() // the script listens there
		address, stop, err := sseserver.Serve(t.Context(), one.build(&url.URL{Scheme: "http", Host: upstream.Addr().String()}))
		if err != nil {
			t.Fatal(err)
		}
		script.Exits(t, want, "http://"+address, upstream.Addr().String())
		stop()
	}
}
