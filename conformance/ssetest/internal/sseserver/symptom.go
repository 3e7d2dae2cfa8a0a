package sseserver

import (
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
)

// Symptoms that several checks may find.

func loses(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

// unsplit is the symptom of a line of a text that stands in the stream without a field name.
func unsplit(text, line string) conformance.Symptom {
	end := "carriage return"
	if strings.Contains(text, "\n") {
		end = "line feed"
	}
	return monitor.At(line, injects(", since a "+end+" in it starts no new data field"))
}

// injects is the symptom of a server whose published text can be fields and events of its own.
func injects(how string) conformance.Symptom {
	s := loses(conformance.SymptomNotEscaped, eventdiff.Data, "Lets published text inject events"+how)
	s.Effect = "lines of a text are lost, and whoever can publish one can forge events with any event: and id:"
	return s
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
	symptom := loses(conformance.SymptomStaysOpen, "", "Stops sending events and leaves the stream open")
	symptom.Cause = symptom.Headline // large events, a stall and a flood can each fill the same buffer
	return symptom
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
	events := monitor.Numbered
	symptom := eventdiff.Compare(events(want), events(got))
	if s.request.After != "" {
		missed, _ := slices.BinarySearch(want, s.published+1)
		symptom = s.h.inItsWords(eventdiff.Resumed(events(expected(0, s.after)), events(want[:missed]), events(want[missed:]), events(got)))
	}
	for i, n := range got {
		if i >= len(want) || n != want[i] {
			return monitor.At(s.line(n), symptom)
		}
	}
	return symptom
}
