package wire

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// maxKeptRaw bounds the raw octets kept of a received frame.
const maxKeptRaw = 4 << 10

// A Reader cuts what a target sends into frames. It is tolerant: whatever is malformed becomes a
// fault of the frame, so that a case can go on and judge it by the right law.
type Reader struct {
	Version string // rules of the session; "1.2" until CONNECTED says otherwise
	Buf     []byte
	EOLs    int // EOLs seen between frames
	CR      int // CRs seen between frames
	scanned int // octets of buf known to hold no complete frame
}

// Feed takes octets in and returns the frames that they complete.
func (r *Reader) Feed(p []byte, at time.Time) []*Frame {
	if len(r.Buf) == 0 {
		r.Buf = nil // let go of what earlier frames were cut from
	}
	r.Buf = append(r.Buf, p...)
	var out []*Frame
	for {
		for len(r.Buf) > 0 && (r.Buf[0] == '\n' || r.Buf[0] == '\r') {
			if r.Buf[0] == '\n' {
				r.EOLs++
			} else {
				r.CR++
			}
			r.Buf = r.Buf[1:]
			r.scanned = 0
		}
		f, n := r.frame()
		if f == nil {
			return out
		}
		f.At = at
		f.Raw = slices.Clip(r.Buf[:min(n, maxKeptRaw)])
		r.Buf = r.Buf[n:]
		r.scanned = 0
		out = append(out, f)
		if f.Command == "CONNECTED" {
			r.Version = f.Get("version")
			if r.Version == "" {
				r.Version = "1.0"
			}
		}
	}
}

// Partial reports whether octets of an unfinished frame are held.
func (r *Reader) Partial() bool { return len(r.Buf) > 0 }

// frame parses one frame at the start of the buffer; nil when it is incomplete.
func (r *Reader) frame() (*Frame, int) {
	head, bodyAt := r.head()
	if bodyAt < 0 {
		return nil, 0
	}
	f := &Frame{}
	command, lines, more := strings.Cut(string(head), "\n")
	// Before 1.2 a CR is data (STOMP-FRAME-007). A target whose command line ends with one means it as part of the
	// line end, though, and is read as it means.
	crlf := r.Version == "1.2"
	if !crlf && (strings.HasSuffix(command, "\r") || r.Buf[bodyAt-2] == '\r') {
		crlf = strings.HasSuffix(command, "\r")
		f.fault("STOMP-FRAME-007", "lines end with CR LF in a "+r.Version+" session")
	}
	if f.Command = command; crlf {
		f.Command = strings.TrimSuffix(command, "\r")
	}
	if more {
		f.Headers = make([]Header, 0, 1+strings.Count(lines, "\n"))
	}
	for line := ""; more; {
		if line, lines, more = strings.Cut(lines, "\n"); crlf {
			line = strings.TrimSuffix(line, "\r")
		}
		r.header(f, line)
	}
	return r.body(f, bodyAt)
}

// head returns the octets before the blank line and the offset behind it; -1 when incomplete.
func (r *Reader) head() (head []byte, bodyAt int) {
	for i := max(0, r.scanned-2); ; i++ {
		k := bytes.IndexByte(r.Buf[min(i, len(r.Buf)):], '\n')
		if k < 0 {
			r.scanned = len(r.Buf)
			return nil, -1
		}
		i += k
		switch {
		case i+1 < len(r.Buf) && r.Buf[i+1] == '\n':
			return r.Buf[:i], i + 2
		case i+2 < len(r.Buf) && r.Buf[i+1] == '\r' && r.Buf[i+2] == '\n':
			return r.Buf[:i], i + 3
		}
	}
}

func (r *Reader) header(f *Frame, line string) {
	before := len(f.Faults)
	r.parseHeader(f, line)
	for i := before; i < len(f.Faults); i++ {
		f.Faults[i].line = line
	}
}

func (r *Reader) parseHeader(f *Frame, line string) {
	name, value, ok := strings.Cut(line, ":")
	if !ok || name == "" {
		f.fault("STOMP-HDR-001", "header line "+strconv.Quote(line)+" has no name or no colon")
		return
	}
	if !utf8.ValidString(line) && r.Version != "1.0" {
		f.fault("STOMP-FRAME-014", "header "+strconv.Quote(name)+" is not UTF-8")
	}
	verbatim := f.Command == "CONNECTED" || f.Command == "CONNECT"
	if !verbatim && r.Version != "1.0" {
		if strings.Contains(value, ":") {
			f.fault("STOMP-HDR-005", "header "+strconv.Quote(name)+" has a raw colon in its value")
		}
		var okName, okValue bool
		name, okName = unescape(name, r.Version)
		value, okValue = unescape(value, r.Version)
		if !okName || !okValue {
			f.fault("STOMP-ESC-003", "header line "+strconv.Quote(line)+" holds an escape that "+r.Version+" does not define")
		}
	}
	f.Headers = append(f.Headers, Header{name, value})
}

func (r *Reader) body(f *Frame, at int) (*Frame, int) {
	rest := r.Buf[at:]
	if v, ok := f.Lookup("content-length"); ok {
		n, err := strconv.Atoi(strings.TrimSpace(v))
		if err == nil && n >= 0 {
			if len(rest) <= n {
				return nil, 0
			}
			if rest[n] == 0 {
				f.Body = append([]byte(nil), rest[:n]...)
				return f, at + n + 1
			}
			f.fault("STOMP-BODY-008", "octet "+strconv.Itoa(n)+" behind the blank line is not NUL although content-length says "+v)
		} else {
			f.fault("STOMP-BODY-010", "content-length "+strconv.Quote(v)+" is not a number")
		}
	}
	end := bytes.IndexByte(rest, 0)
	if end < 0 {
		return nil, 0
	}
	f.Body = append([]byte(nil), rest[:end]...)
	return f, at + end + 1
}

func (f *Frame) fault(law, text string) { f.Faults = append(f.Faults, fault{Law: law, Text: text}) }
