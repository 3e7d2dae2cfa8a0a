package mask

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/assay/assay/conformance/internal/text/commonwords"
	"github.com/assay/assay/conformance/internal/text/redact"
)

// maxShort is the length up to which an ordinary value is more likely a setting than a credential.
const maxShort = 15

// Ordinary reports whether a value has nothing but ordinary words, short or round numbers, and versions.
func Ordinary(value string) bool { return commonwords.Text(value) }

func isNumber(text string) bool { return strings.Trim(text, "0123456789") == "" }

// isPlain is [Ordinary] for what a target gives out, where a longer number is a time or a position.
func isPlain(text string) bool { return Ordinary(text) || isNumber(text) && len(text) <= maxShort }

// distinct reports whether a text is unlikely to turn up by chance. A short one needs a digit and letters of both cases for that.
func distinct(text string) bool {
	mixed := strings.ContainsFunc(text, unicode.IsDigit) && strings.ContainsFunc(text, unicode.IsUpper) && strings.ContainsFunc(text, unicode.IsLower)
	return len(text) >= minDistinct || len(text) >= minAtCut && mixed
}

// isUnmistakable reports whether a text cannot be a number, or a word of a format or of Assay.
func isUnmistakable(text string) bool {
	return redact.Takes(text) && (strings.ContainsFunc(text, unicode.IsDigit) || !Ordinary(text))
}

// ordinaryPiece reports whether a piece could as well be prose, JSON, an escape or source code.
func ordinaryPiece(piece string) bool {
	return strings.Trim(piece, "abcdefghijklmnopqrstuvwxyz0 \t\r\n\x00\"'\\:,{}[]/._-();<>=") == ""
}

var identifying = regexp.MustCompile(`(?i)` + sensitive + `|login|user|session|sid$`)

// Guessed returns the secret for a value of which it is unknown whether it is a credential. A short and ordinary one, such as the
// python of "X-Lang: python", is masked only behind its name, since it is also a word of any stack trace.
func Guessed(name, value string) string {
	if len(value) <= maxShort && Ordinary(value) && !identifying.MatchString(name) {
		return behindName(name, value)
	}
	return value
}

// inPlace begins a secret that is a pattern, of which the group is masked.
const inPlace = "\x00in place:"

// behindName returns the secret for a value that is masked only behind its name, in any notation.
func behindName(name, value string) string {
	header := `(?i:` + regexp.QuoteMeta(name) + `)` + separator
	if before, _, found := strings.Cut(value, sessionWord); found {
		// Any word may be the id, so the name must begin a line. A script has the placeholder itself there.
		return inPlace + `(?:\n|\\n)` + header + regexp.QuoteMeta(before) + `([^\s"'\\;{][^\s"'\\;]*)`
	}
	return inPlace + header + `(` + regexp.QuoteMeta(value) + `)`
}

// placed returns the pattern of a secret that is tied to its place; nil for any other, and for one that is not UTF-8.
func placed(secret string) (pattern *regexp.Regexp) {
	if source, tied := strings.CutPrefix(secret, inPlace); tied {
		pattern, _ = regexp.Compile(source)
	}
	return pattern
}
