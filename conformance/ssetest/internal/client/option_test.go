package client

import (
	"context"
	"encoding/json"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// parser is a library that reads whatever it is sent, once, and lists the options of a parser.
func parser(faults ...string) sseclient.Library {
	library := faultyLibrary(append(faults, "never reconnects", "takes any status", "takes any type", "follows nothing", "asks for anything")...)
	library.Absent = map[string]string{sseclient.Envelope: "not its job", sseclient.Reconnects: "not its job", sseclient.HTTP: "not its job"}
	return library
}

// configFor judges a library with the real probe.
func configFor(library sseclient.Library, only ...string) conformance.Config {
	cfg := conformance.Config{Target: suitetest.InGo(), Adapter: sseclient.Adapter(library)}
	cfg.Profile.Deadlines.Case = conformance.Duration(testtier.Bulk(conformance.DefaultTiming().Case))
	for _, glob := range only {
		cfg.Selection.Only = append(cfg.Selection.Only, "sse/client/"+glob)
	}
	return cfg
}

// onVirtualTime calls f with a configuration whose adapter, if it has one, is on the network in memory.
func onVirtualTime(t *testing.T, cfg conformance.Config, f func(*testing.T, conformance.Config)) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) {
		if cfg.Adapter != nil {
			cfg.Adapter = onNetworkOf(virtual.TargetContext(t), cfg.Adapter)
		}
		f(t, cfg)
	})
}

// run returns the cases that have run, on virtual time.
func run(t *testing.T, suite *conformance.Suite, cfg conformance.Config) (cases []conformance.CaseResult) {
	t.Helper()
	onVirtualTime(t, cfg, func(t *testing.T, cfg conformance.Config) {
		res, err := conformance.Run(virtual.Context(t), suite, cfg)
		if err != nil {
			t.Fatal(err)
		}
		cases = slices.DeleteFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.NotRun })
	})
	return cases
}

// runOne is [suitetest.One] on virtual time.
func runOne(t *testing.T, suite *conformance.Suite, cfg conformance.Config, id string) (res conformance.CaseResult) {
	t.Helper()
	onVirtualTime(t, cfg, func(t *testing.T, cfg conformance.Config) { res = suitetest.One(t, suite, cfg, id) })
	return res
}

// blamed returns the distinct deviations of results, each as the number of its law and its headline.
func blamed(results []conformance.CaseResult) (all []string) {
	for _, c := range results {
		for _, f := range c.Findings {
			if f.Verdict.Deviation() && c.Verdict.Deviation() {
				all = append(all, strings.TrimPrefix(f.Law, clientLaw(""))+" "+f.Headline)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

func documentedOptions(t *testing.T) (options []string) {
	page, err := os.ReadFile("../../../../spec/adapter-sse-client.md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "\n| option |")
	table, _, _ = strings.Cut(table, "\n\n")
	for _, row := range regexp.MustCompile("\n\\| `(.+?)` ").FindAllStringSubmatch(table, -1) {
		options = append(options, row[1])
	}
	return options
}

// Each documented option, in hello or in a profile, keeps cases from running that run otherwise.
func TestEveryOptionHasAnEffect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	documented := documentedOptions(t)
	if all := slices.Sorted(slices.Values(append(documented, again, retried, carries))); !slices.Equal(all, Suite().Options()) {
		t.Errorf("documented or detected: %v; needed by cases: %v", all, Suite().Options())
	}
	for _, option := range Suite().Options() {
		for _, where := range []string{"hello", "profile"} {
			t.Run(option+" in "+where, func(t *testing.T) {
				library, suite := sseclient.Library{Run: RunReference, Absent: map[string]string{}}, Suite()
				cfg := configFor(library)
				library.Absent[retried] = "its probe takes seconds"
				if where == "hello" {
					library.Absent[option] = "listed"
				} else {
					cfg.Profile.Unsupported = map[string]string{option: "listed"}
				}
				for i := range suite.Cases {
					suite.Cases[i].Run = func(context.Context, *conformance.T) {}
				}
				// Otherwise the cases about envelopes would be left out.
				cfg.Baseline = &conformance.Baseline{Held: []string{"**"}}
				if !slices.ContainsFunc(run(t, suite, cfg), func(c conformance.CaseResult) bool {
					return c.Verdict == conformance.Unsupported && strings.HasSuffix(c.Reason, ": listed")
				}) {
					t.Error("no case is unsupported for it")
				}
			})
		}
	}
}

func TestParserIsJudgedOnlyAsAParser(t *testing.T) {
	t.Parallel()
	cfg := configFor(parser())
	cfg.Selection.Skip = testtier.Pick([]string{"sse/client/limit/*"}, nil)
	passed := 0
	for _, c := range run(t, Suite(), cfg) {
		if c.Verdict == conformance.Pass {
			passed++
		} else if c.Verdict != conformance.Unsupported {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
	if passed < 70 {
		t.Errorf("only %d cases passed", passed)
	}
}

// A client that cannot reconnect is opened once by the probe, wherever and under whichever name that is said.
func TestProbeDoesNotWaitForAReconnection(t *testing.T) {
	t.Parallel()
	for _, option := range []string{sseclient.Reconnects, again} {
		var opened atomic.Int32
		library := parser()
		delete(library.Absent, sseclient.Reconnects)
		read := library.Run
		library.Run = func(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
			opened.Add(1)
			return read(ctx, order, source)
		}
		cfg := configFor(library)
		cfg.Profile.Unsupported = map[string]string{option: "not its job"}
		onVirtualTime(t, cfg, func(t *testing.T, cfg conformance.Config) {
			caps, err := conformance.Probe(virtual.Context(t), Suite(), cfg)
			if err != nil || opened.Load() != 1 || caps.Absent[sseclient.Reconnects] == "" || caps.Absent[again] == "" {
				t.Errorf("%s: opened %d times, %+v, %v", option, opened.Load(), caps, err)
			}
		})
	}
}

// However many cases one fault of a parser fails, it has one headline and one law.
func TestOneFaultOfAParserIsOneDefect(t *testing.T) {
	t.Parallel()
	all := []struct{ fault, cases, want string }{
		{"ids of their own", "id/*", "017 Forgets the last event id at an event without an id field"},
		{"unknown blocks are events", "{parse/lf,parse/cr,parse/crlf,field/*}", "012 " + noData},
		{"flushes at the end", "{parse/end-*,deviant/endless-block}", "016 Does not discard an event that the end of the stream cuts off"},
		{"needs a colon", "{field,id}/*", "007 " + noColon},
		{"every event is a message", "field/*", "014 Drops the event type"},
		{"keeps the first type", "field/*", "014 Does not let the last event field of a block decide the type"},
		{"keeps types", "{parse,field}/*", "015 Keeps the type of an event for the next event"},
		{"keeps the space", "{parse,field,id}/*", "009 Leaves an extra space at the start of the data"},
		{"decodes each read", "parse/*", "004 Destroys a multi-byte character that arrives in two reads"},
		{"lines are events", "{parse,field,id}/*", "011 Dispatches an event at each data line instead of at the blank line"},
	}
	for _, c := range testtier.Pick(all[:6], all) {
		if got := blamed(run(t, Suite(), configFor(parser(c.fault), c.cases))); !slices.Equal(got, []string{c.want}) {
			t.Errorf("%s: %q", c.fault, got)
		}
	}
}

// A limit on the length of lines is legal, whichever field meets it.
func TestSizeLimitIsNotBlamedOnTheField(t *testing.T) {
	t.Parallel()
	for fault, want := range map[string]conformance.Verdict{"limits lines": conformance.Info, "ends at long lines other than data": conformance.Fail} {
		if got := runOne(t, Suite(), configFor(parser(fault)), "sse/client/limit/long-comment"); got.Verdict != want {
			t.Errorf("%s: %s: %s", fault, got.Verdict, got.Reason)
		}
	}
}

// A minimal adapter does not know of envelopes, and so does not list the option.
func TestClientThatIgnoresEnvelopesIsNotAccused(t *testing.T) {
	t.Parallel()
	library := parser("lines decide")
	delete(library.Absent, sseclient.Envelope)
	cfg := configFor(library)
	cfg.Selection.Only = []string{"sse/client/parse/frames-lf"}
	for _, got := range run(t, Suite(), cfg) {
		t.Error("it is not left out:", suitetest.Told(got))
	}
}

func TestOneShotReaderIsJudgedOnStatuses(t *testing.T) {
	t.Parallel()
	for want, faults := range map[conformance.Verdict][]string{conformance.Pass: nil, conformance.Fail: {"takes any status"}} {
		library := faultyLibrary(append(faults, "never reconnects")...)
		library.Absent = map[string]string{sseclient.Reconnects: "not its job"}
		cfg := configFor(library)
		cfg.Profile.Deadlines.Quiet = conformance.Duration(10 * time.Millisecond)
		if got := runOne(t, Suite(), cfg, "sse/client/status/404"); got.Verdict != want {
			t.Errorf("%v: %s", faults, suitetest.Told(got))
		}
	}
}

const notePayload = `{"method": "note", "params": {"lines": ["<{text}>"]}}`

// ofMessages makes a library hand out only events of type message whose data is JSON, encoded anew and without an id.
func ofMessages(library sseclient.Library) sseclient.Library {
	read := library.Run
	if library.Absent == nil {
		library.Absent = map[string]string{}
	}
	library.Absent[sseclient.StateReported] = "it hands out only messages"
	library.Run = func(ctx context.Context, order sseclient.Order, source *sseclient.Source) error {
		inner, done := sseclient.NewSource(""), make(chan error, 1)
		go func() {
			done <- read(ctx, order, inner)
			inner.State(sseclient.Closed)
		}()
		for closed := false; !closed; {
			got := inner.Collect(context.WithoutCancel(ctx), 1, time.Minute)
			for _, e := range got.Events {
				var message map[string]any
				if e.Type == "message" && json.Unmarshal([]byte(e.Data), &message) == nil {
					message["added"] = true
					data, _ := json.Marshal(message)
					source.Event(sseclient.Event{Data: string(data)})
				}
			}
			closed = got.State == sseclient.Closed
		}
		return <-done
	}
	return library
}

func withPayload(cfg conformance.Config) conformance.Config {
	cfg.Profile.Sections = []conformance.Section{Section{Payload: notePayload}}
	cfg.Profile.Unsupported = map[string]string{retried: "its probe takes seconds"}
	return cfg
}

func TestClientOfMessagesIsJudgedWithAPayload(t *testing.T) {
	t.Parallel()
	only := testtier.Pick([]string{"{parse,field,id}/*", "reconnect/keeps-the-id"}, []string{"**"})
	passed := 0
	for _, c := range run(t, Suite(), withPayload(configFor(ofMessages(faultyLibrary()), only...))) {
		if c.Verdict == conformance.Pass {
			passed++
		} else if c.Verdict != conformance.Unsupported && !records(c.ID) {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
	if passed < 50 {
		t.Errorf("only %d cases passed", passed)
	}
	for fault, id := range map[string]string{
		"empties the id": "reconnect/keeps-the-id", "keeps the last data": "field/data-lines", "decodes each read": "parse/characters-parted",
		"CR LF is two": "parse/crlf", "folds names": "field/letter-case", "flushes at the end": "parse/end-in-a-line",
	} {
		if got := runOne(t, Suite(), withPayload(configFor(ofMessages(faultyLibrary(fault)))), "sse/client/"+id); got.Verdict != conformance.Fail {
			t.Errorf("%s: %s", fault, suitetest.Told(got))
		}
	}
}

func TestBadPayloadIsRefused(t *testing.T) {
	for template, want := range map[string]string{
		`{"a":"b"}`: "0 times", `["{text}","{text}"]`: "2 times", `{"a":{text}}`: "not JSON", `"{text}"`: "object or array", `{"{text}":1}`: "in a value",
	} {
		if err := (Section{Payload: template}).Validate(); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", template, err)
		}
	}
}

func TestChunkedStreamDoesNotAnnounceItsClose(t *testing.T) {
	t.Parallel()
	for _, id := range []string{"parse/one-event", "status/type-with-parameters"} {
		cfg := configFor(sseclient.Library{Run: RunReference, Absent: map[string]string{sseclient.Reconnects: "not needed"}})
		transcript, _ := json.Marshal(runOne(t, Suite(), cfg, "sse/client/"+id).Transcript)
		if text := string(transcript); !strings.Contains(text, "Transfer-Encoding: chunked") || strings.Contains(text, "Connection: close") {
			t.Errorf("%s: %s", id, text)
		}
		if !strings.Contains(string(transcript), "Keep-Alive: timeout=0") {
			t.Errorf("%s lets the client reuse a connection that is about to be closed: %s", id, transcript)
		}
	}
}
