package report

import (
	"fmt"
	"math"
	"regexp"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/text/oneline"
)

// Bounds of one text after cleaning, in bytes. A transcript entry is bounded by the runner to 2 KiB of
// bytes, which are at most 8 KiB when each is written as \xNN.
const (
	maxText   = 4 << 10
	maxRecord = oneline.Max
)

// Line returns a text from a target or a file as one line that neither a terminal nor a CI system takes for a command.
func Line(s string) string { return oneline.Safe(s) }

// short cuts an already clean text to at most limit characters for places where space is scarce.
func short(s string, limit int) string {
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return string([]rune(s)[:max(0, limit-1)]) + "…"
}

// finite keeps a figure that JSON can carry.
func finite(f float64) float64 {
	if math.IsNaN(f) || math.IsInf(f, 0) {
		return 0
	}
	return f
}

// shellQuote returns s so that a POSIX shell reads it as one word.
func shellQuote(s string) string {
	safe := func(r rune) bool {
		return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("_-./:@%+=,", r)
	}
	if s != "" && strings.IndexFunc(s, func(r rune) bool { return !safe(r) }) < 0 {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// count says n things, with the plural that English asks for.
func count(n int, thing string) string {
	switch {
	case n == 1:
		return "1 " + thing
	case strings.HasSuffix(thing, "ss"):
		return fmt.Sprintf("%d %ses", n, thing)
	default:
		return fmt.Sprintf("%d %ss", n, thing)
	}
}

// quoted marks the lines of a process, so that none begins with its bytes.
func quoted(output []string) (lines []string) {
	for _, line := range output {
		lines = append(lines, "| "+line)
	}
	return lines
}

var folders = regexp.MustCompile(`[^\s'"=]*[/\\]`)

// shortName fits the name of a target into a title. A command loses its folders first, since its files say what it is.
func shortName(name string) string {
	const limit = 60
	if command, ok := strings.CutPrefix(name, "exec:"); ok && utf8.RuneCountInString(name) > limit {
		name = "exec:" + folders.ReplaceAllString(command, "")
	}
	return short(name, limit)
}
