package property

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
)

// triggers are the failures that a run knows, in any preset and version.
type (
	triggers           = triage.Known[*scenario.Scenario, reduce.Feature]
	triggersKey        struct{}
	settingTriggersKey struct{}
)

func kindOf(f conformance.Finding) triage.Kind {
	// Whether a message that has escaped its transaction is read before or after the end of that is chance.
	if base := f.Base(); base == monitor.AfterAbort.Base() || base == monitor.AfterLeaving.Base() {
		f.Law, f.Symptom = "STOMP-TX-003", monitor.BeforeCommit
	}
	return triage.KindOf(f)
}

// sameFailure overlooks the law of what is lost or comes again. That follows from the frames around it, so that a transaction or an ack
// mode would seem needed only because the same failure has another law without it.
func sameFailure(a, b conformance.Finding) bool {
	if a.Kind == conformance.SymptomMissing || a.Kind == conformance.SymptomDuplicate {
		b.Law = a.Law
	}
	return kindOf(a) == kindOf(b)
}

func (x *search) isKnown(f conformance.Finding, steps []step) bool {
	switch earlier := x.shared.Earlier; {
	case x.sample:
		return earlier.Breaks(f.Law) || slices.Contains(earlier.Headlines, f.Base())
	case x.t.Input() != nil:
		return f.Verdict != conformance.Fail // only that ends a test, and an input has to show it every time
	}
	return x.known.Explains(kindOf(f), session.Of(steps), x.Version)
}

// A failure has as its evidence an outcome whose first finding is the one that is pursued.
type failure = triage.Failure[*scenario.Scenario, reduce.Feature, outcome]

// steadyPlays is how often a session is played to tell a steady failure from a race.
const steadyPlays = 3

// failureOf returns the first failure of a session.
func (x *search) failureOf(o outcome) *failure {
	first := o.found[0]
	f := &failure{
		Input: session.Of(o.steps), Evidence: o, Key: (*scenario.Scenario).Format,
		Control: func(need reduce.Feature, sc *scenario.Scenario) *scenario.Scenario {
			return session.Of(reduce.PaddedWithout(x.Abilities, need, sc.Steps))
		},
		Heavy:  func(sc *scenario.Scenario) bool { return !generator.Cheap(sc.Steps) },
		Shrink: func(s *triage.Shrinker[*scenario.Scenario]) []reduce.Feature { return reduce.Session(x.Abilities, s) },
		Amounts: func(sc *scenario.Scenario, seen outcome) []triage.Amount[*scenario.Scenario, reduce.Feature] {
			return reduce.Amounts(x.Abilities, sc.Steps, seen.largestWrite)
		},
		Budget: time.Until(x.shared.ShrinkUntil(first, x.t.Timing().Case)), Plays: steadyPlays, AtOnce: x.t.Parallel(),
		Races: !x.sample && !o.ofFraming, Timed: first.Timed,
	}
	f.Play = func(sc *scenario.Scenario, hasty bool) (triage.Outcome, outcome) {
		if x.shared.TooLateFor(first) {
			return triage.Undecided, outcome{}
		}
		again := x.playWith(sc.Steps, hasty, guide.Options{Needless: func() bool { return x.shared.TooLateFor(first) }})
		again.found = slices.DeleteFunc(again.found, func(other conformance.Finding) bool { return !sameFailure(first, other) })
		if (!again.connected || again.end == abandoned || again.end == unfitSettings) && len(again.found) == 0 {
			return triage.Undecided, again
		}
		return triage.If(len(again.found) > 0), again
	}
	if once := f.Play; x.once {
		// Whom an eviction harms may depend on the order of a hash table, and a flood is too long for the usual dozens of plays.
		f.Plays, f.Races, f.Control, f.Amounts = 1, false, nil, nil
		f.Play = func(sc *scenario.Scenario, _ bool) (result triage.Outcome, again outcome) {
			for try := 0; try < steadyPlays && result != triage.Fails; try++ {
				result, again = once(sc, false)
			}
			return result, again
		}
		f.Confirmed = true // by the play behind the shrinking
	}
	return f
}

// pursue shrinks the first failure of a session, and reports it unless it has turned out to be known or a delay.
func (x *search) pursue(o outcome) (reported bool) {
	if x.t.Input() != nil {
		// A listed failure must not hide another of its session, and is not worth any experiment.
		unlisted := slices.DeleteFunc(slices.Clone(o.found), x.shared.Listed)
		if len(unlisted) == 0 {
			x.report(counterexample{Steps: o.steps, Law: o.found[0].Law}, o.res, o.found[0])
			return true
		}
		o.found = unlisted
	}
	seen := o
	o = x.withoutNeedlessSettings(x.steadier(o))
	if x.settings != nil && !sendsSettings(o.steps) {
		if x.sample {
			x.leaveToOthers("shows without settings too", o.found[0])
			return false
		}
		// It is then like any failure of the other generators, which need not shrink it again.
		defer func(own *triggers) { x.known = own }(x.known)
		x.known = x.others
	}
	f := x.failureOf(o)
	if x.t.Input() != nil {
		x.pursueForTest(f)
		return true
	}
	if x.once {
		x.known = &triggers{} // a claim for so long would keep other generators from the same kind of failure
	}
	release := x.known.Claim(kindOf(o.found[0]), f.Input, x.Version)
	if release == nil {
		return false
	}
	learnt := f.Triage()
	finding, needs := f.Evidence.found[0], needsOf(learnt, f.Input.Steps)
	// Experiments that were cut short say nothing of what it needs.
	steady := learnt.Shows == triage.Always && !x.shared.TooLateFor(finding)
	// An intermittent failure is dropped if it blames framing, which rests on a single control. One that never came again is dropped if a
	// delay or a reused destination could explain it.
	doubtful := learnt.Shows != triage.Always && (!f.Races || f.Evidence.ofFraming) || learnt.Shows == triage.Never && (f.Timed || o.reused)
	if doubtful && (x.once || f.Evidence.ofFraming || !x.isCertain(finding, seen)) {
		release(nil, false)
		return false
	}
	if doubtful || !steady && f.Timed && x.isCertain(finding, seen) {
		finding.Timed = false // no repeat may put it down to a pause
	}
	if x.once && len(learnt.Needs) == 0 {
		// The same messages fail without a slow subscriber. Other generators find what that needs.
		x.t.Note("not of the overflow", "%s", finding.Base())
		release(nil, false)
		return false
	}
	if !steady && mayBeBacklog(finding, f.Input.Steps) {
		release(nil, false)
		return false
	}
	if known := x.knownCause(f, steady); known != nil {
		release(known, true)
		return false
	}
	release(needs, true)
	var ofSettings []triage.Condition
	if x.settings != nil && learnt.Shows != triage.Never && (x.sample || sendsSettings(f.Input.Steps)) {
		if ofSettings = x.settingsNeeded(f, learnt); ofSettings == nil {
			x.leaveToOthers("not seen to need a setting", finding)
			return false
		}
	}
	if x.refusesInterpreted(f, steady) {
		return false
	}
	var ofDoubts []triage.Condition
	if !steady || learnt.Unfinished {
		ofDoubts = x.doubtsNeeded(f, steady)
	}
	found := counterexample{Steps: f.Input.Steps, Law: finding.Law, Base: finding.Base(), Racy: !steady, Timed: f.Timed}
	if steady {
		found.Needs = x.conditionsOf(f, learnt, needs)
	} else if learnt.Shows == triage.Sometimes {
		found.Suspect = x.suspectedCharacter(f)
	}
	if mayBeDamage(f.Evidence.redeliveries, finding, f.Input.Steps) {
		found.Suspect = cmp.Or(found.Suspect, redeliveryFamily)
	}
	if learnt.Unfinished {
		found.Needs = triage.Unnamed(found.Needs)
	}
	if ofDoubts != nil {
		found.Needs, found.Suspect = ofDoubts, ""
	}
	if ofSettings != nil {
		found.Needs, found.Suspect = append(ofSettings, besideSettings(found.Needs, f.Input.Steps)...), ""
	}
	var all []triage.Need
	for _, need := range needs {
		all = append(all, need.Need)
	}
	if named := found.name(finding); x.t.Reported(named.Law, named.Reason) || x.sample && triage.FoundEarlier(x.t, finding, all) {
		return false
	}
	x.report(found, f.Evidence.res, finding)
	return true
}

// doubtsNeeded returns the doubtful frame that came before a failure of which no conditions are known, and without which the failure was
// not seen. A headline without it would blame the broker for what it does to a client that keeps the rules.
func (x *search) doubtsNeeded(f *failure, steady bool) []triage.Condition {
	for _, doubt := range reduce.Doubts {
		control := x.without(doubt, f.Input)
		if !doubt.In(f.Evidence.played) || f.Count(2*triage.RacyPlays, control, true) > 0 {
			continue
		}
		if !steady {
			doubt.When += " (not every time)"
		}
		// Plays that have not failed may all have been undecided.
		if earned := f.Contrast(control, doubt.Need); earned != nil {
			return earned
		}
		return triage.Select(nil, []triage.Need{doubt.Need})
	}
	return nil
}

// leaveToOthers notes a failure that is not the subject of this case.
func (x *search) leaveToOthers(why string, f conformance.Finding) {
	x.t.Note(why, "%s", f.Base())
	casecontext.EvidenceOf(x.t.Context()).LeaveToOthers(f.Base())
}

// isCertain reports whether a finding of a session stands by itself: neither a delay nor a reused destination can explain it.
func (x *search) isCertain(f conformance.Finding, o outcome) bool {
	ctx := x.t.Context()
	return !o.reused && confirm.IsOfContent(f.Symptom) || f.Timed && casecontext.PaceOf(ctx).Lost(ctx, o.res)
}

// conditionsOf returns those of a steady failure that are worth naming.
func (x *search) conditionsOf(f *failure, learnt triage.Result[reduce.Feature], needs []reduce.Feature) []triage.Condition {
	finding, earned := f.Evidence.found[0], learnt.Conditions
	if len(needs) == 1 && needs[0].Family == reduce.ManyFrames.Family {
		// Each suspect has had a control with as many frames. This one has fewer.
		for _, suspect := range learnt.Suspects {
			if earned = f.Contrast(x.without(suspect, f.Input), reduce.ManyFrames.Need); earned != nil {
				break
			}
		}
	}
	needs, again := restate(f.Evidence.redeliveries, needs, finding)
	return triage.Select(slices.Concat(earned, again), reduce.WorthNaming(needs, finding))
}

// mayBeBacklog reports whether an answer is missing behind so many SUBSCRIBEs that the load of other sessions can decide whether it comes
// in time.
func mayBeBacklog(f conformance.Finding, steps []step) bool {
	return f.Timed && f.Kind == conformance.SymptomMissing && guide.MakesBacklog(steps)
}

// needsOf returns the features by which later sessions are known to show the same failure.
func needsOf(learnt triage.Result[reduce.Feature], steps []step) []reduce.Feature {
	switch {
	case !learnt.Shrunk:
		return slices.DeleteFunc(slices.Clone(reduce.Plain), func(f reduce.Feature) bool { return !f.In(steps) })
	case learnt.Shows != triage.Always:
		return learnt.Suspects
	case len(learnt.Needs) < len(learnt.Suspects) && !slices.ContainsFunc(learnt.Needs, func(f reduce.Feature) bool { return !f.Weak }):
		return []reduce.Feature{reduce.ManyFrames}
	}
	return learnt.Needs
}

// pursueForTest shrinks for as long as go test allows. Under -fuzz an input has only seconds, of which confirming needs a part.
func (x *search) pursueForTest(f *failure) {
	budget := x.t.Timing().Case
	if deadline, limited := x.t.Context().Deadline(); limited {
		budget = time.Until(deadline) / 2
		if f.Timed {
			budget = time.Until(deadline) - 6*x.t.Timing().Reply // one to check the result, four to confirm it, one to spare
		}
	}
	s := &triage.Shrinker[*scenario.Scenario]{Least: f.Input, Deadline: time.Now().Add(budget), Play: func(sc *scenario.Scenario) triage.Outcome {
		outcome, _ := f.Play(sc, true)
		return outcome
	}}
	f.Shrink(s)
	// Haste or luck may have misled the shrinker, so the first session stays unless the least fails again.
	if !same(s.Least.Steps, f.Input.Steps) {
		f.Count(steadyPlays, s.Least, false)
	}
	finding := f.Evidence.found[0]
	x.report(counterexample{Steps: f.Input.Steps, Law: finding.Law}, f.Evidence.res, finding)
}

// overdue reports whether a round has spent too long on its failures to begin more experiments. All other rounds wait for it.
func (x *search) overdue() bool { return time.Since(x.pursuing) > x.t.Timing().Case }

// steadier returns the same failure in a session that leaves less to chance, if it shows there. Only receipts tell which frame was
// refused, and a message that comes before its COMMIT may be read behind it.
func (x *search) steadier(o outcome) outcome {
	steps, k := o.steps, kindOf(o.found[0])
	switch {
	case k.Law == judge.RefusalLaw:
		steps = reduce.WithReceipts(steps)
	case k.Headline == monitor.BeforeCommit.Base():
		steps = x.tidy(session.EditIf(steps, session.Sends("COMMIT"), func(st *step) { st.Frame.Command = "ABORT" }))
	}
	if same(steps, o.steps) {
		return o
	}
	if other := x.play(steps, false); len(other.found) > 0 && kindOf(other.found[0]).Law == k.Law {
		return other
	}
	return o
}

// withRefusalTraced plays a session again with receipts if it was refused, and nothing has failed. A broker may refuse any SEND, and
// whether one has gone out before the ERROR for an earlier frame is read is chance. In memory it nearly always has.
func (x *search) withRefusalTraced(o outcome) outcome {
	fails := func(f conformance.Finding) bool { return f.Verdict == conformance.Fail }
	steps := reduce.WithReceipts(o.steps)
	if o.end != refused || slices.ContainsFunc(o.found, fails) || same(steps, o.steps) {
		return o
	}
	if again := x.play(steps, false); slices.ContainsFunc(again.found, fails) {
		return again
	}
	return o
}

// knownCause returns the needs of another failure without which a race does not show. What a known defect leads to in a session is
// often a matter of chance, and such a session cannot be shrunk far enough to tell.
func (x *search) knownCause(f *failure, steady bool) []reduce.Feature {
	finding := f.Evidence.found[0]
	if steady || x.overdue() || x.shared.Listed(finding) {
		return nil
	}
	var telling []reduce.Feature
	for _, t := range x.known.All() {
		if len(t.Needs) > 0 && (t.Needs[0].Of != "" || t.Kind.Law == kindOf(finding).Law && !t.Needs[0].OfSteps) && t.Needs[0].In(f.Input.Steps) {
			telling = append(telling, t.Needs[0])
		}
	}
	for _, need := range telling[:min(len(telling), generator.Few)] {
		if control := *f; control.Count(2*triage.RacyPlays, x.without(need, f.Input), true) == 0 {
			return []reduce.Feature{need}
		}
	}
	return nil
}

// suspectedCharacter returns [counterexample.Suspect]. What a damaged text is mistaken for depends on the order of deliveries.
func (x *search) suspectedCharacter(f *failure) (family string) {
	if x.shared.Listed(f.Evidence.found[0]) {
		return ""
	}
	for _, trait := range reduce.FirstTraits(f.Input.Steps) {
		if control := *f; trait.Character && control.Count(2*triage.RacyPlays, x.without(trait, f.Input), true) == 0 {
			return trait.Family
		}
	}
	return ""
}

// without returns a session that can be played, and lacks a feature.
func (x *search) without(f reduce.Feature, sc *scenario.Scenario) *scenario.Scenario {
	return session.Of(x.tidy(f.Remove(sc.Steps)))
}

func same(a, b []step) bool { return session.Text(a) == session.Text(b) }
