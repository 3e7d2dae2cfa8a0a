package check

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// Broken is [conformance.T.Broken], unless flow control explains a missing answer.
func (s *T) Broken(b conformance.Break) {
	consumed := s.excuseSilence(b)
	s.T.Broken(b)
	if consumed {
		s.Stop() // later checks would miss the messages
	}
}

// Stopped is [conformance.T.Stopped], unless flow control explains a missing answer.
func (s *T) Stopped(b conformance.Break) {
	s.Broken(b)
	s.Stop()
}

// Missed is [conformance.T.Missed], unless flow control explains a missing answer.
func (s *T) Missed(b conformance.Break, end conformance.Ending) {
	s.excuseSilence(b)
	s.T.Missed(b, end)
}

// Blocked is [conformance.T.Blocked], unless flow control has held up the prerequisite.
func (s *T) Blocked(prerequisite, format string, args ...any) {
	s.RuleOutFlowControl()
	s.T.Blocked(prerequisite, format, args...)
}

func (s *T) excuseSilence(b conformance.Break) (consumed bool) {
	// A closed connection also gives a timed finding, but flow control cannot explain it.
	silence := b.Timed && !b.Monitored && b.Law != judge.RefusalLaw
	return silence && !b.Symptom.InvalidInput && s.RuleOutFlowControl()
}

// doubtSilence keeps a case from passing whose silences may have been those of a connection that stands still.
func (s *T) doubtSilence() {
	if s.StoodStill() && !s.Verdict().Deviation() && !s.HeldUp() {
		s.RuleOutFlowControl()
		casecontext.PaceOf(s.Context()).Unanswered()
		s.Inconclusive("a connection gave no receipt within %v, so what did not arrive on it may only be late", s.Timing().Reply)
	}
	// A session that has fallen silent has not accepted an invalid frame, and has not refused it either.
	if s.LeftUnconfirmed() && s.Verdict() == conformance.Pass && !s.Generated {
		// A silence that comes again in the repeat is how the target treats that frame, which a baseline may list.
		if pace := casecontext.PaceOf(s.Context()); !pace.Patient() {
			pace.Unanswered()
		}
		s.Inconclusive("a frame got no RECEIPT and no ERROR within %v, and its connection stayed open", s.Timing().Reply)
	}
}
