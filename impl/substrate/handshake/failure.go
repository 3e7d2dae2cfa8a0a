package handshake

import "fmt"

// The close codes for a failed handshake.
const (
	// CloseTimeout means that the handshake exceeded its deadline, or its message or size limit (SUBSTRATE-HANDSHAKE-008).
	CloseTimeout = 4001
	// CloseMismatch means that negotiation failed or a handshake message was malformed (SUBSTRATE-HANDSHAKE-006).
	CloseMismatch = 4002
	// CloseAuth means that the peer failed authentication (SUBSTRATE-AUTH-007).
	CloseAuth = 4003
	// CloseProtocol means that something other than a handshake message arrived before ready (SUBSTRATE-WIRE-006).
	CloseProtocol = 4004
)

// A Failure describes why a handshake failed. The peer is told only the close code.
type Failure struct {
	CloseCode uint16
	Reason    string
	Law       string // id of the law that requires the failure
}

// Error returns a one line description. It is the same for all authentication failures.
func (f *Failure) Error() string {
	return fmt.Sprintf("substrate handshake: %s, close %d [%s]", f.Reason, f.CloseCode, f.Law)
}

func mismatch(reason, law string) *Failure {
	return &Failure{CloseCode: CloseMismatch, Reason: reason, Law: law}
}

// unproven returns the authentication failure, which is the same for every cause (SUBSTRATE-AUTH-007).
func unproven() *Failure {
	return &Failure{CloseCode: CloseAuth, Reason: "peer authentication failed", Law: "SUBSTRATE-AUTH-007"}
}
