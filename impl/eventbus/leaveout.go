package eventbus

// leaveOut takes the event at place, which is the newest, out of what s gets. A range of places has no holes, so whatever s has
// buffered in front of that event becomes marks. That way s also keeps no reference to an event that it will not get.
func (s *Subscription) leaveOut(place int64) {
	if pos := s.freeze(); pos < place {
		s.markRange(pos, place)
	}
	s.moveTo(place + 1)
	s.chunk.Store(nil)
}

// markRange turns the events at the places from..to-1 into marks, in their order among the marks that are there.
func (s *Subscription) markRange(from, to int64) {
	b, pending := s.bus, s.marks
	s.marks, s.marked = nil, backlog{}
	for pos := from; pos < to || len(pending) > 0; {
		if len(pending) > 0 && pending[0].at <= pos {
			m := pending[0]
			pending, pos = pending[1:], max(pos, m.skipTo)
			s.mark(mark{at: to, frame: m.frame, counts: m.counts})
			continue
		}
		m := mark{at: to, frame: b.retained.event(pos)}
		if pos >= s.liveFrom {
			m.counts = backlog{frames: 1, octets: b.octetsBefore(pos+1) - b.octetsBefore(pos)}
		}
		s.mark(m)
		pos++
	}
}
