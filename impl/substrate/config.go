package substrate

import (
	"errors"
	"net/http"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/journal"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/relay"
	"github.com/assay/assay/impl/substrate/store"
)

// A Config configures [Dial] and [NewListener]. It must not be changed after either call.
type Config struct {
	// ID is the id of this side: 1 to 64 characters of a-z, 0-9, ".", "_" and "-". It is required.
	ID string
	// Remote is, for Dial, the id that the remote peer must have (SUBSTRATE-RECONNECT-006). If it is empty, Dial waits for the first
	// connection and binds to the peer that answers.
	Remote string
	// Auth is [handshake.HMAC] or, deliberately, [handshake.None]. It is required (SUBSTRATE-AUTH-001).
	Auth handshake.Auth
	// Authorize is called for each inbound operation. It is required; [engine.AllowAll] allows everything (SUBSTRATE-AUTHZ-001).
	Authorize engine.Interceptor

	// Seal and Sign are the suites offered for e2eSeal and e2eSign, the preferred one first. Empty: only "none". A body is sealed and
	// then signed each time it is sent, and may grow by 56 KiB; stores keep the plaintext. Envelopes and frames without a body are not
	// covered. An error of a suite ends the connection and leaves the op queued. Suites are called concurrently. An edge (Relay)
	// negotiates the names and carries bodies unchanged.
	Seal, Sign handshake.Registry

	// The next four fields select the durable storage. The first one that is set is used, and the others are ignored. If none is
	// set, state is kept in memory: it is lost on restart, and exactly-once delivery is not guaranteed across one
	// (SUBSTRATE-STORE-003).

	// StorageFor returns the store of a peer. This package never closes it (SUBSTRATE-STORE-002).
	StorageFor func(peer string) (store.Store, error)
	// Storage is the store of all peers. This package never closes it.
	Storage store.Store
	// DBPathFor returns the path of the SQLite file of a peer, which this package opens and closes. Peers may share one.
	DBPathFor func(peer string) (string, error)
	// DBPath is the path of the SQLite file of all peers, which this package opens and closes.
	DBPath string

	// Journal stores, for Dial, the outbox of a side that needs no durable inbox, such as a browser. It cannot be combined with the
	// four fields above, and this package never closes it. AcceptQueue does not work with it (SUBSTRATE-JOURNAL-007).
	Journal *journal.Journal
	// Feeds tells Dial that the remote peer is an edge (a listener with Relay) that delivers streams. Each stream is resumed on every new
	// connection (SUBSTRATE-FEED-007).
	Feeds bool
	// Relay makes a listener an edge: a stateless server that forwards ops to a backend (SUBSTRATE-RELAY-001). It cannot be combined with any
	// storage.
	Relay *Relay

	// Handler receives the operations of remote peers. An operation whose function is nil is rejected.
	Handler Handler
	// Observe receives logs, metrics, events and spans. The zero value discards them.
	Observe observe.Bag
	// Limits bounds the resources of each peer. A zero field means its default.
	Limits engine.Limits
	// MaxPeers limits the peers that a listener holds. 0 means 4096. Further peers are refused until one is released.
	MaxPeers int

	// Client and Header are used for the HTTP requests that Dial makes. A nil Client means http.DefaultClient.
	Client *http.Client
	Header http.Header
	// Backoff returns how long Dial waits before a connection attempt, between 0 and most. Nil means a uniformly random duration
	// (SUBSTRATE-RECONNECT-007).
	Backoff func(most time.Duration) time.Duration
	// Keepalive is how long Dial lets a connection be silent before it sends a ping. If the same time passes again without an answer, Dial
	// drops the connection, so that a half-open one does not hang. 0 means 30 s, and a negative value turns pings off.
	Keepalive time.Duration
	// Origins lists patterns of the hosts whose web pages may connect to a listener, besides its own.
	Origins []string
}

// A Relay is the backend of an edge: where the edge stores incoming ops, and where it reads outgoing streams.
type Relay struct {
	// Sink receives the ops that browsers send. It is required, and must recognise duplicates for a week (SUBSTRATE-RELAY-007).
	Sink relay.Sink
	// Feed provides the streams that browsers receive. It may be nil.
	Feed relay.Feed
}

// defaultMaxPeers bounds a listener's memory when clients can connect under arbitrary ids.
const defaultMaxPeers = 4096

// A ConfigError reports an invalid field of a [Config] and how to fix it.
type ConfigError struct {
	Field, Problem, Remedy string
	Err                    error // the underlying error, if any
}

// Error returns a one line description.
func (e *ConfigError) Error() string {
	text := "substrate: config: " + e.Field + " " + e.Problem
	if e.Remedy != "" {
		text += ": " + e.Remedy
	}
	return text
}

// Unwrap returns the underlying error.
func (e *ConfigError) Unwrap() error { return e.Err }

// Validate returns a [*ConfigError] that names the first invalid field, or nil. Dial and NewListener call it before they open any
// socket or file.
func (c *Config) Validate() error {
	if c.Auth == nil {
		// SUBSTRATE-AUTH-001
		return &ConfigError{Field: "Auth", Problem: "is missing", Remedy: "give handshake.HMAC(keys), or handshake.None() to believe what a peer claims to be"}
	}
	if c.Authorize == nil {
		// SUBSTRATE-AUTHZ-001
		return &ConfigError{Field: "Authorize", Problem: "is missing", Remedy: "give engine.ScopeAuthorizer or an interceptor of your own, or engine.AllowAll to allow everything"}
	}
	if err := c.validateHandshake(); err != nil {
		return err
	}
	if err := c.validateStorageOptions(); err != nil {
		return err
	}
	if c.MaxPeers < 0 {
		return &ConfigError{Field: "MaxPeers", Problem: "is negative", Remedy: "use 0 for the default of 4096"}
	}
	var part *engine.ConfigError
	if err := c.Limits.Validate(); errors.As(err, &part) {
		return &ConfigError{Field: part.Field, Problem: part.Problem, Remedy: "use 0 for the default", Err: err}
	}
	return nil
}

func (c *Config) validateHandshake() error {
	for _, id := range []struct{ field, value string }{{"ID", c.ID}, {"Remote", c.Remote}} {
		if id.field == "Remote" && id.value == "" {
			continue
		}
		var part *handshake.ConfigError
		err := handshake.Config{Peer: id.value, Epoch: [8]byte{1}, Auth: c.Auth, Seal: c.Seal, Sign: c.Sign, Unauthenticated: func() {}}.Validate()
		if !errors.As(err, &part) {
			continue
		}
		if part.Field == "Seal" || part.Field == "Sign" {
			return &ConfigError{Field: part.Field, Problem: part.What, Remedy: "give each suite a unique name and an implementation", Err: err}
		}
		if part.Field == "Peer" {
			return &ConfigError{Field: id.field, Problem: part.What, Remedy: "choose another id", Err: err}
		}
		return &ConfigError{Field: part.Field, Problem: part.What, Remedy: "use what handshake.HMAC or handshake.None returns", Err: err}
	}
	if c.ID == c.Remote {
		return &ConfigError{Field: "Remote", Problem: "equals ID", Remedy: "the local and the remote peer need different ids"}
	}
	return nil
}

// validateStorageOptions rejects incompatible combinations of storage, journal, feed and relay options.
func (c *Config) validateStorageOptions() error {
	stored := c.StorageFor != nil || c.Storage != nil || c.DBPathFor != nil || c.DBPath != ""
	switch {
	case c.Journal != nil && stored:
		return &ConfigError{Field: "Journal", Problem: "is set together with a storage option", Remedy: "set only one of them"}
	case c.Relay == nil:
		return nil
	case c.Relay.Sink == nil:
		return &ConfigError{Field: "Relay.Sink", Problem: "is missing", Remedy: "set a sink, such as natsstream.NewSink"}
	case stored || c.Journal != nil || c.Feeds:
		return &ConfigError{Field: "Relay", Problem: "is set together with a storage option, Journal or Feeds", Remedy: "a relay edge is stateless: remove the other options"}
	}
	if err := relay.Check(c.Relay.Sink); err != nil {
		// SUBSTRATE-RELAY-007
		return &ConfigError{Field: "Relay.Sink", Problem: "has too short a deduplication window", Remedy: err.Error(), Err: err}
	}
	return nil
}

// handshake returns this side's handshake configuration.
func (c *Config) handshake(epoch [8]byte) handshake.Config {
	return handshake.Config{
		Peer: c.ID, Epoch: epoch, Auth: c.Auth, Seal: c.Seal, Sign: c.Sign,
		Unauthenticated: func() {
			// SUBSTRATE-AUTH-001
			c.Observe.Log(observe.Warn, "auth is none: peer ids are accepted without authentication", observe.Fields{})
		},
	}
}
