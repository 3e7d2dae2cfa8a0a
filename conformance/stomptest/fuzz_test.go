package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance/suitetest"
)

func FuzzReferenceBroker(f *testing.F) { FuzzBroker(f, "", suitetest.Options{}) }
