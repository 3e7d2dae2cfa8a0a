// Package plain shortens, counts and quotes in plain text, for every report format.
package plain

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"
)

// Short cuts an already clean text to at most limit characters for places where space is scarce.
func Short(s string, limit int) string {
	if utf8.RuneCountInString(s) <= limit {
		return s
	}
	return string([]rune(s)[:max(0, limit-1)]) + "…"
}

// ShellQuote returns s so that a POSIX shell reads it as one word.
func ShellQuote(s string) string {
	safe := func(r rune) bool {
		return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("_-./:@%+=,", r)
	}
	if s != "" && strings.IndexFunc(s, func(r rune) bool { return !safe(r) }) < 0 {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}

// Count says n things, with the plural that English asks for.
func Count(n int, thing string) string {
	switch {
	case n == 1:
		return "1 " + thing
	case strings.HasSuffix(thing, "ss"):
		return fmt.Sprintf("%d %ses", n, thing)
	default:
		return fmt.Sprintf("%d %ss", n, thing)
	}
}

// Quoted marks the lines of a process, so that none begins with its bytes.
func Quoted(output []string) (lines []string) {
	for _, line := range output {
		lines = append(lines, "| "+line)
	}
	return lines
}

var folders = regexp.MustCompile(`[^\s'"=]*[/\\]`)

// ShortName fits the name of a target into a title. A command loses its folders first, since its files say what it is.
func ShortName(name string) string {
	const limit = 60
	if command, ok := strings.CutPrefix(name, "exec:"); ok && utf8.RuneCountInString(name) > limit {
		name = "exec:" + folders.ReplaceAllString(command, "")
	}
	return Short(name, limit)
}
