package sseproxy

import (
	"io"
	"net/http"
	"net/url"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// A sharedResponse takes the writes of a relay and those of its timer.
type sharedResponse struct {
	http.ResponseWriter
	mu longlock.Mutex
}

func (w *sharedResponse) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	defer w.ResponseWriter.(http.Flusher).Flush()
	return w.ResponseWriter.Write(p)
}

// withOwnKeepAlive builds a relay that drops the upstream's comments, and writes text at an interval.
func withOwnKeepAlive(text string, interval time.Duration) func(*url.URL) http.Handler {
	return func(upstream *url.URL) http.Handler {
		dropping := relay{noFlush: true, pass: replacing(`(?m)^:.*\n`, "")}.build(upstream)
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			shared, done := &sharedResponse{ResponseWriter: w}, make(chan struct{})
			var timer sync.WaitGroup
			defer timer.Wait()
			defer close(done)
			timer.Go(func() {
				for {
					select {
					case <-time.After(interval):
						_, _ = io.WriteString(shared, text)
					case <-done:
						return
					}
				}
			})
			dropping.ServeHTTP(shared, r)
		})
	}
}

func TestRelayWithItsOwnKeepAlives(t *testing.T) {
	for name, row := range map[string]struct {
		build    func(*url.URL) http.Handler
		headline string // empty: it passes
	}{
		"a comment every second": {build: withOwnKeepAlive(": ping\n\n", time.Second)},
		"just after the wait":    {build: withOwnKeepAlive(": keep-alive\n\n", 2200*time.Millisecond)},
		"a comment every 15 s":   {build: withOwnKeepAlive(":\n\n", 15*time.Second)},
		"an event every 10 s":    {build: withOwnKeepAlive("event: ping\ndata: {}\n\n", 10*time.Second)},
		"too rare to be seen":    {withOwnKeepAlive(":\n\n", time.Hour), "Drops the upstream's comments"},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			proxy := serve(t, row.build)
			cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)}
			c := suitetest.One(t, Suite(proxy.Upstream), cfg, "sse/proxy/prompt/comment")
			if row.headline == "" && c.Verdict != conformance.Pass {
				t.Error(suitetest.Told(c))
			}
			if row.headline != "" && (c.Verdict != conformance.Lax || c.Findings[0].Headline != row.headline) {
				t.Errorf("want %q: %+v", row.headline, c.Findings)
			}
		})
	}
}
