package sseserver

import (
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

func TestSlowPublishingChangesNoBaseline(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	p := byForm
	p.Ring = 100
	cfg := conformance.Config{Selection: conformance.Selection{Only: []string{"stall/holds-up-nobody", "resume/promised-buffer"}}}
	cfg.Baseline = &conformance.Baseline{Held: []string{"sse/server/**"}}
	for delay, want := range map[time.Duration]int{50 * time.Millisecond: conformance.ExitHeld, 1500 * time.Millisecond: conformance.ExitInconclusive} {
		server := &variant{}
		var published atomic.Int32
		res := judgeWith(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			// The first are those of the probe, which would otherwise lengthen every deadline.
			if r.Method == http.MethodPost && published.Add(1) > 10 {
				time.Sleep(delay)
			}
			server.ServeHTTP(w, r)
		}), p, cfg)
		if res.Footer.Exit != want {
			t.Errorf("%v: exit %d, want %d: %+v", delay, res.Footer.Exit, want, res.Footer.Baseline)
		}
		if written := cfg.Baseline.Update("", res.Cases); written.Entries != nil || !written.Holds("sse/server/stall/holds-up-nobody") {
			t.Errorf("%v: the baseline becomes %+v", delay, written)
		}
	}
}

func TestAServerThatRunsOutOfQuotaGetsNoBaseline(t *testing.T) {
	t.Parallel()
	for _, quota := range []struct {
		method       string
		most, status int
	}{{http.MethodGet, 50, http.StatusServiceUnavailable}, {http.MethodGet, 20, http.StatusForbidden}, {http.MethodPost, 300, http.StatusTooManyRequests}} {
		server := &variant{}
		var used atomic.Int32
		res := judgeWith(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == quota.method && int(used.Add(1)) > quota.most {
				w.WriteHeader(quota.status)
				return
			}
			server.ServeHTTP(w, r)
		}), byForm, conformance.Config{Baseline: &conformance.Baseline{}, Accept: true})
		if f := res.Footer; f.Stopped == "" || f.Exit != conformance.ExitInconclusive {
			t.Errorf("%+v: exit %d, %v, stopped: %q", quota, f.Exit, f.Counts, f.Stopped)
		}
		t.Log(res.Footer.Stopped)
	}
}
