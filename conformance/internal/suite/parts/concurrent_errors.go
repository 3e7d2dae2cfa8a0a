package parts

import (
	"fmt"
	"slices"

	"github.com/assay/assay/model/partlaw"
)

// A permission says whether a concurrent call may return an error.
type permission int

const (
	mustSucceed permission = iota
	// The laws allow a refusal, as of a full table, so the error is legal if the part refuses without concurrency too.
	mayRefuseAsAlone
	mayRefuse
)

// An errorRule is a role's permission for an operation that has returned an error.
type errorRule func(op operation, history []operation) permission

func always(p permission) errorRule {
	return func(operation, []operation) permission { return p }
}

// retry replaces each failed operation with a repeat after all others. One repeat is enough, since nothing contends with it.
func (s *session) retry(history []operation, rule errorRule) (kept []operation) {
	var (
		failed []Call
		clock  int64
	)
	for _, op := range history {
		clock = max(clock, op.End)
		if op.Error != "" && rule(op, history) != mayRefuse {
			failed = append(failed, op.Call)
		} else {
			kept = append(kept, op)
		}
	}
	for i, result := range s.alone(failed) {
		result.Start, result.End = clock+1, clock+2
		clock = result.End
		kept = append(kept, operation{failed[i], result, true})
	}
	return kept
}

// judgeErrors fails for the first error that no law allows, and notes the first that needs a control.
func (s *session) judgeErrors(history []operation, rule errorRule) {
	for _, op := range history {
		if op.Error == "" || !s.ok() {
			continue
		}
		switch p := rule(op, history); {
		case p == mustSucceed:
			s.failure = s.contentionFailure(op)
		case p == mayRefuseAsAlone && !op.repeated && s.suspect == nil:
			s.suspect = s.contentionFailure(op)
		}
	}
}

// contentionFailure has the fault of any other race: one missing lock gives now an error and now a wrong result, and a baseline must match both.
func (s *session) contentionFailure(op operation) *Failure {
	when := "beside other calls"
	if op.repeated {
		when = "when it is repeated alone"
	}
	f := s.failureOf(unexplainedError(op.Method, op.Error, when))
	f.contended = true
	return f
}

func unexplainedError(method Method, text, when string) *partlaw.Violation {
	return NotLinearizable.With("no error, as without concurrency", fmt.Sprintf("%s gives the error %.200q %s", method, text, when))
}

func (s *session) playControl() {
	results := s.alone(slices.Concat(s.threads...))
	// Calls that sleep take longer in a row, so that an expiry may have made room for them.
	s.refusesAlone = s.Timed() && s.slept > 0 || slices.ContainsFunc(results, func(r Result) bool { return r.Error != "" })
}

// withControl plays a sequence, and then its control if an error is in doubt. That takes a new instance, since the race may have
// left the first one broken.
func withControl(play func(control bool) Outcome) Outcome {
	out := play(false)
	if out.suspect == nil || out.Undecided != nil || out.Failure != nil && out.Failure.Fault != NotLinearizable {
		return out
	}
	switch control := play(true); {
	case control.Failure == nil && control.Undecided == nil && !control.refusesAlone:
		out.Failure = out.suspect
	case out.Failure == nil:
		out.Failure, out.Undecided = control.Failure, control.Undecided
	}
	return out
}
