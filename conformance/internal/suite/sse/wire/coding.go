package wire

import (
	"compress/gzip"
	"compress/zlib"
	"errors"
	"io"
	"strings"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/zstd"
)

// A Decoder starts to decompress a body.
type Decoder func(io.Reader) (io.ReadCloser, error)

// zstdWindow is the most that HTTP allows (RFC 9659).
const zstdWindow = 8 << 20

// Decoders are by the name of the coding.
var Decoders = map[string]Decoder{
	"gzip": newGzip, "x-gzip": newGzip, "deflate": zlib.NewReader,
	"br": func(r io.Reader) (io.ReadCloser, error) { return io.NopCloser(brotli.NewReader(r)), nil },
	"zstd": func(r io.Reader) (io.ReadCloser, error) {
		// With more than one goroutine it would read ahead of the pieces.
		d, err := zstd.NewReader(r, zstd.WithDecoderConcurrency(1), zstd.WithDecoderMaxWindow(zstdWindow))
		if err != nil {
			return nil, err
		}
		return d.IOReadCloser(), nil
	},
}

func newGzip(r io.Reader) (io.ReadCloser, error) { return gzip.NewReader(r) }

func (st *Stream) coding() string {
	coding, _ := st.Resp.Field("Content-Encoding")
	return strings.ToLower(coding)
}

// Compressed reports whether the body has any of the codings that Assay decodes.
func (st *Stream) Compressed() bool { return Decoders[st.coding()] != nil }

// maxInflated bounds a decompressed body, in octets.
const maxInflated = 16 << 20

// Gzipped reports whether the body is compressed with gzip.
func (r *Response) Gzipped() bool {
	coding, _ := r.Field("Content-Encoding")
	return strings.EqualFold(coding, "gzip") || strings.EqualFold(coding, "x-gzip")
}

// Gzipped reports whether the body of the response is compressed with gzip.
func (st *Stream) Gzipped() bool { return st.Resp.Gzipped() }

var errTooLarge = errors.New("a compressed body of over 16 MiB")

func endOfInput(err error) bool { return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) }

// An inflater decompresses the body of one response.
type inflater struct {
	input         *Pieces
	output        []byte // of the current piece
	read, written int
}

func (z *inflater) Write(p []byte) (int, error) {
	z.output, z.written = append(z.output, p...), z.written+len(p)
	if z.written >= maxInflated {
		return len(p), errTooLarge
	}
	return len(p), nil
}

// release frees the decoder, if there is one.
func (z *inflater) release() {
	if z != nil {
		_ = z.input.End() // Add has returned any error but the end of the input
	}
}

func (z *inflater) decode(coding string) error {
	switch coding {
	case "gzip", "x-gzip":
		return copyGzip(z, z.input)
	case "deflate":
		return copyZlib(z, z.input)
	}
	r, err := Decoders[coding](z.input)
	if err != nil {
		return err
	}
	defer r.Close()
	_, err = io.Copy(z, r)
	return err
}

// inflate returns what more can be decoded with this piece.
func (st *Stream) inflate(piece []byte) []byte {
	if st.inflater == nil {
		z, coding := &inflater{}, st.coding()
		z.input = NewPieces(func(*Pieces) error { return z.decode(coding) })
		st.inflater = z
		st.T.Cleanup(z.release)
	}
	z := st.inflater
	z.output, z.read = nil, z.read+len(piece)
	switch err := z.input.Add(piece); {
	case max(z.read, z.written) >= maxInflated:
		st.Blocks.fault = errTooLarge.Error()
	case err != nil && !endOfInput(err):
		st.Resp.End, st.Resp.fault = BodyUndecodable, "the body cannot be decompressed: "+err.Error()
	}
	return z.output
}
