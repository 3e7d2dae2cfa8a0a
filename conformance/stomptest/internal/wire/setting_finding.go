package wire

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// SettingLaw says that a setting which cannot matter changes no outcome.
const SettingLaw = "STOMP-HDR-017"

// settingFamily and the kind of a setting make the family of a need for it, and the name of its dimension.
const settingFamily = "the setting "

// NeedOf returns what a failure needs that does not show without a setting.
func NeedOf(setting scenario.Setting) triage.Need {
	return triage.Need{When: setting.Name(), Family: settingFamily + setting.Kind}
}

// NeedOfFeature is the same for a feature, whose findings are one defect with those of its own settings.
func NeedOfFeature(sc *scenario.Scenario) triage.Need {
	kind := sc.Name
	if len(sc.Settings) > 0 {
		kind = sc.Settings[0].Kind
	}
	return triage.Need{When: "the feature " + sc.Name + " is used", Family: settingFamily + kind}
}

// IsOfSetting reports whether a need is one of those.
func IsOfSetting(n triage.Need) bool { return strings.HasPrefix(n.Family, settingFamily) }

// Conditioned is [triage.Conditioned] for a finding that may need settings. Such a finding does not show without them, so no defect of
// plain sessions explains it. STOMP does not define them, so it is a fail only if a message is lost or comes twice.
func Conditioned(f conformance.Finding, needs []triage.Need) conformance.Finding {
	var families []string
	var singly []conformance.Symptom
	for _, n := range needs {
		if IsOfSetting(n) {
			families, singly = append(families, n.Family), append(singly, conformance.Symptom{Cause: "needs " + n.Family})
		}
	}
	f = triage.Conditioned(f, needs)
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
