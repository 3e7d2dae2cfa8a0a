package property

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// The same basic sessions are played before all cases of a run and after them. What held at first has to hold at the end.

// atFirst holds, for each basic session that came to its end before the cases, the findings that it had even then.
type (
	atFirst    map[string][]triage.Kind
	atFirstKey struct{}
)

// An agedFailure is the steps of a replay.
type agedFailure struct {
	Session   string   `json:"session"`
	Headlines []string `json:"headlines"` // without the age
	Age       wire.Age `json:"age"`
}

func ageCase() conformance.Case {
	p := preset{
		id: "stomp/server/varied/at-the-end", title: "the basic sessions that worked before the run still work after it",
		peers: 3, sample: true, plainFrames: true, anyVersion: true, unreached: []string{"NACK", "TX-004", "TX-005"},
	}
	c := p.asCase()
	c.Waits = growthTime // in a replay
	c.Before = func(_ context.Context, t *conformance.T) { newPlainSearch(t, p).playAtFirst() }
	c.Run = func(_ context.Context, t *conformance.T) {
		x := newPlainSearch(t, p)
		t.Untested(slices.Concat(untestedLaws(check.NewT(t), x.Abilities), p.unreachedLaws(), []string{judge.RefusalLaw, "STOMP-SUBSCRIBE-008"})...)
		if raw := t.Replaying(); raw != nil {
			x.replayAged(raw)
		} else {
			x.playAtTheEnd()
		}
	}
	return c
}

func (x *search) playEach(sessions []generator.Basic) []outcome {
	outcomes := make([]outcome, len(sessions))
	triage.SideBySide(len(sessions), x.t.Parallel(), func(i int) { outcomes[i] = x.play(sessions[i].Steps, false) })
	return outcomes
}

// playAtFirst plays each session twice, so that a race which the target mostly loses does not look like age.
func (x *search) playAtFirst() {
	sessions, first := slices.Repeat(generator.Basics(x.Abilities), 2), atFirst{}
	outcomes := x.playEach(sessions)
	for i, s := range sessions[:len(sessions)/2] {
		if a, b := outcomes[i], outcomes[i+len(sessions)/2]; a.end == complete && b.end == complete {
			first[s.Name] = []triage.Kind{}
			for _, f := range slices.Concat(a.found, b.found) {
				first[s.Name] = append(first[s.Name], kindOf(f))
			}
		}
	}
	*casecontext.Shared[atFirst](x.t.Context(), atFirstKey{}) = first
}

func (x *search) playAtTheEnd() {
	first := *casecontext.Shared[atFirst](x.t.Context(), atFirstKey{})
	sessions := slices.DeleteFunc(generator.Basics(x.Abilities), func(s generator.Basic) bool { return first[s.Name] == nil })
	if len(sessions) == 0 {
		x.t.Unsupported("no basic session worked before the run")
	}
	age := check.NewT(x.t).Age()
	x.t.Note("age", "%s", describeAge(age))
	var unjudged []string
	stopListening := casecontext.PaceOf(x.t.Context()).ListenAfterTrials()
	outcomes := x.playEach(sessions)
	stopListening()
	for i, o := range outcomes {
		s := sessions[i]
		want := agedFailure{Session: s.Name, Age: age}
		for _, f := range o.found {
			// A broker that is full may say so.
			if f.Law != judge.RefusalLaw && !slices.Contains(first[s.Name], kindOf(f)) {
				want.Headlines = append(want.Headlines, f.Base())
			}
		}
		if want.Headlines != nil {
			if x.failsAged(s, want) {
				return
			}
			if f := o.found[0]; !triage.FoundEarlier(x.t, f, nil) && x.isCertain(f, o) {
				x.t.Steps(want)
				f.Timed = false // no repeat may put it down to a pause
				x.t.Adopt(o.res, counterexample{Racy: true}.name(f))
				return
			}
			x.t.Note("not in every play of "+s.Name, "%s", strings.Join(want.Headlines, "; "))
		}
		if o.end != complete {
			unjudged = append(unjudged, s.Name+": "+o.whyUnfinished())
		}
	}
	if len(unjudged) == len(sessions) {
		x.t.Unsupported("no basic session came to its end, as on a broker that is full: %s", unjudged[0])
	}
	if unjudged != nil {
		x.t.Note("not judged", "%s", strings.Join(unjudged, "; "))
		x.t.Untested(x.laws()...)
	}
	x.t.Step()
}

// failsAged reports, as one defect, the failures that every play of the session shows. A race is for the generators to report.
func (x *search) failsAged(s generator.Basic, want agedFailure) bool {
	const plays = 2 * steadyPlays
	outcomes := x.playEach(slices.Repeat([]generator.Basic{s}, plays))
	var found []conformance.Finding
	for _, f := range outcomes[0].found {
		lacks := func(o outcome) bool {
			return !slices.ContainsFunc(o.found, func(other conformance.Finding) bool { return other.Base() == f.Base() })
		}
		if slices.Contains(want.Headlines, f.Base()) && !slices.ContainsFunc(outcomes, lacks) {
			f = aged(f, triage.Need{Lead: "once", When: "the broker has had " + describeAge(want.Age)})
			f.Always = true // so that it explains the cases that have met the old broker
			if found != nil {
				f.Cause = found[0].Cause
			}
			found = append(found, f)
		}
	}
	if found == nil {
		return false
	}
	x.t.Note("session", "%s, which worked before the run", s.Name)
	x.t.Steps(want)
	x.t.Adopt(outcomes[0].res, found...)
	return true
}

// aged puts an age into the headline of a finding whose session has worked on the younger broker. Its reason and its cause have none, since baselines know it by those.
func aged(f conformance.Finding, age triage.Need) conformance.Finding {
	f.Reason += ", however long the broker has been in use"
	f.Cause, f.ExplainedBy = f.Base()+" needs age", ""
	f.Symptom = triage.Under(f.For(""), triage.Compare(triage.Fails, triage.Passes, age))
	f.OnlyExample = false
	return f
}

func describeAge(age wire.Age) string {
	return fmt.Sprintf("%d messages and %d connections", age["SEND"], age["CONNECT"])
}

// replayAged first brings a younger target to the age of the finding.
func (x *search) replayAged(raw json.RawMessage) {
	var want agedFailure
	if err := json.Unmarshal(raw, &want); err != nil {
		x.t.Inconclusive("the steps of the replay cannot be read: %v", err)
	}
	sessions := generator.Basics(x.Abilities)
	at := slices.IndexFunc(sessions, func(s generator.Basic) bool { return s.Name == want.Session })
	if at < 0 {
		x.t.Inconclusive("the replay asks for a session with %q, which is unknown, or which the target cannot do", want.Session)
	}
	if x.failsAged(sessions[at], want) {
		return
	}
	s, until := check.NewT(x.t), time.Now().Add(growthTime)
	for _, c := range slices.Backward(cycles) {
		if lacks := want.Age[c.command] - s.Age()[c.command]; lacks > 0 && s.OnThisMachine() && c.possible(x.Abilities) {
			c.grow(x, min(lacks, mostCycles), until)
		}
	}
	if x.failsAged(sessions[at], want) {
		return
	}
	for command, count := range want.Age {
		if s.Age()[command] < count {
			x.t.Skipped("bringing the broker to the age of %s", describeAge(want.Age))
			break
		}
	}
	if o := x.play(sessions[at].Steps, false); o.end != complete {
		x.t.Skipped("the end of the session: %s", o.whyUnfinished())
	}
	x.t.Step()
}
