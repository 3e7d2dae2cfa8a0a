package property

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// A counterexample is the least session that shows a failure, as a replay file holds it.
type counterexample struct {
	Steps stored.Session     `json:"scenario"`
	Law   string             `json:"law,omitempty"`
	Base  string             `json:"headline,omitempty"` // without its conditions
	Needs []triage.Condition `json:"needs,omitempty"`
	Racy  bool               `json:"racy,omitempty"`  // the same steps do not always show it
	Timed bool               `json:"timed,omitempty"` // it is a silence
	// Suspect is a family that the failure seems to need. It groups the finding with others, and is too weak for the headline.
	Suspect string `json:"suspect,omitempty"`
}

func (c counterexample) name(f conformance.Finding) conformance.Finding {
	// The oracle blames a valid ACK for a message that is gone, but the doubtful frame may have taken it.
	if c.hasDoubtfulFrame() && f.Kind == conformance.SymptomMissing && f.Subject == "ACK" {
		f.Symptom = oracle.Absences["STOMP-SUBSCRIBE-008"]
	}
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

func (c counterexample) hasDoubtfulFrame() bool {
	return slices.ContainsFunc(c.Steps, func(st step) bool { return st.Doubtful })
}

// spoiltByCommit reports whether the least session needs a committed ACK and a further delivery, and no unusual text. Whether that
// delivery is then lost, comes again or cannot be acknowledged depends on the ack mode and on the next frame.
func (c counterexample) spoiltByCommit(f conformance.Finding) bool {
	ack := slices.IndexFunc(c.Steps, func(st step) bool { return st.Sends("ACK") && session.InTransaction(st) })
	if ack < 0 || c.Racy || slices.ContainsFunc(triage.Needs(c.Needs), func(n triage.Need) bool { return n.Of != "" || n.Character || reduce.IsOfSetting(n) }) {
		return false
	}
	kinds := []conformance.SymptomKind{conformance.SymptomMissing, conformance.SymptomDuplicate, conformance.SymptomRefused}
	return slices.ContainsFunc(c.Steps[ack:], session.Sends("COMMIT")) && reduce.Count(c.Steps, session.Sends("SEND")) > 1 && slices.Contains(kinds, f.Kind) &&
		f.Law != "STOMP-RECEIPT-001"
}

// faultsBehindRefusal returns the faults by which an earlier frame of the least session would have made a later one invalid.
func (c counterexample) faultsBehindRefusal() (faults []conformance.Symptom) {
	for _, need := range triage.Needs(c.Needs) {
		faults = append(faults, monitor.NotCarriedOut(need.Family)...)
	}
	if !c.Racy && reduce.Count(c.Steps, session.Sends("ACK", "NACK")) > 1 {
		faults = append(faults, monitor.IndividualIsCumulative, monitor.AckCoversMore, monitor.NackCoversMore,
			oracle.Absences["STOMP-SUBSCRIBE-006"], oracle.Absences["STOMP-SUBSCRIBE-007"])
	}
	return faults
}

// shownSteps is how many steps of a counterexample the notes show.
const shownSteps = 30

func (x *search) report(c counterexample, res conformance.CaseResult, f conformance.Finding) {
	for i, st := range c.Steps[:min(len(c.Steps), shownSteps)] {
		x.t.Note(fmt.Sprintf("step %02d", i+1), "%s", session.Brief(st))
	}
	if h, own := session.FindHeader(c.Steps, session.IsOwn); own {
		x.t.Note("dictionary", "this is no defect if the broker documents the header %s", wire.Quoted(session.LiteralOf(h.Name), 80))
		f.Verdict = conformance.Lax
	}
	// STOMP promises nothing to a client that has sent a doubtful frame.
	if c.hasDoubtfulFrame() {
		f.Verdict = conformance.Lax
	}
	if x.onReport != nil {
		x.onReport(c)
	}
	x.t.Steps(c)
	x.t.Adopt(res, c.name(f))
}

const redeliveryFamily = "redeliveries"

// restate replaces the needs that only say how a message was made to come again, if it came intact and was then damaged. A NACK, an
// UNSUBSCRIBE and a lost connection would otherwise make three defects of one.
func restate(r oracle.Redeliveries, needs []reduce.Feature, f conformance.Finding) ([]reduce.Feature, []triage.Condition) {
	if r.Intact == 0 || f.Timed || f.Kind == conformance.SymptomRefused || f.Kind == conformance.SymptomDuplicate {
		return needs, nil
	}
	again := reduce.Feature{Need: triage.Need{When: "a message is redelivered", Family: redeliveryFamily, Character: true}}
	if r.Intact > 1 {
		again.When += fmt.Sprintf(" %d times", r.Intact)
	}
	firstDelivery := triage.If(r.Intact == 0)
	return append([]reduce.Feature{again}, slices.DeleteFunc(slices.Clone(needs), func(need reduce.Feature) bool { return need.OfSteps || need.Weak })...),
		triage.Compare(triage.Fails, firstDelivery, again.Need)
}

// mayBeDamage reports whether damage at a redelivery could look like the finding. An emptied message passes for one that was sent empty.
func mayBeDamage(r oracle.Redeliveries, f conformance.Finding, steps []step) bool {
	return !f.Timed && (r.Intact > 0 || r.Seen && slices.ContainsFunc(steps, session.IsEmpty))
}
