package spec

import (
	"slices"
	"strings"
)

// A dialect is what the law file of one protocol may say.
type dialect struct {
	name         string
	prefix       string   // first part of a law id
	secondPrefix string   // that of the laws of a standard that the protocol builds on
	roles        []string // legal values of role
	versions     []string // legal values of versions, ascending; nil when the protocol has none
	required     []string // keys that every law must have, in the order of the files
	optional     []string // keys that a law may have
	custom       bool     // any role and version is legal, and a text may have several lines
}

func customDialect(protocol string) dialect {
	return dialect{
		name: protocol, prefix: strings.ToUpper(protocol), custom: true,
		required: []string{"id", "level", "title", "statement", "source"},
		optional: []string{"role", "versions", "basis", "kind", "check", "notes", "withdrawn"},
	}
}

// dialects is a function so that the table cannot be changed at run time.
func dialects() []dialect {
	return []dialect{
		{
			name: "stomp", prefix: "STOMP",
			roles:    []string{"codec", "client", "server", "reference-client"},
			versions: []string{"1.0", "1.1", "1.2"},
			required: []string{"id", "role", "versions", "level", "title", "statement", "source", "check"},
			optional: []string{"basis", "kind", "notes", "withdrawn"},
		},
		{
			name: "eventbus", prefix: "EVENTBUS", secondPrefix: "SSE",
			roles:    []string{"bus", "sse-server", "sse-client", "reducer", "stream-server", "stream-proxy"},
			versions: []string{"seed", "later", "bounded"},
			required: []string{"id", "role", "level", "versions", "since", "title", "statement", "source", "check"},
			optional: []string{"basis", "kind", "notes", "withdrawn"},
		},
		{
			name: "substrate", prefix: "SUBSTRATE",
			roles:    []string{"codec", "peer", "sender", "receiver", "acceptor", "relay", "journal", "model"},
			required: []string{"id", "role", "level", "title", "statement", "kind", "source", "check"},
			optional: []string{"basis", "decision", "notes", "withdrawn"},
		},
		{
			name: "databus", prefix: "DATABUS",
			roles:    []string{"databus", "runtime", "storage-writer", "model"},
			versions: []string{"v010", "fenced"},
			required: []string{"id", "role", "level", "title", "statement", "kind", "source", "check"},
			optional: []string{"basis", "versions", "decision", "notes", "withdrawn"},
		},
		{
			name: "delivery", prefix: "DELIVERY",
			roles:    []string{"channel"},
			required: []string{"id", "role", "level", "title", "statement", "kind", "source", "check"},
			optional: []string{"basis", "notes", "withdrawn"},
		},
		{
			name: "parts", prefix: "PARTS",
			roles:    []string{"replay-buffer", "queues", "sequencer", "dedupe-table", "part"},
			required: []string{"id", "role", "level", "title", "statement", "kind", "source", "check"},
			optional: []string{"basis", "notes", "withdrawn"},
		},
	}
}

func dialectOf(protocol string) (dialect, bool) {
	for _, d := range dialects() {
		if d.name == protocol {
			return d, true
		}
	}
	return dialect{}, false
}

func (d dialect) keys() []string { return slices.Concat(d.required, d.optional) }

// KnownProtocols returns the name of every protocol that a law file may be written for, in catalogue order:
// stomp, eventbus, substrate, databus, delivery, parts.
func KnownProtocols() []string {
	var names []string
	for _, d := range dialects() {
		names = append(names, d.name)
	}
	return names
}

// Roles returns the roles that the laws of a protocol may bind, or nil for an unknown protocol.
func Roles(protocol string) []string {
	d, _ := dialectOf(protocol)
	return d.roles
}

// Versions returns the versions of a protocol, ascending, or nil when it has none or is unknown.
func Versions(protocol string) []string {
	d, _ := dialectOf(protocol)
	return d.versions
}

// Kinds returns the legal values of Law.Kind. The kind says what decides a law: one input and its output (function), any
// single state (invariant), a finite trace (safety), a number (limit), a fair run within a bound (liveness), reading the
// documentation (document), or the observed behaviour of a named release (record).
func Kinds() []string {
	return []string{"function", "invariant", "safety", "limit", "liveness", Document, Record}
}

func sinces() []string { return []string{"seed", "later", "bounded"} }
