package stomptest

import (
	"testing"

	"github.com/assay/assay/conformance/suitetest"
)

// FuzzBroker plays generated sessions to a broker on loopback, as [TestBroker] names it, and checks them against the model.
func FuzzBroker(f *testing.F, url string, o suitetest.Options) {
	suitetest.Fuzz(f, Server(), o.Config(suitetest.Target(f, url)))
}
