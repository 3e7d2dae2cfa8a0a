package partstest

import (
	"cmp"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"os"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
)

// drawnSequences is how many sequences a random check plays.
const drawnSequences = 400

// A budget bounds a check in real time. A part in memory needs a small fraction of it.
type budget struct {
	search, shrink time.Duration
	// A call may hang if it lasts longer than suspect. It is reported only if its repeat lasts longer than confirm.
	suspect, confirm time.Duration
}

var testBudget = budget{search: 10 * time.Second, shrink: 10 * time.Second, suspect: 2 * time.Second, confirm: 10 * time.Second}

// A tester runs the checks of one part in a Go test.
type tester struct {
	parts.Local
	budget  budget
	factory string
}

func newTester[P any](factory func(testing.TB) P, bind func(P) parts.Instance, c parts.Contract) *tester {
	c.Spell = func(field string) string { return field }
	x := &tester{Local: parts.Local{Contract: c}, budget: testBudget, factory: nameOf(factory)}
	if os.Getenv("ASSAY_TRACE") != "" {
		x.Trace = os.Stderr
	}
	x.New = func(t testing.TB) (parts.Instance, bool, error) {
		part := factory(t)
		if any(part) == nil {
			return nil, false, errors.New("the factory has returned nil")
		}
		if err := hasMethods(part, c); err != nil {
			return nil, false, err
		}
		instance := bind(part)
		clock, hasClock := any(part).(Clock)
		return func(call parts.Call) parts.Result {
			switch call.Method {
			case parts.Advance:
				clock.Advance(time.Duration(call.Number) * time.Millisecond)
				return parts.Result{}
			case parts.Size:
				return sizeOf(part)
			}
			return instance(call)
		}, hasClock, nil
	}
	return x
}

func is[I any](part any) bool {
	_, ok := part.(I)
	return ok
}

func hasMethods(part any, c parts.Contract) error {
	for _, need := range []struct {
		stated, has   bool
		field, method string
	}{
		{c.Durable, is[Reopener](part), "Durable", "Reopen() error"},
		{c.SurvivesKill, is[Killer](part), "SurvivesKill", "Kill() error"},
		{c.Releases, is[Releaser](part), "Releases", "Release(scope, id string) error"},
		{c.Topics && c.Role == parts.ReplayBuffer, is[ReplayTopics](part), "Topics", "Topic(name string) partstest.ReplayBuffer"},
		{c.Topics && c.Role == parts.Queues, is[QueueTopics](part), "Topics", "Topic(name string) partstest.Queues"},
	} {
		if need.stated && !need.has {
			return fmt.Errorf("the contract says %s, but %T has no method %s", need.field, part, need.method)
		}
	}
	return nil
}

func sizeOf(part any) parts.Result {
	sizer, has := part.(Sizer)
	if !has {
		return parts.NoSize
	}
	size, err := sizer.Size()
	return parts.Result{Size: size, Error: parts.ErrorText(err)}
}

// nameOf returns the name by which printed code can call a function.
func nameOf(function any) string {
	_, name, _ := strings.Cut(path.Base(runtime.FuncForPC(reflect.ValueOf(function).Pointer()).Name()), ".")
	if name == "" || strings.Contains(name, ".") {
		return "newPart"
	}
	return name
}

func within(d, patience time.Duration) parts.Limits {
	return parts.Limits{Deadline: time.Now().Add(d), Patience: patience}
}

func (x *tester) prepare(t *testing.T) error {
	if err := x.Validate(); err != nil {
		return fmt.Errorf("the contract is invalid: %w", err)
	}
	return x.Prepare(t, within(x.budget.search+x.budget.confirm, x.budget.confirm))
}

func (x *tester) test(t *testing.T) {
	t.Helper()
	if err := x.prepare(t); t.Skipped() {
		t.SkipNow()
	} else if err != nil {
		t.Fatal(err)
	}
	if x.Goroutines > 0 {
		t.Logf("the queues run goroutines, so InFlight is taken to be %d", x.Queues.InFlight)
	}
	if x.Clock == parts.RealClock {
		t.Log("the part does not follow the test's clock, so the test waits in real time")
	}
	if x.FullVolume() < parts.MaxCount {
		t.Logf("as the contract states, the largest sequences have %d entries", x.FullVolume())
	}
	reported := map[string]string{} // the check that has printed a fault, by its id
	passed := false
	for _, check := range x.Role.Checks() {
		t.Run(check.Name, func(t *testing.T) {
			t.Helper()
			switch {
			case check.Inapplicable(x.Contract) != "":
				t.Skip("not tested:", check.Inapplicable(x.Contract))
			case x.Spinning():
				t.Skip("not tested: calls that do not return keep the processors busy")
			case check.Concurrent() && len(reported) > 0:
				t.Skip("not tested: the part fails without concurrency")
			}
			out := x.searchInTime(t, check)
			if out.Failure == nil {
				x.conclude(t, check, out)
				passed = true
				return
			}
			if first := reported[out.Failure.ID]; first != "" {
				t.Fatalf("%s; see %s", out.Failure.Headline, first)
			}
			reported[out.Failure.ID] = check.Name
			report := x.describe(t, x.shrink(t, out.Failure))
			if out.Failure.Fault == parts.Hangs {
				x.budget.confirm = x.budget.suspect // the part is known to hang
			}
			t.Fatal(report)
		})
	}
	if !passed && !t.Failed() {
		t.Skip("no check was completed")
	}
}

// sequences are the same in every run, so that a test does not fail now and then. Fuzzing plays others.
func (x *tester) sequences(check parts.Check) iter.Seq[[]parts.Step] {
	n := drawnSequences
	if check.Concurrent() {
		n *= 3 // these are short, and in many no calls overlap
	}
	return check.Sequences(x.Contract, rand.New(rand.NewPCG(1, 1)), n)
}

// searchInTime plays a check. If the time runs out it plays a smaller form, of which only a failure counts.
func (x *tester) searchInTime(t *testing.T, check parts.Check) parts.Outcome {
	out := x.search(t, check, x.sequences(check))
	if smaller, helps := x.AtTheSpeedOf(check, out); helps {
		if again := x.search(t, check, check.Sequences(smaller, nil, 0)); again.Failure != nil {
			return again
		}
	}
	return out
}

// search returns the outcome of some sequences, in which a hang is confirmed.
func (x *tester) search(t *testing.T, check parts.Check, sequences iter.Seq[[]parts.Step]) parts.Outcome {
	limits := within(x.budget.search, x.budget.suspect)
	if check.Drawn() {
		limits = within(x.budget.search/2, x.budget.suspect) // there is no end to get to
	}
	if x.Clock == parts.RealClock && check.Timed {
		limits = within(2*x.budget.search, x.budget.suspect)
	}
	return check.Search(x.Contract, sequences, func(steps []parts.Step) parts.Outcome {
		// A race may not happen twice, so concurrent calls get all the patience at once.
		if check.Concurrent() {
			return x.Play(t, steps, parts.Limits{Deadline: limits.Deadline, Patience: x.budget.confirm})
		}
		out := x.Play(t, steps, limits)
		if out.Stuck && x.budget.confirm > x.budget.suspect {
			return x.Play(t, steps, within(x.budget.search, x.budget.confirm))
		}
		return out
	})
}

// conclude ends a check without a failure.
func (x *tester) conclude(t *testing.T, check parts.Check, out parts.Outcome) {
	t.Helper()
	switch {
	case errors.Is(out.Undecided, parts.ErrTooSlow):
		t.Skip("not finished:", x.Unfinished(out))
	case out.Doubt() != nil:
		t.Skipf("not decided in %d calls: %v", out.Calls, out.Undecided)
	case check.Concurrent() && errors.Is(out.Undecided, parts.ErrOnMutexes):
		t.Skip("not tested:", out.Undecided)
	case out.Undecided != nil:
		t.Fatal("cannot be tested, which is no verdict on the part:", out.Undecided)
	case check.Missed(x.Contract, out) != "":
		t.Skipf("not reached in %d calls: %s", out.Calls, check.Missed(x.Contract, out))
	}
	reached := slices.DeleteFunc(slices.Clone(check.Laws), func(law string) bool { return !out.Reached[law] })
	t.Logf("%s: %d calls keep %s", check.Title, out.Calls, strings.Join(reached, ", "))
}

func (x *tester) shrink(t *testing.T, f *parts.Failure) *parts.Failure {
	limits := within(x.budget.shrink, x.budget.suspect)
	if f.Fault == parts.Hangs {
		limits.Patience /= 20
	}
	play := func(steps []parts.Step) parts.Outcome { return x.Play(t, steps, limits) }
	shrunk := parts.Shrink(f, play, func() bool { return !x.Spinning() && time.Now().Before(limits.Deadline) })
	if f.Fault == parts.Hangs && shrunk != f {
		// Shrinking has little patience, and may have taken a slow call for the hang.
		return cmp.Or(x.Play(t, shrunk.Steps, within(x.budget.search, x.budget.suspect)).Failure, f)
	}
	return shrunk
}

func (x *tester) describe(t *testing.T, f *parts.Failure) string {
	text := fmt.Sprintf("%s (%s)\nexpected: %s\nseen:     %s\n\n%s\n", f.Headline, f.Law, f.Expected, f.Seen, x.Code(f, x.factory))
	if x.passesWithDelay(t, f) {
		return text + "\nThese calls pass if time goes by after each. If the queues are meant to wait for a timer, state Delay."
	}
	if hint := x.Hint(f); hint != "" {
		return text + "\n" + hint
	}
	return text
}

func (x *tester) passesWithDelay(t *testing.T, f *parts.Failure) bool {
	if x.Role != parts.Queues || x.Delay > 0 || f.Threads != nil || f.Fault == parts.Hangs || f.Fault == parts.Grows {
		return false
	}
	delayed := x.Local
	delayed.Delay = 30 * time.Second
	limits := within(x.budget.suspect, x.budget.suspect)
	// A failure that depends on the order of goroutines or of a map passes now and then without any delay.
	for range 10 {
		if out := delayed.Play(t, f.Steps, limits); out.Failure != nil || out.Undecided != nil || x.Play(t, f.Steps, limits).Failure == nil {
			return false
		}
	}
	return true
}
