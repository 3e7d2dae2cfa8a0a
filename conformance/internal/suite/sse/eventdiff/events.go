// Package eventdiff says how the events that were received differ from those that were sent. Its headlines fit a server, a client
// and a proxy alike.
package eventdiff

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// An Event is what a reader of a stream dispatches. Callers leave empty the fields that they do not judge.
type Event struct{ Type, Data, ID string }

// Fields, as the subjects of symptoms.
const (
	Data = "data"
	Type = "event type"
	ID   = "id"
)

const replay = "replay"

func symptom(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

// Lost is the symptom of events that were sent and not received.
func Lost() conformance.Symptom { return symptom(conformance.SymptomMissing, "", "Loses events") }

// Held is the symptom of an event that is received only when more output follows it.
func Held() conformance.Symptom {
	return conformance.Symptom{Kind: conformance.SymptomDelayed, Consequence: conformance.Misbehaves, Headline: "Holds an event back until more data follows"}
}

// A Place is a stream on which a difference was seen. It is a part of what was seen, and no claim about what the fault needs.
type Place struct{ words string }

// The places.
var (
	OnResumedStream = Place{"on a resumed stream"}
	OnlyLive        = Place{"on a live stream, but not in a replay"}
	ForOneOfSeveral = Place{"for one of several subscribers"}
)

func (p Place) String() string { return p.words }

// At adds a place to the headline of a symptom.
func At(p Place, s conformance.Symptom) conformance.Symptom {
	s.Headline += " " + p.words
	return s
}

// Vague reports whether a headline needs a circumstance to identify a fault.
func Vague(s conformance.Symptom) bool {
	return s.Subject == "" || s.Headline == "Changes the "+s.Subject || s.Headline == "Truncates the "+s.Subject
}

// Compare classifies the difference between two sequences of events. It returns the zero Symptom if there is none.
func Compare(sent, got []Event) conformance.Symptom {
	lost, extra := without(sent, got), without(got, sent)
	switch {
	case slices.Equal(sent, got):
		return conformance.Symptom{}
	case lost == nil && extra == nil:
		return symptom(conformance.SymptomReordered, "", "Delivers events out of order")
	case extra == nil:
		return Lost()
	case len(sent) > 1 && len(got) > 1 && got[0] == sent[0] && got[1].Data == sent[0].Data+"\n"+sent[1].Data:
		return symptom(conformance.SymptomChanged, Data, "Repeats the data of earlier events in the next event")
	case len(sent) == len(got):
		i := 0
		for sent[i] == got[i] {
			i++
		}
		if sent[i].Data == got[i].Data || !slices.Contains(sent, got[i]) {
			return changed(sent[i], got[i])
		}
	}
	switch {
	case slices.Contains(sent, extra[0]):
		return symptom(conformance.SymptomDuplicate, "", "Delivers events more than once")
	case lost == nil && extra[0].Data == "":
		return symptom(conformance.SymptomUnexpected, "", "Delivers an extra event with empty data")
	case lost == nil:
		return symptom(conformance.SymptomUnexpected, "", "Delivers an event that was not sent")
	}
	switch before, after := texts(lost), texts(extra); {
	case strings.Join(before, "") != strings.Join(after, ""), len(before) == len(after):
		return changed(lost[0], extra[0])
	case len(after) > len(before):
		return symptom(conformance.SymptomChanged, "", "Splits one event into several")
	}
	return symptom(conformance.SymptomChanged, "", "Merges several events into one")
}

// Resumed is Compare for a stream that was asked for with Last-Event-ID. seen ends with the event that the id names, missed were
// sent before the request, and live after it. What could happen on any stream is explained by that defect, if a run finds it.
func Resumed(seen, missed, live, got []Event) conformance.Symptom {
	sent := slices.Concat(missed, live)
	lost, extra := without(sent, got), without(got, sent)
	old := slices.IndexFunc(seen, func(e Event) bool { return slices.Contains(extra, e) })
	s := Compare(sent, got)
	switch {
	case old >= 0 && old == len(seen)-1:
		return symptom(conformance.SymptomDuplicate, replay, "Replays the event that Last-Event-ID names")
	case old >= 0:
		return symptom(conformance.SymptomDuplicate, replay, "Replays events older than Last-Event-ID")
	case s.Kind == "" || s.Subject != "":
		return s
	case s.Kind != conformance.SymptomMissing:
		s = At(OnResumedStream, s).After(s)
	case len(without(lost, missed)) > 0:
		s = s.After(s)
		s.Headline = "Loses new events on a resumed stream"
	case len(lost) == len(missed):
		s = NotReplayed()
	case slices.Equal(lost, missed[:1]):
		s.Headline = "Leaves the first missed event out of the replay"
	case slices.Equal(lost, missed[len(missed)-1:]):
		s.Headline = "Leaves the newest missed event out of the replay"
	default:
		s.Headline = "Replays only some of the missed events"
	}
	s.Subject = replay
	return s
}

// OfResume reports whether a symptom is one of [Resumed] that blames the resume.
func OfResume(s conformance.Symptom) bool { return s.Subject == replay }

// NotReplayed is the symptom of a resumed stream that brings none of the missed events.
func NotReplayed() conformance.Symptom {
	return symptom(conformance.SymptomMissing, replay, "Does not replay the events after Last-Event-ID")
}

func changed(sent, got Event) conformance.Symptom {
	switch {
	case sent.Data != got.Data:
		return Value(Data, sent.Data, got.Data)
	case sent.Type == got.Type:
		return Value(ID, sent.ID, got.ID)
	case got.Type == "message":
		return Value(Type, sent.Type, "")
	case sent.Type == "message":
		return symptom(conformance.SymptomChanged, Type, "Gives an event without an event field a type other than message")
	}
	return Value(Type, sent.Type, got.Type)
}

// without returns the events of all that some does not account for, one for one; nil if there are none.
func without(all, some []Event) (rest []Event) {
	count := map[Event]int{}
	for _, e := range some {
		count[e]++
	}
	for _, e := range all {
		count[e]--
		if count[e] < 0 {
			rest = append(rest, e)
		}
	}
	return rest
}

// texts returns the data of each event without its line feeds. An event that has nothing else is left out, since its loss would look
// like a merge.
func texts(events []Event) (all []string) {
	for _, e := range events {
		if text := strings.ReplaceAll(e.Data, "\n", ""); text != "" {
			all = append(all, text)
		}
	}
	return all
}
