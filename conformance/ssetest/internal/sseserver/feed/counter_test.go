package feed

import (
	"strings"
	"testing"
)

func TestEventsUntilLonger(t *testing.T) {
	for ids, want := range map[string]float64{
		"97 98 99":          1,
		"7-298 7-299 7-300": 700,
		"98 99 100":         900,
		"500 600 700":       3,
		"0098 0099 0100":    9900,
		"e-f9 e-fa e-fb":    5,
		"zw zx zy":          2,
		"3 2 1":             0,
		"1-0 2-0 3-0":       0,
		"5":                 0,
	} {
		if got, ok := EventsUntilLonger(strings.Fields(ids)); got != want || ok != (want > 0) {
			t.Errorf("%s: %v, %v; want %v", ids, got, ok, want)
		}
	}
}
