package application

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

func isRefusal(r scripted.Replayed) bool {
	return r.Difference != nil && r.Difference.Kind == result.DifferenceRefused
}

// firstPlay plays a recording hastily. A broker may refuse a frame in only some plays, and the answer must not depend on luck. So a
// short recording is played several times at once.
func (e *examiner) firstPlay(sc *scenario.Scenario) scripted.Replayed {
	const short, several = 200, 8
	plays := make([]scripted.Replayed, min(several, e.Parallel()))
	if len(sc.Steps) > short || e.Section().RealNames {
		plays = plays[:1]
	}
	triage.SideBySide(len(plays), len(plays), func(i int) { plays[i] = scripted.Replay(e.T.T, sc, e.hasty()) })
	if len(plays) == 1 || !slices.ContainsFunc(plays, isRefusal) {
		return plays[0]
	}
	// So many plays may have met a limit of the broker, which the application does not.
	if refused := e.refusedAlone(sc); refused != nil {
		return *refused
	}
	return scripted.Replay(e.T.T, sc, e.hasty())
}

// refusedAlone plays a recording a few times, one after another, and returns the first play with a refusal; nil if none has one.
func (e *examiner) refusedAlone(sc *scenario.Scenario) *scripted.Replayed {
	for i, until := 0, time.Now().Add(mostPlaysInARow*e.hasty()); i < triage.RacyPlays && time.Now().Before(until); i++ {
		if r := scripted.Replay(e.T.T, sc, e.hasty()); isRefusal(r) {
			return &r
		}
	}
	return nil
}
