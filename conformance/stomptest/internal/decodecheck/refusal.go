package decodecheck

import (
	"bytes"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

const (
	exactLaw = "STOMP-LIMIT-021"
	earlyLaw = "STOMP-LIMIT-022"
)

// fault returns why the model refuses an input under the stated limits.
func (s *Stream) fault(input []byte) *stompcodec.CodecError {
	cfg := s.limits.Codec()
	cfg.Pinned = true
	decoded, err := stompcodec.Decode(cfg, [][]byte{input}, false)
	if err != nil {
		panic(err) // NewStream has checked the limits
	}
	return decoded.Err
}

// checkRefusal judges a frame, or the start of one, if it is over a limit.
func (p play) checkRefusal(frame []byte, whole bool) *parsefuzz.Difference {
	fault := p.fault(frame)
	if fault == nil {
		return nil
	}
	name, overLimit := framelimits.ByRule[fault.Rule]
	start := frame[:fault.Offset+1]
	if !overLimit || p.leftOpen(name, start) {
		return nil
	}
	if before, _ := validFrames(start[:fault.Offset]); len(before) > 0 {
		return nil // it stands behind a change of version
	}
	about := parsefuzz.Difference{Item: "a frame over the limit " + field(name), Law: exactLaw, Input: frame}
	about.Expected = fmt.Sprintf("%s of up to %d, and an error beyond", field(name), p.limits.Of(name))
	if whole {
		switch got := p.decode(slices.Concat(frame, []byte(marker))); {
		case len(got) > 0 && !isMarker(got[0]):
			about.ID = "accepted-over:" + field(name)
			about.Problem, about.Seen = "is accepted", fmt.Sprintf("no error at byte %d", fault.Offset)
			return &about
		case len(got) > 0:
			about.Problem, about.Seen = "is skipped without an error", "the next frame is returned"
			if p.limits.MoonSTOMP {
				about.ID, about.Law = "skipped-over:"+field(name), "STOMP-FRAME-018"
				return &about
			}
			p.lax(&about)
		}
	}
	return p.checkEarly(about, name, start)
}

// leftOpen reports whether only a detail of MoonSTOMP puts a frame over the limit, and that is not stated. start ends where it does.
func (p play) leftOpen(name framelimits.Name, start []byte) bool {
	switch {
	case p.limits.MoonSTOMP:
		return false
	case name == framelimits.Line:
		return start[len(start)-1] == '\r'
	case name == framelimits.Headers:
		names := map[string]bool{}
		for line := range strings.Lines(string(start)) {
			if name, _, isHeader := strings.Cut(line, ":"); isHeader {
				names[name] = true
			}
		}
		return len(names) <= p.limits.Headers
	}
	return false
}

var blankLine = regexp.MustCompile(`\n\r?\n`)

// checkEarly lets the frame go on where it has crossed the limit, and sees how far the decoder follows.
func (p play) checkEarly(about parsefuzz.Difference, name framelimits.Name, start []byte) *parsefuzz.Difference {
	limit := p.limits.Of(name)
	allowed := parsefuzz.Allowance(limit)
	long := parsefuzz.Overrun{
		Start: start[:len(start)-1], Pieces: p.pieces, Filler: "A", Length: 4 * allowed, Piece: parsefuzz.OverrunPiece(limit), End: []byte("\n\n\x00" + marker),
	}
	quick := &long
	head := blankLine.FindIndex(start)
	switch {
	case name == framelimits.Body && head[1] == len(start):
		// The input's own length might exhaust the machine. Single bytes tell a wait for the body from a read ahead.
		long.Start, long.End = fmt.Appendf(nil, "SEND\ncontent-length:%d\n\n", long.Length), []byte("\x00"+marker)
		allowed = min(max(limit, 64), 1024)
		declared := fmt.Appendf(nil, "SEND\ncontent-length:%d\n\n", max(limit, allowed)+1)
		quick = &parsefuzz.Overrun{Start: declared, Pieces: p.pieces, Filler: "A", Length: allowed + 1, Piece: 1}
	case dangerousLength(start) >= 0, name == framelimits.Frame && bytes.Contains(start, []byte("\ncontent-length:")):
		return nil
	case name == framelimits.Headers:
		long.Start, long.Filler = start, "h:v\n"
	}
	var got []stompcodec.Frame
	read := func(r io.Reader) { got = p.read(r) }
	further := quick.Play(read)
	if further <= allowed {
		return nil
	}
	if !long.Held(read) && slices.ContainsFunc(got, isMarker) {
		return nil // it drops the frame as it comes
	}
	about.Problem, about.Law, about.Input = "is not refused before the rest has come", earlyLaw, quick.Start
	about.ID, about.Seen = "refused-late:"+field(name), fmt.Sprintf("the decoder reads at least %d bytes more", further)
	return &about
}

// eventsInARow returns a frame and heart-beats, n events in all.
func eventsInARow(n int) []byte { return []byte(marker + strings.Repeat("\n", n-1)) }

// checkEvents offers the events of the limit, and then one more, in a single read.
func (p play) checkEvents() *parsefuzz.Difference {
	limit := p.limits.Events
	for _, n := range []int{limit, limit + 1} {
		first := &countedReads{Reader: bytes.NewReader(eventsInARow(n))}
		taken := len(p.read(io.MultiReader(first, strings.NewReader(marker)))) == 2
		d := &parsefuzz.Difference{
			Item: "a read", Law: "STOMP-LIMIT-006", Expected: fmt.Sprintf("Events of up to %d, and an error beyond", limit),
			Seen: fmt.Sprintf("%d frames and heart-beats in one read", n),
		}
		switch {
		case n == limit && !taken:
			d.ID, d.Problem = "refused-within:Events", "within the limit Events is refused"
			return d
		case n > limit && taken && first.reads == 1:
			d.ID = "accepted-over:Events"
			d.Problem, d.Notes = "over the limit Events is accepted", []string{"If the decoder is not fed one read at a time, set Events to 0."}
			return d
		}
	}
	return nil
}

// countedReads counts the reads that bring bytes. A decoder with a small buffer never gets too many events at once.
type countedReads struct {
	io.Reader
	reads int
}

func (c *countedReads) Read(buffer []byte) (int, error) {
	n, err := c.Reader.Read(buffer)
	if n > 0 {
		c.reads++
	}
	return n, err
}
