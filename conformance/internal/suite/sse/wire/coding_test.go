package wire

import (
	"bytes"
	"compress/gzip"
	"compress/zlib"
	"errors"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/klauspost/compress/zstd"

	"github.com/assay/assay/conformance"
)

type compressor interface {
	io.WriteCloser
	Flush() error
}

var compressors = map[string]func(io.Writer) compressor{
	"gzip":    func(w io.Writer) compressor { return gzip.NewWriter(w) },
	"deflate": func(w io.Writer) compressor { return zlib.NewWriter(w) },
	"br": func(w io.Writer) compressor {
		return brotli.NewWriterOptions(w, brotli.WriterOptions{Quality: 4, LGWin: 16})
	},
	"zstd": func(w io.Writer) compressor {
		z, _ := zstd.NewWriter(w, zstd.WithWindowSize(1<<16)) // the size is valid
		return z
	},
}

// flushedEvents returns a piece for each event, and one for the end of the body.
func flushedEvents(coding string, events, size int) (pieces [][]byte) {
	var body bytes.Buffer
	z := compressors[coding](&body)
	for i := range events {
		fmt.Fprintf(z, "id: %d\ndata: %s\n\n", i, strings.Repeat("x", size))
		z.Flush()
		pieces = append(pieces, bytes.Clone(body.Next(body.Len())))
	}
	z.Close()
	return append(pieces, body.Bytes())
}

func compressedStream(t testing.TB, coding string) *Stream {
	st := &Stream{T: &T{T: &conformance.T{}}, Resp: Response{fields: []Field{{"Content-Encoding", coding}}}}
	t.Cleanup(func() { st.inflater.release() })
	return st
}

func decodeAtOnce(coding string, body []byte) (text []byte, malformed bool) {
	r, err := Decoders[coding](bytes.NewReader(body))
	if err == nil {
		defer r.Close()
		text, err = io.ReadAll(r)
	}
	return text, err != nil && !errors.Is(err, io.EOF) && !errors.Is(err, io.ErrUnexpectedEOF)
}

// partialFlushes are three events from zlib, with Z_PARTIAL_FLUSH after each.
const partialFlushes = "\x78\x9c\x4a\x49\x2c\x49\xb4\x52\x30\xe0\xe2\x02\x08\xa0\x14\x30\xc3\x90\x8b\x0b\x20\x80\x20\x0c\x23\x2e\x2e\x80\x00"

func TestNoDecodableByteIsHeldBack(t *testing.T) {
	for coding := range compressors {
		whole := slices.Concat(flushedEvents(coding, 3, 20)...)
		damaged := bytes.Clone(whole)
		damaged[len(damaged)-1]++
		bodies := map[string][]byte{
			"whole": whole, "damaged": damaged, "twice": slices.Concat(whole, whole), "plain": []byte("data: not compressed\n\n"),
			"large": slices.Concat(flushedEvents(coding, 2, 40_000)...), "partial flushes": []byte(partialFlushes),
			"a flush as text": []byte("\x78\x01\x01\x09\x00\xf6\xff" + SyncFlush + "after"),
		}
		for name, body := range bodies {
			for _, size := range []int{1, 7, len(body)} {
				st := compressedStream(t, coding)
				var fed, got []byte
				for piece := range slices.Chunk(body, size) {
					fed, got = append(fed, piece...), append(got, st.inflate(piece)...)
					want, malformed := decodeAtOnce(coding, fed)
					if !bytes.Equal(got, want) || malformed != (st.Resp.End == BodyUndecodable) {
						t.Errorf("%s, %s, %d bytes in pieces of %d: %d decoded (%s); want %d, malformed %v",
							coding, name, len(fed), size, len(got), st.Resp.fault, len(want), malformed)
						break
					}
					if malformed {
						break
					}
				}
			}
		}
	}
}

func TestAPieceIsDecompressedOnce(t *testing.T) {
	for coding := range compressors {
		allocated := func(events int) uint64 {
			st, pieces := compressedStream(t, coding), flushedEvents(coding, events, 16<<10)
			var before, after runtime.MemStats
			runtime.ReadMemStats(&before)
			for _, piece := range pieces {
				st.inflate(piece)
			}
			runtime.ReadMemStats(&after)
			return after.TotalAlloc - before.TotalAlloc
		}
		if few, many := allocated(20), allocated(80); many > 6*few {
			t.Errorf("%s: 20 events allocate %d bytes, and 80 allocate %d", coding, few, many)
		}
	}
}

func TestADecompressedBodyIsBounded(t *testing.T) {
	st := compressedStream(t, "zstd")
	st.inflate(flushedEvents("zstd", 1, maxInflated)[0])
	if st.Blocks.fault == "" || st.Resp.End != BodyOpen {
		t.Errorf("limit %q, body %s", st.Blocks.fault, st.Resp.State())
	}
}

func BenchmarkInflate(b *testing.B) {
	for coding := range compressors {
		pieces := flushedEvents(coding, 2000, 100)
		b.Run(coding, func(b *testing.B) {
			for b.Loop() {
				st := compressedStream(b, coding)
				for _, piece := range pieces {
					st.inflate(piece)
				}
			}
		})
	}
}
