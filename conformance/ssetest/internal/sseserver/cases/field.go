package cases

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/basic"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

func fieldCases() (cases []conformance.Case) {
	for _, f := range probe.PublishedFields {
		cases = append(cases, check.NewCase("data/line-ends-in-the-"+f.Placeholder, "a published "+f.Subject+" stays on its line", judge.LawForge, func(t *check.T) {
			staysOnItsLine(f, basic.TextsOf(t))
		}, feed.HasPublish, f.Option))
	}
	return cases
}

// arrivesPlain reports whether a plain value arrives in the field. A refusal is recorded under law.
func arrivesPlain(f probe.PublishedField, t *basic.Texts, law string) bool {
	plain := t.Unique("plain")
	s, n := t.Deliver(law, "", "", f.Placeholder, plain)
	return s != nil && s.ByNumber[n] != nil && slices.Contains(f.Values(s.ByNumber[n]), plain)
}

// staysOnItsLine lets a server refuse, escape or remove a line end or a separator, but not start a line at it.
func staysOnItsLine(f probe.PublishedField, t *basic.Texts) {
	if !arrivesPlain(f, t, judge.LawForge) {
		t.Unsupported("a plain {%s} does not arrive as the %s", f.Placeholder, f.Subject)
	}
	for _, c := range "\n\r" + judge.Separators {
		head, tail := t.Unique("head"), t.Unique("tail")
		value := head + string(c) + tail
		s, _ := t.Deliver(judge.LawForge, "", "", f.Placeholder, value)
		if s == nil {
			continue
		}
		// A copy of the value inside the data is the concern of other cases.
		i := slices.IndexFunc(s.Lines(), func(line string) bool {
			return strings.HasPrefix(line, tail) || strings.HasSuffix(line, tail) && !strings.Contains(line, head) && !strings.HasPrefix(line, "data:")
		})
		if i < 0 {
			continue
		}
		symptom := judge.FalseLineEnd(f.Subject)
		if c == '\n' || c == '\r' {
			symptom = judge.Loses(conformance.SymptomNotEscaped, f.Subject, "Lets a line end in the "+f.Subject+" start a new line of the stream")
		}
		t.Stopped(conformance.Break{
			Law: judge.LawForge, Reason: "a published " + f.Subject + " stays inside its field", Expected: fmt.Sprintf("%q refused, escaped or on one line", value),
			Seen: "the line " + strconv.Quote(s.Lines()[i]), Symptom: monitor.At(s.Lines()[i], symptom),
		})
	}
}
