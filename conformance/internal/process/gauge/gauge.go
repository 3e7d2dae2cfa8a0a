// Package gauge reads what a server holds: from its processes, its metrics page, a user's command or the Go runtime. It gives no verdict.
package gauge

import (
	"context"
	"maps"
	"slices"
	"strings"
)

// A Meaning says whether the growth of a number can be held against a server.
type Meaning int

// The meanings.
const (
	// Unknown may count what the server holds, or all that it has ever had.
	Unknown Meaning = iota
	// Held is what the server holds now.
	Held
	// Growing is meant to grow, as a counter or a cache is.
	Growing
	// Counter is declared as one by its page, so that a user cannot name it as a gauge.
	Counter
)

// A Gauge is one number, and what is known of it.
type Gauge struct {
	Value   float64
	Meaning Meaning
	// Named says that the user has chosen it.
	Named bool
	// Bytes says that it is an amount of memory.
	Bytes bool
	// Collected says that it includes no garbage.
	Collected bool
	// Lazy says that the server's collector may let garbage grow far beyond what is in use.
	Lazy bool
	// Ceiling is a value at which the server or its machine would be in trouble; 0: none is known.
	Ceiling float64
}

// A Reading holds gauges by their names.
type Reading map[string]Gauge

// Names returns the names in order.
func (r Reading) Names() []string { return slices.Sorted(maps.Keys(r)) }

// A Source reads some gauges.
type Source func(context.Context) (Reading, error)

// Matches reports whether a user's name for a gauge means this one. A name without labels means every series of a metric.
func Matches(given, name string) bool { return name == given || strings.HasPrefix(name, given+"{") }
