package monitor

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// The subjects of a difference that any header, or the body, could show.
const (
	HeaderValues = "header values"
	HeaderNames  = "header names"
	Bodies       = "bodies"
	UserHeaders  = "user headers"
)

// NeedsNUL is the cause of whatever goes wrong with a NUL in a body.
const NeedsNUL = "needs NUL"

// sendHeaders are those that STOMP defines for SEND.
var sendHeaders = []string{"destination", "transaction", "content-length", "content-type"}

// LastHeaderWins is the symptom of a repeated header whose first value is not the one that counts.
var LastHeaderWins = conformance.Symptom{
	Kind: conformance.SymptomReordered, Subject: HeaderValues, Consequence: conformance.LosesData, Cause: "needs repeated header",
	Headline: "Uses a later value of a repeated header instead of the first",
}

// CompareBody classifies the difference between a body as it was sent and as it arrived. The symptom is zero if there is none.
func CompareBody(sent, got string) conformance.Symptom {
	s := CompareText(Bodies, sent, got)
	// A value with line feeds that are not escaped ends the headers early.
	if before, found := strings.CutSuffix(got, "\n\n"+sent); found && sent != "" && strings.Contains(before[strings.LastIndexByte(before, '\n')+1:], ":") {
		s.Headline = "Puts header lines at the start of bodies"
	}
	return s
}

// CompareHeader classifies what became of a header in a frame that was read by the rules of version. The symptom is zero if the
// header is there as it was sent. got.Raw may be empty. beside are the other headers that were sent with it, none of which
// can be this one under a changed name.
func CompareHeader(sent Header, got *codec.Frame, version string, beside ...Header) conformance.Symptom {
	value, found := got.Lookup(sent.Name)
	if found && value == sent.Value {
		return conformance.Symptom{}
	}
	if s, ok := leftUnescaped(sent, got.Raw, version); ok {
		return s
	}
	s := conformance.Symptom{Kind: conformance.SymptomMissing, Subject: UserHeaders, Consequence: conformance.LosesData, Headline: "Drops a user header"}
	switch {
	case found && slices.Contains(got.Headers, sent):
		s = LastHeaderWins
	case found:
		s = CompareText(HeaderValues, sent.Value, value)
	case slices.Contains(sendHeaders, sent.Name):
		s.Subject, s.Headline = sent.Name, "Drops the "+sent.Name+" header"
	}
	if found {
		s.Evidence = Line(sent.Name, version)
		if s.Kind == conformance.SymptomChanged && slices.Contains(sendHeaders, sent.Name) {
			s.Subject, s.Headline = sent.Name, "Changes the "+sent.Name+" header"
		}
	}
	for _, h := range got.Headers {
		if found || slices.Contains(beside, h) || h.Value != sent.Value && CompareText(HeaderValues, sent.Value, h.Value).Kind == conformance.SymptomChanged {
			continue
		}
		// The header may be there under a changed name.
		if r := CompareText(HeaderNames, sent.Name, h.Name); r.Kind != conformance.SymptomChanged && (r.Kind != conformance.SymptomTruncated || h.Value == sent.Value) {
			s = r
			s.Evidence = Line(h.Name, version)
			break
		}
	}
	if s.Kind == conformance.SymptomMissing && (sent.Value == "0" || isConstant(sent.Value)) {
		s = s.After(rewrites(HeaderValues).For("text"))
	}
	if s.Kind == conformance.SymptomEscapedTwice && version == "1.0" {
		s.Headline, s.When = "Sends escaped headers to a STOMP 1.0 subscriber", ""
	}
	return s
}

// Line returns the start of a header's line, as a transcript shows it.
func Line(name, version string) string {
	if version != "1.0" {
		name = codec.Escape(name, version)
	}
	return conformance.Escape([]byte(name + ":"))
}

// CompareText classifies the difference between two texts. subject is HeaderValues, HeaderNames or Bodies.
func CompareText(subject, sent, got string) conformance.Symptom {
	if sent == got {
		return conformance.Symptom{}
	}
	return reinterpreted(subject, sent, got, compareBytes(subject, sent, got))
}

func compareBytes(subject, sent, got string) conformance.Symptom {
	without := func(s, chars string) string {
		return string(slices.DeleteFunc([]byte(s), func(b byte) bool { return strings.IndexByte(chars, b) >= 0 }))
	}
	// Names and values go through the same code in a target, so that one fault shows in both.
	both := strings.NewReplacer(HeaderNames, "headers", HeaderValues, "headers").Replace(subject)
	beforeNUL, _, hasNUL := strings.Cut(sent, "\x00")
	beforeColon, _, hasColon := strings.Cut(sent, ":")
	switch {
	case LostFinalNULs(sent, got):
		s := difference(conformance.SymptomTruncated, subject, "Removes NULs from the end of "+subject)
		if got == beforeNUL {
			s.Kind = conformance.SymptomCutAtNUL
		}
		s.Cause = NeedsNUL
		return s
	case hasNUL && got == beforeNUL:
		s := difference(conformance.SymptomCutAtNUL, subject, "Cuts "+subject+" at the first NUL, whatever content-length says")
		s.Cause = NeedsNUL
		return s
	case hasNUL && got == without(sent, "\x00"):
		return difference(conformance.SymptomChanged, subject, "Removes NULs from "+subject)
	case strings.ReplaceAll(sent, "\r\n", "\n") == got, strings.ReplaceAll(got, "\r\n", "\n") == sent,
		got == without(sent, "\r") && got != strings.TrimSpace(got):
		return difference(conformance.SymptomRecoded, both, "Changes line ends in "+both)
	case strings.TrimSpace(sent) == strings.TrimSpace(got) && strings.Contains(sent, got):
		return difference(conformance.SymptomTrimmed, both, "Trims whitespace").For("from " + subject)
	case strings.TrimSpace(sent) == strings.TrimSpace(got) && strings.Contains(got, sent):
		return difference(conformance.SymptomChanged, both, "Adds whitespace").For("to " + subject)
	case hasColon && got == beforeColon && subject == HeaderValues:
		return difference(conformance.SymptomTruncated, subject, CutsAtColon)
	case utf8.ValidString(sent) && strings.EqualFold(sent, got):
		s := difference(conformance.SymptomRecoded, subject, "Changes the letter case of "+subject)
		if subject == HeaderNames {
			s.Cause = "needs capital"
		}
		return s
	}
	if chars := spelling(sent, func(escaped, _ string) bool { return escaped == got }); chars != "" {
		return difference(conformance.SymptomEscapedTwice, both, "Does not decode an escape sequence in "+both+", or escapes it twice").For("(" + nameChars(chars) + ")")
	}
	switch {
	case decoded(sent) == got, decoded(decoded(sent)) == got, strings.TrimSuffix(decoded(sent), `\`) == got:
		return difference(conformance.SymptomNotEscaped, both, "Decodes a literal backslash in "+both+" as an escape sequence")
	case strings.ContainsAny(sent, "\r\n") && without(sent, "\r\n") == without(got, "\r\n"):
		return difference(conformance.SymptomRecoded, both, "Changes line ends in "+both)
	case !isASCII(sent) && ascii(sent) == ascii(got), !utf8.ValidString(sent) && strings.Count(got, "\ufffd") > strings.Count(sent, "\ufffd"):
		s := difference(conformance.SymptomRecoded, both, "Corrupts non-ASCII characters in "+both)
		if !utf8.ValidString(sent) {
			s.Headline, s.ExplainedBy = "Alters bytes that are not valid UTF-8 in "+both, s.Headline
		}
		return s
	case strings.HasPrefix(sent, got):
		return difference(conformance.SymptomTruncated, subject, "Truncates "+subject)
	case strings.HasSuffix(sent, got):
		return difference(conformance.SymptomTruncated, subject, "Drops the first bytes of "+subject)
	case strings.HasPrefix(got, sent) && subject != HeaderNames:
		return difference(conformance.SymptomChanged, subject, "Appends bytes to "+subject)
	}
	return difference(conformance.SymptomChanged, subject, "Changes "+subject)
}

// LostFinalNULs reports whether a text lacks only NULs at its end, which does not show what would become of one in the middle.
func LostFinalNULs(sent, got string) bool {
	lost, isStart := strings.CutPrefix(sent, got)
	return isStart && lost != "" && strings.Trim(lost, "\x00") == ""
}

// usualChanges has texts of the classes that differences name, each with what a target that mishandles the whole class makes of it.
var usualChanges = [][2]string{{"007", "7"}, {"aéb", "a?b"}, {"a\xffb", "a?b"}, {"a\x00b", "a"}, {"a\x00b", "ab"}}

// UsualMember returns a text of the class that a difference names; empty if it names none.
func UsualMember(subject string, s conformance.Symptom) string {
	for _, change := range usualChanges {
		if CompareText(subject, change[0], change[1]).Headline == s.Headline {
			return change[0]
		}
	}
	return ""
}

// CutsAtColon is the headline of a difference that says by itself which input it needs.
const CutsAtColon = "Cuts header values at a colon"

func difference(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

func isASCII(s string) bool {
	// Eight bytes at a time, since every head passes through here.
	for ; len(s) >= 8; s = s[8:] {
		if binary.LittleEndian.Uint64([]byte(s[:8]))&0x8080808080808080 != 0 {
			return false
		}
	}
	return !strings.ContainsFunc(s, func(r rune) bool { return r >= utf8.RuneSelf })
}

// ascii returns what is left of a text whichever way its other characters were recoded or replaced.
func ascii(s string) string {
	return string(slices.DeleteFunc([]byte(s), func(b byte) bool { return b >= utf8.RuneSelf || b == '?' }))
}

var decoded = strings.NewReplacer(`\\`, `\`, `\n`, "\n", `\c`, ":", `\r`, "\r").Replace

// escapable are the characters that STOMP 1.2 escapes.
const escapable = ":\\\n\r"

// spelling tries each choice of the escapable characters in text, and returns the first for which match accepts the text with only
// those escaped, or with only the others.
func spelling(text string, match func(escaped, others string) bool) (chars string) {
	for set := 1; set < 1<<len(escapable); set++ {
		var in, out []string
		chars = ""
		for i, c := range strings.Split(escapable, "") {
			if set&(1<<i) == 0 {
				out = append(out, c, codec.Escape(c, "1.2"))
			} else if strings.Contains(text, c) {
				in, chars = append(in, c, codec.Escape(c, "1.2")), chars+c
			}
		}
		if chars != "" && match(strings.NewReplacer(in...).Replace(text), strings.NewReplacer(out...).Replace(text)) {
			return chars
		}
	}
	return ""
}

func nameChars(chars string) string {
	var names []string
	for i, name := range []string{"colon", "backslash", "LF", "CR"} {
		if strings.Contains(chars, escapable[i:i+1]) {
			names = append(names, name)
		}
	}
	return strings.Join(names, ", ")
}

// leftUnescaped reports whether raw has the header with some of its characters not escaped.
func leftUnescaped(h Header, raw []byte, version string) (conformance.Symptom, bool) {
	chars := spelling(h.Name+"\x00"+h.Value, func(_, others string) bool {
		return bytes.Contains(raw, []byte("\n"+strings.Replace(others, "\x00", ":", 1)+"\n"))
	})
	if version == "1.1" {
		chars = strings.TrimSuffix(chars, "\r")
	}
	s := Unescaped(nameChars(chars))
	s.Evidence, _, _ = strings.Cut(conformance.Escape([]byte(h.Name+":")), `\n`)
	return s, chars != "" && version != "1.0"
}

// Unescaped is the symptom of a header that was written with those characters raw.
func Unescaped(chars string) conformance.Symptom {
	return difference(conformance.SymptomNotEscaped, "headers", "Does not escape the headers that it sends").For("(" + chars + ")")
}
