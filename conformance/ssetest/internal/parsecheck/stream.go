package parsecheck

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

const (
	exactLaw = "SSE-WHATWG-038"
	marker   = "data:Z\n\n"
)

// Enforced are the limits of parsertest.StreamOptions.
type Enforced struct{ Line, Data, Event int }

// A Read returns the events that the parser under test reads from r.
type Read func(r io.Reader) []ssestream.StreamEvent

// A Stream checks a parser that reads a stream and must enforce its limits. It serves all inputs of that parser.
type Stream struct {
	limits Enforced
	within Limits
	lacks  Lacks
	meter  parsefuzz.Meter
	lax    func(*parsefuzz.Difference)
}

// NewStream returns the check, or an error for limits that it cannot try. lax is told of what fails no test.
func NewStream(l Enforced, lacks Lacks, lax func(*parsefuzz.Difference)) (*Stream, error) {
	if min(l.Line, l.Data, l.Event) < 0 || max(l.Line, l.Data, l.Event) > parsefuzz.MostBytes {
		return nil, fmt.Errorf("limits %+v: a limit can be tried from 1 byte to %d MiB; 0 states none", l, parsefuzz.MostBytes>>20)
	}
	s := &Stream{limits: l, within: Limits{Line: l.Line, Event: l.Event, Data: l.Data}, lacks: lacks, lax: lax}
	if l.Line > 0 {
		s.within.Line += len("\n")
	}
	return s, nil
}

// A bound is one stated limit.
type bound struct {
	name  string
	limit int
	// events returns events of which the limit counts n bytes, in one line and in many.
	events func(n int) []string
	// least returns what any way of counting finds in an event with these data lines. A parser need not hold the other lines.
	least func(data []dataLine) int
	// The event goes on for ever with filler, behind start.
	start, filler string
}

func (s *Stream) bounds() []bound {
	const field, short = "data: ", 16
	line := func(n int) string { return field + parsefuzz.Filler(n-len(field)) + "\n" }
	// Each further line adds its overhead to what the limit counts.
	many := func(n, overhead int) string {
		each := short + overhead
		lines := max(n/each-1, 0)
		return strings.Repeat(line(len(field)+short), lines) + line(len(field)+n-lines*each) + "\n"
	}
	all := []bound{
		{
			name: "Line", limit: s.limits.Line, start: field, filler: "A",
			events: func(n int) []string { return []string{line(n) + "\n", "data:a\n" + line(n) + "\n"} },
			least: func(data []dataLine) int {
				return slices.MaxFunc(data, func(a, b dataLine) int { return a.line - b.line }).line
			},
		},
		{
			name: "Data", limit: s.limits.Data, filler: "data: AAAAAAAAA\n",
			events: func(n int) []string { return []string{line(len(field)+n) + "\n", many(n, len("\n"))} },
			least:  joinedSize,
		},
		{
			name: "Event", limit: s.limits.Event, filler: "data: AAAAAAAAA\n",
			events: func(n int) []string {
				return []string{line(n-len("\n\n")) + "\n", many(n-len(field+"\n\n"), len(field+"\n"))}
			},
			least: func(data []dataLine) int {
				size := len("\n")
				for _, l := range data {
					size += l.line + len("\n")
				}
				return size
			},
		},
	}
	return slices.DeleteFunc(all, func(b bound) bool { return b.limit == 0 })
}

// Seeds returns bodies with an event at a limit, and with one just beyond it.
func (s *Stream) Seeds() (seeds [][]byte) {
	for _, b := range s.bounds() {
		for _, event := range slices.Concat(b.events(b.limit), b.events(b.limit+1)) {
			seeds = append(seeds, []byte(event+marker))
		}
	}
	return seeds
}

// Check returns how many events of the input the parser had to return, and its first difference from the model.
func (s *Stream) Check(input []byte, pieces parsefuzz.Pieces, read Read) (int, *parsefuzz.Difference) {
	p := play{s, pieces, read}
	required, d := Check(input, s.within, s.lacks, p.parse)
	if d != nil {
		return required, p.explain(d)
	}
	if d := p.checkManners(input); d != nil {
		return required, d
	}
	if s.within == (Limits{}) || !utf8.Valid(input) {
		return required, nil
	}
	for _, b := range split(input, s.within) {
		if b.beyond && b.hasData && b.finished {
			return required, p.checkRefusal(b)
		}
	}
	return required, nil
}

// A play is one input on a parser.
type play struct {
	*Stream
	pieces parsefuzz.Pieces
	read   Read
}

func (p play) parse(input []byte) (events []ssestream.StreamEvent) {
	if allocated := p.meter.Excess(len(input), func() { events = p.read(p.pieces.Stream(input)) }); allocated > 0 {
		p.lax(&parsefuzz.Difference{
			Item: "the parser", Problem: "allocates out of proportion to its input", Law: exactLaw, Input: input,
			Seen: fmt.Sprintf("%d MiB allocated for an input of %d bytes", allocated>>20, len(input)),
		})
	}
	return events
}

// explain names the limit, if an event is missing and the parser refuses one at that limit.
func (p play) explain(d *parsefuzz.Difference) *parsefuzz.Difference {
	if d.Field != "" || d.Seen != "" {
		return d
	}
	taken := func(event string) bool { return len(p.parse([]byte(event))) > 0 }
	for _, b := range p.bounds() {
		for i, event := range b.events(b.limit) {
			if len(d.Input) > b.limit/2 && !split([]byte(event), p.within)[0].beyond && !taken(event) && taken(b.events(min(b.limit/2, 40))[i]) {
				return &parsefuzz.Difference{
					Item: "an event", Problem: "within the limit " + b.name + " is refused", Law: exactLaw, Input: []byte(event),
					ID:       "refused-within:" + b.name,
					Expected: fmt.Sprintf("%s of up to %d", b.name, b.limit), Seen: fmt.Sprintf("%d is refused", b.limit),
				}
			}
		}
	}
	if n := len(d.Notes); n > 1 && d.Notes[n-1] == stateItsLimit {
		d.Notes = append(d.Notes[:n-2], "If the parser refuses such a size on purpose, state its limit.")
	}
	return d
}

// checkRefusal judges an event that is over a limit by one way of counting.
func (p play) checkRefusal(event block) *parsefuzz.Difference {
	for _, b := range p.bounds() {
		size := b.least(event.data)
		if size <= b.limit {
			continue
		}
		d := &parsefuzz.Difference{
			Item: "an event over the limit " + b.name, Law: exactLaw, Input: event.wire,
			Expected: fmt.Sprintf("%s of up to %d, and no event beyond", b.name, b.limit),
		}
		if len(p.parse(event.wire)) > 0 {
			d.ID, d.Problem, d.Seen = "accepted-over:"+b.name, "is accepted", fmt.Sprintf("%d is returned", size)
			return d
		}
		return p.checkEarly(d, b)
	}
	return nil
}

// checkEarly sends an event that does not end, and sees how far the parser follows.
func (p play) checkEarly(d *parsefuzz.Difference, b bound) *parsefuzz.Difference {
	allowed := parsefuzz.Allowance(b.limit) + 2*b.limit // a line of the filler has more bytes than its value
	overrun := parsefuzz.Overrun{
		Start: []byte(b.start), Pieces: p.pieces, Filler: b.filler, Length: 4 * allowed, Piece: parsefuzz.OverrunPiece(b.limit), End: []byte("\n\n" + marker),
	}
	var got []ssestream.StreamEvent
	read := func(r io.Reader) { got = p.read(r) }
	further := overrun.Play(read)
	if further <= allowed || len(got) == 1 && got[0].Data == "Z" && !overrun.Held(read) {
		return nil // it stops, or drops the event as that comes
	}
	d.Problem, d.Input = "is not refused before the rest has come", []byte(b.start+b.filler+b.filler+b.filler)
	d.ID, d.Seen = "refused-late:"+b.name, fmt.Sprintf("the parser reads %d bytes of it", further)
	return d
}
