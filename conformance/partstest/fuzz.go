package partstest

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/suite/parts"
)

// fuzzBudget ends an input within the ten seconds that go test allows it.
var fuzzBudget = budget{search: 2 * time.Second, shrink: time.Second, suspect: time.Second, confirm: 3 * time.Second}

// checkInput is the input that stands for a whole check. Large counts are too slow for mutated inputs, and come in by this way.
func checkInput(check parts.Check) string { return "the whole check " + check.Name }

func (x *tester) fuzz(f *testing.F) {
	f.Helper()
	call := second.Enter(f)
	if call.Role() == second.Bystander {
		return
	}
	if call.Role() == second.Second {
		x.serveInInput(f, call)
		call.End()
	}
	x.list = defects.Open(f, call)
	defer x.list.Conclude()
	x.supervise(f, call)
	switch {
	case seedrun.IsWorker():
		x.budget = fuzzBudget
	case seedrun.IsPlayer(), defects.Writing():
		// Instrumented code must get as far as plain go test does, a baseline has to serve both, and Go sets no limit here.
	default:
		x.budget = fuzzBudget
		x.budget.shrink = testBudget.shrink
	}

	z := &fuzzer{tester: x, checks: map[string]parts.Check{}, played: map[string]bool{}}
	var seeds []seedrun.Seed
	for _, input := range startingInputs() {
		seeds = append(seeds, seedrun.Seed{Values: []any{input}, Mutate: true})
	}
	for _, check := range x.Role.Checks() {
		if check.Inapplicable(x.Contract) == "" {
			z.checks[checkInput(check)] = check
			seeds = append(seeds, seedrun.Seed{Values: []any{[]byte(checkInput(check))}})
		}
	}
	wait := seedrun.Add(f, func() []seedrun.Seed { return seeds })
	defer wait()
	if seedrun.Fuzzing(f) {
		seedrun.LimitMinimising("0x") // the calls of a failure are shrunk already, and no more than 160 bytes of an input count
	}
	f.Fuzz(z.testInput)
	x.noteBubble(f.Name())
	// With fewer inputs the user has picked some with -run.
	if !seedrun.Fuzzing(f) && !f.Failed() && z.inputs >= len(seeds) && x.testedNothing() {
		testlog.Fail(f, nothingTested)
	}
}

// serveInInput serves with the testing.T of one input, since a bubble needs one.
func (x *tester) serveInInput(f *testing.F, call second.Call) {
	var (
		socket string
		once   sync.Once
	)
	call.Orders(&socket)
	f.Add([]byte{})
	f.Fuzz(func(t *testing.T, _ []byte) { once.Do(func() { x.Serve(t, socket) }) })
}

func startingInputs() (inputs [][]byte) {
	random := rand.New(rand.NewPCG(1, 1))
	for size := 8; size <= 128; size += 8 {
		inputs = append(inputs, parts.RandomInput(random, size))
	}
	return inputs
}

// A fuzzer plays the inputs of one fuzz test.
type fuzzer struct {
	*tester
	checks map[string]parts.Check // by the input that stands for each
	played map[string]bool        // by the name of a check
	inputs int

	prepared bool
	// untestable says why no input can be judged. Only the input that has found it out fails.
	untestable, failedInput string
	// standby takes over from a worker that is full of parts.
	standby *parts.Supervisor
}

func (z *fuzzer) testInput(t *testing.T, input []byte) {
	z.inputs++
	z.met = nil
	z.note.Running(t.Name())
	if !z.prepared {
		z.prepareInput(t, input)
	}
	if z.untestable != "" && string(input) == z.failedInput {
		testlog.Of(t).Fatal(z.untestable)
	} else if z.untestable != "" {
		t.Skip("an earlier input has failed")
	}
	if z.standby != nil && z.inputs%256 == 0 && parts.ProcessIsFull() {
		z.supervisor, z.standby = z.standby, nil
	}
	if z.Spinning() && !seedrun.IsWorker() {
		t.Skip("not tested: calls that do not return keep the processors busy")
	}
	out := z.playSeedOrInput(t, input)
	if errors.Is(out.Undecided, parts.ErrLeftBubble) {
		out = z.playSeedOrInput(t, input)
	}
	z.siftStrays(t)
	switch {
	case t.Failed():
	case out.Failure != nil:
		testlog.Of(t).Skip(z.list.Pointer(z.met)) // the test has failed of that defect already
	default:
		if z.untestable, z.failedInput = whyUntestable(t, z.Role, out), string(input); z.untestable != "" {
			testlog.Of(t).Fatal(z.untestable)
		}
	}
}

func (z *fuzzer) prepareInput(t *testing.T, input []byte) {
	began := time.Now()
	err := z.prepare(t)
	z.prepared = true // not before: the factory may skip the test
	if err != nil {
		z.untestable, z.failedInput = err.Error(), string(input)
		return
	}
	if seedrun.IsWorker() && z.supervisor != nil && z.isSafeInWorker(t) {
		z.supervisor.Stop()
		z.standby, z.supervisor = z.supervisor, nil
		z.WarmUp(t, within(z.budget.suspect, z.budget.suspect))
	}
	if seedrun.IsWorker() && time.Since(began) > z.budget.search {
		t.Skip("not tested: the first look at the part has used up the time of this input")
	}
}

// isSafeInWorker reports whether the parts can be made in this process, which is the only one whose coverage guides the fuzzer. Go stops
// at the death of a worker, so a second process first finds out what the part needs to survive.
func (z *fuzzer) isSafeInWorker(t *testing.T) bool {
	endsProcess := func(key string) bool { return strings.HasPrefix(key, deathPrefix) || key == parts.Hangs.ID }
	if defects.Writing() || z.list.Knows(endsProcess) || z.supervisor.Strays != nil {
		return false
	}
	limits := within(z.budget.search, z.budget.suspect)
	for _, input := range startingInputs() {
		if f := z.play(t, parts.Decode(z.Contract, input), limits).Failure; f != nil && endsProcess(z.findingOf(f).Key) {
			return false
		}
	}
	return z.supervisor.Finalize(t, within(z.budget.suspect, z.budget.suspect)).Failure == nil
}

func (z *fuzzer) playSeedOrInput(t *testing.T, input []byte) parts.Outcome {
	check, whole := z.checks[string(input)]
	switch {
	case !whole:
	case check.Inapplicable(z.Contract) != "":
		testlog.Of(t).Skip("not tested:", check.Inapplicable(z.Contract))
	case check.Sleeps(z.Contract) > 0:
		t.Skip("not tested: only a Test function waits in real time")
	case check.Concurrent() && z.list.HasReported():
		t.Skip("not tested: the part fails without concurrency")
	case !z.played[check.Name]:
		out := z.search(t, check, z.sequences(check))
		z.played[check.Name] = out.Failure == nil && !errors.Is(out.Undecided, parts.ErrLeftBubble)
		return out
	}
	return z.playInput(t, input)
}

func (x *tester) playInput(t *testing.T, input []byte) parts.Outcome {
	return x.search(t, x.Role.Generated(), slices.Values([][]parts.Step{parts.Decode(x.Contract, input)}))
}

// whyUntestable skips an input that was not judged, unless no other can be judged either. It then returns why.
func whyUntestable(t *testing.T, role *parts.Role, out parts.Outcome) string {
	switch {
	case errors.Is(out.Undecided, parts.ErrTooSlow):
		testlog.Of(t).Skipf("not finished: out of time after %d calls, all of them right", out.Calls)
	case out.Doubt() != nil:
		testlog.Of(t).Skipf("not decided in %d calls: %v", out.Calls, out.Undecided)
	case errors.Is(out.Undecided, parts.ErrSlowIO), role != parts.Queues && errors.Is(out.Undecided, parts.ErrOnMutexes):
		testlog.Of(t).Skip("not tested:", out.Undecided)
	case out.Undecided != nil:
		return "cannot be tested, which is no verdict on the part: " + out.Undecided.Error()
	}
	return ""
}
