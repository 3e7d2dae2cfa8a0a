package eventbus

import (
	"fmt"
	"math"
	"time"
)

// Dialect selects one of the two variants of the protocol.
type Dialect int

// The dialects.
const (
	// Seed is the original protocol. It is the zero value.
	Seed Dialect = iota
	// Later adds epoch tokens, a replay budget, byte fields in warnings, measuring an event before it gets an id, and
	// the rejection of events that cannot be encoded.
	Later
)

// String returns "seed" or "later".
func (d Dialect) String() string {
	switch d {
	case Seed:
		return "seed"
	case Later:
		return "later"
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
	}
	return Seed, fmt.Errorf(`parse dialect: want "seed" or "later", found %q`, s)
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
	// ReplayBudgetBytes limits the replay of one Subscribe in the Later dialect, in bytes, 1 to 2^53-1. Default:
	// DefaultReplayBudgetBytes.
	ReplayBudgetBytes int64
	// Now provides the timestamps of events. Default: time.Now. It is called outside the bus's lock, concurrently if
	// several goroutines publish. If it panics, time.Now is used for that event.
	Now func() time.Time
	// Diagnose receives diagnostics one at a time and in order, outside the bus's lock and on a publisher's goroutine.
	// If it is nil, none are produced. A panic in it is ignored.
	Diagnose func(Diagnostic)
}

// Validate reports the first field that is out of its range, as a *ConfigError.
func (c Config) Validate() error {
	for _, f := range []struct {
		name            string
		found, min, max int64
	}{
		{"Dialect", int64(c.Dialect), int64(Seed), int64(Later)},
		{"RingSize", int64(c.RingSize), 0, MaxRingSize},
		{"MaxSubscribers", int64(c.MaxSubscribers), 0, math.MaxInt32},
		// EVENTBUS-SUBSCRIBE-005
		{"MaxQueuedBytes", c.MaxQueuedBytes, 0, maxSafeInteger},
		// EVENTBUS-REPLAY-010
		{"ReplayBudgetBytes", c.ReplayBudgetBytes, 0, maxSafeInteger},
	} {
		if f.found < f.min || f.found > f.max {
			return &ConfigError{Field: f.name, Found: f.found, Min: f.min, Max: f.max}
		}
	}
	return nil
}

// withDefaults returns c with every zero field replaced.
func (c Config) withDefaults() Config {
	orDefault(&c.RingSize, DefaultRingSize)
	orDefault(&c.MaxSubscribers, DefaultMaxSubscribers)
	orDefault(&c.MaxQueuedBytes, DefaultMaxQueuedBytes)
	orDefault(&c.ReplayBudgetBytes, DefaultReplayBudgetBytes)
	return c
}

func orDefault[N int | int64](n *N, d N) {
	if *n == 0 {
		*n = d
	}
}
