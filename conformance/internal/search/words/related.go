package words

import (
	"math/rand/v2"
	"strings"
)

// A Relation is a way in which a careless comparison takes two values for one.
type Relation struct {
	// Verb stands between the two in a sentence.
	Verb  string
	Holds func(a, b string) bool
	// A and B are the plainest values for which it holds.
	A, B string
}

// Relations has the closest first.
var Relations = []Relation{
	{"is the same as", func(a, b string) bool { return a == b }, "k", "k"},
	{"differs only in letter case from", func(a, b string) bool { return a != b && strings.EqualFold(a, b) }, "k", "K"},
	{"is a prefix of", func(a, b string) bool { return a != b && strings.HasPrefix(b, a) }, "k", "kc"},
	{"is a suffix of", func(a, b string) bool { return a != b && strings.HasSuffix(b, a) }, "k", "ck"},
}

// Related derives a value from an earlier one: the same, one that extends it or that it extends, or one that is nearly the same.
// Independent draws would almost never give such a pair.
func Related(r *rand.Rand, earlier string) string {
	chars := strings.Split(earlier, "")
	stem := strings.Join(chars[:max(0, len(chars)-1)], "")
	if stem == "" {
		stem = earlier
	}
	otherCase := strings.ToUpper(earlier)
	if otherCase == earlier {
		otherCase = strings.ToLower(earlier)
	}
	return oneOf(r, []string{
		earlier, earlier, earlier + "0", earlier + "1", earlier + "-1", stem, stem + "2", "0" + earlier, otherCase, swapSeparators.Replace(earlier),
	})
}

var swapSeparators = strings.NewReplacer("-", "_", "_", "-", ".", "_")

// A Series draws values of which most are related to an earlier one. Its zero value is ready for use.
type Series struct{ drawn []string }

// Next returns a value that is related to an earlier one, or else fresh.
func (s *Series) Next(r *rand.Rand, fresh string) string {
	if len(s.drawn) > 0 && r.IntN(5) > 0 {
		// The latest values are the likeliest to be still in use.
		fresh = Related(r, oneOf(r, s.drawn[max(0, len(s.drawn)-2):]))
	}
	s.drawn = append(s.drawn, fresh)
	return fresh
}
