package partstest

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/spec/testtier"
)

// A variant is a part with one trait: a bug, which has to be found as fault, or else something unusual that is legal.
type variant struct {
	name    string
	factory any
	tester  *tester
	fault   partlaw.Fault
	calls   int // the most that the shrunk failure may have
}

func (v variant) slow() bool {
	return v.calls > 200 || v.fault == parts.Hangs || v.fault == parts.NotLinearizable || v.fault == parts.Grows
}

var legal partlaw.Fault

func sharedResult(law, headline string) partlaw.Fault {
	return partlaw.Fault{ID: "shared-result", Law: law, Headline: headline}
}

func variants() []variant {
	return slices.Concat(bufferVariants(), queueVariants(), sequencerVariants(), tableVariants(), windowVariants(), topicVariants(), readerVariants())
}

// patient keeps a starved machine from cutting a check short.
func patient(t *testing.T, x *tester) *tester {
	x.budget = budget{search: 5 * time.Minute, shrink: 5 * time.Minute, suspect: time.Minute, confirm: time.Minute}
	if err := x.prepare(t); err != nil {
		t.Fatal(err)
	}
	return x
}

// firstFailure returns what a Test function would report first.
func firstFailure(t *testing.T, x *tester, sequences int, skip string) *parts.Failure {
	for _, check := range x.Role.Checks() {
		if check.Inapplicable(x.Contract) != "" || check.Name == skip || check.Name == "bounded" && skip != "" {
			continue
		}
		out := x.search(t, check, check.Sequences(x.Contract, rand.New(rand.NewPCG(1, 1)), sequences))
		if doubt := out.Doubt(); doubt != nil && doubt.OfContract {
			t.Logf("%s: %v", check.Name, doubt)
			continue
		}
		if out.Undecided != nil {
			t.Fatalf("%s: %v", check.Name, out.Undecided)
		}
		if out.Failure != nil {
			return x.shrink(t, out.Failure)
		}
		if missed := check.Missed(x.Contract, out); missed != "" {
			t.Logf("%s: %s", check.Name, missed)
		}
	}
	return nil
}

// report returns why an input fails, or "".
func (x *tester) report(t *testing.T, out parts.Outcome) string {
	if out.Failure != nil {
		return x.describe(t, x.shrink(t, out.Failure))
	}
	return whyUntestable(t, x.Role, out)
}

func TestBugsAreFoundAndShrunk(t *testing.T) {
	for _, v := range variants() {
		if v.fault == legal {
			continue
		}
		t.Run(v.tester.Role.Name+"/"+v.name, func(t *testing.T) {
			skip := "volume"
			if v.slow() {
				testtier.Long(t)
				skip = ""
			}
			x := patient(t, v.tester)
			if v.fault == parts.Hangs {
				x.budget.suspect, x.budget.confirm = testBudget.suspect, testBudget.suspect
			}
			f := firstFailure(t, x, drawnSequences, skip)
			if f == nil {
				t.Fatal("not found")
			}
			t.Log(x.describe(t, f))
			if f.Fault != v.fault || len(f.Calls) > v.calls {
				t.Errorf("found %s in %d calls, want %s in at most %d", f.ID, len(f.Calls), v.fault.ID, v.calls)
			}
		})
	}
}

func TestLegalVariantsAreQuiet(t *testing.T) {
	// The large counts take most of the time. Under the race detector, TestPlain and the slow bugs play them.
	skip := "volume"
	if testtier.Exhaustive() {
		skip = ""
	}
	for _, v := range testtier.Sample(slices.DeleteFunc(variants(), func(v variant) bool { return v.fault != legal }), 3) {
		t.Run(v.tester.Role.Name+"/"+v.name, func(t *testing.T) {
			x := patient(t, v.tester)
			if f := firstFailure(t, x, testtier.Pick(5, drawnSequences), skip); f != nil {
				t.Fatal(x.describe(t, f))
			}
			random := rand.New(rand.NewPCG(testtier.Seed(), 0))
			for range testtier.Pick(10, 1000) {
				if report := x.report(t, x.playInput(t, parts.RandomInput(random, 160))); report != "" {
					t.Fatal(report)
				}
			}
		})
	}
}
