package released

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// seventh has the files of 523dc800. Its test with fatal.stomp, its features and its watch ran on the broker of serveFragileBroker, and
// wrote baseline.yaml, regression.stomp and the results. heap-baseline.yaml is that of heap.js, and scenario-baseline.yaml that of the reference.
const seventh = "testdata/523dc800/"

func seventhBaseline(t *testing.T, name string) *conformance.Baseline {
	t.Helper()
	return readBaseline(t, seventh+name)
}

func TestFeaturesMatchTheirBaseline(t *testing.T) {
	b, cases := seventhBaseline(t, "baseline.yaml"), readResult(t, unzip(t, seventh+"features.jsonl.gz")).Cases
	equal(t, conformance.ExitHeld, b.CompareFeatures(cases).Exit())
	b.Limits["stomp/limit/body"] *= 2
	equal(t, conformance.ExitBroken, b.CompareFeatures(cases).Exit())
}

func TestAWatchStillSaysWhatBreaksItsApplication(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	features, app := readResult(t, unzip(t, seventh+"features.jsonl.gz")), readResult(t, unzip(t, seventh+"app.jsonl.gz"))
	var out bytes.Buffer
	check(t, report.Terminal(&out, report.Options{Laws: laws}, features, app))
	if !strings.Contains(out.String(), "risk   Selectors that compare text") || report.Join(laws, features, app).Exit() != conformance.ExitBroken {
		t.Error(&out)
	}
}

func TestFeatureFileAndBaselineHoldOnTheSameBroker(t *testing.T) {
	testtier.Slow(t)
	suite, err := stomptest.Features(stomptest.FeatureOptions{Scenarios: seventh + "features"})
	check(t, err)
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+startBroker(t))}
	stored := slices.DeleteFunc(readResult(t, unzip(t, seventh+"features.jsonl.gz")).Cases, func(c conformance.CaseResult) bool { return c.Support == nil })
	for _, c := range stored {
		if c.Verdict != conformance.NotRun {
			cfg.Selection.Only = append(cfg.Selection.Only, c.ID)
		}
	}
	res, err := conformance.Run(t.Context(), suite, cfg)
	check(t, err)
	equal(t, conformance.ExitHeld, seventhBaseline(t, "baseline.yaml").CompareFeatures(res.Cases).Exit())
	own := func(c conformance.CaseResult) bool { return strings.Contains(c.ID, "/retroactive") }
	equal(t, stored[slices.IndexFunc(stored, own)].Support.Status, res.Cases[slices.IndexFunc(res.Cases, own)].Support.Status)
}

// playScenarios runs those of a file or a folder. start, if not empty, is the command of the target.
func playScenarios(t *testing.T, path string, cfg conformance.Config, start string) *conformance.Result {
	t.Helper()
	suite, err := stomptest.ServerWith(stomptest.ServerOptions{Scenarios: seventh + path})
	check(t, err)
	cfg.Selection.Only = []string{"stomp/scenario/*"}
	if start != "" {
		launched, err := conformance.Launch(t.Context(), suite, &cfg, conformance.LaunchOptions{Command: start})
		check(t, err)
		defer launched.Stop()
	}
	res, err := conformance.Run(t.Context(), suite, cfg)
	check(t, err)
	return res
}

func requireOneKnown(t *testing.T, res *conformance.Result) {
	t.Helper()
	if f := res.Footer; f.Exit != conformance.ExitHeld || f.Baseline.Known != 1 {
		t.Errorf("exit %d, %v, %+v", f.Exit, f.Counts, f.Baseline)
	}
}

func TestScenariosKeepTheirVerdicts(t *testing.T) {
	testtier.Slow(t)
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+startBroker(t))}
	equal(t, 1, playScenarios(t, "regression.stomp", cfg, "").Footer.Counts[conformance.Pass])
	cfg.Baseline = seventhBaseline(t, "scenario-baseline.yaml")
	res := playScenarios(t, "scenarios", cfg, "")
	requireOneKnown(t, res)
	equal(t, 1, res.Footer.Counts[conformance.Pass])
}

func freePort(t *testing.T) int {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port
}

func crashes(t *testing.T, baseline string, start func(port int) string) (key string) {
	t.Helper()
	port := freePort(t)
	cfg := conformance.Config{Target: suitetest.Target(t, fmt.Sprint("tcp://127.0.0.1:", port)), Baseline: seventhBaseline(t, baseline)}
	res := playScenarios(t, "fatal.stomp", cfg, start(port))
	requireOneKnown(t, res)
	for _, c := range res.Cases {
		key += c.Crash()
	}
	return key
}

func TestBaselineExcusesItsCrash(t *testing.T) {
	testtier.Slow(t)
	equal(t, "panic in released.fragileConn.Read", crashes(t, "baseline.yaml", func(port int) string {
		return fmt.Sprintf("env BROKER_ADDRESS=127.0.0.1:%d %s broker", port, conformance.Quote(os.Args[0]))
	}))
}

// The release knew this crash only by its signal.
func TestBaselineExcusesNodeOutOfHeap(t *testing.T) {
	testtier.Slow(t)
	if _, err := exec.LookPath("node"); err != nil {
		t.Skip(err)
	}
	_, upstream, _ := net.SplitHostPort(startBroker(t))
	equal(t, "JavaScript heap out of memory (SIGABRT)", crashes(t, "heap-baseline.yaml", func(port int) string {
		return fmt.Sprintf("node --max-old-space-size=16 %sheap.js %d %s", seventh, port, upstream)
	}))
}

func TestProfileWithLimits(t *testing.T) {
	p, err := conformance.LoadProfile(seventh+"limits-profile.yaml", suites.Sections()...)
	check(t, err)
	equal(t, stomptest.Limits{
		Line: 8 << 10, Headers: 128, Body: 1 << 20, Frame: 2 << 20, SendLine: 4096, SendHeaders: 64, SendBody: 512 << 10, Subscriptions: 100,
		Transactions: 10, Receipts: 200, Unacknowledged: 300, Queue: 400, QueueBytes: 4 << 20, Waiters: 20, WriteBuffer: 8 << 20, MoonSTOMP: true,
	}, conformance.SectionOf[stomptest.ClientSection](p).Limits)
}

func TestSavedInputsOfStreamsStillFindTheirFault(t *testing.T) {
	testtier.Slow(t)

	savedInputBreaks(t, "FuzzStumblingDecoder", seventh+"fuzz-decoder-input", "STOMP-HDR-001")
	savedInputBreaks(t, "FuzzStumblingDecoderDiff", seventh+"fuzz-decoder-diff-input", "STOMP-HDR-001")
	savedInputBreaks(t, "FuzzStumblingParser", seventh+"fuzz-parser-input", "SSE-WHATWG-009")
	savedInputBreaks(t, "FuzzStumblingParserDiff", seventh+"fuzz-parser-diff-input", "SSE-WHATWG-011")
}
