package crash

import (
	"maps"
	"regexp"
	"slices"
	"strings"
)

// lastWords are the lines with which a runtime gives up without a stack of the program, each with the key that it makes.
var lastWords = []struct {
	line *regexp.Regexp
	key  string
}{
	{regexp.MustCompile(`^FATAL ERROR: .*(JavaScript heap|process) out of memory`), "$1 out of memory"},
	{regexp.MustCompile(`^Exception: (?:[\w$]+\.)*([\w$]+) thrown from the UncaughtExceptionHandler`), "$1"},
	{regexp.MustCompile(`^Aborting due to (?:[\w$]+\.)*([\w$]+)`), "$1"},
	{regexp.MustCompile(`^terminate called after throwing an instance of '([\w:]+)`), "$1"},
	{regexp.MustCompile(`^\S+: \S+:\d+: (?:[^(]* )?([\w:~]+)(?:\(.*)?: Assertion .* failed`), "a failed assertion in $1"},
}

// givingUp returns the last such line as a trace; nil if there is none.
func givingUp(lines []string) (latest *trace) {
	for _, words := range lastWords {
		if at, _ := lastMatch(lines, words.line); at >= 0 && (latest == nil || at >= latest.end) {
			key := words.line.ExpandString(nil, words.key, lines[at], words.line.FindStringSubmatchIndex(lines[at]))
			latest = &trace{kind: string(key), uncaught: true, shownFrom: at, end: at + 1}
		}
	}
	return latest
}

// Lists reports whether a baseline that has one key means the crash with another. An earlier release knew only the signal of a crash
// that now has its cause too, and a report may have hidden other words of a key than this one does.
func Lists(listed, seen string) bool {
	if listed == "" || seen == "" {
		return false
	}
	if strings.HasSuffix(seen, " ("+listed+")") && isSignal(listed) {
		return true
	}
	for i := range min(len(listed), len(seen)) {
		if listed[i] != seen[i] && listed[i] != '*' && seen[i] != '*' {
			return false
		}
	}
	return len(listed) == len(seen)
}

func isSignal(key string) bool {
	return slices.Contains(slices.Collect(maps.Values(fatalSignals)), key)
}
