package server

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// shownBy names a case that fails on each fault. Together they wait in every way that the suite has.
var shownBy = map[string]string{
	"twice":                      "send/is-delivered@1.2",
	"sent-twice":                 "ack/settles-in-client-individual-mode@1.2",
	"refuses-abort":              "transaction/abort-drops@1.2",
	"abort-commits":              "transaction/abort-drops@1.2",
	"commit-aborts":              "crossed/transaction@1.1",
	"send-outside-transaction":   "interop/classic-scenarios@1.1",
	"ack-outside-transaction":    "transaction/ack-joins@1.2",
	"receipts-again-at-commit":   "transaction/ack-joins@1.2",
	"overlooks-resets":           "disconnect/reset-ends-subscriptions",
	"needs-an-ack-header":        "subscribe/every-ack-mode-is-accepted@1.2",
	"default-is-client":          "subscribe/ack-defaults-to-auto@1.2",
	"ignores-ack":                "ack/settles-in-client-mode@1.2",
	"client-is-individual":       "ack/client-mode-is-cumulative@1.2",
	"individual-is-cumulative":   "ack/client-individual-is-not-cumulative@1.2",
	"ignores-unsubscribe":        "unsubscribe/no-message-after-the-receipt@1.2",
	"redelivers-bare":            "crossed/nack@1.2",
	"no-receipts":                "receipt/send@1.2",
	"receipts-twice":             "receipt/exactly-one@1.2",
	"no-receipt-for-disconnect":  "disconnect/receipt-after-earlier-frames@1.1",
	"no-receipt-for-unsubscribe": "receipt/subscribe-and-unsubscribe@1.2",
	"no-errors":                  "error/closes-the-connection@1.2",
	"error-without-receipt-id":   "error/names-the-receipt-of-subscribe@1.1",
	"lowest-version":             "negotiate/highest-common-version",
	"drops-empty-bodies":         "body/empty@1.2",
	"drops-large-messages":       "send/bodies-of-every-size@1.2",
	"normalises-line-ends":       "body/line-ends@1.2",
	"refuses-eols":               "body/uncounted@1.2",
	"refuses-crlf":               "frame/mixed-eols@1.2",
	"refuses-hyphens":            "body/line-ends@1.2",
	"drops-content-type":         "send/content-type-is-kept@1.1",
	"keeps-ten-headers":          "header/100-user-headers@1.2",
	"trims":                      "header/spaces-of-values-are-kept@1.2",
	"escapes-for-1.0":            "escape/none-in-1.0@1.0",
}

func simulatedSeeds() uint64 { return testtier.Seeds(10, 2000) }

// A calmRun is one without pauses.
type calmRun struct {
	result       *conformance.Result
	probe, cases int // how many connections each opens
}

func runCalm(t *testing.T, cfg conformance.Config) (calm calmRun) {
	if _, err := conformance.Probe(virtual.Context(t), Suite(), cfg); err != nil {
		t.Fatal(err)
	}
	calm.probe = virtual.Connections(t)
	calm.result = suitetest.Whole(t, Suite(), cfg, time.Hour)
	calm.cases = virtual.Connections(t) - 2*calm.probe
	return calm
}

// runPaused puts most of the pauses behind the probe, which opens more connections than the cases. own says that all were Assay's.
func runPaused(t *testing.T, r *rand.Rand, cfg conformance.Config, calm calmRun) (res *conformance.Result, own bool) {
	pauses := virtual.Draw(r, calm.cases)
	for i := range pauses {
		pauses[i].Connection += calm.probe
		if r.IntN(4) == 0 {
			pauses[i].Connection = 1 + r.IntN(calm.probe)
		}
	}
	t.Log(cfg.Selection.Only, pauses)
	virtual.Inject(t, pauses...)
	return suitetest.Whole(t, Suite(), cfg, time.Hour), !slices.ContainsFunc(pauses, func(p virtual.Pause) bool { return p.Of != virtual.Assay })
}

func onReference(t *testing.T, only ...string) conformance.Config {
	ref, err := reference.Start(virtual.TargetContext(t))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	return conformance.Config{Target: suitetest.Target(t, "tcp://"+ref.Address), Profile: reference.Profile(), Selection: conformance.Selection{Only: only}}
}

// lightCases draws the ids of n cases that take little computing.
func lightCases(t *testing.T, r *rand.Rand, n int) (only []string) {
	light := conformance.Selection{Skip: []string{"stomp/server/{robustness,limit,property}/*", "**/rapid-connections", "**/every-*-split*"}}
	all := conformance.Instances(Suite().Cases)
	chosen, err := light.Select(all)
	if err != nil {
		t.Fatal(err)
	}
	for len(only) < n {
		if i := r.IntN(len(all)); chosen[i] {
			only = append(only, all[i].ID())
		}
	}
	return only
}

func TestNoPauseAccusesACorrectBroker(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	var calm calmRun
	virtual.Test(t, func(t *testing.T) { calm = runCalm(t, onReference(t, "send/is-delivered")) })
	virtual.Simulate(t, simulatedSeeds(), func(t *testing.T, r *rand.Rand) {
		paused, own := runPaused(t, r, onReference(t, lightCases(t, r, 4)...), calm)
		accuses := func(f conformance.Finding) bool {
			promisedTime := f.Timed && (f.Kind == conformance.SymptomDelayed || f.Kind == conformance.SymptomStaysOpen)
			return f.Verdict.Deviation() && !promisedTime
		}
		for _, c := range paused.Cases {
			accused := (c.Verdict == conformance.Fail || c.Verdict == conformance.Lax) && slices.ContainsFunc(c.Findings, accuses)
			// Assay knows of its own pauses, so they leave no doubt either.
			if accused || own && (c.Verdict.Deviation() || c.Timing != "") {
				t.Errorf("%s is %s", c.ID, suitetest.Told(c))
			}
		}
	})
}

func TestNoPauseHidesOrRenamesAFault(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	names := slices.Sorted(maps.Keys(shownBy))
	config := func(t *testing.T, name string) conformance.Config {
		return conformance.Config{Target: faulty(t, faultNamed(name)), Selection: conformance.Selection{Only: []string{shownBy[name]}}}
	}
	of := func(res *conformance.Result) conformance.CaseResult {
		return res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict != conformance.NotRun })]
	}
	var calmRuns sync.Map
	virtual.Simulate(t, simulatedSeeds(), func(t *testing.T, r *rand.Rand) {
		name := names[r.IntN(len(names))]
		known, ok := calmRuns.Load(name)
		if !ok {
			known = runCalm(t, config(t, name))
			calmRuns.Store(name, known)
		}
		calm := known.(calmRun)
		paused, _ := runPaused(t, r, config(t, name), calm)
		want, got := of(calm.result), of(paused)
		if want.Verdict != conformance.Fail && want.Verdict != conformance.Lax {
			t.Fatalf("%s does not show: %s", name, suitetest.Told(want))
		}
		if got.Verdict == conformance.Pass || got.Verdict == conformance.Info {
			t.Errorf("%s is hidden: %v %s", name, got.Notes, suitetest.Told(got))
		}
		for _, f := range got.Findings {
			same := func(w conformance.Finding) bool { return strings.HasPrefix(w.Headline, f.Headline) }
			if got.Verdict.Decided() && f.Verdict.Deviation() && !slices.ContainsFunc(want.Findings, same) {
				t.Errorf("%s is called %q, and without pauses %q: %s", name, f.Headline, want.Findings[0].Headline, suitetest.Told(got))
			}
		}
	})
}
