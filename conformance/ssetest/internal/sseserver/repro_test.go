package sseserver

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scripttest"
)

func TestAScriptShowsItsFaultAndNothingOnASoundServer(t *testing.T) {
	t.Parallel()
	for fault, only := range map[string]string{"trims": "data/leading-spaces", "replays one more": "resume/missed-events", "numbers": "crossed/numbers"} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"eventbus/sse/" + only}}, Out: t.TempDir()}
			cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
			script := scripttest.Of(t, judgeWith(t, Suite(), &faulty{faults: []string{fault}}, byForm, cfg))
			for want, faults := range [][]string{0: nil, 1: {fault}} {
				address, stop, err := Serve(&faulty{faults: faults})
				if err != nil {
					t.Fatal(err)
				}
				script.Exits(t, want, "http://"+address)
				stop()
			}
		})
	}
}
