package sseproxy

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scripttest"
)

func TestAScriptShowsItsFaultAndNothingOnASoundRelay(t *testing.T) {
	t.Parallel()
	for only, y := range map[string]relay{
		"prompt/event": {noFlush: true}, "end/broken-upstream": {noAbort: true}, "crossed/numbers": {pass: replacing(`(?m)^id: 0+(\d)`, "id: $1")},
	} {
		t.Run(only, func(t *testing.T) {
			t.Parallel()
			res, _ := judge(t, y, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
				cfg.Selection.Only, cfg.Out = []string{"eventbus/proxy/" + only}, t.TempDir()
				return s
			})
			checkScript(t, scripttest.Of(t, res), y)
		})
	}
}

func checkScript(t *testing.T, script scripttest.Script, faulty relay) {
	t.Helper()
	for want, one := range []relay{0: {}, 1: faulty} {
		proxy, err := Serve(one.build)
		if err != nil {
			t.Fatal(err)
		}
		_ = proxy.Upstream.Close() // the script listens there
		script.Exits(t, want, "http://"+proxy.Address, proxy.Upstream.Addr().String())
		proxy.Stop()
	}
}
