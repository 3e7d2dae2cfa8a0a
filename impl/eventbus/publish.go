package eventbus

import "sync"

// Publish assigns the next id to the event, stores it for replay and delivers it to every subscriber. It returns the
// event and true, or false if the bus is closed or, from the Later dialect on, the event cannot be encoded. It never panics
// or waits for a consumer, and makes one allocation if the payload is in.Data.
func (b *Bus) Publish(in Input) (*Event, bool) { return b.publish(in, true) }

// Retain is Publish for an event that only a replay delivers: those who are subscribed do not get it, and see a gap in the ids.
//
// EVENTBUS-PUBLISH-009
func (b *Bus) Retain(in Input) (*Event, bool) { return b.publish(in, false) }

func (b *Bus) publish(in Input, deliver bool) (*Event, bool) {
	e := b.event(in)
	now := e.Timestamp
	// EVENTBUS-RING-010: a timestamp that the publisher gives does not make an event older.
	if len(in.Meta) > 0 {
		now = b.ageClock()
	}
	// EVENTBUS-PUBLISH-008: ahead of the id. EVENTBUS-QUEUE-009: the seed dialect puts it off.
	if e.rest != nil && b.config.Dialect >= Later {
		if err := b.encode(e); err != nil {
			b.refuse(e)
			return nil, false
		}
	}
	size, known := 0, e.rest == nil || b.config.Dialect >= Later
	if known {
		size = e.sizeButID()
	}
	breathe()
	b.mu.Lock()
	if !known && !b.closed && (b.config.boundsBytes() || b.someoneBuffers()) {
		// A marshaler may call the bus, so the lock is not held over it.
		b.thaw()
		b.mu.Unlock()
		err := b.encode(e)
		known = err == nil
		if known {
			size = e.sizeButID()
		}
		b.mu.Lock()
		if err != nil && !b.closed {
			// EVENTBUS-PUBLISH-007
			b.report(sizingFailed(e))
		}
	}
	// EVENTBUS-PUBLISH-002
	if b.closed {
		b.mu.Unlock()
		return nil, false
	}
	var after aftermath
	if deliver {
		b.append(e, size, known, now, &after)
	} else {
		b.store(e, size, known, now)
		for _, s := range b.subs {
			s.leaveOut(b.last)
		}
		b.release()
	}
	b.announce()
	reported := b.diagnostics.pending()
	b.mu.Unlock()
	if after != (aftermath{}) {
		after.run()
	}
	if reported {
		b.flush()
	}
	return e, true
}

// store numbers e and puts it into the ring. It is given the size without the id, and returns the whole size. If the size is not
// known the event counts as no octets.
func (b *Bus) store(e *Event, size int, known bool, now float64) int64 {
	b.last++
	place := b.last
	// EVENTBUS-ID-001
	e.ID = b.lastID()
	e.before = b.octets
	if known {
		size += digits(e.ID)
	}
	b.octets += int64(size)
	// EVENTBUS-RING-004: ahead of the fan-out.
	b.retained.add(place, e)
	// EVENTBUS-RING-001, EVENTBUS-RING-002
	if place-b.first >= int64(b.config.RingSize) {
		b.first++
		if end, _ := b.retained.oldestEnd(); end <= b.first && (end <= b.needed || place >= b.nextLookup) {
			b.release()
		}
	}
	if r := &b.bounds; b.octets > r.nextOctets || int64(size) >= r.oversizedFrom || len(r.oversized) > 0 {
		b.bound(int64(size), now)
	}
	return int64(size)
}

// append stores e and offers it to every subscriber.
func (b *Bus) append(e *Event, sizeButID int, known bool, now float64, after *aftermath) {
	size := b.store(e, sizeButID, known, now)
	place := b.last
	// EVENTBUS-PUBLISH-006
	if place >= b.nextPlace || b.octets >= b.nextOctets || b.warned > 0 || len(b.frozen) > 0 {
		a := arrival{event: e, place: place, size: size, known: known}
		if b.config.Dialect >= Bounded && e.Type == "session_update" {
			a.fallback = sync.OnceValue(func() *Event { return textFallback(e) })
		}
		b.admitAll(a, after)
	} else {
		for i := len(b.waiting) - 1; i >= 0; i-- {
			b.waiting[i].handOver(e, place, after)
		}
	}
}

// announce lets consumers take what was appended.
func (b *Bus) announce() {
	breathe()
	b.newest.Store(b.last)
	breathe()
	b.thaw()
}

// someoneBuffers says whether an event published now would be kept for a subscriber. If not, consumers are held off so that
// it stays so until the lock is given back.
func (b *Bus) someoneBuffers() bool {
	for _, s := range b.subs {
		if s.waiters.empty() && b.last+1-s.from(s.freeze())+s.marked.frames < s.capacity {
			return true
		}
	}
	return false
}

// encode makes the text of what e holds besides an encoded payload. A value that needs no more than that is let go.
func (b *Bus) encode(e *Event) error {
	var used *encoder
	err := e.encode(func() *encoder {
		used = b.pool.Get().(*encoder)
		return used
	})
	if used != nil {
		b.pool.Put(used)
	}
	if err == nil && len(e.rest.meta) == 0 {
		e.data, e.rest = e.rest.data, nil
	}
	return err
}

// refuse reports an event that is not published.
func (b *Bus) refuse(e *Event) {
	b.mu.Lock()
	if !b.closed {
		b.report(sizingFailed(e))
	}
	b.mu.Unlock()
	b.flush()
}
