// Package testtier selects between the two tiers of Assay's own tests. It is not for users: it lies here only because the tests of
// every layer need it, which rules out an internal folder.
//
// The quick tier is the default. Importing the package fixes rapid's seed there, so that a commit passes or fails by itself.
// ASSAY_FULL=1 selects the full tier, which runs everything and draws new seeds.
//
// [Estimate] holds the rule by which benchmarks are compared with their goals.
package testtier

import (
	"flag"
	"math/rand/v2"
	"os"
	"testing"
	"time"

	_ "pgregory.net/rapid" // defines the flag that init sets
)

func init() {
	// The command line is parsed later, so -rapid.seed still wins.
	if !Full() && os.Getenv("RAPID_SEED") == "" {
		if err := flag.Set("rapid.seed", "1"); err != nil {
			panic(err)
		}
	}
}

// Full reports whether the full tier is selected.
func Full() bool { return os.Getenv("ASSAY_FULL") == "1" }

// Exhaustive reports whether a table that takes many minutes is run whole. Under the race detector it would take hours, and the full
// tier without it has run every row.
func Exhaustive() bool { return Full() && slowdown == 1 }

// Long skips the test in the quick tier.
func Long(t testing.TB) {
	t.Helper()
	if !Full() {
		t.Skip("slow: runs with ASSAY_FULL=1, as in make test-full")
	}
}

// Slow marks a test of the quick tier that make test leaves out and the gate runs, such as one that waits for many processes.
func Slow(t testing.TB) {
	t.Helper()
	if os.Getenv("ASSAY_SKIP_SLOW") == "1" {
		t.Skip("slow: runs in make test SLOW=1")
	}
}

// LongUnderRace is [Long] under the race detector, for a test that mostly waits and that the gate has run once already.
func LongUnderRace(t testing.TB) {
	t.Helper()
	if slowdown > 1 {
		Long(t)
	}
}

// Pick returns the value for the selected tier.
func Pick[T any](quick, full T) T {
	if Full() {
		return full
	}
	return quick
}

// Bulk returns the deadline for work that moves megabytes: d, and a multiple of it under the race detector, which slows that work.
func Bulk(d time.Duration) time.Duration { return slowdown * d }

// AtOnce returns how many runs with deadlines may share the machine: n, and fewer under the race detector.
func AtOnce(n int) int { return max(1, n/slowdown) }

// Seeds returns how many seeds a simulation runs. Under the race detector it runs fewer, since the full tier without it has run them all.
func Seeds(quick, full uint64) uint64 {
	if slowdown > 1 {
		full = max(quick, full/20)
	}
	return Pick(quick, full)
}

// Seed returns a seed for a generator other than rapid.
func Seed() uint64 { return Pick(1, rand.Uint64()) }

// Sample returns every nth element in the quick tier, and all in the full one.
func Sample[T any](all []T, nth int) []T {
	var out []T
	for i := 0; i < len(all); i += Pick(nth, 1) {
		out = append(out, all[i])
	}
	return out
}
