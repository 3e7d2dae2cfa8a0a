package parts

import (
	"errors"
	"math"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/assay/assay/model/dedupemodel"
	"github.com/assay/assay/model/partlaw"
)

// A scriptedHeap is a table that knows no key, and whose heap is a function of the rounds of a flood.
type scriptedHeap struct {
	perRound, claims int
	// more is the growth after the table has taken its first room, in multiples of that room. at is 1 after the ordinary rounds.
	more func(at float64) float64
	// lateAt is the value of at from which the time is up.
	lateAt float64
}

func (h *scriptedHeap) Call(calls []Call) (Result, error) {
	const room = 1e6
	at := float64(h.claims) / float64(mostRounds*h.perRound)
	switch method := calls[0].Method; {
	case at >= h.lateAt:
		return Result{}, ErrTooSlow
	case method == Size:
		return NoSize, nil
	case method == Measure && h.claims <= h.perRound:
		return Result{usage: &usage{}}, nil
	case method == Measure:
		return Result{usage: &usage{heap: int(room * (1 + h.more(at)))}}, nil
	}
	h.claims++
	return Result{First: true}, nil
}

func (*scriptedHeap) Together([][]Call) ([][]Result, error) { return nil, errors.ErrUnsupported }

func TestHowAFloodEnds(t *testing.T) {
	never := math.Inf(1)
	leak := func(at float64) float64 { return at }
	twoSteps := func(at float64) float64 { return 0.7*min(1, at) + math.Floor(at/(furtherTimes-0.5)) }
	for name, row := range map[string]struct {
		more   func(at float64) float64
		lateAt float64
		want   string
	}{
		"the growth settles":                   {func(at float64) float64 { return min(1, at) }, never, "pass"},
		"the growth goes on":                   {leak, never, "fail: the live heap"},
		"the rounds end before either":         {twoSteps, never, "doubt: the live heap"},
		"the time ends before either":          {leak, 1.5, "doubt: the live heap"},
		"the time ends in the ordinary rounds": {leak, 0.5, ErrTooSlow.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := Contract{Role: DedupeTable, Dedupe: dedupemodel.Contract{Capacity: 8}}
				step := Step{Op: stepFlood, N: 100}
				heap := new(scriptedHeap)
				renew := func() error {
					*heap = scriptedHeap{perRound: step.N, more: row.more, lateAt: row.lateAt}
					return nil
				}
				if got := ending(Play(c, heap, renew, []Step{step})); !strings.HasPrefix(got, row.want) {
					t.Errorf("got %q, want %q", got, row.want)
				}
			})
		})
	}
}

func ending(out Outcome) string {
	switch {
	case out.Failure != nil:
		return "fail: " + out.Failure.Seen
	case out.Doubt() != nil:
		return "doubt: " + out.Doubt().Seen
	case out.Undecided != nil:
		return out.Undecided.Error()
	case out.Reached[partlaw.Bounded]:
		return "pass"
	}
	return "not reached: " + out.unreached
}
