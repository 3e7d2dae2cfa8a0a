package property

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// triggers are the failures that a run knows, in any preset and version.
type (
	triggers           = triage.Known[[]move, feature]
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

func (x *search) isKnown(f conformance.Finding, moves []move) bool {
	switch earlier := x.shared.Earlier; {
	case x.sample:
		return earlier.Breaks(f.Law) || slices.Contains(earlier.Headlines, f.Base())
	case x.t.Input() != nil:
		return f.Verdict != conformance.Fail // only that ends a test, and an input has to show it every time
	}
	return x.known.Explains(kindOf(f), moves, x.version)
}

// A counterexample is the least session that shows a failure, as a replay file holds it.
type counterexample struct {
	Moves []move             `json:"moves"`
	Law   string             `json:"law,omitempty"`
	Base  string             `json:"headline,omitempty"` // without its conditions
	Needs []triage.Condition `json:"needs,omitempty"`
	Racy  bool               `json:"racy,omitempty"`  // the same moves do not always show it
	Timed bool               `json:"timed,omitempty"` // it is a silence
	// Suspect is a family that the failure seems to need. It groups the finding with others, and is too weak for the headline.
	Suspect string `json:"suspect,omitempty"`
}

// A failure has as its evidence an outcome whose first finding is the one that is pursued.
type failure = triage.Failure[[]move, feature, outcome]

// steadyPlays is how often a session is played to tell a steady failure from a race.
const steadyPlays = 3

// failureOf returns the first failure of a session.
func (x *search) failureOf(o outcome) *failure {
	first := o.found[0]
	f := &failure{
		Input: o.moves, Evidence: o, Control: x.paddedWithout, Heavy: func(moves []move) bool { return !cheap(moves) },
		Shrink:  func(s *triage.Shrinker[[]move]) []feature { return shrinker{s, x.abilities}.reduce() },
		Amounts: x.amounts,
		Budget:  time.Until(x.shared.ShrinkUntil(first, x.t.Timing().Case)), Plays: steadyPlays, AtOnce: x.t.Parallel(),
		Races: !x.sample && !o.ofFraming, Timed: first.Timed,
	}
	f.Play = func(moves []move, hasty bool) (triage.Outcome, outcome) {
		if x.shared.TooLateFor(first) {
			return triage.Undecided, outcome{}
		}
		again := x.playOn(moves, hasty, false, func() bool { return x.shared.TooLateFor(first) })
		again.found = slices.DeleteFunc(again.found, func(other conformance.Finding) bool { return !sameFailure(first, other) })
		if (!again.connected || again.abandoned || again.settingsMatter) && len(again.found) == 0 {
			return triage.Undecided, again
		}
		return triage.If(len(again.found) > 0), again
	}
	if play := f.Play; x.once {
		// Whom an eviction harms may depend on the order of a hash table, and a flood is too long for the usual dozens of plays.
		f.Plays, f.Races, f.Control = 1, false, nil
		f.Play = func(moves []move, _ bool) (result triage.Outcome, again outcome) {
			for try := 0; try < steadyPlays && result != triage.Fails; try++ {
				result, again = play(moves, false)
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
			x.report(counterexample{Moves: o.moves, Law: o.found[0].Law}, o.res, o.found[0])
			return true
		}
		o.found = unlisted
	}
	seen := o
	o = x.withoutNeedlessSettings(x.steadier(o))
	if x.settings != nil && !sendsSettings(o.moves) {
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
	release := x.known.Claim(kindOf(o.found[0]), o.moves, x.version)
	if release == nil {
		return false
	}
	learnt := f.Triage()
	finding, needs := f.Evidence.found[0], needsOf(learnt, f.Input)
	// Experiments that were cut short say nothing of what it needs.
	steady := learnt.Shows == triage.Always && !x.shared.TooLateFor(finding)
	// An intermittent failure is dropped if it blames framing, which rests on a single control. One that never came again is dropped if a
	// delay or a reused destination could explain it.
	doubtful := learnt.Shows != triage.Always && (!f.Races || f.Evidence.ofFraming) || learnt.Shows == triage.Never && (f.Timed || o.reused)
	if doubtful && (x.once || f.Evidence.ofFraming || !x.isCertain(finding, seen)) {
		release(nil, false)
		return false
	}
	if doubtful {
		finding.Timed = false // no repeat may put it down to a pause
	}
	if x.once && len(learnt.Needs) == 0 {
		// The same messages fail without a slow subscriber. Other generators find what that needs.
		x.t.Note("not of the overflow", "%s", finding.Base())
		release(nil, false)
		return false
	}
	if !steady && mayBeBacklog(finding, f.Input) {
		release(nil, false)
		return false
	}
	if known := x.knownCause(f, steady); known != nil {
		release(known, true)
		return false
	}
	release(needs, true)
	var ofSettings []triage.Condition
	if x.settings != nil && learnt.Shows != triage.Never && (x.sample || sendsSettings(f.Input)) {
		if ofSettings = x.settingsNeeded(f, learnt); ofSettings == nil {
			x.leaveToOthers("not seen to need a setting", finding)
			return false
		}
	}
	if x.refusesInterpreted(f, steady) {
		return false
	}
	found := counterexample{Moves: f.Input, Law: finding.Law, Base: finding.Base(), Racy: !steady, Timed: f.Timed}
	if steady {
		found.Needs = x.conditionsOf(f, learnt, needs)
	} else if learnt.Shows == triage.Sometimes {
		found.Suspect = x.suspectedCharacter(f)
	}
	if f.Evidence.redeliveries.mayExplain(finding, f.Input) {
		found.Suspect = cmp.Or(found.Suspect, redeliveryFamily)
	}
	if learnt.Unfinished {
		found.Needs = triage.Unnamed(found.Needs)
	}
	if ofSettings != nil {
		found.Needs, found.Suspect = append(ofSettings, besideSettings(found.Needs, f.Input)...), ""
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
func (x *search) conditionsOf(f *failure, learnt triage.Result[feature], needs []feature) []triage.Condition {
	finding, earned := f.Evidence.found[0], learnt.Conditions
	if len(needs) == 1 && needs[0].Family == manyFrames.Family {
		// Each suspect has had a control with as many frames. This one has fewer.
		for _, suspect := range learnt.Suspects {
			if earned = f.Contrast(x.possible(suspect.remove(f.Input)), manyFrames.Need); earned != nil {
				break
			}
		}
	}
	needs, again := f.Evidence.redeliveries.restate(needs, finding)
	return triage.Select(slices.Concat(earned, again), worthNaming(needs, finding))
}

// mayBeBacklog reports whether an answer is missing behind so many SUBSCRIBEs that the load of other sessions can decide whether it comes
// in time.
func mayBeBacklog(f conformance.Finding, moves []move) bool {
	return f.Timed && f.Kind == conformance.SymptomMissing && extraSubscriptions(moves) >= subscriptionsPerDeadline
}

// needsOf returns the features by which later sessions are known to show the same failure.
func needsOf(learnt triage.Result[feature], moves []move) []feature {
	switch {
	case !learnt.Shrunk:
		return slices.DeleteFunc(slices.Clone(plainFeatures), func(f feature) bool { return !f.in(moves) })
	case learnt.Shows != triage.Always:
		return learnt.Suspects
	case len(learnt.Needs) < len(learnt.Suspects) && !slices.ContainsFunc(learnt.Needs, func(f feature) bool { return !f.weak }):
		return []feature{manyFrames}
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
	s := &triage.Shrinker[[]move]{Least: f.Input, Deadline: time.Now().Add(budget), Play: func(moves []move) triage.Outcome {
		outcome, _ := f.Play(moves, true)
		return outcome
	}}
	f.Shrink(s)
	// Haste or luck may have misled the shrinker, so the first session stays unless the least fails again.
	if !sameMoves(s.Least, f.Input) {
		f.Count(steadyPlays, s.Least, false)
	}
	finding := f.Evidence.found[0]
	x.report(counterexample{Moves: f.Input, Law: finding.Law}, f.Evidence.res, finding)
}

// overdue reports whether a round has spent too long on its failures to begin more experiments. All other rounds wait for it.
func (x *search) overdue() bool { return time.Since(x.pursuing) > x.t.Timing().Case }

// steadier returns the same failure in a session that leaves less to chance, if it shows there. Only receipts tell which frame was
// refused, and a message that comes before its COMMIT may be read behind it.
func (x *search) steadier(o outcome) outcome {
	moves, k := o.moves, kindOf(o.found[0])
	switch {
	case k.Law == judge.RefusalLaw:
		moves = changed(moves, func(m *move) { m.Bare = false })
	case k.Headline == monitor.BeforeCommit.Base():
		moves = x.possible(changed(moves, instead(opCommit, opAbort)))
	}
	if sameMoves(moves, o.moves) {
		return o
	}
	if other := x.play(moves, false); len(other.found) > 0 && kindOf(other.found[0]).Law == k.Law {
		return other
	}
	return o
}

// withRefusalTraced plays a session again with receipts if it was refused, and nothing has failed. A broker may refuse any SEND, and
// whether one has gone out before the ERROR for an earlier frame is read is chance. In memory it nearly always has.
func (x *search) withRefusalTraced(o outcome) outcome {
	fails := func(f conformance.Finding) bool { return f.Verdict == conformance.Fail }
	moves := changed(o.moves, func(m *move) { m.Bare = false })
	if !o.refused || slices.ContainsFunc(o.found, fails) || sameMoves(moves, o.moves) {
		return o
	}
	if again := x.play(moves, false); slices.ContainsFunc(again.found, fails) {
		return again
	}
	return o
}

// knownCause returns the needs of another failure without which a race does not show. What a known defect leads to in a session is
// often a matter of chance, and such a session cannot be shrunk far enough to tell.
func (x *search) knownCause(f *failure, steady bool) []feature {
	finding := f.Evidence.found[0]
	if steady || x.overdue() || x.shared.Listed(finding) {
		return nil
	}
	var telling []feature
	for _, t := range x.known.All() {
		if len(t.Needs) > 0 && (t.Needs[0].Of != "" || t.Kind.Law == kindOf(finding).Law && !t.Needs[0].inStepName) && t.Needs[0].in(f.Input) {
			telling = append(telling, t.Needs[0])
		}
	}
	for _, need := range telling[:min(len(telling), few)] {
		if control := *f; control.Count(2*triage.RacyPlays, x.possible(need.remove(f.Input)), true) == 0 {
			return []feature{need}
		}
	}
	return nil
}

// suspectedCharacter returns [counterexample.Suspect]. What a damaged text is mistaken for depends on the order of deliveries.
func (x *search) suspectedCharacter(f *failure) (family string) {
	if x.shared.Listed(f.Evidence.found[0]) {
		return ""
	}
	for _, trait := range textTraitsIn(f.Input) {
		if control := *f; trait.Character && control.Count(2*triage.RacyPlays, x.possible(trait.remove(f.Input)), true) == 0 {
			return trait.Family
		}
	}
	return ""
}

// textTraitsIn returns one trait of each text that is not plain.
func textTraitsIn(moves []move) (features []feature) {
	for _, m := range moves {
		for _, field := range textFields {
			for _, text := range field.of(&m) {
				if traits := field.traits(*text); len(traits) > 0 && len(features) < few {
					features = append(features, field.with(traits[0]))
				}
			}
		}
	}
	return features
}

func (c counterexample) name(f conformance.Finding) conformance.Finding {
	if c.Racy && f.Headline != "" {
		f.Symptom = triage.Unexplained(f.Symptom)
	}
	if c.Racy && f.Kind == conformance.SymptomRefused {
		// Which frame was the last before a refusal is chance, and another run may have found conditions for the same ERROR.
		if f.Cause == "" {
			f.Symptom = f.After(f.Symptom)
			f.Cause = "drops the connection in some sessions"
		}
		f.Symptom = f.After(f.Symptom)
	}
	if c.Suspect != "" {
		f.Symptom = f.After(conformance.Symptom{Cause: "needs " + c.Suspect})
	}
	if f.Kind == conformance.SymptomRefused {
		f.Symptom = f.After(c.faultsBehindRefusal()...)
	}
	f = Conditioned(f, c.Needs)
	if c.spoiltByCommit(f) {
		f.Symptom = f.After(f.Symptom)
		f.Cause = "the COMMIT of an ACK affects other deliveries"
	}
	return f
}

// spoiltByCommit reports whether the least session needs a committed ACK and a further delivery, and no unusual text. Whether that
// delivery is then lost, comes again or cannot be acknowledged depends on the ack mode and on the next frame.
func (c counterexample) spoiltByCommit(f conformance.Finding) bool {
	ack := slices.IndexFunc(c.Moves, func(m move) bool { return m.Op == opAck && m.Tx > 0 })
	if ack < 0 || c.Racy || slices.ContainsFunc(triage.Needs(c.Needs), func(n triage.Need) bool { return n.Of != "" || n.Character || IsOfSetting(n) }) {
		return false
	}
	kinds := []conformance.SymptomKind{conformance.SymptomMissing, conformance.SymptomDuplicate, conformance.SymptomRefused}
	return slices.ContainsFunc(c.Moves[ack:], isOp(opCommit)) && repeats(opSend).in(c.Moves) > 1 && slices.Contains(kinds, f.Kind) &&
		f.Law != "STOMP-RECEIPT-001"
}

// faultsBehindRefusal returns the faults by which an earlier frame of the least session would have made a later one invalid.
func (c counterexample) faultsBehindRefusal() (faults []conformance.Symptom) {
	for _, need := range triage.Needs(c.Needs) {
		faults = append(faults, monitor.NotCarriedOut(need.Family)...)
	}
	if !c.Racy && repeats(opAck, opNack).in(c.Moves) > 1 {
		faults = append(faults, monitor.IndividualIsCumulative, monitor.AckCoversMore, absences["STOMP-SUBSCRIBE-006"], absences["STOMP-SUBSCRIBE-007"])
	}
	return faults
}

// shownMoves is how many moves of a counterexample the notes show.
const shownMoves = 30

func (x *search) report(c counterexample, res conformance.CaseResult, f conformance.Finding) {
	for i, m := range c.Moves[:min(len(c.Moves), shownMoves)] {
		x.t.Note(fmt.Sprintf("move %02d", i+1), "%s", m)
	}
	if h, custom := headerIn(c.Moves, func(h header) bool { return h.Custom && h.Name != "" }); custom {
		x.t.Note("dictionary", "this is no defect if the broker documents the header %s", wire.Quoted(string(h.Name), 80))
		f.Verdict = conformance.Lax
	}
	if x.onReport != nil {
		x.onReport(c)
	}
	x.t.Steps(c)
	x.t.Adopt(res, c.name(f))
}
