package sequence

import (
	"math/rand"
	randv2 "math/rand/v2"
)

// bytesPerMove is how much of a fuzzer's input chooses the initial state, and then each move.
const bytesPerMove = 3

// decode returns the sequence that a fuzzer's input stands for. Each move is drawn from its own bytes, whatever their position, so
// that a mutation of the input leaves the other moves as they were.
func (c Campaign[S, M]) decode(input []byte) Sequence[S, M] {
	// The bytes of the initial state count for the final move, which needs none.
	moves := max(c.Shortest, min(len(input)/bytesPerMove, c.Longest-1))
	r := rand.New(new(pcgSource))
	next := func() *rand.Rand {
		var own [bytesPerMove]byte
		input = input[copy(own[:], input):]
		var seed int64
		for _, b := range own {
			seed = seed<<8 | int64(b)
		}
		r.Seed(seed)
		return r
	}
	s := Sequence[S, M]{Begin: c.Begin(next(), moves)}
	scene := s.Begin
	for range moves {
		if m := scene.Draw(next()); scene.Allows(m) {
			s.Moves, scene = append(s.Moves, m), scene.After(m)
		}
	}
	return s
}

// pcgSource is a source that costs nothing to seed, unlike that of math/rand.
type pcgSource struct{ pcg randv2.PCG }

func (s *pcgSource) Seed(seed int64) { s.pcg.Seed(uint64(seed), uint64(seed)) }
func (s *pcgSource) Int63() int64    { return int64(s.pcg.Uint64() >> 1) }
