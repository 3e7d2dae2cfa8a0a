package sseproxy

import (
	"context"
	"io"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

const chat, messages, responsesPath = "/v1/chat/completions", "/v1/messages", "/v1/responses"

// serve starts a relay on the network of the test.
func serve(t *testing.T, build func(*url.URL) http.Handler) *conformance.Reference {
	t.Helper()
	proxy, err := Serve(virtual.Context(t), build)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(proxy.Stop)
	return proxy
}

// judge runs the suite on virtual time.
func judge(t *testing.T, y relay, path string, change func(*conformance.Suite, *conformance.Config) *conformance.Suite) (res *conformance.Result, headlines []string) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) { res, headlines = serveAndJudge(t, y, path, change) })
	return res, headlines
}

// serveAndJudge runs the suite on the network of the test.
func serveAndJudge(t *testing.T, y relay, path string, change func(*conformance.Suite, *conformance.Config) *conformance.Suite) (res *conformance.Result, headlines []string) {
	t.Helper()
	proxy := serve(t, y.build)
	cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address+path)}
	cfg.Profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(time.Second), Quiet: conformance.Duration(150 * time.Millisecond), Close: conformance.Duration(10 * time.Millisecond)}
	cfg.Profile.Deadlines.Case = conformance.Duration(testtier.Bulk(conformance.DefaultTiming().Case))
	if !y.lossy && !testtier.Full() {
		cfg.Selection.Skip = []string{"**/stalled-client"}
	}
	suite := Suite(proxy.Upstream)
	if change != nil {
		suite = change(suite, &cfg)
	}
	res, err := conformance.Run(virtual.Context(t), suite, cfg)
	laws, lawsErr := spec.Load()
	if err != nil || lawsErr != nil {
		t.Fatal(err, lawsErr)
	}
	m := report.Join(laws, res)
	for _, d := range m.Defects(m.Targets[0]) {
		headlines = append(headlines, string(d.Verdict)+" "+d.Headline)
	}
	return res, headlines
}

func sideBySide(t *testing.T, rows map[string]gateway, test func(t *testing.T, name string, row gateway)) {
	for i, name := range slices.Sorted(maps.Keys(rows)) {
		t.Run(name, func(t *testing.T) {
			// Each row is a run of the whole suite, so the quick tier takes every second one, and the plain relay.
			if i%2 == 1 && name != "sound" {
				testtier.Long(t)
			}
			t.Parallel()
			test(t, name, rows[name])
		})
	}
}

func TestEachFaultIsOneDefect(t *testing.T) {
	testtier.Slow(t)
	greeting := func() func(string, bool) string {
		pass, start := eachBlock(false, func(block string) string { return "event: ping\ndata: {}\n\n" + block })(), "retry: 9\ndata: connected\n\n"
		return func(read string, last bool) (out string) {
			out, start = start+pass(read, last), ""
			return out
		}
	}
	knowsOnlyLF := func() func(string, bool) string {
		var rest string
		return func(read string, _ bool) (out string) {
			rest += read
			if i := strings.LastIndex(rest, "\n\n"); i >= 0 {
				out, rest = rest[:i+2], rest[i+2:]
			}
			return out
		}
	}
	// holdsIf keeps back, until the stream ends, all from the first read that matches.
	holdsIf := func(pattern string) func() func(string, bool) string {
		re := regexp.MustCompile(pattern)
		return func() func(string, bool) string {
			var held string
			return func(read string, last bool) (out string) {
				held += read
				if last || !re.MatchString(held) {
					out, held = held, ""
				}
				return out
			}
		}
	}
	shared := eachBlock(false, func(block string) string { return block })()
	var sharing sync.Mutex
	rows := map[string]gateway{
		"sound":                        {relay{}, "/", ""},
		"sound on an LLM path":         {relay{}, messages, ""},
		"sound on a path of Responses": {relay{}, responsesPath, ""},
		"opens with a comment":         {relay{firstWords: ": streaming\n\n", pass: replacing("\n", "\n")}, "/", ""},
		"writes CR LF":                 {relay{pass: replacing("\n", "\r\n")}, "/", ""},
		"adds events of its own":       {relay{pass: greeting}, "/", ""},
		"escapes JSON anew":            {relay{pass: replacing("é", `\u00e9`)}, chat, ""},
		"voids half an event":          {relay{noAbort: true, lastWords: "\nevent: ping\ndata: {}\n\nevent: error\ndata: {}\n\n"}, messages, ""},
		"quotes what is not JSON":      {relay{pass: replacing(`^data: (hello.)\n`, "data: cannot parse $1\n")}, "/", ""},
		"passes on no header":          {relay{noHeaders: true}, "/", "lax Does not pass Last-Event-ID on, so that a client which reconnects cannot resume"},
		"answers 200 to all":           {relay{noStatus: true}, "/", "lax Does not pass on the upstream's status for 204 or 429"},
		"buffers":                      {relay{noFlush: true}, "/", "lax Holds back events until a buffer is full, despite X-Accel-Buffering: no"},
		"does not cancel":              {relay{noCancel: true}, "/", "lax Keeps the upstream request open after the client has left"},
		"hides a break":                {relay{noAbort: true}, "/", "lax Ends the response normally although the upstream's connection broke"},
		"one at a time":                {relay{lock: new(longlock.Mutex)}, "/", "lax Serves only one stream at a time"},
		"drops comments":               {relay{pass: replacing(`(?m)^:.*\n`, "")}, "/", "lax Drops the upstream's comments"},
		"decodes each read":            {relay{pass: eachRead(func(s string) string { return string([]rune(s)) })}, "/", "fail Destroys a multi-byte character that is split between reads"},
		"decodes each LLM read":        {relay{pass: eachRead(func(s string) string { return string([]rune(s)) })}, chat, "fail Destroys a multi-byte character that is split between reads"},
		"flushes the rest":             {relay{pass: eachBlock(true, func(block string) string { return block })}, "/", "fail Delivers an event that the upstream never finished"},
		"drops ids":                    {relay{pass: replacing(`(?m)^id:.*\n`, "")}, "/", "fail Drops the id"},
		"splits at U+2028":             {relay{pass: replacing("\u2028", "\ndata: ")}, "/", "fail Takes characters other than CR and LF for line ends in the data"},
		"evicts a slow client":         {relay{lossy: true, evicts: true, pass: appending("")}, "/", ""},
		"drops and sends pings":        {relay{lossy: true, noAbort: true, pass: appending("event: ping\ndata: {}\n\n")}, "/", "fail Loses events when the client stops reading for a while"},
		"drops under pressure":         {relay{lossy: true, noAbort: true, pass: appending("")}, "/", "fail Loses events when the client stops reading for a while"},
		"drops ids and types":          {relay{pass: replacing(`(?m)^(id|event): [^mcp].*\n`, "")}, "/", "fail Drops the event type or id"},
		"drops Anthropic's types":      {relay{pass: replacing(`(?m)^event:.*\n`, "")}, messages, "fail Omits the event field, which names the type of an event"},
		"starts no block":              {relay{pass: replacing(`^event: content_block_start\n.*\n\n`, "")}, messages, "fail Omits the event content_block_start"},
		"cuts at U+2028":               {relay{pass: replacing("\u2028", "\n")}, "/", "fail Cuts the data off at a Unicode line separator such as U+2028"},
		"knows only LF":                {relay{pass: knowsOnlyLF}, "/", "fail Loses events when lines end with CR or CR LF"},
		"holds large events":           {relay{pass: holdsIf(`x{64}`)}, "/", "lax Holds back the end of a large event until the upstream ends the stream, despite X-Accel-Buffering: no"},
		"looks for LF LF":              {relay{pass: holdsIf(`\r[^\n]|\r\n\r|\r$`)}, chat, "lax Holds back events until the upstream ends the stream when lines end with CR or CR LF"},
		"holds one format with CR LF":  {relay{pass: holdsIf(`message_start\r\n`)}, "/", "lax Holds back events until the upstream ends the stream when the format is Anthropic messages and lines end with CR LF"},
		"parses ids":                   {relay{pass: replacing(`(?m)^id: 0+(\d)`, "id: $1")}, "/", "fail Parses the id and writes it anew when it looks like a number"},
		"decodes entities":             {relay{pass: replacing("&amp;", "&")}, chat, "fail Decodes escape sequences in the data"},
		"corrupts its error event":     {relay{noAbort: true, lastWords: "data: {\"error\":{}}\n\n"}, chat, "fail Appends its own output to an unfinished event when the upstream breaks, which corrupts both"},
		"holds large events, and all for gzip": {
			relay{pass: holdsIf(`x{64}`), buffersForGzip: true},
			"/",
			"lax Holds back events until a buffer is full when the client accepts gzip, despite X-Accel-Buffering: no\n" +
				"lax Holds back the end of a large event until the upstream ends the stream, despite X-Accel-Buffering: no",
		},
		"shares its buffer": {relay{pass: eachRead(func(s string) string {
			sharing.Lock()
			defer sharing.Unlock()
			if !strings.Contains(s, "stream") {
				return s
			}
			return shared(s, false)
		})}, "/", "fail Mixes the data of concurrent streams"},
	}
	needCrossed := []string{"sound", "adds events of its own", "holds large events", "looks for LF LF", "holds one format with CR LF", "parses ids", "decodes entities"}
	sideBySide(t, rows, func(t *testing.T, name string, row gateway) {
		res, headlines := judge(t, row.relay, row.path, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			if !testtier.Full() && !slices.Contains(needCrossed, name) {
				cfg.Selection.Skip = append(cfg.Selection.Skip, "**/crossed/*")
			}
			if !testtier.Full() && row.path == "/" && name != "sound" {
				cfg.Selection.Skip = append(cfg.Selection.Skip, "**/llm/responses/*", "**/llm/*/{split-arguments,interleaved-calls,compact,endings,pings,usage}")
			}
			if row.lossy {
				// A third of this deadline has to be enough to fill the buffers, also on a busy machine.
				cfg.Selection.Only, cfg.Profile.Deadlines.Case = []string{"**/stalled-client"}, conformance.Duration(5*time.Minute)
			}
			return s
		})
		slices.Sort(headlines) // the report's order depends on how many cases show each
		if strings.Join(headlines, "\n") != row.want || row.want == "" && res.Footer.Exit != conformance.ExitHeld {
			t.Errorf("%v: defects %q, want %q", res.Footer.Counts, headlines, row.want)
			for _, c := range res.Cases {
				if c.Verdict.Deviation() {
					c.Transcript = nil
					t.Log(c.ID, suitetest.Told(c))
				}
			}
		}
	})
}

// The case only waits for the end of each event.
func TestMonitorSeesWhatACaseDoesNotLookAt(t *testing.T) {
	res, headlines := judge(t, relay{pass: replacing("xxend", "xend")}, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
		cfg.Selection.Only = []string{"**/prompt/large-event"}
		return s
	})
	i := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Fail })
	if i < 0 || !res.Cases[i].Findings[0].Monitored || len(headlines) != 1 {
		t.Errorf("%v: %q", res.Footer.Counts, headlines)
	}
}

func TestCrossedCasesCoverAllPairs(t *testing.T) {
	pairs := map[[2]string]bool{}
	for _, c := range crossedCases() {
		if _, name, ok := strings.Cut(c.ID, "/prompt-"); ok {
			parts := strings.SplitN(name, "-", 3)
			pairs[[2]string{parts[0], parts[1]}], pairs[[2]string{parts[0], parts[2]}], pairs[[2]string{parts[1], parts[2]}] = true, true, true
		}
	}
	ends, sizes, codings := len(crossed.LineEnds), len(crossed.Sizes), len(codingIDs)
	if want := ends*sizes + ends*codings + sizes*codings; len(pairs) != want {
		t.Errorf("%d pairs of %d", len(pairs), want)
	}
}

func TestFuzzingNamesTheCause(t *testing.T) {
	testtier.Slow(t)
	for want, y := range map[string]relay{
		"": {pass: replacing("\n", "\r")},
		"fail Destroys a multi-byte character that is split between reads": {pass: eachRead(func(s string) string { return string([]rune(s)) })},
	} {
		_, headlines := judge(t, y, "/", func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
			cfg.Selection, cfg.For = conformance.Selection{}, 1
			return s.Campaign()
		})
		if strings.Join(headlines, "\n") != want {
			t.Errorf("defects %q, want %q", headlines, want)
		}
	}
}

func TestRelayThatNeverAsksPassesNothing(t *testing.T) {
	proxy := serve(t, func(*url.URL) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "text/event-stream")
			_, _ = io.WriteString(w, "data: canned\n\n")
		})
	})
	res, err := conformance.Run(t.Context(), Suite(proxy.Upstream), conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)})
	if err != nil || res.Footer.Counts[conformance.Pass] > 0 || !strings.Contains(res.Footer.Stopped, "no request reached the upstream") {
		t.Errorf("%v, %+v", err, res.Footer)
	}
}

func TestRelayOfAnotherFormatIsNotAccused(t *testing.T) {
	silent := relay{pass: replacing(`(?s).+`, "")}
	translating := silent
	translating.upstreamPath = "/v1beta/models/assay:streamGenerateContent"
	for path, y := range map[string]relay{"/": silent, messages: translating} {
		res, headlines := judge(t, y, path, nil)
		if headlines != nil || !strings.Contains(res.Footer.Stopped, "may expect another format") {
			t.Errorf("%s: defects %q, %+v", path, headlines, res.Footer)
		}
	}
}

func TestIdleStreamIsTimed(t *testing.T) {
	for want, timeout := range map[string]time.Duration{"is ended after": 400 * time.Millisecond, "survives 800ms": time.Minute} {
		virtual.Run(t, want, func(t *testing.T) {
			proxy := serve(t, func(upstream *url.URL) http.Handler {
				return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					ctx, cancel := context.WithTimeout(r.Context(), timeout)
					defer cancel()
					referenceProxy(upstream).ServeHTTP(w, r.WithContext(ctx))
				})
			})
			cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)}
			cfg.Profile.Sections = []conformance.Section{wire.Section{HTTP: wire.HTTP{Idle: conformance.Duration(800 * time.Millisecond)}}}
			if c := suitetest.One(t, Suite(proxy.Upstream), cfg, "sse/proxy/isolation/idle-stream"); c.Verdict != conformance.Info || !strings.Contains(c.Reason, want) {
				t.Errorf("want %s: %s", want, suitetest.Told(c))
			}
		})
	}
}
