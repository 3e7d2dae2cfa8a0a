package sseserver

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/sse/monitor"
)

// An application may change a text that it wraps in a format of its own. This file knows the changes that none makes on purpose.

// Characters that end no line of a stream, but do for Python's splitlines, Java's \R and the like.
const (
	unicodeSeparators = "\u2028\u2029\u0085\v\f"
	controlSeparators = "\x1c\x1d\x1e"
	separators        = unicodeSeparators + controlSeparators
)

func falseLineEnd(field string) conformance.Symptom {
	return eventdiff.Value(field, "a\u2028b", "a\nb")
}

func destroysCharacters() conformance.Symptom {
	return eventdiff.Value(eventdiff.Data, "a\u65e5b", "a\ufffdb")
}

// corruption returns the symptom of such a change to event n, which was published as want; the zero Symptom if there is none.
func (s *subscriber) corruption(n int, want string) conformance.Symptom {
	data := s.events[n].Data()
	switch {
	case s.breaksAtSeparator(data, want):
		return monitor.At(s.changedLine(n, want), falseLineEnd(eventdiff.Data))
	case !utf8.ValidString(data):
		return monitor.NotUTF8(s.invalidLine(n))
	case losesCharacters(unwrap(data, s.h.token(n)), want):
		return monitor.At(s.changedLine(n, want), destroysCharacters())
	case !s.h.known.bare:
		return s.lostStretch(n, want)
	}
	return conformance.Symptom{}
}

// breaksAtSeparator reports whether a separator has become a line end, in the data or in the stream itself.
func (s *subscriber) breaksAtSeparator(data, want string) bool {
	for _, set := range append(strings.Split(separators, ""), separators) {
		broken := strings.Map(func(r rune) rune {
			if strings.ContainsRune(set, r) {
				return '\n'
			}
			return r
		}, want)
		if broken == want {
			continue
		}
		last := broken[strings.LastIndex(broken, "\n")+1:]
		stray := func(line string) bool { return strings.HasPrefix(line, last) && !monitor.Usable(line) }
		if monitor.Holds(data, broken) || !strings.Contains(want, "\n") && slices.ContainsFunc(s.lines(), stray) {
			return true
		}
	}
	return false
}

// losesCharacters reports whether multi-byte characters were replaced by U+FFFD, or a few of a long run of them were dropped.
func losesCharacters(got, want string) bool {
	if !strings.Contains(got, want[max(0, len(want)-len("end")):]) {
		return false // shortened, which may cut the last character
	}
	controls, multiByte := 0, map[rune]int{}
	for _, r := range want {
		if !unicode.IsGraphic(r) {
			controls++ // an application may replace these
		} else if r > unicode.MaxASCII {
			multiByte[r]++
		}
	}
	for r, sent := range multiByte {
		lost := sent - strings.Count(got, string(r))
		if lost > 0 && strings.Count(got, "\ufffd") > controls || lost > 0 && lost <= sent/10 && strings.Contains(got, string(r)+"end") {
			return true
		}
	}
	return false
}

// unwrap returns the innermost JSON string that holds a token, or else the data.
func unwrap(data, token string) string {
	for d := json.NewDecoder(strings.NewReader(data)); ; {
		value, err := d.Token()
		if err != nil {
			return data
		}
		if s, ok := value.(string); ok && strings.Contains(s, token) {
			return unwrap(s, token)
		}
	}
}

// invalidLine returns the line of event n that is not UTF-8.
func (s *subscriber) invalidLine(n int) string {
	lines := s.events[n].Lines
	return lines[max(0, slices.IndexFunc(lines, func(line string) bool { return !utf8.ValidString(line) }))]
}
