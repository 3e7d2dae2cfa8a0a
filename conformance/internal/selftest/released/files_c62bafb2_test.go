package released

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// ninth has the files of c62bafb2. Its watch made the recording over WebSocket on the reference, and its features played that over TCP
// on the reference and on serveWithoutShop. The other files are of serveLoudBus: bounded is of test, and bounds and the corpus are of
// the generator property/bounds. The profile is their input.
const ninth = "testdata/c62bafb2/"

func ninthResult(t *testing.T, name string) *conformance.Result {
	t.Helper()
	return readResult(t, unzip(t, ninth+name+".jsonl.gz"))
}

func inBounded(t *testing.T, cfg conformance.Config) conformance.Config {
	t.Helper()
	var err error
	cfg.Profile, err = conformance.LoadProfile(ninth+"bounded-profile.yaml", suites.Sections()...)
	check(t, err)
	equal(t, []string{"bounded"}, cfg.Profile.Versions)
	return cfg
}

func TestBaselinesOfTheNinthReleaseMatchTheirResults(t *testing.T) {
	for name, known := range map[string]int{"bounded": 2, "bounds": 3} {
		equal(t, known, excused(t, readBaseline(t, ninth+name+"-baseline.yaml"), ninthResult(t, name).Cases...))
	}
}

func TestReplaysInBoundedShowOnlyOnTheFaultyBus(t *testing.T) {
	testtier.Slow(t)
	for _, name := range []string{"bounded", "bounds"} {
		r := readReplay(t, ninth+name+"-replay.json")
		play := func(cfg conformance.Config) conformance.CaseResult {
			return suitetest.One(t, eventbustest.Suite().ForReplay(r.Case), r.Configure(inBounded(t, cfg)), r.Case)
		}
		got, b := play(onProgram("loud-bus")), readBaseline(t, ninth+name+"-baseline.yaml")
		if got.Verdict != r.Verdict || got.Findings[0].Law != r.Laws[0] {
			t.Fatal(suitetest.Told(got))
		}
		// The entry of a case that has not run would count as fixed.
		b.Entries = slices.DeleteFunc(b.Entries, func(e conformance.BaselineEntry) bool { return e.Case != r.Case })
		equal(t, 1, excused(t, b, got))
		if got := play(conformance.Config{Target: suitetest.Target(t, "ref")}); got.Verdict != conformance.Pass {
			t.Error(suitetest.Told(got))
		}
	}
}

func TestBaselineInBoundedHoldsOnTheSameBus(t *testing.T) {
	testtier.Slow(t)
	cfg := inBounded(t, onProgram("loud-bus"))
	cfg.Baseline, cfg.Selection.Only = readBaseline(t, ninth+"bounded-baseline.yaml"), []string{"**/publish/retain-*"}
	res, err := conformance.Run(t.Context(), eventbustest.Suite(), cfg)
	check(t, err)
	if f := res.Footer; f.Exit != conformance.ExitHeld || f.Baseline.Known != 2 || f.Counts[conformance.Pass] == 0 {
		t.Errorf("exit %d, %v, %+v", f.Exit, f.Counts, f.Baseline)
	}
}

func TestCorpusInBoundedShowsItsFindingsAgain(t *testing.T) {
	testtier.Slow(t)
	cfg := inBounded(t, onProgram("loud-bus"))
	cfg.Corpus, cfg.For, cfg.Sessions, cfg.Selection.Only = t.TempDir(), time.Nanosecond, 1, []string{"**/property/bounds@bounded"}
	check(t, os.CopyFS(cfg.Corpus, os.DirFS(ninth+"corpus")))
	var stored storedCorpus
	check(t, json.Unmarshal(read(t, filepath.Join(cfg.Corpus, "eventbus-seed-1-shard-1-of-1.json")), &stored))
	res, err := conformance.Run(t.Context(), eventbustest.Suite().Campaign(), cfg)
	check(t, err)
	if len(stored.Findings) == 0 {
		t.Fatal("the corpus has no finding")
	}
	for _, f := range stored.Findings {
		if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == f.Case && c.Verdict == conformance.Fail }) {
			t.Errorf("%s does not fail", f.Case)
		}
	}
}

func TestRecordingKeepsItsHostAndItsTransport(t *testing.T) {
	testtier.Slow(t)
	virtual.Test(t, func(t *testing.T) {
		ctx := virtual.TargetContext(t)
		reference, err := broker.New(broker.Config{Server: "assay/1"})
		check(t, err)
		var serving sync.WaitGroup
		t.Cleanup(serving.Wait)
		origin, noShop := listen(ctx, t, "127.0.0.1:0"), listen(ctx, t, "127.0.0.1:0")
		serving.Go(func() { _ = reference.Serve(ctx, origin) }) // until the test ends
		serving.Go(func() { _ = serveWithoutShop(ctx, noShop) })

		app, err := stomptest.LoadApplication(stomptest.FeatureOptions{}, ninth+"recordings")
		check(t, err)
		got, err := app.Play(virtual.Context(t),
			conformance.Config{Target: suitetest.Target(t, "tcp://"+origin.Addr().String())},
			conformance.Config{Target: suitetest.Target(t, "tcp://"+noShop.Addr().String())})
		check(t, err)
		for i, name := range []string{"play-origin", "play-no-shop"} {
			equal(t, outcomes(t, ninthResult(t, name)), outcomes(t, got[i]))
			equal(t, true, got[i].Cases[0].Support.Played.OtherTransport)
		}
	})
}

func TestAPlayStillNamesTheHostAndTheTransport(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	var out bytes.Buffer
	check(t, report.ApplicationText(&out, report.Options{Laws: laws}, ninthResult(t, "play-origin"), ninthResult(t, "play-no-shop")))
	for _, want := range []string{"depends on host:shop", "uses WebSocket"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("%q is missing:\n%s", want, &out)
		}
	}
}
