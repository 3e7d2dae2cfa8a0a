package codec

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// A Header is one header entry, decoded.
type Header struct{ Name, Value string }

// A Frame is a frame as a suite builds or sees it.
type Frame struct {
	Command string
	Headers []Header
	Body    []byte
	// Uncounted leaves out the content-length that Encode adds to a body.
	Uncounted bool

	At     time.Time // arrival of the last octet, for a received frame
	Raw    []byte    // the octets as received, at most 4 KiB of them
	Number int       // among the frames of its stream, from 1
	Head   string    // the lines before the blank one, as received
	Faults []Fault   // what is malformed about a received frame
}

// A Fault is one way in which a received frame is malformed, and the law that says so.
type Fault struct{ Law, Text, Line string }

// OfLength reports whether it is about content-length.
func (f Fault) OfLength() bool { return f.Law == "STOMP-BODY-008" || f.Law == "STOMP-BODY-010" }

// NewFrame returns a frame with the given header names and values.
func NewFrame(command string, kv ...string) *Frame {
	if len(kv)%2 != 0 {
		panic("odd number of header strings")
	}
	f := &Frame{Command: command}
	for i := 0; i < len(kv); i += 2 {
		f.Headers = append(f.Headers, Header{kv[i], kv[i+1]})
	}
	return f
}

// With returns f with one more header.
func (f *Frame) With(name, value string) *Frame {
	f.Headers = append(f.Headers, Header{name, value})
	return f
}

// Carrying returns f with a body.
func (f *Frame) Carrying(body string) *Frame {
	f.Body = []byte(body)
	return f
}

// Get returns the first value of a header, empty if it is absent (STOMP-HDR-009).
func (f *Frame) Get(name string) string {
	v, _ := f.Lookup(name)
	return v
}

// Lookup returns the first value of a header and whether there is one.
func (f *Frame) Lookup(name string) (string, bool) {
	for _, h := range f.Headers {
		if h.Name == name {
			return h.Value, true
		}
	}
	return "", false
}

// Quoted shows at most limit octets of a text in quotes, with what is not printable escaped once.
func Quoted(text string, limit int) string {
	return `"` + conformance.EscapeMax([]byte(text), limit) + `"`
}

// String shows the frame on one line for a report.
func (f *Frame) String() string {
	if f == nil {
		return "nothing"
	}
	var b strings.Builder
	b.WriteString(f.Command)
	for _, h := range f.Headers {
		fmt.Fprintf(&b, " %s:%s", conformance.EscapeMax([]byte(h.Name), 80), conformance.EscapeMax([]byte(h.Value), 120))
	}
	if len(f.Body) > 0 {
		b.WriteString(" body " + Quoted(string(f.Body), 120))
	}
	return b.String()
}

// Encode writes f by the rules of a version: CONNECT and CONNECTED verbatim (STOMP-ESC-007), all
// else escaped by the version's table, a body counted unless it is marked Uncounted.
func (f *Frame) Encode(version string) []byte { return f.Append(nil, version) }

// Append is Encode into a buffer.
func (f *Frame) Append(b []byte, version string) []byte {
	b = append(append(b, f.Command...), '\n')
	raw := version == "1.0" || f.Command == "CONNECT" || f.Command == "CONNECTED"
	for _, h := range f.Headers {
		if !raw {
			h = Header{Escape(h.Name, version), Escape(h.Value, version)}
		}
		b = append(append(b, h.Name...), ':')
		b = append(append(b, h.Value...), '\n')
	}
	if _, given := f.Lookup("content-length"); !given && len(f.Body) > 0 && !f.Uncounted {
		b = append(strconv.AppendInt(append(b, "content-length:"...), int64(len(f.Body)), 10), '\n')
	}
	return append(append(append(b, '\n'), f.Body...), 0)
}

var (
	escaper11 = strings.NewReplacer(`\`, `\\`, "\n", `\n`, ":", `\c`)
	escaper12 = strings.NewReplacer(`\`, `\\`, "\n", `\n`, ":", `\c`, "\r", `\r`)
)

func Escape(s, version string) string {
	if version == "1.2" {
		return escaper12.Replace(s)
	}
	return escaper11.Replace(s)
}

// unescape decodes a header name or value; ok is false when it holds an escape that the version
// does not define (STOMP-ESC-001, -002, -003).
func unescape(s, version string) (decoded string, ok bool) {
	if version == "1.0" || !strings.Contains(s, `\`) {
		return s, true
	}
	var b strings.Builder
	for i := 0; i < len(s); i++ {
		if s[i] != '\\' {
			b.WriteByte(s[i])
			continue
		}
		i++
		switch {
		case i == len(s):
			return s, false
		case s[i] == 'n':
			b.WriteByte('\n')
		case s[i] == 'c':
			b.WriteByte(':')
		case s[i] == '\\':
			b.WriteByte('\\')
		case s[i] == 'r' && version == "1.2":
			b.WriteByte('\r')
		default:
			return s, false
		}
	}
	return b.String(), true
}

// Without returns f with no header of that name.
func (f *Frame) Without(name string) *Frame {
	f.Headers = slices.DeleteFunc(f.Headers, func(h Header) bool { return h.Name == name })
	return f
}
