// Package suitetest runs suites from Go tests. It can run a suite on a user's target, with one subtest per case; on the suite's own
// reference; on deliberately broken targets, which the suite must detect; and on hostile targets, which must not hang the run.
//
// This package is for everybody who runs a suite under go test: the helpers of the suites take its [Options].
package suitetest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/goadvice"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/suiterun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// Options configures the test of a user's target. The zero value runs every case.
type Options struct {
	Profile conformance.Profile // credentials, names, deadlines and unsupported features; may be zero
	Only    []string            // globs over case ids, or law ids; empty: all
	// Baseline lists known deviations. A case that deviates as listed passes, and one that no longer deviates fails. If it is nil, the
	// test reads testdata/assay/NAME.yaml, where NAME is its own name. ASSAY_WRITE_BASELINE=1 go test writes the file.
	Baseline *conformance.Baseline
	// Scenarios is a file or a folder of tests that are written as text (docs/scenarios.md). Only stomptest.TestBroker reads it.
	Scenarios string
}

// Config returns the configuration for a run on target with these options.
func (o Options) Config(target conformance.Target) conformance.Config {
	return conformance.Config{
		Target: target, Profile: o.Profile, Baseline: o.Baseline, Selection: conformance.Selection{Only: o.Only},
	}
}

// AllowRestarts says that everything around a test may run again in other processes, while the first one still runs: TestMain, the
// parent tests, and what the test has done so far, each with its tear-down. Call it before a helper, in that test or in a parent.
//
// A helper then runs its target in a second process, where a crash is a defect like any other, and a server gets virtual time. Without
// the call, it does so only if nothing but the test function would be repeated.
func AllowRestarts(t testing.TB) { second.Allow(t) }

// Target parses a target as written on the command line. An empty string selects the reference.
func Target(t testing.TB, text string) conformance.Target {
	t.Helper()
	target, err := conformance.ParseTarget(text)
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	return target
}

// InGo returns the target for a run whose Config supplies an in-process adapter.
func InGo() conformance.Target { return conformance.Target{Spec: "go", Scheme: "go"} }

// Run runs a suite in this process, and reports each case that ran as a subtest. It reads and writes a baseline as the helpers of the
// suites do; see [Options].
//
// A violated MUST or an inconclusive result fails the subtest. A violated SHOULD or an informational result is logged. Cases that do
// not apply are skipped. Only the cases that -run and -skip select are played.
func Run(t *testing.T, suite *conformance.Suite, cfg conformance.Config) {
	t.Helper()
	suiterun.Run(t, suite, cfg, suiterun.AsConfigured{})
}

// One runs one instance of a case, named by its id with the version, and returns its result. A case that is meant for another kind of
// target is unsupported.
func One(t testing.TB, suite *conformance.Suite, cfg conformance.Config, id string) conformance.CaseResult {
	t.Helper()
	hosted.UncacheIfElsewhere(cfg.Target)
	cfg.Selection = conformance.Selection{Only: []string{id}}
	for _, c := range run(t, suite, cfg).Cases {
		if c.ID != id {
			continue
		}
		if c.Unfinished {
			testlog.Of(t).Fatalf("%s did not end: %s", id, oneline.Safe(c.Reason))
		}
		if c.Verdict == conformance.NotRun {
			c.Verdict = conformance.Unsupported
		}
		return c
	}
	testlog.Of(t).Fatalf("%s is not among the cases", id)
	return conformance.CaseResult{}
}

// run runs a suite; no result at all ends the test.
func run(t testing.TB, suite *conformance.Suite, cfg conformance.Config) *conformance.Result {
	t.Helper()
	res, err := conformance.Run(virtual.Context(t), suite, cfg)
	if err != nil {
		testlog.Of(t).Fatal(goadvice.Of(suite).Text(err.Error()))
	}
	return res
}

// Asked returns the operations that a case sent to its adapter, in order.
func Asked(c conformance.CaseResult) (ops []string) {
	for _, r := range c.Transcript {
		var request struct {
			Op string `json:"op"`
		}
		if r.Dir == ">" && json.Unmarshal([]byte(r.Text), &request) == nil {
			ops = append(ops, request.Op)
		}
	}
	return ops
}

// Told formats a result for a test log: the verdict, the findings, the notes and the transcript.
func Told(c conformance.CaseResult) string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s: %s", c.Verdict, oneline.Safe(c.Reason))
	for _, f := range c.Findings {
		if f.Headline != "" {
			fmt.Fprintf(&out, "\n%s", oneline.Safe(f.Headline))
		}
		if f.Effect != "" {
			fmt.Fprintf(&out, "\n%s", oneline.Safe(f.Effect))
		}
		fmt.Fprintf(&out, "\n%s (%s), step %d: %s", f.Law, f.Level, f.Step, oneline.Safe(f.Reason))
		if f.Expected != "" {
			fmt.Fprintf(&out, "\n  expected %s", oneline.Safe(f.Expected))
		}
		if f.Seen != "" {
			fmt.Fprintf(&out, "\n  seen     %s", oneline.Safe(f.Seen))
		}
	}
	for _, n := range c.Notes {
		fmt.Fprintf(&out, "\n  %s: %s", oneline.Safe(n.Key), oneline.Safe(n.Value))
	}
	for _, r := range c.Transcript {
		fmt.Fprintf(&out, "\n  %s %s %s", r.Conn, r.Dir, oneline.Safe(r.Text))
	}
	return out.String()
}
