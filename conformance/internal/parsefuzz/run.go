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
	seeds, err := corpus.Seeds(protocol)
	if err != nil {
		f.Fatal(err)
	}
	seeds = append(seeds, more...)
	for _, seed := range seeds {
		f.Add(seed)
	}
	fuzzing := flag.Lookup("test.fuzz").Value.String() != ""
	var inputs, compared atomic.Int64
	var explained sync.Map
	f.Cleanup(func() {
		// With fewer inputs the user has picked some with -run.
		if !fuzzing && !f.Failed() && inputs.Load() >= int64(len(seeds)) && compared.Load() == 0 {
			f.Error("nothing was compared: every valid input was skipped, or is beyond the stated limits")
		}
	})
	f.Fuzz(func(t *testing.T, input []byte) {
		inputs.Add(1)
		n, d := check(t, input)
		compared.Add(int64(n))
		if d == nil {
			return
		}
		// One defect fails many seeds. A fuzzer prints only its last failure, so that one has to be whole.
		if first, again := explained.LoadOrStore(d.Field+d.Law+d.Problem+d.features, t.Name()); again && !fuzzing {
			t.Fatalf("%s; like %s", d.Headline(), first)
		}
		t.Fatal(d)
	})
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
