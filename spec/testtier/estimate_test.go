package testtier

import "testing"

func TestGoalIsMissedOnlyByTheWholeInterval(t *testing.T) {
	const goal = 0.7
	for _, c := range []struct {
		name         string
		samples      []float64
		below, above bool
	}{
		{"median just below", []float64{0.72, 0.68, 0.699, 0.69, 0.71}, false, false},
		{"upper end on the goal", []float64{0.6, 0.7, 0.6, 0.6, 0.6}, false, false},
		{"lower end on the goal", []float64{0.8, 0.7, 0.8, 0.8, 0.8}, false, false},
		{"all below", []float64{0.69, 0.6, 0.65, 0.66, 0.5}, true, false},
		{"all above", []float64{0.71, 0.8, 0.75, 0.76, 0.9}, false, true},
		{"one outlier among nine", []float64{0.6, 0.6, 0.6, 0.6, 2, 0.6, 0.6, 0.6, 0.6}, true, false},
		{"too few rounds", []float64{0.1, 0.1, 0.1, 0.1}, false, false},
		{"no rounds", nil, false, false},
	} {
		if e := NewEstimate(c.samples); e.Below(goal) != c.below || e.Above(goal) != c.above {
			t.Errorf("%s: %v is below: %t, above: %t; want %t, %t", c.name, e, e.Below(goal), e.Above(goal), c.below, c.above)
		}
	}
}

func TestIntervalHasTheRanksOfTheSignTest(t *testing.T) {
	for n, want := range map[int]Estimate{5: {3, 1, 5}, 8: {4.5, 1, 8}, 9: {5, 2, 8}, 25: {13, 8, 18}, 100: {50.5, 40, 61}} {
		var ranks []float64
		for i := range n {
			ranks = append(ranks, float64(n-i))
		}
		if got := NewEstimate(ranks); got != want {
			t.Errorf("%d samples: got %v, want %v", n, got, want)
		}
	}
}
