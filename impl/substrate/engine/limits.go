package engine

import "strconv"

// Limits bounds an engine's resources. A zero field means its default, which is the value that the laws give.
type Limits struct {
	// Outbox is how many outbox rows an object may have before local open, send and req are refused. It is also how many unacked answers the
	// object may have before the peer's opens, sends and reqs are refused. Default 1024 (SUBSTRATE-LIMIT-002, SUBSTRATE-LIMIT-008).
	Outbox int
	// Inbox is how many committed ops of an object may wait for the application. Default 1024 (SUBSTRATE-LIMIT-002).
	Inbox int
	// Objects is how many objects may be opening or live. Default 256 (SUBSTRATE-LIMIT-003).
	Objects int
	// Window is how far past the expected seq a frame may be and still be buffered, and how many frames are buffered per object. Default
	// 64 (SUBSTRATE-SEQ-004).
	Window int
	// GapBytes limits the total body size of one object's out-of-order frames. Default 1 MiB (SUBSTRATE-SEQ-004).
	GapBytes int
	// PeerGapBytes limits the total body size of all objects' out-of-order frames. Default 16 MiB (SUBSTRATE-SEQ-004).
	PeerGapBytes int
	// Tombstones is how many bounced ops are remembered. Default 4096 (SUBSTRATE-TOMBSTONE-004).
	Tombstones int
	// Chain is how many ops of an object may wait at an edge behind the one that the sink is storing. Default 64 (SUBSTRATE-RELAY-008).
	Chain int
	// Names is how many object names are remembered, including those of ended objects. Beyond it, an open of a new name gets a retryable
	// error. Default 262144.
	Names int
	// Refusals limits the rejects that the peer has not acked. Beyond the limit, an open that would be rejected gets a retryable error. Default
	// 1024.
	Refusals int
}

// DefaultLimits returns the limits that zero fields stand for.
func DefaultLimits() Limits {
	return Limits{
		Outbox: 1024, Inbox: 1024, Objects: 256, Window: 64, GapBytes: 1 << 20, PeerGapBytes: 16 << 20,
		Tombstones: 4096, Chain: 64, Names: 1 << 18, Refusals: 1024,
	}
}

type limitField struct {
	name     string
	field    *int
	standard int
}

func (l *Limits) fields() []limitField {
	d := DefaultLimits()
	return []limitField{
		{"Outbox", &l.Outbox, d.Outbox},
		{"Inbox", &l.Inbox, d.Inbox},
		{"Objects", &l.Objects, d.Objects},
		{"Window", &l.Window, d.Window},
		{"GapBytes", &l.GapBytes, d.GapBytes},
		{"PeerGapBytes", &l.PeerGapBytes, d.PeerGapBytes},
		{"Tombstones", &l.Tombstones, d.Tombstones},
		{"Chain", &l.Chain, d.Chain},
		{"Names", &l.Names, d.Names},
		{"Refusals", &l.Refusals, d.Refusals},
	}
}

// Validate returns a [*ConfigError] that names a negative field, or nil.
func (l Limits) Validate() error {
	for _, f := range l.fields() {
		if *f.field < 0 {
			return &ConfigError{"Limits." + f.name, "is " + strconv.Itoa(*f.field) + ", which is negative"}
		}
	}
	return nil
}

func (l Limits) normal() Limits {
	for _, f := range l.fields() {
		if *f.field == 0 {
			*f.field = f.standard
		}
	}
	return l
}
