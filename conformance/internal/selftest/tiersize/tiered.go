// Package tiersize runs the suites' tests of themselves at the size of the selected test tier.
package tiersize

import (
	"slices"
	"testing"

	"github.com/bmatcuk/doublestar/v4"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// Calibrate is [suitetest.Calibrate] in the full tier. The quick tier runs every third case once, without generated cases and without
// those that match the glob slow. The gate runs them all, in make test-references.
func Calibrate(t *testing.T, suite *conformance.Suite, slow string, cfg conformance.Config, again ...string) *conformance.Result {
	t.Helper()
	// A Final case would measure all the tests of this process. make test-references runs it on the reference.
	suite.Cases = slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.Final })
	if !testtier.Full() {
		suite.Cases = slices.DeleteFunc(suite.Cases, func(c conformance.Case) bool { return c.Explores || doublestar.MatchUnvalidated(slow, c.ID) })
		suite.Cases = testtier.Sample(suite.Cases, 3)
		cfg.Parallel = 32 // most cases wait
		again = []string{suite.Cases[0].ID}
	}
	res := suitetest.Calibrate(t, suite, cfg, again...)
	for _, c := range res.Cases {
		if c.Verdict == conformance.NotRun && c.ID != withoutReference {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
	return res
}

// withoutReference is the one case that no reference runs: the STOMP client has no limit on a whole frame. stomptest's own tests have
// a client that does.
const withoutReference = "stomp/client/limit/frame"

// GoesRed is [suitetest.GoesRed] in the full tier. The quick tier judges every twentieth broken target.
func GoesRed(t *testing.T, atOnce int, all []suitetest.Broken, every []conformance.Case) {
	t.Helper()
	suitetest.GoesRed(t, atOnce, testtier.Sample(all, 20), testtier.Pick(nil, every))
}

// ParallelIfQuick is t.Parallel for a test whose full tier runs alone. Under the race detector it keeps the process so busy that the
// cases of other tests would outlast their deadlines.
func ParallelIfQuick(t *testing.T) {
	if !testtier.Full() {
		t.Parallel()
	}
}
