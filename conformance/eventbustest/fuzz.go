package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/suitetest"
)

// FuzzBus runs a bus in lockstep with the model. The fuzz input chooses the limits of the bus and each step of one sequence, so fuzzing
// is coverage-guided. A violated MUST fails the test with a shrunk sequence. A sequence that cannot be judged fails it too.
//
// A defect that the baseline lists does not fail the test. That is [suitetest.Options.Baseline], or else testdata/assay/<test>.yaml, which
// ASSAY_WRITE_BASELINE=1 writes.
func FuzzBus(f *testing.F, newBus Factory, o suitetest.Options) {
	cfg := o.Config(suitetest.InGo())
	inputs := gofuzz.Lockstep
	inputs.Direct = bridge.Open("a bus in Go", newBus, bridge.Extras{})
	cfg.Adapter = inputs.Direct.Adapter()
	inputs.MustDecide = true
	inputs.SeedBytes = 60 // 20 moves: with such small caps, enough for several warnings and an eviction
	inputs.Fuzz(f, bus.Suite(), cfg)
}
