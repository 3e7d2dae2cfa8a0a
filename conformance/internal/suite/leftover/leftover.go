// Package leftover judges the goroutines that closed clients have left, for the client suites of all protocols.
package leftover

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/stuck"
	"github.com/assay/assay/conformance/result"
)

// Clients is how many a case closes in each way. A leak may be a race, and the adapter may still hold the last client, so that the
// collector proves nothing about it.
const Clients = 5

// leastLeaked tells a leak from a goroutine that a library leaves behind once.
const leastLeaked = 2

// A Leak is a function of the library in which the goroutines of several closed clients are stuck.
type Leak struct {
	Function string
	Count    int
	// Position is that of the statement at which one of them waits.
	Position string
}

// Between returns the leaks that have grown between two looks at a process.
func Between(before, after []stuck.Stack) (leaks []Leak) {
	earlier, now := byFunction(before), byFunction(after)
	for _, function := range slices.Sorted(maps.Keys(now)) {
		leak := now[function]
		if leak.Count -= earlier[function].Count; leak.Count >= leastLeaked {
			leaks = append(leaks, leak)
		}
	}
	return leaks
}

// byFunction leaves out the goroutines that run code of the program around the library, since that program may be at fault.
func byFunction(stacks []stuck.Stack) map[string]Leak {
	leaks := map[string]Leak{}
	for _, s := range stacks {
		innermost := slices.IndexFunc(s.Calls, func(call string) bool { return !crash.InGoLibrary(call) })
		if innermost < 0 || slices.ContainsFunc(s.Calls, crash.InGoProgram) {
			continue
		}
		function, position, _ := strings.Cut(s.Calls[innermost], " ")
		function = crash.ShortGoName(function)
		leaks[function] = Leak{Function: function, Count: leaks[function].Count + s.Count, Position: position}
	}
	return leaks
}

// Expected is that of a finding.
const Expected = "no goroutine that can never run again"

// Seen is that of a finding. It names the file with its folder, which is that of the library.
func (l Leak) Seen() string {
	return fmt.Sprintf("%d more of them at %s", l.Count, path.Join(path.Base(path.Dir(l.Position)), path.Base(l.Position)))
}

// Symptom returns that of a finding. closed says when or how the clients were closed.
func (l Leak) Symptom(closed string) result.Symptom {
	return result.Symptom{
		Kind: result.SymptomUnexpected, Subject: "goroutine in " + l.Function, Consequence: result.Misbehaves,
		Headline: "Leaks a goroutine in " + l.Function, Effect: "seen with clients that were closed " + closed,
	}
}
