package wire

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/triage"
)

// A minimiser removes from a script what its anomaly does not need, and notes what it could not remove.
type minimiser struct {
	*T
	*triage.Shrinker[script]
	class class
	kind  conformance.SymptomKind
	wait  time.Duration
	needs []need
}

func newMinimiser(s *T, x suspicion) *minimiser {
	m := &minimiser{T: s, class: x.class, kind: x.Kind, wait: s.Timing().Quiet + 4*s.Known.perFrame}
	m.Shrinker = &triage.Shrinker[script]{Least: x.script.clone().tidy(), Deadline: time.Now().Add(s.Timing().Case)}
	return m
}

// play does not count a pause of the target against the time for the search.
func (m *minimiser) play(sc script, hasty bool) (triage.Outcome, *diagnosis) {
	wait := m.wait
	if !hasty {
		wait = max(wait, m.Timing().Reply/2)
	}
	a, exchange, lost := sc.play(m.T.T, m.class, wait)
	m.Deadline = m.Deadline.Add(lost)
	return triage.If(a != nil && a.class == m.class && (m.class != malformed || a.Kind == m.kind)), &diagnosis{anomaly: a, exchange: exchange}
}

// edited returns the script after change has seen each step; nil if that changes nothing.
func (sc script) edited(change func(*step)) script {
	before := sc.key()
	sc = sc.clone()
	for i := range sc {
		if !sc[i].leaves && sc[i].invalid == nil {
			change(&sc[i])
		}
	}
	sc = slices.DeleteFunc(sc, func(st step) bool { return st.id == 0 }).tidy()
	if sc.key() == before {
		return nil
	}
	return sc
}

// simplify keeps an edit if the anomaly stays, and reports whether the script is without what it removes.
func (m *minimiser) simplify(change func(*step)) bool {
	sc := m.Least.edited(change)
	return sc == nil || m.Keep(sc)
}

// try removes each feature in turn, and notes as needs those without which the anomaly is lost. It reports whether there are none.
func (m *minimiser) try(features ...need) bool {
	needed := triage.Remove(m.Shrinker, features...)
	for _, n := range needed {
		m.needs = append(slices.DeleteFunc(m.needs, func(o need) bool { return o.family == n.refines }), n)
	}
	return needed == nil
}

// recognise returns the diagnosis that also explains this script: it has what that one needs, and without it the anomaly goes.
func (m *minimiser) recognise(known []*diagnosis) *diagnosis {
	for _, d := range known {
		if slices.ContainsFunc(d.needs, func(n need) bool { return n.remove == nil || m.Least.edited(n.remove) == nil }) {
			continue
		}
		if len(d.needs) == 0 {
			return d
		}
		if outcome, _ := m.play(m.Least.edited(d.needs[0].remove), true); outcome == triage.Passes {
			return d
		}
	}
	return nil
}

// minimise returns nil if the anomaly does not come again, or not reliably.
func (m *minimiser) minimise() *diagnosis {
	came := false
	failure := triage.Failure[script, need, *diagnosis]{Input: m.Least, Play: m.play, Key: script.key, Confirmed: true}
	failure.Shrink = func(s *triage.Shrinker[script]) []need {
		m.Shrinker, m.needs = s, nil
		if came = m.dropSteps(); came {
			m.dropFeatures()
			m.dropSteps()
		}
		return m.needs
	}
	// A busy target can be late with what is owed, which looks like the anomaly. The search is then made again more slowly.
	for _, m.wait = range []time.Duration{m.wait, 4 * m.wait} {
		failure.Budget = time.Until(m.Deadline)
		learnt := failure.Triage()
		if !came || m.Late() {
			return nil
		}
		if d := failure.Evidence; learnt.Shrunk {
			m.needs = learnt.Needs
			d.needs = m.conclude(d.anomaly)
			m.blameEarlierFrame(d)
			d.narrow = m.sparesItsClass(d)
			return d
		}
	}
	return nil
}

// dropSteps reports whether the anomaly came at all.
func (m *minimiser) dropSteps() bool {
	optional := func(st step) bool { return st.Command != "CONNECT" && (!st.target || m.class == refusal) }
	target := m.Least.target()
	// Most anomalies need one frame and a subscriber.
	least := m.Least.without(func(st step) bool {
		return optional(st) && !st.target && (target == nil || st.Command != "SUBSCRIBE" || st.conn != 0 || st.Get("destination") != target.Get("destination"))
	})
	if !m.Keep(least.tidy()) && !m.Keep(m.Least) {
		return false
	}
	m.Least = m.Least.shrunk(optional, m.Keep)
	return true
}

// blameEarlierFrame finds out whether a RECEIPT is missing because the target has stopped at the frame before. A plain SEND in its place
// then gets none either.
func (m *minimiser) blameEarlierFrame(d *diagnosis) {
	if d.unconfirmedBefore() == nil || !m.Receipts("SEND") {
		return
	}
	sc := m.Least.clone()
	st := sc.target()
	plain := NewFrame("SEND", "destination", m.syncSink(), "receipt", "later").Carrying("later")
	*st = step{Frame: *plain, id: st.id, conn: st.conn, version: st.version, target: true}
	if outcome, other := m.play(sc, true); outcome == triage.Fails {
		other.Symptom, other.needs, other.stopsAt = d.Symptom, d.needs, other.unconfirmedBefore()
		*d = *other
	}
}
