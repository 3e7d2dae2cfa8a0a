package partstest

import (
	"errors"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/suite/parts"
)

// fuzzBudget ends an input within the ten seconds that go test allows it.
var fuzzBudget = budget{search: 2 * time.Second, shrink: time.Second, suspect: time.Second, confirm: 3 * time.Second}

// checkInput is the input that stands for a whole check. Large counts are too slow for mutated inputs, and come in by this way.
func checkInput(check parts.Check) string { return "the whole check " + check.Name }

func (x *tester) fuzz(f *testing.F) {
	f.Helper()
	x.budget = fuzzBudget
	if seedrun.IsPlayer() {
		x.budget = testBudget // instrumented code must get as far as plain go test does, and Go sets no limit here
	}
	var seeds []seedrun.Seed
	random := rand.New(rand.NewPCG(1, 1))
	for size := 8; size <= 128; size += 8 {
		seeds = append(seeds, seedrun.Seed{Values: []any{parts.RandomInput(random, size)}, Mutate: true})
	}
	checks := map[string]parts.Check{}
	for _, check := range x.Role.Checks() {
		if check.Inapplicable(x.Contract) == "" {
			checks[checkInput(check)] = check
			seeds = append(seeds, seedrun.Seed{Values: []any{[]byte(checkInput(check))}})
		}
	}
	wait := seedrun.Add(f, func() []seedrun.Seed { return seeds })
	defer wait()

	var (
		prepared       bool
		failed, report string
		played         = map[string]bool{}
	)
	f.Fuzz(func(t *testing.T, input []byte) {
		// The calls are shrunk already, so the fuzzer need not spend a minute on the bytes.
		if report != "" && string(input) != failed {
			t.Skip("an earlier input has failed")
		}
		if !prepared && report == "" {
			prepared = true
			began := time.Now()
			if err := x.prepare(t); err != nil {
				report = err.Error()
			} else if time.Since(began) > x.budget.search {
				t.Skip("not tested: the first look at the part has used up the time of this input")
			}
		}
		check, whole := checks[string(input)]
		switch {
		case report != "":
		case whole && check.Inapplicable(x.Contract) != "":
			t.Skip("not tested:", check.Inapplicable(x.Contract))
		case whole && check.Timed && x.Clock == parts.RealClock:
			t.Skip("not tested: only a Test function waits in real time")
		case whole && !played[check.Name]:
			played[check.Name] = true
			report = x.report(t, x.search(t, check, x.sequences(check)))
		default:
			report = x.report(t, x.playInput(t, input))
		}
		if report != "" {
			failed = string(input)
			t.Fatal(report)
		}
	})
}

func (x *tester) playInput(t *testing.T, input []byte) parts.Outcome {
	return x.search(t, x.Role.Generated(), slices.Values([][]parts.Step{parts.Decode(x.Contract, input)}))
}

// report returns why an input fails, or "".
func (x *tester) report(t *testing.T, out parts.Outcome) string {
	switch {
	case out.Failure != nil:
		return x.describe(t, x.shrink(t, out.Failure))
	case errors.Is(out.Undecided, parts.ErrTooSlow):
		t.Skipf("not finished: out of time after %d calls, all of them right", out.Calls)
	case out.Doubt() != nil:
		t.Skipf("not decided in %d calls: %v", out.Calls, out.Undecided)
	case errors.Is(out.Undecided, parts.ErrSlowIO), x.Role != parts.Queues && errors.Is(out.Undecided, parts.ErrOnMutexes):
		t.Skip("not tested:", out.Undecided)
	case out.Undecided != nil:
		return "cannot be tested, which is no verdict on the part: " + out.Undecided.Error()
	}
	return ""
}
