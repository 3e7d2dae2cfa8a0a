package parts

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// maxInput keeps sequences short, although a fuzzer's inputs grow.
const maxInput = 160

// A source takes each choice from one byte of an input, so that a mutation changes little of a sequence.
type source struct {
	input []byte
	large int // steps so far whose count came from a large limit
}

// Decode returns the sequence that an input stands for. Every input stands for one.
func Decode(c Contract, input []byte) []Step {
	src := &source{input: input[:min(len(input), maxInput)]}
	steps := slices.Clone(c.Role.opening)
	for len(src.input) > 0 {
		if c.Topics && c.Queues.MaxSubscribers == 0 && src.below(6) == 0 {
			steps = append(append(steps, onTopic(oneOf(src, firstTopic, "a", "ab"))), c.Role.opening...)
		}
		steps = append(steps, c.Role.draw(c, src)...)
	}
	if c.Clock != VirtualClock {
		steps = slices.DeleteFunc(steps, func(step Step) bool { return step.Op == stepAdvance })
	}
	return append(steps, c.Role.closing...)
}

// RandomInput returns n bytes for Decode.
func RandomInput(random *rand.Rand, n int) []byte {
	input := make([]byte, n)
	for i := range input {
		input[i] = byte(random.Uint32())
	}
	return input
}

// below returns a number from 0 to n-1, for n up to 256.
func (s *source) below(n int) int {
	if len(s.input) == 0 {
		return 0
	}
	b := s.input[0]
	s.input = s.input[1:]
	return int(b) % n
}

func oneOf[V any](s *source, choices ...V) V { return choices[s.below(len(choices))] }

// count returns a small number, or one near a limit of the contract. A large limit is slow to reach, so a sequence does that seldom.
func (s *source) count(limit int) int {
	choice := s.below(256)
	near := choice >= 176
	if limit > 32 {
		near = choice >= 248 && s.large < 2
	}
	if !near || limit == 0 || limit > MaxCount {
		return 1 + choice%4
	}
	s.large++
	return max(1, []int{limit / 2, limit - 1, limit, limit + 1}[choice%4])
}

// pause returns a step that lets a part of a period pass, or just over all of it.
func (s *source) pause(period time.Duration) Step {
	const ms = time.Millisecond
	return advance(oneOf(s, ms, period/7, period/3, period/2, period/2+ms, period-ms, period, period+ms))
}

// ValidateSteps refuses numbers that no check draws, as an edited replay may have them.
func ValidateSteps(steps []Step) error {
	for i, step := range steps {
		if step.N < 0 || step.N > 4*MaxCount || step.At < 0 {
			return fmt.Errorf("step %d has a negative number, or a count above %d", i+1, 4*MaxCount)
		}
	}
	return nil
}

// Features returns the pairs of neighbouring steps, which a campaign counts as its coverage.
func (r *Role) Features(steps []Step) (features []string) {
	for i := 1; i < len(steps); i++ {
		features = append(features, r.Name+": "+steps[i].Op+" after "+steps[i-1].Op)
	}
	return features
}
