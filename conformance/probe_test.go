package conformance_test

import (
	"context"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// withAPointlessCase returns a suite whose case stomp/test/1 is meant for another kind of target.
func withAPointlessCase() *conformance.Suite {
	holds := func(_ context.Context, t *conformance.T) { t.Check(true, loadLaw, "it holds", "", "") }
	suite := &conformance.Suite{Name: "stomp", Protocol: "stomp", Schemes: []string{"tcp"}}
	suite.Probe = func(context.Context, *conformance.T) conformance.Capabilities {
		return conformance.Capabilities{Pointless: map[string]string{"option": "it is another kind of target"}}
	}
	suite.Cases = []conformance.Case{
		{ID: "stomp/test/0", Laws: []string{loadLaw}, Run: holds},
		{ID: "stomp/test/1", Laws: []string{loadLaw}, Run: holds, Needs: conformance.Needs{Options: []string{"option"}}},
	}
	return suite
}

func TestAPointlessCaseIsLeftOutUnlessItHasHeld(t *testing.T) {
	suite := withAPointlessCase()
	for held, want := range map[string]struct {
		verdict conformance.Verdict
		exit    int
	}{
		"stomp/test/0": {conformance.NotRun, conformance.ExitHeld},
		"stomp/test/*": {conformance.Unsupported, conformance.ExitBroken},
	} {
		virtual.Test(t, func(t *testing.T) {
			cfg := conformance.Config{Target: suitetest.Target(t, "tcp://127.0.0.1:1"), Baseline: &conformance.Baseline{Held: []string{held}}}
			res := suitetest.Whole(t, suite, cfg, time.Hour)
			for _, c := range res.Cases {
				if c.ID == "stomp/test/1" && c.Verdict != want.verdict {
					t.Errorf("%s has held: %s", held, c.Verdict)
				}
			}
			if res.Footer.Exit != want.exit {
				t.Errorf("%s has held: exit %d", held, res.Footer.Exit)
			}
		})
	}
}

func TestOnePointlessCaseIsUnsupported(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		cfg := conformance.Config{Target: suitetest.Target(t, "tcp://127.0.0.1:1")}
		got := suitetest.One(t, withAPointlessCase(), cfg, "stomp/test/1")
		if got.Verdict != conformance.Unsupported || got.Reason != "it is another kind of target" {
			t.Error(suitetest.Told(got))
		}
	})
}
