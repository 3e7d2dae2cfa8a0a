package driver

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// The symptoms of how a client reads what a broker sends.

var (
	DeliversTwice = Misbehaves(conformance.SymptomDuplicate, "", "Delivers a message twice")
	TrimsValues   = LosesData(conformance.SymptomTrimmed, "headers", "Trims whitespace from received header values")
	LeavesEscapes = always(LosesData(conformance.SymptomEscapedTwice, "received headers", "Does not decode escape sequences in received header values"))
	DecodesTwice  = LosesData(conformance.SymptomNotEscaped, "headers", "Decodes an escaped backslash in a received header as the start of another escape sequence")
	DecodesIn10   = LosesData(conformance.SymptomNotEscaped, "headers", "Decodes escape sequences in a STOMP 1.0 session, which has none")
	CutsAtNUL     = LosesData(conformance.SymptomCutAtNUL, monitor.Bodies, "Cuts a received body at the first NUL, whatever content-length says")
	TakesCRLF     = Because("CR LF before 1.2", Accepts("Accepts CR LF as a line end in a session before STOMP 1.2"))
	ConfirmsEarly = LosesData(conformance.SymptomUnexpected, "RECEIPT", "Reports a frame as confirmed before its RECEIPT has come")
)

// Misreadings say better than "Misreads …" what a wrong value means for these features.
var Misreadings = map[Feature]string{
	CasedName:      "Ignores the letter case of received header names",
	RepeatedHeader: "Does not use the first value of a repeated header",
	EmptyValue:     "Drops a received header whose value is empty",
	CrlfLines:      "Does not treat CR LF as the end of a header line in STOMP 1.2",
}

// wrongValues are the ways to misread a feature that can also lose a frame, as when a subscription's id is read wrongly.
var wrongValues = map[Feature][]Symptom{
	paddedHeader: {TrimsValues}, EscapedHeader: {LeavesEscapes, DecodesTwice}, BackslashIn10: {DecodesIn10}, BodyWithNUL: {CutsAtNUL},
}

func (f Feature) Cause() string { return Reading(FeatureNames[f]) }

func Reading(input string) string { return "reading " + input }

// Meets names the input of a case where no feature of the frames does. It completes "Loses …" and "Crashes on …".
func (c *T) Meets(input string) { c.Situation = input }

// Basics returns the faults that would explain a failure at what was written, most basic first; own is left out.
func (c *T) Basics(own string) []Symptom {
	list := slices.Clone(c.Suspects)
	add := func(cause string) {
		if cause != own && !slices.Contains(list, Symptom{Cause: cause}) {
			list = append(list, Symptom{Cause: cause})
		}
	}
	for _, f := range c.Fed.Frames {
		add(Reading("a plain " + f.Command))
	}
	for _, f := range slices.Sorted(slices.Values(c.Fed.session)) {
		if !slices.Contains(c.Fed.survived, f) {
			add(f.Cause())
			list = append(list, wrongValues[f]...)
		}
		if f.Cause() == own {
			break
		}
	}
	return list
}

// Unread is the symptom of a client that showed e instead of what the broker wrote.
func (c *T) Unread(e Event) Symptom {
	input, headline := c.Situation, ""
	if f, ok := c.Fed.suspect(); input == "" && ok {
		input, headline = FeatureNames[f], Misreadings[f]
	}
	input = cmp.Or(input, "a plain "+c.Fed.command())
	s := LosesData(conformance.SymptomMissing, "", "Loses "+input)
	switch {
	case e.Hangs:
		s = Symptom{Kind: conformance.SymptomCrash, Consequence: conformance.Crashes, Headline: "Hangs on " + input}
	case e.Kind == "lost":
		s = Symptom{Kind: conformance.SymptomCrash, Consequence: conformance.Crashes, Headline: "Crashes on " + input}
	case e.Kind == "closed" || e.Kind == "error":
		s = Symptom{Kind: conformance.SymptomRefused, Consequence: conformance.RefusesValid, Headline: "Fails on " + input}
	case e.Again && c.Situation == "":
		return DeliversTwice
	case e.Kind != "none":
		s = LosesData(conformance.SymptomChanged, "", cmp.Or(headline, "Misreads "+input))
	}
	if e.Over() {
		s.Exception = e.Reason
	}
	s.Cause = Reading(input)
	if c.Fed.webSocket {
		s.Headline = strings.ReplaceAll(s.Headline, "packet", "WebSocket message")
	}
	return s.After(c.Basics(s.Cause)...)
}

// Misread returns e for unread, to which an event of the expected kind is a wrong one and not a failure.
func Misread(e Event, kind string) Event {
	if e.Kind == kind {
		return Event{Kind: "message"}
	}
	return e
}

// Failure returns the event that stands for an order which ended with err, or else with an error of the library.
func Failure(err error) Event {
	if _, gone := errors.AsType[*Lost](err); gone {
		return Event{Kind: "lost", Hangs: Hangs(err)}
	}
	return Event{Kind: "closed"}
}

// ShownBody is the symptom of a client that showed e for a frame with that body.
func (c *T) ShownBody(want string, e Event) Symptom {
	s := monitor.CompareBody(Shown(want), e.Body)
	_, another := c.Fed.unshown[e.Body]
	switch {
	case s.Kind == "":
		return s
	case e.Again:
		return c.Unread(e)
	case another && !strings.HasPrefix(want, e.Body) && strings.TrimSpace(want) != strings.TrimSpace(e.Body):
		return c.Unread(Event{Kind: "none"})
	case monitor.LostFinalNULs(want, e.Body):
		return c.framed(monitor.Directed("received", s).After(CutsAtNUL))
	case s.Kind == conformance.SymptomCutAtNUL && !slices.Contains(c.Fed.Latest, RepeatedHeader):
		return CutsAtNUL
	case len(want) > LongestShown || c.misreadBy(Split, CasedName, RepeatedHeader, paddedLength):
		return c.Unread(Event{Kind: "message"})
	}
	return c.framed(withValues(monitor.Directed("received", s), want, e.Body))
}

// withValues gives an example to a difference that has no name of its own.
func withValues(s Symptom, want, got string) Symptom {
	if s.Kind == conformance.SymptomChanged {
		s.Example = suitedef.Example(want, got)
	}
	return s
}

// misreadBy reports whether the latest frames have one of these features, any of which is a better account of a wrong value than the
// way in which it is wrong.
func (c *T) misreadBy(features ...Feature) bool {
	return slices.ContainsFunc(features, func(f Feature) bool { return slices.Contains(c.Fed.Latest, f) })
}

// framed returns s as something that a fault in finding the frames of a stream would explain.
func (c *T) framed(s Symptom) Symptom {
	s = s.After(c.Suspects...)
	for _, f := range slices.Sorted(slices.Values(c.Fed.Latest)) {
		if f >= CrlfLines {
			s = s.After(Symptom{Cause: f.Cause()})
		}
	}
	return s
}

// ShownHeader is the symptom of a client that showed e for a frame with that header.
func (c *T) ShownHeader(name, want string, e Event) Symptom {
	f := &wire.Frame{}
	for _, name := range slices.Sorted(maps.Keys(e.Headers)) {
		f.With(name, e.Headers[name])
	}
	version := c.Subjects[len(c.Subjects)-1].Version
	s := monitor.CompareHeader(wire.Header{Name: name, Value: want}, f, version)
	_, named := e.Headers[name]
	_, stillEscaped := e.Headers[Spelled(name, version)]
	backslash := strings.Contains(name+want, `\`) && (!named || differsAtBackslash(want, e.Headers[name]))
	switch {
	case s.Kind == "":
		return s
	case s.Kind == conformance.SymptomTrimmed && named:
		s = TrimsValues
	case s.Kind == conformance.SymptomTrimmed:
		s = LosesData(s.Kind, s.Subject, "Trims whitespace from received header names").After(TrimsValues)
	case version == "1.0" && backslash && s.Kind != conformance.SymptomTruncated:
		s = DecodesIn10
	case named && (s.Kind == conformance.SymptomEscapedTwice || e.Headers[name] == Spelled(want, version)):
		s = LeavesEscapes.For(s.When)
	case s.Kind == conformance.SymptomEscapedTwice || !named && stillEscaped:
		s = LosesData(s.Kind, LeavesEscapes.Subject, "Does not decode escape sequences in received header names")
	case backslash && (named || s.Kind == conformance.SymptomNotEscaped):
		s = DecodesTwice
	case s.Kind == conformance.SymptomMissing || s.Kind == conformance.SymptomChanged && c.misreadBy(CrlfLines, MixedLines) || c.misreadBy(CasedName, RepeatedHeader):
		s = c.Unread(Event{Kind: "message"})
	default:
		s = withValues(monitor.Directed("received", s), want, e.Headers[name])
	}
	s.Evidence = conformance.Escape([]byte(Spelled(name, version) + ":"))
	return c.framed(s)
}

// differsAtBackslash reports whether the first byte in which two texts differ is a backslash, or the byte behind one.
func differsAtBackslash(want, got string) bool {
	i := 0
	for i < min(len(want), len(got)) && want[i] == got[i] {
		i++
	}
	return strings.Contains(want[max(0, i-1):min(i+1, len(want))], `\`)
}
