package judge

import (
	"encoding/json"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
)

// An application may change a text that it wraps in a format of its own. This file knows the changes that none makes on purpose.

// Characters that end no line of a stream, but do for Python's splitlines, Java's \R and the like.
const (
	UnicodeSeparators = "\u2028\u2029\u0085\v\f"
	ControlSeparators = "\x1c\x1d\x1e"
	Separators        = UnicodeSeparators + ControlSeparators
)

// FalseLineEnd is the symptom of a separator that has become a line end in a field.
func FalseLineEnd(field string) conformance.Symptom {
	return eventdiff.Value(field, "a\u2028b", "a\nb")
}

func destroysCharacters() conformance.Symptom {
	return eventdiff.Value(eventdiff.Data, "a\u65e5b", "a\ufffdb")
}

// Corruption returns the symptom of such a change; the zero Symptom if there is none.
func Corruption(d feed.Delivery) conformance.Symptom {
	if s := brokenCharacters(d); s.Kind != "" || d.Bare {
		return s
	}
	return lostStretch(d)
}

func brokenCharacters(d feed.Delivery) conformance.Symptom {
	data := d.Event.Data()
	switch {
	case breaksAtSeparator(d):
		return monitor.At(changedLine(d), FalseLineEnd(eventdiff.Data))
	case !utf8.ValidString(data):
		return monitor.NotUTF8(invalidLine(d))
	case losesCharacters(Unwrap(data, d.Token), d.Want()):
		return monitor.At(changedLine(d), destroysCharacters())
	}
	return conformance.Symptom{}
}

// breaksAtSeparator reports whether a separator has become a line end, in the data or in the stream itself.
func breaksAtSeparator(d feed.Delivery) bool {
	data, want := d.Event.Data(), d.Want()
	for _, set := range append(strings.Split(Separators, ""), Separators) {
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
		if monitor.Holds(data, broken) || !strings.Contains(want, "\n") && slices.ContainsFunc(d.Lines, stray) {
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

// Unwrap returns the innermost JSON string that holds a token, or else the data.
func Unwrap(data, token string) string {
	for d := json.NewDecoder(strings.NewReader(data)); ; {
		value, err := d.Token()
		if err != nil {
			return data
		}
		if s, ok := value.(string); ok && strings.Contains(s, token) {
			return Unwrap(s, token)
		}
	}
}

// invalidLine returns the line of the event that is not UTF-8.
func invalidLine(d feed.Delivery) string {
	lines := d.Event.Lines
	return lines[max(0, slices.IndexFunc(lines, func(line string) bool { return !utf8.ValidString(line) }))]
}
