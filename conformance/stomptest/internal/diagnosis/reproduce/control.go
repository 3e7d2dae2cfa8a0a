package reproduce

import (
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
)

// hasFeatures reports whether a part still has all that the headline names of an exchange.
func hasFeatures(part, all []*unit) bool {
	for _, u := range all {
		for _, feature := range u.features {
			if !slices.ContainsFunc(part, func(o *unit) bool { return slices.Contains(o.features, feature) }) {
				return false
			}
		}
	}
	return true
}

// showsOnTarget plays a program, and reports whether it shows the finding and no other fault.
func (d *draft) showsOnTarget(r *repro.Repro, reference repro.Outcome) (repro.Outcome, bool) {
	began := time.Now()
	outcome := d.OnTarget(r, d.places)
	if !outcome.Finished || !outcome.Shows {
		return outcome, false
	}
	// A refusal cannot have been later than the whole play was long.
	wait := time.Since(began) + d.Timing.Quiet
	for _, conn := range slices.Sorted(maps.Keys(outcome.Refusals)) {
		outcome.Refusals[conn] = d.earliestRefusal(r, conn, outcome.Refusals[conn], wait)
	}
	return outcome, d.sameRefusals(outcome, reference)
}

// earliestRefusal finds the step that a connection is refused for. The refusal of a write that waits for no answer can arrive behind later
// steps, so the program is played again without those.
func (d *draft) earliestRefusal(r *repro.Repro, conn string, refusal repro.Refusal, wait time.Duration) repro.Refusal {
	// A crash ends every connection, and with heart-beats so does waiting.
	if d.Kind == conformance.SymptomCrash || d.beats {
		return refusal
	}
	for unconfirmed(r.Steps[:refusal.First], conn) {
		before := *r
		before.Steps, before.Names = r.Steps[:refusal.First], slices.Clone(r.Names)
		before.Expect = repro.Expectation{Conn: conn, Match: anError, Closes: true, Millis: wait.Milliseconds()}
		earlier, refused := d.OnTarget(&before, d.places).Refusals[conn]
		if !refused {
			break
		}
		refusal = earlier
	}
	return refusal
}

var clientCommands = []string{"CONNECT", "STOMP", "SEND", "SUBSCRIBE", "UNSUBSCRIBE", "ACK", "NACK", "BEGIN", "COMMIT", "ABORT", "DISCONNECT"}

// sameRefusals reports whether all that the target has refused of the draft, and the reference has not, belongs to the finding: the case
// has seen the same, and it follows what the headline names. Any other refusal is another fault, which would be taken for this one.
func (d *draft) sameRefusals(target, reference repro.Outcome) bool {
	if d.Kind == conformance.SymptomCrash {
		return true
	}
	for conn, refusal := range target.Refusals {
		if due, isDue := reference.Refusals[conn]; isDue && due.First <= refusal.Last {
			continue
		}
		erred := func(r repro.Received) bool { return r.Count(anError) > 0 }
		if !d.seen[conn].Refused() || erred(d.seen[conn]) != erred(target.Received[conn]) || !hasFeatures(d.origins[:refusal.Last+1], d.origins) {
			return false
		}
		ofCommand := d.Kind == conformance.SymptomRefused && slices.Contains(clientCommands, d.Subject)
		if ofCommand && d.Steps[refusal.First].Conn == conn && !d.origins[refusal.First].has(d.Subject) {
			return false
		}
	}
	return true
}

// addControls has a program check each connection at the latest point at which a refusal is not part of the test.
func (d *draft) addControls(r *repro.Repro, outcomes ...repro.Outcome) {
	before := map[int][]string{}
	for _, conn := range slices.Sorted(maps.Keys(d.seen)) {
		switch end := d.mayEndAt(r, conn, outcomes); {
		case end == len(r.Steps):
			r.Expect.Controls = append(r.Expect.Controls, conn)
		case unconfirmed(r.Steps[:end], conn):
			before[end] = append(before[end], conn)
		}
	}
	var steps []repro.Step
	for i, step := range r.Steps {
		for _, conn := range before[i] {
			steps = append(steps, repro.Step{Conn: conn, Do: repro.Control})
		}
		steps = append(steps, step)
	}
	r.Steps = steps
}

// mayEndAt returns the first step from which a connection may be refused or closed, by a target with the fault or without it.
func (d *draft) mayEndAt(r *repro.Repro, conn string, outcomes []repro.Outcome) int {
	end, lastOwn, last := len(r.Steps), 0, 0
	for i, step := range r.Steps[:len(d.origins)] {
		if step.Do == repro.Need || step.Do == repro.Open {
			continue
		}
		last = i
		if step.Conn != conn {
			continue
		}
		lastOwn = i
		if step.Do != repro.Send || d.origins[i].has("DISCONNECT") {
			end = min(end, i)
		}
	}
	for _, o := range outcomes {
		if refusal, refused := o.Refusals[conn]; refused {
			end = min(end, refusal.First)
		}
	}
	e := r.Expect
	switch {
	case d.Kind == conformance.SymptomCrash:
		return min(end, last)
	case d.beats, e.Conn == conn && (e.Closes || slices.Equal(e.Match.Parts, anError.Parts)):
		return min(end, lastOwn)
	}
	return end
}

// unconfirmed reports whether the last thing that a connection does is a write that waits for no answer.
func unconfirmed(steps []repro.Step, conn string) bool {
	for _, step := range slices.Backward(steps) {
		if step.Conn == conn {
			return step.Do == repro.Send && step.Match.Parts == nil
		}
	}
	return false
}
