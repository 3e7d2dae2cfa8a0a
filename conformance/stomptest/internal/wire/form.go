package wire

import (
	"slices"

	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/scenario"
)

// A form is an optional header without which a faulty target does not deliver. The probe finds out whether it needs one, and cases then
// add it, so that the fault does not keep them from judging anything else.
type form struct {
	command string
	Header
	law string // that lets a client leave it out
}

var forms = []form{
	{"SUBSCRIBE", Header{Name: "ack", Value: "auto"}, "SUBSCRIBE-004"},
	{"SEND", Header{Name: "content-type", Value: "text/plain"}, "SEND-004"},
}

// AsWritten has the case send its frames without the headers that the probe found the target to insist on, and see deliveries as they
// are. The cases that report such faults call it.
func (s *T) AsWritten() { s.asWritten = true }

// formHeaders returns those that the target insists on and that a frame lacks.
func (s *T) formHeaders(f *Frame) (headers []Header) {
	for _, form := range s.Known.forms {
		if _, present := f.Lookup(form.Name); f.Command == form.command && !present && !s.asWritten {
			headers = append(headers, form.Header)
		}
	}
	return headers
}

func (f form) need() need {
	return need{when: f.command + " has no " + f.Name + " header", family: "no " + f.Name, laws: []string{f.law, "SUBSCRIBE-005"}, remove: func(st *scenario.Step) {
		if st.Sends(f.command) && st.Frame.Value(f.Name) == nil {
			addHeader(st, f.Name, f.Value)
		}
	}}
}

// probeForms is for a target that has delivered nothing. It returns the trials with the fewest added headers that work; nil if not even
// all of them do.
func (s *T) probeForms() (queue, topic *trial) {
	restart, died := casecontext.ServerOf(s.Context()).Restart, false
	delivers := func(with []form) bool {
		s.Known.forms, died = with, restart() || died
		s.Recycle()
		q, t := s.tryDestinations()
		if q.late+t.late > 0 {
			queue, topic = q, t
		}
		return q.late+t.late > 0
	}
	defer func() {
		// Only a form leads to the case that reports a death. A target that has died again is the runner's to judge.
		if died && len(s.Known.forms) == 0 && s.TrySession("probe-alive") != nil {
			s.Inconclusive("the target died twice while it was probed, and not of the same frames after a restart")
		}
	}()
	needed := forms
	if !delivers(needed) {
		s.Known.forms = nil
		return nil, nil
	}
	for _, f := range forms {
		if fewer := slices.DeleteFunc(slices.Clone(needed), func(o form) bool { return o == f }); delivers(fewer) {
			needed = fewer
		}
	}
	s.Known.forms, died = needed, restart() || died
	for _, f := range needed {
		s.Known.note("form", "nothing is delivered unless %s has the %s header, so other cases add it", f.command, f.Name)
	}
	s.probeReceipts(receiptCommands...)
	return queue, topic
}
