package diagnosis

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// A minimiser tells the shrinker of scenarios what to try without, and notes what an anomaly cannot do without.
type minimiser struct {
	*wire.Client
	reducer.Shrinker
	class judge.Class
	kind  conformance.SymptomKind
	wait  time.Duration
	needs []need
	// commands has, for each scenario that has failed, that of the step at fault. A refusal may move to another.
	commands map[string]string
}

func newMinimiser(s *wire.Client, x *judge.Anomaly, played *scenario.Scenario) *minimiser {
	m := &minimiser{Client: s, class: x.Class, kind: x.Kind, commands: map[string]string{}, wait: s.Timing().Quiet + 4*s.Known.PerFrame}
	m.Shrinker = shrinkerOf(tidy(played))
	m.Shrinker.Deadline = time.Now().Add(s.Timing().Case)
	return m
}

// play does not count a pause of the target against the time for the search.
func (m *minimiser) play(sc *scenario.Scenario, hasty bool) (triage.Outcome, *diagnosis) {
	wait := m.wait
	if !hasty {
		wait = max(wait, m.Timing().Reply/2)
	}
	a, lost := experiment(m.T, sc, m.class, wait)
	m.Shrinker.Deadline = m.Shrinker.Deadline.Add(lost)
	if a.Anomaly != nil && a.Step != nil {
		m.commands[bytesOf(sc)] = a.Step.Command
	}
	return triage.If(a.Anomaly != nil && a.Class == m.class && (m.class != judge.Malformed || a.Kind == m.kind)), &diagnosis{sighting: a}
}

// simplify keeps an edit if the anomaly stays, and reports whether the scenario is without what it removes.
func (m *minimiser) simplify(change func(*scenario.Step)) bool { return m.Simplify(ofFrames(change)) }

// try removes each feature in turn, and notes as needs those without which the anomaly is lost. It reports whether there are none.
func (m *minimiser) try(features ...need) bool {
	needed := triage.Remove(m.Shrinker.Shrinker, features...)
	for _, n := range needed {
		m.needs = append(slices.DeleteFunc(m.needs, func(o need) bool { return o.family == n.refines }), n)
	}
	return needed == nil
}

// recognise returns the diagnosis that also explains this scenario: it has what that one needs, and without it the anomaly goes.
func (m *minimiser) recognise(known []*diagnosis) *diagnosis {
	for _, d := range known {
		if slices.ContainsFunc(d.needs, func(n need) bool { return n.remove == nil || changed(m.Least, n.remove) == nil }) {
			continue
		}
		if len(d.needs) == 0 {
			return d
		}
		if outcome, _ := m.play(changed(m.Least, d.needs[0].remove), true); outcome == triage.Passes {
			return d
		}
	}
	return nil
}

// minimise returns nil if the anomaly does not come again, or not reliably.
func (m *minimiser) minimise(command string) *diagnosis {
	came := true
	failure := triage.Failure[*scenario.Scenario, need, *diagnosis]{Input: m.Least, Play: m.play, Amounts: m.amounts, Key: bytesOf, Confirmed: true}
	failure.Shrink = func(s *triage.Shrinker[*scenario.Scenario]) []need {
		m.Shrinker.Shrinker, m.needs = s, nil
		if came = m.dropSteps(); !came {
			return nil
		}
		m.dropFeatures()
		m.dropSteps()
		return append(m.needs, m.stepNeeds(cmp.Or(m.commands[bytesOf(m.Least)], command))...)
	}
	// A busy target can be late with what is owed, which looks like the anomaly. The search is then made again more slowly.
	for _, m.wait = range []time.Duration{m.wait, 4 * m.wait} {
		failure.Budget = time.Until(m.Shrinker.Deadline)
		learnt := failure.Triage()
		if !came || m.Late() {
			return nil
		}
		if d := failure.Evidence; learnt.Shrunk {
			m.Least = failure.Input
			d.needs, d.earned = worthNaming(learnt.Needs, m.Least, d.Step.Command), learnt.Conditions
			m.blameEarlierFrame(d)
			d.narrow, d.heldBack = m.sparesItsClass(d), m.comesBehindAnother() && failure.FailsSteadily()
			return d
		}
	}
	return nil
}

// comesBehindAnother reports whether a message that has stayed away arrives once a further one is sent to its destination.
func (m *minimiser) comesBehindAnother() bool {
	target := marked(m.Least)
	if m.class != judge.Undelivered || target == nil || target.Frame.Value("transaction") != nil {
		return false
	}
	further := m.WithProfile(wire.NewFrame("SEND", "destination", target.Frame.Get("destination")).Carrying("later"))
	sc := *m.Least
	sc.Steps = append(slices.Clip(sc.Steps), scenario.Step{
		Line: sc.Steps[len(sc.Steps)-1].Line + 1, Of: target.Of, Frame: literalFrame(further), Packing: scenario.Packing{Version: target.Packing.Version},
	})
	return triage.Repeated(func() triage.Outcome {
		seen, _ := experiment(m.T, &sc, judge.Undelivered, m.wait)
		return triage.If(!seen.delivered)
	}) == triage.Passes
}

// dropSteps reports whether the anomaly came at all.
func (m *minimiser) dropSteps() bool {
	optional := func(st scenario.Step) bool {
		return st.Frame.Command != "CONNECT" && (!st.Marked || m.class == judge.Refusal)
	}
	target := marked(m.Least)
	// Most anomalies need one frame and a subscriber.
	others := func(st scenario.Step) bool {
		subscribes := target != nil && st.Sends("SUBSCRIBE") && st.Of == witness && st.Frame.Get("destination") == target.Frame.Get("destination")
		return optional(st) && !st.Marked && !subscribes
	}
	if !m.Drop(others) && !m.Keep(m.Least) {
		return false
	}
	m.DropGroups(singly(optional))
	return true
}

// blameEarlierFrame finds out whether a RECEIPT is missing because the target has stopped at the frame before. A plain SEND in its place
// then gets none either.
func (m *minimiser) blameEarlierFrame(d *diagnosis) {
	if d.UnconfirmedBefore() == nil || !m.Receipts("SEND") {
		return
	}
	plain := wire.NewFrame("SEND", "destination", m.SyncSink(), "receipt", "later").Carrying("later")
	sc := m.Least.Edited(func(st *scenario.Step) {
		if st.Marked {
			*st = scenario.Step{Line: st.Line, Of: st.Of, Frame: literalFrame(plain), Packing: scenario.Packing{Version: st.Packing.Version}, Marked: true}
		}
	})
	if outcome, other := m.play(sc, true); outcome == triage.Fails {
		other.Symptom, other.needs, other.earned, other.stopsAt = d.Symptom, d.needs, d.earned, other.UnconfirmedBefore()
		*d = *other
	}
}
