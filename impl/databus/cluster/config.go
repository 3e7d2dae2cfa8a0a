package cluster

import (
	"encoding/json"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/impl/databus/owner"
	"github.com/assay/assay/impl/databus/record"
	"github.com/assay/assay/impl/databus/signal"
	"github.com/assay/assay/impl/databus/writer"
)

// Defaults of [Config], in milliseconds.
const (
	DefaultHeartbeat = 3000
	DefaultTTL       = 10000
)

// A Channel carries frames to the other tabs of the cluster, never back to the sender.
type Channel interface {
	Post(f signal.Frame) error
	Close()
}

// A Clock provides a tab's time and timers, in milliseconds.
type Clock interface {
	Now() int64
	// After calls f once after ms; Every calls f every ms. Both return a function that stops the timer.
	After(ms int64, f func()) (stop func())
	Every(ms int64, f func()) (stop func())
}

// A Config holds a cluster's identity, settings and dependencies. It must not be changed after [New].
type Config struct {
	Rules Rules
	// ClusterKey and Prefix name the cluster. An empty Prefix means [record.DefaultPrefix].
	ClusterKey, Prefix string
	// TabID and WorkerID are required. A tab keeps its TabID across a reload, but gets a new WorkerID (DATABUS-IDENTITY-001).
	TabID, WorkerID string
	// Heartbeat is the heartbeat interval, and TTL the heartbeat age after which a worker counts as dead, in milliseconds. 0: the
	// defaults. With a TTL of less than two heartbeats, live workers can be declared dead (DATABUS-TTL-003).
	Heartbeat, TTL int64
	// MaxActive is how many workers are eligible for new routes. 0 means 3 (DATABUS-OWNER-002).
	MaxActive int
	// Visibility is the page's initial visibility. Empty means visible.
	Visibility record.Visibility
	// Storage is shared with the other tabs. If it is nil, the cluster runs in local mode (DATABUS-DEGRADE-001).
	Storage writer.Storage
	// Open opens the named channel, on each Start and PageShow. If Open is nil or fails, the cluster runs in local mode.
	Open func(name string) (Channel, error)
	// Clock is required.
	Clock Clock
	// Defer runs a function once, after the current task. It is required.
	Defer func(func())

	// OnAssign, if not nil, subscribes the transport to a topic. It may be called again for an assigned topic (DATABUS-SUBSCRIBE-005).
	OnAssign func(topic string)
	// OnRelease, if not nil, unsubscribes the transport from a topic that was assigned.
	OnRelease func(topic string)
	// OnPublish, if not nil, publishes on the transport.
	OnPublish func(topic string, data json.RawMessage)
	// OnEvent, if not nil, receives the events of other tabs.
	OnEvent func(e signal.Event)
}

// Validate returns a [*ConfigError] that names the field of c that is out of range, or nil.
func (c *Config) Validate() error {
	switch {
	case !isID(c.TabID):
		return &ConfigError{"TabID", badID(c.TabID)}
	case !isID(c.WorkerID):
		return &ConfigError{"WorkerID", badID(c.WorkerID)}
	case strings.Contains(c.Prefix, "\x00") || len(c.Prefix) > record.MaxID:
		return &ConfigError{"Prefix", fmt.Sprintf("contains a NUL or is longer than %d octets (%d)", record.MaxID, len(c.Prefix))}
	case c.Heartbeat < 0:
		return &ConfigError{"Heartbeat", fmt.Sprintf("must not be negative, got %d ms", c.Heartbeat)}
	case c.TTL < 0:
		return &ConfigError{"TTL", fmt.Sprintf("must not be negative, got %d ms", c.TTL)}
	case c.MaxActive < 0:
		return &ConfigError{"MaxActive", fmt.Sprintf("must not be negative, got %d", c.MaxActive)}
	case c.Visibility != "" && c.Visibility != record.Visible && c.Visibility != record.Hidden:
		return &ConfigError{"Visibility", "is unknown"}
	case c.Clock == nil:
		return &ConfigError{"Clock", "is missing"}
	case c.Defer == nil:
		return &ConfigError{"Defer", "is missing"}
	}
	return c.Rules.Validate()
}

// Validate returns a [*ConfigError] that names the rule that is out of range, or nil.
func (r *Rules) Validate() error {
	switch {
	case r.Release > ReleaseInverted:
		return &ConfigError{"Rules.Release", "is unknown"}
	case r.Gone > GoneNever:
		return &ConfigError{"Rules.Gone", "is unknown"}
	case r.Guard > writer.Every:
		return &ConfigError{"Rules.Guard", "is unknown"}
	case r.DropAfter < 0:
		return &ConfigError{"Rules.DropAfter", "is negative"}
	}
	return nil
}

func isID(id string) bool { return id != "" && len(id) <= record.MaxID && utf8.ValidString(id) }

// badID describes an invalid id for an error message.
func badID(id string) string {
	return fmt.Sprintf("is empty, longer than %d octets (%d) or not valid UTF-8", record.MaxID, len(id))
}

// normal returns c with its defaults filled in.
func (c Config) normal() Config {
	if c.Heartbeat == 0 {
		c.Heartbeat = DefaultHeartbeat
	}
	if c.TTL == 0 {
		c.TTL = DefaultTTL
	}
	if c.MaxActive == 0 {
		c.MaxActive = owner.DefaultMaxActive
	}
	if c.Visibility == "" {
		c.Visibility = record.Visible
	}
	if c.OnAssign == nil {
		c.OnAssign = func(string) {}
	}
	if c.OnRelease == nil {
		c.OnRelease = func(string) {}
	}
	if c.OnPublish == nil {
		c.OnPublish = func(string, json.RawMessage) {}
	}
	if c.OnEvent == nil {
		c.OnEvent = func(signal.Event) {}
	}
	return c
}
