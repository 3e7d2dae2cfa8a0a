package diagnosis

import (
	"cmp"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/longlock"
	"github.com/assay/assay/conformance/internal/suitedef"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/record"
	"github.com/assay/assay/conformance/stomptest/internal/traits"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// An explanation knows the exchanges that have shown its symptom.
type explanation struct {
	conformance.Explanation
	least source        // that of an experiment
	on    record.ConnID // the connection of the case
	needs []need        // that the experiment has found
}

// diagnoses are those that a run has made of one symptom, so that hundreds of findings of one fault take one minimisation.
type diagnoses struct {
	longlock.Mutex
	found    []*diagnosis
	failures int
}

type symptomKey struct{ headline, cause, version string }

// failsSplitsKey is that of the knowledge that an experiment has failed for nothing but a frame in two packets.
type failsSplitsKey struct{}

// maxFailures is how often a run tries to repeat a symptom that does not come again outside its case.
const maxFailures = 4

func explain(x judge.Suspicion, s *wire.Client, law string) explanation {
	fallback := explanation{Explanation: conformance.Explanation{Symptom: x.Symptom, Exchange: x.Excerpt}, on: x.On}
	if x.Class == judge.Undelivered && x.Own.Kind == conformance.SymptomMissing {
		fallback.Symptom = x.Own
	}
	if x.Basic {
		fallback.Law = x.Law
	}
	if x.Class == judge.WrongBody {
		fallback.Symptom = x.After(monitor.Twice) // a second copy of one message can look like a changed next one
	}
	played := leadingTo(x.Ledger, x.Anomaly)
	if played == nil {
		return fallback
	}
	known := casecontext.Shared[diagnoses](s.Context(), symptomKey{x.Headline, x.Cause, s.Version()})
	failsSplits := casecontext.Shared[atomic.Bool](s.Context(), failsSplitsKey{})
	known.Lock()
	defer known.Unlock()
	m := newMinimiser(s, x.Anomaly, played)
	d := m.recognise(known.found)
	// No server reads a long exchange at once. Where one frame in two pieces is known to fail, where it is cut would be chance.
	long := sizeOf(played) > traits.OneRead
	byChance := long && failsSplits.Load() && (x.Class == judge.Refusal || x.Absent())
	if d == nil && known.failures < maxFailures && !byChance {
		survived := casecontext.ServerOf(s.Context()).Survival()
		d = m.minimise()
		// The case has seen a plain CONNECT accepted. Without restarts, its refusal now is the only sign that the target has died.
		refusesAll := d != nil && len(d.needs) == 0 && x.Peer.Connected && !d.Peer.Connected
		// A dying target drops connections at any point. Such a diagnosis would be wrong, and reused for later findings.
		if !survived() || refusesAll {
			return fallback
		}
		if d == nil {
			known.failures++
		} else {
			known.found = append(known.found, d)
			if len(d.needs) == 1 && d.needs[0].family == splitNeed.family {
				failsSplits.Store(true)
			}
		}
	}
	if d == nil {
		if fallback.Symptom == x.Symptom && x.Class == judge.Refusal {
			fallback.Symptom = x.For(triage.UnknownCondition)
		}
		if x.UnconfirmedBefore() != nil && traits.Synchronises(&x.Step.Frame) {
			fallback.Symptom = stopsAnswering(x.Symptom, x.UnconfirmedBefore()).For(triage.UnknownCondition)
		}
		// How bytes fall into packets is chance, so that a fault of that kind may not come again.
		for _, n := range append([]need{splitNeed}, spellingNeeds...) {
			if _, had := n.Without(tidy(played)); had {
				fallback.Symptom = fallback.Symptom.After(conformance.Symptom{Cause: "needs " + n.family})
			}
		}
		if long {
			fallback.Symptom = fallback.Symptom.After(monitor.SplitFrames)
		}
		return fallback
	}
	e := explanation{conformance.Explanation{Symptom: d.symptom(), Exchange: d.exchange}, source{ledger: d.ledger, conn: d.Peer.Conn.ID}, x.On, d.needs}
	if !d.breaks(law) {
		e.Law = d.home(s.Version())
	} else if d.stopsAt == nil && x.Own.Kind == e.Symptom.Kind && x.Own.Subject == e.Symptom.Subject && len(d.needs) > 0 && !slices.ContainsFunc(d.needs, func(n need) bool { return !n.session }) {
		e.Symptom.Headline, e.Symptom.When, e.Symptom.Conditional = x.Own.Headline, "", false // the case has better words for a sequence of frames
	}
	return e
}

// A diagnosis is an anomaly as the least exchange shows it, with what it needs.
type diagnosis struct {
	sighting
	needs   []need
	stopsAt *judge.Sent // an earlier frame, from which on the target answers nothing
	narrow  bool        // its symptom names a class of texts, of which only some fail
}

// reworded returns a symptom under the headline of another. Groups and baselines still know it by its former name.
func reworded(s, as conformance.Symptom) conformance.Symptom {
	s.Cause = cmp.Or(s.Cause, s.Base())
	s.Headline, s.When, s.Conditional, s.OnlyExample = as.Headline, as.When, as.Conditional, as.OnlyExample
	return s
}

// stopsAnswering puts a missing RECEIPT down to an earlier frame.
func stopsAnswering(s conformance.Symptom, at *judge.Sent) conformance.Symptom {
	s = reworded(s.After(monitor.NoReceipt(at.Command)), conformance.Symptom{Headline: "Stops answering at " + withArticle(at.Command)})
	s.Evidence = at.Command
	if len(at.Body) > 0 {
		s.Evidence = judge.BodyLine(at.Body) // the frame behind it is a SEND too
	}
	return s
}

func (d *diagnosis) symptom() conformance.Symptom {
	s := d.conditioned()
	s.Example = suitedef.Example(d.Change.Sent, d.Change.Got)
	onlyExample := s.Example != "" && !slices.ContainsFunc(d.needs, func(n need) bool { return n.quotes != d.Change.Subject })
	needs := slices.Clone(d.needs)
	switch {
	case d.stopsAt != nil:
		s = stopsAnswering(s, d.stopsAt)
		needs = slices.DeleteFunc(needs, func(n need) bool { return n.family == d.stopsAt.Command || n.family == severalMessages })
	case d.narrow && s.Example != "":
		s = reworded(s, conformance.Symptom{Headline: "Changes " + d.Change.Subject, OnlyExample: onlyExample})
	default:
		s.OnlyExample = onlyExample && s.Conditional
		return s
	}
	var clauses []string
	for _, n := range needs {
		clauses = append(clauses, n.when)
	}
	if clauses == nil {
		return s
	}
	return s.If(triage.Sentence(clauses))
}

// conditioned returns the anomaly's symptom with the cause and the conditions that its needs give it.
func (d *diagnosis) conditioned() conformance.Symptom {
	s := d.Symptom
	var clauses, families []string
	spelling := false
	for _, n := range d.needs {
		spelling = spelling || n.spelling
		if n.spelling || !d.Named {
			clauses, families = append(clauses, n.when), append(families, n.family)
		}
		if n.follows != "" {
			s = s.After(conformance.Symptom{Cause: "needs " + n.follows})
		}
	}
	if d.Class == judge.WrongBody && slices.ContainsFunc(d.needs, func(n need) bool { return n.family == severalMessages }) {
		s = s.After(monitor.Twice)
	}
	s.Always = len(d.needs) == 0
	if len(clauses) == 0 {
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
	if d.Class == judge.Malformed && !spelling {
		s.Cause = plain
	}
	s.ExplainedBy = strings.TrimPrefix(s.ExplainedBy+"\nneeds "+strings.Join(families, "\nneeds "), "\n")
	for _, family := range families {
		s = s.After(monitor.NotCarriedOut(family)...)
		if d.Class == judge.Refusal && (family == "ACK" || family == "NACK") {
			s = s.After(monitor.IndividualIsCumulative, monitor.AckCoversMore, monitor.AckCrosses, monitor.NackCoversMore) // the message was settled already
		}
	}
	if s.Conditional {
		return conjoined(s, clauses[0])
	}
	s.When = ""
	return s.If(triage.Sentence(clauses))
}

// conjoined adds a second condition to the sentence that has the first.
func conjoined(s conformance.Symptom, condition string) conformance.Symptom {
	s = s.For(s.When + " and " + condition)
	s.Conditional = true
	return s
}

// breaks reports whether the least exchange still has what a law is about.
func (d *diagnosis) breaks(law string) bool {
	about := func(prefix string) bool { return strings.HasPrefix(law, "STOMP-"+prefix) }
	return law == d.Law || law == judge.RefusalLaw || d.Class == judge.Refusal && slices.ContainsFunc(commandLaws[d.Step.Command], about) ||
		d.Class == judge.Malformed && d.Named || slices.ContainsFunc(d.needs, func(n need) bool { return slices.ContainsFunc(n.laws, about) })
}

// home returns the law of what the failure needs, or else that of its symptom.
func (d *diagnosis) home(version string) string {
	for _, n := range d.needs {
		if !n.session && len(n.laws) > 0 && (version != "1.0" || !n.since11) {
			return "STOMP-" + n.laws[0]
		}
	}
	if version == "1.0" && d.Law == "STOMP-SEND-003" {
		return "STOMP-SEND-004"
	}
	return d.Law
}
