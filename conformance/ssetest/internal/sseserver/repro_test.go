package sseserver

import (
	"context"
	"net/http"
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
			restarts := 0
			cfg.Revive = func(context.Context) error { restarts++; return nil }
			script := scripttest.Of(t, judgeWith(t, Suite(), &faulty{faults: []string{fault}}, byForm, cfg))
			if restarts != 1 {
				t.Errorf("%d restarts, want one to try the script", restarts)
			}
			for want, faults := range [][]string{0: nil, 1: {fault}} {
				address, stop, err := Serve(t.Context(), &faulty{faults: faults})
				if err != nil {
					t.Fatal(err)
				}
				script.Exits(t, want, "http://"+address)
				stop()
			}
		})
	}
}

func TestAScriptWhoseStreamIsRefusedCannotTell(t *testing.T) {
	t.Parallel()
	cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"eventbus/sse/resume/missed-events"}}, Out: t.TempDir()}
	cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
	faults := []string{"replays one more"}
	script := scripttest.Of(t, judgeWith(t, Suite(), &faulty{faults: faults}, byForm, cfg))
	server := &faulty{faults: faults}
	address, stop, err := Serve(t.Context(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Last-Event-ID") != "" {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		server.ServeHTTP(w, r)
	}))
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	script.Exits(t, 2, "http://"+address)
}
