package client

import (
	"cmp"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// The symptoms of how a client reads what a broker sends.

var (
	deliversTwice = misbehaves(conformance.SymptomDuplicate, "", "Delivers a message twice")
	trimsValues   = losesData(conformance.SymptomTrimmed, "headers", "Trims whitespace from received header values")
	leavesEscapes = always(losesData(conformance.SymptomEscapedTwice, "received headers", "Does not decode escape sequences in received header values"))
	decodesTwice  = losesData(conformance.SymptomNotEscaped, "headers", "Decodes an escaped backslash in a received header as the start of another escape sequence")
	decodesIn10   = losesData(conformance.SymptomNotEscaped, "headers", "Decodes escape sequences in a STOMP 1.0 session, which has none")
	cutsAtNUL     = losesData(conformance.SymptomCutAtNUL, monitor.Bodies, "Cuts a received body at the first NUL, whatever content-length says")
	takesCRLF     = because("CR LF before 1.2", accepts("Accepts CR LF as a line end in STOMP 1.0 and 1.1"))
	confirmsEarly = losesData(conformance.SymptomUnexpected, "RECEIPT", "Reports a frame as confirmed before its RECEIPT has come")
)

// misreadings say better than "Misreads …" what a wrong value means for these features.
var misreadings = map[feature]string{
	casedName:      "Ignores the letter case of received header names",
	repeatedHeader: "Does not use the first value of a repeated header",
	emptyValue:     "Drops a received header whose value is empty",
	crlfLines:      "Does not treat CR LF as the end of a header line in STOMP 1.2",
}

// wrongValues are the ways to misread a feature that can also lose a frame, as when a subscription's id is read wrongly.
var wrongValues = map[feature][]symptom{
	paddedHeader: {trimsValues}, escapedHeader: {leavesEscapes, decodesTwice}, backslashIn10: {decodesIn10}, bodyWithNUL: {cutsAtNUL},
}

func (f feature) cause() string { return reading(featureNames[f]) }

func reading(input string) string { return "reading " + input }

// meets names the input of a case where no feature of the frames does. It completes "Loses …" and "Crashes on …".
func (c *clientT) meets(input string) { c.situation = input }

// basics returns the faults that would explain a failure at what was written, most basic first; own is left out.
func (c *clientT) basics(own string) []symptom {
	list := slices.Clone(c.suspects)
	add := func(cause string) {
		if cause != own && !slices.Contains(list, symptom{Cause: cause}) {
			list = append(list, symptom{Cause: cause})
		}
	}
	for _, f := range c.input.frames {
		add(reading("a plain " + f.Command))
	}
	for _, f := range slices.Sorted(slices.Values(c.input.session)) {
		if !slices.Contains(c.input.survived, f) {
			add(f.cause())
			list = append(list, wrongValues[f]...)
		}
		if f.cause() == own {
			break
		}
	}
	return list
}

// unread is the symptom of a client that showed e instead of what the broker wrote.
func (c *clientT) unread(e event) symptom {
	input, headline := c.situation, ""
	if f, ok := c.input.suspect(); input == "" && ok {
		input, headline = featureNames[f], misreadings[f]
	}
	input = cmp.Or(input, "a plain "+c.input.command())
	s := losesData(conformance.SymptomMissing, "", "Loses "+input)
	switch {
	case e.Hangs:
		s = symptom{Kind: conformance.SymptomCrash, Consequence: conformance.Crashes, Headline: "Hangs on " + input}
	case e.Kind == "lost":
		s = symptom{Kind: conformance.SymptomCrash, Consequence: conformance.Crashes, Headline: "Crashes on " + input}
	case e.Kind == "closed" || e.Kind == "error":
		s = symptom{Kind: conformance.SymptomRefused, Consequence: conformance.RefusesValid, Headline: "Fails on " + input}
	case e.Again && c.situation == "":
		return deliversTwice
	case e.Kind != "none":
		s = losesData(conformance.SymptomChanged, "", cmp.Or(headline, "Misreads "+input))
	}
	if e.Over() {
		s.Exception = e.Reason
	}
	if s.Cause = reading(input); c.input.webSocket {
		s.Headline = strings.ReplaceAll(s.Headline, "packet", "WebSocket message")
	}
	return s.After(c.basics(s.Cause)...)
}

// misread returns e for unread, to which an event of the expected kind is a wrong one and not a failure.
func misread(e event, kind string) event {
	if e.Kind == kind {
		return event{Kind: "message"}
	}
	return e
}

// failure returns the event that stands for an order which ended with err, or else with an error of the library.
func failure(err error) event {
	if _, gone := errors.AsType[*lost](err); gone {
		return event{Kind: "lost", Hangs: hangs(err)}
	}
	return event{Kind: "closed"}
}

// shownBody is the symptom of a client that showed e for a frame with that body.
func (c *clientT) shownBody(want string, e event) symptom {
	s := monitor.CompareBody(shown(want), e.Body)
	_, another := c.input.unshown[e.Body]
	switch {
	case s.Kind == "":
		return s
	case e.Again:
		return c.unread(e)
	case another && !strings.HasPrefix(want, e.Body) && strings.TrimSpace(want) != strings.TrimSpace(e.Body):
		return c.unread(event{Kind: "none"})
	case s.Kind == conformance.SymptomCutAtNUL && !slices.Contains(c.input.latest, repeatedHeader):
		return cutsAtNUL
	case len(want) > longestShown || c.misreadBy(split, casedName, repeatedHeader, paddedLength):
		return c.unread(event{Kind: "message"})
	}
	return c.framed(monitor.Directed("received", s))
}

// misreadBy reports whether the latest frames have one of these features, any of which is a better account of a wrong value than the
// way in which it is wrong.
func (c *clientT) misreadBy(features ...feature) bool {
	return slices.ContainsFunc(features, func(f feature) bool { return slices.Contains(c.input.latest, f) })
}

// framed returns s as something that a fault in finding the frames of a stream would explain.
func (c *clientT) framed(s symptom) symptom {
	s = s.After(c.suspects...)
	for _, f := range slices.Sorted(slices.Values(c.input.latest)) {
		if f >= crlfLines {
			s = s.After(symptom{Cause: f.cause()})
		}
	}
	return s
}

// shownHeader is the symptom of a client that showed e for a frame with that header.
func (c *clientT) shownHeader(name, want string, e event) symptom {
	f := &wire.Frame{}
	for _, name := range slices.Sorted(maps.Keys(e.Headers)) {
		f.With(name, e.Headers[name])
	}
	version := c.subjects[len(c.subjects)-1].Version
	s := monitor.CompareHeader(wire.Header{Name: name, Value: want}, f, version)
	_, named := e.Headers[name]
	_, stillEscaped := e.Headers[spelled(name, version)]
	backslash := strings.Contains(name+want, `\`)
	switch {
	case s.Kind == "":
		return s
	case s.Kind == conformance.SymptomTrimmed && named:
		s = trimsValues
	case s.Kind == conformance.SymptomTrimmed:
		s = losesData(s.Kind, s.Subject, "Trims whitespace from received header names").After(trimsValues)
	case version == "1.0" && backslash && s.Kind != conformance.SymptomTruncated:
		s = decodesIn10
	case named && (s.Kind == conformance.SymptomEscapedTwice || e.Headers[name] == spelled(want, version)):
		s = leavesEscapes.For(s.When)
	case s.Kind == conformance.SymptomEscapedTwice || !named && stillEscaped:
		s = losesData(s.Kind, leavesEscapes.Subject, "Does not decode escape sequences in received header names")
	case backslash && (named || s.Kind == conformance.SymptomNotEscaped):
		s = decodesTwice
	case s.Kind == conformance.SymptomMissing || s.Kind == conformance.SymptomChanged && c.misreadBy(crlfLines, mixedLines) || c.misreadBy(casedName, repeatedHeader):
		s = c.unread(event{Kind: "message"})
	default:
		s = monitor.Directed("received", s)
	}
	s.Evidence = conformance.Escape([]byte(spelled(name, version) + ":"))
	return c.framed(s)
}
