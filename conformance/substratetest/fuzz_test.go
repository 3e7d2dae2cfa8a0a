package substratetest

import (
	"testing"

	"github.com/assay/assay/conformance/suitetest"
)

func FuzzReferenceNodes(f *testing.F) { FuzzNodes(f, ServeReference, suitetest.Options{}) }
