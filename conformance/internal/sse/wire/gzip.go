package wire

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"strings"
)

// maxInflated bounds a decompressed body, in octets.
const maxInflated = 16 << 20

// Gzipped reports whether the body is compressed.
func (r *Response) Gzipped() bool {
	coding, _ := r.Field("Content-Encoding")
	return strings.EqualFold(coding, "gzip") || strings.EqualFold(coding, "x-gzip")
}

// Gzipped reports whether the body of the response is compressed.
func (st *Stream) Gzipped() bool { return st.Resp.Gzipped() }

// inflate returns what more can be decoded with this piece. It decodes from the start each time: a reader that is left waiting
// for input holds back output after a partial flush, which would look like the server's delay.
func (st *Stream) inflate(piece []byte) []byte {
	st.compressed = append(st.compressed, piece...)
	var text []byte
	r, err := gzip.NewReader(bytes.NewReader(st.compressed))
	if err == nil {
		text, err = io.ReadAll(io.LimitReader(r, maxInflated))
	}
	switch {
	case max(len(text), len(st.compressed)) >= maxInflated:
		st.Blocks.fault = "a compressed body of over 16 MiB"
	case err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF):
		st.Resp.End, st.Resp.fault = bodyBad, "the body cannot be decompressed: "+err.Error()
	}
	from := min(st.inflated, len(text))
	st.inflated = len(text)
	return text[from:]
}
