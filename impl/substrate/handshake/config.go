package handshake

import (
	"crypto/rand"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/impl/substrate/wire"
)

// Config configures one side of a handshake. It may be shared by any number of connections, and must not be changed while in use.
type Config struct {
	// Peer is the id of this side: 1 to 64 characters of a-z, 0-9, ".", "_" and "-" (SUBSTRATE-HANDSHAKE-005).
	Peer string
	// Epoch identifies this side's outbox, and comes from its store. It must not be all zero (SUBSTRATE-SEQ-011).
	Epoch [8]byte
	// Auth is None or HMAC; nil is refused (SUBSTRATE-AUTH-001).
	Auth Auth
	// Unauthenticated is called once per handshake with None, so that the caller can log a warning. It is required with None, and never
	// called with HMAC (SUBSTRATE-AUTH-001).
	Unauthenticated func()
	// Features are the feature tokens to offer in addition to the dedupeScope token, which is always offered (SUBSTRATE-HANDSHAKE-006,
	// SUBSTRATE-HANDSHAKE-007).
	Features []string
	// Seal and Sign are the suites for the slots e2eSeal and e2eSign. Empty means PlainSuites.
	Seal, Sign Registry
	// Rand is where nonces and challenges come from. Nil means crypto/rand.
	Rand io.Reader
}

// Validate returns a [*ConfigError] that names the first field that cannot be used, or nil.
func (c Config) Validate() error {
	if !validPeer(c.Peer) {
		return &ConfigError{"Peer", fmt.Sprintf("is not 1 to %d characters of [a-z0-9._-]: %q", MaxPeer, c.Peer)}
	}
	if c.Epoch == [8]byte{} {
		return &ConfigError{"Epoch", "is all zero"}
	}
	// SUBSTRATE-AUTH-001
	switch auth := c.Auth.(type) {
	case noAuth:
		if c.Unauthenticated == nil {
			return &ConfigError{"Unauthenticated", "is nil: with auth None it is required, to report unauthenticated connections"}
		}
	case hmacAuth:
		if auth.keys == nil {
			return &ConfigError{"Auth", "is HMAC without keys"}
		}
	case nil:
		return &ConfigError{"Auth", "is nil: choose HMAC or, deliberately, None"}
	default:
		// A type that only embeds one of the two methods satisfies Auth, but is not supported.
		return &ConfigError{"Auth", fmt.Sprintf("is a %T: only HMAC and None are supported", auth)}
	}
	for i, token := range c.Features {
		switch {
		case token == "" || !utf8.ValidString(token):
			return &ConfigError{"Features", fmt.Sprintf("has the empty or non-UTF-8 token %q", token)}
		case strings.HasPrefix(token, scopePrefix):
			return &ConfigError{"Features", fmt.Sprintf("has %q: dedupe scope tokens are set by the handshake and cannot be configured", token)}
		case slices.Contains(c.Features[:i], token):
			return &ConfigError{"Features", fmt.Sprintf("has %q twice", token)}
		}
	}
	for _, r := range [...]struct {
		field    string
		registry Registry
	}{{"Seal", c.Seal}, {"Sign", c.Sign}} {
		if what := r.registry.fault(); what != "" {
			return &ConfigError{r.field, what}
		}
	}
	return nil
}

// filled returns c with its defaults in place.
func (c Config) filled() Config {
	if len(c.Seal) == 0 {
		c.Seal = PlainSuites()
	}
	if len(c.Sign) == 0 {
		c.Sign = PlainSuites()
	}
	if c.Rand == nil {
		c.Rand = rand.Reader
	}
	return c
}

// offer returns the versions, features and slot values that this side supports.
func (c Config) offer() offer {
	features := append([]string{scopePrefix + scopePeer}, c.Features...)
	slices.Sort(features)
	return offer{
		versions: []uint64{wire.Version},
		features: features,
		// SUBSTRATE-AUTH-002, SUBSTRATE-E2E-001
		slots: slots[[]string]{
			Auth: []string{c.Auth.Name()}, Codec: []string{codecCBOR}, E2ESeal: c.Seal.names(), E2ESign: c.Sign.names(),
		},
	}
}

// validPeer reports whether s is an address without a slash that is short enough (SUBSTRATE-HANDSHAKE-005).
func validPeer(s string) bool {
	return len(s) <= MaxPeer && !strings.Contains(s, "/") && wire.ValidAddress(s) == nil
}

// A ConfigError reports an invalid field of a Config.
type ConfigError struct {
	Field string
	What  string
}

// Error returns a one line description.
func (e *ConfigError) Error() string {
	return fmt.Sprintf("substrate handshake: config: %s %s", e.Field, e.What)
}
