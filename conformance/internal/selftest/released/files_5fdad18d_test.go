package released

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// eighth has the files of 5fdad18d. Its watch made the recordings on the sound windowBroker, and its features played them on both forms.
// The files named witness are of the faulty tickingFeed. The other results, baselines and replays are of the faulty windowBroker: setting
// is of test, and fuzz and varied are of the generators fuzz/settings and varied/settings. The feature file and the profiles are its input.
const eighth = "testdata/5fdad18d/"

func eighthResult(t *testing.T, name string) *conformance.Result {
	t.Helper()
	return readResult(t, unzip(t, eighth+name+".jsonl.gz"))
}

func eighthBaseline(t *testing.T, name string) *conformance.Baseline {
	t.Helper()
	return readBaseline(t, eighth+name+"-baseline.yaml")
}

// onWindowBroker is for a test under virtual.Test, in whose network the address of the profile's metrics page is free.
func onWindowBroker(t *testing.T, faulty bool, profile conformance.Profile) conformance.Config {
	t.Helper()
	ctx := virtual.TargetContext(t)
	b := serveWindowBroker(ctx, t, listen(ctx, t, "127.0.0.1:0"), faulty)
	page, err := profile.Leak.Page()
	check(t, err)
	if page != nil {
		serveHTTP(t, listen(ctx, t, page.Host), b)
	}
	return conformance.Config{Target: suitetest.Target(t, "tcp://"+b.Addr().String()), Profile: profile}
}

func onTickingFeed(t *testing.T, faulty bool, profile conformance.Profile) conformance.Config {
	t.Helper()
	l := listen(virtual.TargetContext(t), t, "127.0.0.1:0")
	serveHTTP(t, l, tickingFeed(faulty))
	return conformance.Config{Target: suitetest.Target(t, "http://"+l.Addr().String()+"/events"), Profile: profile}
}

func serverWithWindow(t *testing.T) *conformance.Suite {
	t.Helper()
	suite, err := stomptest.ServerWith(stomptest.ServerOptions{Features: eighth + "features"})
	check(t, err)
	return suite
}

// excused returns how many deviations a baseline excuses, and fails unless that is all of them.
func excused(t *testing.T, b *conformance.Baseline, cases ...conformance.CaseResult) int {
	t.Helper()
	d := b.Compare(cases, time.Now(), false)
	if len(b.Defects) > 0 {
		d = b.CompareDefects(cases, time.Now(), false)
	}
	if d.Exit() != conformance.ExitHeld {
		t.Errorf("%+v", d)
	}
	return d.Known
}

func TestBaselinesOfTheEighthReleaseMatchTheirResults(t *testing.T) {
	for name, known := range map[string]int{"setting": 2, "fuzz": 2, "varied": 6, "witness": 1, "leak": 1} {
		t.Run(name, func(t *testing.T) {
			equal(t, known, excused(t, eighthBaseline(t, name), eighthResult(t, name).Cases...))
		})
	}
}

func TestReplaysOfTheEighthReleaseShowOnlyOnTheFaultyTarget(t *testing.T) {
	testtier.Slow(t)
	for _, c := range []struct {
		name  string
		suite *conformance.Suite
		on    func(t *testing.T, faulty bool, profile conformance.Profile) conformance.Config
	}{
		{"setting", serverWithWindow(t), onWindowBroker},
		{"fuzz", stomptest.Server(), onWindowBroker}, // a session holds its setting, and needs no feature file
		{"varied", serverWithWindow(t), onWindowBroker},
		{"witness", ssetest.Server(), onTickingFeed},
		{"leak", stomptest.Server(), onWindowBroker},
	} {
		r := readReplay(t, eighth+c.name+"-replay.json")
		play := func(t *testing.T, faulty bool) conformance.CaseResult {
			var profile conformance.Profile
			if r.Profile != "" {
				var err error
				profile, err = conformance.LoadProfile(eighth+r.Profile, suites.Sections()...)
				check(t, err)
			}
			return suitetest.One(t, c.suite.ForReplay(r.Case), r.Configure(c.on(t, faulty, profile)), r.Case)
		}
		virtual.Run(t, c.name+"/faulty", func(t *testing.T) {
			got := play(t, true)
			same := func(f conformance.Finding) bool { return f.Law == r.Laws[0] && f.Key() == r.Findings[0].Key() }
			if got.Verdict != r.Verdict || !slices.ContainsFunc(got.Findings, same) {
				t.Fatal(suitetest.Told(got))
			}
			b := eighthBaseline(t, c.name)
			// The entry of a case that has not run would count as fixed.
			b.Entries = slices.DeleteFunc(b.Entries, func(e conformance.BaselineEntry) bool { return e.Case != r.Case })
			equal(t, 1, excused(t, b, got))
		})
		virtual.Run(t, c.name+"/sound", func(t *testing.T) {
			if got := play(t, false); got.Verdict != conformance.Pass {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

// A replay skips the search, so only a new run shows that the cases still report what the baseline lists.
func TestBaselineOfSettingsHoldsOnTheSameBroker(t *testing.T) {
	testtier.Slow(t)
	virtual.Test(t, func(t *testing.T) {
		cfg := onWindowBroker(t, true, conformance.Profile{})
		cfg.Baseline = eighthBaseline(t, "setting")
		cfg.Selection.Only = []string{"settings/prefetch", "settings/window", "settings/lease", "settings/bookmark"}
		res, err := conformance.Run(virtual.Context(t), serverWithWindow(t), cfg)
		check(t, err)
		if f := res.Footer; f.Exit != conformance.ExitHeld || f.Baseline.Known != 2 || f.Counts[conformance.Pass] != 2 {
			t.Errorf("exit %d, %v, %+v", f.Exit, f.Counts, f.Baseline)
		}
	})
}

func TestNeutralLinesKeepTheirMeaning(t *testing.T) {
	features, err := scenario.Load(eighth+"features", scenario.Vocabulary{Features: true})
	check(t, err)
	var got []string
	for _, s := range features[0].Settings {
		text := fmt.Sprintf("%s: %s %v", s.Kind, s.Name(), s.Conditions)
		for _, f := range s.Frames {
			for _, h := range f.Headers {
				text += fmt.Sprintf(", %s %s:%s", f.Command, h.Name, h.Value)
			}
		}
		got = append(got, text)
	}
	equal(t, []string{
		"window: SUBSCRIBE has x-window:1 under ack:auto [queue auto-ack], SUBSCRIBE x-window:1",
		"lease: SUBSCRIBE has x-lease [queue one-subscriber emptied], SUBSCRIBE x-lease:{name}, SEND x-lease:yes",
		"bookmark: CONNECT has x-bookmark [topic others-send distinct-ids removed-later], CONNECT x-client:{unique}, " +
			"SUBSCRIBE x-bookmark:{unique}, UNSUBSCRIBE x-bookmark:{unique}",
	}, got)
	equal(t, []string{"prefetch", "group"}, features[0].Excluded)
}

// outcomes has what a play says of each recording, without the wording of a difference.
func outcomes(t *testing.T, res *conformance.Result) map[string]string {
	t.Helper()
	all := map[string]string{}
	for _, c := range res.Cases {
		if c.Support == nil || c.Support.Played == nil {
			t.Fatal(suitetest.Told(c))
		}
		p := c.Support.Played
		all[c.ID] = fmt.Sprintf("%s, origin %t, %d messages, left out %q, unplayed %q", c.Support.Status, p.Origin, p.Messages, p.LeftOut, p.Unplayed)
		for _, d := range p.Differences {
			all[c.ID] += fmt.Sprintf(", %s at line %d with %q", d.Kind, d.Line, d.Headers)
		}
	}
	return all
}

func TestRecordingsPlayAsTheyDid(t *testing.T) {
	testtier.Slow(t)
	virtual.Test(t, func(t *testing.T) {
		app, err := stomptest.LoadApplication(stomptest.FeatureOptions{}, eighth+"recordings")
		check(t, err)
		got, err := app.Play(virtual.Context(t), onWindowBroker(t, false, conformance.Profile{}), onWindowBroker(t, true, conformance.Profile{}))
		check(t, err)
		equal(t, outcomes(t, eighthResult(t, "play-sound")), outcomes(t, got[0]))
		equal(t, outcomes(t, eighthResult(t, "play-faulty")), outcomes(t, got[1]))
	})
}

func TestAPlayStillSaysWhatBreaksItsApplication(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	sound, faulty := eighthResult(t, "play-sound"), eighthResult(t, "play-faulty")
	equal(t, conformance.ExitHeld, report.Join(laws, sound).Exit())
	equal(t, conformance.ExitBroken, report.Join(laws, sound, faulty).Exit())
	var out bytes.Buffer
	check(t, report.ApplicationText(&out, report.Options{Laws: laws}, sound, faulty))
	for _, want := range []string{"Delivers a message to /queue/orders once more", "recordings/orders.stomp:47", "activemq.prefetchSize:1"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is missing:\n%s", want, &out)
		}
	}
}

func TestResultWithAWitnessGivesItsScript(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	dir := t.TempDir()
	_, err = report.WriteFiles(dir, []string{"md"}, report.Options{Laws: laws}, eighthResult(t, "witness"))
	check(t, err)
	scripts, err := os.ReadDir(filepath.Join(dir, "repro"))
	check(t, err)
	if len(scripts) != 1 || !bytes.Contains(read(t, filepath.Join(dir, "repro", scripts[0].Name())), []byte("witness")) {
		t.Errorf("no script with a witness: %v", scripts)
	}
}

func TestProfilesOfTheEighthRelease(t *testing.T) {
	p, err := conformance.LoadProfile(eighth+"leak-profile.yaml", suites.Sections()...)
	check(t, err)
	equal(t, conformance.ProfileLeak{
		Metrics: "http://127.0.0.1:18582/metrics", Gauges: []string{"subscriptions"}, Release: conformance.Duration(2 * time.Second),
	}, p.Leak)

	p, err = conformance.LoadProfile(eighth+"subscribe-profile.yaml", suites.Sections()...)
	check(t, err)
	h := conformance.SectionOf[ssetest.Section](p).HTTP
	equal(t, []any{"POST", "/api/realtime", `{"clientId":"{first.clientId}"}`, true}, []any{h.Subscribe.Method, h.Subscribe.Path, h.Subscribe.Body, h.Unordered})
}

func TestSavedInputsOfDecodertestAndParsertestStillFindTheirFault(t *testing.T) {
	testtier.Slow(t)
	const pieces = "pieces of 5, 5, 5 bytes"
	savedInputBreaks(t, "FuzzDecodertest", eighth+"decodertest-input", "STOMP-HDR-001", `"SEND\n~~:\n\n\x00"`)
	savedInputBreaks(t, "FuzzDecodertestStream", eighth+"decodertest-stream-input", "STOMP-FRAME-001", `"SEND\n0:000\n\r\n0\x00"`, pieces)
	savedInputBreaks(t, "FuzzDecodertestDiff", eighth+"decodertest-diff-input", "STOMP-HDR-001", `"MESSAGE\n0:0\n\r\n\x00"`, pieces)
	savedInputBreaks(t, "FuzzParsertest", eighth+"parsertest-input", "SSE-WHATWG-011", `"data:~~\n\n"`)
	savedInputBreaks(t, "FuzzParsertestStream", eighth+"parsertest-stream-input", "SSE-WHATWG-011", `"00\ndata:00000\n\n"`, pieces)
	savedInputBreaks(t, "FuzzParsertestDiff", eighth+"parsertest-diff-input", "SSE-WHATWG-011", `"data:00000000\n\n"`, pieces)
}
