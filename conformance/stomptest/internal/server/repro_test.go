package server

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/spec/testtier"
)

// Not parallel: a script has fixed pauses, and tests on virtual time would starve its broker.
func TestAScriptShowsItsFaultAndNothingOnTheReference(t *testing.T) {
	testtier.Slow(t)
	ref, err := reference.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	for name, only := range map[string]string{
		"numbers": "crossed/first-delivery@1.2", "ignores-ack": "ack/settles-in-client-mode@1.2", "refuses-abort": "transaction/abort-drops@1.1",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cfg := conformance.Config{Target: faulty(t, faultNamed(name)), Selection: conformance.Selection{Only: []string{only}}, Out: t.TempDir()}
			cfg.Profile.Deadlines = shortDeadlines
			res, err := conformance.Run(virtual.Context(t), Suite(), cfg)
			if err != nil {
				t.Fatal(err)
			}
			script := scripttest.Of(t, res)
			script.Exits(t, 1, cfg.Target.Spec)
			script.Exits(t, 0, "tcp://"+ref.Address)
			script.Exits(t, 2)
		})
	}
}

func TestAFaultInTheSetUpIsAFinding(t *testing.T) {
	t.Parallel()
	for name, only := range map[string][]string{
		"needs-an-ack-header": {"subscribe/every-ack-mode-is-accepted@1.2", "subscribe/message-headers@1.2", "receipt/subscribe-and-unsubscribe@1.2"},
		"overlooks-resets":    {"disconnect/reset-ends-subscriptions", "ack/client-mode-is-cumulative@1.2", "ack/settles-in-client-mode@1.2"},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			f := faultNamed(name)
			cfg := conformance.Config{Target: faulty(t, f), Selection: conformance.Selection{Only: only}}
			cfg.Profile.Deadlines = shortDeadlines
			res, err := conformance.Run(virtual.Context(t), Suite(), cfg)
			if err != nil {
				t.Fatal(err)
			}
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			if len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
			}
			if counts := res.Footer.Counts; counts[conformance.Fail] != 1 || counts[conformance.Pass] != 2 {
				t.Errorf("%v, want the other two cases to pass; the run: %+v", counts, res.Header)
			}
		})
	}
}

func TestAConditionIsNamedOnlyIfItSuffices(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		f := faultNamed("refuses-one-name")
		if defects := defectsOf(t, []string{"header/letter-case-is-relayed@1.2"}, f); len(defects) != 1 || !f.isNamedBy(defects[0]) {
			t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
		}
	})
}
