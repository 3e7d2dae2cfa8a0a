package sseserver

import (
	"compress/gzip"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A write is a piece of a body and the pause before it.
type write struct {
	after time.Duration
	text  string
}

// A script is a stream that needs no publishing.
type script struct {
	writes                         []write
	earlyHead, staysOpen, compress bool
}

func (s script) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	io.Copy(io.Discard, r.Body)
	w.Header().Set("Content-Type", "text/event-stream")
	out, flush := io.Writer(w), w.(http.Flusher).Flush
	if s.compress && r.Header.Get("Accept-Encoding") == "gzip" {
		w.Header().Set("Content-Encoding", "gzip")
		z := gzip.NewWriter(w)
		defer z.Close()
		out, flush = z, func() { z.Flush(); w.(http.Flusher).Flush() }
	}
	if s.earlyHead {
		flush()
	}
	for _, piece := range s.writes {
		time.Sleep(piece.after)
		io.WriteString(out, piece.text)
		flush()
	}
	if s.staysOpen {
		<-r.Context().Done()
	}
}

const (
	token = "data: {\"delta\":\"a word\"}\n\n"
	slow  = 500 * time.Millisecond
)

func tokens(n int) string { return strings.Repeat(token, n) }

// blocks cuts a body as a buffer of that size does.
func blocks(body string, size int, first, later time.Duration) (writes []write) {
	for block := range slices.Chunk([]byte(body), size) {
		writes = append(writes, write{later, string(block)})
	}
	writes[0].after = first
	return writes
}

func TestPromptnessWithoutPublishing(t *testing.T) {
	t.Parallel()
	const held, prompt, unknown = conformance.Inconclusive, conformance.Pass, conformance.Unsupported
	whole, paced := []write{{slow, tokens(20)}}, blocks(tokens(24), len(token), slow, 60*time.Millisecond)
	for name, c := range map[string]struct {
		script
		method string
		want   conformance.Verdict
	}{
		"held whole":                   {script{writes: whole}, "POST", held},
		"held whole behind a head":     {script{writes: whole, earlyHead: true}, "GET", held},
		"held whole and compressed":    {script{writes: whole, compress: true}, "POST", held},
		"held whole and left open":     {script{writes: whole, staysOpen: true}, "GET", held},
		"two events held":              {script{writes: []write{{slow, tokens(2)}}}, "POST", held},
		"held and sent in many reads":  {script{writes: blocks(tokens(2000), 4096, slow, 8*time.Millisecond)}, "POST", held},
		"held block by block":          {script{writes: blocks(tokens(300), 4096, slow, slow)}, "GET", held},
		"held behind a greeting":       {script{writes: []write{{0, token}, {slow, tokens(20)}}}, "POST", held},
		"slow first token, then paced": {script{writes: paced}, "POST", prompt},
		"paced and compressed":         {script{writes: paced, compress: true}, "GET", prompt},
		"slow first token, then fast":  {script{writes: blocks(tokens(100), len(token), slow, 2*time.Millisecond)}, "POST", prompt},
		"several events a tick":        {script{writes: blocks(tokens(24), 8*len(token), slow, slow)}, "GET", prompt},
		"history, then live events":    {script{writes: append([]write{{0, tokens(200)}}, paced...)}, "GET", prompt},
		"over at once":                 {script{writes: []write{{0, tokens(20)}}}, "POST", unknown},
		"one late event":               {script{writes: []write{{slow, token}}}, "POST", unknown},
		"one event and left open":      {script{writes: []write{{0, token}}, staysOpen: true}, "GET", unknown},
	} {
		t.Run(name, func(t *testing.T) {
			res := expect(t, c.script, wire.HTTP{Stream: wire.Request{Method: c.method}}, map[string]conformance.Verdict{
				"stream/status": conformance.Pass, "stream/events-arrive": c.want, "stream/events-arrive-with-gzip": c.want,
			})
			pointsAtProxy := slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return strings.Contains(c.Reason, "proxy_buffering") })
			if pointsAtProxy != (c.want == held) || (res.Footer.Exit == conformance.ExitHeld) != (c.want != held) {
				t.Errorf("exit %d, points at a proxy: %v", res.Footer.Exit, pointsAtProxy)
			}
		})
	}
}

func TestGzipThatHoldsEventsFails(t *testing.T) {
	t.Parallel()
	expect(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s := script{writes: blocks(tokens(8), len(token), 0, 100*time.Millisecond)}
		if r.Header.Get("Accept-Encoding") == "gzip" {
			s = script{writes: []write{{700 * time.Millisecond, tokens(8)}}, compress: true}
		}
		s.ServeHTTP(w, r)
	}), wire.HTTP{}, map[string]conformance.Verdict{"stream/events-arrive": conformance.Pass, "stream/events-arrive-with-gzip": conformance.Fail})
}
