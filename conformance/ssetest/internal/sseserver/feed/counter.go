package feed

import (
	"math"
	"strconv"
	"strings"
)

// EventsUntilLonger estimates after how many events a feed's ids gain a digit, from its latest ids, oldest first. It returns false unless
// they end in a rising number, in base 10, 16 or 36.
func EventsUntilLonger(ids []string) (events float64, ok bool) {
	if len(ids) < 2 {
		return 0, false
	}
	for _, base := range []int{10, 16, 36} {
		first, last, digits, rising := counted(ids, base)
		if rising {
			step := (last - first) / float64(len(ids)-1)
			return math.Ceil((math.Pow(float64(base), float64(digits)) - last) / step), true
		}
	}
	return 0, false
}

// counted reads the numbers at the ends of ids. It returns the first, the last and its digits, and whether each is above the one before
// and has the same text before it.
func counted(ids []string, base int) (first, last float64, digits int, rising bool) {
	alphabet := "0123456789abcdefghijklmnopqrstuvwxyz"[:base]
	alphabet += strings.ToUpper(alphabet)
	prefix := strings.TrimRight(ids[0], alphabet)
	for i, id := range ids {
		number, samePrefix := strings.CutPrefix(id, prefix)
		n, err := strconv.ParseUint(number, base, 64)
		if !samePrefix || err != nil || i > 0 && float64(n) <= last {
			return 0, 0, 0, false
		}
		if i == 0 {
			first = float64(n)
		}
		last, digits = float64(n), len(number)
	}
	return first, last, digits, true
}
