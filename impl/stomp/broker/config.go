package broker

import (
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/assay/assay/impl/stomp/broker/hub"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/heartbeat"
)

// Limits bounds the memory that peers can make a broker use; see [hub.Limits] for each limit and what happens when it
// is reached.
type Limits = hub.Limits

// Stats holds a broker's counters; see [hub.Stats].
type Stats = hub.Stats

// Destination holds the statistics of one destination; see [hub.DestinationStats].
type Destination = hub.DestinationStats

// Problem is the reason why a broker refused a frame or ended a session with ERROR; see [hub.Problem].
type Problem = hub.Problem

// DefaultLimits returns the limits used for zero fields of [Limits].
func DefaultLimits() Limits { return hub.DefaultLimits() }

// Config configures a broker. The zero Config is a broker for tests: all versions, no authentication, any host, no
// heart-beats. It must not be changed after [New].
type Config struct {
	// Server is the server header of CONNECTED (STOMP-CONNECT-012). Default "assay/1".
	Server string
	// Versions lists the versions offered. Default: 1.0, 1.1 and 1.2.
	Versions []frame.Version
	// Hosts lists the virtual hosts accepted; they share all destinations. Empty: any host header, or none.
	Hosts []string
	// Credentials maps logins to passcodes. Nil: anybody may connect, unless Authenticate is set.
	Credentials map[string]string
	// Authenticate, if set, is used instead of Credentials. A non-nil error rejects the connection, and its text is
	// sent to the peer. It may block until ctx is done, and is called concurrently.
	Authenticate func(ctx context.Context, login, passcode string) error
	// HeartBeat is what the broker can send and wants to receive. Zero: no heart-beats.
	HeartBeat heartbeat.Pair
	// Tolerance is how long a peer may stay silent beyond its heart-beat interval, in whole milliseconds. Default 1 s.
	Tolerance time.Duration
	// ConnectTimeout is how long a peer has to send CONNECT, in whole milliseconds. Default 10 s.
	ConnectTimeout time.Duration
	// StallTimeout is how long a full connection has to read, or to acknowledge, the next Limits.Credit bytes while a
	// sender waits for it, in whole milliseconds. Default 20 s, since TCP can hide the progress of a slow reader for
	// more than 10 s.
	StallTimeout time.Duration
	// WriteTimeout is how long one write may block before the connection is closed. Default 60 s.
	WriteTimeout time.Duration
	// LingerTimeout is how long the broker keeps reading after its last frame, so that the peer receives that frame
	// rather than a reset. It also bounds writing an ERROR and the frames queued before it. A subscriber that is ended as
	// too slow has WriteTimeout for each instead. Default 2 s.
	LingerTimeout time.Duration
	// LingerBytes is the most that the broker reads while lingering. Default 64 MiB.
	LingerBytes int
	// MaxDeliveries is how often a message is delivered before a NACK sends it to its dead-letter queue.
	// Default 5.
	MaxDeliveries int
	// DeadLetter is the prefix that turns a destination into the name of its dead-letter queue. Default
	// "/queue/dead-letter".
	DeadLetter string
	// Limits bounds memory.
	Limits Limits
	// Origins lists patterns of the hosts whose web pages may open a WebSocket, besides the broker's own; see
	// [path.Match]. "*" allows all.
	Origins []string
	// Logger logs connections (debug) and rejections (info), with keys conn, remote and error. Nil disables logging.
	Logger *slog.Logger
}

// Validate reports every field that is out of range, by name.
func (c Config) Validate() error {
	var errs []error
	for _, d := range []struct {
		name  string
		value time.Duration
	}{
		{"tolerance", c.Tolerance},
		{"connect timeout", c.ConnectTimeout},
		{"stall timeout", c.StallTimeout},
		{"write timeout", c.WriteTimeout},
		{"linger timeout", c.LingerTimeout},
	} {
		if d.value < 0 {
			errs = append(errs, fmt.Errorf("%s: %v is negative", d.name, d.value))
		}
	}
	if c.Tolerance > 0 && c.Tolerance < time.Millisecond {
		errs = append(errs, fmt.Errorf("tolerance: %v is less than a millisecond", c.Tolerance))
	}
	if c.ConnectTimeout > 0 && c.ConnectTimeout < time.Millisecond {
		errs = append(errs, fmt.Errorf("connect timeout: %v is less than a millisecond", c.ConnectTimeout))
	}
	if c.StallTimeout > 0 && c.StallTimeout < time.Millisecond {
		errs = append(errs, fmt.Errorf("stall timeout: %v is less than a millisecond", c.StallTimeout))
	}
	if c.LingerBytes < 0 {
		errs = append(errs, fmt.Errorf("linger bytes: %d is negative", c.LingerBytes))
	}
	inner := c.hub("")
	inner.Tolerance, inner.ConnectTimeout, inner.StallTimeout = max(inner.Tolerance, 0), max(inner.ConnectTimeout, 0), max(inner.StallTimeout, 0)
	errs = append(errs, inner.Validate())
	return errors.Join(errs...)
}

func (c Config) hub(instance string) hub.Config {
	return hub.Config{
		Server:         c.Server,
		Instance:       instance,
		Versions:       c.Versions,
		Hosts:          c.Hosts,
		HeartBeat:      c.HeartBeat,
		Tolerance:      c.Tolerance.Milliseconds(),
		ConnectTimeout: c.ConnectTimeout.Milliseconds(),
		StallTimeout:   c.StallTimeout.Milliseconds(),
		MaxDeliveries:  c.MaxDeliveries,
		DeadLetter:     c.DeadLetter,
		Limits:         c.Limits,
	}
}

func (c Config) defaults() Config {
	if c.ConnectTimeout == 0 {
		c.ConnectTimeout = 10 * time.Second
	}
	if c.WriteTimeout == 0 {
		c.WriteTimeout = time.Minute
	}
	if c.LingerTimeout == 0 {
		c.LingerTimeout = 2 * time.Second
	}
	if c.LingerBytes == 0 {
		c.LingerBytes = 64 << 20
	}
	if c.Logger == nil {
		c.Logger = slog.New(slog.DiscardHandler)
	}
	return c
}

var errDenied = errors.New("unknown login or wrong passcode")

func (c *Config) authenticate(ctx context.Context, login, passcode string) error {
	if c.Authenticate != nil {
		ctx, cancel := context.WithTimeout(ctx, max(c.ConnectTimeout, time.Millisecond))
		defer cancel()
		return c.Authenticate(ctx, login, passcode)
	}
	if c.Credentials == nil {
		return nil
	}
	want, known := c.Credentials[login]
	if subtle.ConstantTimeCompare([]byte(want), []byte(passcode)) == 0 || !known {
		return errDenied
	}
	return nil
}
