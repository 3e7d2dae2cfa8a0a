package baseline

import (
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance/result"

	"github.com/assay/assay/conformance/internal/files/oldwording"
)

func TestIdentityOfACheck(t *testing.T) {
	b := new(Baseline).Update("x", []result.CaseResult{deviating("a", result.Fail)})
	for name, tc := range map[string]struct {
		change func(*result.Finding)
		known  int
	}{
		"reworded":                      {func(f *result.Finding) { f.Reason = "other words" }, 1},
		"renumbered":                    {func(f *result.Finding) { f.Step++ }, 1},
		"another check of the same law": {func(f *result.Finding) { f.Reason, f.Step = "other words", 7 }, 0},
		"another law":                   {func(f *result.Finding) { f.Law = "STOMP-FRAME-002" }, 0},
		"left to the monitor":           {func(f *result.Finding) { f.Reason, f.Step, f.Monitored = "other words", 7, true }, 1},
		"another law of the monitor":    {func(f *result.Finding) { f.Law, f.Monitored = "STOMP-FRAME-002", true }, 0},
	} {
		c := deviating("a", result.Fail)
		tc.change(&c.Findings[0])
		if d := b.Compare([]result.CaseResult{c}, time.Now(), false); d.Known != tc.known || len(d.Changed) != 1-tc.known {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

func TestReleasedFingerprintSurvivesRewording(t *testing.T) {
	c := deviating("a", result.Fail)
	entry := listed(c, "reported upstream")
	c.Findings[0].Reason = "other words"
	if entry.matches(c) {
		t.Fatal("an unlisted wording matches")
	}
	defer func(was []oldwording.Change) { oldwording.Changes = was }(oldwording.Changes)
	oldwording.Changes = append(slices.Clip(oldwording.Changes), oldwording.Change{Released: "it must hold", Now: "other words"})
	if !entry.matches(c) {
		t.Error("a listed wording does not match")
	}
}

func TestACheckWithAnIDIsKnownByItAlone(t *testing.T) {
	failing := func(change func(*result.Finding)) []result.CaseResult {
		c := deviating("a", result.Fail)
		c.Findings[0].Check = "missing:RECEIPT"
		change(&c.Findings[0])
		return []result.CaseResult{c}
	}
	b := new(Baseline).Update("x", failing(func(*result.Finding) {}))
	if e := b.Entries[0]; e.Fingerprint != "" || e.Checks != "STOMP-FRAME-001#missing:RECEIPT" {
		t.Fatalf("%+v", e)
	}
	if d := b.Compare(failing(func(f *result.Finding) { f.Reason, f.Step = "other words", 7 }), time.Now(), false); d.Known != 1 {
		t.Errorf("reworded and moved: %+v", d)
	}
	if d := b.Compare(failing(func(f *result.Finding) { f.Check = "duplicate" }), time.Now(), false); len(d.Changed) != 1 {
		t.Errorf("another check: %+v", d)
	}
}

func TestAListedCheckThatCouldNotBeTestedIsNoChange(t *testing.T) {
	const other = "STOMP-SEND-001"
	one := deviating("a", result.Fail)
	one.Findings[0].Check = "accepted"
	both := one
	both.Findings = append(slices.Clip(one.Findings), result.Finding{Law: other, Verdict: result.Lax, Check: "closes"})
	b := new(Baseline).Update("x", []result.CaseResult{both})
	compare := func(c result.CaseResult) *result.BaselineDelta {
		return b.Compare([]result.CaseResult{c}, time.Now(), false)
	}

	if d := compare(one); len(d.Changed) != 1 {
		t.Errorf("tested and gone: %+v", d)
	}
	one.UntestedLaws, both.UntestedLaws = []string{other}, []string{other}
	for _, c := range []result.CaseResult{one, both} {
		if d := compare(c); d.Known != 1 {
			t.Errorf("%d findings: %+v", len(c.Findings), d)
		}
	}
	if got := b.Update("x", []result.CaseResult{one}).Entries; !slices.Equal(got, b.Entries) {
		t.Errorf("written again: %+v", got)
	}
	both.Findings[1].Check = "another"
	if d := compare(both); len(d.Changed) != 1 {
		t.Errorf("a check that is not listed: %+v", d)
	}
}

func TestAnIntermittentEntry(t *testing.T) {
	outcome := func(verdict, found result.Verdict, check string) []result.CaseResult {
		c := deviating("a", found)
		c.Verdict, c.Findings[0].Check = verdict, check
		return []result.CaseResult{c}
	}
	confirmed, unconfirmed := outcome(result.Lax, result.Lax, "closes"), outcome(result.Inconclusive, result.Lax, "closes")
	passed := []result.CaseResult{{ID: "a", Verdict: result.Pass}}
	for _, first := range [][]result.CaseResult{confirmed, unconfirmed} {
		b := new(Baseline).Update("x", first)
		if exit := b.Compare(passed, time.Now(), false).Exit(); exit != result.ExitBaseline {
			t.Errorf("an ordinary entry and a pass: exit %d", exit)
		}
		b.Entries[0].Intermittent = true
		for name, c := range map[string]struct {
			cases []result.CaseResult
			exit  int
		}{
			"confirmed":         {confirmed, result.ExitHeld},
			"unconfirmed":       {unconfirmed, result.ExitHeld},
			"passed":            {passed, result.ExitHeld},
			"another check":     {outcome(result.Inconclusive, result.Lax, "another"), result.ExitBroken},
			"a fail":            {outcome(result.Fail, result.Fail, "closes"), result.ExitBroken},
			"a fail, not again": {outcome(result.Inconclusive, result.Fail, "closes"), result.ExitBroken},
			"a timeout":         {[]result.CaseResult{{ID: "a", Verdict: result.Inconclusive}}, result.ExitBroken},
			"unsupported":       {[]result.CaseResult{{ID: "a", Verdict: result.Unsupported}}, result.ExitBroken},
		} {
			if d := b.Compare(c.cases, time.Now(), false); d.Exit() != c.exit {
				t.Errorf("listed as %s, %s: %+v, want exit %d", first[0].Verdict, name, d, c.exit)
			}
			if got := b.Update("x", c.cases).Entries; c.exit == result.ExitHeld && !slices.Equal(got, b.Entries) {
				t.Errorf("listed as %s, %s, written again: %+v", first[0].Verdict, name, got)
			}
		}
		b.Entries[0].Expires = "2020-01-01"
		if d := b.Compare(passed, time.Now(), false); len(d.Expired) != 1 {
			t.Errorf("past its date: %+v", d)
		}
	}
}

func TestAListedRaceIsKnownInAnotherCase(t *testing.T) {
	outcome := func(id string, verdict, found result.Verdict, check string) result.CaseResult {
		c := deviating(id, found)
		c.Verdict, c.Findings[0].Check, c.Intermittent = verdict, check, verdict == result.Inconclusive
		return c
	}
	race := outcome("b", result.Inconclusive, result.Lax, "closes")
	for name, c := range map[string]struct {
		other  result.CaseResult
		change func(*BaselineEntry)
		known  bool
	}{
		"the same check":        {other: race, known: true},
		"another check":         {other: outcome("b", result.Inconclusive, result.Lax, "another")},
		"a fail, not again":     {other: outcome("b", result.Inconclusive, result.Fail, "closes")},
		"confirmed":             {other: outcome("b", result.Lax, result.Lax, "closes")},
		"the entry is no race":  {other: race, change: func(e *BaselineEntry) { e.Intermittent = false }},
		"the entry has expired": {other: race, change: func(e *BaselineEntry) { e.Expires = "2020-01-01" }},
		"the entry has no ids":  {other: race, change: func(e *BaselineEntry) { e.Checks = "" }},
	} {
		b := new(Baseline).Update("x", []result.CaseResult{outcome("a", result.Inconclusive, result.Lax, "closes")})
		if c.change != nil {
			c.change(&b.Entries[0])
		}
		d := b.Compare([]result.CaseResult{{ID: "a", Verdict: result.Pass}, c.other}, time.Now(), false)
		if slices.Contains(d.New, "b") == c.known {
			t.Errorf("%s: %+v", name, d)
		}
	}
}
