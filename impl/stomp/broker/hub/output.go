package hub

import "github.com/assay/assay/impl/stomp/frame"

// Idle reports whether nothing waits to be written and nothing is being written.
func (s *Session) Idle() bool { return len(s.out) == 0 && !s.writing }

func (s *Session) pending() int { return len(s.out) + s.taken }

// emit appends f to what s has to write. An error means that f cannot be said in the version of s.
func (h *Hub) emit(s *Session, f *frame.Frame) error {
	out, err := frame.Append(s.out, s.version, f)
	if err != nil {
		return err
	}
	s.out = out
	s.frames++
	if s.framed {
		s.ends = append(s.ends, len(out))
	}
	h.mark(s)
	return nil
}

// overflow is the problem of s if it has more to write than it may.
func (h *Hub) overflow(s *Session) *Problem {
	if n := s.pending(); n > h.cfg.Limits.Outbound {
		return limit("octets wait to be written", h.cfg.Limits.Outbound, n)
	}
	if s.frames > h.cfg.Limits.OutboundFrames {
		return limit("frames wait to be written", h.cfg.Limits.OutboundFrames, s.frames)
	}
	return nil
}

// Take hands over all that s has to write, in exchange for an empty buffer to fill next; ends tells where
// each frame ends if s is framed, and is valid until the next Take. It reports false if there is nothing or
// the last batch has not been [Hub.Written].
func (h *Hub) Take(s *Session, spare []byte) (batch []byte, ends []int, ok bool) {
	if s.writing || len(s.out) == 0 {
		return nil, nil, false
	}
	batch, ends = s.out, s.ends
	s.out, s.ends, s.frames = spare[:0], nil, 0
	s.taken, s.writing = len(batch), true
	return batch, ends, true
}

// Written tells that the last batch of s was written at now; room for more messages follows from it.
func (h *Hub) Written(s *Session, now int64) {
	s.taken, s.writing = 0, false
	if s.state >= ending {
		return
	}
	if s.clock != nil {
		_ = s.clock.Sent(now)
	}
	h.feed(s)
}
