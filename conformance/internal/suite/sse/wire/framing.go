package wire

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// A bodyEnd says how far the body of a message has come.
type bodyEnd int

const (
	BodyOpen        bodyEnd = iota // more may come
	BodyWhole                      // the framing says that it is over
	bodyUnframed                   // it ends with the connection, and has
	bodyCut                        // the connection ended before the framing said so
	bodyBad                        // the framing is broken
	BodyUndecodable                // the framing holds, and the content is not in the coding that the head names
)

// String returns a phrase for a report.
func (e bodyEnd) String() string {
	return [...]string{"open", "ended by its framing", "ended by the end of the connection", "cut off", "broken framing", "broken content coding"}[e]
}

// Ending returns e as a monitor takes it.
func (e bodyEnd) Ending() traffic.Ending {
	return [...]traffic.Ending{traffic.Open, traffic.Whole, traffic.Closed, traffic.Cut, traffic.Malformed, traffic.Malformed}[e]
}

// Clean reports whether a client takes the response for complete.
func (e bodyEnd) Clean() bool { return e == BodyWhole || e == bodyUnframed }

// Malformed reports whether the framing or the content coding is broken.
func (e bodyEnd) Malformed() bool { return e == bodyBad || e == BodyUndecodable }

// maxWebChunkHeader bounds the line before a chunk, in octets.
const maxWebChunkHeader = 4 << 10

// A Framing takes the body of an HTTP/1.1 message from octets in any pieces, without copying it.
type Framing struct {
	End     bodyEnd
	stage   webStage
	pending []byte // of a line of the framing that is not complete
	left    int64  // of the body or the chunk
	fault   string // what is wrong with the framing
}

type webStage int

const (
	webInHead webStage = iota
	webInLength
	webInUnframed
	webInChunkSize
	webInChunk
	webInChunkEnd
	webInTrailer
)

// Chunked returns the framing of a body in chunks.
func Chunked() Framing { return Framing{stage: webInChunkSize} }

// Sized returns the framing of a body of so many octets.
func Sized(length int64) Framing {
	f := Framing{stage: webInLength, left: length}
	if length == 0 {
		f.whole()
	}
	return f
}

func (f *Framing) whole() { f.End = BodyWhole }

func (f *Framing) fail(format string, args ...any) {
	f.End, f.fault = bodyBad, fmt.Sprintf(format, args...)
}

// Feed takes octets in, hands out those of the body, and returns those behind its end.
func (f *Framing) Feed(data []byte, body func([]byte)) (rest []byte) {
	for len(data) > 0 && f.End == BodyOpen {
		switch f.stage {
		case webInUnframed:
			body(data)
			return nil
		case webInLength, webInChunk:
			data = f.readCounted(data, body)
		default:
			data = f.readLine(data)
		}
	}
	if f.End.Malformed() {
		return nil
	}
	return data
}

func (f *Framing) readCounted(data []byte, body func([]byte)) []byte {
	n := min(f.left, int64(len(data)))
	f.left -= n
	body(data[:n])
	switch {
	case f.left > 0:
	case f.stage == webInChunk:
		f.stage = webInChunkEnd
	default:
		f.whole()
	}
	return data[n:]
}

// readLine takes a line of the framing, or what there is of it.
func (f *Framing) readLine(data []byte) []byte {
	limit := maxWebHead
	switch f.stage {
	case webInChunkSize:
		limit = maxWebChunkHeader
	case webInChunkEnd:
		limit = len("\r\n")
	}
	line, rest, ended := bytes.Cut(data, []byte("\n"))
	if len(f.pending)+len(line) > limit {
		f.fail("a line of over %d octets in the framing", limit)
		return nil
	}
	if !ended {
		f.pending = append(f.pending, line...)
		return nil
	}
	if len(f.pending) > 0 {
		line, f.pending = append(f.pending, line...), nil
	}
	line, withCR := bytes.CutSuffix(line, []byte("\r"))
	switch {
	case !withCR:
		f.fail("a line of the framing ends without CR: %q", Clip(string(line), 40))
	case f.stage == webInChunkSize:
		f.readChunkSize(line)
	case f.stage == webInChunkEnd && len(line) > 0:
		f.fail("a chunk is followed by %q instead of CR LF", line)
	case f.stage == webInChunkEnd:
		f.stage = webInChunkSize
	case len(line) == 0:
		f.whole()
	}
	return rest
}

func (f *Framing) readChunkSize(line []byte) {
	size, _, _ := strings.Cut(string(line), ";")
	n, err := strconv.ParseUint(strings.TrimRight(size, " \t"), 16, 62)
	switch {
	case err != nil:
		f.fail("chunk size %q is no hexadecimal number", Clip(string(line), 40))
	case n == 0:
		f.stage = webInTrailer
	default:
		f.left, f.stage = int64(n), webInChunk
	}
}
