package parts

import "slices"

// beginReads has every subscriber wait in a read, and returns those that do.
func (p *queuePlayer) beginReads() (readers []*subscriber) {
	p.drainAll()
	if !p.BlockingReader || p.heldUpBeside(nil) {
		return nil
	}
	for _, s := range p.open {
		if !s.ended {
			p.read(s)
			readers = append(readers, s)
		}
	}
	return readers
}

// read begins a read unless one is waiting, and judges what has become of it.
func (p *queuePlayer) read(s *subscriber) {
	if !s.waiting {
		p.do(p.judge, Call{Method: Wait, Number: s.number})
	}
	p.do(p.judge, Call{Method: Woken, Number: s.number})
}

// wake publishes to readers that wait. All but the first event are there before their read begins.
func (p *queuePlayer) wake(n int) {
	readers := p.beginReads()
	p.wakeReaders(readers)
	if more := p.room(n - 1); len(readers) > 0 && more > 0 {
		p.publish(more)
		for range more {
			for _, s := range readers {
				p.read(s)
			}
		}
	}
}

// wakeReaders leaves no read waiting, which would take an event at a time that the model does not know.
func (p *queuePlayer) wakeReaders(readers []*subscriber) {
	if len(readers) == 0 {
		return
	}
	// The model learns only afterwards that a reader has taken the event at once, so it cannot yet judge the publisher.
	p.do(p.judgeResult, p.publishCall())
	for i, s := range readers {
		judge := p.judgeResult
		if i == len(readers)-1 {
			judge = p.judge
		}
		if s.waiting {
			p.reached[markWoken] = true
		} else {
			p.do(p.judgeResult, Call{Method: Wait, Number: s.number})
		}
		p.do(judge, Call{Method: Woken, Number: s.number})
	}
}

func (p *queuePlayer) wakeByClosing(s *subscriber) {
	readers := p.beginReads()
	if slices.Contains(readers, s) {
		p.do(p.judge, Call{Method: Close, Number: s.number})
		if s.waiting {
			p.read(s)
		}
	}
	p.wakeReaders(slices.DeleteFunc(readers, func(other *subscriber) bool { return other == s }))
}
