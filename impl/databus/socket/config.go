package socket

import (
	"fmt"
	"net/http"
	"net/url"
	"time"
)

// Defaults of [Config] and [ServerConfig].
const (
	DefaultTimeout    = 10 * time.Second
	DefaultKeepAlive  = 20 * time.Second
	DefaultQueue      = 4096
	DefaultQueueBytes = 8 << 20
	DefaultMaxConns   = 1024
	DefaultMaxTopics  = 10_000

	minQueueBytes = 2 * MaxMessage
)

// A Config configures a transport. It must not be changed after [New].
type Config struct {
	// URL is the server's ws:// or wss:// address. It is required.
	URL string
	// Client sends the WebSocket handshake request. Nil means http.DefaultClient.
	Client *http.Client
	// Header is sent with the handshake request.
	Header http.Header
	// Timeout applies separately to connecting, each write, the wait for a pong, and the closing handshake. 0: [DefaultTimeout].
	Timeout time.Duration
	// KeepAlive is the interval between pings to the server. 0: [DefaultKeepAlive].
	KeepAlive time.Duration
	// Queue and QueueBytes limit the messages and bytes waiting to be sent. 0: the defaults. QueueBytes is at least 2 MiB.
	Queue, QueueBytes int
	// Ended, if not nil, is called with the reason when a connection ends unexpectedly. It must not block.
	Ended func(error)
}

// Validate returns a [*ConfigError] that names the field of c that is out of range, or nil.
func (c *Config) Validate() error {
	u, err := url.Parse(c.URL)
	if err != nil || u.Scheme != "ws" && u.Scheme != "wss" || u.Host == "" {
		return &ConfigError{"URL", fmt.Sprintf("is not ws://HOST:PORT/ or wss://HOST:PORT/ (%q)", c.URL)}
	}
	if c.Timeout < 0 {
		return &ConfigError{"Timeout", fmt.Sprintf("must not be negative, got %v", c.Timeout)}
	}
	if c.KeepAlive < 0 {
		return &ConfigError{"KeepAlive", fmt.Sprintf("must not be negative, got %v", c.KeepAlive)}
	}
	return validQueue(c.Queue, c.QueueBytes)
}

func validQueue(most, octets int) error {
	if most < 0 {
		return &ConfigError{"Queue", fmt.Sprintf("must not be negative, got %d", most)}
	}
	if octets != 0 && octets < minQueueBytes {
		return &ConfigError{"QueueBytes", fmt.Sprintf("must be 0 or at least %d, got %d", minQueueBytes, octets)}
	}
	return nil
}

// normal returns c with its defaults filled in.
func (c Config) normal() Config {
	or(&c.Timeout, DefaultTimeout)
	or(&c.KeepAlive, DefaultKeepAlive)
	or(&c.Queue, DefaultQueue)
	or(&c.QueueBytes, DefaultQueueBytes)
	if c.Ended == nil {
		c.Ended = func(error) {}
	}
	return c
}

// or sets *at to value if *at is zero.
func or[T int | time.Duration](at *T, value T) {
	if *at == 0 {
		*at = value
	}
}

// A ServerConfig sets a server's limits. The zero value is valid. It must not be changed after [NewServer].
type ServerConfig struct {
	// MaxConns limits concurrent connections; further ones get status 503. 0: [DefaultMaxConns].
	MaxConns int
	// MaxTopics limits the topics that one connection may subscribe to. 0: [DefaultMaxTopics].
	MaxTopics int
	// Queue and QueueBytes limit the messages and bytes queued for one connection. 0: the defaults. QueueBytes is at least 2 MiB.
	Queue, QueueBytes int
	// Timeout applies separately to each write, the wait for a pong, and the closing handshake. 0: [DefaultTimeout].
	Timeout time.Duration
	// KeepAlive is the interval between pings to a client. 0: [DefaultKeepAlive].
	KeepAlive time.Duration
	// Origins are patterns of the hosts whose pages may connect, besides the server's own.
	Origins []string
}

// Validate returns a [*ConfigError] that names the field of c that is out of range, or nil.
func (c *ServerConfig) Validate() error {
	switch {
	case c.MaxConns < 0:
		return &ConfigError{"MaxConns", fmt.Sprintf("must not be negative, got %d", c.MaxConns)}
	case c.MaxTopics < 0:
		return &ConfigError{"MaxTopics", fmt.Sprintf("must not be negative, got %d", c.MaxTopics)}
	case c.Timeout < 0:
		return &ConfigError{"Timeout", fmt.Sprintf("must not be negative, got %v", c.Timeout)}
	case c.KeepAlive < 0:
		return &ConfigError{"KeepAlive", fmt.Sprintf("must not be negative, got %v", c.KeepAlive)}
	}
	return validQueue(c.Queue, c.QueueBytes)
}

// normal returns c with its defaults filled in.
func (c ServerConfig) normal() ServerConfig {
	or(&c.MaxConns, DefaultMaxConns)
	or(&c.MaxTopics, DefaultMaxTopics)
	or(&c.Queue, DefaultQueue)
	or(&c.QueueBytes, DefaultQueueBytes)
	or(&c.Timeout, DefaultTimeout)
	or(&c.KeepAlive, DefaultKeepAlive)
	return c
}
