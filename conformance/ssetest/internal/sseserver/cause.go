package sseserver

import (
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/internal/variation"
)

// Before a case reports a failure, it runs simpler experiments as controls. It blames its own subject only if they pass.

// control runs a simpler experiment, and returns its first deviation if it has one. It closes the case's streams, which might
// be the cause.
func (h *history) control(run func(*history)) (trial conformance.CaseResult, found conformance.Finding, failed bool) {
	// A case that runs out of time loses its finding.
	late := time.Since(h.began) > h.Timing().Case/2
	if late && h.paused {
		h.OutOfTime("the server stood still, which left no time to find the cause of a deviation")
	}
	if late || h.isControl {
		return trial, found, false
	}
	for _, s := range h.subscribers {
		s.Close()
	}
	trial, paused := h.Control(func(outwaits bool) conformance.CaseResult {
		return h.T.T.Try(monitored(func(c *history) {
			c.isControl, c.Outwaits = true, outwaits
			run(c)
		}))
	})
	h.paused = h.paused || paused
	i := slices.IndexFunc(trial.Findings, func(f conformance.Finding) bool { return f.Verdict.Deviation() })
	if i < 0 {
		return trial, found, false
	}
	return trial, trial.Findings[i], true
}

// undelivered ends the case over events that did not arrive as they were published. If a control fails in the same way, its symptom
// is reported, and under its law.
func (h *history) undelivered(b conformance.Break) {
	if h.HTTP().Lossy && b.Symptom.Kind == conformance.SymptomMissing {
		h.Unsupported("an event that the case needs was skipped, which http.lossy allows")
	}
	h.requireComparableIDs()
	if kind := b.Symptom.Kind; !h.isControl && (h.resumes || kind == conformance.SymptomMissing || kind == conformance.SymptomStaysOpen) {
		h.suspectWorkers()
	}
	h.suspectAge()
	// A long session also hits faults that have cases of their own. It uses the same headlines, so that one baseline entry covers both.
	incidental := h.trace != nil && h.when == "" || h.sharedCheck
	b.Monitored = b.Monitored || incidental
	if earlier, ok := h.memory().symptoms.Load(b.Symptom.Key()); ok && incidental {
		b.Symptom = earlier.(conformance.Symptom)
		b.Symptom.Evidence = ""
		h.report(b)
	}
	count := max(120, h.last)
	controls := []func(*history){func(h *history) { oneSubscriber(h, count) }}
	if len(h.subscribers) > 1 && h.Capabilities().Absent[hasFanOut] == "" {
		controls = append(controls, twoSubscribers)
	}
	if b.Symptom.Headline == h.inItsWords(eventdiff.NotReplayed()).Headline && h.missed > 1 {
		controls = nil // a server that loses some events would still replay others
	}
	if size := h.largest; size > large && b.Law != lawData {
		controls = append(controls, func(h *history) { survives(h, "its size", "", h.padding("x", size)) })
	}
	if h.resumes && h.Capabilities().Absent[hasReplay] == "" {
		controls = append(controls, plainResume)
		if missed := h.missed; missed > h.few() {
			controls = append(controls, func(h *history) {
				h.when = manyMissed
				h.missAndResume(h.leave(), missed)
			})
		}
	}
	if h.simpler != nil {
		controls = append(controls, h.simpler)
	}
	var trial conformance.CaseResult
	var f conformance.Finding
	_, found := triage.Simplest(controls, func(run func(*history), _ bool) triage.Outcome {
		var failed bool
		trial, f, failed = h.control(run)
		if failed {
			return triage.If(f.Kind == b.Symptom.Kind)
		}
		outcome := triage.Of(trial)
		if outcome == triage.Undecided && !h.isControl && !h.sharedCheck {
			h.when = "" // it is not known that the failure needs it
		}
		return outcome
	})
	switch {
	case !found:
		b.Symptom = eventdiff.When(b.Symptom, h.when)
		b.Symptom.Example = h.example
		if h.sharedCheck && b.Symptom.Key() == droppedWhenFull.Key() {
			b.Symptom = b.Symptom.After(droppedWhenFull)
		}
	case f.Law != b.Law && f.Law != lawResume:
		h.Untested(b.Law)
		f.Monitored = b.Monitored
		h.Adopt(trial, f)
		h.Stop()
	default:
		f.Evidence = b.Symptom.Evidence
		b.Symptom = f.Symptom
	}
	if !h.isControl {
		h.memory().symptoms.LoadOrStore(b.Symptom.Key(), b.Symptom)
	}
	h.report(b)
}

func (h *history) report(b conformance.Break) {
	b.Symptom = h.noteDisorder(b.Symptom)
	if !b.Timed && !h.isControl && !h.generated && !variation.InSearch(h.Context()) {
		h.memory().races.Store(casecontext.CaseOf(h.Context()).ID, b.Symptom)
	}
	if h.attaches {
		h.attachScript(b.Symptom)
	}
	h.Stopped(b)
}

// seekRace follows the repeat of a case that has passed, although events were lost, repeated or out of order at first. That was no pause
// but a race, which more tries bring back.
func (h *history) seekRace(run func(*history)) {
	stored, seen := h.memory().races.Load(casecontext.CaseOf(h.Context()).ID)
	if !seen || h.Verdict() != conformance.Pass {
		return
	}
	first := stored.(conformance.Symptom)
	simplified := first.Kind == conformance.SymptomReordered && !h.resumes
	if simplified {
		run = func(c *history) { oneSubscriber(c, 200) }
	}
	for start := time.Now(); time.Since(start) < h.allowance()/2; {
		trial, f, failed := h.control(run)
		if failed && f.Kind == first.Kind && !f.Timed {
			// Only the first failure had controls, which have shown what belongs in its headline.
			if !simplified && f.Key() == first.Key() {
				f.Headline = first.Headline
			}
			f.Symptom, f.Monitored = h.noteDisorder(f.Symptom), true
			h.Adopt(trial, f)
		}
		if trial.Verdict != conformance.Pass {
			return
		}
	}
}

// adoptShared ends the case with what a trial has found by the way, under the headline that the run has for its kind.
func (h *history) adoptShared(trial conformance.CaseResult) {
	for _, f := range trial.Findings {
		if f.Verdict.Deviation() {
			known, _ := h.memory().symptoms.LoadOrStore(f.Key(), f.Symptom)
			f.Symptom, f.Monitored = known.(conformance.Symptom), true
			h.Adopt(trial, f)
		}
	}
	h.Stop()
}

// A simpleText has one feature.
type simpleText struct {
	before, after string
	in            func(text string) bool
	explains      func(simple, own conformance.Symptom) bool // nil: any failure does
}

// simpleTexts begin with the plainest.
var simpleTexts = []simpleText{
	{in: func(string) bool { return true }},
	{after: "\nsecond", in: containing("\n")},
	{after: "\nsecond", in: containing("\r"), explains: sameKind},
	{after: "\rsecond", in: containing("\r")},
	{after: "\r\nsecond", in: containing("\r\n")},
	{before: "  ", after: "  ", in: func(text string) bool { return strings.TrimSpace(text) != text }, explains: func(simple, own conformance.Symptom) bool {
		return own.Kind == conformance.SymptomTrimmed && simple.Headline == eventdiff.Value(eventdiff.Data, " x ", "x").Headline
	}},
	{before: "  ", in: func(text string) bool { return strings.HasPrefix(text, " ") }, explains: sameKind},
	{after: "\n\nthird", in: func(text string) bool { return strings.Contains(normalise(text)+"\n", "\n\n") }},
	{after: nonASCII, in: notASCII},
	{before: ":", after: punctuation, in: func(text string) bool { return strings.ContainsAny(text, `%\&+"`) }},
}

func sameKind(simple, own conformance.Symptom) bool { return simple.Kind == own.Kind }

func notASCII(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII })
}

func containing(part string) func(string) bool {
	return func(text string) bool { return strings.Contains(text, part) }
}

// textCause returns the symptom of the simplest text that has a feature of this one and is damaged too, or else own.
func (h *history) textCause(before, after string, own conformance.Symptom) conformance.Symptom {
	simpler := slices.DeleteFunc(slices.Clone(simpleTexts), func(t simpleText) bool { return !t.in(before + "x" + after) })
	if same := slices.IndexFunc(simpler, func(t simpleText) bool { return t.before == before && t.after == after }); same >= 0 {
		simpler = simpler[:same]
	}
	var simple conformance.Symptom
	_, found := triage.Simplest(simpler, func(t simpleText, _ bool) triage.Outcome {
		_, f, failed := h.control(func(h *history) { survives(h, "one feature", t.before, t.after) })
		simple = f.Symptom
		return triage.If(failed && (t.explains == nil || t.explains(simple, own)))
	})
	if found {
		simple.Evidence = own.Evidence
		return simple
	}
	if len(after) <= large || !notASCII(after) {
		return h.separatorCause(after, own)
	}
	if _, f, failed := h.control(func(h *history) { survives(h, "its size", "", h.padding("x", len(after))) }); failed {
		f.Evidence = own.Evidence
		return f.Symptom
	}
	if own.Kind == conformance.SymptomRecoded && own.Headline != falseLineEnd(eventdiff.Data).Headline && !h.isControl {
		return eventdiff.When(own, "when the text is long")
	}
	return own
}

// separatorCause is textCause for the separators in a text that has more than one feature.
func (h *history) separatorCause(text string, own conformance.Symptom) conformance.Symptom {
	i, falseEnd := strings.IndexAny(text, separators), falseLineEnd(eventdiff.Data)
	if i < 0 || own.Headline == falseEnd.Headline {
		return own
	}
	separator, _ := utf8.DecodeRuneInString(text[i:])
	if _, f, failed := h.control(func(h *history) { allSurvive(h, "one feature", around(string(separator))) }); failed && f.Headline == falseEnd.Headline {
		falseEnd.Evidence = own.Evidence
		return falseEnd
	}
	return own
}

// damage says what became of the text that was published as event n.
func (s *subscriber) damage(n int, before, after string) conformance.Symptom {
	e, token := s.events[n], s.h.token(n)
	want, got := normalise(before+token+after), e.Data()
	if symptom := s.corruption(n, want); symptom.Kind != "" {
		return symptom
	}
	if !s.h.known.bare {
		want, got = want[len(normalise(before)):], got[max(0, strings.Index(got, token)):]
	}
	lines := s.lines()
	for _, line := range strings.Split(want, "\n")[1:] {
		if line != "" && slices.Contains(lines, line) {
			return unsplit(after, line)
		}
	}
	symptom := eventdiff.Value(eventdiff.Data, want, got)
	if eventdiff.Vague(symptom) {
		symptom = eventdiff.When(symptom, whenText(before+"x"+after))
	}
	return monitor.At(s.changedLine(n, normalise(before+token+after)), symptom)
}

// changedLine returns the first data line of event n that is not the line of want at its place, or else the last, behind which
// the rest is missing. Inside a format of the application the places say nothing.
func (s *subscriber) changedLine(n int, want string) string {
	lines := slices.DeleteFunc(slices.Clone(s.events[n].Lines), func(line string) bool { return !strings.HasPrefix(line, "data") })
	got, sent := strings.Split(s.events[n].Data(), "\n"), strings.Split(want, "\n")
	if !s.h.known.bare || len(got) != len(lines) {
		return s.line(n)
	}
	i := 0
	for i < min(len(got)-1, len(sent)) && got[i] == sent[i] {
		i++
	}
	return lines[i]
}

// large is the size from which a text is suspected for it, in octets.
const large = 1000

// whenText names the most unusual feature of a text.
func whenText(text string) string {
	switch {
	case len(text) > large:
		return "when the data is large"
	case strings.ContainsAny(text, "\r\n"):
		return "when the data has several lines"
	case notASCII(text):
		return "when the data is not ASCII"
	case text != "x":
		return "when the data has spaces or punctuation"
	}
	return ""
}

// line returns the line that holds the token of event n.
func (s *subscriber) line(n int) string {
	lines := s.events[n].Lines
	return lines[max(0, slices.IndexFunc(lines, containing(s.h.token(n))))]
}
