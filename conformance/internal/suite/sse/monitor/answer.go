package monitor

import (
	"cmp"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/llmmodel"
)

// An answerReading follows a stream that carries the answer of a language model.
type answerReading struct {
	*llmmodel.Reader
	format llmmodel.Format
	judged int                       // faults
	size   int                       // of the events, which the reader may keep
	named  map[string]llmmodel.Level // the defects that were reported
}

// readAnswer starts to follow the answer, if the request asks for one.
func (s *Stream) readAnswer() {
	if f, found := llmmodel.FormatAt(s.Path); found && s.Method == http.MethodPost {
		s.answer = &answerReading{Reader: llmmodel.NewReader(f), format: f, named: map[string]llmmodel.Level{}}
	}
}

// Answer returns the reader of the stream's answer; nil if it has none, or is no longer judged.
func (s *Stream) Answer() *llmmodel.Reader {
	if s.answer == nil {
		return nil
	}
	return s.answer.Reader
}

func (s *Stream) judgeAnswerEvent() {
	e := s.parser.Event()
	s.answer.size += len(e.Data)
	if s.m.endless() && s.answer.size > MaxAnswer {
		s.answer = nil
		return
	}
	s.answer.Read(llmmodel.Event{Type: e.Type, Data: e.Data})
	s.reportAnswerFaults(false)
}

// MaxAnswer bounds the events of one answer that a monitor of endless traffic judges, in bytes.
const MaxAnswer = 32 << 20

func (s *Stream) judgeAnswerEnd() {
	// What an unfinished event would have said is lost for another reason.
	if data, _, partial := s.parser.Block(); len(data)+len(partial) == 0 {
		s.answer.End()
		s.reportAnswerFaults(s.ending == traffic.Closed)
	}
}

// reportAnswerFaults waits until the format is recognised, since any application may have a path that ends in /responses.
func (s *Stream) reportAnswerFaults(loose bool) {
	a := s.answer
	if !a.Recognised() {
		return
	}
	s.m.checked[LawReadable]++
	s.m.checked[LawDocumented]++
	faults := a.Faults()
	for _, f := range Distinct(Causes(faults, a.judged)) {
		var data, shown string
		if s.ending == traffic.Open && f.At == a.Events()-1 {
			data = s.parser.Event().Data
			shown = s.m.show([]byte("data: "+data)) + "\n"
		}
		if s.m.cfg.Redact {
			data = ""
		}
		b := AnswerBreak(a.format, f, data)
		name := faultName(f)
		if f.Level == llmmodel.Remark || a.named[name] >= f.Level {
			continue
		}
		a.named[name] = f.Level
		s.serverBroke(b, loose, shown)
	}
	a.judged = len(faults)
}

// Causes returns the faults from some number on, without those that may only follow from an earlier one: after a fault that derails the
// reader, those about the order and the sum of events.
func Causes(faults []llmmodel.Fault, from int) (causes []llmmodel.Fault) {
	derailed := false
	for i, f := range faults {
		asIfBreaking := f
		asIfBreaking.Level = llmmodel.Breaks
		if i >= from && (!derailed || !asIfBreaking.Derails()) {
			causes = append(causes, f)
		}
		derailed = derailed || f.Derails() || f.Kind == llmmodel.LoneSurrogate
	}
	return causes
}

// Distinct returns one fault for each defect, the worst first. A field that is missing in several types of event is one defect.
func Distinct(faults []llmmodel.Fault) (distinct []llmmodel.Fault) {
	faults = slices.Clone(faults)
	slices.SortStableFunc(faults, func(a, b llmmodel.Fault) int { return cmp.Compare(b.Level, a.Level) })
	seen := map[string]bool{}
	for _, f := range faults {
		if name := faultName(f); !seen[name] {
			seen[name], distinct = true, append(distinct, f)
		}
	}
	return distinct
}

// faultName is the same for faults that are one finding. Each omitted field is a finding of its own, also where a report lists several
// under one headline, so that a baseline which excuses one does not excuse the next.
func faultName(f llmmodel.Fault) string {
	if f.Kind == llmmodel.Omitted {
		return "omitted " + f.Field
	}
	s := AnswerSymptom(f)
	return cmp.Or(s.Cause, s.Base())
}

// openingObjects are the prefixes of the fields that describe the whole answer, by the event that opens it. A server builds that object
// in one place, so all that it lacks is one defect.
var openingObjects = map[string]string{"response.created": "response.", "message_start": "message."}

// AnswerBreak returns a fault as a finding about a server. data is that of the event that shows it; empty if it is not to be shown.
func AnswerBreak(format llmmodel.Format, f llmmodel.Fault, data string) conformance.Break {
	b := conformance.Break{
		Law: LawReadable, Reason: "the official SDKs can assemble the answer", Symptom: AnswerSymptom(f),
		Expected: format.String() + " as the SDKs read them; with this, one raises an error or assembles another answer",
	}
	if f.Level == llmmodel.Breaks {
		b.Symptom.Effect = effect(format, f)
	} else {
		b.Law, b.Reason, b.Expected = LawDocumented, "an answer keeps to the documentation of its format", format.String()+" as documented"
	}
	switch values := f.Values(data); {
	case f.Kind == llmmodel.MissingEvent, f.Kind == llmmodel.Omitted:
		b.Seen = fmt.Sprintf("no %s by event %d", f.Name(), f.At+1)
	case f.Kind == llmmodel.Unnamed:
		b.Seen = fmt.Sprintf("event %d has no event field", f.At+1)
	case values != nil:
		b.Seen = fmt.Sprintf("%s is %s in event %d", f.Field, clip(strings.Join(values, ", ")), f.At+1)
	default:
		b.Seen = fmt.Sprintf("%s in event %d", cmp.Or(f.Name(), "the data"), f.At+1)
	}
	// All chunks begin alike, so the evidence is the whole line.
	if line, _, _ := strings.Cut(data, "\n"); line != "" {
		b.Symptom.Evidence = conformance.Escape([]byte("data: " + line[:min(len(line), maxShown-len("data: "))]))
	}
	return b
}

// AnswerSymptom names a fault by its field. It quotes nothing of the stream but the spelling of a known key.
func AnswerSymptom(f llmmodel.Fault) conformance.Symptom {
	s := conformance.Symptom{Kind: conformance.SymptomMalformed, Subject: cmp.Or(f.Name(), "answer"), Consequence: conformance.LosesData}
	if f.Level != llmmodel.Breaks {
		s.Consequence = conformance.Misbehaves
	}
	in := "in "
	switch f.Kind {
	case llmmodel.NotJSON:
		s.Headline = "Sends an event whose data is not a JSON object"
		if f.Field != "" {
			s.Headline = "Sends pieces of " + f.Field + " that do not add up to JSON"
		}
		return s
	case llmmodel.Unnamed:
		s.Kind, s.Headline = conformance.SymptomMissing, "Omits the event field, which names the type of an event"
	case llmmodel.Misnamed:
		s.Headline = "Sends an event field that differs from the type in the data"
	case llmmodel.UnknownEvent:
		s.Kind, s.Headline = conformance.SymptomUnexpected, "Sends a type of event that OpenAI's JavaScript SDK refuses"
	case llmmodel.MissingEvent:
		s.Kind, s.Headline = conformance.SymptomMissing, "Omits the event "+f.Event
		return s
	case llmmodel.RepeatedEvent:
		s.Kind, s.Headline = conformance.SymptomDuplicate, "Sends "+f.Event+" twice"
		return s
	case llmmodel.LateEvent:
		s.Kind, s.Headline = conformance.SymptomReordered, "Sends "+cmp.Or(f.Event, "a chunk")+" too late, after "+f.Detail
		s.Cause = "events after " + f.Detail
		return s
	case llmmodel.Omitted:
		s.Kind, s.Headline, in = conformance.SymptomMissing, "Omits "+f.Field, "from "
		if prefix := openingObjects[f.Event]; prefix != "" && strings.HasPrefix(f.Field, prefix) {
			s.Headline = "Omits fields from " + f.Event
			return s.For("(" + strings.TrimPrefix(f.Field, prefix) + ")")
		}
		if f.Event == "error" {
			s.Headline = "Sends an error event whose data has no error member"
			return s
		}
	case llmmodel.Miscased:
		s.Kind, s.Cause, s.Headline = conformance.SymptomRecoded, "letter case of keys", "Writes "+strconv.Quote(f.Detail)+" for "+f.Field+", in other letter case"
		return s
	case llmmodel.WrongType:
		s.Headline = "Sends " + f.Field + " that is not " + f.Detail
	case llmmodel.WrongValue:
		s.Kind, s.Headline = conformance.SymptomChanged, "Sends "+f.Field+" with a value that the format does not have"
		if f.Detail != "" {
			s.Headline = "Sends " + f.Field + " with a value other than " + f.Detail
		}
	case llmmodel.WrongIndex:
		s.Kind, s.Headline = conformance.SymptomChanged, "Does not count "+f.Field+" from 0 without gaps"
	case llmmodel.Shared:
		s.Kind, s.Headline = conformance.SymptomDuplicate, "Gives two tool calls or items the same "+f.Field
	case llmmodel.Repeated:
		s.Kind, s.Headline = conformance.SymptomDuplicate, "Repeats "+f.Field+" in later chunks, which OpenAI's Python SDK joins into one value"
	case llmmodel.Erased:
		s.Kind, s.Headline = conformance.SymptomMissing, "Erases "+f.Field+" by a later event that has null or nothing there"
		return s
	case llmmodel.Inconsistent:
		s.Kind, s.Headline = conformance.SymptomChanged, "Sends "+f.Field+" that contradicts earlier events"
		if f.Detail != "" {
			s.Headline = "Sends " + f.Field + " whose " + f.Detail + " differs from what was streamed"
		}
	case llmmodel.Unopened:
		s.Kind, s.Cause, s.Headline = conformance.SymptomUnexpected, "unopened text", "Closes a text part that it never opened"
		return s
	case llmmodel.LoneSurrogate:
		s.Kind, s.Cause, s.Headline = conformance.SymptomRecoded, "lone surrogates", "Parts a character such as an emoji into two surrogates, in "+f.Field
		return s
	case llmmodel.NotIncreasing:
		s.Kind, s.Headline = conformance.SymptomChanged, "Does not increase "+f.Field+" with each event"
		return s
	}
	if f.Event != "" {
		s = s.For(in + f.Event)
	}
	return s
}
