package ssetest_test

import (
	"bytes"
	"io"
	"testing"

	"github.com/tmaxmax/go-sse"

	"github.com/assay/assay/conformance/ssetest/parsertest"
	reference "github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/spec/testtier"
)

func FuzzGoSSE(f *testing.F) {
	parsertest.Fuzz(f, parsertest.Options{Event: 64 << 10}, func(t *testing.T, body []byte) (events []ssestream.StreamEvent) {
		if bytes.LastIndex(body, []byte("\ufeff")) > 0 {
			t.Skip("known: it drops a byte order mark after blank lines")
		}
		for e, err := range sse.Read(bytes.NewReader(body), nil) {
			if err != nil {
				break
			}
			if e.Data == "" || !bytes.HasSuffix(body, []byte("\n\n")) {
				t.Skip("known: it dispatches blocks without data, and an unfinished last one")
			}
			events = append(events, ssestream.StreamEvent{Type: e.Type, Data: e.Data, LastEventID: e.LastEventID})
		}
		return events
	})
}

func FuzzReferenceParser(f *testing.F) {
	parsertest.Fuzz(f, parsertest.Options{}, func(_ *testing.T, body []byte) (events []ssestream.StreamEvent) {
		var p reference.Parser
		p.Feed(body)
		for m, ok := p.Next(); ok; m, ok = p.Next() {
			events = append(events, ssestream.StreamEvent{Type: m.Type, Data: string(m.Data), LastEventID: m.ID})
		}
		return events
	})
}

func readWithReference(_ *testing.T, r io.Reader) (events []ssestream.StreamEvent) {
	var p reference.Parser
	for buffer := make([]byte, 4096); ; {
		n, err := r.Read(buffer)
		p.Feed(buffer[:n])
		for m, ok := p.Next(); ok; m, ok = p.Next() {
			events = append(events, ssestream.StreamEvent{Type: m.Type, Data: string(m.Data), LastEventID: m.ID})
		}
		if err != nil {
			return events
		}
	}
}

func FuzzReferenceStream(f *testing.F) {
	testtier.Slow(f)
	parsertest.FuzzStream(f, parsertest.StreamOptions{}, readWithReference)
}
