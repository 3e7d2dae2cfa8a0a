package cases

import (
	"context"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
)

const lawLeaving = "STOMP-DISCONNECT-009"

// fixedEnds are those that the cases play. A campaign has more; see [leavingGenerator].
var fixedEnds = []connectionEnd{byClose, byReset, byCutFrame, byInvalidFrame}

// leavingCases returns one for each feature that keeps something beyond a DISCONNECT.
func leavingCases(features []*scenario.Scenario) (cases []conformance.Case) {
	for _, sc := range features {
		if sc.Restarts() || !goesBeyondTheCases(sc) || firstDeparture(sc.Steps) < 0 {
			continue
		}
		cases = append(cases, conformance.Case{
			ID:    casePrefix + "leaving/" + strings.ReplaceAll(sc.Name, "/", "."),
			Title: "the feature " + sc.Name + " works however a client leaves", Laws: []string{lawLeaving}, Alone: sc.Alone, Long: true, Apart: true,
			Waits: 3 * sc.Waiting, Needs: needsOfFeature(sc),
			Run: func(ctx context.Context, t *conformance.T) {
				casecontext.PaceOf(ctx).Unrepeatable() // each play sees to stalls itself
				workingSpelling(t, sc).judgeWaysOut(t)
			},
		})
	}
	return cases
}

// workingSpelling ends the case if the feature works in none.
func workingSpelling(t *conformance.T, sc *scenario.Scenario) spelledFeature {
	working := workingFeatures(t, spellingsOf(sc))
	if len(working) == 0 {
		t.Unsupported("the broker does not have the feature")
	}
	return working[0]
}

func spellingsOf(sc *scenario.Scenario) (all []spelledFeature) {
	for i := range sc.Spellings {
		all = append(all, spelledFeature{sc, &sc.Spellings[i]})
	}
	return all
}

func workingFeatures(t *conformance.T, all []spelledFeature) (working []spelledFeature) {
	works := make([]bool, len(all))
	triage.SideBySide(len(all), t.Parallel(), func(i int) { works[i] = all[i].works(t) })
	for i, f := range all {
		if works[i] {
			working = append(working, f)
		}
	}
	return working
}

func (f spelledFeature) judgeWaysOut(t *conformance.T) {
	plays := make([]leavingPlay, len(fixedEnds))
	triage.SideBySide(len(plays), t.Parallel(), func(i int) {
		plays[i] = leaving{feature: f, Who: owner, wayOut: wayOut{End: fixedEnds[i]}}.playPatiently(t)
	})
	for _, p := range plays {
		if p.failed() {
			// The control is the play with DISCONNECT, which has held.
			t.Adopt(p.result, p.finding(lawLeaving, "the same as after DISCONNECT"))
			return
		}
	}
	for _, p := range plays {
		if !p.held() {
			t.CannotTest("the play says nothing of the feature when %s: %s", p.when(), p.whyUndecided())
		}
	}
	t.Step()
	t.Adopt(plays[0].result)
}
