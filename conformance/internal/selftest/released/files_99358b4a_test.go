package released

import (
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/partstest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// sixth has the files of 99358b4a. parts-adapter is the Python adapter that it extracted, with a dedupe table that was changed to join
// scope and id. The other targets are in targets_99358b4a_test.go.
const sixth = "testdata/99358b4a/"

func sixthBaseline(t *testing.T, name string) *conformance.Baseline {
	t.Helper()
	b, err := conformance.LoadBaseline(sixth + name + "-baseline.yaml")
	check(t, err)
	return b
}

func TestFilesOfTheSixthReleaseOpenWhole(t *testing.T) {
	for _, name := range []string{"parts", "lockstep", "feed", "outbox"} {
		readReplay(t, sixth+name+"-replay.json")
		readResult(t, unzip(t, sixth+name+".jsonl.gz"))
	}
	for _, name := range []string{"parts", "lockstep", "feed"} {
		again := filepath.Join(t.TempDir(), "baseline.yaml")
		check(t, sixthBaseline(t, name).Write(again))
		equal(t, string(read(t, sixth+name+"-baseline.yaml")), string(read(t, again)))
	}
}

// showsAgain demands the recorded verdict and law of a replay.
func showsAgain(t *testing.T, name string, cfg conformance.Config) conformance.CaseResult {
	t.Helper()
	r := readReplay(t, sixth+name+"-replay.json")
	suite, _ := suites.Named(r.Suite)
	got := suitetest.One(t, suite.ForReplay(r.Case), r.Configure(cfg), r.Case)
	if got.Verdict != r.Verdict || !slices.ContainsFunc(got.Findings, func(f conformance.Finding) bool { return f.Law == r.Laws[0] }) {
		t.Fatal(suitetest.Told(got))
	}
	return got
}

// stillExcused demands that a stored baseline excuses its finding, and that the key alone would not.
func stillExcused(t *testing.T, name string, got conformance.CaseResult) {
	t.Helper()
	b := sixthBaseline(t, name)
	if d := b.CompareDefects([]conformance.CaseResult{got}, time.Now(), false); d.Known != 1 || d.Exit() != conformance.ExitHeld {
		t.Errorf("%+v; %s", d, suitetest.Told(got))
	}
	for i := range b.Defects {
		b.Defects[i].Headline = "Another defect with this key"
	}
	if d := b.CompareDefects([]conformance.CaseResult{got}, time.Now(), false); len(d.New) != 1 {
		t.Errorf("another defect's entry excuses it: %+v", d)
	}
}

func onProgram(name string) conformance.Config {
	return conformance.Config{Target: conformance.ExecTarget([]string{os.Args[0], name})}
}

func TestLockstepReplayAndItsBaseline(t *testing.T) {
	testtier.Slow(t)
	stillExcused(t, "lockstep", showsAgain(t, "lockstep", onProgram("bus")))
}

func TestFeedReplayAndItsBaseline(t *testing.T) {
	testtier.Slow(t)
	server := httptest.NewServer(newSkippingFeed())
	t.Cleanup(server.Close)
	profile, err := conformance.LoadProfile(sixth+"feed-profile.yaml", suites.Sections()...)
	check(t, err)
	stillExcused(t, "feed", showsAgain(t, "feed", conformance.Config{Target: suitetest.Target(t, server.URL), Profile: profile}))
}

func TestReplayWithASendersStore(t *testing.T) {
	testtier.Slow(t)
	showsAgain(t, "outbox", onProgram("shop"))
}

func TestPartsAdapterWithItsReplayAndBaseline(t *testing.T) {
	testtier.Slow(t)
	python, err := exec.LookPath("python3")
	if err != nil {
		t.Skip(err)
	}
	cfg := conformance.Config{Target: conformance.ExecTarget([]string{python, "-B", sixth + "parts-adapter/example.py"})}
	showsAgain(t, "parts", cfg)

	cfg.Baseline = sixthBaseline(t, "parts")
	cfg.Selection.Only = append([]string{cfg.Baseline.Entries[0].Case}, cfg.Baseline.Held...)
	suite, _ := suites.Named("parts")
	res, err := conformance.Run(t.Context(), suite, cfg)
	check(t, err)
	if f := res.Footer; f.Exit != conformance.ExitHeld || f.Baseline.Known != 1 || f.Counts[conformance.Pass] != 5 {
		t.Errorf("exit %d, %v, %+v", f.Exit, f.Counts, f.Baseline)
	}
}

func FuzzForgetfulTable(f *testing.F) {
	skipWithoutSavedInput(f)
	partstest.FuzzDedupeTable(f, func(testing.TB) partstest.DedupeTable { return forgetfulTable{} }, partstest.DedupeContract{Durable: true})
}

func TestSavedInputOfAPartStillFindsItsFault(t *testing.T) {
	testtier.Slow(t)
	savedInputBreaks(t, "FuzzForgetfulTable", sixth+"fuzz-parts-input", "PARTS-DEDUPE-004")
}
