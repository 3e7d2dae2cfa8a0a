package sseserver

import (
	"io"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/spec/testtier"
)

// The saboteur changes no answer, so these ways to stop are not among its faults.
func TestAFeedThatStopsServingEndsTheRun(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	stream := func(w http.ResponseWriter, text string) {
		w.Header().Set("Content-Type", "text/event-stream")
		io.WriteString(w, text)
		w.(http.Flusher).Flush()
	}
	repeats := func(text string) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			for ; r.Context().Err() == nil; time.Sleep(200 * time.Millisecond) {
				stream(w, text)
			}
		}
	}
	for name, stopped := range map[string]http.HandlerFunc{
		"refuses":          func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) },
		"greets and ends":  func(w http.ResponseWriter, _ *http.Request) { stream(w, "event: hello\ndata: hi\n\n") },
		"pings":            repeats("event: ping\ndata: 1\n\n"),
		"repeats an event": repeats("id: 1-200\ndata: {\"price\":1}\n\n"),
	} {
		t.Run(name, func(t *testing.T) {
			virtual.Test(t, func(t *testing.T) {
				const lasts = 15 * time.Second
				f, stop := &ticker{}, make(chan struct{})
				f.restart()
				go f.run(stop)
				var over atomic.Bool
				time.AfterFunc(lasts, func() {
					over.Store(true)
					close(stop)
				})
				res := serveAndJudge(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					if over.Load() {
						stopped(w, r)
					} else {
						f.ServeHTTP(w, r)
					}
				}), wire.HTTP{}, conformance.Config{})
				took := time.Duration(res.Footer.Millis) * time.Millisecond
				if res.Footer.Exit != conformance.ExitInconclusive || res.UnfitForBaseline() == "" || took > lasts+90*time.Second {
					t.Errorf("after %v: %+v", took, res.Footer)
				}
			})
		})
	}
}

func TestALossByCountNamesNoCondition(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, period := range testtier.Pick([]int64{300}, []int64{130, 200, 300, 500, 900}) {
		var published atomic.Int64
		v := &variant{}
		res := judgeServer(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method != http.MethodPost || published.Add(1)%period != 0 {
				v.ServeHTTP(w, r)
			}
		}), byForm, only("{delivery,resume}/*", "departure/together"))
		for _, c := range res.Cases {
			if c.Verdict == conformance.Fail && slices.ContainsFunc(c.Findings, func(f conformance.Finding) bool { return f.Conditional }) {
				t.Errorf("one in %d: %s has %q", period, c.ID, c.Findings[0].Headline)
			}
		}
		if res.Footer.Exit == conformance.ExitHeld {
			t.Errorf("one in %d: the run exits with 0", period)
		}
	}
}
