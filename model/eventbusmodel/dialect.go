package eventbusmodel

import "fmt"

// A Dialect is a version of the protocol. Each has what the one before it adds.
type Dialect uint8

const (
	// Seed is the bus as first described; it is the zero value.
	Seed Dialect = iota
	// Later adds epochs, history seeding, the replay budget and eager sizing.
	Later
	// Bounded adds bounds on the bytes and the age of the ring, retain, canReplayFrom, closeClientSubscribers, and the text
	// fallback of an MCP app.
	Bounded
)

// String returns the name that laws and cases use.
func (d Dialect) String() string {
	switch d {
	case Seed:
		return "seed"
	case Later:
		return "later"
	case Bounded:
		return "bounded"
	}
	return fmt.Sprintf("dialect %d", uint8(d))
}

// ParseDialect returns the dialect of that name.
func ParseDialect(name string) (Dialect, error) {
	for _, d := range []Dialect{Seed, Later, Bounded} {
		if d.String() == name {
			return d, nil
		}
	}
	return 0, fmt.Errorf("eventbusmodel: dialect %q, want seed, later or bounded", name)
}
