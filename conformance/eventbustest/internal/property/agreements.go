package property

import (
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model/eventbusmodel"
)

// A bus may spell its own frames otherwise than the model, and sends the same few in every sequence. So a run parses each of them once.

// mostAgreements bounds the memory of a long run.
const mostAgreements = 10_000

type agreementsKey struct{ dialect string }

// An agreement is a frame of the model, and a text that has passed for it.
type agreement struct {
	model eventbusmodel.Frame
	seen  string
}

func agreements(b *driver.T) *syncmap.Map {
	return casecontext.Shared[syncmap.Map](b.Context(), agreementsKey{b.Version()})
}

func agreedBefore(b *driver.T, model eventbusmodel.Frame, seen *driver.Frame) bool {
	if !model.Synthetic() {
		return false
	}
	_, agreed := agreements(b).Load(agreement{model, string(seen.Raw)})
	return agreed
}

func noteAgreement(b *driver.T, model eventbusmodel.Frame, seen *driver.Frame) {
	if all := agreements(b); model.Synthetic() && all.Len() < mostAgreements {
		all.LoadOrStore(agreement{model, string(seen.Raw)}, true)
	}
}
