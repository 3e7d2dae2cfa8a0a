package cases

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// deliveryGroups are those whose cases are about what happens to messages and subscriptions.
var deliveryGroups = []string{"send", "subscribe", "unsubscribe", "ack", "nack", "transaction", "receipt", "disconnect"}

// settingGenerators play the cases, and the scenarios of the features, with settings that should change nothing.
func settingGenerators(written []conformance.Case, features []*scenario.Scenario, settings []scenario.Setting) []conformance.Case {
	ofCases := vary.Cases{
		Group: casePrefix + "varied", Name: "settings", Title: "the cases hold with settings that should change nothing", Law: property.SettingLaw,
		AtOnce: 3, HighestVersion: true, Conditioned: property.Conditioned,
		Dimensions: settingDimensions(settings, func(conformance.Instance, string) bool { return true }),
	}
	for _, c := range written {
		if slices.Contains(deliveryGroups, path.Base(path.Dir(c.ID))) {
			ofCases.All = append(ofCases.All, c)
		}
	}
	ofFeatures, byID := ofCases, map[string]*scenario.Scenario{}
	ofFeatures.Name, ofFeatures.Title, ofFeatures.All, ofFeatures.AtOnce = "features", "features go on working with settings that should change nothing", nil, 12
	ofFeatures.Wait = true
	ofFeatures.Dimensions = settingDimensions(settings, func(in conformance.Instance, kind string) bool { return byID[in.Case.ID].Takes(kind) })
	ofFeatures.OfCase = func(t *conformance.T, f conformance.Finding, choices map[string]vary.Text) []triage.Condition {
		// The headline of a loss or a refusal is that of any session, so a condition has to name the feature.
		sc := byID[f.Check]
		if sc == nil || f.Kind == conformance.SymptomUnexpected {
			return nil
		}
		return triage.Compare(triage.Fails, withoutFeature(t, choices), property.NeedOfFeature(sc))
	}
	for _, sc := range features {
		for i := range sc.Spellings {
			if !sc.Restarts() && goesBeyondTheCases(sc) {
				c := spelledFeature{sc, &sc.Spellings[i]}.asCase()
				ofFeatures.All, byID[c.ID] = append(ofFeatures.All, c), sc
			}
		}
	}
	generators := []conformance.Case{ofCases.Generator(), ofFeatures.Generator()}
	generators[1].Opens = true
	for i, g := range generators {
		generators[i].Run = func(ctx context.Context, t *conformance.T) {
			cleanup.SoFar(wire.NewClient(t))
			g.Run(ctx, t)
		}
	}
	return generators
}

// goesBeyondTheCases is false for what STOMP itself defines.
func goesBeyondTheCases(sc *scenario.Scenario) bool {
	return sc.File != "corpus/stomp/features/1-protocol"+scenario.Extension
}

// A spelledFeature is a feature in one spelling, or its control if spelling is nil.
type spelledFeature struct {
	*scenario.Scenario
	spelling *scenario.Spelling
}

// id puts all features in one group, so that each is played as often as any other.
func (f spelledFeature) id() string {
	return "stomp/feature/" + strings.ReplaceAll(strings.TrimSuffix(f.Name+"/"+f.spelling.Name, "/"), "/", ".")
}

// asCase returns a case that fails if the chosen settings keep the feature from doing what it does without them.
func (f spelledFeature) asCase() conformance.Case {
	return conformance.Case{
		ID:    f.id(),
		Title: cmp.Or(f.Title, f.Name), Laws: []string{property.SettingLaw, lawDelivered}, Alone: f.Alone, Long: f.Waiting > 0, Waits: 3 * f.Waiting,
		Needs: needsOfFeature(f.Scenario),
		Run: func(ctx context.Context, t *conformance.T) {
			casecontext.PaceOf(ctx).Unrepeatable() // each play sees to stalls itself
			if !f.hasEffect(t) {
				t.Unsupported("the broker does not have the feature")
			}
			f.judge(t)
		},
	}
}

func needsOfFeature(sc *scenario.Scenario) conformance.Needs {
	return conformance.Needs{Options: append([]string{traits.Delivery}, sc.Needs...), Transports: sc.Transports}
}

func (f spelledFeature) play(ctx context.Context, t *conformance.T) (seen scripted.Observation, res conformance.CaseResult) {
	trial := conformance.Case{ID: casecontext.CaseOf(ctx).ID, Waits: f.Waiting, Needs: needsOfFeature(f.Scenario), Run: func(ctx context.Context, trial *conformance.T) {
		play := scripted.Play{Scenario: f.Scenario, Steps: scenario.Spelled(f.Steps, f.spelling), Names: map[string]string{}}
		defer play.UndoAtCleanup(trial.Context(), f.spelling, &seen)
		scripted.Observe(play, &seen)(ctx, trial)
	}}
	if res = t.TryCase(ctx, conformance.Instance{Case: &trial}); res.OutOfTime {
		seen.Course = scripted.Undecided
	}
	return seen, res
}

// A plainPlay is what a feature has come to without settings.
type plainPlay struct {
	playing longlock.Mutex
	seen    scripted.Observation
}

func (f spelledFeature) withoutSettings(t *conformance.T) scripted.Observation {
	plain := casecontext.Shared[plainPlay](t.Context(), f)
	plain.playing.Lock()
	defer plain.playing.Unlock()
	if plain.seen.Course == scripted.Undecided {
		plain.seen, _ = f.play(variation.Without(t.Context()), t)
	}
	return plain.seen
}

// isIgnoredIn reports whether a play has gone as the steps do without the spelling.
func (f spelledFeature) isIgnoredIn(t *conformance.T, seen scripted.Observation) bool {
	return !f.Uncontrolled && seen.Same(spelledFeature{Scenario: f.Scenario}.withoutSettings(t))
}

// hasEffect reports whether the feature works without settings, or at least does something. Steps that hold without the spelling too
// rest on a choice of the broker, which a setting may change.
func (f spelledFeature) hasEffect(t *conformance.T) bool {
	s := check.NewT(t)
	if !s.MakesUpNames() || f.Versions != nil && !slices.Contains(f.Versions, s.Best()) {
		return false
	}
	plain := f.withoutSettings(t)
	if f.Uncontrolled || plain.Course != scripted.Held && plain.Course != scripted.Deviated {
		return plain.Course == scripted.Held
	}
	control := spelledFeature{Scenario: f.Scenario}.withoutSettings(t)
	return control.Course != scripted.Held && control.Course != scripted.Undecided && !plain.Same(control)
}

// works reports whether the feature's steps hold, and do so because of the spelling.
func (f spelledFeature) works(t *conformance.T) bool {
	return f.hasEffect(t) && f.withoutSettings(t).Course == scripted.Held
}

// judge holds a feature that works to its steps. Of one that does something else, it asks only that no setting turns it off.
func (f spelledFeature) judge(t *conformance.T) {
	seen, res := f.play(t.Context(), t)
	plain := f.withoutSettings(t)
	found := conformance.Finding{
		Law: property.SettingLaw, Check: f.id(), Verdict: conformance.Lax, Reason: "a feature does the same with a setting that cannot matter to it",
		Expected: cmp.Or(plain.Detail, "every step holds"), Seen: strings.TrimSpace(seen.Detail + " " + seen.Answer), Timed: seen.Silent || seen.Closed,
		Symptom: monitor.Fault(conformance.SymptomUnexpected, f.Name, conformance.Misbehaves, "The feature "+f.Name+" stops working"),
	}
	found.Effect = seen.Detail
	switch works := plain.Course == scripted.Held; {
	case seen.Course == scripted.Held && works, seen.Same(plain):
		t.Step()
		t.Adopt(res)
		return
	case works && seen.Course == scripted.Refused:
		found.Symptom = monitor.Fault(conformance.SymptomRefused, "", conformance.RefusesValid, "Refuses a valid frame")
	case seen.Course != scripted.Deviated, !works && !f.isIgnoredIn(t, seen):
		t.Unsupported("%s", cmp.Or(seen.Detail, res.Reason, "the play says nothing of the feature"))
	case works && seen.Silent && f.awaitsMessageAt(seen.Line):
		found.Law, found.Verdict, found.Symptom = lawDelivered, conformance.Fail, monitor.Lost
	}
	t.Adopt(res, found)
}

// awaitsMessageAt reports whether the scenario goes on from a line only if a MESSAGE comes.
func (f spelledFeature) awaitsMessageAt(line int) bool {
	return slices.ContainsFunc(f.Steps, func(st scenario.Step) bool {
		return st.Line == line && slices.ContainsFunc(st.Outcomes, goesOnWithMessage)
	})
}

// withoutFeature returns what has come of the plainest session with each of the chosen settings.
func withoutFeature(t *conformance.T, choices map[string]vary.Text) triage.Outcome {
	for _, text := range choices {
		if one, err := scenario.ParseSetting(string(text)); err != nil || probe.WhyUnusable(wire.NewClient(t), "", one) != "" {
			return triage.Undecided
		}
	}
	return triage.Passes
}
