package handshake

// A Key is shared by two peers and known to nobody else.
type Key [32]byte

// A Record holds the key and the permissions of one known peer.
type Record struct {
	Key    Key
	Scopes []string // what the peer may do, for [wire.ScopeAllows]
}

// Keys looks up the record for a claimed peer id. It reports false if the peer is unknown or its key is revoked. It is called once per
// connection, before the id is authenticated (SUBSTRATE-AUTH-008).
type Keys func(peer string) (Record, bool)

// An Auth is an authentication method, as returned by [None] or [HMAC]. There is no default. One value determines both the name offered
// to the other side and the check performed, so the two cannot differ (SUBSTRATE-AUTH-001, SUBSTRATE-AUTH-002).
type Auth interface {
	// Name returns the method's name as it appears in the auth slot (negotiated parameter) of the hello.
	Name() string

	// sealed prevents implementations in other packages.
	sealed()
}

// The names of the authentication methods, as sent in the hello.
const (
	nameNone = "none"
	nameHMAC = "mka-hmac-sha256"
)

// None returns the method that trusts the id a peer claims. Both sides must choose it: a side that chose HMAC closes the connection
// (SUBSTRATE-AUTH-003).
func None() Auth { return noAuth{} }

// HMAC returns mutual authentication: each side proves that it has the shared key with an HMAC-SHA-256 over the handshake transcript.
func HMAC(keys Keys) Auth { return hmacAuth{keys: keys} }

type noAuth struct{}

func (noAuth) Name() string { return nameNone }
func (noAuth) sealed()      {}

type hmacAuth struct{ keys Keys }

func (hmacAuth) Name() string { return nameHMAC }

func (hmacAuth) sealed() {}
