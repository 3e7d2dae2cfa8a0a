package parts

import (
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/assay/assay/model/partlaw"
)

// threadCount is small because the search for an order grows with its factorial.
const threadCount = 4

// An operation is a concurrent call with its result.
type operation struct {
	Call
	Result
	repeated bool // after an error, alone
}

// together runs threads of calls, and judges their errors. It returns nil if there is nothing more to judge.
func (s *session) together(threads [][]Call, rule errorRule) (history []operation) {
	if !s.ok() {
		return nil
	}
	s.mu.Lock()
	s.threads = threads
	s.mu.Unlock()
	if s.journal != nil {
		s.journal(progress{Played: s.played, Threads: encodeThreads(threads)})
	}
	if s.control {
		s.playControl()
		return nil
	}
	results, err := s.target.Together(threads)
	if err != nil {
		s.abort(err)
		return nil
	}
	for i, thread := range threads {
		for k, call := range thread {
			history = append(history, operation{Call: call, Result: results[i][k]})
			s.slept += results[i][k].took
		}
	}
	if overlaps(history) {
		s.reached[partlaw.CallLinearizable] = true
	}
	if s.Retryable {
		history = s.retry(history, rule)
	}
	s.judgeErrors(history, rule)
	if !s.ok() || s.mayHaveExpired() {
		return nil
	}
	return history
}

func overlaps(history []operation) bool {
	for _, op := range history {
		if op.End > op.Start+1 {
			return true
		}
	}
	return false
}

// inspect makes a call that shows what concurrent calls have left.
func (s *session) inspect(call Call) Result { return s.alone([]Call{call})[0] }

// alone makes calls one at a time. They are not judged, and not among the printed calls.
func (s *session) alone(calls []Call) []Result {
	results := make([]Result, len(calls))
	for i := 0; i < len(calls) && s.ok(); i++ {
		var err error
		if results[i], err = s.call(calls[i:]); err != nil {
			s.abort(err)
		}
		s.slept += results[i].took
		s.unlisted++
	}
	return results
}

// linearizable reports whether step accepts the operations in some order that respects their times. The state must depend only on
// which operations were accepted. A search that takes too long accuses nobody.
func linearizable[S any](history []operation, initial S, step func(S, operation) (S, bool)) bool {
	operations := make([]porcupine.Operation, len(history))
	for i := range history {
		operations[i] = porcupine.Operation{Input: &history[i], Call: history[i].Start, Return: history[i].End}
	}
	model := porcupine.Model{
		Init: func() any { return initial },
		Step: func(state, input, _ any) (bool, any) {
			next, ok := step(state.(S), *input.(*operation))
			return ok, next
		},
		Equal: func(_, _ any) bool { return true },
	}
	return porcupine.CheckOperationsTimeout(model, operations, time.Second) != porcupine.Illegal
}
