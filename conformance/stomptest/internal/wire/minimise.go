package wire

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/cause"
	"github.com/assay/assay/conformance/internal/shrink"
)

// A minimiser removes from a script what its anomaly does not need, and notes what it could not remove.
type minimiser struct {
	*T
	class    class
	kind     conformance.SymptomKind
	script   script
	wait     time.Duration
	deadline time.Time
	tried    map[string]bool
	needs    []need
}

func newMinimiser(s *T, x suspicion) *minimiser {
	return &minimiser{
		T: s, class: x.class, kind: x.Kind, script: x.script.clone().tidy(), wait: s.Timing().Quiet + 4*s.Known.perFrame,
		deadline: time.Now().Add(s.Timing().Case), tried: map[string]bool{},
	}
}

// shows plays a script and reports whether it has the anomaly.
func (m *minimiser) shows(sc script) bool {
	key := sc.key()
	if _, known := m.tried[key]; !known && time.Now().Before(m.deadline) {
		found, _ := m.play(sc, m.wait)
		m.tried[key] = m.same(found)
	}
	return m.tried[key]
}

// play does not count a pause of the target against the time for the search.
func (m *minimiser) play(sc script, wait time.Duration) (*anomaly, []conformance.Record) {
	found, exchange, lost := sc.play(m.T.T, m.class, wait)
	m.deadline = m.deadline.Add(lost)
	return found, exchange
}

func (m *minimiser) same(a *anomaly) bool {
	return a != nil && a.class == m.class && (m.class != malformed || a.Kind == m.kind)
}

// edited returns the script after change has seen each step; nil if that changes nothing.
func (m *minimiser) edited(change func(*step)) script {
	sc := m.script.clone()
	for i := range sc {
		if !sc[i].leaves && sc[i].invalid == nil {
			change(&sc[i])
		}
	}
	sc = slices.DeleteFunc(sc, func(st step) bool { return st.id == 0 }).tidy()
	if sc.key() == m.script.key() {
		return nil
	}
	return sc
}

// simplify keeps an edit if the anomaly stays, and reports whether the script is without what it removes.
func (m *minimiser) simplify(change func(*step)) bool {
	sc := m.edited(change)
	if sc != nil && m.shows(sc) {
		m.script = sc
		return true
	}
	return sc == nil
}

// try removes each feature in turn, and notes as needs those without which the anomaly is lost. It reports whether there are none.
func (m *minimiser) try(features ...need) bool {
	without := func(_ script, n need) (script, bool) {
		sc := m.edited(n.remove)
		return sc, sc != nil
	}
	_, needed := cause.Reduce(m.script, features, without, func(sc script) cause.Outcome {
		if !m.shows(sc) {
			return cause.Passes // minimise discards a search that has run out of time
		}
		m.script = sc
		return cause.Fails
	})
	for _, n := range needed {
		m.needs = append(slices.DeleteFunc(m.needs, func(o need) bool { return o.family == n.refines }), n)
	}
	return needed == nil
}

// recognise returns the diagnosis that also explains this script: it has what that one needs, and without it the anomaly goes.
func (m *minimiser) recognise(known []*diagnosis) *diagnosis {
	for _, d := range known {
		if slices.ContainsFunc(d.needs, func(n need) bool { return n.remove == nil || m.edited(n.remove) == nil }) {
			continue
		}
		if len(d.needs) == 0 || !m.shows(m.edited(d.needs[0].remove)) {
			return d
		}
	}
	return nil
}

// minimise returns nil if the anomaly does not come again, or not reliably.
func (m *minimiser) minimise() *diagnosis {
	original := m.script
	// A busy target can be late with what is owed, which looks like the anomaly. The result is checked, and tried again more slowly.
	for _, wait := range []time.Duration{m.wait, 4 * m.wait} {
		m.script, m.wait, m.needs, m.tried = original, wait, nil, map[string]bool{}
		if !m.dropSteps() {
			return nil
		}
		m.dropFeatures()
		m.dropSteps()
		found, exchange := m.play(m.script, max(m.wait, m.Timing().Reply/2))
		if m.same(found) && time.Now().Before(m.deadline) {
			return &diagnosis{found, m.conclude(found), exchange}
		}
	}
	return nil
}

// dropSteps reports whether the anomaly came at all.
func (m *minimiser) dropSteps() bool {
	without := func(drop func(step) bool) script { return slices.DeleteFunc(m.script.clone(), drop).tidy() }
	optional := func(st step) bool { return st.Command != "CONNECT" && (!st.target || m.class == refusal) }
	target := m.script.target()
	// Most anomalies need one frame and a subscriber.
	least := without(func(st step) bool {
		return optional(st) && !st.target && (target == nil || st.Command != "SUBSCRIBE" || st.conn != 0 || st.Get("destination") != target.Get("destination"))
	})
	if m.shows(least) {
		m.script = least
	} else if !m.shows(m.script) {
		return false
	}
	var ids []int
	for _, st := range m.script {
		if optional(st) {
			ids = append(ids, st.id)
		}
	}
	shrink.List(ids, func(dropped []int) bool {
		sc := without(func(st step) bool { return slices.Contains(dropped, st.id) })
		if m.shows(sc) {
			m.script = sc
		}
		return m.tried[sc.key()]
	})
	return true
}

// shorten finds the least length at which the anomaly stays. cut makes the edit for a length.
func (m *minimiser) shorten(longest int, cut func(n int) func(*step)) (least int) {
	const short = 16
	if longest <= short || m.simplify(cut(short)) {
		return 0
	}
	low, high := short, longest
	for high-low > 1 {
		if middle := (low + high) / 2; m.simplify(cut(middle)) {
			high = middle
		} else {
			low = middle
		}
	}
	return high
}
