package baseline

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/result"

	"github.com/google/go-cmp/cmp"
)

func deviating(id string, v result.Verdict) result.CaseResult {
	c := result.CaseResult{ID: id, Verdict: v, Reason: "seen"}
	if v == result.Fail || v == result.Lax {
		c.Findings = []result.Finding{{Law: "STOMP-FRAME-001", Verdict: v, Reason: "it must hold"}}
	}
	return c
}

func listed(c result.CaseResult, reason string) BaselineEntry {
	return BaselineEntry{Case: c.ID, Verdict: c.Verdict, Fingerprint: c.Fingerprint(), Reason: reason, Link: "STOMP-FRAME-001"}
}

// What a baseline excuses is named with its reason, so that every form can tell it from what is new.
func TestKnownDeviationsAreNamed(t *testing.T) {
	known, lax, other := deviating("a/known@1.2", result.Fail), deviating("a/lax@1.2", result.Lax), deviating("a/new@1.2", result.Fail)
	b := &Baseline{Entries: []BaselineEntry{listed(lax, "tolerated"), listed(known, "reported upstream")}}
	d := b.Compare([]result.CaseResult{lax, known, other, deviating("a/pass", result.Pass)}, time.Now(), false)
	want := &result.BaselineDelta{
		New: []string{"a/new@1.2"}, Known: 2,
		Excused: []result.Excuse{{Case: "a/known@1.2", Reason: "reported upstream", Link: "STOMP-FRAME-001"}, {Case: "a/lax@1.2", Reason: "tolerated", Link: "STOMP-FRAME-001"}},
	}
	if diff := cmp.Diff(want, d); diff != "" {
		t.Errorf("comparison (-want +got):\n%s", diff)
	}
}

// A case that was not judged because the run had ended is neither new nor changed; what was proven before the end counts.
func TestWhatEarlyEndLeftOpenIsNotCompared(t *testing.T) {
	known := deviating("a/known", result.Fail)
	b := &Baseline{Entries: []BaselineEntry{listed(known, "reported"), listed(deviating("a/doubt", result.Inconclusive), "slow"), listed(deviating("a/fixed", result.Fail), "old")}}
	cases := []result.CaseResult{
		known, deviating("a/proven", result.Fail), deviating("a/fixed", result.Pass), deviating("a/doubt", result.Blocked), deviating("a/open", result.Inconclusive),
		deviating("a/blocked", result.Blocked),
	}
	want := &result.BaselineDelta{
		New: []string{"a/proven"}, Fixed: []string{"a/fixed"}, Known: 1, Unjudged: 3,
		Excused: []result.Excuse{{Case: "a/known", Reason: "reported", Link: "STOMP-FRAME-001"}},
	}
	if diff := cmp.Diff(want, b.Compare(cases, time.Now(), true)); diff != "" {
		t.Errorf("a run that ended early (-want +got):\n%s", diff)
	}
	whole := b.Compare(cases, time.Now(), false)
	if whole.Unjudged != 0 || len(whole.New) != 3 || len(whole.Changed) != 1 {
		t.Errorf("in a whole run every doubt counts: %+v", whole)
	}
}

func TestSweepsAreKnownByLawAndGroup(t *testing.T) {
	sweeps := func(broken ...string) (cases []result.CaseResult) {
		for i, id := range []string{"d/sender/cut", "d/sender/reset", "d/receiver/cut"} {
			c := result.CaseResult{ID: id, Verdict: result.Pass, Sweeps: []result.Sweep{{}}}
			for law := range strings.FieldsSeq(broken[i]) {
				c.Verdict, c.Findings = result.Fail, append(c.Findings, result.Finding{Law: law, Verdict: result.Fail})
			}
			cases = append(cases, c)
		}
		return cases
	}
	b := new(Baseline).Update("", sweeps("LOSS ORDER", "", ""))
	for now, want := range map[[3]string]int{
		{"LOSS ORDER", "", ""}:     result.ExitHeld,
		{"LOSS", "ORDER", ""}:      result.ExitHeld,
		{"", "LOSS", ""}:           result.ExitHeld,
		{"LOSS TWICE", "", ""}:     result.ExitBroken,
		{"LOSS ORDER", "", "LOSS"}: result.ExitBroken,
		{"", "", ""}:               result.ExitBaseline,
	} {
		if d := b.Compare(sweeps(now[:]...), time.Now(), false); d.Exit() != want {
			t.Errorf("%q: %+v, want exit %d", now, d, want)
		}
	}
}

func TestWhatHeldMustStayTestable(t *testing.T) {
	run := func(verdicts ...result.Verdict) (cases []result.CaseResult) {
		for i, v := range verdicts {
			cases = append(cases, result.CaseResult{ID: []string{"p/g/a@1", "p/g/a@2", "p/g/b,c", "p/g/d", "p/g/later"}[i], Verdict: v})
		}
		return cases
	}
	const pass, info, unsupported, notRun = result.Pass, result.Info, result.Unsupported, result.NotRun
	file := filepath.Join(t.TempDir(), "known.yaml")
	halves := (&Baseline{}).Update("x", run(pass, notRun, notRun, unsupported)).Update("x", run(notRun, pass, info, notRun))
	if err := halves.Write(file); err != nil {
		t.Fatal(err)
	}
	b, err := LoadBaseline(file)
	if err != nil || !slices.Equal(b.Held, []string{"p/g/a@{1,2}", `p/g/b\,c`}) {
		t.Fatalf("%+v, %v", b, err)
	}
	gone := run(notRun, unsupported, unsupported, unsupported, unsupported)
	if d := b.Compare(gone, time.Now(), false); !slices.Equal(d.Changed, []string{"p/g/a@2", "p/g/b,c"}) || d.Exit() != result.ExitBroken {
		t.Errorf("%+v", d)
	}
	for name, d := range map[string]*result.BaselineDelta{
		"an old baseline": (&Baseline{}).Compare(gone, time.Now(), false),
		"written again":   b.Update("x", gone).Compare(gone, time.Now(), false),
	} {
		if d.Exit() != result.ExitHeld {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

func TestIDsMayBeSpelledAsReportsShowThem(t *testing.T) {
	known := deviating("sse/proxy/end/break", result.Lax)
	known.Findings[0].Law = "SSE-PROXY-006"
	held := deviating("sse/proxy/intact/ids", result.Pass)
	written := new(Baseline).Update("t", []result.CaseResult{known, held})
	e := written.Entries[0]
	e.Case, e.Checks, e.Fingerprint = "sse/proxy/end/break", strings.Replace(e.Checks, "EVENTBUS", "SSE", 1), ""
	typed := &Baseline{Entries: []BaselineEntry{e}, Held: []string{"sse/proxy/intact/*"}}
	if d := typed.Compare([]result.CaseResult{known, held}, time.Now(), false); d.Known != 1 || d.Exit() != result.ExitHeld || !typed.Holds(held.ID) {
		t.Errorf("%+v", d)
	}
	if diff := cmp.Diff(written, typed.Update("t", []result.CaseResult{known, held})); diff != "" {
		t.Error(diff)
	}
}

func TestBaselineAsPeopleTypeIt(t *testing.T) {
	const entry = "target: t\nentries:\n- {case: a, verdict: FAIL, reason: known, expires: DATE}\n"
	if b, err := ParseBaseline([]byte(strings.Replace(entry, "DATE", "2027-03-04", 1))); err != nil || b.Entries[0].Verdict != result.Fail {
		t.Errorf("%+v, %v", b, err)
	}
	if _, err := ParseBaseline([]byte(strings.Replace(entry, "DATE", "04/03/2027", 1))); err == nil || !strings.Contains(err.Error(), "such as 2027-03-31") {
		t.Errorf("a date of another form: %v", err)
	}
}

func TestACaseWithoutAnOccasionChangesNothing(t *testing.T) {
	b := (&Baseline{}).Update("feed", []result.CaseResult{{ID: "p/held", Verdict: result.Pass}, {ID: "p/listed", Verdict: result.Fail, Reason: "lost"}})
	later := []result.CaseResult{
		{ID: "p/held", Verdict: result.Unsupported, NoOccasion: true}, {ID: "p/listed", Verdict: result.Unsupported, NoOccasion: true},
	}
	if d := b.Compare(later, time.Now(), false); len(d.New)+len(d.Changed)+len(d.Fixed) > 0 || slices.ContainsFunc(later, b.Contradicts) {
		t.Errorf("got %+v", d)
	}
	if kept := b.Update("feed", later); !kept.Holds("p/held") || len(kept.Entries) != 1 {
		t.Errorf("got %+v", kept)
	}
}
