package monitor

import (
	"bytes"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// A watch does not know when an event was published. It does see one that has begun and does not end.

// A pace is what is known of when the bytes of a stream came.
type pace struct {
	heard time.Time // the latest bytes
	// since is when an unfinished event was first seen; zero: there is none, or the relay has not been reading.
	since  time.Time
	events int
	passed bool // an event has been seen to arrive while the stream was open
}

func (p *pace) dispatched() {
	p.since = time.Time{}
	p.events++
}

// smallEvent is a size that no network takes seconds to carry, in bytes.
const smallEvent = 64 << 10

// Heard says when the next pieces of the body have come.
func (s *Stream) Heard(at time.Time) { s.pace.heard = at }

// Paused says that the response has not been read until then, so that the time before proves nothing.
func (s *Stream) Paused(at time.Time) { s.pace.heard, s.pace.since = at, time.Time{} }

// Tick says that nothing more has come by now, and that all before has been decoded. An event may take patience to come whole.
func (s *Stream) Tick(now time.Time, patience time.Duration, compressed bool) {
	if s.parser == nil || !traffic.Typed(s.head.ContentType) {
		return
	}
	p := &s.pace
	if p.events > 0 && !p.passed {
		p.passed = true
		s.m.checked[LawSent]++
		if compressed {
			s.m.checked[LawFlushed]++
		}
	}
	shown, size := s.unfinished()
	switch {
	case size == 0:
		p.since = time.Time{}
	case p.since.IsZero():
		p.since = now
	case now.Sub(p.since) >= patience && (size < smallEvent || now.Sub(p.heard) >= patience):
		s.serverBroke(conformance.Break{
			Law: LawSent, Reason: "a client gets an event only with the blank line behind it", Expected: "a blank line", Timed: true,
			Seen: fmt.Sprintf("none for %v after %q", patience, shown), Symptom: At(shown, NoBlankLine()),
		}, false, shown+"\n")
	}
}

// unfinished returns the last line of an event that lacks its blank line, as a finding may show it, and the size of its data; 0 if there is none.
func (s *Stream) unfinished() (shown string, size int) {
	data, _, partial := s.parser.Block()
	switch {
	case bytes.HasPrefix(partial, []byte("data:")):
		return s.m.show(partial), len(data) + len(partial)
	case len(data) > 0:
		last := data[bytes.LastIndexByte(data[:len(data)-1], '\n')+1 : len(data)-1]
		return s.m.show(append([]byte("data: "), last...)), len(data)
	}
	return "", 0
}

// NotFlushed reports a compressed body that has bytes, of which nothing could be decoded for a while.
func (s *Stream) NotFlushed(coding string, size int, waited time.Duration) {
	symptom := loses(conformance.SymptomDelayed, "Content-Encoding", "Holds events back in its compression, which it does not flush")
	s.serverBroke(conformance.Break{
		Law: LawFlushed, Reason: "a compressed stream is flushed after each event", Expected: "bytes that decode to an event", Timed: true,
		Seen: fmt.Sprintf("%d bytes of %s, which decode to nothing, and no flush for %v", size, coding, waited), Symptom: symptom,
	}, false, "")
}
