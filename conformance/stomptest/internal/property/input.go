package property

import (
	"math/rand"
	randv2 "math/rand/v2"
	"time"
)

// playInput plays the one sequence that a fuzzer's bytes choose. Each move has two bytes of its own, so that a mutation changes
// one move and leaves the others.
func (c *campaign) playInput(input []byte) {
	const perMove = 2
	var chosen theme
	if len(input) > 0 {
		chosen, input = theme(input[0])%themes, input[1:]
	}
	n := min(len(input)/perMove, longestRun-1)
	state := newScene(c.abilities, n+1, chosen)
	var moves []move
	for i := range n {
		m := state.Draw(rand.New(pcgSource{randv2.NewPCG(uint64(input[perMove*i]), uint64(input[perMove*i+1]))}))
		state, moves = state.After(m), append(moves, m)
	}
	c.repeating = true
	c.again(append(moves, move{Op: opEnd}))
	if f := c.worst; f != nil && !f.timed && f.weight(c.abilities.version) == weightMust {
		c.shrinking = time.Now().Add(c.s.Timing().Reply/2 - shrinkFor)
		c.minimise()
	}
}

// A pcgSource is cheap to seed, which the source of math/rand is not.
type pcgSource struct{ *randv2.PCG }

func (s pcgSource) Int63() int64 { return int64(s.Uint64() >> 1) }

func (s pcgSource) Seed(seed int64) { s.PCG.Seed(uint64(seed), 0) }
