package driver

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// The symptoms of what a client sends.

var (
	escapesIn10   = LosesData(conformance.SymptomEscapedTwice, "headers", "Sends escaped headers in a STOMP 1.0 session")
	dropsBody     = LosesData(conformance.SymptomMissing, monitor.Bodies, "Leaves the body out of SEND")
	dropsHeaders  = LosesData(conformance.SymptomMissing, monitor.UserHeaders, "Leaves the user's headers out of SEND")
	cutsSentAtNUL = LosesData(conformance.SymptomCutAtNUL, monitor.Bodies, "Cuts sent bodies at the first NUL")
	Reorders      = Misbehaves(conformance.SymptomReordered, "", "Sends frames in another order than the user gave them")
)

// narrowed returns s for the kind of order that the case gives.
func (c *T) narrowed(s Symptom) Symptom {
	s = s.For(c.Condition).After(c.Suspects...)
	s.Conditional = c.Condition != ""
	return s
}

func SendsTwice(command string) Symptom {
	return Misbehaves(conformance.SymptomDuplicate, command, "Sends "+command+" twice")
}

func sendsNo(command string) Symptom {
	return LosesData(conformance.SymptomMissing, command, "Does not send "+command)
}

// Inspect looks in a frame of the client for what would explain a later failure of the case.
func (c *T) Inspect(f *wire.Frame) {
	if slices.ContainsFunc(c.Taken, func(earlier *wire.Frame) bool { return bytes.Equal(earlier.Raw, f.Raw) }) {
		c.Suspect(SendsTwice(f.Command))
	}
	c.Taken = append(c.Taken, f)
	for _, fault := range f.Faults {
		if fault.Law == "STOMP-BODY-008" {
			c.Suspect(monitor.Miscount(f.Get("content-length"), string(f.Body)))
		}
	}
}

func (c *T) Suspect(s Symptom) {
	s = (Symptom{Headline: s.Base(), Cause: s.Cause})
	if !slices.Contains(c.Suspects, s) {
		c.Suspects = append(c.Suspects, s)
	}
}

// Unsent is the symptom of a frame that did not come, or not to its end.
func (c *T) Unsent(p *check.Conn, command string) Symptom {
	if !p.Reader.Partial() {
		s := sendsNo(command)
		if command == "a frame" {
			s = sendsNo("every frame of a transaction").After(sendsNo("BEGIN"), sendsNo("SEND"), sendsNo("COMMIT"))
		}
		return c.narrowed(s)
	}
	s := monitor.EndsNoFrame
	if bytes.Contains(p.Reader.Buf, []byte("\ncontent-length:")) && bytes.HasSuffix(bytes.TrimRight(p.Reader.Buf, "\r\n"), []byte{0}) {
		s = monitor.LengthTooLarge
		s.Evidence = "content-length:"
		if command == "SEND" && bytes.HasSuffix(p.Reader.Buf, []byte("\n\n\x00")) {
			s = dropsBody.After(s)
		}
	}
	return c.narrowed(s)
}

// Undone is the symptom of an order that ended with err, or else with an error of the library.
func (o *Order) Undone(err error) Symptom {
	c, command := o.Client, strings.ToUpper(o.Text)
	s := Symptom{Kind: conformance.SymptomRefused, Subject: command, Consequence: conformance.RefusesValid, Headline: "Refuses to send a valid " + command}
	if e := Failure(err); e.Hangs {
		s.Kind, s.Consequence, s.Headline = conformance.SymptomCrash, conformance.Crashes, "Hangs while sending "+command
	} else if e.Kind == "lost" {
		s.Kind, s.Consequence, s.Headline = conformance.SymptomCrash, conformance.Crashes, "Crashes while sending "+command
	}
	if c.Situation != "" {
		return c.Unread(Failure(err)).After(s)
	}
	return c.narrowed(s).After(c.Basics("")...)
}

// SentBody is the symptom of a frame that should have had that body.
func (c *T) SentBody(f *wire.Frame, want string) Symptom {
	s := monitor.CompareBody(want, string(f.Body))
	switch {
	case s.Kind == conformance.SymptomCutAtNUL && !HeaderNamed(f, "content-length"):
		return monitor.UncountedSend
	case monitor.LostFinalNULs(want, string(f.Body)):
		return monitor.Directed("sent", s).After(cutsSentAtNUL).After(c.Suspects...)
	case s.Kind == conformance.SymptomCutAtNUL:
		return cutsSentAtNUL
	case len(f.Body) == 0:
		return c.narrowed(dropsBody)
	}
	return withValues(monitor.Directed("sent", s), want, string(f.Body)).After(c.Suspects...)
}

// SentBodies is the symptom of a run of SEND frames that is not the user's.
func (c *T) SentBodies(want, got []string) Symptom {
	for i, body := range got {
		if slices.Contains(got[:i], body) {
			return SendsTwice("SEND")
		}
		if !slices.Contains(want, body) {
			return c.SentBody(&wire.Frame{Body: []byte(body)}, want[min(i, len(want)-1)]).After(monitor.LengthTooLarge, monitor.LengthTooSmall)
		}
	}
	if len(got) < len(want) {
		return c.narrowed(sendsNo("SEND")).After(monitor.LengthTooLarge)
	}
	return Reorders
}

// SentHeader is the symptom of a frame that does not have a header as the version writes it.
func (c *T) SentHeader(f *wire.Frame, name, want string) Symptom {
	version := c.Subjects[len(c.Subjects)-1].Version
	s := monitor.CompareHeader(wire.Header{Name: name, Value: want}, f, version)
	written, named := HeaderAsWritten(f, name, version)
	defined := slices.Contains(monitor.DefinedHeaders, name)
	raw := s.Kind == conformance.SymptomNotEscaped || named && (s.Kind == "" || strings.Contains(written, ":") || version == "1.2" && strings.Contains(written, "\r"))
	switch {
	case version == "1.0" && strings.Count(written, `\`) > strings.Count(want, `\`):
		s = escapesIn10
	case version != "1.0" && raw && defined:
		s = monitor.RawDefined.For("(" + name + ")")
	case version != "1.0" && raw && Spelled(name, version) != name:
		s = monitor.RawNames
	case version != "1.0" && raw:
		s = monitor.RawValues.For(cmp.Or(s.When, rawCharacter(written)))
	case s.Kind == conformance.SymptomEscapedTwice:
		s = LosesData(s.Kind, s.Subject, "Escapes sent headers twice")
	case s.Kind == conformance.SymptomMissing && defined:
		s = monitor.Omits(f.Command, name)
		if name == "content-type" || name == "receipt" {
			s = s.After(dropsHeaders)
		}
	case s.Kind == conformance.SymptomMissing:
		s = c.narrowed(dropsHeaders).After(monitor.RawNames)
	case defined && (s.Kind == conformance.SymptomChanged && strings.TrimSpace(f.Get(name)) != want || s.Kind == conformance.SymptomTruncated):
		s = monitor.Miswrites(f.Command, name)
	case s.Kind == "":
		s = Misbehaves(conformance.SymptomMalformed, "headers", "Writes a header in a way that STOMP does not define")
	default:
		s = monitor.Directed("sent", s)
	}
	s.Evidence = conformance.Escape([]byte(f.Command))
	if named {
		s.Evidence = conformance.Escape([]byte(Spelled(name, version) + ":"))
	} else if at := strings.IndexAny(name, ":\\\r\n"); at > 0 && bytes.Contains(f.Raw, []byte("\n"+name[:at])) {
		s.Evidence = conformance.Escape([]byte(name[:at]))
	}
	return s
}

// rawCharacter names what a value that was not escaped has in it, where the frame is still read as it was meant.
func rawCharacter(written string) string {
	switch {
	case strings.Contains(written, ":"):
		return "(colon)"
	case strings.Contains(written, "\r"):
		return "(CR)"
	}
	return "(backslash)"
}

// Misnamed is the symptom of an ACK or NACK whose header does not have the value that m gave.
func (c *T) Misnamed(f, m *wire.Frame, name, want string) Symptom {
	source, version := name, c.Version()
	if name == "id" {
		source = "ack"
	}
	got, named := f.Lookup(name)
	told, shows := c.Acked.Headers[source]
	var s Symptom
	switch {
	case version == "1.2" && (!named && HeaderNamed(f, "message-id") || got == m.Get("message-id")):
		s = monitor.AcksByMessageID
	case version != "1.2" && !HeaderNamed(f, "message-id") && HeaderNamed(f, "id"):
		s = monitor.AcksByID
	case shows && told != want && !c.Acked.Again:
		return c.ShownHeader(source, want, c.Acked)
	default:
		s = c.SentHeader(f, name, want)
		if !shows { // then it cannot be told whether the value was read or written wrongly
			s = s.After(c.Basics("")...)
		}
	}
	return s
}
