package parsecheck

import (
	"io"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A manner is something that the contract of io.Reader allows, that the body of a response or a decoder does, and that a reader of
// bytes in memory never does.
type manner struct {
	id, when string
	wrap     func(r io.Reader, size int) io.Reader
}

var manners = []manner{
	{"eof-with-data", "the last read returns bytes and io.EOF together", func(r io.Reader, size int) io.Reader { return &earlyEOF{r, size} }},
	{"empty-read", "a read returns no bytes and no error", func(r io.Reader, _ int) io.Reader { return &hesitant{Reader: r} }},
	{"scratch-space", "a read overwrites the buffer behind the bytes that it returns", func(r io.Reader, _ int) io.Reader { return scribbler{r} }},
}

// checkManners plays an input that the parser has read correctly from a reader with all manners, and names one that it needs to fail.
func (p play) checkManners(input []byte) *parsefuzz.Difference {
	const largest = 128 << 10 // the seeds at large limits would take twice as long
	if len(input) > largest || p.misreadsWith(input, manners...) == nil {
		return nil
	}
	for _, m := range manners {
		if d := p.misreadsWith(input, m); d != nil {
			return &parsefuzz.Difference{
				ID: "reader:" + m.id, Item: "the parser", Problem: "misreads a stream when " + m.when, Law: "SSE-WHATWG-004",
				Input: input, Expected: d.Expected, Seen: d.Seen, Notes: []string{d.Headline()},
			}
		}
	}
	return nil
}

func (p play) misreadsWith(input []byte, some ...manner) *parsefuzz.Difference {
	_, d := Check(input, p.within, p.lacks, func(body []byte) []ssestream.StreamEvent {
		var r io.Reader = p.pieces.Stream(body)
		for _, m := range some {
			r = m.wrap(r, len(body))
		}
		return p.read(r)
	})
	return d
}

type earlyEOF struct {
	io.Reader
	left int
}

func (r *earlyEOF) Read(buffer []byte) (int, error) {
	n, err := r.Reader.Read(buffer)
	if r.left -= n; r.left == 0 {
		return n, io.EOF
	}
	return n, err
}

// A hesitant reader returns nothing from every other read, beginning with the first.
type hesitant struct {
	io.Reader
	hesitated bool
}

func (r *hesitant) Read(buffer []byte) (int, error) {
	if r.hesitated = !r.hesitated; r.hesitated {
		return 0, nil
	}
	return r.Reader.Read(buffer)
}

type scribbler struct{ io.Reader }

func (r scribbler) Read(buffer []byte) (int, error) {
	n, err := r.Reader.Read(buffer)
	copy(buffer[n:], "\n\ndata: scratch\n\n")
	return n, err
}
