// Package leftover judges the goroutines that closed clients have left, for the client suites of all protocols.
package leftover

import (
	"fmt"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/stuck"
)

// clients is how many are closed in each way. A leak may be a race, and the adapter may still hold the last client, so that the collector
// proves nothing about it.
const clients = 5

// leastLeaked tells a leak from a goroutine that a library leaves behind once.
const leastLeaked = 2

// A Way is how an application finishes with a client, such as a graceful disconnect.
type Way struct {
	// When follows "clients that were closed" in a finding.
	When string
	// Use opens one client and closes it.
	Use func()
}

// A Case is that of a suite, which may report a finding in its own way.
type Case interface {
	Timing() conformance.Timing
	Step() int
	Broken(conformance.Break)
}

// Judge closes clients in each way, and reports each function that leaks once, under the first way that shows it.
func Judge(t Case, law string, look func() []stuck.Stack, ways ...Way) {
	reported, before := map[string]bool{}, look()
	for _, way := range ways {
		for range clients {
			way.Use()
		}
		time.Sleep(t.Timing().Quiet / 3) // a library may wind down on a timer, or once it has read the end of its socket
		after := look()
		t.Step()
		for _, l := range between(before, after) {
			if !reported[l.function] {
				reported[l.function] = true
				t.Broken(l.breaks(law, way))
			}
		}
		before = after
	}
}

// A leak is a function of the library in which the goroutines of several closed clients are stuck.
type leak struct {
	function string
	count    int
	position string // of the statement at which one of them waits
}

// between returns the leaks that have grown between two looks at a process.
func between(before, after []stuck.Stack) (leaks []leak) {
	earlier, now := byFunction(before), byFunction(after)
	for _, function := range slices.Sorted(maps.Keys(now)) {
		l := now[function]
		if l.count -= earlier[function].count; l.count >= leastLeaked {
			leaks = append(leaks, l)
		}
	}
	return leaks
}

// byFunction leaves out the goroutines that run code of the program around the library, since that program may be at fault.
func byFunction(stacks []stuck.Stack) map[string]leak {
	leaks := map[string]leak{}
	for _, s := range stacks {
		innermost := slices.IndexFunc(s.Calls, func(call string) bool { return !crash.InGoLibrary(call) })
		if innermost < 0 || slices.ContainsFunc(s.Calls, inProgram) {
			continue
		}
		function, position, _ := strings.Cut(s.Calls[innermost], " ")
		function = crash.ShortGoName(function)
		leaks[function] = leak{function: function, count: leaks[function].count + s.Count, position: position}
	}
	return leaks
}

// inProgram reports whether a call is in the program that uses the library. Under go test that program may share the library's package,
// so its calls are known by the names of their files.
func inProgram(call string) bool {
	return crash.InGoProgram(call) || strings.Contains(call, "_test.go:")
}

// breaks names the file with its folder, which is that of the library.
func (l leak) breaks(law string, way Way) conformance.Break {
	return conformance.Break{
		Law: law, Reason: "a closed client ends what it has started", Expected: "no goroutine that can never run again",
		Seen: fmt.Sprintf("%d more of them at %s", l.count, path.Join(path.Base(path.Dir(l.position)), path.Base(l.position))),
		Symptom: conformance.Symptom{
			Kind: conformance.SymptomUnexpected, Subject: "goroutine in " + l.function, Consequence: conformance.Misbehaves,
			Headline: "Leaks a goroutine in " + l.function, Effect: "seen with clients that were closed " + way.When,
		},
	}
}
