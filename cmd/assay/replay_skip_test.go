package main

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

// A memoryFeed numbers its events from 1 and keeps them in memory, so its only fault needs a restart.
type memoryFeed struct {
	mu        sync.Mutex
	events    []string
	published chan struct{} // closed and replaced by each event
}

func (f *memoryFeed) publish(text string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.events = append(f.events, fmt.Sprintf("id: %d\ndata: %s\n\n", len(f.events)+1, strings.ReplaceAll(text, "\n", "\ndata: ")))
	close(f.published)
	f.published = make(chan struct{})
}

func (f *memoryFeed) state() ([]string, <-chan struct{}) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.events, f.published
}

func (f *memoryFeed) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		text, _ := io.ReadAll(r.Body)
		f.publish(string(text))
		return
	}
	events, published := f.state()
	sent, err := strconv.Atoi(r.Header.Get("Last-Event-ID"))
	if err != nil || sent < 0 || sent > len(events) {
		sent = len(events)
	}
	w.Header().Set("Content-Type", "text/event-stream")
	for {
		_, _ = io.WriteString(w, strings.Join(events[sent:], ""))
		w.(http.Flusher).Flush()
		sent = len(events)
		select {
		case <-published:
			events, published = f.state()
		case <-r.Context().Done():
			return
		}
	}
}

func TestAReplayThatSkipsAStepIsUndecided(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const session = "fuzz/sessions/round-1"
	with := func(step string) string { return `[[{"do":"open"},{"do":"publish","count":1},{"do":"` + step + `"}]]` }
	for name, row := range map[string]struct{ id, steps, start, profile, skips string }{
		"fixed case":            {id: "session/restart", start: "./serve", skips: "a restart"},
		"restart":               {id: session, steps: with("restart"), start: "./serve", skips: "a restart"},
		"found without --start": {id: session, steps: with("restart"), skips: "a restart"},
		"resume":                {id: session, steps: with("resume"), profile: "unsupported: {replay: none}", skips: "a resume"},
		"overflow":              {id: session, steps: with("overflow"), profile: "  lossy: true", skips: "an overflow"},
		"every step is played":  {id: session, steps: with("resume"), start: "./serve"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			server := httptest.NewServer(&memoryFeed{published: make(chan struct{})})
			t.Cleanup(server.Close)
			replay, err := json.Marshal(conformance.Replay{
				Type: "replay", Format: 1, Suite: "sse-server", Case: "sse/server/" + row.id, Steps: json.RawMessage(row.steps), Start: row.start,
			})
			if err != nil {
				t.Fatal(err)
			}
			profile := writeFile(t, "deadlines: {close: 100ms, quiet: 50ms}\nhttp:\n  publish: {method: POST, path: /publish, body: '{text}'}\n"+row.profile)
			status, text := said(t, "replay", writeFile(t, string(replay)), server.URL, "--profile", profile)
			want, says := conformance.ExitHeld, "exit 0"
			if row.skips != "" {
				want, says = conformance.ExitInconclusive, "the replay skipped "+row.skips
			}
			if status != want || !strings.Contains(text, says) {
				t.Errorf("exit %d, want %d: %s", status, want, text)
			}
		})
	}
}
