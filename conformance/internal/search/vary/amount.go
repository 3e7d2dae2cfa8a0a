package vary

import (
	"context"
	"math/rand/v2"
	"strconv"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
)

// An Amount is a dimension whose values are counts or sizes.
type Amount struct {
	Name        string
	Least, Most int
	// OneIn is how seldom it is drawn, for one that costs time; 0: as often as any dimension.
	OneIn int
	// When returns the clause of a headline for the lowest amount that shows a failure.
	When func(n int) string
	Fits func(conformance.Instance) bool
}

// Of returns the amount for a case; 0 if none is chosen. See [Choice].
func (a Amount) Of(ctx context.Context) (n int, chosen bool) {
	n, err := strconv.Atoi(variation.Choice(ctx, a.Name))
	if err != nil {
		return 0, false
	}
	return min(max(n, a.Least), a.Most), true // a replay file may hold any number
}

// Dimension returns the amount for [Cases.Dimensions].
func (a Amount) Dimension() Dimension {
	return Dimension{Name: a.Name, Fits: a.Fits, Draw: a.draw, Reduce: a.reduce}
}

func (a Amount) draw(_ *conformance.T, _ string, r *rand.Rand) string {
	switch {
	case a.OneIn > 0 && r.IntN(a.OneIn) > 0:
		return ""
	case r.IntN(5) == 0:
		return strconv.Itoa(a.Least)
	}
	return strconv.Itoa(max(a.Least, Count(r, a.Most)))
}

func (a Amount) reduce(value string, shows func(string) bool) (string, []triage.Need) {
	n, _ := strconv.Atoi(value)
	showsAt := func(n int) bool { return shows(strconv.Itoa(n)) }
	switch {
	case n <= a.Least:
	case showsAt(a.Least):
		n = a.Least
	default:
		n = shrink.Least(a.Least, n, showsAt)
	}
	return strconv.Itoa(n), []triage.Need{{When: a.When(n), Family: a.Name}}
}

// Times completes a clause about something that happens n times: "a message", or "12 messages or more".
func Times(n int, one, several string) string {
	if n == 1 {
		return one
	}
	return strconv.Itoa(n) + " " + several + " or more"
}
