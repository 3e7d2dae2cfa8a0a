// Package parsefuzz is what the fuzz helpers for STOMP decoders and SSE parsers share: the fuzz target, the comparison of what was
// read with what the model reads, and the wording of a difference.
package parsefuzz

import (
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/seedrun"
)

// A Check judges one input. compared is how many frames or events the reader was required to return.
type Check func(t *testing.T, input []byte) (compared int, d *Difference)

// Run fuzzes with the corpus of a protocol and the seeds at the stated limits.
func Run(f *testing.F, protocol string, atLimits func() [][]byte, check Check) {
	f.Helper()
	results, wait := start(f, func() []seedrun.Seed { return wholeSeeds(f, protocol, atLimits()) })
	defer wait()
	f.Fuzz(func(t *testing.T, input []byte) {
		results.begin(t, input)
		compared, d := check(t, input)
		results.add(t, compared, d)
	})
}

// A StreamCheck is a [Check] for a reader that gets its input in pieces.
type StreamCheck func(t *testing.T, input []byte, pieces Pieces) (compared int, d *Difference)

// RunStream is [Run] with pieces that the fuzzer chooses.
func RunStream(f *testing.F, protocol string, atLimits func() [][]byte, check StreamCheck) {
	f.Helper()
	results, wait := start(f, func() []seedrun.Seed { return streamSeeds(f, protocol, atLimits()) })
	defer wait()
	f.Fuzz(func(t *testing.T, input, pieces []byte) {
		results.begin(t, input)
		compared, d := check(t, input, pieces)
		if d != nil {
			d.Notes = append(d.Notes, Pieces(pieces).describe(input))
		}
		results.add(t, compared, d)
	})
}

// noLimits is for a test that has no seeds at limits.
func noLimits() [][]byte { return nil }

// results are those of all inputs of one fuzz test.
type results struct {
	inputs, compared atomic.Int64
	explained        sync.Map
}

// start adds the seeds. wait is as for [seedrun.Add].
func start(f *testing.F, seeds func() []seedrun.Seed) (r *results, wait func()) {
	f.Helper()
	r, count := &results{}, 0
	wait = seedrun.Add(f, func() []seedrun.Seed {
		f.Helper()
		all := seeds()
		count = len(all)
		return all
	})
	f.Cleanup(func() {
		// With fewer inputs the user has picked some with -run.
		if !seedrun.Fuzzing(f) && !f.Failed() && r.inputs.Load() >= int64(count) && r.compared.Load() == 0 {
			f.Error("nothing was compared: every valid input was skipped, or is beyond the stated limits")
		}
	})
	return r, wait
}

func (r *results) begin(t *testing.T, input []byte) {
	r.inputs.Add(1)
	// Twice what Go allows, and more for a large input: the time of a correct reader may grow with the square of the size.
	seedrun.Watch(t, 20*time.Second+time.Duration(len(input)>>12)*time.Second)
}

func (r *results) add(t *testing.T, compared int, d *Difference) {
	r.compared.Add(int64(compared))
	if d == nil {
		return
	}
	if first, again := r.seen(t, d.kind()); again {
		t.Fatalf("%s; like %s", d.Headline(), first)
	}
	t.Fatal(d)
}

// seen returns the first test that has failed in that way. One defect fails many seeds. A fuzzer prints only its last failure, so
// there each has to be whole.
func (r *results) seen(t *testing.T, kind string) (first any, again bool) {
	first, again = r.explained.LoadOrStore(kind, t.Name())
	return first, again && !seedrun.IsWorker()
}

// Beyond reports whether a size is over a limit, of which 0 means none.
func Beyond(size, limit int) bool { return limit > 0 && size > limit }
