package released

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// tenth has the files of 6701c7f1. The folder gotest has what the Go tests of targets_6701c7f1_test.go wrote. The other files are of
// serveAborting: those named sessions and the corpus are of the generator fuzz/sessions, and features is of the feature file.
const tenth = "testdata/6701c7f1/"

const sessionsGenerator = "stomp/server/fuzz/sessions@1.2"

// onAborting is for a test under virtual.Test.
func onAborting(t *testing.T) conformance.Config {
	t.Helper()
	ctx := virtual.TargetContext(t)
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	l := listen(ctx, t, "127.0.0.1:0")
	serving.Go(func() { _ = serveAborting(ctx, l) }) // until the test ends
	return conformance.Config{Target: suitetest.Target(t, "tcp://"+l.Addr().String())}
}

// inUsersFolder runs a test in a process of its own, in a copy of the folder in which 6701c7f1 ran it. The test has to pass.
func inUsersFolder(t *testing.T, test string) {
	t.Helper()
	program, err := os.Executable()
	check(t, err)
	cmd := exec.CommandContext(t.Context(), program, "-test.v", "-test.run", "^"+test+"$")
	cmd.Dir = t.TempDir()
	check(t, os.CopyFS(cmd.Dir, os.DirFS(tenth+"gotest")))
	if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), "--- PASS: "+test+" ") {
		t.Errorf("%v\n%s", err, out)
	}
}

func TestBaselinesOfGoTestsStillExcuseTheirDefects(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	var waiting sync.WaitGroup // most of them wait for a deadline
	for _, test := range []string{"TestAbortingBroker", "FuzzAbortingBroker", "TestTickingFeed", "FuzzTrimmingParser", "TestFoldingTable", "TestRacyTable"} {
		waiting.Go(func() { t.Run(test, func(t *testing.T) { inUsersFolder(t, test) }) })
	}
	waiting.Wait()
}

func TestATaggedInputStillFindsItsFault(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	savedInputBreaks(t, "FuzzAbortingBroker", tenth+"gotest/testdata/fuzz/FuzzAbortingBroker/b9c4acfb3991e4ee", "STOMP-TX-003", "property/one-connection@1.2")
}

// tags.txt has a line for each generator, with its id and its tag.
func TestTagsKeepTheirGenerators(t *testing.T) {
	generatorsBeside := map[string][]conformance.Instance{}
	for _, s := range suites.All() {
		generators := conformance.Instances(s.Campaign().Cases)
		for _, in := range generators {
			generatorsBeside[in.ID()] = generators
		}
	}
	for line := range strings.Lines(string(read(t, tenth+"tags.txt"))) {
		id, tag, _ := strings.Cut(strings.TrimSpace(line), " ")
		if generatorsBeside[id] == nil {
			t.Errorf("%s is gone", id)
		} else if picked, steps := new(gofuzz.Inputs).Pick(generatorsBeside[id], []byte(tag+"\nsteps")); picked.ID() != id || string(steps) != "steps" {
			t.Errorf("%s named %s, and names %s", tag, id, picked.ID())
		}
	}
}

func TestAReplayOfAScenarioShowsOnlyOnTheFaultyBroker(t *testing.T) {
	r, b := readReplay(t, tenth+"sessions-replay.json"), readBaseline(t, tenth+"sessions-baseline.yaml")
	equal(t, 1, excused(t, b, readResult(t, unzip(t, tenth+"sessions.jsonl.gz")).Cases...))
	virtual.Test(t, func(t *testing.T) {
		got := replay(t, r, onAborting(t))
		if got.Verdict != r.Verdict || got.Findings[0].Law != r.Laws[0] {
			t.Fatal(suitetest.Told(got))
		}
		equal(t, 1, excused(t, b, got))
		if got := replay(t, r, conformance.Config{Target: suitetest.Target(t, "ref")}); got.Verdict != conformance.Pass {
			t.Error(suitetest.Told(got))
		}
	})
}

func TestACorpusOfScenariosKeepsItsFindingAndItsSessions(t *testing.T) {
	testtier.Slow(t)
	var stored, kept struct {
		storedCorpus
		Sessions map[string][]string `json:"sessions"`
	}
	data, file := unzip(t, tenth+"corpus.json.gz"), filepath.Join(t.TempDir(), "stomp-seed-1-shard-1-of-1.json")
	check(t, json.Unmarshal(data, &stored))
	check(t, os.WriteFile(file, data, 0o600))
	virtual.Test(t, func(t *testing.T) {
		cfg := onAborting(t)
		cfg.Corpus, cfg.For, cfg.Sessions, cfg.Selection.Only = filepath.Dir(file), time.Nanosecond, 1, []string{sessionsGenerator}
		res, err := conformance.Run(virtual.Context(t), stomptest.Server().Campaign(), cfg)
		check(t, err)
		if id := stored.Findings[0].Case; !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == id && c.Verdict == conformance.Fail }) {
			t.Errorf("%s does not fail", id)
		}
	})
	check(t, json.Unmarshal(read(t, file), &kept))
	equal(t, stored.Findings, kept.Findings)

	// A campaign passes over a session that it cannot read, and a scenario file is refused for that.
	scenarios := t.TempDir()
	for i, session := range stored.Sessions[sessionsGenerator] {
		check(t, os.WriteFile(filepath.Join(scenarios, fmt.Sprintf("session-%d.stomp", i)), []byte(session), 0o600))
	}
	suite, err := stomptest.ServerWith(stomptest.ServerOptions{Scenarios: scenarios})
	check(t, err)
	equal(t, len(stored.Sessions[sessionsGenerator]), len(suite.Cases)-len(stomptest.Server().Cases))
}

func TestAMarkedOutcomeOfAFeatureIsStillAHarm(t *testing.T) {
	supportIn := func(res *conformance.Result) []any {
		s := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Support != nil && strings.Contains(c.ID, "/commit/") })]
		return []any{s.Support.Status, s.Feature.Harms[s.Support.Detail]}
	}
	stored := supportIn(readResult(t, unzip(t, tenth+"features.jsonl.gz")))
	equal(t, result.HarmLoses, stored[1])
	suite, err := stomptest.Features(stomptest.FeatureOptions{Scenarios: tenth + "features"})
	check(t, err)
	virtual.Test(t, func(t *testing.T) {
		cfg := onAborting(t)
		cfg.Selection.Only = []string{"**/commit/*"}
		res, err := conformance.Run(virtual.Context(t), suite, cfg)
		check(t, err)
		equal(t, stored, supportIn(res))
	})
}
