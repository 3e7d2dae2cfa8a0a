package handshake

import (
	"crypto/hmac"
	"fmt"
	"io"
	"time"

	"github.com/assay/assay/impl/substrate/wire"
)

// A Step is the outcome of processing one handshake message.
type Step struct {
	Send  [][]byte // messages to send, in order, each as a binary WebSocket message
	Ready *Result  // nil until the handshake has completed; later messages must not be passed to the state machine
}

// A Result is the outcome of a successful handshake.
type Result struct {
	Tuple          Tuple
	TranscriptHash [32]byte
	// Peer is the id of the other side. Under HMAC it is proven, with None it is what the other side claims (SUBSTRATE-AUTH-008).
	Peer string
	// Epoch identifies the other side's outbox (SUBSTRATE-SEQ-011).
	Epoch [8]byte
	// Scopes are the permissions in the peer's [Record], when HMAC is used.
	Scopes []string
	// Seal and Sign are the suites that were chosen.
	Seal, Sign Suite
}

// ConnID returns the id of the connection in hex.
func (r *Result) ConnID() string { return r.Tuple.ConnID.String() }

// Allows reports whether the scopes of the peer allow the verb (SUBSTRATE-AUTHZ-007).
func (r *Result) Allows(m wire.Matrix, verb string) bool { return wire.ScopeAllows(m, r.Scopes, verb) }

// machine is the state that Dialer and Listener have in common.
type machine struct {
	config Config
	opened time.Time
	octets int
	failed *Failure
	ended  bool // the handshake has completed successfully

	nonce     [nonceSize]byte
	challenge [challengeSize]byte
	// decoy is a random key used for an unknown peer, so that it sees the same behaviour as a peer with a wrong key (SUBSTRATE-AUTH-007).
	decoy Key

	tuple  Tuple
	th     [hashSize]byte
	peer   string
	epoch  [8]byte
	record Record
	known  bool
}

func newMachine(now time.Time, c Config) (*machine, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	m := &machine{config: c.filled(), opened: now}
	// SUBSTRATE-HANDSHAKE-004, SUBSTRATE-AUTH-007: each attempt gets new random values.
	for _, fresh := range [][]byte{m.nonce[:], m.challenge[:], m.decoy[:]} {
		if _, err := io.ReadFull(m.config.Rand, fresh); err != nil {
			return nil, fmt.Errorf("substrate handshake: read %d random octets: %w", len(fresh), err)
		}
	}
	if !m.authenticates() {
		c.Unauthenticated()
	}
	return m, nil
}

// authenticates reports whether this side requires the peer to prove its identity.
func (m *machine) authenticates() bool {
	_, real := m.config.Auth.(hmacAuth)
	return real
}

// Deadline returns the time at which an unfinished handshake times out.
func (m *machine) Deadline() time.Time { return m.opened.Add(Deadline + time.Millisecond) }

// Tick returns a failure if the handshake has already failed or has timed out, and nil otherwise.
func (m *machine) Tick(now time.Time) *Failure {
	// SUBSTRATE-HANDSHAKE-008
	if m.failed == nil && !m.ended && now.Sub(m.opened) > Deadline {
		m.failed = &Failure{
			CloseCode: CloseTimeout, Reason: fmt.Sprintf("not ready after %v (limit %v)", now.Sub(m.opened), Deadline),
			Law: "SUBSTRATE-HANDSHAKE-008",
		}
	}
	return m.failed
}

// receive checks the deadline, size limit and encoding of a message, and then passes it to stage.
func (m *machine) receive(now time.Time, b []byte, stage func([]byte) (Step, *Failure)) (Step, *Failure) {
	if f := m.Tick(now); f != nil {
		return Step{}, f
	}
	if m.ended {
		return Step{}, &Failure{CloseCode: CloseProtocol, Reason: "received a handshake message after ready", Law: "SUBSTRATE-WIRE-006"}
	}
	step, f := m.judge(b, stage)
	if f != nil {
		m.failed = f
		return Step{}, f
	}
	m.ended = step.Ready != nil
	return step, nil
}

func (m *machine) judge(b []byte, stage func([]byte) (Step, *Failure)) (Step, *Failure) {
	// SUBSTRATE-HANDSHAKE-008
	m.octets += len(b)
	if m.octets > MaxOctets {
		return Step{}, &Failure{
			CloseCode: CloseTimeout, Reason: fmt.Sprintf("%d octets before ready (limit %d)", m.octets, MaxOctets),
			Law: "SUBSTRATE-HANDSHAKE-008",
		}
	}
	if f := checkEncoding(b); f != nil {
		return Step{}, f
	}
	return stage(b)
}

// recordPeer records the peer's claimed id and the negotiated tuple, hashes the transcript, and looks up the peer's key.
func (m *machine) recordPeer(peer string, epoch []byte, t Tuple, helloDialer, helloListener []byte) {
	m.tuple, m.peer = t, peer
	copy(m.epoch[:], epoch)
	m.th = transcript(helloDialer, helloListener, &m.tuple)
	if auth, real := m.config.Auth.(hmacAuth); real {
		// SUBSTRATE-AUTH-008
		m.record, m.known = auth.keys(peer)
		if !m.known {
			m.record = Record{Key: m.decoy}
		}
	}
}

// proven reports whether proof is valid for the other side, which has the given role.
func (m *machine) proven(proof []byte, role string, challengeDialer, challengeListener []byte) bool {
	// SUBSTRATE-AUTH-006: compared in constant time.
	right := hmac.Equal(proof, prove(m.record.Key, role, m.th, challengeDialer, challengeListener))
	return right && m.known
}

// checkReady returns a failure unless b is a valid ready message for this handshake.
func (m *machine) checkReady(b []byte) *Failure {
	if m.authenticates() {
		var r readyMessage
		if !read(b, &r) || r.T != typeReady {
			return mismatch("expected a well-formed ready", "SUBSTRATE-AUTH-007")
		}
		return nil
	}
	var r clearReadyMessage
	if !read(b, &r) || r.T != typeReady {
		return mismatch("expected a well-formed ready", "SUBSTRATE-AUTH-007")
	}
	// SUBSTRATE-AUTH-006
	if !hmac.Equal(r.TH, m.th[:]) {
		return mismatch("the peer's transcript hash differs", "SUBSTRATE-AUTH-006")
	}
	return nil
}

// ready returns this side's ready message.
func (m *machine) ready() []byte {
	if m.authenticates() {
		return detCBOR(readyMessage{T: typeReady})
	}
	return detCBOR(clearReadyMessage{T: typeReady, TH: m.th[:]})
}

// result builds the Result of a completed handshake.
func (m *machine) result() (*Result, *Failure) {
	r := &Result{
		Tuple: m.tuple, TranscriptHash: m.th, Peer: m.peer, Epoch: m.epoch, Scopes: m.record.Scopes,
		Seal: m.config.Seal.resolve(m.tuple.E2ESeal), Sign: m.config.Sign.resolve(m.tuple.E2ESign),
	}
	// SUBSTRATE-E2E-002
	if r.Seal == nil || r.Sign == nil {
		return nil, mismatch("the negotiated end-to-end suite is not registered", "SUBSTRATE-E2E-002")
	}
	return r, nil
}
