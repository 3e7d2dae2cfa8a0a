// Package parsefuzz is what the fuzz helpers for STOMP decoders and SSE parsers share: the fuzz target, the comparison of what was
// read with what the model reads, and the wording of a difference.
package parsefuzz

import (
	"flag"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/corpus"
)

// A Check judges one input. compared is how many frames or events the reader was required to return.
type Check func(t *testing.T, input []byte) (compared int, d *Difference)

// Run fuzzes with the corpus of a protocol and further seeds.
func Run(f *testing.F, protocol string, more [][]byte, check Check) {
	f.Helper()
	seeds := append(corpusOf(f, protocol), more...)
	for _, seed := range seeds {
		f.Add(seed)
	}
	results := newResults(f, len(seeds))
	f.Fuzz(func(t *testing.T, input []byte) {
		results.inputs.Add(1)
		compared, d := check(t, input)
		results.add(t, compared, d)
	})
}

// A StreamCheck is a [Check] for a reader that gets its input in pieces.
type StreamCheck func(t *testing.T, input []byte, pieces Pieces) (compared int, d *Difference)

// RunStream is [Run] with pieces that the fuzzer chooses. Each of the further seeds is tried in all the usual pieces.
func RunStream(f *testing.F, protocol string, more [][]byte, check StreamCheck) {
	f.Helper()
	seeds := 0
	add := func(seed []byte, ways ...Pieces) {
		for _, pieces := range ways {
			f.Add(seed, []byte(pieces))
			seeds++
		}
	}
	for i, seed := range corpusOf(f, protocol) {
		// A fuzzer spends equal time on each seed, so the large ones share the ways among them.
		if len(seed) < smallSeed {
			add(seed, usualPieces[:2]...)
		} else {
			add(seed, usualPieces[i%len(usualPieces)])
		}
	}
	for _, seed := range more {
		add(seed, usualPieces...)
	}
	results := newResults(f, seeds)
	f.Fuzz(func(t *testing.T, input, pieces []byte) {
		results.inputs.Add(1)
		compared, d := check(t, input, pieces)
		if d != nil {
			d.Notes = append(d.Notes, Pieces(pieces).describe(input))
		}
		results.add(t, compared, d)
	})
}

const smallSeed = 256

func corpusOf(f *testing.F, protocol string) [][]byte {
	f.Helper()
	seeds, err := corpus.Seeds(protocol)
	if err != nil {
		f.Fatal(err)
	}
	return seeds
}

func fuzzing() bool { return flag.Lookup("test.fuzz").Value.String() != "" }

// results are those of all inputs of one fuzz test.
type results struct {
	inputs, compared atomic.Int64
	explained        sync.Map
}

func newResults(f *testing.F, seeds int) *results {
	r := &results{}
	f.Cleanup(func() {
		// With fewer inputs the user has picked some with -run.
		if !fuzzing() && !f.Failed() && r.inputs.Load() >= int64(seeds) && r.compared.Load() == 0 {
			f.Error("nothing was compared: every valid input was skipped, or is beyond the stated limits")
		}
	})
	return r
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
	return first, again && !fuzzing()
}

// SizesAround returns the sizes that test a stated limit: the limit, one more, and clearly more, for a reader that counts in
// another way. It returns none for no limit, or for one above most.
func SizesAround(limit, most int) []int {
	if limit == 0 || limit > most {
		return nil
	}
	return []int{limit, limit + 1, limit + 64}
}

// MostBytes is the largest limit that gets seeds. Go gives an input ten seconds.
const MostBytes = 16 << 20

// Beyond reports whether a size is over a limit, of which 0 means none.
func Beyond(size, limit int) bool { return limit > 0 && size > limit }

// Filler returns n letters, or none if n is negative.
func Filler(n int) string {
	b := make([]byte, max(n, 0))
	for i := range b {
		b[i] = 'a' + byte(i%23)
	}
	return string(b)
}
