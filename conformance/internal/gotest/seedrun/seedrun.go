// Package seedrun adds the seeds of every fuzz helper, and makes a test that fails one of them fail under go test -fuzz too.
//
// Go plays all seeds before it mutates any, counts that time against -fuzztime, and prints PASS if the time ends first. So the fuzzer
// gets only a few seeds. The player, a second process of the test binary, plays all of them and the saved inputs as plain go test does,
// and the test waits for its verdict. It is a process since only go test can make the testing.T of a seed, and since a target may panic
// or hang.
package seedrun

import (
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"sync"
	"testing"
	"time"
)

// A Seed is one fixed input of a fuzz test.
type Seed struct {
	Values []any // for f.Add
	Mutate bool  // the fuzzer starts from it; it should be small and quick
}

// players has the wait function of each test that has a player. A test may add seeds more than once.
var players sync.Map

// Add adds the seeds to f. Under -fuzz it also bounds Go's minimising and starts the player, and wait returns once f has the player's
// verdict. Call wait after f.Fuzz, while all that the test has set up is still there. Otherwise it is called as a cleanup.
func Add(f *testing.F, seeds func() []Seed) (wait func()) {
	f.Helper()
	switch {
	case IsWorker():
		return func() {} // it gets its inputs from the fuzzer
	case !Fuzzing(f):
		for _, seed := range seeds() {
			f.Add(seed.Values...)
		}
		if IsPlayer() {
			f.Cleanup(func() { confirmPlayed(f) })
		}
		return func() {}
	}
	LimitMinimising(usualMinimising)
	if _, started := players.Load(f); !started {
		players.Store(f, startPlayer(f))
	}
	addStartingSeeds(f, seeds())
	player, _ := players.Load(f)
	return player.(func())
}

// addStartingSeeds repeats a starting seed in the place of each other one. Go drops the repeats, and names a failing seed by the
// number that it has without -fuzz.
func addStartingSeeds(f *testing.F, seeds []Seed) {
	first := max(slices.IndexFunc(seeds, func(s Seed) bool { return s.Mutate }), 0)
	for _, seed := range seeds {
		if !seed.Mutate {
			seed = seeds[first]
		}
		f.Add(seed.Values...)
	}
}

// IsPlayer reports whether this process is the player. Its code is instrumented, and so several times slower than that of plain go test.
func IsPlayer() bool { return os.Getenv(playerVariable) != "" }

// Watch ends the player, with the stacks of all goroutines, unless stop is called within limit. Go watches only the inputs of its workers.
func Watch(t *testing.T, limit time.Duration) (stop func()) {
	if !IsPlayer() {
		return func() {}
	}
	timer := time.AfterFunc(limit, func() {
		debug.SetTraceback("all")
		panic(fmt.Sprintf("%s has not returned after %v: the code under test hangs, or is too slow to fuzz", t.Name(), limit))
	})
	return func() { timer.Stop() }
}
