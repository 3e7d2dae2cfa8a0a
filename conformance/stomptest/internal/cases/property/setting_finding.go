package property

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
)

// SettingLaw says that a setting which cannot matter changes no outcome.
const SettingLaw = "STOMP-HDR-017"

// NeedOfFeature is [reduce.NeedOf] for a feature, whose findings are one defect with those of its own settings.
func NeedOfFeature(sc *scenario.Scenario) triage.Need {
	kind := sc.Name
	if len(sc.Settings) > 0 {
		kind = sc.Settings[0].Kind
	}
	return triage.Need{When: "the feature " + sc.Name + " is used", Family: setting.Family + kind}
}

// Conditioned is [triage.Conditioned] for a finding that may need settings. Such a finding does not show without them, so no defect of
// plain sessions explains it. STOMP does not define them, so it is a fail only if a message is lost or comes twice.
func Conditioned(f conformance.Finding, conditions []triage.Condition) conformance.Finding {
	var families []string
	var singly []conformance.Symptom
	for _, n := range triage.Needs(conditions) {
		if reduce.IsOfSetting(n) {
			families, singly = append(families, n.Family), append(singly, conformance.Symptom{Cause: "needs " + n.Family})
		}
	}
	f = triage.Conditioned(f, conditions)
	if families == nil || f.Consequence == conformance.Crashes {
		return f
	}
	if !losesOrDoubles(f.Symptom) {
		f.Verdict = conformance.Lax
	}
	slices.Sort(families)
	f.Cause, f.ExplainedBy = "needs "+strings.Join(families, ", "), ""
	switch {
	case f.Law == SettingLaw && f.Kind == conformance.SymptomUnexpected:
		// That a feature does its job no longer is another defect than what the same setting does to plain messages.
		f.Cause = f.Base() + " " + f.Cause
	case len(families) > 1:
		f.Symptom = f.After(singly...)
	}
	return f
}

func losesOrDoubles(s conformance.Symptom) bool {
	ofMessage := s.Consequence == conformance.LosesData && s.Subject != monitor.UserHeaders && s.Subject != "content-length"
	return ofMessage && (s.Kind == conformance.SymptomMissing || s.Kind == conformance.SymptomDuplicate)
}

// AimAtSettings has the report of a campaign list the settings, and their pairs.
func AimAtSettings(s *check.T, all []scenario.Setting) {
	usable, unused := probe.Usable(s.Client, s.Best(), all)
	for _, setting := range all {
		var partners []string
		for _, other := range usable {
			if unused[setting.Name()] == "" && setting.Meets(other) {
				partners = append(partners, other.Name())
			}
		}
		casecontext.SearchOf(s.Context()).Coverage.AimAtSetting(setting.Name(), casecontext.EvidenceOf(s.Context()).Masker().Text(unused[setting.Name()]), partners) // it may quote the target
	}
}

// ByManyFrames returns the defect that a symptom is if all it needs is that a connection has carried many frames.
func ByManyFrames(s conformance.Symptom) conformance.Symptom {
	return conformance.Symptom{Cause: cmp.Or(s.Cause, s.Base()) + " needs " + reduce.ManyFrames.Family}
}
