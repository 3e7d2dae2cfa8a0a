package check

import (
	"sync"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// A memory is what the cases of one run have reported.
type memory struct {
	symptoms sync.Map
	sighted  sync.Map // by id, the cases in which a witness has seen a fault
}

// Symptoms holds by key the first symptom in the run of events that did not arrive as published.
func (t *T) Symptoms() *sync.Map { return &feed.Kept[memory](t.Context()).symptoms }

// Sighted reports whether a witness has seen a fault in an earlier attempt of the case.
func (t *T) Sighted() bool {
	_, found := feed.Kept[memory](t.Context()).sighted.Load(casecontext.CaseOf(t.Context()).ID)
	return found
}
