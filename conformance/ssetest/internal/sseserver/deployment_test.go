package sseserver

import (
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/zstd"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func TestJobStreams(t *testing.T) {
	t.Parallel()
	jobs := func() http.Handler {
		mux, job := http.NewServeMux(), &app{}
		mux.Handle("GET /jobs/7", job)
		mux.Handle("POST /jobs/7/log", job)
		mux.HandleFunc("POST /jobs", func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Location", "jobs/7?live=1")
			io.WriteString(w, `{"result":{"id":7,"links":["http://`+r.Host+`/jobs/7","http://127.0.0.1:1/jobs/7"]}}`)
		})
		return mux
	}
	profile := func(open wire.Request, events, publish string) wire.HTTP {
		open.Method, open.Path = "POST", "/jobs"
		return wire.HTTP{Open: open, Events: events, Ring: 99, Publish: wire.Request{Method: "POST", Path: publish, Body: "{text}"}}
	}
	for _, p := range []wire.HTTP{
		profile(wire.Request{Session: "result.id"}, "/jobs/{session}", "/jobs/{session}/log"),
		profile(wire.Request{URLHeader: "Location"}, "", "{url}/log"),
		profile(wire.Request{URL: "result.links.0", Session: "result.id"}, "", "/jobs/{session}/log"),
	} {
		expect(t, jobs(), p, verdicts{"resume/missed-events": conformance.Pass})
	}
	res := judgeServer(t, Suite(), jobs(), profile(wire.Request{URL: "result.links.1"}, "", "{url}/log"), conformance.Selection{})
	if !strings.Contains(res.Footer.Stopped, "not on the target's origin") {
		t.Errorf("a URL on another origin: %+v", res.Footer)
	}
}

type flushingWriter interface {
	io.WriteCloser
	Flush() error
}

type compressing struct {
	http.ResponseWriter
	z flushingWriter
}

func (c compressing) Write(p []byte) (int, error) { return c.z.Write(p) }

func (c compressing) Flush() {
	c.z.Flush()
	c.ResponseWriter.(http.Flusher).Flush()
}

func TestBrotliAndZstdAreDecoded(t *testing.T) {
	t.Parallel()
	for _, coding := range []string{"br", "zstd"} {
		server, p := &app{}, appProfile
		p.Ring = 99
		expect(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.Method == http.MethodGet {
				w.Header().Set("Content-Encoding", coding)
				z := flushingWriter(brotli.NewWriter(w))
				if coding == "zstd" {
					z, _ = zstd.NewWriter(w, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(1<<16))
				}
				defer z.Close()
				w = compressing{w, z}
			}
			server.ServeHTTP(w, r)
		}), p, verdicts{"stream/events-arrive": conformance.Pass, "data/large": conformance.Pass})
	}
}

func TestWrongSettingsOfAFeed(t *testing.T) {
	for complaint, p := range map[string]wire.HTTP{
		"gap: status 200":           {Gap: wire.Gap{Status: 200}},
		"remove one":                {Gap: wire.Gap{Event: "reset"}, Lossy: true},
		"events -1":                 {Limits: wire.Limits{Events: -1}},
		"entry 1 is no origin":      {Replicas: []string{"http://user:secret@127.0.0.1:1"}},
		"other: publish is missing": {Other: wire.Identity{Events: "/b"}},
		"nothing tells":             {Other: wire.Identity{Publish: byForm.Publish}},
		"{url} needs":               {Shut: wire.Request{Method: "DELETE", Path: "{url}"}},
	} {
		if err := (wire.Section{HTTP: p}).Validate(); err == nil || !strings.Contains(err.Error(), complaint) {
			t.Errorf("got %v, want %q", err, complaint)
		}
	}
}
