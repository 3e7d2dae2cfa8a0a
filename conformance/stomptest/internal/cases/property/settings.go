package property

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
)

// A session may begin with settings that should change nothing. It is drawn so that they stay neutral, and its connections check
// that they do.

// SettingCases returns one for each kind of setting, which plays a few short sessions with each setting of that kind.
func SettingCases(all []scenario.Setting) (cases []conformance.Case) {
	for _, ofKind := range setting.ByKind(all) {
		kind := ofKind[0].Kind
		p := preset{
			id: "stomp/server/settings/" + kind, title: "a setting of the kind " + kind + " changes nothing where it cannot matter",
			peers: 2, sample: true, plainFrames: true, anyVersion: true, settings: ofKind,
			plan: func(x *search) [][]step { return x.withEachSetting(generator.QuickScripts) },
		}
		// A finding rests on its own control, and not on what other cases have found. So it can be confirmed while they run.
		c := p.asCase()
		c.Last, c.Apart, c.Long, c.Laws, c.Run = false, true, true, []string{SettingLaw}, p.runOrRepeat
		cases = append(cases, c)
	}
	return cases
}

// SettingGenerator returns the generator of sessions with settings.
func SettingGenerator(all []scenario.Setting) conformance.Case {
	c := preset{
		id: "stomp/server/fuzz/settings", title: "sessions do what the model allows with settings that should change nothing",
		peers: 3, plainFrames: true, anyVersion: true, settings: all, share: 6,
		plan: func(x *search) [][]step { return x.withEachSetting(generator.AllScripts) },
	}.asCase()
	c.Laws = []string{SettingLaw}
	return c
}

type leastSessionKey struct{ id string }

// runOrRepeat spares the attempt that confirms a finding the search and the shrinking, which its long deadlines would draw out.
func (p preset) runOrRepeat(ctx context.Context, t *conformance.T) {
	least := casecontext.Shared[json.RawMessage](ctx, leastSessionKey{p.id})
	x := newSearch(t, p)
	x.onReport = func(c counterexample) { *least, _ = json.Marshal(c) } // plain fields
	if *least != nil {
		x.replay(*least)
		return
	}
	x.run()
}

// findUsableSettings ends the case if the target accepts none.
func (x *search) findUsableSettings() {
	s := check.NewT(x.t)
	usable, unused := probe.Usable(s.Client, x.Version, x.settings)
	if !x.sample {
		AimAtSettings(s, x.settings)
		cleanup.SoFar(s.Client)
	}
	for _, setting := range x.settings {
		if unused[setting.Name()] == probe.BrokerDown {
			x.t.Inconclusive("%s: %s", setting.Label, probe.BrokerDown)
		}
		if why := unused[setting.Name()]; why != "" {
			x.t.Note("not used", "%s: %s", setting.Label, why)
		}
		switch why := unused[setting.Name()]; {
		case why == probe.Unanswered:
			x.silentSetting = cmp.Or(x.silentSetting, "with "+setting.Label+", "+why)
		// The broker confirms each frame, so it works, and has understood the header otherwise than Assay does.
		case why == probe.Undelivered && x.sample:
			x.t.Chose(SettingLaw, "a broker may give a header any meaning", "with "+setting.Label+", "+why)
		}
	}
	if usable == nil {
		x.doubtSilences()
		x.t.Unsupported("no setting can be used; of %s: %s", x.settings[0].Label, unused[x.settings[0].Name()])
	}
	x.settings = usable
}

func sendsSettings(steps []step) bool { return slices.ContainsFunc(steps, session.Does(scenario.With)) }

func isOfSetting(f reduce.Feature) bool { return reduce.IsOfSetting(f.Need) }

// withEachSetting returns the session of each script with each setting alone.
func (x *search) withEachSetting(scripts []generator.Script) (all [][]step) {
	for _, script := range scripts {
		for _, setting := range x.settings {
			// What a broker does when such a destination loses its subscriber is a race, and a plain run has to give the same result every time.
			if !x.sample || !setting.Needs(scenario.Emptied) || !slices.ContainsFunc(script("auto"), session.Sends("DISCONNECT")) {
				all = append(all, x.WithSetting(script, setting))
			}
		}
	}
	return all
}

// A race counts as one of a setting if at least leastRaces of racePlays plays show it, and none of twice as many controls. Chance alone
// does that in less than one of a thousand cases.
const racePlays, leastRaces = 2 * triage.RacyPlays, 6

// settingsNeeded returns the settings of a least session without each of which its failure does not show.
func (x *search) settingsNeeded(f *failure, learnt triage.Result[reduce.Feature]) (needed []triage.Condition) {
	switch learnt.Shows {
	case triage.Always:
		if !slices.ContainsFunc(learnt.Needs, isOfSetting) {
			return nil
		}
		// One whose control was not decided stays unnamed, so that the headline does not blame the others for more than they do.
		return triage.Select(learnt.Conditions, reduce.WorthNaming(reduce.Settings(f.Input.Steps), f.Evidence.found[0]))
	case triage.Never:
		return nil
	}
	if f.Count(racePlays, f.Input, false) < leastRaces {
		return nil
	}
	for _, need := range reduce.Settings(f.Input.Steps) {
		control := *f
		without := triage.If(control.Count(2*racePlays, x.without(need, f.Input), false) > 0)
		if need.When += " (not every time)"; !x.shared.TooLateFor(f.Evidence.found[0]) {
			needed = append(needed, triage.Compare(triage.Fails, without, need.Need)...)
		}
	}
	return needed
}

// besideSettings returns the other needs of a session, without those that the conditions of its settings imply.
func besideSettings(conditions []triage.Condition, steps []step) []triage.Condition {
	_, sent := session.Settings(steps)
	return slices.DeleteFunc(conditions, func(c triage.Condition) bool {
		n := c.Need()
		return reduce.IsOfSetting(n) || n.When == "" || n.Family == "topic" && session.AnyNeeds(sent, scenario.Topics)
	})
}

// withoutNeedlessSettings returns the outcome of the same session without its settings, if that has the failure too.
func (x *search) withoutNeedlessSettings(o outcome) outcome {
	if !sendsSettings(o.steps) {
		return o
	}
	plain := x.play(session.Edit(o.steps, reduce.Omit), false)
	plain.found = slices.DeleteFunc(plain.found, func(f conformance.Finding) bool { return !sameFailure(o.found[0], f) })
	if len(plain.found) == 0 {
		return o
	}
	return plain
}
