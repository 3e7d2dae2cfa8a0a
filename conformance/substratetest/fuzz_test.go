package substratetest

import (
	"testing"

	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func FuzzReferenceNodes(f *testing.F) {
	testtier.Slow(f)
	FuzzNodes(f, ServeReference, suitetest.Options{})
}
