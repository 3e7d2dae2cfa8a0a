package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/suitetest"
)

// FuzzBus runs generated operation sequences on a bus and checks them against
// the model.
func FuzzBus(f *testing.F, newBus Factory, o suitetest.Options) {
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = bridge.Serve("a bus in Go", newBus, bridge.Extras{})
	suitetest.Fuzz(f, bus.Suite(), cfg)
}
