package sseserver

import (
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/eventdiff"
)

// Symptoms that several checks may find.

func loses(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

// at marks the offending line.
func at(line string, s conformance.Symptom) conformance.Symptom {
	s.Evidence = conformance.Escape([]byte(line[:min(len(line), 80)]))
	return s
}

func notUTF8(line string) conformance.Symptom {
	return at(line, loses(conformance.SymptomRecoded, "stream", "Sends text that is not UTF-8"))
}

// unsplit is the symptom of a line of a text that stands in the stream without a field name.
func unsplit(text, line string) conformance.Symptom {
	end := "carriage return"
	if strings.Contains(text, "\n") {
		end = "line feed"
	}
	return at(line, loses(conformance.SymptomNotEscaped, eventdiff.Data, "Does not start a new data field after a "+end+" in the data"))
}

// ignoredLine is the symptom of a line that is no usable field.
func ignoredLine(line string) conformance.Symptom {
	name, _, _ := strings.Cut(line, ":")
	s := misbehaves(conformance.SymptomMalformed, "field", "Sends a line that is neither a known field nor a comment")
	switch known := strings.ToLower(strings.TrimSpace(name)); {
	case name == "retry":
		s.Subject, s.Headline = name, "Sends a retry field whose value is not only digits"
	case name == "id":
		s.Subject, s.Headline = name, "Sends an id field that contains a NUL"
	case slices.Contains([]string{"data", "event", "id", "retry"}, known):
		s.Subject, s.Headline = known, "Writes the field name "+known+" with other letter case or with spaces, so that clients ignore it"
	}
	return at(line, s)
}

func noBlankLine() conformance.Symptom {
	return loses(conformance.SymptomMissing, "blank line", "Does not end an event with a blank line, so that clients drop it")
}

// cursorName is what carries the id of a resumed stream: the header, or the profile's query parameter.
func (h *history) cursorName() string {
	before, _, byQuery := strings.Cut(h.HTTP().Resume, "{id}")
	if !byQuery {
		return "Last-Event-ID"
	}
	name, _, _ := strings.Cut(before[strings.LastIndexAny(before, "?&")+1:], "=")
	return "?" + name + "="
}

// inItsWords keeps a headline from blaming a header that was not sent.
func (h *history) inItsWords(s conformance.Symptom) conformance.Symptom {
	s.Headline = strings.ReplaceAll(s.Headline, "Last-Event-ID", h.cursorName())
	return s
}

// silence is the symptom of an open stream that gets no new event.
func (s *subscriber) silence() conformance.Symptom {
	if s.request.After != "" {
		return s.h.inItsWords(loses(conformance.SymptomStaysOpen, "Last-Event-ID", "Sends no new events on a stream that is resumed with Last-Event-ID"))
	}
	return loses(conformance.SymptomStaysOpen, "", "Stops sending events and leaves the stream open")
}

// notResumed is the symptom of a resumed stream that has brought none of the missed events.
func (s *subscriber) notResumed() conformance.Symptom {
	switch {
	case s.Resp.Status >= 400:
		return s.h.inItsWords(conformance.Symptom{
			Kind: conformance.SymptomRefused, Subject: "Last-Event-ID", Consequence: conformance.RefusesValid,
			Headline: "Refuses a request whose Last-Event-ID is an id that it issued", Evidence: s.h.Protocol() + " " + strconv.Itoa(s.Resp.Status),
		})
	case len(s.got) == 0 && !s.ended():
		return s.silence()
	}
	return s.h.inItsWords(eventdiff.NotReplayed())
}

// difference is the symptom of a stream that brought the events got where it owed want.
func (s *subscriber) difference(want, got []int) conformance.Symptom {
	events := func(numbers []int) (all []eventdiff.Event) {
		for _, n := range numbers {
			all = append(all, eventdiff.Event{Data: strconv.Itoa(n)})
		}
		return all
	}
	symptom := eventdiff.Compare(events(want), events(got))
	if s.request.After != "" {
		missed, _ := slices.BinarySearch(want, s.published+1)
		symptom = s.h.inItsWords(eventdiff.Resumed(events(expected(0, s.after)), events(want[:missed]), events(want[missed:]), events(got)))
	}
	for i, n := range got {
		if i >= len(want) || n != want[i] {
			return at(s.line(n), symptom)
		}
	}
	return symptom
}
