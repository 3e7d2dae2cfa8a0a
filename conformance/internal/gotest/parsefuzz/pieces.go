package parsefuzz

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"sync"
)

// Pieces say how a stream is cut into reads. Each byte gives the size of one piece, and the bytes repeat. Empty: the stream is one piece.
type Pieces []byte

// What a byte of [Pieces] means, by the first value of its range.
const (
	shortPiece  = 0   // 1 to 64 bytes
	powerPiece  = 64  // a power of two, up to 64 KiB
	beforeAnEnd = 128 // up to the next line ending or NUL, or to a byte or two on either side of it
)

// usualPieces are: whole; byte by byte; up to each end of a line, short of it by a byte, and past it; 4 KiB; and odd sizes.
var usualPieces = []Pieces{nil, {shortPiece}, {beforeAnEnd + 2}, {beforeAnEnd + 1, shortPiece}, {beforeAnEnd + 3}, {powerPiece + 12}, {2, 6, 60, powerPiece + 9}}

// piecesPerDoubling keeps a large stream from taking millions of reads: after so many pieces, those of a fixed size double.
const piecesPerDoubling = 1024

// size returns that of the n-th piece, which begins rest.
func (p Pieces) size(n int, rest []byte) int {
	if len(p) == 0 {
		return len(rest)
	}
	choice := int(p[n%len(p)])
	size := 1
	switch {
	case choice >= beforeAnEnd:
		end := bytes.IndexAny(rest, "\r\n\x00")
		if end < 0 {
			end = len(rest)
		}
		return min(max(end+(choice-beforeAnEnd)%5-2, 1), len(rest))
	case choice >= powerPiece:
		size <<= (choice - powerPiece) % 17
	default:
		size += choice
	}
	return min(size<<min(n/piecesPerDoubling, 12), len(rest))
}

func (p Pieces) describe(input []byte) string {
	var sizes []string
	for n := 0; len(input) > 0 && n < 8; n++ {
		size := p.size(n, input)
		sizes, input = append(sizes, fmt.Sprint(size)), input[size:]
	}
	if len(input) > 0 {
		sizes = append(sizes, "…")
	}
	return "The input came in pieces of " + strings.Join(sizes, ", ") + " bytes."
}

// A Stream is an input that is read in pieces. A reader may use it from a goroutine of its own.
type Stream struct {
	// Ends, if not 0, is the most LFs and NULs that one read brings.
	Ends int

	mu       sync.Mutex
	input    []byte
	pieces   Pieces
	cuts     int // made so far
	at, next int // the offset of the next byte, and of the next cut
}

// Stream returns input, cut into the pieces.
func (p Pieces) Stream(input []byte) *Stream { return &Stream{input: input, pieces: p} }

// Read returns at most what is left of the current piece.
func (s *Stream) Read(buffer []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.at == len(s.input) {
		return 0, io.EOF
	}
	if s.at == s.next {
		s.next += s.pieces.size(s.cuts, s.input[s.at:])
		s.cuts++
	}
	piece := s.input[s.at:min(s.next, s.at+len(buffer))]
	n := copy(buffer, piece[:s.withinEnds(piece)])
	s.at += n
	return n, nil
}

// withinEnds returns how much of a piece one read may bring.
func (s *Stream) withinEnds(piece []byte) int {
	if s.Ends == 0 || bytes.Count(piece, []byte{'\n'})+bytes.Count(piece, []byte{0}) <= s.Ends {
		return len(piece)
	}
	n := 0
	for range s.Ends {
		n += bytes.IndexAny(piece[n:], "\n\x00") + 1
	}
	return n
}
