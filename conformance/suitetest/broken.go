package suitetest

import (
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
)

// A Broken is a target that deliberately violates a law.
type Broken struct {
	Name   string
	Law    string             // the law that a case must report; empty: every case of a version that the target has must report a violation
	Only   []string           // the cases to run, as in Options; empty: those that cite the law
	Config conformance.Config // its Selection.Only is overwritten
	Suite  *conformance.Suite
}

// GoesRed runs the suite of each target in all, atOnce at a time, and requires that the violation is detected: a case fails or, for a
// SHOULD, is lax. Each case in every must do so for at least one target, which shows that the case can fail.
//
// Runs on broken targets mostly wait for timeouts, so an atOnce above the number of CPUs saves time.
func GoesRed(t *testing.T, atOnce int, all []Broken, every []conformance.Case) {
	t.Helper()
	type outcome struct {
		res *conformance.Result
		err error
	}
	var (
		wg       sync.WaitGroup
		outcomes = make([]outcome, len(all))
		slots    = make(chan struct{}, atOnce)
	)
	for i, b := range all {
		wg.Go(func() {
			slots <- struct{}{}
			defer func() { <-slots }()
			b.Config.Selection.Only = b.Only
			if len(b.Only) == 0 {
				b.Config.Selection.Only = []string{b.Law}
			}
			outcomes[i].res, outcomes[i].err = conformance.Run(virtual.Context(t), b.Suite, b.Config)
		})
	}
	wg.Wait()
	reached := map[string]bool{}
	for i, b := range all {
		red := redOf(outcomes[i].res)
		for _, c := range red {
			id, _, _ := strings.Cut(c.ID, "@")
			reached[id] = true
		}
		virtual.Subtest(t, b.Name, func(t *testing.T) {
			if outcomes[i].err != nil {
				testlog.Of(t).Fatal(outcomes[i].err)
			}
			testlog.Of(t).Logf("%d cases are red, in %.0f ms", len(red), outcomes[i].res.Footer.Millis)
			if b.found(outcomes[i].res, red) {
				return
			}
			testlog.Of(t).Errorf("what should be red for %s is not: %v", b.Law, outcomes[i].res.Footer.Counts)
			for _, c := range outcomes[i].res.Cases {
				if c.Verdict != conformance.NotRun {
					testlog.Of(t).Logf("%s is %s", c.ID, Told(c))
				}
			}
		})
	}
	for _, c := range every {
		if !reached[c.ID] {
			testlog.Of(t).Errorf("no broken target turns %s red", c.ID)
		}
	}
}

// redOf returns the cases that found something broken; none of no result.
func redOf(res *conformance.Result) (red []conformance.CaseResult) {
	if res == nil {
		return nil
	}
	for _, c := range res.Cases {
		if c.Verdict == conformance.Fail || c.Verdict == conformance.Lax {
			red = append(red, c)
		}
	}
	return red
}

// found reports whether the red cases are as b says.
func (b Broken) found(res *conformance.Result, red []conformance.CaseResult) bool {
	if b.Law == "" {
		due := slices.DeleteFunc(slices.Clone(res.Cases), func(c conformance.CaseResult) bool {
			versions := res.Header.Versions
			return c.Verdict == conformance.NotRun || c.Version != "" && len(versions) > 0 && !slices.Contains(versions, c.Version)
		})
		return len(red) > 0 && len(red) == len(due)
	}
	return slices.ContainsFunc(red, func(c conformance.CaseResult) bool {
		return slices.ContainsFunc(c.Findings, func(f conformance.Finding) bool { return f.Law == b.Law })
	})
}
