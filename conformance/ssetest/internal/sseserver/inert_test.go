package sseserver

import (
	"bytes"
	"compress/gzip"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/eventbus"
	"github.com/assay/assay/spec/testtier"
)

// An inert variant is the reference without one feature. No case about that feature may pass on it.
type inert struct {
	serve   func(bus *eventbus.Bus, reference http.Handler, w http.ResponseWriter, r *http.Request) // replaces GET
	profile wire.HTTP
	want    map[string]conformance.Verdict // by id without sse/server/
}

func (v inert) check(t *testing.T) {
	bus, err := eventbus.New(eventbus.Config{RingSize: 2000})
	if err != nil {
		t.Fatal(err)
	}
	reference := referenceHandler(bus)
	mux := http.NewServeMux()
	mux.Handle("/", reference)
	mux.HandleFunc("GET /", func(w http.ResponseWriter, r *http.Request) { v.serve(bus, reference, w, r) })
	expect(t, mux, v.profile, v.want)
}

// A rewriter passes on what change makes of each write.
type rewriter struct {
	http.ResponseWriter
	change func([]byte) []byte
}

func (w rewriter) Write(p []byte) (int, error) {
	_, err := w.ResponseWriter.Write(w.change(p))
	return len(p), err
}

func (w rewriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// sendsAtTheEnd ends each stream after a while and sends its body only then. With ticks the server publishes by itself.
func sendsAtTheEnd(after time.Duration, ticks bool) func(*eventbus.Bus, http.Handler, http.ResponseWriter, *http.Request) {
	return func(bus *eventbus.Bus, reference http.Handler, w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), after)
		defer cancel()
		go func() {
			for ; ticks && ctx.Err() == nil; time.Sleep(after / 10) {
				bus.Publish(eventbus.Input{Type: "message", Value: "tick"})
			}
		}()
		out := io.Writer(w)
		if r.Header.Get("Accept-Encoding") == "gzip" {
			w.Header().Set("Content-Encoding", "gzip")
			z := gzip.NewWriter(w)
			defer z.Close()
			out = z
		}
		var body []byte
		reference.ServeHTTP(rewriter{w, func(p []byte) []byte { body = append(body, p...); return nil }}, r.WithContext(ctx))
		out.Write(body)
	}
}

// sendsWithOtherOutput holds the body back until other events fill the buffer.
func sendsWithOtherOutput(_ *eventbus.Bus, reference http.Handler, w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "text/event-stream")
	var (
		mu   sync.Mutex
		held []byte
		wg   sync.WaitGroup
	)
	hold := func(p []byte) []byte {
		mu.Lock()
		defer mu.Unlock()
		held = append(held, p...)
		return nil
	}
	wg.Go(func() { reference.ServeHTTP(rewriter{httptest.NewRecorder(), hold}, r) })
	defer wg.Wait()
	for r.Context().Err() == nil {
		time.Sleep(600 * time.Millisecond)
		mu.Lock()
		body := held
		held = nil
		mu.Unlock()
		w.Write(append(body, tokens(100)...))
		w.(http.Flusher).Flush()
	}
}

func rewrites(change func([]byte) []byte) func(*eventbus.Bus, http.Handler, http.ResponseWriter, *http.Request) {
	return func(_ *eventbus.Bus, reference http.Handler, w http.ResponseWriter, r *http.Request) {
		reference.ServeHTTP(rewriter{w, change}, r)
	}
}

func ignoresLastEventID(_ *eventbus.Bus, reference http.Handler, w http.ResponseWriter, r *http.Request) {
	r.Header.Del("Last-Event-ID")
	reference.ServeHTTP(w, r)
}

func setsID(line string) func([]byte) []byte {
	return func(p []byte) (out []byte) {
		for l := range bytes.Lines(p) {
			if bytes.HasPrefix(l, []byte("id:")) {
				l = []byte(line)
			}
			out = append(out, l...)
		}
		return out
	}
}

func TestInertVariants(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	undecided := verdicts{"stream/events-arrive": conformance.Inconclusive, "stream/events-arrive-with-gzip": conformance.Inconclusive}
	noPromise, hugePromise := referenceHTTP, referenceHTTP
	noPromise.Ring, hugePromise.Ring = 0, 5000
	for name, v := range map[string]inert{
		"sends everything at the end":             {sendsAtTheEnd(500*time.Millisecond, true), wire.HTTP{Events: "/events"}, undecided},
		"sends what was published at the end":     {sendsAtTheEnd(300*time.Millisecond, false), noPromise, undecided},
		"sends what was published at a later end": {sendsAtTheEnd(1300*time.Millisecond, false), noPromise, verdicts{"stream/events-arrive": conformance.Inconclusive}},
		"ignores Last-Event-ID":                   {ignoresLastEventID, noPromise, verdicts{"resume/goes-on-live": conformance.Unsupported, "resume/nothing-missed": conformance.Unsupported}},
		"ignores Last-Event-ID though replay is promised": {ignoresLastEventID, referenceHTTP, verdicts{
			"resume/missed-events": conformance.Fail, "resume/goes-on-live": conformance.Blocked, "resume/nothing-missed": conformance.Blocked,
		}},
		"sends no ids":             {rewrites(setsID("")), referenceHTTP, verdicts{"resume/promised-ids": conformance.Fail, "resume/goes-on-live": conformance.Unsupported}},
		"sends one id for all":     {rewrites(setsID("id: 1\n")), referenceHTTP, verdicts{"resume/promised-ids": conformance.Inconclusive}},
		"keeps less than promised": {rewrites(bytes.Clone), hugePromise, verdicts{"resume/promised-buffer": conformance.Unsupported}},
		"shortens long text in a format of its own": {rewrites(func(p []byte) []byte {
			return []byte(strings.NewReplacer("ssss", "", "data: ", "data: summary of ").Replace(string(p)))
		}), referenceHTTP, verdicts{
			"stall/holds-up-nobody": conformance.Unsupported, "stall/no-silent-gap": conformance.Unsupported,
		}},
		"drops text with line ends": {rewrites(func(p []byte) []byte {
			if bytes.Contains(p, []byte("forged")) {
				return nil
			}
			return p
		}), referenceHTTP, verdicts{"data/cannot-forge-with-lf": conformance.Info}},
		"sends nothing": {rewrites(func([]byte) []byte { return nil }), wire.HTTP{Events: "/events"}, verdicts{"stream/complete": conformance.Unsupported}},
	} {
		t.Run(name, v.check)
	}
}

func TestEventPushedOutByOtherOutput(t *testing.T) {
	t.Parallel()
	p := referenceHTTP
	p.Ring = 0
	inert{sendsWithOtherOutput, p, map[string]conformance.Verdict{"stream/events-arrive": conformance.Inconclusive}}.check(t)
}

func TestASlowPublishHidesNoBuffer(t *testing.T) {
	t.Parallel()
	bus, err := eventbus.New(eventbus.Config{})
	if err != nil {
		t.Fatal(err)
	}
	reference, p := referenceHandler(bus), referenceHTTP
	p.Ring = 0
	expect(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet {
			sendsWithOtherOutput(bus, reference, w, r)
			return
		}
		time.Sleep(450 * time.Millisecond) // until shortly before the buffer is sent
		reference.ServeHTTP(w, r)
	}), p, map[string]conformance.Verdict{"stream/events-arrive": conformance.Inconclusive})
}

// A rate limit keeps the stall from filling any buffer.
func TestRefusedEventsShowNoIsolation(t *testing.T) {
	t.Parallel()
	var once sync.Once
	v := &variant{}
	expect(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		allowed := len(r.FormValue("text")) < 1000
		if !allowed {
			once.Do(func() { allowed = true })
		}
		if !allowed {
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		v.ServeHTTP(w, r)
	}), byForm, map[string]conformance.Verdict{"stall/holds-up-nobody": conformance.Unsupported})
}

// expect runs the cases that want names, with a reply deadline of one second, and compares their verdicts.
func expect(t *testing.T, h http.Handler, p wire.HTTP, want map[string]conformance.Verdict) *conformance.Result {
	t.Helper()
	cfg := conformance.Config{Profile: conformance.Profile{Deadlines: conformance.ProfileDeadlines{Reply: conformance.Duration(time.Second)}}}
	// A third of this deadline has to be enough to fill the buffers of a stalled reader, also on a busy machine.
	cfg.Profile.Deadlines.Case = conformance.Duration(5 * time.Minute)
	for id := range want {
		cfg.Selection.Only = append(cfg.Selection.Only, "sse/server/"+id)
	}
	res := judgeWith(t, Suite(), h, p, cfg)
	got := map[string]conformance.CaseResult{}
	for _, c := range res.Cases {
		got[strings.TrimPrefix(c.ID, "sse/server/")] = c
	}
	for id, verdict := range want {
		if got[id].Verdict != verdict {
			t.Errorf("%s is %s; want %s", id, suitetest.Told(got[id]), verdict)
		}
	}
	return res
}
