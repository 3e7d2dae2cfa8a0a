package known

import (
	"testing"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/second"
)

// Package defects cannot import this one, which is too heavy for the first build of a decoder's fuzz test.
func TestPackageDefectsAgrees(t *testing.T) {
	call := second.Enter(t)
	if File(call) != defects.File(call) || Advice("go test") != defects.Advice("go test") {
		t.Errorf("it has %s and %q", defects.File(call), defects.Advice("go test"))
	}
	b, err := baseline.LoadBaseline("../defects/testdata/written.yaml")
	if err != nil || len(b.Defects) != 2 {
		t.Errorf("what it writes is no baseline of the suites: %+v, %v", b, err)
	}
}
