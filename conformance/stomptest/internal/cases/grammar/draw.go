// Package grammar draws the names, values and bodies that each version of STOMP can carry, and reduces one that shows a fault to the
// features that it needs.
package grammar

import (
	"math/rand/v2"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/search/vary"
)

// A class draws one character, or a few that belong together.
type class func(*rand.Rand) string

func oneOf(chars string) class {
	runes := []rune(chars)
	return func(r *rand.Rand) string { return string(runes[r.IntN(len(runes))]) }
}

// between draws from a range of code points. The surrogates are none.
func between(low, high rune) class {
	return func(r *rand.Rand) string {
		if c := low + r.Int32N(high-low+1); utf8.ValidRune(c) {
			return string(c)
		}
		return string(low)
	}
}

var (
	// Without vowels, no name is one of the many that some server gives a meaning.
	lower       = oneOf("bcdfgjkqvwxz")
	upper       = oneOf("BCDFGJKQVWXZ")
	digit       = oneOf("0123456789")
	separator   = oneOf("_-.")
	punctuation = oneOf("!\"#$%&'()*+,/;<=>?@[]^`{|}~")
	control     = oneOf("\x01\x07\x08\x0b\x0c\x1b\x1f\x7f")
	// A backslash before one of these letters looks like an escape sequence.
	backslash = func(r *rand.Rand) string { return `\` + []string{"", "", "n", "c", "r", "t", `\`}[r.IntN(7)] }
	// One for each length in UTF-8, and those that some library takes for white space or a line end.
	unicodeClasses = []class{between(0xa1, 0x7ff), between(0x800, 0xfffd), between(0x10000, 0x1ffff), oneOf("\u0085\u00a0\u2028\u0301\ufeff")}
)

// headerClasses returns what a header can hold in a version. 1.0 defines no escapes and no encoding, and 1.1 has no way to write a CR.
func headerClasses(version string) []class {
	classes := []class{lower, upper, digit, separator, separator, punctuation}
	if version == "1.0" {
		return classes
	}
	classes = append(append(classes, oneOf(" \t"), oneOf(":"), backslash, oneOf("\n"), control), unicodeClasses...)
	if version == "1.2" {
		classes = append(classes, oneOf("\r"))
	}
	return classes
}

// text draws from a few of the classes, so that a text is mostly about one thing, and a known fault spoils few.
func text(r *rand.Rand, classes []class, most int) string {
	some := []class{lower}
	for range 1 + r.IntN(2) {
		some = append(some, classes[r.IntN(len(classes))])
	}
	var b strings.Builder
	for n := 1 + r.IntN(6); n > 0; n-- {
		b.WriteString(some[r.IntN(len(some))](r))
	}
	if r.IntN(6) == 0 {
		b.WriteString(strings.Repeat(lower(r), max(0, vary.Count(r, most)-b.Len())))
	}
	return b.String()
}

// number draws what a layer beneath STOMP may read as one, and write otherwise.
func number(r *rand.Rand) string {
	n := strconv.Itoa(vary.Count(r, 1000))
	switch r.IntN(8) {
	case 0, 1, 2:
		return strings.Repeat("0", 1+r.IntN(2)) + n
	case 3:
		return oneOf("+-")(r) + n
	case 4:
		return n + oneOf(".e")(r) + digit(r) + "0"
	case 5:
		// Around the limits of 32 and 64 bits, and of the integers that a float holds.
		return strconv.FormatUint(uint64(1)<<[]int{31, 32, 53, 63}[r.IntN(4)]+r.Uint64N(2), 10) + strings.Repeat("0", r.IntN(2))
	}
	return n
}

// longestID is well below any limit that a server is known to have, since a refusal of BEGIN has no excuse.
const longestID = 65

// ID draws the id of a subscription, a transaction, a receipt or a message.
func ID(r *rand.Rand, version string) string {
	if r.IntN(3) == 0 {
		return number(r)
	}
	return text(r, headerClasses(version), longestID)
}

// Similar draws an id that a careless comparison takes for another.
func Similar(r *rand.Rand, id string) string {
	return []string{strings.ToUpper(id), strings.ToLower(id), id + "0", "0" + id, id + id}[r.IntN(5)]
}

// AreSimilar reports whether [Similar] could have made one id of the other.
func AreSimilar(a, b string) bool {
	a, b = strings.ToLower(a), strings.ToLower(b)
	return strings.Contains(a, b) || strings.Contains(b, a)
}

// Name draws the name of a user header.
func Name(r *rand.Rand, version string) string {
	for {
		name := text(r, headerClasses(version), longestID)
		// Of the names that servers interpret, only the two of a mail's recipients have no vowel.
		if word := strings.ToLower(strings.TrimSpace(name)); word != "" && word != "cc" && word != "bcc" {
			return name
		}
	}
}

// Value draws the value of a user header, of up to about most bytes.
func Value(r *rand.Rand, version string, most int) string {
	switch n := r.IntN(12); {
	case n == 0 && version != "1.0":
		return ""
	case n < 3:
		return number(r)
	}
	return text(r, headerClasses(version), most)
}

// Body draws a short body. A binary one may have a NUL, and need not be UTF-8.
func Body(r *rand.Rand, binary bool) string {
	classes := append(headerClasses("1.2"), func(*rand.Rand) string { return "\r\n" }, func(*rand.Rand) string { return "\n\n" })
	if binary {
		classes = append(classes, oneOf("\x00"), oneOf("\x00"), func(r *rand.Rand) string { return string([]byte{byte(0x80 + r.IntN(0x80))}) })
	}
	if r.IntN(8) == 0 {
		return number(r)
	}
	return text(r, classes, 64)
}

// Suffix draws an end for the name of a destination. Their syntax is the server's, so it has only what names are made of everywhere.
func Suffix(r *rand.Rand) string {
	return text(r, []class{upper, digit, oneOf("_")}, longestID)
}
