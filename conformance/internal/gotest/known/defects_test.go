package known

import (
	"testing"

	"github.com/assay/assay/conformance/baseline"
)

func TestWhatPackageDefectsWritesIsABaseline(t *testing.T) {
	b, err := baseline.LoadBaseline("../defects/testdata/written.yaml")
	if err != nil || len(b.Defects) != 2 {
		t.Errorf("%+v, %v", b, err)
	}
}
