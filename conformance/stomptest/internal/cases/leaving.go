package cases

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

const lawLeaving = "STOMP-DISCONNECT-009"

// A wayOut is a way to leave without DISCONNECT.
type wayOut struct {
	when string
	last string // the bytes before the end
	end  scenario.Action
}

var waysOut = []wayOut{
	{"a client closes its connection without DISCONNECT", "", scenario.Close},
	{"a client resets its connection", "", scenario.Drop},
	{"a connection ends inside a frame", "SEND\ndestin", scenario.HangUp},
	{"a connection ends with an invalid frame", "SEND\n\n\x00", scenario.Close},
}

// leavingCases returns one for each feature that keeps something beyond a DISCONNECT.
func leavingCases(features []*scenario.Scenario) (cases []conformance.Case) {
	for _, sc := range features {
		if sc.Restarts() || !goesBeyondTheCases(sc) || firstDeparture(sc) < 0 {
			continue
		}
		cases = append(cases, conformance.Case{
			ID:    casePrefix + "leaving/" + strings.ReplaceAll(sc.Name, "/", "."),
			Title: "the feature " + sc.Name + " works however a client leaves", Laws: []string{lawLeaving}, Alone: sc.Alone, Long: true, Apart: true,
			Waits: 3 * sc.Waiting, Needs: conformance.Needs{Options: append([]string{traits.Delivery}, sc.Needs...), Transports: sc.Transports},
			Run: func(ctx context.Context, t *conformance.T) {
				casecontext.PaceOf(ctx).Unrepeatable() // each play sees to stalls itself
				workingSpelling(t, sc).judgeWaysOut(t)
			},
		})
	}
	return cases
}

// firstDeparture returns the index of the first DISCONNECT behind which a feature expects something; -1 if there is none.
func firstDeparture(sc *scenario.Scenario) int {
	at := slices.IndexFunc(sc.Steps, func(st scenario.Step) bool { return st.Do == scenario.Send && st.Frame.Command == "DISCONNECT" })
	if at < 0 || !slices.ContainsFunc(sc.Steps[at:], func(st scenario.Step) bool { return st.Do == scenario.Expect && st.Of != sc.Steps[at].Of }) {
		return -1
	}
	return at
}

// workingSpelling ends the case if the feature works in none.
func workingSpelling(t *conformance.T, sc *scenario.Scenario) spelledFeature {
	works := make([]bool, len(sc.Spellings))
	triage.SideBySide(len(works), t.Parallel(), func(i int) {
		f := spelledFeature{sc, &sc.Spellings[i]}
		works[i] = f.hasEffect(t) && f.withoutSettings(t).Course == scripted.Held
	})
	i := slices.Index(works, true)
	if i < 0 {
		t.Unsupported("the broker does not have the feature")
	}
	return spelledFeature{sc, &sc.Spellings[i]}
}

// leaving returns the feature with its first DISCONNECT replaced, and with a pause in which the broker can notice the departure.
func (f spelledFeature) leaving(way wayOut, pause scenario.Duration) spelledFeature {
	changed, at := *f.Scenario, firstDeparture(f.Scenario)
	left := f.Steps[at]
	step := func(do scenario.Action) scenario.Step {
		return scenario.Step{Line: left.Line, Source: way.when, Of: left.Of, Do: do}
	}
	steps := []scenario.Step{step(scenario.Sync)}
	if way.last != "" {
		write, answer := step(scenario.Send), step(scenario.Expect)
		write.Frame.Body, write.Unordered = scenario.Literal(way.last), true
		answer.Outcomes = []scenario.Outcome{{Frame: scenario.Frame{Command: "ERROR"}}, {Event: scenario.Closes}, {Event: scenario.Anything}}
		answer.Time = scenario.Duration{Times: 1, Deadline: "quiet"}
		steps = append(steps, write, answer)
	}
	wait := step(scenario.Wait)
	wait.Time = pause
	rest := f.Steps[at+1:]
	if rest[0].Do == scenario.Close && rest[0].Of == left.Of {
		rest = rest[1:]
	}
	changed.Steps = slices.Concat(f.Steps[:at], steps, []scenario.Step{step(way.end), wait}, rest)
	return spelledFeature{&changed, f.spelling}
}

func (f spelledFeature) judgeWaysOut(t *conformance.T) {
	seen, results := make([]scripted.Observation, len(waysOut)), make([]conformance.CaseResult, len(waysOut))
	triage.SideBySide(len(waysOut), t.Parallel(), func(i int) {
		for _, deadline := range []string{"quiet", "close"} {
			seen[i], results[i] = f.leaving(waysOut[i], scenario.Duration{Times: 1, Deadline: deadline}).play(t.Context(), t)
			if seen[i].Course == scripted.Held {
				return
			}
		}
	})
	for i, way := range waysOut {
		if seen[i].Course != scripted.Deviated && seen[i].Course != scripted.Refused {
			continue
		}
		// The control is the play with DISCONNECT, which has held.
		symptom := monitor.Fault(conformance.SymptomUnexpected, f.Name, conformance.Misbehaves, "The feature "+f.Name+" stops working")
		symptom = triage.Under(symptom, triage.Compare(triage.Fails, triage.Passes, triage.When(way.when)))
		symptom.Effect = seen[i].Detail
		if way.end == scenario.Drop {
			symptom = symptom.After(monitor.KeepsDeparted)
		}
		t.Adopt(results[i], conformance.Finding{
			Law: lawLeaving, Verdict: conformance.Lax, Reason: "what a feature keeps does not depend on how a client leaves", Timed: true,
			Expected: "the same as after DISCONNECT, with " + cmp.Or(f.spelling.Label, "no header"), Seen: strings.TrimSpace(seen[i].Detail + " " + seen[i].Answer),
			Symptom: symptom,
		})
		return
	}
	for i, way := range waysOut {
		if seen[i].Course != scripted.Held {
			t.CannotTest("the play says nothing of the feature when %s: %s", way.when, cmp.Or(seen[i].Detail, results[i].Reason))
		}
	}
	t.Step()
	t.Adopt(results[0])
}
