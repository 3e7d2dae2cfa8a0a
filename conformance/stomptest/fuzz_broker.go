package stomptest

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/suitetest"
)

// FuzzBroker runs generated sessions against a broker on loopback; url is as for [TestBroker]. The fuzz input selects the generator and
// each step of one short session, so fuzzing is coverage-guided if the broker runs in the same process. Only a violated MUST fails the
// test.
//
// [suitetest.Options.Only] selects generators; `assay fuzz stomp --list` lists them. Under -fuzz the generators that take seconds
// play only their seeds, unless no other is selected. An input in testdata/fuzz names its generator, and go test plays it whatever is
// selected.
func FuzzBroker(f *testing.F, url string, o suitetest.Options) {
	suite := Server()
	// No input changes what the first three play. The others try each setting before they begin, which takes seconds.
	fixed := func(c conformance.Case) bool {
		return named("growth", "overflow", "at-the-end", "settings", "features")(conformance.Instance{Case: &c})
	}
	suite.Cases, suite.Generators = slices.DeleteFunc(suite.Cases, fixed), slices.DeleteFunc(suite.Generators, fixed)
	brokerInputs.Fuzz(f, suite, o.Config(suitetest.Target(f, url)))
}

var brokerInputs = gofuzz.Inputs{
	SeedBytes: 41,
	Slow:      named("heart-beats", "pauses", "counts"),
	OnlyByID: named(
		"words", "related", "many", "hurried", "pauses", "counts", "repeats", "bystanders", "growth", "overflow", "at-the-end", "settings", "features",
		"doubtful",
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
