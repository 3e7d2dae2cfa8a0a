package released

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// fifth has the files of 326287ca. test and fuzz ran on the server of go-stomp 3.1.5, and wrote the baseline again after intermittent
// was typed into it. The workers were those of the queue in deliverytest's tests, and FuzzBroker had the broker of FuzzAbortThatCommits.
const fifth = "testdata/326287ca/"

func TestBaselineWithHeldCasesAndDefects(t *testing.T) {
	b, err := conformance.LoadBaseline(fifth + "baseline.yaml")
	check(t, err)
	again := filepath.Join(t.TempDir(), "baseline.yaml")
	check(t, b.Write(again))
	equal(t, string(read(t, fifth+"baseline.yaml")), string(read(t, again)))

	rounds := readResult(t, unzip(t, fifth+"fuzz.jsonl.gz")).Cases
	if d := b.CompareDefects(rounds, time.Now(), false); d.Known != 1 || d.Exit() != conformance.ExitHeld {
		t.Errorf("defects: %+v", d)
	}
	stored := readResult(t, unzip(t, fifth+"test.jsonl.gz")).Cases
	if d := b.Compare(stored, time.Now(), false); d.Known != 4 || d.Exit() != conformance.ExitHeld {
		t.Errorf("entries: %+v", d)
	}
	for _, change := range []struct {
		id      string
		verdict conformance.Verdict
		green   bool
	}{
		{"stomp/server/nack/a-valid-nack-is-accepted@1.2", conformance.Pass, true}, // intermittent
		{"stomp/server/ack/settles-in-client-mode@1.2", conformance.Pass, false},
		{"stomp/server/connect/connected@1.2", conformance.Unsupported, false}, // held
	} {
		cases := slices.Clone(stored)
		i := slices.IndexFunc(cases, func(c conformance.CaseResult) bool { return c.ID == change.id })
		cases[i].Verdict, cases[i].Findings = change.verdict, nil
		if d := b.Compare(cases, time.Now(), false); (d.Exit() == conformance.ExitHeld) != change.green {
			t.Errorf("%+v: %+v", change, d)
		}
	}
}

func TestCorpusOfSessionsResumes(t *testing.T) {
	const generator = "stomp/server/fuzz/sessions@1.2"
	type corpusOfSessions struct {
		storedCorpus
		Sessions map[string][]string `json:"sessions"`
	}
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS(fifth+"corpus")))
	load := func() (c corpusOfSessions) {
		check(t, json.Unmarshal(read(t, filepath.Join(dir, "stomp-seed-1-shard-1-of-1.json")), &c))
		return c
	}
	want := load()
	res, err := conformance.Run(t.Context(), stomptest.Server().Campaign(), conformance.Config{
		Target: suitetest.Target(t, "ref"), Corpus: dir, For: time.Nanosecond, Sessions: 1,
		Selection: conformance.Selection{Only: []string{generator}},
	})
	check(t, err)
	equal(t, conformance.ExitHeld, res.Footer.Exit)
	want.Next++
	got := load()
	equal(t, want.storedCorpus, got.storedCorpus)
	for _, session := range want.Sessions[generator] {
		if !slices.Contains(got.Sessions[generator], session) {
			t.Errorf("the corpus has lost %s", session)
		}
	}
}

func FuzzAbortThatCommits(f *testing.F) {
	skipWithoutSavedInput(f)
	ref, err := stomptest.Server().Reference(f.Context())
	if err != nil {
		f.Fatal(err)
	}
	f.Cleanup(ref.Stop)
	address := peer.Serve(f, peer.Relays(ref.Address, strings.NewReplacer("ABORT\n", "COMMIT\n").Replace))
	stomptest.FuzzBroker(f, "tcp://"+address, suitetest.Options{Profile: ref.Profile, Only: []string{"property/one-connection@1.2"}})
}

func TestSavedFuzzInputStillFindsItsFault(t *testing.T) {
	testtier.Slow(t)
	savedInputBreaks(t, "FuzzAbortThatCommits", fifth+"fuzz-broker-input", "STOMP-TX-003")
}

func TestResultWithWorkersGivesItsScript(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	dir := t.TempDir()
	_, err = report.WriteFiles(dir, []string{"md"}, report.Options{Laws: laws}, readResult(t, unzip(t, fifth+"workers.jsonl.gz")))
	check(t, err)
	scripts, err := filepath.Glob(filepath.Join(dir, "repro", "*.py"))
	check(t, err)
	equal(t, 1, len(scripts))
}

func TestWorkersReplayGivesItsVerdict(t *testing.T) {
	r := readReplay(t, fifth+"workers-replay.json")
	testtier.Long(t) // the fault is confirmed by many schedules, each of several seconds
	settings := deliverytest.Settings{Broker: startBroker(t)}
	got := suitetest.One(t, deliverytest.Suite(), conformance.Config{
		// With this flag, any program that links deliverytest is the driver of the same queue.
		Target:  conformance.ExecTarget([]string{os.Args[0], "--assay-delivery-queue"}),
		Profile: conformance.Profile{Sections: []conformance.Section{deliverytest.Section{Delivery: settings}}}, Seed: r.Seed, Steps: r.Steps,
	}, r.Case)
	if got.Verdict != r.Verdict || got.Findings[0].Law != r.Laws[0] {
		t.Error(suitetest.Told(got))
	}
}
