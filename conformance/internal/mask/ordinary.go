package mask

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// maxShort is the length up to which an ordinary value is more likely a setting than a credential.
const maxShort = 15

// plainPart matches what people write between the separators of a name: words, also in camel case, and short numbers or versions.
var plainPart = regexp.MustCompile(`^([A-Z]{0,4}[a-z]{2,15}([A-Z][a-z]{2,15})*([A-Z]{2,4}|\d{1,3})?|[A-Z]{1,10}|v\d[a-z]{1,5}\d?|[[:alnum:]]{0,5})$`)

// worded reports whether a text is made of words, as a token is not.
func worded(text string) bool {
	for _, part := range nameParts(text) {
		if !plainPart.MatchString(part) {
			return false
		}
	}
	return true
}

func nameParts(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("-_.:/ ,", r) })
}

var settingMarks = strings.NewReplacer(";", " ", "=", " ", "*/*", " ", "+", " ", " (", " ", ")", " ")

// Ordinary reports whether a value is a number or a list of words, as settings are.
func Ordinary(value string) bool {
	words := settingMarks.Replace(value)
	return isNumber(value) && len(value) <= maxShort || worded(words) && !groupedCode(words)
}

var (
	// regularPart matches words in any one way of capitalising them, with a number behind them, and versions.
	regularPart = regexp.MustCompile(`^([a-z]*([A-Z][a-z]{2,})*|[A-Z][a-z]|[A-Z]+|v\d[a-z]+)\d*$`)
	// noVowels matches more letters without a vowel than abbreviations such as "br, zstd" have.
	noVowels = regexp.MustCompile(`(?i)^[^a-z]*([b-df-hj-np-tv-xz][^a-z]*){9,}$`)
)

// groupedCode reports whether a text is random as a whole, although each part is short enough to be a word, as in aB3x-Zq9k.
// One irregular part may be a name such as k8s or gRPC.
func groupedCode(text string) bool {
	irregular := slices.DeleteFunc(nameParts(text), regularPart.MatchString)
	return len(irregular) > 1 || noVowels.MatchString(text)
}

func isNumber(text string) bool { return strings.Trim(text, "0123456789") == "" }

// distinct reports whether a text is unlikely to turn up by chance. A short one needs a digit and letters of both cases for that.
func distinct(text string) bool {
	mixed := strings.ContainsFunc(text, unicode.IsDigit) && strings.ContainsFunc(text, unicode.IsUpper) && strings.ContainsFunc(text, unicode.IsLower)
	return len(text) >= minDistinct || len(text) >= minAtCut && mixed
}

// ordinaryPiece reports whether a piece could as well be prose, JSON, an escape or source code.
func ordinaryPiece(piece string) bool {
	return strings.Trim(piece, "abcdefghijklmnopqrstuvwxyz0 \t\r\n\x00\"'\\:,{}[]/._-();<>=") == ""
}

var identifying = regexp.MustCompile(`(?i)` + sensitive + `|login|user|session|sid$`)

// Guessed returns the secret for a value of which it is unknown whether it is a credential. A short and ordinary one, such as the
// python of "X-Lang: python", is masked only behind its name, since it is also a word of any stack trace.
func Guessed(name, value string) string {
	if len(value) <= maxShort && worded(value) && !groupedCode(value) && !identifying.MatchString(name) {
		return inPlace + name + ": " + value
	}
	return value
}

// inPlace begins a secret that is a header line, of which only the value is masked.
const inPlace = "\n"

// placed returns the pattern of a secret that is tied to its name; nil for any other.
func placed(secret string) *regexp.Regexp {
	line, tied := strings.CutPrefix(secret, inPlace)
	name, value, named := strings.Cut(line, ": ")
	if !tied || !named {
		return nil
	}
	header := `(?i:` + regexp.QuoteMeta(name) + `)` + separator
	source := header + `(` + regexp.QuoteMeta(value) + `)`
	if before, _, found := strings.Cut(value, sessionWord); found {
		// Any word may be the id, so the name must begin a line. A script has the placeholder itself there.
		source = `(?:\n|\\n)` + header + regexp.QuoteMeta(before) + `([^\s"'\\;{][^\s"'\\;]*)`
	}
	pattern, _ := regexp.Compile(source) // nil if it is not UTF-8
	return pattern
}
