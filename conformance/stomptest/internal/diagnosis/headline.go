package diagnosis

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A diagnosis is an anomaly as the least exchange shows it, with what it needs.
type diagnosis struct {
	sighting
	needs    []need
	earned   []triage.Condition // those of needs, and of others that go without saying
	heldBack bool               // the missing message comes behind a later one
	stopsAt  *judge.Sent        // an earlier frame, from which on the target answers nothing
	narrow   bool               // its symptom names a class of texts, of which only some fail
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
	case d.heldBack:
		s = reworded(s, judge.HoldsBack)
		s.Always = len(needs) == 0
	case d.narrow && s.Example != "":
		s = reworded(s, conformance.Symptom{Headline: "Changes " + d.Change.Subject, OnlyExample: onlyExample})
	default:
		s.OnlyExample = onlyExample && s.Conditional
		return s
	}
	return triage.Under(s, d.conditions(needs))
}

// conditions returns those of some of the needs.
func (d *diagnosis) conditions(needs []need) []triage.Condition {
	var described []triage.Need
	for _, n := range needs {
		described = append(described, n.Needs()...)
	}
	return triage.Select(d.earned, described)
}

// conditioned returns the anomaly's symptom with the cause and the conditions that its needs give it.
func (d *diagnosis) conditioned() conformance.Symptom {
	s := d.Symptom
	var unsaid []need
	var families []string
	spelling := false
	for _, n := range d.needs {
		spelling = spelling || n.spelling
		if n.spelling || !d.Named {
			unsaid, families = append(unsaid, n), append(families, n.family)
		}
		if n.follows != "" {
			s = s.After(conformance.Symptom{Cause: "needs " + n.follows})
		}
	}
	if d.Class == judge.WrongBody && slices.ContainsFunc(d.needs, func(n need) bool { return n.family == severalMessages }) {
		s = s.After(monitor.Twice)
	}
	s.Always = len(d.needs) == 0
	if len(unsaid) == 0 {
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
	s.When = "" // it stays in the headline, of which the conditions are the end
	return triage.Under(s, d.conditions(unsaid))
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

// source returns the exchange of the least scenario.
func (d *diagnosis) source() source { return source{ledger: d.ledger, conn: d.Peer.Conn.ID} }
