package sseserver

import (
	"context"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

func TestAServerThatHangsOnceHasADefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const forGood = 24 * time.Hour
	for name, c := range map[string]struct {
		method   string // of the requests that get no answer; empty: all
		lasts    time.Duration
		restarts bool
	}{
		"deadlock":            {"", forGood, false},
		"deadlock, restarted": {"", forGood, true},
		"deadlock in publish": {http.MethodPost, forGood, true},
		"pause":               {"", 50 * time.Second, false},
	} {
		t.Run(name, func(t *testing.T) {
			var until atomic.Int64
			var stopped atomic.Bool
			v := &variant{}
			server := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if len(r.FormValue("text")) > 50_000 && !stopped.Swap(true) {
					until.Store(time.Now().Add(c.lasts).UnixNano())
				}
				for (c.method == "" || c.method == r.Method) && time.Now().UnixNano() < until.Load() && r.Context().Err() == nil {
					time.Sleep(time.Second)
				}
				v.ServeHTTP(w, r)
			})
			cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"sse/server/data/*"}}}
			if c.restarts {
				cfg.Revive = func(context.Context) error {
					until.Store(0)
					return nil
				}
			}
			res := judgeWith(t, Suite(), server, byForm, cfg)
			deaths := slices.DeleteFunc(slices.Clone(res.Cases), func(c conformance.CaseResult) bool { return c.Verdict != conformance.Fail })
			hangs := len(deaths) == 1 && deaths[0].Findings[0].Kind == conformance.SymptomCrash
			if f := res.Footer; c.lasts == forGood && !hangs || c.lasts < forGood && f.Exit != conformance.ExitHeld || c.restarts && f.Stopped != "" {
				t.Errorf("exit %d, %v, stopped %q: %+v", f.Exit, f.Counts, f.Stopped, deaths)
			}
		})
	}
}
