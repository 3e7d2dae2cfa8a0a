package hub

import (
	"slices"

	"github.com/assay/assay/impl/stomp/frame"
)

const (
	// segmentSize is the length from which a session's buffer is sealed, so that a long backlog is never copied to grow.
	segmentSize = 256 << 10
	// sliceSize is how much of shared octets one Take copies. Each stalled connection holds that much of its own.
	sliceSize = 64 << 10
	// segmentCost is what a segment costs beyond its octets, about.
	segmentCost = 96
)

// output is what waits to be written to one session: the sealed segments, and then out.
type output struct {
	sealed  []segment
	offset  int // octets of the first segment that were taken
	behind  int // octets in sealed that were not
	out     []byte
	ends    []int // where each frame in out ends, if framed
	open    int   // frames in out
	frames  int   // frames in out and sealed
	framed  bool
	taken   int  // octets that the driver is writing
	writing bool // between Take and Written
}

// A segment is a run of whole frames. The last of them may end with octets that other sessions wait for too.
type segment struct {
	own    []byte
	tail   *tail
	ends   []int
	frames int
}

// A tail is the part of a MESSAGE that is the same for all subscribers of one version: the sender's headers and the body.
type tail struct {
	octets []byte
	users  int // segments
}

func (g *segment) shared() []byte {
	if g.tail == nil {
		return nil
	}
	return g.tail.octets
}

func (g *segment) len() int { return len(g.own) + len(g.shared()) }

// Idle reports whether nothing waits to be written and nothing is being written.
func (s *Session) Idle() bool { return s.pending() == 0 }

func (s *Session) pending() int { return s.behind + len(s.out) + s.taken }

// emit appends f to what s has to write. An error means that f cannot be said in the version of s.
func (h *Hub) emit(s *Session, f *frame.Frame) error { return h.emitWith(s, f, nil) }

// emitWith is emit for a frame whose header lines go on in t, if there is one.
func (h *Hub) emitWith(s *Session, f *frame.Frame, t *tail) error {
	if len(s.out) >= segmentSize {
		h.seal(s, nil)
	}
	out, err := frame.Append(s.out, s.version, f)
	if err != nil {
		return err
	}
	rest := 0
	if t != nil {
		out, rest = out[:len(out)-len("\n\x00")], len(t.octets)
	}
	if s.Idle() {
		s.reading.restart(h.now)
	}
	h.backlog += len(out) - len(s.out)
	s.out = out
	s.open++
	s.frames++
	if s.framed {
		s.ends = append(s.ends, len(out)+rest)
	}
	if t != nil {
		h.seal(s, t)
	}
	h.mark(s)
	return nil
}

// emitBeat appends a heart-beat to what s has to write.
func (h *Hub) emitBeat(s *Session) {
	before := len(s.out)
	s.out = append(s.out, '\n')
	h.backlog += len(s.out) - before
	if s.framed {
		s.ends = append(s.ends, len(s.out))
	}
	h.mark(s)
}

// seal makes a segment of the buffer of s and of t, which may be nil.
func (h *Hub) seal(s *Session, t *tail) {
	g := segment{own: slices.Clone(s.out), tail: t, ends: s.ends, frames: s.open}
	s.sealed = append(s.sealed, g)
	s.behind += g.len()
	s.out, s.ends, s.open = s.out[:0], nil, 0
	h.backlog += segmentCost
	if t != nil {
		if t.users++; t.users == 1 {
			h.backlog += len(t.octets)
		}
	}
}

// free undoes what seal has counted, and clears g.
func (h *Hub) free(s *Session, g *segment) {
	s.frames -= g.frames
	h.backlog -= segmentCost + len(g.own)
	if t := g.tail; t != nil {
		if t.users--; t.users == 0 {
			h.backlog -= len(t.octets)
		}
	}
	*g = segment{}
}

// truncate drops what s has to write behind its first n segments.
func (h *Hub) truncate(s *Session, n int) {
	for i := n; i < len(s.sealed); i++ {
		s.behind -= s.sealed[i].len()
		h.free(s, &s.sealed[i])
	}
	h.backlog -= len(s.out)
	s.frames -= s.open
	s.sealed, s.out, s.ends, s.open = slices.Clone(s.sealed[:n]), nil, nil, 0
}

// Take hands over the next octets that s has to write, in exchange for an empty buffer. The batch is the caller's. If s is framed it
// holds whole frames, and ends tells where each ends. Take reports false if there is nothing or the last batch has not been
// [Hub.Written].
func (h *Hub) Take(s *Session, spare []byte) (batch []byte, ends []int, ok bool) {
	switch {
	case s.writing || s.Idle():
		return nil, nil, false
	case len(s.sealed) > 0:
		batch, ends = h.takeSealed(s, spare[:0])
	default:
		batch, ends = s.out, s.ends
		h.backlog -= len(batch)
		s.out, s.ends, s.open, s.frames = spare[:0], nil, 0, 0
	}
	s.taken, s.writing = len(batch), true
	return batch, ends, true
}

func (h *Hub) takeSealed(s *Session, batch []byte) (_ []byte, ends []int) {
	if first := s.sealed[0]; first.tail == nil && s.offset == 0 {
		s.behind -= len(first.own)
		h.free(s, &s.sealed[0])
		s.sealed = s.sealed[1:]
		return first.own, first.ends
	}
	for len(s.sealed) > 0 && len(batch) < sliceSize {
		g := &s.sealed[0]
		for _, end := range g.ends {
			ends = append(ends, len(batch)+end)
		}
		from, to := s.offset, g.len()
		if !s.framed {
			to = min(to, from+sliceSize-len(batch))
		}
		own := len(g.own)
		batch = append(batch, g.own[min(from, own):min(to, own)]...)
		batch = append(batch, g.shared()[max(from-own, 0):max(to-own, 0)]...)
		s.behind -= to - from
		if s.offset = to; to == g.len() {
			h.free(s, g)
			s.sealed, s.offset = s.sealed[1:], 0
		}
	}
	return batch, ends
}

// Written tells that the last batch of s was written at now; room for more messages follows from it.
func (h *Hub) Written(s *Session, now int64) {
	h.now = now
	s.reading.advance(s.taken, h.cfg.Limits.Credit, now)
	s.taken, s.writing = 0, false
	// Ahead of the queues, which would take all the room each time.
	h.resume()
	if s.state >= ending {
		return
	}
	if s.clock != nil {
		_ = s.clock.Sent(now)
	}
	h.feed(s)
}
