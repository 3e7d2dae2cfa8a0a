package probe

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// probeForms is for a target that has delivered nothing. It returns the trials with the fewest added headers that work; nil if not even
// all of them do.
func probeForms(s *wire.Client) (queue, topic *trial) {
	restart, died := casecontext.ServerOf(s.Context()).Restart, false
	delivers := func(with []traits.Form) bool {
		s.Known.Forms, died = with, restart() || died
		s.Recycle()
		q, t := tryDestinations(s)
		if q.late+t.late > 0 {
			queue, topic = q, t
		}
		return q.late+t.late > 0
	}
	defer func() {
		// Only a form leads to the case that reports a death. A target that has died again is the runner's to judge.
		if died && len(s.Known.Forms) == 0 && s.TrySession("probe-alive") != nil {
			s.Inconclusive("the target died twice while it was probed, and not of the same frames after a restart")
		}
	}()
	needed := traits.Forms
	if !delivers(needed) {
		s.Known.Forms = nil
		return nil, nil
	}
	for _, f := range traits.Forms {
		if fewer := slices.DeleteFunc(slices.Clone(needed), func(o traits.Form) bool { return o == f }); delivers(fewer) {
			needed = fewer
		}
	}
	s.Known.Forms, died = needed, restart() || died
	for _, f := range needed {
		s.Known.Note("form", "nothing is delivered unless %s has the %s header, so other cases add it", f.Command, f.Name)
	}
	probeReceipts(s, traits.ReceiptCommands...)
	return queue, topic
}
