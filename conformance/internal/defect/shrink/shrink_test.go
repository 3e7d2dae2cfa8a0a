package shrink

import (
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestMinimise(t *testing.T) {
	type part struct {
		Seed uint64
		Flag bool
		Text []string
	}
	const seed = 1<<63 + 1
	input := []part{{Flag: true}, {seed, true, []string{"a", "b", "c"}}, {}, {2, true, []string{"b"}}}
	shows := func(parts []part) bool {
		return slices.ContainsFunc(parts, func(p part) bool { return p.Seed == seed && slices.Contains(p.Text, "b") })
	}
	if diff := cmp.Diff([]part{{Seed: seed, Text: []string{"b"}}}, Minimise(input, time.Now().Add(time.Hour), shows)); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff(input, Minimise(input, time.Time{}, shows)); diff != "" {
		t.Errorf("past the deadline: %s", diff)
	}
}
