package ssetest_test

import (
	"io"
	"testing"

	"github.com/assay/assay/conformance/ssetest/parsertest"
	reference "github.com/assay/assay/impl/eventbus/sse"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
	"github.com/assay/assay/spec/testtier"
)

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
