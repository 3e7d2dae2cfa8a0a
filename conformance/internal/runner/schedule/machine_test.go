package schedule

import (
	"flag"
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/model"
	"github.com/assay/assay/spec/testtier"
)

var kinds = []kind{sound, slow, flaky, lossy, erratic, broken, killed, diesLate, hung, shortLife}

var (
	plain    = plan.Case{}
	isAlone  = plan.Case{Alone: true}
	idles    = plan.Case{Alone: true, Idles: true}
	sample   = plan.Case{Last: true, HasBefore: true}
	endsRun  = plan.Case{Last: true, Final: true}
	twoCases = []plan.Case{plain, plain}
)

func (s scope) String() string {
	return fmt.Sprintf("%s, %d cases, %d at a time, restartable %t, accept %t", s.target, len(s.cases), s.parallel, s.restartable, s.accept)
}

// smallRuns returns those that are explored to their ends.
func smallRuns() (all []scope) {
	for _, target := range kinds {
		for _, restartable := range []bool{false, true} {
			base := scope{target: target, restartable: restartable, mayEnd: true}
			if !slices.Contains([]kind{killed, erratic, diesLate, hung, shortLife}, target) && restartable {
				continue
			}
			if target == sound {
				base.pauses = 3
			}
			for _, shape := range []scope{
				{cases: []plan.Case{plain}, parallel: 2},
				{cases: twoCases, parallel: 1},
				{cases: twoCases, parallel: 2, accept: true},
				{cases: []plan.Case{idles, plain}, parallel: 2},
				{cases: []plan.Case{isAlone, plain}, parallel: 2},
				{cases: []plan.Case{sample, sample}, parallel: 2},
				{cases: []plan.Case{plain, plain, plain}, parallel: 2},
			} {
				s := base
				s.cases, s.parallel, s.accept = shape.cases, shape.parallel, shape.accept
				all = append(all, s)
			}
		}
	}
	return all
}

func explore(t *testing.T, s scope, invariants []model.Invariant[world]) model.Result[world, move, string] {
	t.Helper()
	res, err := model.Exhaust(t.Context(), s, model.ExhaustConfig[world, move, string]{Invariants: invariants})
	if err != nil {
		t.Fatal(err)
	}
	return res
}

func TestSmallRunsKeepTheInvariants(t *testing.T) {
	testtier.Slow(t)
	var states int64
	for _, s := range smallRuns() {
		res := explore(t, s, s.Invariants())
		if res.Counterexample != nil {
			t.Errorf("%v: %v", s, res)
		}
		states += res.States
	}
	t.Logf("%d runs, %d states", len(smallRuns()), states)
}

func TestLargerRunsKeepTheInvariants(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := scope{
			target:   rapid.SampledFrom(kinds).Draw(t, "target"),
			cases:    rapid.SliceOfN(rapid.SampledFrom([]plan.Case{plain, plain, plain, isAlone, idles, sample, endsRun}), 1, 10).Draw(t, "cases"),
			parallel: rapid.IntRange(1, 8).Draw(t, "parallel"), restartable: rapid.Bool().Draw(t, "restartable"), accept: rapid.Bool().Draw(t, "accept"),
			mayEnd: rapid.IntRange(0, 3).Draw(t, "ends early") == 3,
		}
		if s.target == sound {
			s.pauses = rapid.IntRange(0, 30).Draw(t, "pauses")
		}
		for w := s.Init(); len(w.pending) > 0; {
			for w = range s.Step(w, rapid.SampledFrom(slices.Collect(s.Actions(w))).Draw(t, "move")) {
			}
			for _, invariant := range s.Invariants() {
				if err := invariant.Holds(w); err != nil {
					t.Fatalf("%s: %v", invariant.Title, err)
				}
			}
		}
	})
}

// mutant names the edit of testdata/mutants that this build has. The tests of fuzz/mutants make such builds.
var mutant = flag.String("assay.mutant", "", "the mutant of the schedule that this build has")

func TestEveryInvariantCanFail(t *testing.T) {
	type row struct {
		mutant, law string
		scope       scope
	}
	breaks := func(mutant, law string, s scope) row { return row{mutant, law, s} }
	rows := []row{
		breaks("judges-a-passed-trial-again", oneResult, scope{target: sound, cases: []plan.Case{idles, plain}, parallel: 2}),
		breaks("drops-a-moved-case", oneResult, scope{target: flaky, cases: twoCases, parallel: 2}),
		breaks("never-tires-of-a-death", ends, scope{target: killed, cases: twoCases, parallel: 1, restartable: true}),
		breaks("believes-the-first-result", confirmed, scope{target: flaky, cases: twoCases, parallel: 2}),
		breaks("keeps-a-fail-at-an-interrupt", confirmed, scope{target: flaky, cases: twoCases, parallel: 1, mayEnd: true}),
		breaks("repeats-without-patience", soundPasses, scope{target: sound, cases: twoCases, parallel: 2, pauses: 2}),
		breaks("blames-at-the-first-death", blameIsAlone, scope{target: diesLate, cases: twoCases, parallel: 1, restartable: true}),
		breaks("blames-without-a-control", blameIsAlone, scope{target: shortLife, cases: twoCases, parallel: 1, restartable: true}),
		breaks("suspects-run-side-by-side", blameIsAlone, scope{target: killed, cases: twoCases, parallel: 2, restartable: true}),
		breaks("believes-a-dead-target", earnedPass, scope{target: hung, cases: twoCases, parallel: 2, restartable: true}),
		breaks("takes-a-close-for-a-pass", earnedPass, scope{target: hung, cases: twoCases, parallel: 2}),
		breaks("keeps-an-unchecked-pass", earnedPass, scope{target: hung, cases: twoCases, parallel: 1, mayEnd: true}),
		breaks("traces-the-wrong-half", nothingLost, scope{target: diesLate, cases: twoCases, parallel: 2, restartable: true}),
		breaks("forgets-a-wrong-answer", nothingDropped, scope{target: erratic, cases: twoCases, parallel: 2, restartable: true}),
		breaks("takes-a-loss-for-a-pause", nothingDropped, scope{target: lossy, cases: twoCases, parallel: 2}),
		breaks("ignores-the-limit", staysAlone, scope{target: sound, cases: slices.Repeat(twoCases, 2), parallel: 2}),
	}
	for _, invariant := range (scope{}).Invariants() {
		if !slices.ContainsFunc(rows, func(r row) bool { return r.law == invariant.Law }) {
			t.Errorf("no mutant breaks %q", invariant.Title)
		}
	}
	for _, r := range rows {
		if r.mutant != *mutant {
			continue
		}
		t.Run(r.mutant, func(t *testing.T) {
			only := slices.DeleteFunc(r.scope.Invariants(), func(i model.Invariant[world]) bool { return i.Law != r.law })
			if res := explore(t, r.scope, only); res.Counterexample == nil {
				t.Errorf("%s holds: %v", r.law, res)
			}
		})
	}
}
