package databus

import (
	"fmt"

	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/record"
)

// A Config configures a bus. It must not be changed after [New].
type Config struct {
	// Transport is the connection to the server. It is required, and must not be shared with another bus.
	Transport   Transport
	Environment Environment
	Rules       cluster.Rules
	// ClusterKey and Prefix name the cluster; buses with different values do not see each other (DATABUS-KEY-004).
	ClusterKey, Prefix string
	// Page is the page that contains the bus. If it is nil, the bus gets a new Page of its own.
	Page *Page
	// TabID and WorkerID are for tests. They default to the page's tab id, and to that id with a random suffix (DATABUS-IDENTITY-001).
	TabID, WorkerID string
	// Heartbeat is the heartbeat interval, and TTL is the time without a heartbeat after which a worker counts as dead. Both are in
	// milliseconds; 0 means 3000 and 10000 respectively.
	Heartbeat, TTL int64
	// MaxActive is how many workers are eligible to own new topics. 0 means 3.
	MaxActive int
	// Visibility is the page's initial visibility. Empty means visible.
	Visibility record.Visibility
	// AutoStart starts the bus when it is created and, if that fails, at the next subscribe, publish or ready (DATABUS-LIFECYCLE-002).
	AutoStart bool
	Trace     Trace
}

// Validate returns a [*ConfigError], or an error from package cluster, that names the invalid field of c. It returns nil if c is valid.
func (c *Config) Validate() error {
	switch {
	case c.Transport == nil:
		return &ConfigError{"Transport", "is missing"}
	case c.Trace.Interval < 0:
		// DATABUS-TRACE-002
		return &ConfigError{"Trace.Interval", fmt.Sprintf("must not be negative, got %d ms", c.Trace.Interval)}
	case c.Trace.Enabled && c.Trace.Sink == nil:
		return &ConfigError{"Trace.Sink", "is missing"}
	}
	return nil
}
