// Package oneline makes a target's text safe to print.
package oneline

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Max bounds a text, in bytes. A transcript entry has at most 2 KiB, which are 8 KiB when each byte is written as \xNN.
const Max = 9 << 10

// maxMarks is how many combining marks may follow one character before they are spelt out: a pile of
// them would cover the lines around it.
const maxMarks = 4

// logCommand is what GitHub, Azure Pipelines and TeamCity obey anywhere in a line of a log.
var logCommand = regexp.MustCompile(`##(\w*\[)`)

// Safe returns a text from a target or a file as one line that neither a terminal nor a CI system takes for a command.
func Safe(s string) string { return Unprefixed(Clean(s, Max)) }

// Unprefixed keeps a line from beginning with two colons, which GitHub takes for a command.
func Unprefixed(s string) string {
	if l := strings.TrimLeftFunc(s, unicode.IsSpace); strings.HasPrefix(l, "::") {
		return s[:len(s)-len(l)] + "· " + l
	}
	return s
}

// Clean returns s as one line of visible characters: line ends and tabs become \n, \r and \t, other
// control characters and invalid bytes \xNN, and characters that reorder or hide text \u{N}. What is
// longer than limit bytes is cut and the cut is marked.
func Clean(s string, limit int) string {
	if strings.Contains(s, "##") {
		s = logCommand.ReplaceAllString(s, `#\x23$1`)
	}
	if plain(s) && len(s) <= limit {
		return s
	}
	var b strings.Builder
	marks := 0
	for i, w := 0, 0; i < len(s); i += w {
		var r rune
		r, w = utf8.DecodeRuneInString(s[i:])
		if b.Len() >= limit {
			fmt.Fprintf(&b, "… (%d octets)", len(s))
			break
		}
		if unicode.Is(unicode.M, r) {
			marks++
		} else {
			marks = 0
		}
		switch {
		case r == utf8.RuneError && w == 1:
			fmt.Fprintf(&b, `\x%02x`, s[i])
		case r == '\n':
			b.WriteString(`\n`)
		case r == '\r':
			b.WriteString(`\r`)
		case r == '\t':
			b.WriteString(`\t`)
		case r == 0:
			b.WriteString(`\0`)
		case r < 0x20 || r == 0x7f:
			fmt.Fprintf(&b, `\x%02x`, r)
		case !unicode.IsGraphic(r) || marks > maxMarks || r == '\u2800' || r == '\u3164' || r == '\uffa0':
			fmt.Fprintf(&b, `\u{%x}`, r)
		default:
			b.WriteRune(r)
		}
	}
	return b.String()
}

// plain reports whether s is printable ASCII only.
func plain(s string) bool {
	for i := range len(s) {
		if s[i] < 0x20 || s[i] > 0x7e {
			return false
		}
	}
	return true
}
