package suiterun

import (
	"flag"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/goadvice"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// filtersSubtests reports whether -run or -skip may leave out some subtests.
func filtersSubtests() bool {
	return slices.ContainsFunc([]string{"test.run", "test.skip"}, func(name string) bool {
		f := flag.Lookup(name)
		return f != nil && strings.Contains(f.Value.String(), "/")
	})
}

// A waitingSubtest has been started, and waits to be told what to report.
type waitingSubtest struct {
	body chan func(*testing.T)
	done chan struct{}
}

// subtests are the waiting subtests of a test, by case id. Package testing shows whether -run and -skip select a subtest only by
// starting it, so they are started before the suite runs.
type subtests map[string]waitingSubtest

// start starts the subtests that go test selects among the cases of cfg, and returns the ids of the cases to run for them.
func (s subtests) start(t *testing.T, suite *conformance.Suite, cfg conformance.Config) []string {
	t.Helper()
	instances := conformance.Instances(suite.Cases)
	selected, err := cfg.Selection.Select(instances)
	if err != nil {
		testlog.Of(t).Fatal(goadvice.Of(suite).Text(err.Error()))
	}
	var ids, generators []string
	for i, in := range instances {
		switch {
		case !selected[i] || !s.startOne(t, in.ID()):
		case in.Case.Explores && len(cfg.Selection.Only) == 0 && !cfg.Target.Reference():
			generators = append(generators, in.ID())
		default:
			ids = append(ids, in.ID())
		}
	}
	if ids == nil {
		return generators // they run only when they are asked for
	}
	return ids
}

func (s subtests) startOne(t *testing.T, id string) (selected bool) {
	sub, started := waitingSubtest{body: make(chan func(*testing.T)), done: make(chan struct{})}, make(chan struct{})
	go func() {
		defer close(sub.done)
		t.Run(id, func(t *testing.T) {
			close(started)
			(<-sub.body)(t)
		})
	}()
	select {
	case <-started:
		s[id] = sub
		return true
	case <-sub.done:
		return false
	}
}

// run is t.Run, in the waiting subtest if there is one.
func (s subtests) run(t *testing.T, id string, body func(*testing.T)) {
	sub, waits := s[id]
	if !waits {
		t.Run(id, body)
		return
	}
	delete(s, id)
	sub.body <- body
	<-sub.done
}

// skipRest ends the subtests whose cases did not run.
func (s subtests) skipRest(t *testing.T) {
	for id := range s {
		s.run(t, id, func(t *testing.T) { t.Skip("not run") })
	}
}
