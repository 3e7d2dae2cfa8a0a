package parsecheck

import (
	"bytes"
	"io"
	"testing"

	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

func TestAParserMeetsWhatAReaderMayDo(t *testing.T) {
	// Each takes the result of one read, and returns the bytes that it keeps and whether it stops.
	for want, take := range map[string]func(buffer []byte, n int, err error) ([]byte, bool){
		"": func(buffer []byte, n int, err error) ([]byte, bool) { return buffer[:n], err != nil },
		"reader:eof-with-data": func(buffer []byte, n int, err error) ([]byte, bool) {
			if err != nil {
				return nil, true
			}
			return buffer[:n], false
		},
		"reader:empty-read": func(buffer []byte, n int, _ error) ([]byte, bool) { return buffer[:n], n == 0 },
		"reader:scratch-space": func(buffer []byte, _ int, err error) ([]byte, bool) {
			return bytes.TrimRight(buffer, "\x00"), err != nil
		},
	} {
		stream, _ := NewStream(Enforced{}, Lacks{}, nil)
		_, d := stream.Check([]byte("data: a\n\n"), nil, func(r io.Reader) []ssestream.StreamEvent {
			var body []byte
			for {
				buffer := make([]byte, 64)
				n, err := r.Read(buffer)
				kept, stops := take(buffer, n, err)
				if body = append(body, kept...); stops {
					return ssestream.ParseStream(body).Events
				}
			}
		})
		if want == "" && d != nil || want != "" && (d == nil || d.ID != want) {
			t.Errorf("want %q, got %v", want, d)
		}
	}
}
