package wireview

import (
	"slices"
	"strings"
)

// IsData reports whether a line is a data line of an event stream.
func IsData(line string) bool { return strings.HasPrefix(line, "data:") }

// MarkEvidence marks the last line that starts with evidence, and returns its step; -1 if there is none.
func MarkEvidence(steps []Step, evidence string) int {
	// A short data line, such as an empty one, is the start of many others.
	if at := MarkLast(steps, func(line string) bool { return IsData(line) && line == evidence }); at >= 0 {
		return at
	}
	return MarkLast(steps, func(line string) bool { return evidence != "" && strings.HasPrefix(line, evidence) })
}

// MarkLast marks the last line that fits, and returns its step; -1 if there is none.
func MarkLast(steps []Step, fits func(line string) bool) int {
	for i, s := range slices.Backward(steps) {
		for _, line := range slices.Backward(Lines(s.Text)) {
			if s.Dir != "-" && fits(line) {
				steps[i].Mark = line
				return i
			}
		}
	}
	return -1
}
