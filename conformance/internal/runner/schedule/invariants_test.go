package schedule

import (
	"errors"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/model"
)

// The invariants of a run.
const (
	oneResult      = "one result"
	ends           = "ends"
	confirmed      = "confirmed"
	soundPasses    = "sound"
	blameIsAlone   = "blame"
	earnedPass     = "earned pass"
	nothingLost    = "nothing lost"
	nothingDropped = "nothing dropped"
	staysAlone     = "stays alone"
)

// mostTasks is more than any case needs in a scope.
const mostTasks = 60

func (s scope) Invariants() []model.Invariant[world] {
	ofEachCase := func(law, title string, holds func(w world, i int, h history) bool) model.Invariant[world] {
		return model.Invariant[world]{Law: law, Title: title, Holds: func(w world) error {
			for i, h := range w.history {
				if !holds(w, i, h) {
					return fmt.Errorf("case %d: %+v", i, h)
				}
			}
			return nil
		}}
	}
	return []model.Invariant[world]{
		ofEachCase(oneResult, "each case gets exactly one result", func(w world, _ int, h history) bool {
			return h.records == 1 || h.records == 0 && len(w.pending) > 0
		}),
		ofEachCase(ends, "the run ends, and not before its tasks", func(w world, _ int, h history) bool {
			return h.tasks <= mostTasks && w.machine.Done() == (len(w.pending) == 0)
		}),
		ofEachCase(confirmed, "no fail is unconfirmed", func(w world, _ int, h history) bool {
			confirmedCases := 0
			for _, other := range w.history {
				if other.result.verdict == result.Fail && other.wrongAnswers > 1 {
					confirmedCases++
				}
			}
			return h.result.verdict != result.Fail || h.result.blamed || h.wrongAnswers > 1 || h.result.shared && confirmedCases > 1
		}),
		ofEachCase(soundPasses, "a sound target gets no fail, whatever the pauses", func(_ world, _ int, h history) bool {
			return h.result.verdict != result.Fail || s.target != sound && s.target != slow
		}),
		ofEachCase(blameIsAlone, "a case is blamed only for a death when it ran alone, and after a restart only if it is the cause", func(_ world, i int, h history) bool {
			isCause := i == 0 && (s.target == killed || s.target == erratic || s.target == diesLate)
			return !h.result.blamed || h.diedAlone && (isCause || !s.restartable)
		}),
		ofEachCase(earnedPass, "an interrupt or a death never turns into a pass", func(_ world, _ int, h history) bool {
			return h.result.verdict != result.Pass || h.result.reason == passes
		}),
		ofEachCase(nothingLost, "a run that gets to its end has found a steady fault, and the case that kills", func(w world, i int, h history) bool {
			switch {
			case len(w.pending) > 0 || w.now.over():
				return true
			case s.target == killed || s.target == diesLate && s.restartable:
				return i > 0 || h.result.blamed
			}
			return s.target != broken || h.result.verdict == result.Fail
		}),
		ofEachCase(nothingDropped, "a wrong answer is shown in the result, and a case with a lost answer does not pass", func(_ world, i int, h history) bool {
			// A case that is tried beside others, although it needs the target to itself, has no right to its answers there.
			if h.records == 0 || s.cases[i].Idles || s.cases[i].HasBefore {
				return true
			}
			return (h.wrongAnswers == 0 || h.result.wrong) && (!h.lostAnswer || h.result.verdict != result.Pass)
		}),
		{Law: staysAlone, Title: "no more cases run than may, and none beside one that needs the target to itself", Holds: func(w world) error {
			needsTarget := func(p pending) bool { c := s.cases[p.Case]; return c.Alone && !c.Idles || c.Final }
			if len(w.pending) > s.parallel+s.rules().Resting || len(w.pending) > 1 && slices.ContainsFunc(w.pending, needsTarget) {
				return errors.New("too many tasks")
			}
			return nil
		}},
	}
}

func (s scope) EdgeInvariants() []model.EdgeInvariant[world, move, string] { return nil }
