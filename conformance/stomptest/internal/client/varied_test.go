package client

import (
	"context"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

// playRound plays one round of a generator, and returns its worst result.
func playRound(ctx context.Context, t *testing.T, suite *conformance.Suite, generator string, seed uint64, inputs int) conformance.CaseResult {
	t.Helper()
	cfg := conformance.Config{Target: suitetest.Target(t, "ref"), For: time.Nanosecond, Seed: seed, Sessions: inputs}
	cfg.Selection.Only = []string{"stomp/client/" + generator}
	res, err := conformance.Run(ctx, suite.Campaign(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	played := slices.DeleteFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.NotRun })
	return played[max(0, slices.IndexFunc(played, func(c conformance.CaseResult) bool { return c.Verdict != conformance.Pass }))]
}

func TestVariedCasesAreQuietOnTheReference(t *testing.T) {
	t.Parallel()
	virtual.Simulate(t, testtier.Seeds(1, 20), func(t *testing.T, r *rand.Rand) {
		got := playRound(virtual.Context(t), t, Suite(), "varied/*", r.Uint64(), testtier.Pick(20, 250))
		if got.Verdict != conformance.Pass {
			t.Errorf("%s\n%v", suitetest.Told(got), got.Notes)
		}
	})
}

func TestVariedCasesFindAndNameFaults(t *testing.T) {
	t.Parallel()
	testtier.Long(t)
	leadingZero := func(frame string) string {
		if strings.HasPrefix(frame, "ACK\n") {
			return regexp.MustCompile(`id:0+([0-9]+\n)`).ReplaceAllString(frame, "id:$1")
		}
		return frame
	}
	condition := regexp.MustCompile(`the id of a message (is|looks like) a number`)
	for _, generator := range []string{"varied/*", "fuzz/orders"} {
		var got conformance.CaseResult
		for seed := uint64(1); seed <= 8 && !got.Verdict.Deviation(); seed++ {
			got = playRound(t.Context(), t, spoilt(leadingZero), generator, seed, 200)
		}
		if got.Verdict != conformance.Fail || !condition.MatchString(got.Findings[0].Headline) {
			t.Errorf("%s: %s\n%+v", generator, suitetest.Told(got), got.Findings)
		}
	}
}

// A hang is held against a library only if its testee has set the time limits.
func TestSilenceIsJudgedOnlyWithTimeLimits(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const steps = `[{"case":"stomp/client/disconnect/with-receipt","version":"1.2","choices":{"answer to DISCONNECT":"none"},"law":"STOMP-RECEIPT-008"}]`
	for _, c := range []struct {
		hangs, limited bool
		want           conformance.Verdict
	}{{false, true, conformance.Pass}, {true, true, conformance.Lax}, {true, false, conformance.Inconclusive}} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(steps)}
		got := suitetest.One(t, reporting(c.hangs, c.limited).Campaign(), cfg, "stomp/client/varied/cases")
		if got.Verdict != c.want {
			t.Errorf("%+v: %s", c, suitetest.Told(got))
		}
	}
}

// reporting is the suite with a reference whose reports say that a call which failed hangs, and whether it has set time limits.
func reporting(hangs, limited bool) *conformance.Suite {
	length := regexp.MustCompile(`content-length:\d+\n`)
	change := func(frame string) string {
		frame = strings.Replace(length.ReplaceAllString(frame, ""), `{"error":`, fmt.Sprintf(`{"hangs":%v,"error":`, hangs), 1)
		return strings.Replace(frame, `"timeout":true`, fmt.Sprintf(`"timeout":%v`, limited), 1)
	}
	run := func(ctx context.Context, address string) error {
		relay, stop, err := peer.Listen(peer.Relays(address, change))
		if err != nil {
			return err
		}
		defer stop()
		return testee.Run(ctx, relay)
	}
	suite := Suite()
	suite.Reference = func(context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Testee: run, Profile: conformance.Profile{Name: "ref", Versions: traits.AllVersions}, Stop: func() {}}, nil
	}
	return suite
}

func TestAChosenHeaderThatHidesOneOfTheCaseAccusesNobody(t *testing.T) {
	t.Parallel()
	const steps = `[{"case":"stomp/client/decode/escapes-single-pass","version":"1.2","choices":{"header name":%q},"law":"STOMP-ESC-012"}]`
	for name, want := range map[string]conformance.Verdict{"z": conformance.Inconclusive, "zz": conformance.Pass} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: fmt.Appendf(nil, steps, name)}
		if got := suitetest.One(t, Suite().Campaign(), cfg, "stomp/client/varied/cases"); got.Verdict != want {
			t.Errorf("%s: want %s, got %s", name, want, suitetest.Told(got))
		}
	}
}
