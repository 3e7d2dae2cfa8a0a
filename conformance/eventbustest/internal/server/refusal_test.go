package server

import (
	"bytes"
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

func asksForStream(r *http.Request) bool {
	return r.Method == http.MethodGet && strings.HasSuffix(r.URL.Path, "/events")
}

// refusing answers some requests for a stream with a status.
func refusing(status int, when func(*http.Request) bool) func(http.Handler) http.Handler {
	return func(reference http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if asksForStream(r) && when(r) {
				http.Error(w, "no", status)
				return
			}
			reference.ServeHTTP(w, r)
		})
	}
}

// servesThree serves fewer streams at a time than the profile promises.
func servesThree(reference http.Handler) http.Handler {
	var open atomic.Int64
	inner := refusing(http.StatusTooManyRequests, func(*http.Request) bool { return open.Load() > 3 })(reference)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if asksForStream(r) {
			open.Add(1)
			defer open.Add(-1)
		}
		inner.ServeHTTP(w, r)
	})
}

// endsLargeQueuesInABurst ends each stream with maxQueued=2048 at its hundredth event.
func endsLargeQueuesInABurst(reference http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithCancel(r.Context())
		defer cancel()
		deviantServer{block: func(b []byte) []byte {
			if r.URL.RawQuery == "maxQueued=2048" && bytes.HasPrefix(b, []byte("id: 100\n")) {
				cancel()
			}
			if ctx.Err() != nil {
				return nil
			}
			return b
		}}.around(reference).ServeHTTP(w, r.WithContext(ctx))
	})
}

// The case that looks for a refusal or a loss reports it, and is not blocked by it.
func TestRefusalOfValidRequestIsAFinding(t *testing.T) {
	t.Parallel()
	virtual.Test(t, testRefusalOfValidRequest)
}

func testRefusalOfValidRequest(t *testing.T) {
	has := func(header, value string) func(http.Handler) http.Handler {
		return refusing(http.StatusInternalServerError, func(r *http.Request) bool { return strings.HasPrefix(r.Header.Get(header), value) })
	}
	var all []suitetest.Broken
	for _, c := range []struct {
		law, only string
		around    func(http.Handler) http.Handler
	}{
		{"EVENTBUS-LIMIT-001", "limit/as-many-as-promised", servesThree},
		{"EVENTBUS-HTTP-006", "resume/up-to-date", has("Last-Event-ID", "2")},
		{"EVENTBUS-HTTP-006", "resume/header-name-in-any-case", has("Last-Event-ID", "0")},
		{"EVENTBUS-SSE-003", "header/not-encoded", has("Accept-Encoding", "gzip")},
		{snapshotLaw, "snapshot/*", refusing(http.StatusBadRequest, func(r *http.Request) bool { return r.URL.RawQuery == "snapshot=1" })},
		{"EVENTBUS-PUBLISH-006", "frame/characters-beyond-ascii", deviantServer{block: func(b []byte) []byte {
			if bytes.Contains(b, []byte("é")) {
				return nil
			}
			return b
		}}.around},
		{DeathLaw, "robust/readers-that-vanish", endsLargeQueuesInABurst},
	} {
		address, stop, err := serveReference(virtual.TargetContext(t), c.around)
		if err != nil {
			t.Fatal(err)
		}
		defer stop()
		profile := Profile()
		profile.Versions = []string{"later"}
		all = append(all, suitetest.Broken{Name: c.only, Law: c.law, Only: []string{"eventbus/server/" + c.only}, Suite: Suite(), Config: conformance.Config{
			Target: suitetest.Target(t, "http://"+address), Profile: profile,
		}})
	}
	suitetest.GoesRed(t, len(all), all, nil)
}
