package sseserver

import (
	"cmp"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A variant is a server written apart from the reference, which makes other choices.
type variant struct {
	eol, opening, between                string
	gzip, lateHead, wrap, history, noIDs bool
	ring                                 int
	gap                                  bool // a fault: what is published just after a replay is lost

	journal[string]
}

// A journal is what has been published to a server.
type journal[E any] struct {
	mu      sync.Mutex
	entries []E
	grown   chan struct{} // nil: nobody waits
}

func (j *journal[E]) log(add ...E) []E {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.entries = append(j.entries, add...)
	if add != nil && j.grown != nil {
		close(j.grown)
		j.grown = nil
	}
	return j.entries
}

// await waits for more than n entries, or for the end of the request. It then waits a moment more, so that events published together
// go out in one batch, as some of the faults need.
func (j *journal[E]) await(r *http.Request, n int) {
	j.mu.Lock()
	if j.grown == nil {
		j.grown = make(chan struct{})
	}
	grown, behind := j.grown, n < len(j.entries)
	j.mu.Unlock()
	if !behind {
		select {
		case <-grown:
		case <-r.Context().Done():
		}
	}
	time.Sleep(time.Millisecond)
}

func (v *variant) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodPost {
		v.log(r.FormValue("text"))
		return
	}
	next := len(v.log())
	_, err := fmt.Sscanf(r.Header.Get("Last-Event-ID"), "k/%x", &next)
	resumed := err == nil
	if v.history && !resumed {
		next = max(0, next-5)
	}
	if next < len(v.log())-cmp.Or(v.ring, 100) || next > len(v.log()) {
		w.WriteHeader(http.StatusGone)
		return
	}
	w.Header().Set("Content-Type", "Text/Event-Stream; charset=utf-8")
	out, z := io.Writer(w), gzip.NewWriter(w)
	if v.gzip && r.Header.Get("Accept-Encoding") == "gzip" {
		w.Header().Set("Content-Encoding", "gzip")
		out = z
	}
	write := func(text string) {
		io.WriteString(out, strings.ReplaceAll(text, "\n", cmp.Or(v.eol, "\n")))
		if out == z {
			z.Flush()
		}
		w.(http.Flusher).Flush()
	}
	if !v.lateHead {
		write(v.opening)
	}
	for ; r.Context().Err() == nil; v.await(r, next) {
		for _, text := range v.log()[next:] {
			next++
			if v.wrap {
				b, _ := json.MarshalIndent(map[string]string{"text": text}, "", " ")
				text = string(b)
			}
			block := "data: " + strings.ReplaceAll(traffic.Normalise(text), "\n", "\ndata: ") + "\n"
			if !v.noIDs {
				block += fmt.Sprintf("id:k/%x\n", next)
			}
			write(block + "\n" + v.between)
		}
		if v.gap && resumed {
			time.Sleep(30 * time.Millisecond)
			next, resumed = len(v.log()), false
		}
	}
}

var byForm = wire.HTTP{
	Publish: wire.Request{Method: "POST", Path: "/", Body: "text={text}"},
	Header:  map[string]string{"content-type": "application/x-www-form-urlencoded"},
}

// noLateCrash shortens the wait for a crash after a case, for which alone this suite uses deadlines.close.
const noLateCrash = conformance.Duration(20 * time.Millisecond)

func judgeServer(t *testing.T, suite *conformance.Suite, h http.Handler, p wire.HTTP, sel conformance.Selection) *conformance.Result {
	t.Helper()
	return judgeWith(t, suite, h, p, conformance.Config{Selection: sel})
}

// judgeWith runs a suite on virtual time.
func judgeWith(t *testing.T, suite *conformance.Suite, h http.Handler, p wire.HTTP, cfg conformance.Config) (res *conformance.Result) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) { res = serveAndJudge(t, suite, h, p, cfg) })
	return res
}

// serveAndJudge runs a suite on the network of the test.
func serveAndJudge(t *testing.T, suite *conformance.Suite, h http.Handler, p wire.HTTP, cfg conformance.Config) *conformance.Result {
	t.Helper()
	address, stop, err := Serve(virtual.TargetContext(t), h)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()
	cfg.Profile.Deadlines.Close = noLateCrash
	cfg.Target, cfg.Profile.Sections = suitetest.Target(t, "http://"+address), []conformance.Section{wire.Section{HTTP: p}}
	res, err := conformance.Run(virtual.Context(t), suite, cfg)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range res.Cases {
		for _, f := range c.Findings {
			if f.Verdict.Deviation() && (f.Headline == "" || f.Kind == "" || f.Consequence == "") {
				t.Errorf("%s has a finding without a symptom: %+v", c.ID, f)
			}
		}
	}
	return res
}

func TestLegalVariants(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for name, v := range map[string]*variant{
		"CRLF, BOM and gzip":     {eol: "\r\n", opening: "\uFEFF", gzip: true},
		"CR, comments and pings": {eol: "\r", opening: "retry:10\n\n", between: ": hi\n\nevent: ping\ndata\n\n"},
		"JSON and a late head":   {wrap: true, lateHead: true},
		"history for newcomers":  {history: true},
		"a buffer of three":      {ring: 3},
		"no ids":                 {noIDs: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var sel conformance.Selection
			if !testtier.Full() {
				sel.Skip = []string{"sse/server/stall/*", "**/buffer-size", "session/*", "departure/churn"}
			}
			res := judgeServer(t, Suite(), v, byForm, sel)
			for _, c := range res.Cases {
				if c.Verdict.Worse(conformance.Unsupported) != conformance.Unsupported {
					t.Errorf("%s is %s", c.ID, suitetest.Told(c))
				}
			}
			if res.Footer.Counts[conformance.Pass] < 22 {
				t.Errorf("too little was tested: %v", res.Footer.Counts)
			}
		})
	}
}

func TestGapBetweenReplayAndLiveFails(t *testing.T) {
	t.Parallel()
	res := judgeServer(t, Suite(), &variant{gap: true}, byForm, conformance.Selection{Only: []string{"**/while-events-are-published"}})
	if res.Footer.Counts[conformance.Fail] != 1 {
		t.Error(res.Footer.Counts)
	}
}

func TestStreamStartedByPOST(t *testing.T) {
	p := wire.HTTP{Stream: wire.Request{Method: "POST", Body: `{"stream":true}`}, Header: map[string]string{"Content-Type": "application/json"}}
	for body, exit := range map[string]int{
		"data: a\n\ndata: [DONE]\n\n": conformance.ExitHeld,
		"data: a\n\ndata: [DONE]\n":   conformance.ExitBroken,
		"data: \xff\n\n":              conformance.ExitBroken,
		": no event\n\n":              conformance.ExitInconclusive,
	} {
		res := judgeServer(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if got, _ := io.ReadAll(r.Body); string(got) != p.Stream.Body || len(r.Header["Content-Type"]) != 1 {
				t.Errorf("request %q, %v", got, r.Header)
			}
			w.Header().Set("Content-Type", "text/event-stream")
			io.WriteString(w, body)
		}), p, conformance.Selection{})
		if res.Footer.Exit != exit {
			t.Errorf("%q: exit %d, want %d: %v", body, res.Footer.Exit, exit, res.Footer.Counts)
		}
	}
}

func TestWhatIsNoStreamIsNotAccused(t *testing.T) {
	for status, remedy := range map[int]string{200: "Check the URL", 401: "--header", 307: "redirects", 405: "--data"} {
		res := judgeServer(t, Suite(), http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "hello", status) }), wire.HTTP{}, conformance.Selection{})
		if res.Footer.Exit != conformance.ExitInconclusive || !strings.Contains(res.Footer.Stopped, remedy) {
			t.Errorf("%d: %+v", status, res.Footer)
		}
	}
}
