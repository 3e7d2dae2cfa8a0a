package parts

import (
	"fmt"
	"slices"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/replaymodel"
)

// The steps of a caller that owns the lists which a part returns.
const (
	stepOverwrite = "overwrite" // keep the list of the last call, and overwrite the data in it
	stepReread    = "reread"    // see whether that list is as the caller has left it
)

// Overwritten is the data that a caller writes into a list. No event or message has it.
const Overwritten = "overwritten by the caller"

var overwrite, reread = Step{Op: stepOverwrite}, Step{Op: stepReread}

// resultsCheck has the caller reuse the lists of a part. A part may lend its own storage until its next call, so it takes a promise.
func resultsCheck(law string, rounds func(Contract) [][]Step) Check {
	return Check{
		Name: "results", Title: "a caller that keeps and changes the lists that it gets", Laws: []string{law}, mark: markReused,
		Needs:     func(c Contract) string { return unless(c.OwnedResults, "OwnedResults") },
		Unreached: "the caller got no list that it could change", provokes: onAnyPart,
		scripts: func(c Contract) [][]Step {
			var steps []Step
			// This many go round a small ring several times.
			for range 20 {
				for _, round := range rounds(c) {
					steps = append(append(steps, round...), reread, overwrite)
				}
			}
			return [][]Step{steps}
		},
	}
}

// replayRounds each end with a replay, which has events that the caller has overwritten in the one before.
func replayRounds(Contract) [][]Step {
	return [][]Step{{appendEvents(3), {Op: stepEdge}}, {{Op: stepEdge}}, {appendEvents(1), {Op: stepAfter, At: 1}}, {{Op: stepAfter, At: 2}}}
}

// sequencerRounds each end with a release, of which one leaves a later message waiting.
func sequencerRounds(c Contract) [][]Step {
	w := min(window(c), 3)
	return [][]Step{{ascend(1+c.Sequencer.HoldBack, 0)}, {descend(w)}, {ascend(1, w-1), ascend(1, 0)}, {flush(0)}}
}

func (s *session) reuse(step Step) {
	switch {
	case !s.OwnedResults:
	case step.Op == stepOverwrite:
		s.do(func(call Call, r Result) *partlaw.Violation {
			s.overwritten = r.Size
			return s.succeeds(call, r)
		}, Call{Method: Overwrite})
	case s.overwritten > 0:
		s.do(s.judgeReread, Call{Method: Reread})
	}
}

func (s *session) judgeReread(call Call, r Result) *partlaw.Violation {
	if r.Changed {
		return s.sharing("Writes into a list that it has handed to the caller").With("the list stays as the caller has left it", "a later call has changed it")
	}
	s.reached[markReused] = true
	return s.succeeds(call, r)
}

// judgeOwnership finds what the caller has written in a later result. A model would only take it for wrong data.
func (s *session) judgeOwnership(r Result) *partlaw.Violation {
	inEvents := func(e replaymodel.Event) bool { return e.Data == Overwritten }
	if !s.OwnedResults || !slices.Contains(r.Released, Overwritten) && !slices.ContainsFunc(r.Events, inEvents) {
		return nil
	}
	return s.sharing("Hands out its own storage, so that a caller changes later results").With("the data as it came", fmt.Sprintf("%q", Overwritten))
}

func (s *session) sharing(headline string) partlaw.Fault {
	return partlaw.Fault{ID: "shared-result", Law: s.Role.Laws[0], Headline: headline}
}
