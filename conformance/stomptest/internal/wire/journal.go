package wire

import (
	"bytes"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
)

// Bounds of a journal. At either it forgets the connection that reaches it.
const (
	maxEntries      = 20_000
	maxJournalBytes = 4 << 20
)

// A journal is what a case wrote and read, in order. It is parsed only when a check has failed.
type journal struct {
	entries []entry
	size    int
	aside   bool // what is written now only synchronises an experiment
}

// An entry is one write, one received frame, or the client's leaving.
type entry struct {
	conn          *Conn
	at            time.Time
	version       string
	wrote         []byte
	got           *Frame
	leaves, reset bool
}

func (j *journal) add(e entry) {
	if e.conn.traffic.forgotten || j.aside && (e.got == nil || strings.HasPrefix(e.got.Get("receipt-id"), "sync") && e.got.Command == "RECEIPT") {
		return
	}
	if len(j.entries) >= maxEntries || j.size+e.size() > maxJournalBytes {
		j.entries = slices.DeleteFunc(j.entries, func(old entry) bool {
			if old.conn == e.conn {
				j.size -= old.size()
			}
			return old.conn == e.conn
		})
		e.conn.traffic.forgotten = true
		return
	}
	e.at, e.version = time.Now(), e.conn.Version
	j.entries, j.size = append(j.entries, e), j.size+e.size()
}

func (e entry) size() int {
	if e.got != nil {
		return len(e.got.Body)
	}
	return len(e.wrote)
}

// A step is one frame of a client with the way in which it was written, or its leaving.
type step struct {
	Frame // no Command: the client leaves, or wrote something that is no frame
	scenario.Packing
	id            int
	leaves, reset bool
	settles       int // the id of the SEND whose message an ACK or NACK names
}

// A splitter cuts the writes of one connection into steps.
type splitter struct {
	reader  Reader
	held    []byte
	cuts    []int
	packed  bool
	written time.Time
}

// backToBack is how soon after another a write may end up in the same packet.
const backToBack = time.Millisecond

func (sp *splitter) split(e entry, follows bool) (steps []step) {
	if sp.reader.Partial() {
		sp.cuts = append(sp.cuts, len(sp.held))
	} else {
		sp.packed = follows && e.at.Sub(sp.written) < backToBack && !e.conn.Socket.OverWebSocket()
	}
	sp.written = e.at
	for piece := range bytes.SplitAfterSeq(e.wrote, []byte{0}) {
		sp.held, sp.reader.Version = append(sp.held, piece...), e.version
		for _, f := range sp.reader.Feed(piece, e.at) {
			raw := bytes.TrimLeft(sp.held, "\r\n")
			st := step{Frame: *f, Packing: scenario.Packing{Version: e.version, EOLs: string(sp.held[:len(sp.held)-len(raw)]), Packed: sp.packed}}
			for _, at := range sp.cuts {
				st.Cuts = append(st.Cuts, at-len(st.EOLs))
			}
			head := raw[:max(0, len(raw)-len(f.Body)-1)]
			if e.version == "1.2" && bytes.Contains(head, []byte("\r\n")) {
				for line := range bytes.Lines(head) {
					st.LineEnds = append(st.LineEnds, string(line[len(bytes.TrimSuffix(line[:len(line)-1], []byte("\r"))):]))
				}
				head = bytes.ReplaceAll(head, []byte("\r\n"), []byte("\n"))
			}
			if len(f.Faults) > 0 || bytes.IndexByte(head, 0) >= 0 || e.version == "1.2" && bytes.IndexByte(head, '\r') >= 0 {
				st.Invalid = raw
			}
			steps, sp.held, sp.cuts, sp.packed = append(steps, st), nil, nil, true
		}
	}
	return steps
}

// Packets returns the bytes of a frame as they were once written, one piece for each packet.
func Packets(f *Frame, how scenario.Packing) (out [][]byte) {
	raw := how.Invalid
	if raw == nil {
		head := (&Frame{Command: f.Command, Headers: f.Headers}).Encode(how.Version)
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

// excerpt returns the entries that keep accepts, and may shorten, as a transcript, and then how the connections in ends stand.
func (j *journal) excerpt(keep func(*entry) bool, ends ...*Conn) (records []conformance.Record) {
	add := func(p *Conn, dir string, raw []byte) {
		// The end of a long frame may be the evidence.
		const head, tail = 1500, 200
		text := conformance.Escape(raw)
		if len(raw) > head+tail {
			text = conformance.Escape(raw[:head]) + "…" + conformance.Escape(raw[len(raw)-tail:])
		}
		records = append(records, conformance.Record{Conn: p.Name, Dir: dir, Text: text, Octets: len(raw), Cut: len(raw) > head+tail})
	}
	for _, e := range j.entries {
		switch {
		case !keep(&e) || len(records) == 400:
		case e.got != nil:
			add(e.conn, "<", e.got.Raw)
		case e.reset:
			records = append(records, conformance.Record{Conn: e.conn.Name, Dir: "-", Text: "reset by us"})
		case e.leaves:
			records = append(records, conformance.Record{Conn: e.conn.Name, Dir: "-", Text: "closed by us"})
		default:
			add(e.conn, ">", e.wrote)
		}
	}
	for _, p := range ends {
		if p.Reader.Partial() {
			add(p, "<", p.Reader.Buf)
		}
		if e, _ := p.Socket.Ending(); e == conformance.EOF || e == conformance.Reset {
			records = append(records, conformance.Record{Conn: p.Name, Dir: "-", Text: strings.TrimSuffix(e.String(), " by the target") + " by the target"})
		}
	}
	return records
}
