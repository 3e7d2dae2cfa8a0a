package adapter

import (
	"fmt"
	"time"
)

// Defaults of a Config.
const (
	DefaultTimeout = 30 * time.Second
	DefaultGrace   = 2 * time.Second
	DefaultLimit   = 64 << 20
)

// A Config configures a Conn. The zero value is valid.
type Config struct {
	// Timeout bounds a call whose context has no nearer deadline; 0: DefaultTimeout.
	Timeout time.Duration
	// Limit is the longest reply line, in bytes; 0: DefaultLimit, 64 MiB.
	Limit int
	// Grace is how long Close waits for the adapter to close its output; 0: DefaultGrace.
	Grace time.Duration
	// Record, if not nil, is called with every line, without its line feed. dir is '>' for a request and '<' for
	// adapter output, including malformed output. Record may run on a goroutine other than the caller's, but never
	// concurrently for one direction. It must not retain the slice.
	Record func(dir byte, line []byte)
}

// Validate reports the first field out of range.
func (c Config) Validate() error {
	switch {
	case c.Timeout < 0:
		return fmt.Errorf("adapter config: Timeout %v is negative", c.Timeout)
	case c.Limit < 0:
		return fmt.Errorf("adapter config: Limit %d is negative", c.Limit)
	case c.Grace < 0:
		return fmt.Errorf("adapter config: Grace %v is negative", c.Grace)
	}
	return nil
}
