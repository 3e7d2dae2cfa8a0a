package partstest

import (
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"path"
	"reflect"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/postmortem"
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

	supervisor *parts.Supervisor // nil if the parts are made in this process
	note       *postmortem.Note  // nil if they are made in others
	list       *defects.List
	met        []defects.Defect // the known ones that the present check or input has come across

	hasMetKnown bool // some sequence has ended at a defect of the baseline
	hasHeld     bool // some sequence has reached a law of the role, and kept it
	cutShort    bool // some sequence was not judged, so that a defect may have stayed away by chance
}

func newTester[P any](factory func(testing.TB) P, bind func(P) parts.Instance, c parts.Contract) *tester {
	c.Spell = func(field string) string { return field }
	x := &tester{Local: parts.Local{Contract: c}, budget: testBudget, factory: nameOf(factory)}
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

// search returns the outcome of some sequences, in which a hang is confirmed. With a list, it reports a new defect itself, and goes on
// behind those of the baseline.
func (x *tester) search(t *testing.T, check parts.Check, sequences iter.Seq[[]parts.Step]) parts.Outcome {
	limits := within(x.budget.search, x.budget.suspect)
	if check.Drawn() {
		limits = within(x.budget.search/2, x.budget.suspect) // there is no end to get to
	}
	if x.Clock == parts.RealClock && check.Timed {
		limits = within(2*x.budget.search, x.budget.suspect)
	}
	if !check.Timed {
		limits.Deadline = limits.Deadline.Add(check.Sleeps(x.Contract))
	}
	play := func(steps []parts.Step) parts.Outcome {
		out := x.playPatiently(t, check, steps, limits)
		x.cutShort = x.cutShort || out.Undecided != nil
		x.hasHeld = x.hasHeld || out.Failure == nil && slices.ContainsFunc(x.Role.Laws, func(law string) bool { return out.Reached[law] })
		return out
	}
	return check.Search(x.Contract, sequences, func(steps []parts.Step) parts.Outcome {
		out := play(steps)
		if out.Failure == nil || x.list == nil || !x.sift(t, out.Failure, play, limits.Deadline) {
			return out
		}
		x.hasMetKnown = true
		return parts.Outcome{Sequences: 1, Calls: out.Calls}
	})
}

// playPatiently plays a sequence, and again with more patience if it seems to hang.
func (x *tester) playPatiently(t *testing.T, check parts.Check, steps []parts.Step, limits parts.Limits) parts.Outcome {
	// A race may not happen twice, so concurrent calls get all the patience at once.
	if check.Concurrent() {
		return x.play(t, steps, parts.Limits{Deadline: limits.Deadline, Patience: x.budget.confirm})
	}
	out := x.play(t, steps, limits)
	if out.Stuck && x.budget.confirm > x.budget.suspect && !x.isKnown(out.Failure) {
		return x.play(t, steps, within(x.budget.search, x.budget.confirm))
	}
	return out
}

const nothingTested = "nothing was tested: every sequence that could show a law meets a known defect"

func (x *tester) testedNothing() bool { return x.hasMetKnown && !x.hasHeld }
