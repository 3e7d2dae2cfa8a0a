package client

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// Each fault turns the cases red that are named beside it, by their ids without sse/client/.
var clientFaults = []struct{ fault, red string }{
	{"reads latin-1", "parse/utf-8 parse/charset-does-not-matter parse/characters-parted parse/octet-by-octet field/odd-types"},
	{"charset", "parse/charset-does-not-matter"},
	{"ends at bad octets", "parse/invalid-utf-8"},
	{"ends at controls", "deviant/noise deviant/controls field/nul-in-data"},
	{"knows UTF-16", "parse/utf-16-mark"},
	{"keeps the mark", "parse/byte-order-mark parse/byte-order-mark-parted parse/byte-order-mark-again"},
	{"marks eat a line", "parse/byte-order-mark-alone"},
	{"drops all marks", "parse/second-byte-order-mark parse/byte-order-mark-later"},
	{"marks at first only", "parse/byte-order-mark-again"},
	{"knows no CR", "parse/crlf parse/cr parse/mixed-endings parse/lf-crlf parse/lf-cr parse/crlf-parted parse/octet-by-octet parse/prompt-crlf"},
	{"knows no lone CR", "parse/cr parse/prompt-cr"},
	{"CR LF is two", "parse/crlf parse/crlf-parted"},
	{"reads are lines", "parse/characters-parted parse/fields-parted"},
	{"needs chunks", "parse/without-chunks"},
	{"forgets at reads", "parse/characters-parted parse/fields-parted"},
	{"waits for more", "parse/prompt-lf parse/prompt-crlf parse/prompt-cr"},
	{"repeats events", "parse/one-event parse/order parse/lf parse/frames-lf"},
	{"comments reset", "field/comment-inside limit/many-comments"},
	{"comments are events", "field/comment-alone field/comment-inside limit/many-comments limit/long-comment"},
	{"comments are fields", "field/comment-like-a-field"},
	{"last colon", "field/first-colon"},
	{"needs a colon", "field/data-without-colon field/event-without-colon id/without-colon id/empty-without-data"},
	{"trims values", "field/one-space field/tab field/space-at-the-end field/other-spaces"},
	{"trims spaces", "field/one-space"},
	{"splits at separators", "field/line-separators"},
	{"keeps the space", "field/no-space field/data-lines"},
	{"needs a space", "field/no-space retry/without-space"},
	{"ends at NUL", "field/nul-in-data"},
	{"drops controls", "deviant/controls field/other-spaces"},
	{"reads numbers", "crossed/numbers"},
	{"reads literals", "crossed/literals"},
	{"null is no id", "crossed/literals"},
	{"reads JSON", "crossed/json"},
	{"reads entities", "crossed/escapes"},
	{"fills placeholders", "crossed/templates"},
	{"trims spaces", "crossed/field-syntax"},
	{"normalises the text", "crossed/unicode"},
	{"folds names", "field/letter-case"},
	{"trims names", "field/padded-names"},
	{"names by prefix", "field/similar-names"},
	{"finds names anywhere", "field/colon-in-a-name-elsewhere deviant/html deviant/json-lines"},
	{"ends at a bad retry", "field/retry-of-letters"},
	{"ends at unknown names", "field/unknown-names field/data-parted-by-others"},
	{"unknown blocks are events", "field/unknown-alone field/type-without-data field/id-without-data field/retry-without-data parse/blank-lines"},
	{"keeps the last data", "field/data-lines field/empty-data-lines field/data-parted-by-others limit/many-data-lines"},
	{"drops empty lines", "field/empty-data-lines field/empty-data field/data-without-colon field/empty-data-of-a-type"},
	{"joins with spaces", "field/data-lines field/empty-data-lines"},
	{"trims all ends", "field/empty-data-lines"},
	{"drops empty data", "field/empty-data field/empty-data-of-a-type"},
	{"every event is a message", "field/type field/last-type field/odd-types deviant/type-error deviant/many-types-and-ids"},
	{"no type is data", "field/no-type field/empty-type"},
	{"keeps the first type", "field/last-type deviant/many-types-and-ids"},
	{"keeps types that are emptied", "field/empty-type field/event-without-colon"},
	{"types are words", "field/odd-types"},
	{"keeps its own types", "deviant/type-error"},
	{"keeps types", "field/type-once field/type-without-data"},
	{"keeps types without data", "field/type-without-data"},
	{"flushes at the end", "parse/end-in-a-block parse/end-in-a-line parse/nothing-left-over deviant/endless-block id/cut-block id/cut-line id/cut-without-data"},
	{"carries blocks over", "parse/nothing-left-over"},
	{"ids of their own", "id/stays reconnect/reports-the-id"},
	{"keeps the first id", "id/last-of-a-block"},
	{"takes NUL", "id/nul id/nul-on-reconnect"},
	{"keeps ids that are emptied", "id/empty id/without-colon id/empty-on-reconnect id/empty-without-data"},
	{"ids at once", "id/cut-block id/cut-without-data"},
	{"ids with data only", "id/without-data id/over-blocks-without-data id/empty-without-data"},
	{"ids are numbers", "id/kept-as-it-is id/outside-ascii id/long"},
	{"ids are tokens", "id/kept-as-it-is deviant/split-header-injection"},
	{"latin-1 ids", "id/outside-ascii"},
	{"short ids", "id/long"},
	{"largest id", "id/smaller"},
	{"retry is nothing", "retry/waits"},
	{"first retry", "retry/newest retry/shorter retry/in-a-cut-block retry/no-data"},
	{"retry of four digits", "retry/leading-zeros"},
	{"scatters", "retry/not-sooner"},
	{"retry by its digits", "retry/letters retry/signs retry/points retry/spaces"},
	{"retry resets", "retry/other-digits retry/letters retry/signs"},
	{"retry overflows", "retry/beyond-all-numbers"},
	{"retry per connection", "retry/over-connections"},
	{"never reconnects", "reconnect/after-the-end reconnect/after-a-reset reconnect/after-a-cut-chunk reconnect/after-a-missing-end reconnect/after-a-short-body deviant/bad-chunk"},
	{"gives up when cut", "reconnect/after-a-reset reconnect/after-a-cut-chunk reconnect/after-a-missing-end reconnect/after-a-short-body deviant/bad-chunk"},
	{"reconnects twice", "reconnect/many-times"},
	{"gives up when empty", "reconnect/empty-body"},
	{"posts again", "reconnect/same-request"},
	{"reports no id", "reconnect/reports-the-id reconnect/keeps-the-id reconnect/new-id reconnect/starting-id reconnect/id-after-a-reset"},
	{"empties the id", "reconnect/keeps-the-id reconnect/reports-the-id"},
	{"id of the first stream", "reconnect/new-id"},
	{"reports always", "reconnect/no-id-at-first reconnect/no-id-without-ids"},
	{"gives up unanswered", "reconnect/unanswered reconnect/cut-head"},
	{"outlives its user", "reconnect/shut-while-open"},
	{"asks when shut", "reconnect/shut-while-waiting"},
	{"forgets headers", "reconnect/own-headers"},
	{"asks for anything", "reconnect/no-caches"},
	{"opens late", "reconnect/state-open"},
	{"stays open", "reconnect/state-connecting"},
	{"retries refusals", "reconnect/state-closed status/204* status/404* status/5* status/4* status/20* status/299 status/plain-text status/html status/json status/longer-type " +
		"status/other-tree status/no-type status/type-in-a-parameter status/type-on-reconnect deviant/event-in-an-error-page"},
	{"takes any status", "status/201 status/400 status/500 status/404-on-reconnect status/500-on-reconnect deviant/event-in-an-error-page"},
	{"takes any type", "status/plain-text status/html status/json status/longer-type status/other-tree status/no-type status/type-in-a-parameter status/type-on-reconnect"},
	{"type by prefix", "status/longer-type status/type-with-letter-case"},
	{"type by equality", "status/type-with-parameters status/type-with-quoted-parameter status/type-with-padded status/type-with-letter-case"},
	{"type by search", "status/type-in-a-parameter status/other-tree"},
	{"follows nothing", "status/301 status/302 status/303 status/307 status/308 status/307-on-reconnect"},
	{"redirects without id", "status/307-on-reconnect"},
	{"cuts long data", "limit/line-of-4-kib limit/line-of-64-kib limit/line-of-1-mib limit/line-of-8-mib limit/many-data-lines"},
	{"loses one of many", "limit/many-events parse/order"},
	{"ends at long lines other than data", "limit/long-comment limit/long-unknown-field"},
	{"reads behind the end", "deviant/body-behind-its-end"},
	{"ends at heads", "deviant/http-in-the-body"},
	{"joins blocks", "parse/one-packet parse/blank-lines"},
	{"knows no CR", "parse/frames-crlf parse/frames-mixed parse/frames-octet-by-octet"},
	{"comments are events", "field/frames-with-comments"},
	{"lines decide", "field/frames-are-authoritative"},
	{"keeps the last data", "field/frames-over-lines"},
	{"needs a space", "field/frames-without-space"},
	{"shows bad frames", "deviant/frames-that-are-none"},
	{"shows bad ids", "deviant/frames-with-bad-ids"},
	{"is bounded early", "limit/frames"},
	{"knows no bound", "limit/frames"},
	{"newest id", "id/cursor-of-a-smaller-id"},
	{"frames without id reset", "id/cursor id/cursor-over-connections"},
	{"cursor from lines", "id/cursor-of-bad-frames"},
	{"reports always", "id/cursor-at-first id/cursor-of-idless-frames"},
	{"reports the epoch alone", "id/no-epoch-without-a-cursor"},
	{"moves the cursor early", "id/cursor-of-an-event-in-work"},
	{"asks for maxQueued always", "reconnect/asks-for-max-queued"},
}

// clientHeadlines have cases that a fault turns red, and the one headline that all must give.
var clientHeadlines = []struct{ fault, cases, headline string }{
	{"keeps the last data", "{field/data-lines,parse/cr,parse/octet-by-octet}", "Keeps only the last line of the data"},
	{"lines are events", "{field/type,field/data-lines,id/cut-block,id/stays,id/last-of-a-block,parse/crlf,parse/end-in-a-block}", "Dispatches an event at each data line instead of at the blank line"},
	{"takes NUL", "id/nul", "Does not ignore an id that contains a NUL"},
	{"keeps the last LF", "{parse/one-event,field/type}", "Leaves an extra line feed at the end of the data"},
	{"reports no id", "{id/smaller,reconnect/starting-id}", "Reconnects without Last-Event-ID"},
	{"lowers types", "field/odd-types", "Changes the letter case of the event type"},
	{"reads numbers", "crossed/*", "Parses the data and writes it anew when it looks like a number"},
	{"knows no lone CR", "{parse/cr,crossed/*}", "Does not take a lone CR for a line end"},
	{"retries 5xx", "status/5*", "Reconnects after a response with a 5xx status"},
	{"retries 204", "status/204*", "Reconnects after a response with status 204"},
	{"joins with CR LF", "field/*", "Changes the line ends of the data"},
	{"decodes each read", "parse/characters-parted", "Destroys a multi-byte character that arrives in two reads"},
	{"splits at separators", "field/*", "Truncates the data when a value contains Unicode line separators"},
	{"caps retry", "retry/waits", "Does not wait for the time that the retry field sets"},
	{"zero is no id", "id/*", "Reconnects without Last-Event-ID when the id is 0"},
	{"escapes ids", "{id/*,deviant/split-*}", "Changes an id that has spaces or punctuation"},
	{"drops repeated ids", "id/stays", "Stops delivering events when an event has an id"},
	{"follows old redirects", "status/307*", "Does not follow a 307 redirect"},
	{"type before data only", "{field/*,parse/fields-parted}", "Ignores an event field that follows the data"},
	{"loses the first", "parse/{lf,order}", "Loses the first event of a stream"},
	{"one event a read", "parse/{lf,order}", "Delivers only one of several events that arrive together"},
	{"keeps data", "parse/{lf,utf-8}", "Repeats the data of earlier events in the next event"},
	{"comments dispatch", "field/*", "Does not ignore comment lines"},
	{"forgets Accept", "reconnect/same-request", "Drops or changes the Accept header when it reconnects"},
}

func TestOneFaultHasOneHeadline(t *testing.T) {
	t.Parallel()
	for _, f := range testtier.Pick(clientHeadlines[:6], clientHeadlines) {
		t.Run(f.fault, func(t *testing.T) {
			t.Parallel()
			for _, finding := range deviations(t, f.cases, f.fault) {
				if finding.Headline != f.headline {
					t.Errorf("%+v", finding)
				}
			}
		})
	}
}

// The case compares only data, and its stream has an id too.
func TestMonitorSeesWhatACaseDoesNotLookAt(t *testing.T) {
	t.Parallel()
	for _, f := range deviations(t, "field/id-without-data", "ids with data only") {
		if !f.Monitored || f.Headline != idWithoutData {
			t.Errorf("%+v", f)
		}
	}
}

// A case about line ends fails on a client that only mishandles data lines, but not under the law of line ends.
func TestLawThatIsKeptIsNotAccused(t *testing.T) {
	t.Parallel()
	for _, f := range deviations(t, "parse/crlf", "keeps the last data") {
		if f.Law != clientLaw("011") || f.Expected != `"one\ntwo"` {
			t.Errorf("%+v", f)
		}
	}
}

// The client cannot read the usual stream that shows a line without a colon, which has several data lines.
func TestALineWithoutAColonIsNamedBesideAnotherFault(t *testing.T) {
	t.Parallel()
	for _, f := range deviations(t, "field/empty-data", "needs a colon", "keeps the last data") {
		if f.Headline != noColon {
			t.Errorf("%+v", f)
		}
	}
}

func TestTwoFaultsHaveTwoHeadlines(t *testing.T) {
	t.Parallel()
	for cases, faults := range map[string][]string{
		"parse/{lf,cr,lf-cr}":   {"keeps the last data", "knows no lone CR"},
		"{parse/lf,id/smaller}": {"keeps the last LF", "largest id"},
	} {
		headlines := map[string]bool{}
		for _, f := range deviations(t, cases, faults...) {
			headlines[f.Headline] = true
		}
		if len(headlines) != 2 {
			t.Error(faults, headlines)
		}
	}
}

// deviations returns what some cases find of a client with faults, which is something.
func deviations(t *testing.T, cases string, faults ...string) (all []conformance.Finding) {
	t.Helper()
	results := run(t, faultySuite(faults...), conformance.Config{
		Target: suitetest.Target(t, "ref"), Selection: conformance.Selection{Only: []string{"sse/client/" + cases}},
	})
	for _, c := range results {
		all = append(all, slices.DeleteFunc(c.Findings, func(f conformance.Finding) bool { return !f.Verdict.Deviation() })...)
	}
	if len(all) == 0 {
		t.Errorf("nothing was found in %d cases", len(results))
	}
	return all
}

// clientRecords are the cases that record what the standard leaves open, and so are never red.
var clientRecords = []string{
	"reconnect/accept", "reconnect/id-of-events-behind", "reconnect/first-unanswered", "status/address-after-a-redirect", "parse/frames-deviations",
}

// faultySuite is the suite of clients with one that has these faults for the reference.
func faultySuite(faults ...string) *conformance.Suite {
	profile := conformance.Profile{Deadlines: suitedef.InProcessDeadlines()}
	suite := Suite()
	if len(faults) > 0 {
		profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(800 * time.Millisecond), Case: conformance.Duration(testtier.Bulk(conformance.DefaultTiming().Case))}
		// What the probe finds out of a client with a fault would keep cases from being run.
		suite.Probe = func(context.Context, *conformance.T) conformance.Capabilities {
			return conformance.Capabilities{Settings: map[string]string{ending: endedCleanly}, State: &runState{}}
		}
	}
	suite.Reference = func(ctx context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Adapter: onNetworkOf(ctx, sseclient.Adapter(faultyLibrary(faults...))), Profile: profile, Stop: func() {}}, nil
	}
	return suite
}

// Every case can fail: some fault turns it red. A client without faults passes them all.
func TestClientFaults(t *testing.T) {
	if testing.Short() {
		t.Skip("judges a hundred clients")
	}
	t.Parallel()
	var all []suitetest.Broken
	for _, f := range clientFaults {
		b := suitetest.Broken{Name: f.fault, Suite: faultySuite(f.fault), Config: conformance.Config{Target: suitetest.Target(t, "ref"), Parallel: 8}}
		for name := range strings.FieldsSeq(f.red) {
			b.Only = append(b.Only, "sse/client/"+name)
		}
		all = append(all, b)
	}
	for _, b := range all {
		requireHeadlines(t, b.Suite)
	}
	virtual.Test(t, func(t *testing.T) {
		// TestStandingHabits turns the cases about applications red, with clients of another design.
		elsewhere := func(c conformance.Case) bool { return strings.HasPrefix(c.ID, "sse/client/application/") }
		tiersize.GoesRed(t, 6, all, slices.DeleteFunc(Suite().Cases, func(c conformance.Case) bool { return records(c.ID) || elsewhere(c) }))
	})
}

// The socket buffers do not hold the event, so a write has to wait for longer than a reply may take.
func TestSlowReaderGetsAnIntactStream(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	got := runOne(t, faultySuite("reads late"), conformance.Config{Target: suitetest.Target(t, "ref")}, "sse/client/limit/line-of-8-mib")
	if got.Verdict != conformance.Pass {
		t.Errorf("%s: %s", got.Verdict, got.Reason)
	}
}

// requireHeadlines has every case of a suite report a deviation that lacks a headline.
func requireHeadlines(t *testing.T, suite *conformance.Suite) {
	for i, c := range suite.Cases {
		suite.Cases[i].Run = func(ctx context.Context, judge *conformance.T) {
			res := judge.Try(c.Run)
			for _, f := range res.Findings {
				if f.Verdict.Deviation() && (f.Headline == "" || f.Kind == "" || f.Consequence == "") {
					t.Errorf("%s: %+v", c.ID, f)
				}
			}
			judge.Adopt(res, res.Findings...)
		}
	}
}

func TestFaultlessClient(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	for _, c := range run(t, faultySuite(), conformance.Config{Target: suitetest.Target(t, "ref"), Parallel: manyClients}) {
		if c.Verdict != conformance.Pass && (c.Verdict != conformance.Info || !records(c.ID)) {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}

// records reports whether a case is one of clientRecords.
func records(id string) bool {
	return slices.Contains(clientRecords, strings.TrimPrefix(id, "sse/client/"))
}

func TestOneRepeatAfterA401IsNoReconnect(t *testing.T) {
	t.Parallel()
	for fault, want := range map[string]conformance.Verdict{"authenticates once": conformance.Pass, "retries refusals": conformance.Fail} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Selection: conformance.Selection{Only: []string{"sse/client/status/401"}}}
		if results := run(t, faultySuite(fault), cfg); len(results) != 1 || results[0].Verdict != want {
			t.Errorf("%s: want %s, got %+v", fault, want, results)
		}
	}
}
