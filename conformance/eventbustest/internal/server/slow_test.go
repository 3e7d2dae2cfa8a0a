package server

import (
	"bytes"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// slowWriter takes its time over the first frames of a burst.
type slowWriter struct {
	http.ResponseWriter
	wait time.Duration
}

func (w *slowWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

func (w *slowWriter) Write(p []byte) (int, error) {
	if bytes.Contains(p, []byte("b-")) {
		time.Sleep(w.wait)
		w.wait = 0
	}
	return w.ResponseWriter.Write(p)
}

// EVENTBUS-SSE-005 says how a reader is evicted, not how soon it hears of that.
func TestServerThatEvictsSlowly(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	address, stop, err := serveReference(t.Context(), func(h http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.RawQuery, "maxQueued=16") {
				w = &slowWriter{w, time.Second}
			}
			h.ServeHTTP(w, r)
		})
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	profile := Profile()
	profile.Deadlines.Reply = conformance.Duration(400 * time.Millisecond)
	profile.Deadlines.Close = conformance.Duration(3 * time.Second)
	o := suitetest.Options{Profile: profile, Only: []string{"eventbus/server/evict/last-frame"}, Baseline: &conformance.Baseline{}}
	suitetest.Run(t, Suite(), o.Config(suitetest.Target(t, "http://"+address)))
}
