package parsefuzz

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/corpus/fuzzseeds"
)

const (
	// Below smallSeed bytes, a seed of the corpus is tried both whole and byte by byte.
	smallSeed = 256
	// mostMutated is the largest seed at a stated limit from which the fuzzer starts. It spends equal time on each seed, and large
	// ones are slow.
	mostMutated = 16 << 10
	// mostInPieces is the largest seed that is cut into pieces, which leaves room for a limit of 16 MiB. Many readers search their whole
	// buffer again after each read, which would take them hours on a larger seed.
	mostInPieces = 17 << 20
)

// MostBytes is the largest limit that gets seeds. All seeds are in memory at once.
const MostBytes = 64 << 20

// CorpusSeeds returns the corpus of "stomp" or "sse". The fuzzer starts from the unusual spellings, and from the first seed, which
// takes the place of the others.
func CorpusSeeds(f *testing.F, protocol string) (seeds []seedrun.Seed) {
	f.Helper()
	corpus, err := fuzzseeds.All(protocol)
	if err != nil {
		testlog.Of(f).Fatal(err)
	}
	for i, input := range corpus {
		seeds = append(seeds, seedrun.Seed{Values: []any{input}, Mutate: i == 0 || fuzzseeds.IsSpelling(protocol, input)})
	}
	return seeds
}

func wholeSeeds(f *testing.F, protocol string, atLimits [][]byte) []seedrun.Seed {
	f.Helper()
	seeds := CorpusSeeds(f, protocol)
	for _, input := range atLimits {
		seeds = append(seeds, seedrun.Seed{Values: []any{input}, Mutate: len(input) <= mostMutated})
	}
	return seeds
}

func streamSeeds(f *testing.F, protocol string, atLimits [][]byte) (seeds []seedrun.Seed) {
	f.Helper()
	// The fuzzer starts from one of the ways to cut an input, and inputs take turns at which.
	add := func(i int, input []byte, mutate bool, ways ...Pieces) {
		for way, pieces := range ways {
			seeds = append(seeds, seedrun.Seed{Values: []any{input, []byte(pieces)}, Mutate: mutate && way == i%len(ways)})
		}
	}
	for i, seed := range CorpusSeeds(f, protocol) {
		if input := seed.Values[0].([]byte); len(input) < smallSeed {
			add(i, input, seed.Mutate, usualPieces[:2]...)
		} else {
			add(i, input, seed.Mutate, usualPieces[i%len(usualPieces)])
		}
	}
	for i, input := range atLimits {
		if len(input) <= mostInPieces {
			add(i, input, len(input) <= mostMutated, usualPieces...)
		} else {
			add(i, input, false, nil)
		}
	}
	return seeds
}

// SizesAround returns the sizes that test a stated limit: the limit, one more, and clearly more, for a reader that counts in
// another way. It returns none for no limit, or for one above most.
func SizesAround(limit, most int) []int {
	if limit == 0 || limit > most {
		return nil
	}
	return []int{limit, limit + 1, limit + 64}
}

// NoteUntried prints that a stated limit gets no seeds, if it is above most.
func NoteUntried(f *testing.F, name string, limit, most int) {
	if limit > most && !seedrun.IsPlayer() {
		testlog.Printf("%s: not tested: what happens at the limit %s of %d; seeds are built for limits up to %d\n", f.Name(), name, limit, most)
	}
}

// Filler returns n letters, or none if n is negative.
func Filler(n int) string {
	const letters = "abcdefghijklmnopqrstuvw"
	n = max(n, 0)
	return strings.Repeat(letters, n/len(letters)+1)[:n]
}
