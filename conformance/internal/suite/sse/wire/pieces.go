package wire

import (
	"io"
	"iter"
)

// Pieces is the input of a decoder, for a body that comes in pieces. A decoder asks for its input, so it runs as a coroutine that waits
// for the next piece.
type Pieces struct {
	unread []byte
	err    error

	wait   func(struct{}) bool // false: no more input will come
	resume func() (struct{}, bool)
	stop   func()
}

// NewPieces returns the input of decode, which runs within Add and End. The caller must call End.
func NewPieces(decode func(*Pieces) error) *Pieces {
	p := &Pieces{}
	p.resume, p.stop = iter.Pull(func(wait func(struct{}) bool) {
		p.wait = wait
		p.err = decode(p)
	})
	return p
}

// Add lets the decoder go as far as a piece allows. It returns the decoder's result once that has ended.
func (p *Pieces) Add(piece []byte) error {
	p.unread = append(p.unread, piece...)
	if _, waits := p.resume(); !waits || len(p.unread) == 0 {
		p.unread = nil
	}
	return p.err
}

// End ends the input, and returns the decoder's result.
func (p *Pieces) End() error {
	p.stop()
	return p.err
}

// more waits for another piece, and reports whether one came.
func (p *Pieces) more() bool {
	if p.wait != nil && !p.wait(struct{}{}) {
		p.wait = nil
	}
	return p.wait != nil
}

func (p *Pieces) Read(b []byte) (int, error) {
	for len(p.unread) == 0 {
		if !p.more() {
			return 0, io.EOF
		}
	}
	n := copy(b, p.unread)
	p.unread = p.unread[n:]
	return n, nil
}

// ReadByte keeps the readers of gzip and zlib from reading ahead.
func (p *Pieces) ReadByte() (byte, error) {
	var b [1]byte
	_, err := p.Read(b[:])
	return b[0], err
}
