// Package sabotage tests that verdicts rest on evidence. A [Saboteur] stands between a suite and its sound reference, and spoils what
// the reference sends from some point on. [Saboteur.Run] then holds the result to rules that are the same for every suite.
package sabotage

import (
	"fmt"
	"math/rand/v2"
)

// A Kind is what a saboteur does. The zero value does nothing.
type Kind string

// The kinds.
const (
	Silence Kind = "goes silent"
	Noise   Kind = "sends only greetings and noise"
	Drip    Kind = "drips bytes"
	Exit    Kind = "ends its process"
	Freeze  Kind = "freezes one connection"
	Drop    Kind = "drops messages"
)

// Kinds returns all kinds that do something.
func Kinds() []Kind { return []Kind{Silence, Noise, Drip, Exit, Freeze, Drop} }

// isTotal reports whether nothing can be tested on the target once the fault has begun.
func (k Kind) isTotal() bool { return k != Freeze && k != Drop }

// A Fault is what happens, and when.
type Fault struct {
	Kind Kind
	// From is the first [Unit] that it can affect. Units are counted from 1, over all connections.
	From int
	// Every is for [Drop], which takes the first message and then one in so many.
	Every int
}

func (f Fault) String() string {
	if f.Kind == Drop {
		return fmt.Sprintf("the target drops one message in %d from unit %d on", f.Every, f.From)
	}
	return fmt.Sprintf("the target %s at unit %d", f.Kind, f.From)
}

// Draw returns a fault of a kind that begins at one of the units from first to last.
func Draw(r *rand.Rand, kind Kind, first, last int) Fault {
	// A frequent loss shows in every repeat, a rare one in none, and those between them mislead the search for a condition.
	periods := []int{2, 3, 7, 20, 100, 500}
	return Fault{Kind: kind, From: first + r.IntN(last-first+1), Every: periods[r.IntN(len(periods))]}
}
