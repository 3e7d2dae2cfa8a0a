package sseproxy

import (
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A fusedWriter breaks its connection at the write that takes the fuse to zero, as the end of the relay's process does.
type fusedWriter struct {
	http.ResponseWriter
	fuse *atomic.Int64
}

func (w fusedWriter) Write(p []byte) (int, error) {
	if w.fuse.Add(-1) == 0 {
		panic(http.ErrAbortHandler)
	}
	return w.ResponseWriter.Write(p)
}

func (w fusedWriter) Flush() { w.ResponseWriter.(http.Flusher).Flush() }

// breakingOnce returns the result of a case in whose first attempt the relay breaks a connection at its nth write.
func breakingOnce(t *testing.T, y relay, id, path string, nth int64) (res conformance.CaseResult) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) {
		var fuse atomic.Int64
		var isLit atomic.Bool
		proxy := serve(t, func(upstream *url.URL) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { y.build(upstream).ServeHTTP(fusedWriter{w, &fuse}, r) })
		})
		suite := Suite(proxy.Upstream)
		c := &suite.Cases[slices.IndexFunc(suite.Cases, func(c conformance.Case) bool { return c.ID == id })]
		run := c.Run
		c.Run = func(ctx context.Context, t *conformance.T) {
			if !isLit.Swap(true) {
				fuse.Store(nth)
				defer fuse.Store(0)
			}
			run(ctx, t)
		}
		res = suitetest.One(t, suite, conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address+path)}, id)
	})
	return res
}

// A case beside which another has killed the relay is played again, and keeps its first finding unless the death may explain that.
func TestADeathExplainsWhatABrokenConnectionShows(t *testing.T) {
	t.Parallel()
	sample := []string{"intact/split-event", "intact/split-character", "intact/spaces", "intact/media-type", "forward/status-429"}
	for _, c := range Suite(nil).Cases {
		name, isPlain := strings.CutPrefix(c.ID, "sse/proxy/")
		isSampled := slices.Contains(sample, name)
		if !isSampled && (!testtier.Exhaustive() || !isPlain || strings.HasSuffix(name, "/stalled-client")) {
			continue
		}
		for _, path := range []string{"/", chat} {
			for _, nth := range testtier.Pick([]int64{1, 6}, []int64{1, 2, 3, 6}) {
				res := breakingOnce(t, relay{}, c.ID, path, nth)
				if f, found := confirm.FirstDeviation(res); found && !confirm.DeathMayCause(f.Symptom) {
					t.Errorf("%s at %s, write %d: %s", name, path, nth, f.Headline)
				}
				// This relay has not died, so nothing excuses it.
				if isSampled && nth == 1 && res.Verdict != conformance.Inconclusive {
					t.Errorf("%s at %s: %s", name, path, suitetest.Told(res))
				}
			}
		}
	}
}

func TestWhiteSpaceThatNeverCameWasNotTrimmed(t *testing.T) {
	t.Parallel()
	res := breakingOnce(t, relay{}, "sse/proxy/intact/spaces", chat, 6)
	if f, _ := confirm.FirstDeviation(res); f.Kind != conformance.SymptomMissing {
		t.Error(suitetest.Told(res))
	}
}

func TestADeathDoesNotExplainDamageBeforeIt(t *testing.T) {
	t.Parallel()
	damages := relay{pass: replacing("é", "?")}
	for _, path := range []string{"/", chat} {
		res := breakingOnce(t, damages, "sse/proxy/intact/split-character", path, 12)
		if f, found := confirm.FirstDeviation(res); !found || confirm.DeathMayCause(f.Symptom) {
			t.Errorf("at %s: %s", path, suitetest.Told(res))
		}
	}
}
