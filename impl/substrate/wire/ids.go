package wire

import (
	"crypto/rand"
	"fmt"
	"io"
	"sync"
	"time"
)

// crockford is the alphabet of ids, in the order of their values.
const crockford = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"

// IDs generates the ids of one producer: strictly increasing ULIDs (SUBSTRATE-WIRE-007). It is safe for concurrent use.
type IDs struct {
	now  func() time.Time
	rand io.Reader

	mu   sync.Mutex
	last [16]byte // the latest id: a 48-bit timestamp in ms and 80 random bits; all zero before the first id
}

// NewIDs returns an id generator that takes timestamps from now and random bits from random. A nil random means crypto/rand.
func NewIDs(now func() time.Time, random io.Reader) *IDs {
	if random == nil {
		random = rand.Reader
	}
	return &IDs{now: now, rand: random}
}

// Next returns a new 26-character id. Within one millisecond, or while the clock is behind the previous id, it increments that id. Next
// panics if the random source fails, because only randomness keeps different producers' ids distinct.
func (s *IDs) Next() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	ms := uint64(min(max(s.now().UnixMilli(), 0), 1<<48-1))
	if before := millis(s.last); ms > before || s.last == [16]byte{} {
		s.draw(ms)
	} else if !s.count() {
		s.draw(before + 1)
	}
	return text(s.last)
}

// draw sets s.last to the timestamp ms followed by new random bits.
func (s *IDs) draw(ms uint64) {
	for i := range 6 {
		s.last[i] = byte(ms >> (40 - 8*i))
	}
	if _, err := io.ReadFull(s.rand, s.last[6:]); err != nil {
		panic(fmt.Errorf("mint an id: read 10 random octets: %w", err))
	}
}

// count increments the random part of the last id. It reports false on overflow.
func (s *IDs) count() bool {
	for i := 15; i >= 6; i-- {
		s.last[i]++
		if s.last[i] != 0 {
			return true
		}
	}
	return false
}

func millis(id [16]byte) uint64 {
	var ms uint64
	for _, b := range id[:6] {
		ms = ms<<8 | uint64(b)
	}
	return ms
}

// text encodes an id in Crockford base32, padding its 128 bits with two leading zero bits.
func text(id [16]byte) string {
	var out [26]byte
	var acc uint32
	bits, at := 2, 0
	for _, b := range id {
		acc = acc<<8 | uint32(b)
		for bits += 8; bits >= 5; bits -= 5 {
			out[at] = crockford[acc>>(bits-5)&31]
			at++
		}
	}
	return string(out[:])
}
