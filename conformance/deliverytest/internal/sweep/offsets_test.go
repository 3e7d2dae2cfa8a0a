package sweep

import (
	"slices"
	"testing"
)

func TestOffsetsBeginAtTheEdgesOfWrites(t *testing.T) {
	first := offsets(900, []int{0, 300, 600}, 24)
	for _, at := range []int{0, 1, 3, 299, 300, 301, 303, 599, 600, 601, 603, 899, 900} {
		if !slices.Contains(first, at) {
			t.Errorf("%d is not among %v", at, first)
		}
	}
	for from := 10; from < 900; from += 300 {
		if !slices.ContainsFunc(first, func(at int) bool { return at > from && at < from+280 }) {
			t.Errorf("nothing inside the write behind %d is among %v", from, first)
		}
	}
}

func TestOffsetsReachEveryByteOnce(t *testing.T) {
	for size := range 40 {
		all := slices.Sorted(slices.Values(offsets(size, []int{0, size / 2}, everyByte)))
		if len(all) != size+1 || len(slices.Compact(all)) != size+1 || all[size] != size {
			t.Errorf("size %d: %v", size, all)
		}
	}
}
