package eventbus

import (
	"cmp"
	"math"
	"time"
)

// bounds is what a bus needs to keep its ring within the limits on bytes and age. Its zero value is not valid.
type bounds struct {
	ringBytes int64
	// oversizedFrom is the size of the smallest oversized event; math.MaxInt64: there is none.
	oversizedFrom int64
	// nextOctets is at most the value of Bus.octets above which the ring has too many bytes, so that a publication below it need
	// not measure the ring.
	nextOctets int64

	oversized      []oversizedEvent // oldest first; the first ones may have left the ring
	oversizedBytes int64            // of those
}

type oversizedEvent struct {
	place, size int64
	storedAt    float64 // ms
}

func newBounds(c Config) bounds {
	return bounds{ringBytes: c.MaxRingBytes, oversizedFrom: cmp.Or(c.OversizedFrameBytes, math.MaxInt64), nextOctets: c.MaxRingBytes}
}

// boundsBytes reports whether the ring depends on the sizes of events.
func (c *Config) boundsBytes() bool { return c.MaxRingBytes != Unlimited || c.OversizedFrameBytes != 0 }

// bound drops the oldest events until the ring, whose newest event has just been stored, is within its bounds.
func (b *Bus) bound(size int64, now float64) {
	r := &b.bounds
	// EVENTBUS-RING-009
	if size >= r.oversizedFrom {
		r.oversized = append(r.oversized, oversizedEvent{place: b.last, size: size, storedAt: now})
		r.oversizedBytes += size
	}
	// EVENTBUS-RING-008
	if b.octets > r.nextOctets {
		for b.first < b.last && b.octets-b.octetsBefore(b.first) > r.ringBytes {
			b.first++
		}
		r.nextOctets = b.octetsBefore(b.first) + r.ringBytes
	}
	b.dropOversized(now)
}

// dropOversized drops the oversized events that have expired or exceed their share, each with all older events.
func (b *Bus) dropOversized(now float64) {
	r := &b.bounds
	for len(r.oversized) > 0 {
		oldest := r.oversized[0]
		// EVENTBUS-RING-009
		overShare := r.oversizedBytes > b.config.MaxOversizedRingBytes && oldest.place < b.last
		// EVENTBUS-RING-010
		expired := now-oldest.storedAt >= float64(b.config.OversizedRetention)/float64(time.Millisecond)
		if oldest.place >= b.first && !overShare && !expired {
			break
		}
		b.first = max(b.first, oldest.place+1)
		r.oversized, r.oversizedBytes = r.oversized[1:], r.oversizedBytes-oldest.size
	}
	b.release()
}

// ageClock returns the time against which the ages of events are measured. It must be called outside the lock, as Config.Now is.
func (b *Bus) ageClock() float64 {
	if b.config.OversizedFrameBytes == 0 {
		return 0
	}
	return b.clock.millis()
}

// unneededBytes is how much the oldest chunk may hold of events that nobody needs, in a ring with a bound on its bytes.
const unneededBytes = 256 << 10

// releaseSlots lets go of the unneeded events in the oldest chunk, since a chunk of large events alone can exceed the ring's bound
// many times. Consumers read a chunk without a lock, so it is replaced and not changed.
func (b *Bus) releaseSlots() {
	c := b.retained.at(0)
	held := c.base + int64(c.released)
	if b.octetsBefore(b.first)-b.octetsBefore(held) <= unneededBytes {
		return
	}
	b.lookup()
	until := min(b.first, b.needed, c.base+int64(len(c.slots)))
	if until <= held {
		return
	}
	b.retained.releaseBefore(until)
	for _, s := range b.subs {
		s.chunk.CompareAndSwap(c, nil)
	}
}
