package judge

import (
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// Symptoms of a server that stands still as a whole.
var (
	PublishUnanswered = Loses(conformance.SymptomMissing, "answer to publish", "Stops answering requests to publish")
	StopsDelivering   = Loses(conformance.SymptomMissing, "all events for good", "Stops sending events, and still accepts what is published")
	NewStreamsSilent  = Loses(conformance.SymptomMissing, "all events", "Sends no events to new streams")
)

// MisplacedID is the symptom of an id that does not stand for the events before it.
func MisplacedID() conformance.Symptom {
	s := Loses(conformance.SymptomUnexpected, "id", "Sends a greeting or keep-alive with an id that does not match the events sent so far")
	s.Effect = "an EventSource that is disconnected right after it resumes from that id, and loses or repeats events without notice"
	return s
}

// EvictedSymptom is that of a silent gap after an id that has left the replay buffer.
func EvictedSymptom(cursorName string) conformance.Symptom {
	return InItsWords(cursorName, Loses(conformance.SymptomMissing, "gap notice", "Skips events without notice when Last-Event-ID is older than its replay buffer"))
}

// RestartSymptom is that of a silent gap after an id from before a restart.
func RestartSymptom(cursorName string) conformance.Symptom {
	return InItsWords(cursorName, Loses(conformance.SymptomMissing, "restart notice", "Skips events without notice when Last-Event-ID is from before a restart"))
}

// Loses returns a symptom by which users lose data.
func Loses(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

// Misbehaves returns a symptom by which no data is lost.
func Misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

// unsplit is the symptom of a line of a text that stands in the stream without a field name.
func unsplit(text, line string) conformance.Symptom {
	end := "carriage return"
	if strings.Contains(text, "\n") {
		end = "line feed"
	}
	return monitor.At(line, Injects(", since a "+end+" in it starts no new data field"))
}

// Injects is the symptom of a server whose published text can be fields and events of its own.
func Injects(how string) conformance.Symptom {
	s := Loses(conformance.SymptomNotEscaped, eventdiff.Data, "Lets published text inject events"+how)
	s.Effect = "lines of a text are lost, and whoever can publish one can forge events with any event: and id:"
	return s
}

// InItsWords keeps a headline from blaming a header that was not sent.
func InItsWords(cursorName string, s conformance.Symptom) conformance.Symptom {
	s.Headline = strings.ReplaceAll(s.Headline, "Last-Event-ID", cursorName)
	return s
}

// Silence is the symptom of an open stream that gets no new event.
func Silence(s feed.Record) conformance.Symptom {
	if s.Query.After != "" {
		return InItsWords(s.CursorName, Loses(conformance.SymptomStaysOpen, "Last-Event-ID", "Sends no new events on a stream that is resumed with Last-Event-ID"))
	}
	symptom := Loses(conformance.SymptomStaysOpen, "", "Stops sending events and leaves the stream open")
	symptom.Cause = symptom.Headline // large events, a stall and a flood can each fill the same buffer
	return symptom
}

// NotResumed is the symptom of a resumed stream that has brought none of the missed events.
func NotResumed(s feed.Record) conformance.Symptom {
	switch {
	case s.Status >= 400:
		return InItsWords(s.CursorName, conformance.Symptom{
			Kind: conformance.SymptomRefused, Subject: "Last-Event-ID", Consequence: conformance.RefusesValid,
			Headline: "Refuses a request whose Last-Event-ID is an id that it issued", Evidence: s.Protocol + " " + strconv.Itoa(s.Status),
		})
	case len(s.Got) == 0 && !s.Ended:
		return Silence(s)
	}
	return InItsWords(s.CursorName, eventdiff.NotReplayed())
}

// Difference is the symptom of a stream that brought the events got where it owed want.
func Difference(s feed.Record, want, got []int) conformance.Symptom {
	events := monitor.Numbered
	symptom := eventdiff.Compare(events(want), events(got))
	if s.Query.After != "" {
		missed, _ := slices.BinarySearch(want, s.Published+1)
		symptom = InItsWords(s.CursorName, eventdiff.Resumed(events(feed.Expected(0, s.After)), events(want[:missed]), events(want[missed:]), events(got)))
	}
	for i, n := range got {
		if i >= len(want) || n != want[i] {
			return monitor.At(s.Line(n), symptom)
		}
	}
	return symptom
}

// LostAtSeam is the symptom of a resumed stream that lacks the events just after its replay.
var LostAtSeam = conformance.Symptom{
	Kind: conformance.SymptomMissing, Subject: "events during a replay", Consequence: conformance.LosesData,
	Headline: "Loses events between the replay and the live events",
}

// WithoutIDs is the symptom of a replay from which no client can resume.
var WithoutIDs = Misbehaves(conformance.SymptomMissing, "replayed id", "Replays events without their ids")

// Unshared is the finding that workers keep their events to themselves.
func Unshared(seen string) conformance.Break {
	s := Loses(conformance.SymptomMissing, "events of other workers", "Sends each event to only some of its streams: workers or replicas may not share their events")
	s.Effect = "a client gets only what is published through the process that serves it; processes need a common broker, such as Redis"
	return conformance.Break{Law: LawDelivery, Reason: "every stream gets every event, whichever process serves it", Expected: "the same events on all streams", Seen: seen, Symptom: s}
}
