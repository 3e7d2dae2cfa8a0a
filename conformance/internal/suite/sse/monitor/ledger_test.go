package monitor

import (
	"slices"
	"testing"
)

func TestAnUnconfirmedPublicationHasNoPlaceInTheOrder(t *testing.T) {
	l := Ledger{Unconfirmed: func(n int) bool { return n == 2 }}
	for _, c := range []struct{ got, want []int }{
		{[]int{1, 3, 4, 2}, []int{1, 2, 3, 4}},
		{[]int{1, 4, 3, 2}, []int{1, 2, 4, 3}},
		{[]int{2, 1, 3, 2}, []int{1, 2, 2, 3}},
	} {
		if judged := l.judgedOrder(c.got); !slices.Equal(judged, c.want) {
			t.Errorf("%v is judged as %v, want %v", c.got, judged, c.want)
		}
	}
}
