package node

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The engine of the reference obeys every law that the cases of nodes can decide. Nothing in them races, so that none runs twice.
func TestReferenceNodes(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, c := range tiersize.Calibrate(t, Suite(), "", conformance.Config{}, "substrate/node/seq/*").Cases {
		if c.Verdict != conformance.Pass {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}
