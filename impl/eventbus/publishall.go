package eventbus

// slab is how many events of one PublishAll lie together in memory.
const slab = 32

// slabPayload is the largest payload in a slab. One event keeps the payloads of its whole slab in memory.
const slabPayload = 8 << 10

// PublishAll publishes all of in, in order, and returns the number published and the last id. It is equivalent to
// repeated calls of Publish, and other publishers may interleave. It is cheaper, because it reads the clock and takes
// the lock once for up to 32 events with encoded payloads; such a group is allocated and freed together.
func (b *Bus) PublishAll(in []Input) (published int, last int64) {
	for len(in) > 0 {
		n := 0
		for n < len(in) && n < slab && in[n].encoded() && len(in[n].Data.json) <= slabPayload {
			n++
		}
		if n < 2 {
			if e, ok := b.Publish(in[0]); ok {
				published, last = published+1, e.ID
			}
			in = in[1:]
			continue
		}
		events := make([]Event, n)
		stamp := b.clock.millis()
		for i := range events {
			// Not as a whole: to move a struct to where the collector looks costs a call while it works.
			e := &events[i]
			e.Type, e.Originator, e.Timestamp, e.data = in[i].Type, in[i].Originator, stamp, in[i].Data
		}
		in = in[n:]
		if !b.publishSlab(events) {
			break
		}
		published, last = published+n, events[n-1].ID
	}
	return published, last
}

// encoded says that the event of in needs nothing but its fields.
func (in *Input) encoded() bool {
	return (in.Value == nil || !in.Data.IsZero()) && len(in.Meta) == 0
}

// publishSlab publishes events, unless the bus is closed.
func (b *Bus) publishSlab(events []Event) bool {
	var after aftermath
	b.mu.Lock()
	if b.closed {
		b.mu.Unlock()
		return false
	}
	for i := range events {
		b.append(&events[i], events[i].sizeButID(), true, events[i].Timestamp, &after)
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
	return true
}
