package eventbustest_test

import (
	"testing"

	"github.com/assay/assay/conformance/eventbustest"
	"github.com/assay/assay/conformance/suitetest"
)

func FuzzReferenceBus(f *testing.F) {
	eventbustest.FuzzBus(f, eventbustest.Reference, suitetest.Options{})
}
