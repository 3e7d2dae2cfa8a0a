package client

import "github.com/assay/assay/conformance"

// A worker plays inputs in one testee process until one does not pass, since starting a process costs more than many inputs.
type worker struct {
	inputs chan edits
	passed chan struct{}
	ended  chan conformance.CaseResult
}

// try plays an input in a hurry.
func (s *search) try(in edits) conformance.CaseResult {
	fresh := s.worker == nil
	if fresh {
		w := &worker{make(chan edits, 1), make(chan struct{}), make(chan conformance.CaseResult, 1)}
		s.worker = w
		go func() { w.ended <- s.t.Try(runClient(func(c *clientT) { w.serve(c, s.generator) })) }()
	}
	s.worker.inputs <- in
	select {
	case <-s.worker.passed:
		return conformance.CaseResult{Verdict: conformance.Pass}
	case res := <-s.worker.ended:
		// An earlier session may be why this one could not be judged.
		if s.worker = nil; !fresh && !res.Verdict.Deviation() && res.Verdict != conformance.Unsupported {
			return s.try(in)
		}
		return res
	}
}

func (w *worker) serve(c *clientT, g generator) {
	for in := range w.inputs {
		c.Rewind()
		c.situation, c.condition, c.taken, c.suspects, c.acked = "", "", nil, nil, event{}
		// After the trial's deadline no check counts any more.
		if g.play(c, in, true); c.Verdict() != conformance.Pass || c.Context().Err() != nil || !c.traits.reusable {
			return
		}
		w.passed <- struct{}{}
	}
}

func (s *search) stopWorker() {
	if s.worker != nil {
		close(s.worker.inputs)
		<-s.worker.ended
		s.worker = nil
	}
}
