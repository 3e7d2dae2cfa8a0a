package framelimits

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A Form is a way to reach a size. The zero value is the plainest: a long value, different names, or a body with content-length.
type Form string

// The other forms.
const (
	LongName  Form = "in a header's name"
	Escaped   Form = "with escapes"
	Multibyte Form = "with characters of three bytes"
	CRLF      Form = "with CR LF"
	Repeated  Form = "with one name repeated"
	Counted   Form = "with content-length among them"
	Uncounted Form = "without content-length"
)

// Forms returns the forms of a limit on what is received, for which the statement decides.
func (l Sizes) Forms(name Name) []Form {
	switch {
	case name == Line:
		return []Form{"", LongName, Escaped, Multibyte, CRLF}
	case name == Headers && l.MoonSTOMP:
		return []Form{"", Counted, Repeated}
	case name == Headers:
		return []Form{"", Counted}
	}
	return []Form{"", Uncounted}
}

// A Shape is a frame of which one part has an exact size.
type Shape struct {
	Part Name
	Form Form
	Size int // as the limit counts; a CR is not counted
}

// Around returns, for a shape of the size of its limit, the largest one that has to be taken and the smallest that has to be refused.
// They are two apart where the statement leaves the CR open.
func (l Sizes) Around(at Shape) (taken, refused Shape) {
	taken, refused = at, Shape{at.Part, at.Form, at.Size + 1}
	if at.Form == CRLF {
		taken.Size--
	}
	if at.Form == CRLF && l.MoonSTOMP {
		refused.Size--
	}
	return taken, refused
}

// Padding returns n bytes that are valid in a header and in a body. They are capitals, since a queue that counts the decimal digits
// of a body's bytes has no room for 1 MiB of small letters (STOMP-WAIT-003).
func Padding(n int) string { return fill("ABCDEFGHIJKLMNOPQRSTUVW", n) }

// fill returns n bytes of a repeated piece, and cuts none that is a character or an escape.
func fill(piece string, n int) string {
	n = max(n, 0)
	return strings.Repeat(piece, n/len(piece)) + strings.Repeat("Z", n%len(piece))
}

// Bytes returns the frame, which begins with the given command and header lines. It is larger than Size if those leave no room.
func (s Shape) Bytes(lines ...string) []byte {
	lines, body, eol := slices.Clone(lines), "", "\n"
	switch s.Part {
	case Line:
		lines = append(lines, s.Line())
	case Headers:
		if s.Form == Counted {
			lines = append(lines, "content-length:0")
		}
		for len(lines)-1 < s.Size {
			name := "h"
			if s.Form != Repeated {
				name += strconv.Itoa(len(lines))
			}
			lines = append(lines, name+":v")
		}
	default:
		lines, body = s.withBody(lines)
	}
	if s.Form == CRLF {
		eol = "\r\n"
	}
	return []byte(strings.Join(lines, eol) + eol + eol + body + "\x00")
}

// Line returns the header line of a shape that is about one.
func (s Shape) Line() string {
	const name = "k:"
	n := s.Size - len(name)
	switch s.Form {
	case LongName:
		return strings.ToLower(Padding(max(n, 1))) + ":v"
	case Escaped:
		return name + fill(`\c`, n)
	case Multibyte:
		return name + fill("€", n)
	}
	return name + Padding(n)
}

func (s Shape) withBody(lines []string) (all []string, body string) {
	size, digits := s.Size, 0
	if s.Part == Frame {
		size -= len(strings.Join(lines, "\n")) + len("\n\n\x00")
	}
	if s.Part == Frame && s.Form != Uncounted {
		// A leading zero makes up for a length that has a digit less than the frame's.
		digits = len(strconv.Itoa(size))
		size -= len("content-length:\n") + digits
	}
	if s.Form != Uncounted {
		lines = append(lines, fmt.Sprintf("content-length:%0*d", digits, max(size, 0)))
	}
	return lines, Padding(size)
}
