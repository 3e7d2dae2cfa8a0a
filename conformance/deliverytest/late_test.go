package deliverytest_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// repeating returns a library whose only duplicate comes so long after a reconnect.
func repeating(after time.Duration) toy {
	return toy{noDedupe: true, ackOnWrite: true, repeatsAfter: after}
}

func TestADuplicateThatWaitsForATimerIsFound(t *testing.T) {
	t.Parallel()
	type row struct {
		toy
		expect     string
		redelivery time.Duration
		verdict    conformance.Verdict
	}
	each(t, map[string]row{
		"after 30 s":                 {repeating(30 * time.Second), "at-most-once", 0, conformance.Fail},
		"after a stated minute":      {repeating(time.Minute), "at-most-once", time.Minute, conformance.Fail},
		"that the receiver discards": {toy{repeatsAfter: 30 * time.Second}, sound, 0, conformance.Pass},
		"that the guarantees allow":  {repeating(30 * time.Second), "ordered", 0, conformance.NotRun},
	}, func(t *testing.T, want row) {
		const id = "delivery/sender-link/late-duplicates"
		section := deliverytest.Section{Delivery: deliverytest.Settings{
			Expect: strings.Split(want.expect, ","), Redelivery: conformance.Duration(want.redelivery),
		}}
		res, headlines := run(t, deliverytest.SuiteFor(want.toy), conformance.Config{
			Target: suitetest.InGo(), Profile: conformance.Profile{Sections: []conformance.Section{section}},
			Selection: conformance.Selection{Only: []string{id, "delivery/no-fault/bursts"}},
		})
		got := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == id })]
		if got.Verdict != want.verdict || want.verdict == conformance.Fail && !slices.Equal(headlines, []string{"Delivers a message twice" + onTheLink}) {
			t.Errorf("defects %q\n%s", headlines, told(res))
		}
	})
}

func TestALateDuplicateAfterAKillIsFoundAndRepeated(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	cfg := configWith(program("repeats late"), deliverytest.Settings{
		Expect: []string{"at-most-once"}, Crash: []string{"receiver"}, Redelivery: conformance.Duration(2 * time.Second),
	})
	cfg.Selection.Only, cfg.Sessions, cfg.Out = []string{"*/receiver-crash/kill"}, 1, t.TempDir()
	res, _ := run(t, deliverytest.Suite(), cfg)
	if text := written(t, res); res.Footer.Exit != conformance.ExitBroken || strings.Contains(text, "in some runs") {
		t.Fatal(text)
	}
	scripttest.Of(t, res).Exits(t, 1, "--", os.Args[0], "toy", "repeats late")
}
