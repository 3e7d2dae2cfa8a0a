package record

import (
	"cmp"
	"strings"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"
)

// ascii lists the printable ASCII characters in Unicode root collation order. The two cases of a letter are adjacent, lower case first.
const ascii = " _-,;:!?.'\"()[]{}@*/\\&#%`^+<=>|~$0123456789aAbBcCdDeEfFgGhHiIjJkKlLmMnNoOpPqQrRsStTuUvVwWxXyYzZ"

// Compare orders ids as browsers do, by the Unicode root collation: punctuation, then digits, then letters, with case only as a
// tie-breaker (DATABUS-OWNER-004). Ids that collate equally are compared bytewise, so 0 means identical.
func Compare(a, b string) int {
	if a == b {
		return 0
	}
	if order, ok := compareASCII(a, b); ok {
		return order
	}
	// Creating a collator per call is costly, but a collator is not safe for concurrent use, and non-ASCII ids are rare.
	if order := collate.New(language.Und).CompareString(a, b); order != 0 {
		return order
	}
	return strings.Compare(a, b)
}

// Less reports whether id a is ordered before id b.
func Less(a, b string) bool { return Compare(a, b) < 0 }

// compareASCII compares printable ASCII strings without the collation tables. It reports false for other strings.
func compareASCII(a, b string) (int, bool) {
	var primary, tertiary int
	for i := range max(len(a), len(b)) {
		x, y := -1, -1
		if i < len(a) {
			x = strings.IndexByte(ascii, a[i])
			if x < 0 {
				return 0, false
			}
		}
		if i < len(b) {
			y = strings.IndexByte(ascii, b[i])
			if y < 0 {
				return 0, false
			}
		}
		switch {
		case primary == 0 && fold(x) != fold(y):
			primary = cmp.Compare(x, y)
		case tertiary == 0:
			tertiary = cmp.Compare(x, y)
		}
	}
	if primary != 0 {
		return primary, true
	}
	return tertiary, true
}

// firstLetter is where the letters begin in ascii.
const firstLetter = len(ascii) - 52

// fold maps an index in ascii to the index of the character's lower-case form.
func fold(at int) int {
	if at < firstLetter {
		return at
	}
	return at - (at-firstLetter)%2
}
