package databustest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/databustest/internal/tab"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The reference obeys every law that the suite can decide, in both versions. Nothing in the cases races, so that few run twice.
func TestReference(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, c := range tiersize.Calibrate(t, Suite(), "databus/tab/{cache/newest-stays,lag/two-elections-go-round,owner/filter-table}", conformance.Config{}, "databus/tab/fence/*").Cases {
		if c.Verdict != conformance.Pass {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}

// The catalogue is as large and as wide as it is said to be.
func TestCatalogue(t *testing.T) {
	t.Parallel()
	suitetest.Catalogue{
		Protocol: "databus", Paths: []string{"databus/tab"}, Least: 300, Groups: []string{"fence", "lag", "race", "explore"}, Options: driver.Options(),
	}.Check(t, tab.Suite().Cases)
}
