package stomptest

import (
	"net"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/internal/gotest/hosted"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// FuzzBroker runs generated sessions against a broker on loopback; url is as for [TestBroker]. The fuzz input selects the generator and
// each step of one short session, so fuzzing is coverage-guided if the broker runs in the same process. Only a violated MUST fails the
// test.
//
// [suitetest.Options.Only] selects generators; `assay fuzz stomp --list` lists them. Under -fuzz the generators that take seconds
// play only their seeds, unless no other is selected. An input in testdata/fuzz names its generator, and go test plays it whatever is
// selected.
//
// A defect that the baseline lists does not fail the test. That is [suitetest.Options.Baseline], or else testdata/assay/<test>.yaml, which
// ASSAY_WRITE_BASELINE=1 writes.
func FuzzBroker(f *testing.F, url string, o suitetest.Options) {
	f.Helper()
	inputs, cfg := brokerInputs, o.Config(suitetest.Target(f, url))
	inputs.Server = hosted.AtAddress(cfg.Target.Address, "stomptest.FuzzListener")
	inputs.Fuzz(f, fuzzedSuite(), cfg)
}

// FuzzListener is [FuzzBroker] for a broker that takes a [net.Listener]. Under -fuzz its connections are in memory, which is faster.
// serve is called once in a process, on a goroutine of its own, and may block. The listener is closed when the test ends. Go forbids most methods of
// t once inputs are played, so serve should use it only to set the broker up.
func FuzzListener(f *testing.F, serve func(t testing.TB, l net.Listener), o suitetest.Options) {
	f.Helper()
	inputs := brokerInputs
	inputs.Network, inputs.Server = virtual.Network(), new(onListener(serve))
	inputs.Fuzz(f, fuzzedSuite(), o.Config(suitetest.Target(f, "tcp://"+hosted.AnyAddress)))
}

func fuzzedSuite() *conformance.Suite {
	suite := Server()
	// No input changes what the first three play. The others try each setting or feature before they begin, which takes seconds.
	fixed := func(c conformance.Case) bool {
		return named("growth", "overflow", "at-the-end", "settings", "features", "leaving")(conformance.Instance{Case: &c})
	}
	suite.Cases, suite.Generators = slices.DeleteFunc(suite.Cases, fixed), slices.DeleteFunc(suite.Generators, fixed)
	return suite
}

var brokerInputs = gofuzz.Inputs{
	SeedBytes: 41,
	Slow:      named("heart-beats", "pauses", "counts"),
	OnlyByID: named(
		"words", "related", "many", "hurried", "pauses", "counts", "repeats", "bystanders", "growth", "overflow", "at-the-end", "settings", "features",
		"doubtful", "leaving", "doubts", "overlaps", "packets", "header-order",
	),
	SeedCount: func(in conformance.Instance) int {
		if strings.Contains(in.ID(), "/property/") {
			return 12 // the model's sessions are quick, and have the most to vary
		}
		return 1
	},
}

func named(names ...string) func(conformance.Instance) bool {
	return func(in conformance.Instance) bool { return slices.Contains(names, path.Base(in.Case.ID)) }
}
