package ssewatch

import (
	"bytes"
	"errors"
	"fmt"
	"io"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// maxInflated bounds what one read may decompress to, since the bytes wait meanwhile.
const maxInflated = 16 << 20

var (
	errCoding   = errors.New("a stream has a Content-Encoding other than gzip, deflate, br or zstd")
	errDecoding = errors.New("a stream cannot be decompressed as its Content-Encoding says")
	errInflated = fmt.Errorf("one read of a stream decompresses to over %d MiB", maxInflated>>20)
	errNoBytes  = errors.New("a compressed stream brought no byte; if its server has written events, it does not flush them")
)

// An inflater decompresses a body that comes in pieces.
type inflater struct {
	coding string
	// undecoded is the beginning of the body, until something has come of it.
	undecoded []byte
	decoded   bool
	tail      []byte // the last bytes

	input    *wire.Pieces
	inflated int // from the current piece
}

func newInflater(coding string, output func([]byte) error) *inflater {
	z := &inflater{coding: coding}
	z.input = wire.NewPieces(func(input *wire.Pieces) error { return z.inflate(input, output) })
	return z
}

func (z *inflater) inflate(input io.Reader, output func([]byte) error) error {
	r, err := wire.Decoders[z.coding](input)
	if err == nil {
		defer r.Close()
	}
	for buffer := make([]byte, 16<<10); err == nil; {
		var n int
		n, err = r.Read(buffer)
		z.inflated += n
		if n > 0 {
			z.decoded, z.undecoded = true, nil
		}
		if z.inflated > maxInflated {
			return errInflated
		}
		if err := output(buffer[:n]); err != nil {
			return err
		}
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return nil
	}
	return errDecoding
}

// write decompresses as much as a piece allows.
func (z *inflater) write(piece []byte) error {
	z.inflated = 0
	if !z.decoded {
		z.undecoded = append(z.undecoded, piece[:min(len(piece), maxUndecoded-len(z.undecoded))]...)
	}
	z.tail = append(z.tail, piece[max(0, len(piece)-len(wire.SyncFlush)):]...)
	z.tail = z.tail[max(0, len(z.tail)-len(wire.SyncFlush)):]
	return z.input.Add(piece)
}

// close hands out what the decompressor still has.
func (z *inflater) close() error { return z.input.End() }

const maxUndecoded = 64 << 10

// caughtUp reports whether all that a client could decode has been handed out. After a partial flush of deflate, Go keeps some.
func (z *inflater) caughtUp() bool {
	return z.coding == "br" || z.coding == "zstd" || string(z.tail) == wire.SyncFlush
}

// holdsBack reports whether the body has bytes, and a client can decode nothing of them. The empty flush of an idle stream is no such thing.
func (z *inflater) holdsBack() bool {
	if len(z.undecoded) == 0 || len(z.undecoded) == maxUndecoded || z.caughtUp() {
		return false
	}
	r, err := wire.Decoders[z.coding](bytes.NewReader(z.undecoded))
	if err != nil {
		return true
	}
	defer r.Close()
	n, _ := io.CopyN(io.Discard, r, 1)
	return n == 0
}
