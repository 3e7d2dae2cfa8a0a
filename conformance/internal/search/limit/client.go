package limit

import (
	"context"
	"errors"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// clientLaw is what every measurement of a client cites.
var clientLaw = spec.Law{
	ID: "FEATURE-OWN-002", Level: spec.May, Role: "client", Title: "A client may have this limit, or none",
	Statement: "No specification bounds what a client takes in, sends or holds.", Source: "decision",
}

// A Quantity is something of which a client may take only so much.
type Quantity struct {
	ID, Title, Unit string
	Needs           []string
	Measure         func(context.Context, *Meter)
}

// ClientSuite returns a suite like that of a client's laws, whose cases measure the quantities. Each has a process of its own, so
// that the growth of its memory is that quantity's.
func ClientSuite(laws *conformance.Suite, quantities []Quantity) *conformance.Suite {
	var cases []conformance.Case
	for place, q := range quantities {
		cases = append(cases, conformance.Case{
			ID: ClientCases(laws) + q.ID, Title: q.Title, Laws: []string{clientLaw.ID}, Needs: conformance.Needs{Options: q.Needs},
			Feature: &result.Feature{ID: q.ID, Title: q.Title, Unit: q.Unit, Place: place}, Waits: time.Minute,
			Run: func(ctx context.Context, t *conformance.T) { q.Measure(ctx, &Meter{T: t}) },
		})
	}
	suite := laws.WithCases(cases...)
	suite.Laws, suite.Generators, suite.SelfTest = append([]spec.Law{clientLaw}, suite.Laws...), nil, nil
	suite.Parallel = atOnce
	return suite
}

// atOnce is low, since the trials are work and hardly wait.
const atOnce = 4

// ClientCases returns the start of the ids of the cases that [ClientSuite] makes for a suite.
func ClientCases(laws *conformance.Suite) string { return laws.Protocol + "/limit/client/" }

// A Meter measures one quantity of a client, and its memory meanwhile.
type Meter struct {
	T           *conformance.T
	first, peak int64 // resident memory; 0: unknown
}

// Sample notes the resident memory of the case's process. Growth counts from the first sample.
func (m *Meter) Sample() {
	process := casecontext.ChildrenOf(m.T.Context()).Client()
	if process == nil {
		return
	}
	if resident, err := process.RSS(); err == nil {
		m.peak = max(m.peak, resident)
	}
	if m.first == 0 {
		m.first = m.peak
	}
}

// searchTime ends the bisection of one limit, in reply deadlines.
const searchTime = 4

// Search answers the case with what [Find] finds.
func (m *Meter) Search(r Range, try Trial) {
	reply := m.T.Timing().Reply
	r.Until, r.Slow = time.Now().Add(searchTime*reply), reply
	found, last, err := Find(r, try)
	switch {
	case errors.Is(err, ErrLeastFails) && last.Beyond != result.BeyondWaiting:
		m.T.Unsupported("it does not work even with the least number, %d (%s) %s", r.Least, last.Beyond, last.Answer)
	case err != nil:
		m.T.OutOfTime("%v", err)
	}
	m.Answer(found, last.Answer)
}

// Reached answers the case with one trial that has gone as far as it could.
func (m *Meter) Reached(o Outcome) {
	found := result.Limit{Works: o.Reached, Beyond: o.Beyond, Rough: true}
	if o.Beyond != "" {
		found.Fails = o.Reached + 1
	}
	m.Answer(found, o.Answer)
}

// Answer answers the case. text is the client's own at the limit.
func (m *Meter) Answer(found result.Limit, text string) {
	support := result.Support{Status: result.SupportMeasured, Limit: &found, Answer: text}
	if found.Fails == 0 && m.first > 0 {
		support.Growth = new(m.peak - m.first)
	}
	m.T.Supports(support)
}
