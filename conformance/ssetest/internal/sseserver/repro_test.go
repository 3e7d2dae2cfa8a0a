package sseserver

import (
	"context"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/spec/testtier"
)

func TestAScriptShowsItsFaultAndNothingOnASoundServer(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for fault, only := range map[string]string{"trims": "data/leading-spaces", "replays one more": "resume/missed-events", "numbers": "crossed/numbers"} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"sse/server/" + only}}, Out: t.TempDir()}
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
	testtier.Slow(t)
	t.Parallel()
	cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"sse/server/resume/missed-events"}}, Out: t.TempDir()}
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

func TestAScriptOfASession(t *testing.T) {
	testtier.Slow(t)
	t.Setenv("HTTP_AUTHORIZATION", "first")
	t.Setenv("HTTP_OTHER_AUTHORIZATION", "second")
	for _, f := range testtier.Pick(feedFaults[1:2], feedFaults) {
		if slices.Contains([]string{"session/restart", "departure/then-silence", "deployment/replicas", ""}, f.shownBy) {
			continue // these need more than a handler, or a whole run
		}
		t.Run(f.traits, func(t *testing.T) {
			cfg := conformance.Config{Selection: conformance.Selection{Only: []string{f.shownBy}}, Out: t.TempDir()}
			script := scripttest.Of(t, judgeApp(t, Suite(), f.traits, cfg))
			servers := []http.Handler{&app{}, &app{traits: strings.Split(f.traits, ", ")}}
			if strings.Contains(f.traits, "worker") {
				servers[1] = twoWorkers(0)
			}
			for want, h := range servers {
				server := httptest.NewServer(h)
				script.Exits(t, want, server.URL)
				server.Close()
			}
		})
	}
}
