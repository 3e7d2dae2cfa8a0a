package conformance

import (
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/reworded"
)

func TestIdentityOfACheck(t *testing.T) {
	b := new(Baseline).Update("x", []CaseResult{deviating("a", Fail)})
	for name, tc := range map[string]struct {
		change func(*Finding)
		known  int
	}{
		"reworded":                      {func(f *Finding) { f.Reason = "other words" }, 1},
		"renumbered":                    {func(f *Finding) { f.Step++ }, 1},
		"another check of the same law": {func(f *Finding) { f.Reason, f.Step = "other words", 7 }, 0},
		"another law":                   {func(f *Finding) { f.Law = "STOMP-FRAME-002" }, 0},
	} {
		c := deviating("a", Fail)
		tc.change(&c.Findings[0])
		if d := b.Compare([]CaseResult{c}, time.Now(), false); d.Known != tc.known || len(d.Changed) != 1-tc.known {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

func TestReleasedFingerprintSurvivesRewording(t *testing.T) {
	c := deviating("a", Fail)
	entry := listed(c, "reported upstream")
	c.Findings[0].Reason = "other words"
	if entry.matches(c) {
		t.Fatal("an unlisted wording matches")
	}
	defer func(was []reworded.Change) { reworded.Changes = was }(reworded.Changes)
	reworded.Changes = append(slices.Clip(reworded.Changes), reworded.Change{Released: "it must hold", Now: "other words"})
	if !entry.matches(c) {
		t.Error("a listed wording does not match")
	}
}
