package sseserver

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
	"github.com/assay/assay/conformance/internal/variation"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

// monitored makes a case or a control whose streams the monitor judges at its end.
func monitored(run func(*history)) func(context.Context, *conformance.T) {
	begin := func(t *conformance.T) *history {
		h := newHistory(wire.NewT(t))
		if !variation.Active(t.Context()) { // a program knows nothing of the choices
			h.OfferProgram(h.program)
			t.Cleanup(func() {
				if !t.Verdict().Deviation() {
					t.Explain(nil) // the result would keep every event of the case until the run ends
				}
			})
		}
		return h
	}
	return monitor.With(begin, (*history).reportMonitored)(run)
}

// reportMonitored adds what the monitor has found and the case has not, under the headline that a case about it would give.
func (h *history) reportMonitored() {
	// A stream that has lost or mixed up events does not show which text belongs to which.
	failed := h.Verdict() == conformance.Fail
	var undelivered *conformance.Break
	for _, f := range h.policy.Select(h.T.T, h.monitor.Findings()) {
		h.Step()
		text := h.around[f.Publication][0] + "x" + h.around[f.Publication][1]
		switch {
		case f.Law == lawLines && h.generated && h.Found(lawData):
			// The stray line is the rest of the damaged text. One with another cause shows with the next text that arrives whole.
		case f.Law == lawResume && (h.idsMislead() || h.witness != nil):
			// A witness knows whether the feed has a replay at all, and the monitor does not.
		case f.Law != lawDelivery && f.Law != lawData:
			// Nothing here makes a server break off, so the end of its connection is the end of its response.
			h.Broken(f.Break)
		case failed || undelivered != nil:
		case f.Law == lawData && h.isEmpty(f.Publication):
			h.Loose(f.Break) // many libraries take an empty text for no data, as they take a final line feed for no line
		case f.Law == lawDelivery:
			undelivered, h.when = &f.Break, whenText(text)
		case f.Symptom.Kind == conformance.SymptomMissing && f.Symptom.Subject == "":
			f.Symptom = h.named(f)
			undelivered, h.when = &f.Break, ""
		default:
			h.reportChange(f)
		}
	}
	if undelivered != nil {
		h.undelivered(*undelivered) // which ends the case
	}
}

func (h *history) isEmpty(n int) bool {
	text, unmarked := h.alone[n]
	return unmarked && text == ""
}

// named returns the symptom of a finding with the kind of value that it concerns, unless the path is to blame.
func (h *history) named(f monitor.Finding) conformance.Symptom {
	kind, ok := crossed.KindOf(h.alone[f.Publication] + h.around[f.Publication][0])
	if !ok || monitor.OnOnePath(f.Symptom) {
		return f.Symptom
	}
	return kind.Name(f.Symptom)
}

func (h *history) reportChange(f monitor.Finding) {
	n, b := f.Publication, f.Break
	i := slices.IndexFunc(h.subscribers, func(s *subscriber) bool { return s.Monitor == f.Stream })
	before, after := h.around[n][0], h.around[n][1]
	b.Symptom, h.changed = h.named(f), n
	if !monitor.OnOnePath(f.Symptom) && f.Symptom.Subject == eventdiff.Data && i >= 0 && h.subscribers[i].events[n] != nil {
		b.Symptom = h.textCause(before, after, h.subscribers[i].damage(n, before, after))
	}
	if f.Loose {
		h.Loose(b)
	} else {
		h.Broken(b)
	}
}
