package host

import (
	"fmt"
	"time"
)

// Defaults and limits of [Config].
const (
	DefaultBusyTimeout = time.Second
	DefaultMaxBytes    = 64 << 20
	DefaultQueue       = 1024
	DefaultQueueBytes  = 4 << 20
	DefaultMaxPeers    = 128
	DefaultRescan      = time.Second
	DefaultFlush       = time.Second
	DefaultPatience    = 5 * time.Second

	minQueueBytes = 2 << 20 // room for one frame of any size
)

// A Config sets a host's directory and limits. It must not be changed after [Open].
type Config struct {
	// Dir is the directory that the processes share. It is created if it does not exist. It is required.
	Dir string
	// BusyTimeout is how long a storage call waits for other processes, 1 ms to 1 min. The wait can be twice as long if they open or
	// close the storage meanwhile. 0: [DefaultBusyTimeout].
	BusyTimeout time.Duration
	// MaxBytes limits the size of the storage, excluding its write-ahead log. 0: [DefaultMaxBytes].
	MaxBytes int64
	// Queue limits the number of frames queued for each other process. 0: [DefaultQueue].
	Queue int
	// QueueBytes limits the total size of the frames queued for each other process, and is at least 2 MiB. 0: [DefaultQueueBytes].
	QueueBytes int
	// MaxPeers limits the number of other buses that one bus dials, and the number that it accepts. 0: [DefaultMaxPeers].
	MaxPeers int
	// Rescan is the interval of the periodic scan for buses that have joined or left. 0: [DefaultRescan].
	Rescan time.Duration
	// Flush limits the time to send the frames still queued when a bus leaves. 0: [DefaultFlush].
	Flush time.Duration
	// Patience is how long another process may take to identify itself, or to finish a frame that it has begun. 0: [DefaultPatience].
	Patience time.Duration
	// Fault, if not nil, receives errors that no call can return. It may run on any goroutine and inside calls of a bus, so it must not
	// block or call a bus.
	Fault func(error)
}

// Validate returns a [*ConfigError] that names the field of c that is out of range, or nil.
func (c *Config) Validate() error {
	negative := func(d time.Duration) bool { return d < 0 }
	switch {
	case c.Dir == "":
		return &ConfigError{"Dir", "is missing"}
	case c.BusyTimeout != 0 && (c.BusyTimeout < time.Millisecond || c.BusyTimeout > time.Minute):
		return &ConfigError{"BusyTimeout", fmt.Sprintf("must be 0 or between 1ms and 1m0s, got %v", c.BusyTimeout)}
	case c.MaxBytes < 0:
		return &ConfigError{"MaxBytes", fmt.Sprintf("must not be negative, got %d", c.MaxBytes)}
	case c.Queue < 0:
		return &ConfigError{"Queue", fmt.Sprintf("must not be negative, got %d", c.Queue)}
	case c.QueueBytes != 0 && c.QueueBytes < minQueueBytes:
		return &ConfigError{"QueueBytes", fmt.Sprintf("must be 0 or at least %d, got %d", minQueueBytes, c.QueueBytes)}
	case c.MaxPeers < 0:
		return &ConfigError{"MaxPeers", fmt.Sprintf("must not be negative, got %d", c.MaxPeers)}
	case negative(c.Rescan):
		return &ConfigError{"Rescan", fmt.Sprintf("must not be negative, got %v", c.Rescan)}
	case negative(c.Flush):
		return &ConfigError{"Flush", fmt.Sprintf("must not be negative, got %v", c.Flush)}
	case negative(c.Patience):
		return &ConfigError{"Patience", fmt.Sprintf("must not be negative, got %v", c.Patience)}
	}
	return nil
}

// normal returns c with its defaults filled in.
func (c Config) normal() Config {
	or := func(d *time.Duration, value time.Duration) {
		if *d == 0 {
			*d = value
		}
	}
	or(&c.BusyTimeout, DefaultBusyTimeout)
	or(&c.Rescan, DefaultRescan)
	or(&c.Flush, DefaultFlush)
	or(&c.Patience, DefaultPatience)
	if c.MaxBytes == 0 {
		c.MaxBytes = DefaultMaxBytes
	}
	if c.Queue == 0 {
		c.Queue = DefaultQueue
	}
	if c.QueueBytes == 0 {
		c.QueueBytes = DefaultQueueBytes
	}
	if c.MaxPeers == 0 {
		c.MaxPeers = DefaultMaxPeers
	}
	if c.Fault == nil {
		c.Fault = func(error) {}
	}
	return c
}
