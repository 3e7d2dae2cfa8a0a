package fuzzer

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
)

// A worker plays inputs in one testee process for as long as that works, since starting a process costs more than many inputs.
type worker struct {
	inputs chan edits
	played chan conformance.Verdict
	ended  chan conformance.CaseResult
}

// try plays an input in a hurry.
func (s *search) try(in edits) conformance.CaseResult {
	fresh := s.worker == nil
	if fresh {
		w := &worker{make(chan edits, 1), make(chan conformance.Verdict), make(chan conformance.CaseResult, 1)}
		s.worker = w
		go func() { w.ended <- s.t.Try(driver.Run(func(c *driver.T) { w.serve(c, s.generator) })) }()
	}
	s.worker.inputs <- in
	select {
	case v := <-s.worker.played:
		return conformance.CaseResult{Verdict: v}
	case res := <-s.worker.ended:
		// An earlier session may be why this one could not be judged.
		s.worker = nil
		if !fresh && !res.Verdict.Deviation() && res.Verdict != conformance.Unsupported {
			return s.try(in)
		}
		return res
	}
}

func (w *worker) serve(c *driver.T, g generator) {
	casecontext.PaceOf(c.Context()).Unrepeatable() // it has taken inputs from the channel; what it finds is played again in any case
	play := func(in edits) *conformance.Break {
		c.Rewind()
		c.Situation, c.Condition, c.Taken, c.Suspects, c.Acked = "", "", nil, nil, driver.Event{}
		b := g.play(c, in, true)
		// A returned failure is not recorded, and its session must not count against the next input.
		if findings := c.MonitorFindings(); b == nil {
			c.ReportMonitored(findings)
		}
		return b
	}
	failed := false
	for in := range w.inputs {
		// A failure may have damaged more than its session.
		if failed && play(nil) != nil {
			c.Inconclusive("the process no longer works")
		}
		b := play(in)
		// After the trial's deadline no check counts any more.
		if c.Verdict() != conformance.Pass || c.Context().Err() != nil || !c.Traits.Reusable && !c.Target().Reference() || c.Process.Ended() != "" {
			if b != nil {
				c.Broken(*b)
			}
			return
		}
		failed = b != nil
		if failed {
			w.played <- conformance.Fail
		} else {
			w.played <- conformance.Pass
		}
	}
}

func (s *search) stopWorker() {
	if s.worker != nil {
		close(s.worker.inputs)
		<-s.worker.ended
		s.worker = nil
	}
}
