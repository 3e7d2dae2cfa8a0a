package substratemodel

import "errors"

// A WireFrame is one decoded, unvalidated message of a ready connection. SUBSTRATE-WIRE-001
type WireFrame struct {
	// Env holds the envelope fields that the laws define, by name, with unchecked values.
	Env map[string]Item
	// Unknown counts the other envelope keys, which are ignored. SUBSTRATE-WIRE-005
	Unknown int
	Body    string
	HasBody bool // an empty body differs from no body: SUBSTRATE-WIRE-004
}

// The close codes that a single message can cause.
const (
	CloseTimedOut    = 4001
	CloseDisagreed   = 4002
	CloseUnproven    = 4003
	CloseBadProtocol = 4004
	CloseTooLarge    = 4009
)

// maxUnknownKeys limits the unknown keys of an envelope. SUBSTRATE-WIRE-005
const maxUnknownKeys = 8

// DecodeWire decodes a message. If it is not a frame, closed is the close code. SUBSTRATE-WIRE-001, SUBSTRATE-WIRE-006, SUBSTRATE-CODEC-004
func DecodeWire(b []byte) (f WireFrame, closed int) {
	it, err := DecodeItem(b)
	if errors.Is(err, errTooLarge) {
		return f, CloseTooLarge
	}
	env, has := it.Get("env")
	if err != nil || it.Type != ItemMap || !has || env.Type != ItemMap {
		return WireFrame{}, CloseBadProtocol
	}
	body, has := it.Get("body")
	others := len(it.Members) - 1
	if has {
		others--
	}
	if others > 0 || has && body.Type != ItemBytes {
		return WireFrame{}, CloseBadProtocol
	}
	f = WireFrame{Env: map[string]Item{}, Body: body.Octets, HasBody: has}
	for _, m := range env.Members {
		if _, named := wireFieldOf(m.Key); named {
			f.Env[m.Key] = m.Value
		} else {
			f.Unknown++
		}
	}
	if f.Unknown > maxUnknownKeys {
		return WireFrame{}, CloseBadProtocol
	}
	return f, 0
}

// Encode encodes the frame without its unknown keys. SUBSTRATE-CODEC-001, SUBSTRATE-CODEC-002
func (f WireFrame) Encode() []byte {
	env := Map()
	for name, value := range f.Env {
		env.Members = append(env.Members, Member{name, value})
	}
	whole := Map(Member{"env", env})
	if f.HasBody {
		whole.Members = append(whole.Members, Member{"body", Octets(f.Body)})
	}
	return whole.Encode()
}
