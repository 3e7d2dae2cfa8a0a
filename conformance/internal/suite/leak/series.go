package leak

import (
	"slices"

	"github.com/assay/assay/conformance/internal/process/gauge"
)

const (
	// leastGrowth is that of a round in which a gauge counts as growing.
	leastGrowth = 3
	// leastBytes is that for each cycle, if the gauge is memory.
	leastBytes = 64
	// A gauge that grows by more than mostThings for each cycle is an amount such as bytes, whatever its name says.
	mostThings = 16
)

// A series is the values of one gauge, before the rounds of one cycle and after each.
type series struct {
	name        string
	gauge.Gauge // as last read
	cycle       *cycle
	values      []float64
	rounds      []int // their sizes
}

func (s *series) add(size int, r gauge.Reading) {
	s.Gauge = r[s.name]
	s.values, s.rounds = append(s.values, s.Value), append(s.rounds, size)
}

func (s *series) played() (cycles int) {
	for _, size := range s.rounds {
		cycles += size
	}
	return cycles
}

func (s *series) growth() float64 { return s.values[len(s.values)-1] - s.values[0] }

// slope is the growth for each cycle.
func (s *series) slope() float64 { return s.growth() / float64(s.played()) }

// medianSlope is that of a typical round, which leaves out what a server does once.
func (s *series) medianSlope() float64 {
	var slopes []float64
	for i, size := range s.rounds {
		slopes = append(slopes, (s.values[i+1]-s.values[i])/float64(size))
	}
	slices.Sort(slopes)
	return slopes[(len(slopes)-1)/2]
}

// grows reports whether the first round has made the gauge a suspect.
func (s *series) grows() bool {
	return s.growth() >= leastGrowth && (!s.Bytes || s.slope() >= leastBytes)
}

// goesOn reports whether a further round has brought at least half of the growth that the earlier ones predict.
func (s *series) goesOn(size int, growth float64) bool {
	return growth >= max(leastGrowth, s.medianSlope()*float64(size)/2)
}

func (s *series) isAmount() bool { return s.Bytes || s.slope() > mostThings }

// mayBeGarbage reports an amount that a collector may not have got to yet.
func (s *series) mayBeGarbage() bool { return s.isAmount() && !s.Collected }
