package eventbus

import (
	"fmt"
	"math"
	"time"
)

// Dialect selects a variant of the protocol. Each has what the one before it adds.
type Dialect int

// The dialects.
const (
	// Seed is the original protocol. It is the zero value.
	Seed Dialect = iota
	// Later adds epoch tokens, a replay budget, byte fields in warnings, measuring an event before it gets an id, and
	// the rejection of events that cannot be encoded.
	Later
	// Bounded adds tighter default bounds on the bytes of the ring, and queues an MCP app without its HTML if that saves
	// a subscriber from eviction.
	Bounded
)

// String returns "seed", "later" or "bounded".
func (d Dialect) String() string {
	switch d {
	case Seed:
		return "seed"
	case Later:
		return "later"
	case Bounded:
		return "bounded"
	}
	return fmt.Sprintf("Dialect(%d)", int(d))
}

// ParseDialect is the inverse of Dialect.String.
func ParseDialect(s string) (Dialect, error) {
	switch s {
	case "seed":
		return Seed, nil
	case "later":
		return Later, nil
	case "bounded":
		return Bounded, nil
	}
	return Seed, fmt.Errorf(`parse dialect: want "seed", "later" or "bounded", found %q`, s)
}

// Limits and defaults of a Config and of Options.
const (
	DefaultRingSize          = 8000      // events; EVENTBUS-RING-001
	MaxRingSize              = 1_000_000 // events; EVENTBUS-RING-005
	DefaultMaxSubscribers    = 64        // EVENTBUS-LIMIT-001
	DefaultMaxQueued         = 256       // live frames; EVENTBUS-SUBSCRIBE-004
	DefaultMaxQueuedBytes    = 2 << 20   // live bytes; EVENTBUS-SUBSCRIBE-005
	DefaultReplayBudgetBytes = 8 << 20   // bytes; EVENTBUS-REPLAY-010

	maxSafeInteger = 1<<53 - 1 // the largest integer every JSON reader keeps
)

// Limits of the bounds on the ring's bytes, and their defaults in the Bounded dialect.
const (
	DefaultMaxRingBytes          = 8 << 20          // EVENTBUS-RING-008
	LargestRingBytes             = 256 << 20        // EVENTBUS-RING-011
	DefaultOversizedFrameBytes   = 256 << 10        // EVENTBUS-RING-009
	DefaultMaxOversizedRingBytes = 2 << 20          // EVENTBUS-RING-009
	DefaultOversizedRetention    = 60 * time.Second // EVENTBUS-RING-010

	// Forever is the OversizedRetention of events that never expire.
	Forever time.Duration = math.MaxInt64
	// Unlimited is the MaxRingBytes of a ring that counts only events, as the laws of Seed and Later describe it.
	Unlimited int64 = math.MaxInt64
)

// The default of MaxRingBytes in Seed and Later. Their laws know no such bound, so it is one that ordinary events do not meet.
const (
	wideRingBytes     = 64 << 20
	wideBytesPerEvent = LargestRingBytes / MaxRingSize
)

// Config configures a bus. The zero value is valid: each zero field selects its default.
type Config struct {
	// Dialect is the protocol dialect. Default: Seed.
	Dialect Dialect
	// RingSize is the number of events kept for replay, 1 to MaxRingSize. Default: DefaultRingSize. Memory grows with
	// the events stored, not with this number. The ring cannot be disabled (EVENTBUS-RING-007).
	RingSize int
	// MaxSubscribers is how many subscriptions may be attached at a time, 1 or more. Default: DefaultMaxSubscribers.
	MaxSubscribers int
	// MaxQueuedBytes limits the bytes of unconsumed live events per subscriber, 1 to 2^53-1. Default:
	// DefaultMaxQueuedBytes.
	MaxQueuedBytes int64
	// ReplayBudgetBytes limits the replay of one Subscribe from the Later dialect on, in bytes, 1 to 2^53-1. Default:
	// DefaultReplayBudgetBytes.
	ReplayBudgetBytes int64
	// MaxRingBytes limits the bytes of the events kept for replay, 1 to LargestRingBytes, or Unlimited in Seed and
	// Later. The newest event is kept whatever its size. Default: DefaultMaxRingBytes in the Bounded dialect; in the
	// others 64 MiB, or 268 bytes for each event of RingSize if that is more.
	MaxRingBytes int64
	// OversizedFrameBytes is the size from which an event is oversized, 1 to 2^53-1. When an oversized event leaves the
	// ring, all older events leave with it. Default: DefaultOversizedFrameBytes in the Bounded dialect or if one of
	// the next two fields is set; otherwise no event is oversized.
	OversizedFrameBytes int64
	// MaxOversizedRingBytes limits the bytes that oversized events share in the ring, 1 to 2^53-1. Default: the lesser
	// of DefaultMaxOversizedRingBytes and MaxRingBytes.
	MaxOversizedRingBytes int64
	// OversizedRetention is how long an oversized event can be replayed, or Forever. A bus has no timer, so the memory
	// of an expired event is freed by the next call that uses the ring. Default: DefaultOversizedRetention.
	OversizedRetention time.Duration
	// Now provides the timestamps and the ages of events. Default: time.Now. It is called outside the bus's lock, concurrently if
	// several goroutines publish. If it panics, time.Now is used for that event.
	Now func() time.Time
	// Diagnose receives diagnostics one at a time and in order, outside the bus's lock and on a publisher's goroutine.
	// If it is nil, none are produced. A panic in it is ignored.
	Diagnose func(Diagnostic)
}

// Validate reports the first field that is out of its range, as a *ConfigError.
func (c Config) Validate() error {
	if c.MaxRingBytes == Unlimited && c.Dialect < Bounded {
		c.MaxRingBytes = 0
	}
	for _, f := range []struct {
		name            string
		found, min, max int64
	}{
		{"Dialect", int64(c.Dialect), int64(Seed), int64(Bounded)},
		{"RingSize", int64(c.RingSize), 0, MaxRingSize},
		{"MaxSubscribers", int64(c.MaxSubscribers), 0, math.MaxInt32},
		// EVENTBUS-SUBSCRIBE-005
		{"MaxQueuedBytes", c.MaxQueuedBytes, 0, maxSafeInteger},
		// EVENTBUS-REPLAY-010
		{"ReplayBudgetBytes", c.ReplayBudgetBytes, 0, maxSafeInteger},
		// EVENTBUS-RING-011
		{"MaxRingBytes", c.MaxRingBytes, 0, LargestRingBytes},
		{"OversizedFrameBytes", c.OversizedFrameBytes, 0, maxSafeInteger},
		{"MaxOversizedRingBytes", c.MaxOversizedRingBytes, 0, maxSafeInteger},
		{"OversizedRetention", int64(c.OversizedRetention), 0, int64(Forever)},
	} {
		if f.found < f.min || f.found > f.max {
			return &ConfigError{Field: f.name, Found: f.found, Min: f.min, Max: f.max}
		}
	}
	return nil
}

// withDefaults returns c with every zero field replaced, except those of bounds that do not apply.
func (c Config) withDefaults() Config {
	orDefault(&c.RingSize, DefaultRingSize)
	orDefault(&c.MaxSubscribers, DefaultMaxSubscribers)
	orDefault(&c.MaxQueuedBytes, DefaultMaxQueuedBytes)
	orDefault(&c.ReplayBudgetBytes, DefaultReplayBudgetBytes)
	if c.Dialect >= Bounded {
		orDefault(&c.MaxRingBytes, DefaultMaxRingBytes)
	}
	orDefault(&c.MaxRingBytes, max(wideRingBytes, wideBytesPerEvent*int64(c.RingSize)))
	if c.Dialect >= Bounded || c.OversizedFrameBytes != 0 || c.MaxOversizedRingBytes != 0 || c.OversizedRetention != 0 {
		orDefault(&c.OversizedFrameBytes, DefaultOversizedFrameBytes)
		orDefault(&c.MaxOversizedRingBytes, min(DefaultMaxOversizedRingBytes, c.MaxRingBytes))
		orDefault(&c.OversizedRetention, DefaultOversizedRetention)
	}
	return c
}

func orDefault[N int | ~int64](n *N, d N) {
	if *n == 0 {
		*n = d
	}
}
