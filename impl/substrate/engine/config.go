package engine

import (
	"crypto/rand"
	"io"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
)

// A Config names an engine's two peers and its dependencies. It must not be changed after [New].
type Config struct {
	// Local and Remote are the authenticated ids of the two peers. They differ, and neither is empty.
	Local, Remote string
	// Store holds the durable state, under the id of Remote (SUBSTRATE-STORE-001, SUBSTRATE-STORE-005, SUBSTRATE-STORE-006). Nil means an
	// in-memory store. The engine never closes it, and does not use it with Relay.
	Store store.Store
	// Authorize is called for each inbound operation. It is required; [AllowAll] allows everything (SUBSTRATE-AUTHZ-001).
	Authorize Interceptor
	// Rand is the source of ids and receipts. Nil means crypto/rand. The engine panics if a read fails.
	Rand io.Reader
	// Observe receives logs, metrics, events and spans. The zero value discards them.
	Observe observe.Bag
	// Limits bounds the engine's resources. A zero field means its default.
	Limits Limits
	// Jitter lengthens a retransmission delay. Nil leaves delays unchanged, which suits a virtual clock (SUBSTRATE-OUTBOX-005).
	Jitter func(time.Duration) time.Duration
	// Relay makes the engine a stateless edge that forwards ops to a sink (SUBSTRATE-RELAY-001). If it is nil, all relay behaviour is off
	// (SUBSTRATE-RELAY-009).
	Relay *Relay
	// Feeds says that the remote peer is an edge, which delivers its frames as resumable streams (SUBSTRATE-FEED-001).
	Feeds bool
	// Journal says that Store is a browser-style journal, which has no inbox that the host can read (SUBSTRATE-JOURNAL-007).
	Journal bool
}

// A Relay describes the guarantees of the sink, the backend in which an edge stores ops.
type Relay struct {
	// Remembers is the sink's deduplication window. It must be at least [store.Horizon] (SUBSTRATE-RELAY-007).
	Remembers time.Duration
}

// Validate returns a [*ConfigError] that names the field of c that is out of range, or nil.
func (c *Config) Validate() error {
	switch {
	case c.Local == "":
		return &ConfigError{"Local", "is empty"}
	case c.Remote == "":
		return &ConfigError{"Remote", "is empty"}
	case c.Local == c.Remote:
		return &ConfigError{"Remote", "equals Local"}
	case c.Authorize == nil:
		// SUBSTRATE-AUTHZ-001
		return &ConfigError{"Authorize", "is missing; set AllowAll to allow every op"}
	case c.Relay != nil && c.Relay.Remembers < store.Horizon:
		// SUBSTRATE-RELAY-007
		return &ConfigError{"Relay.Remembers", "is " + c.Relay.Remembers.String() + ", which is less than " + store.Horizon.String()}
	case c.Relay != nil && c.Feeds:
		return &ConfigError{"Feeds", "is set together with Relay"}
	}
	return c.Limits.Validate()
}

// normal returns c with its defaults filled in.
func (c Config) normal() Config {
	if c.Store == nil && c.Relay == nil {
		c.Store = store.NewMemory()
	}
	if c.Rand == nil {
		c.Rand = rand.Reader
	}
	if c.Jitter == nil {
		c.Jitter = func(d time.Duration) time.Duration { return d }
	}
	c.Limits = c.Limits.normal()
	return c
}

// A Conn is a connection whose handshake has completed.
type Conn struct {
	ID    string  // the connId from the handshake, new for every connection (SUBSTRATE-HANDSHAKE-003)
	Epoch [8]byte // the remote outbox's epoch, from its hello (SUBSTRATE-SEQ-011)
}
