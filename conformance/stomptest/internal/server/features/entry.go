package features

import (
	"context"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
)

// An Entry is one spelling of one feature, for a case that needs a single cell of the table.
type Entry struct {
	Scenario *scenario.Scenario
	Spelling *scenario.Spelling
	Title    string
	Uses     []string // the entries of a [result.Usage] for its frames
}

// Entries returns those that need no restart of the broker.
func Entries(of []*scenario.Scenario) (all []*Entry) {
	for _, sc := range of {
		for i := range sc.Spellings {
			if p := (featureProbe{sc, &sc.Spellings[i]}); !p.Restarts() {
				all = append(all, &Entry{Scenario: sc, Spelling: p.spelling, Title: p.asCase(nil, Options{}).Title, Uses: p.uses()})
			}
		}
	}
	return all
}

// A Cell is what a broker has made of an entry. It also works if the broker has the effect without being asked. Its status is empty if
// the steps could not be played, or were not decided.
type Cell struct {
	result.Support
	Why string // of an empty status
}

// sharedCell is that of all cases of a run.
type sharedCell struct {
	finding longlock.Mutex
	cell    *Cell // nil until it is known
}

// On returns the cell of t's broker, which a run finds out only once.
func (e *Entry) On(t *conformance.T) Cell {
	shared := casecontext.Shared[sharedCell](t.Context(), e)
	shared.finding.Lock()
	defer shared.finding.Unlock()
	if shared.cell == nil {
		shared.cell = new(featureProbe{e.Scenario, e.Spelling}.cellOn(t))
	}
	return *shared.cell
}

func (p featureProbe) cellOn(t *conformance.T) Cell {
	c := p.asCase(nil, Options{})
	c.Run = func(ctx context.Context, t *conformance.T) {
		s := p.begin(ctx, t, Options{})
		if both := p.besideControl(t); p.holdsAnyway(both) {
			s.Supports(result.Support{Status: result.SupportWorks})
		} else {
			p.answer(s, both)
		}
	}
	res := t.TryCase(t.Context(), conformance.Instance{Case: &c})
	if res.Support == nil {
		return Cell{Why: res.Reason}
	}
	return Cell{Support: *res.Support}
}
