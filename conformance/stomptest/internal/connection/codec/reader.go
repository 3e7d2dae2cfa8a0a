package codec

import (
	"bytes"
	"cmp"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// MaxKeptRaw bounds the raw octets kept of a received frame.
const MaxKeptRaw = 4 << 10

// A Reader cuts what a target sends into frames. It is tolerant: whatever is malformed becomes a
// fault of the frame, so that a case can go on and judge it by the right law.
type Reader struct {
	Version string // rules of the session; "1.2" until CONNECTED says otherwise
	Buf     []byte
	EOLs    int // EOLs seen between frames
	CR      int // CRs seen between frames
	frames  int
	reused  *[2]Frame // by Each
	scanned int       // octets of buf known to hold no complete frame
}

// Feed takes octets in and returns the frames that they complete.
func (r *Reader) Feed(p []byte, at time.Time) []*Frame {
	if len(r.Buf) == 0 {
		r.Buf = nil // let go of what earlier frames were cut from
	}
	r.add(p)
	var out []*Frame
	for f := new(Frame); r.next(f, at); f = new(Frame) {
		f.Body = append([]byte(nil), f.Body...)
		out = append(out, f)
	}
	return out
}

// Each is Feed for a caller that has to be fast. It reuses its memory: a frame's Raw and Body are valid until the loop ends, and the
// rest of it until the frame after the next.
func (r *Reader) Each(p []byte, at time.Time) iter.Seq[*Frame] {
	return func(yield func(*Frame) bool) {
		if r.reused == nil {
			r.reused = new([2]Frame)
		}
		borrowed := len(r.Buf) == 0
		if borrowed {
			r.Buf = p
		} else {
			r.add(p)
		}
		for {
			f := &r.reused[r.frames%2]
			*f = Frame{Headers: f.Headers[:0]}
			if !r.next(f, at) || !yield(f) {
				break
			}
		}
		if borrowed || len(r.Buf) == 0 {
			r.Buf = append([]byte(nil), r.Buf...)
		}
	}
}

// add doubles the buffer when it is full. append grows a large one by a quarter, and would copy a large frame many times.
func (r *Reader) add(p []byte) {
	if needed := len(r.Buf) + len(p); needed > cap(r.Buf) {
		r.Buf = append(make([]byte, 0, max(needed, 2*len(r.Buf))), r.Buf...)
	}
	r.Buf = append(r.Buf, p...)
}

// next takes the frame at the start of the buffer into f, and reports whether it is complete.
func (r *Reader) next(f *Frame, at time.Time) bool {
	for len(r.Buf) > 0 && (r.Buf[0] == '\n' || r.Buf[0] == '\r') {
		if r.Buf[0] == '\n' {
			r.EOLs++
		} else {
			r.CR++
		}
		r.Buf = r.Buf[1:]
		r.scanned = 0
	}
	n := r.frame(f)
	if n == 0 {
		return false
	}
	r.frames++
	f.At, f.Number = at, r.frames
	f.Raw = slices.Clip(r.Buf[:min(n, MaxKeptRaw)])
	r.Buf = r.Buf[n:]
	r.scanned = 0
	if f.Command == "CONNECTED" {
		r.Version = cmp.Or(f.Get("version"), "1.0")
	}
	return true
}

// Partial reports whether octets of an unfinished frame are held.
func (r *Reader) Partial() bool { return len(r.Buf) > 0 }

// frame parses one frame at the start of the buffer, and returns its length; 0 when it is incomplete.
func (r *Reader) frame(f *Frame) int {
	head, bodyAt := r.Head()
	if bodyAt < 0 {
		return 0
	}
	f.Head = string(head)
	r.parseHead(f, r.Buf[bodyAt-2] == '\r')
	return r.body(f, bodyAt)
}

// ParseHead returns the command and the headers of a received frame's Head.
func ParseHead(head, version string) *Frame {
	f := &Frame{Head: head}
	(&Reader{Version: version}).parseHead(f, false)
	return f
}

// parseHead reads f.Head. blankHasCR says that the blank line behind it ends with CR LF.
func (r *Reader) parseHead(f *Frame, blankHasCR bool) {
	command, lines, more := strings.Cut(f.Head, "\n")
	// Before 1.2 a CR is data (STOMP-FRAME-007). A target whose command line ends with one means it as part of the
	// line end, though, and is read as it means.
	crlf := r.Version == "1.2"
	if !crlf && (strings.HasSuffix(command, "\r") || blankHasCR) {
		crlf = strings.HasSuffix(command, "\r")
		f.fault("STOMP-FRAME-007", "lines end with CR LF in a "+r.Version+" session")
	}
	f.Command = command
	if crlf {
		f.Command = strings.TrimSuffix(command, "\r")
	}
	count := strings.Count(f.Head, "\n")
	f.Headers = slices.Grow(f.Headers, count)
	// Nearly all heads have nothing to decode, which one look at the whole shows faster than a look at each line.
	plain := strings.IndexByte(f.Head, '\\') < 0 && utf8.ValidString(f.Head)
	for line := ""; more; {
		line, lines, more = strings.Cut(lines, "\n")
		if crlf {
			line = strings.TrimSuffix(line, "\r")
		}
		if colon := strings.IndexByte(line, ':'); plain && colon > 0 && strings.IndexByte(line[colon+1:], ':') < 0 {
			f.Headers = append(f.Headers, Header{line[:colon], line[colon+1:]})
		} else {
			r.header(f, line)
		}
	}
}

// Head returns the octets before the blank line and the offset behind it; -1 when incomplete.
func (r *Reader) Head() (head []byte, bodyAt int) {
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
		f.Faults[i].Line = line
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

func (r *Reader) body(f *Frame, at int) int {
	rest := r.Buf[at:]
	if v, ok := f.Lookup("content-length"); ok {
		n, err := strconv.Atoi(strings.TrimSpace(v))
		if err == nil && n >= 0 {
			if len(rest) <= n {
				return 0
			}
			if rest[n] == 0 {
				f.Body = rest[:n]
				return at + n + 1
			}
			f.fault("STOMP-BODY-008", "octet "+strconv.Itoa(n)+" behind the blank line is not NUL although content-length says "+v)
		} else {
			f.fault("STOMP-BODY-010", "content-length "+strconv.Quote(v)+" is not a number")
		}
	}
	end := bytes.IndexByte(rest, 0)
	if end < 0 {
		return 0
	}
	f.Body = rest[:end]
	return at + end + 1
}

func (f *Frame) fault(law, text string) { f.Faults = append(f.Faults, Fault{Law: law, Text: text}) }
