package ssestream

import (
	"bytes"
	"strconv"
)

// A LineKind says what a reader makes of a line of an SSE body.
type LineKind int

// The kinds of line.
const (
	LineIgnored  LineKind = iota // an unknown field, an id with a NUL, or a retry that is not all digits
	LineComment                  // begins with a colon
	LineData                     // a data field
	LineEvent                    // an event field
	LineID                       // an id field
	LineRetry                    // a retry field
	LineBlank                    // ends a block without data
	LineDispatch                 // ends a block with data, which is an event
)

// A StreamLine is a line of an SSE body, without its end. Text is valid only until the next line is read.
type StreamLine struct {
	Kind LineKind
	Text []byte
}

// A StreamParser reads an SSE body in any pieces, and keeps only the block that is not finished. The bytes that its methods return
// are not decoded, and are valid only until the next line is read.
type StreamParser struct {
	partial []byte // of a line that has no end yet
	afterCR bool
	begun   bool

	kind, data, id []byte // the buffers of the standard
	lastID         []byte
	retry          uint64
	retried        bool
}

// NewStreamParser returns the parser of a connection that goes on after lastEventID.
func NewStreamParser(lastEventID string) *StreamParser {
	return &StreamParser{id: []byte(lastEventID), lastID: []byte(lastEventID)}
}

// Feed reads a piece of the body, and calls each for every line that ends in it: with CR LF, LF or CR.
//
// SSE-WHATWG-003, SSE-WHATWG-004, SSE-WHATWG-016
func (p *StreamParser) Feed(piece []byte, each func(StreamLine)) {
	// Each of the two is looked for again only once it is passed, or a body without it would be searched for every line.
	nextCR, nextLF := -1, -1
	for from := 0; from < len(piece); {
		if p.afterCR && piece[from] == '\n' {
			p.afterCR = false
			from++
			continue
		}
		if nextCR < from {
			nextCR = indexFrom(piece, from, '\r')
		}
		if nextLF < from {
			nextLF = indexFrom(piece, from, '\n')
		}
		end := min(nextCR, nextLF)
		line := piece[from:end]
		p.afterCR = nextCR < nextLF
		if end == len(piece) {
			p.partial = append(p.partial, line...)
			return
		}
		if len(p.partial) > 0 {
			line = append(p.partial, line...)
			p.partial = line[:0]
		}
		p.read(line, each)
		from = end + 1
	}
}

// indexFrom returns the place of the first b at or after from, or else the length.
func indexFrom(piece []byte, from int, b byte) int {
	if i := bytes.IndexByte(piece[from:], b); i >= 0 {
		return from + i
	}
	return len(piece)
}

func (p *StreamParser) read(line []byte, each func(StreamLine)) {
	// SSE-WHATWG-002
	if !p.begun {
		line, p.begun = bytes.TrimPrefix(line, []byte("\ufeff")), true
	}
	if len(line) > 0 {
		each(StreamLine{p.field(line), line})
		return
	}
	// SSE-WHATWG-009, SSE-WHATWG-020, SSE-WHATWG-021
	p.lastID = append(p.lastID[:0], p.id...)
	// SSE-WHATWG-012, SSE-WHATWG-013: a data field leaves at least a LF.
	if len(p.data) > 0 {
		each(StreamLine{Kind: LineDispatch})
	} else {
		each(StreamLine{Kind: LineBlank})
	}
	// SSE-WHATWG-015
	p.kind, p.data = p.kind[:0], p.data[:0]
}

func (p *StreamParser) field(line []byte) LineKind {
	// SSE-WHATWG-006, SSE-WHATWG-007
	name, value := line, []byte(nil)
	if i := bytes.IndexByte(line, ':'); i >= 0 {
		name, value = line[:i], line[i+1:]
	}
	if len(value) > 0 && value[0] == ' ' {
		value = value[1:]
	}
	// SSE-WHATWG-008
	switch string(name) {
	case "":
		// SSE-WHATWG-005
		return LineComment
	case "event":
		// SSE-WHATWG-014
		p.kind = append(p.kind[:0], value...)
		return LineEvent
	case "data":
		// SSE-WHATWG-011
		p.data = append(append(p.data, value...), '\n')
		return LineData
	case "id":
		// SSE-WHATWG-017, SSE-WHATWG-018, SSE-WHATWG-019, SSE-WHATWG-022
		if bytes.IndexByte(value, 0) < 0 {
			p.id = append(p.id[:0], value...)
			return LineID
		}
	case "retry":
		// SSE-WHATWG-023, SSE-WHATWG-024
		if digits(string(value)) {
			// What is too large for a word is the largest one.
			p.retry, _ = strconv.ParseUint(string(value), 10, 64)
			p.retried = true
			return LineRetry
		}
	}
	return LineIgnored
}

// Event returns the event of a line of the kind [LineDispatch], while that line is being handed out.
func (p *StreamParser) Event() StreamEvent {
	e := StreamEvent{Type: DecodeText(p.kind), Data: DecodeText(p.data[:len(p.data)-1]), LastEventID: DecodeText(p.id)}
	if e.Type == "" {
		e.Type = "message"
	}
	return e
}

// Block returns what the current block has collected: its data, with a LF behind each line, the id that its end would set, and the
// line that has no end yet.
func (p *StreamParser) Block() (data, id, partial []byte) { return p.data, p.id, p.partial }

// LastEventID returns the id that a client would send if it reconnected now.
func (p *StreamParser) LastEventID() []byte { return p.lastID }

// Retry returns the last reconnection time in ms, and whether there was one.
func (p *StreamParser) Retry() (ms uint64, ok bool) { return p.retry, p.retried }
