package ssetest

import (
	"net/http"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/gofuzz"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/session"
	"github.com/assay/assay/conformance/suitetest"
)

// FuzzServer runs generated sessions against the event stream that h serves at path. The profile needs a
// [Section] that says how to publish. The fuzz input selects the generator and each step of one session, so coverage of h guides the
// search. Only a violated MUST fails the test.
//
// [suitetest.Options.Only] selects generators; `assay fuzz sse-server --list` lists them. Under -fuzz those that take seconds or have
// no input run only if no other is selected.
//
// A defect that the baseline lists does not fail the test. That is [suitetest.Options.Baseline], or else testdata/assay/<test>.yaml, which
// ASSAY_WRITE_BASELINE=1 writes.
func FuzzServer(f *testing.F, h http.Handler, path string, o suitetest.Options) {
	f.Helper()
	inputs := gofuzz.Inputs{SeedBytes: 100, Slow: session.Slow, OnlyByID: session.OnlyByID, Network: virtual.Network()}
	inputs.SeedCount = func(in conformance.Instance) int {
		if session.Slow(in) {
			return 1
		}
		return 4
	}
	inputs.Server = new(madeHandler(h))
	inputs.Fuzz(f, sseserver.Suite(), configAt(f, path, o))
}
