package record

import (
	"bytes"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Step is one frame of a client with the way in which it was written, or its leaving.
type Step struct {
	codec.Frame // no Command: the client leaves, or wrote something that is no frame
	scenario.Packing
	ID            int
	Leaves, Reset bool
	HangsUp       bool // see [Entry]
	Settles       int  // the id of the SEND whose message an ACK or NACK names
}

// A Splitter cuts the writes of one connection into steps.
type Splitter struct {
	reader  codec.Reader
	Held    []byte
	cuts    []int
	packed  bool
	written time.Time
}

// backToBack is how soon after another a write may end up in the same packet.
const backToBack = time.Millisecond

// Split returns the steps that a write completes. follows says that it may share a packet with the write before it.
func (sp *Splitter) Split(e Entry, follows bool) (steps []Step) {
	if sp.reader.Partial() {
		sp.cuts = append(sp.cuts, len(sp.Held))
	} else {
		sp.packed = follows && e.At.Sub(sp.written) < backToBack
	}
	sp.written = e.At
	for piece := range bytes.SplitAfterSeq(e.Wrote, []byte{0}) {
		sp.Held, sp.reader.Version = append(sp.Held, piece...), e.Version
		for _, f := range sp.reader.Feed(piece, e.At) {
			raw := bytes.TrimLeft(sp.Held, "\r\n")
			st := Step{Frame: *f, Packing: scenario.Packing{Version: e.Version, EOLs: string(sp.Held[:len(sp.Held)-len(raw)]), Packed: sp.packed}}
			for _, at := range sp.cuts {
				st.Cuts = append(st.Cuts, at-len(st.EOLs))
			}
			head := raw[:max(0, len(raw)-len(f.Body)-1)]
			if e.Version == "1.2" && bytes.Contains(head, []byte("\r\n")) {
				for line := range bytes.Lines(head) {
					st.LineEnds = append(st.LineEnds, string(line[len(bytes.TrimSuffix(line[:len(line)-1], []byte("\r"))):]))
				}
				head = bytes.ReplaceAll(head, []byte("\r\n"), []byte("\n"))
			}
			if len(f.Faults) > 0 || bytes.IndexByte(head, 0) >= 0 || e.Version == "1.2" && bytes.IndexByte(head, '\r') >= 0 {
				st.Invalid = raw
			}
			steps, sp.Held, sp.cuts, sp.packed = append(steps, st), nil, nil, true
		}
	}
	return steps
}

// Packets returns the bytes of a frame as they were once written, one piece for each packet.
func Packets(f *codec.Frame, how scenario.Packing) (out [][]byte) {
	raw := how.Invalid
	if raw == nil {
		head := (&codec.Frame{Command: f.Command, Headers: f.Headers}).Encode(how.Version)
		i := 0
		for line := range bytes.Lines(head[:len(head)-1]) {
			if len(how.LineEnds) > 0 {
				line = append(slices.Clone(line[:len(line)-1]), how.LineEnds[i%len(how.LineEnds)]...)
			}
			raw, i = append(raw, line...), i+1
		}
		raw = append(append(raw, f.Body...), 0)
	}
	raw = append([]byte(how.EOLs), raw...)
	from := 0
	for _, at := range how.Cuts {
		if at < 0 {
			at = (len(raw) - len(how.EOLs)) / 2
		}
		at += len(how.EOLs)
		if at > from && at < len(raw) {
			out, from = append(out, raw[from:at]), at
		}
	}
	return append(out, raw[from:])
}

// FrameOf returns a frame with just the headers that are written, in their order. text fills in the names.
func FrameOf(written scenario.Frame, text func(scenario.Text) string) *codec.Frame {
	f := codec.NewFrame(written.Command).Carrying(text(written.Body))
	for _, h := range written.Headers {
		f.With(text(h.Name), text(h.Value))
	}
	return f
}
