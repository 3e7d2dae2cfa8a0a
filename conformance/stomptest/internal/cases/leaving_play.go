package cases

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// The pauses in which a broker can notice that a client has left.
var (
	shortPause = scenario.Duration{Times: 1, Deadline: "quiet"}
	longPause  = scenario.Duration{Times: 1, Deadline: "close"}
)

// A leavingPlay is what came of a leaving.
type leavingPlay struct {
	leaving
	seen   scripted.Observation
	result conformance.CaseResult
}

func (p leavingPlay) held() bool { return p.seen.Course == scripted.Held }

func (p leavingPlay) failed() bool {
	return p.seen.Course == scripted.Deviated || p.seen.Course == scripted.Refused
}

func (p leavingPlay) whyUndecided() string { return cmp.Or(p.seen.Detail, p.result.Reason) }

func (l leaving) playSteps(t *conformance.T, steps []scenario.Step) leavingPlay {
	changed := *l.feature.Scenario
	changed.Steps, changed.Needs = steps, l.needs()
	seen, result := spelledFeature{&changed, l.feature.spelling}.play(t.Context(), t)
	return leavingPlay{l, seen, result}
}

func (l leaving) play(t *conformance.T, pause scenario.Duration) leavingPlay {
	d, _ := l.departure(pause)
	if pause == longPause {
		d.after = slices.Clone(d.after)
		for i, st := range d.after {
			// A message that is only late must not count as lost.
			if slices.ContainsFunc(st.Outcomes, goesOnWithMessage) {
				d.after[i].Time.Times *= 3
			}
		}
	}
	return l.playSteps(t, slices.Concat(d.before, d.after))
}

// playPatiently gives a broker that fails a second try with more time. No pause makes a broker drop a silent client.
func (l leaving) playPatiently(t *conformance.T) leavingPlay {
	if p := l.play(t, shortPause); p.held() || l.End == bySilence && p.seen.Course == scripted.Untestable {
		return p
	}
	return l.play(t, longPause)
}

// finding is for a play that has failed while its controls have held.
func (p leavingPlay) finding(law, expected string) conformance.Finding {
	f := p.feature
	symptom := monitor.Fault(conformance.SymptomUnexpected, f.Name, conformance.Misbehaves, "The feature "+f.Name+" stops working")
	symptom = triage.Under(symptom, triage.Compare(triage.Fails, triage.Passes, triage.When(p.when())))
	symptom.Effect = p.seen.Detail
	if p.End == byReset {
		symptom = symptom.After(monitor.KeepsDeparted)
	}
	return conformance.Finding{
		Law: law, Verdict: conformance.Lax, Reason: "what a feature keeps does not depend on how a client leaves", Timed: true,
		Expected: expected + ", with " + cmp.Or(f.spelling.Label, "no header"), Seen: strings.TrimSpace(p.seen.Detail + " " + p.seen.Answer),
		Symptom: symptom,
	}
}

// blame plays the controls of a play that has failed. It returns the plainest play that fails, and whether that is a finding.
func (p leavingPlay) blame(t *conformance.T) (plainest leavingPlay, isFinding bool) {
	if !p.mustHold() {
		return p, false
	}
	// Each control gets both pauses, since time alone may end what a feature keeps.
	var plays []func() leavingPlay
	for _, control := range p.controls() {
		plays = append(plays, func() leavingPlay { return control.play(t, shortPause) }, func() leavingPlay { return control.play(t, longPause) })
	}
	paired := len(plays)
	// A feature that works only by chance, or a broker that refuses the way of leaving itself, shows nothing.
	d, _ := p.departure(shortPause)
	for _, steps := range [][]scenario.Step{p.feature.Steps, d.before} {
		plays = append(plays, func() leavingPlay { return p.playSteps(t, steps) })
	}
	played := make([]leavingPlay, len(plays))
	triage.SideBySide(len(plays), t.Parallel(), func(i int) { played[i] = plays[i]() })
	for pair := range slices.Chunk(played[:paired], 2) {
		if pair[0].failed() && pair[1].failed() {
			return pair[1].blame(t)
		}
	}
	return p, !slices.ContainsFunc(played, func(control leavingPlay) bool { return !control.held() })
}
