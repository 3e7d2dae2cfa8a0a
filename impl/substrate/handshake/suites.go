package handshake

// A Suite is an end-to-end transformation of bodies, negotiated in the e2eSeal or e2eSign slot. Sealing hides a body from relays; signing
// makes tampering detectable.
type Suite interface {
	// Outbound transforms a body for sending.
	Outbound(body []byte) ([]byte, error)
	// Inbound reverses Outbound on a received body.
	Inbound(sent []byte) ([]byte, error)
}

// A Registry lists the suites for one slot, the most preferred first. The same list provides the offered names and resolves the chosen
// one (SUBSTRATE-E2E-001).
type Registry []NamedSuite

// A NamedSuite is a suite and its name on the wire.
type NamedSuite struct {
	Name  string
	Suite Suite
}

// PlainSuites returns a registry with only the suite "none", which leaves bodies unchanged. No other suite is built in
// (SUBSTRATE-E2E-003).
func PlainSuites() Registry { return Registry{{Name: nameNone, Suite: plain{}}} }

type plain struct{}

func (plain) Outbound(body []byte) ([]byte, error) { return body, nil }
func (plain) Inbound(sent []byte) ([]byte, error)  { return sent, nil }

// names returns the names of r, in its order.
func (r Registry) names() []string {
	names := make([]string, len(r))
	for i, s := range r {
		names[i] = s.Name
	}
	return names
}

// resolve returns the suite with a name, or nil.
func (r Registry) resolve(name string) Suite {
	for _, s := range r {
		if s.Name == name {
			return s.Suite
		}
	}
	return nil
}

// fault describes what is invalid in r, or returns "".
func (r Registry) fault() string {
	for i, s := range r {
		switch {
		case s.Name == "":
			return "has a suite without a name"
		case s.Suite == nil:
			return "has a nil suite"
		case r[:i].resolve(s.Name) != nil:
			return "has two suites with the same name"
		}
	}
	return ""
}
