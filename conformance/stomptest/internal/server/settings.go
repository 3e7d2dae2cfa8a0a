package server

import (
	"cmp"
	"context"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/longlock"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/internal/vary"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// deliveryGroups are those whose cases are about what happens to messages and subscriptions.
var deliveryGroups = []string{"send", "subscribe", "unsubscribe", "ack", "nack", "transaction", "receipt", "disconnect"}

// settingGenerators play the cases, and the scenarios of the features, with settings that should change nothing.
func settingGenerators(written []conformance.Case, features []*scenario.Scenario, settings []scenario.Setting) []conformance.Case {
	ofCases := vary.Cases{
		Group: casePrefix + "varied", Name: "settings", Title: "the cases hold with settings that should change nothing", Law: wire.SettingLaw,
		AtOnce: 3, Conditioned: wire.Conditioned, Dimensions: wire.SettingDimensions(settings, func(conformance.Instance, string) bool { return true }),
	}
	for _, c := range written {
		if slices.Contains(deliveryGroups, path.Base(path.Dir(c.ID))) {
			ofCases.All = append(ofCases.All, c)
		}
	}
	ofFeatures, byID := ofCases, map[string]*scenario.Scenario{}
	ofFeatures.Name, ofFeatures.Title, ofFeatures.All, ofFeatures.AtOnce = "features", "features go on working with settings that should change nothing", nil, 8
	ofFeatures.Dimensions = wire.SettingDimensions(settings, func(in conformance.Instance, kind string) bool { return byID[in.Case.ID].Takes(kind) })
	ofFeatures.Conditioned = func(f conformance.Finding, needs []triage.Need) conformance.Finding {
		// The headline of a loss or a refusal is that of any session, so a condition has to name the feature.
		if sc := byID[f.Check]; sc != nil && f.Kind != conformance.SymptomUnexpected {
			needs = append(slices.Clip(needs), wire.NeedOfFeature(sc))
		}
		return wire.Conditioned(f, needs)
	}
	for _, sc := range features {
		for i := range sc.Spellings {
			if !sc.Restarts() && goesBeyondTheCases(sc) {
				c := spelledFeature{sc, &sc.Spellings[i]}.asCase()
				ofFeatures.All, byID[c.ID] = append(ofFeatures.All, c), sc
			}
		}
	}
	return []conformance.Case{ofCases.Generator(), ofFeatures.Generator()}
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

// asCase returns a case that fails if the feature works without the chosen settings, and not with them.
func (f spelledFeature) asCase() conformance.Case {
	return conformance.Case{
		ID: f.id(),
		Title: cmp.Or(f.Title, f.Name), Laws: []string{wire.SettingLaw, lawDelivered}, Alone: f.Alone, Long: f.Waiting > 0, Waits: 3 * f.Waiting,
		Needs: conformance.Needs{Options: append([]string{wire.Delivery}, f.Needs...), Transports: f.Transports},
		Run: func(ctx context.Context, t *conformance.T) {
			casecontext.From(ctx).Unrepeatable() // each play sees to stalls itself
			if !f.works(t) {
				t.Unsupported("the feature does not work without settings")
			}
			f.judge(t)
		},
	}
}

func (f spelledFeature) play(ctx context.Context, t *conformance.T) (seen scripted.Observation, res conformance.CaseResult) {
	trial := conformance.Case{ID: casecontext.From(ctx).ID, Waits: f.Waiting, Run: func(ctx context.Context, trial *conformance.T) {
		play := scripted.Play{Scenario: f.Scenario, Steps: scenario.Spelled(f.Steps, f.spelling), Names: map[string]string{}}
		defer play.UndoAtCleanup(wire.NewT(trial).Known, f.spelling, &seen)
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
	course  scripted.Course
}

func (f spelledFeature) withoutSettings(t *conformance.T) scripted.Course {
	plain := casecontext.Shared[plainPlay](t.Context(), f)
	plain.playing.Lock()
	defer plain.playing.Unlock()
	if plain.course == scripted.Undecided {
		seen, _ := f.play(vary.Without(t.Context()), t)
		plain.course = seen.Course
	}
	return plain.course
}

// works is false also for steps that hold without the spelling. They then rest on a choice of the broker, which a setting may change.
func (f spelledFeature) works(t *conformance.T) bool {
	s := wire.NewT(t)
	if !s.MakesUpNames() || f.Versions != nil && !slices.Contains(f.Versions, s.Best()) || f.withoutSettings(t) != scripted.Held {
		return false
	}
	if f.Uncontrolled {
		return true
	}
	control := spelledFeature{Scenario: f.Scenario}.withoutSettings(t)
	return control != scripted.Held && control != scripted.Undecided
}

func (f spelledFeature) judge(t *conformance.T) {
	seen, res := f.play(t.Context(), t)
	found := conformance.Finding{
		Law: wire.SettingLaw, Check: f.id(), Verdict: conformance.Lax, Reason: "a feature works with a setting that cannot matter to it",
		Expected: "every step of " + f.File + " holds", Seen: strings.TrimSpace(seen.Detail + " " + seen.Answer), Timed: seen.Silent || seen.Closed,
		Symptom: monitor.Fault(conformance.SymptomUnexpected, f.Name, conformance.Misbehaves, "The feature "+f.Name+" stops working"),
	}
	found.Effect = seen.Detail
	switch {
	case seen.Course == scripted.Held:
		t.Step()
		t.Adopt(res)
		return
	case seen.Course == scripted.Refused:
		found.Symptom = monitor.Fault(conformance.SymptomRefused, "", conformance.RefusesValid, "Refuses a valid frame")
	case seen.Course != scripted.Deviated:
		t.Unsupported("%s", cmp.Or(seen.Detail, res.Reason, "a connection has stood still"))
	case seen.Silent && f.awaitsMessageAt(seen.Line):
		found.Law, found.Verdict, found.Symptom = lawDelivered, conformance.Fail, monitor.Lost
	}
	t.Adopt(res, found)
}

// awaitsMessageAt reports whether the scenario goes on from a line only if a MESSAGE comes.
func (f spelledFeature) awaitsMessageAt(line int) bool {
	return slices.ContainsFunc(f.Steps, func(st scenario.Step) bool {
		return st.Line == line && slices.ContainsFunc(st.Outcomes, func(o scenario.Outcome) bool { return o.Frame.Command == "MESSAGE" && o.Then == "" })
	})
}
