package wire

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
)

// OtherClients is the subject of the symptom that a target fails new sessions after what a case has done to it.
const OtherClients = "other clients"

// offerExplanation has the runner come back to a case with findings, once they are confirmed.
func (s *T) offerExplanation() {
	ledger := sync.OnceValue(s.ledger)
	s.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
		l, x := ledger(), s.suspicions[f.Symptom]
		if f.Kind == conformance.SymptomCrash {
			return l.explainCrash(NewT(t), f)
		}
		// A difference that was seen in a frame stands for itself. What a case concludes may not.
		seen := x.anomaly == nil && x.excerpt != nil || x.anomaly != nil && (x.class == wrongBody || x.class == wrongHeader || x.class == unrepeatable || x.class == malformed)
		if a := l.disruption(); a != nil && !seen && !f.InvalidInput {
			a.basic = true
			x = l.suspicion(a)
		}
		for i := 0; i < len(l.arrivals) && f.Headline == "" && x.anomaly == nil; i++ {
			if a := l.judge(l.arrivals[i], ""); a != nil {
				x = l.suspicion(a) // the check saw a sound frame, and one before it was not
			}
		}
		if f.Kind == conformance.SymptomMissing && f.Subject == "ERROR" && s.Known.neverErrs() {
			f.Headline = "Ignores invalid frames: it never sends an ERROR"
		}
		if f.Kind == conformance.SymptomCloses && f.Subject == "ERROR" && !s.Known.errs.Load() {
			f.Cause = NoErrorAtAll.Cause
		}
		if x.anomaly == nil {
			return conformance.Explanation{Symptom: f.Symptom, Exchange: x.excerpt}
		}
		// Experiments would meet the target as the case has left it, and conclude that it refuses every CONNECT.
		if x.own.Subject == OtherClients && x.class == refusal && !x.peer.connected && slices.ContainsFunc(l.steps, func(s *sent) bool { return s.peer.connected }) {
			return conformance.Explanation{Symptom: x.own, Exchange: x.excerpt}
		}
		return x.explain(NewT(t), f.Law)
	})
}

// diagnoses are those that a run has made of one symptom, so that hundreds of findings of one fault take one minimisation.
type diagnoses struct {
	sync.Mutex
	found    []*diagnosis
	failures int
}

// maxFailures is how often a run tries to repeat a symptom that does not come again outside its case.
const maxFailures = 4

func (x suspicion) explain(s *T, law string) conformance.Explanation {
	fallback := conformance.Explanation{Symptom: x.Symptom, Exchange: x.excerpt}
	if x.class == undelivered && x.own.Kind == conformance.SymptomMissing {
		fallback.Symptom = x.own
	}
	if x.basic {
		fallback.Law = x.law
	}
	if x.class == wrongBody {
		fallback.Symptom = x.After(Twice) // a second copy of one message can look like a changed next one
	}
	if x.script == nil {
		return fallback
	}
	stored, _ := s.Known.found.LoadOrStore([3]string{x.Headline, x.Cause, s.Version()}, &diagnoses{})
	known := stored.(*diagnoses)
	known.Lock()
	defer known.Unlock()
	m := newMinimiser(s, x)
	d := m.recognise(known.found)
	if d == nil && known.failures < maxFailures {
		if d = m.minimise(); d == nil {
			known.failures++
		} else {
			known.found = append(known.found, d)
		}
	}
	if d == nil {
		if fallback.Symptom == x.Symptom && x.class == refusal {
			fallback.Symptom = x.For("in some sessions")
		}
		// How bytes fall into packets is chance, so that a fault of that kind may not come again.
		for _, n := range append([]need{splitNeed}, spellingNeeds...) {
			if m.script = x.script.clone().tidy(); m.edited(n.remove) != nil {
				fallback.Symptom = fallback.Symptom.After(conformance.Symptom{Cause: "needs " + n.family})
			}
		}
		return fallback
	}
	e := conformance.Explanation{Symptom: d.symptom(), Exchange: d.exchange}
	if !d.breaks(law) {
		e.Law = d.home(s.Version())
	} else if x.own.Kind == e.Symptom.Kind && x.own.Subject == e.Symptom.Subject && len(d.needs) > 0 && !slices.ContainsFunc(d.needs, func(n need) bool { return !n.session }) {
		e.Symptom.Headline, e.Symptom.When = x.own.Headline, "" // the case has better words for a sequence of frames
	}
	return e
}

// A diagnosis is an anomaly as the least exchange shows it, with what it needs.
type diagnosis struct {
	*anomaly
	needs    []need
	exchange []conformance.Record
}

func (d *diagnosis) symptom() conformance.Symptom {
	s := d.Symptom
	var clauses, families []string
	spelling := false
	for _, n := range d.needs {
		if spelling = spelling || n.spelling; n.spelling || !d.named {
			clauses, families = append(clauses, n.when), append(families, n.family)
		}
	}
	if d.class == wrongBody && slices.ContainsFunc(d.needs, func(n need) bool { return n.family == "several messages" }) {
		s = s.After(Twice)
	}
	if s.Always = len(d.needs) == 0; len(clauses) == 0 {
		return s
	}
	slices.Sort(families)
	families = slices.Compact(families)
	// The same bytes may be refused in one case and ignored in the next, so they name the cause. A sequence of frames does not.
	plain := cmp.Or(s.Cause, s.Base())
	s.Cause = "needs " + strings.Join(families, ", ")
	if !slices.ContainsFunc(d.needs, func(n need) bool { return !n.session && !n.weak }) {
		s.Cause = plain + " " + s.Cause
	}
	if d.class == malformed && !spelling {
		s.Cause = plain
	}
	s.ExplainedBy = strings.TrimPrefix(s.ExplainedBy+"\nneeds "+strings.Join(families, "\nneeds "), "\n")
	for _, family := range families {
		if s = s.After(NotCarriedOut(family)...); d.class == refusal && (family == "ACK" || family == "NACK") {
			s = s.After(IndividualIsCumulative, AckCoversMore, AckCrosses, NackCoversMore) // the message was settled already
		}
	}
	s.When = ""
	return s.For("when " + strings.Join(clauses, " and "))
}

// breaks reports whether the least exchange still has what a law is about.
func (d *diagnosis) breaks(law string) bool {
	about := func(prefix string) bool { return strings.HasPrefix(law, "STOMP-"+prefix) }
	return law == d.law || law == RefusalLaw || d.class == refusal && slices.ContainsFunc(commandLaws[d.step.Command], about) ||
		d.class == malformed && d.named || slices.ContainsFunc(d.needs, func(n need) bool { return slices.ContainsFunc(n.laws, about) })
}

// home returns the law of what the failure needs, or else that of its symptom.
func (d *diagnosis) home(version string) string {
	for _, n := range d.needs {
		if !n.session && len(n.laws) > 0 && (version != "1.0" || !n.since11) {
			return "STOMP-" + n.laws[0]
		}
	}
	if version == "1.0" && d.law == "STOMP-SEND-003" {
		return "STOMP-SEND-004"
	}
	return d.law
}
