package sseserver

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A publishedField is a field other than data that a request to publish may set.
type publishedField struct {
	placeholder, option, subject string
	values                       func(*wire.Event) []string
}

var publishedFields = []publishedField{
	{"type", "publish-type", eventdiff.Type, func(e *wire.Event) []string { return e.EventLines }},
	{"id", "publish-id", eventdiff.ID, func(e *wire.Event) []string { return e.IDLines }},
}

func fieldCases() (cases []conformance.Case) {
	for _, f := range publishedFields {
		cases = append(cases, newCase("data/line-ends-in-the-"+f.placeholder, "a published "+f.subject+" stays on its line", lawForge, f.staysOnItsLine, hasPublish, f.option))
	}
	return cases
}

// arrivesPlain reports whether a plain value arrives in the field. A refusal is recorded under law.
func (f publishedField) arrivesPlain(h *history, law string) bool {
	plain := h.Unique("plain")
	s, n := h.deliver(law, "", "", f.placeholder, plain)
	return s != nil && s.events[n] != nil && slices.Contains(f.values(s.events[n]), plain)
}

// staysOnItsLine lets a server refuse, escape or remove a line end or a separator, but not start a line at it.
func (f publishedField) staysOnItsLine(h *history) {
	if !f.arrivesPlain(h, lawForge) {
		h.Unsupported("a plain {%s} does not arrive as the %s", f.placeholder, f.subject)
	}
	for _, c := range "\n\r" + separators {
		head, tail := h.Unique("head"), h.Unique("tail")
		value := head + string(c) + tail
		s, _ := h.deliver(lawForge, "", "", f.placeholder, value)
		if s == nil {
			continue
		}
		// A copy of the value inside the data is the concern of other cases.
		i := slices.IndexFunc(s.lines(), func(line string) bool {
			return strings.HasPrefix(line, tail) || strings.HasSuffix(line, tail) && !strings.Contains(line, head) && !strings.HasPrefix(line, "data:")
		})
		if i < 0 {
			continue
		}
		symptom := falseLineEnd(f.subject)
		if c == '\n' || c == '\r' {
			symptom = loses(conformance.SymptomNotEscaped, f.subject, "Lets a line end in the "+f.subject+" start a new line of the stream")
		}
		h.Stopped(conformance.Break{
			Law: lawForge, Reason: "a published " + f.subject + " stays inside its field", Expected: fmt.Sprintf("%q refused, escaped or on one line", value),
			Seen: "the line " + strconv.Quote(s.lines()[i]), Symptom: monitor.At(s.lines()[i], symptom),
		})
	}
}
