package ssewatch

import (
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"iter"
)

// maxInflated bounds what one read may decompress to, since the bytes wait meanwhile.
const maxInflated = 16 << 20

var (
	errGzip     = errors.New("a stream has Content-Encoding: gzip and cannot be decompressed")
	errInflated = fmt.Errorf("one read of a stream decompresses to over %d MiB", maxInflated>>20)
)

// An inflater decompresses a body that comes in pieces. Package gzip asks for its input, so it runs as a coroutine that waits for
// the next piece.
type inflater struct {
	input    []byte
	inflated int // from the current piece
	err      error

	wait   func(struct{}) bool // false: no more input will come
	resume func() (struct{}, bool)
	stop   func()
}

func newInflater(output func([]byte) error) *inflater {
	z := &inflater{}
	z.resume, z.stop = iter.Pull(func(wait func(struct{}) bool) {
		z.wait = wait
		z.err = z.inflate(output)
	})
	return z
}

func (z *inflater) inflate(output func([]byte) error) error {
	r, err := gzip.NewReader(z)
	for buffer := make([]byte, 16<<10); err == nil; {
		var n int
		n, err = r.Read(buffer)
		z.inflated += n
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
	return errGzip
}

// Read gives package gzip its input.
func (z *inflater) Read(p []byte) (int, error) {
	for len(z.input) == 0 {
		if z.wait == nil || !z.wait(struct{}{}) {
			z.wait = nil
			return 0, io.EOF
		}
	}
	n := copy(p, z.input)
	z.input = z.input[n:]
	return n, nil
}

// write decompresses as much as a piece allows.
func (z *inflater) write(piece []byte) error {
	z.input, z.inflated = piece, 0
	z.resume()
	z.input = nil
	return z.err
}

// close hands out what the decompressor still has.
func (z *inflater) close() error {
	z.stop()
	return z.err
}
