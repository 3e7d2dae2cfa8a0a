package parsecheck

import (
	"bytes"
	"slices"
	"strings"
)

// A line is one as it was written. Its parts add up to its bytes.
type line struct {
	mark      string // a byte order mark
	name      string
	separator string // a colon, with the space that may follow it
	value     string
	ending    string
}

var plainData = line{name: "data", separator: ": ", value: "a", ending: "\n"}

func (l line) isBlank() bool { return l.name == "" && l.separator == "" }

func (l line) isWritten() bool { return !l.isBlank() }

func (l line) isComment() bool { return l.name == "" && l.separator != "" }

func (l line) isData() bool { return l.name == "data" }

// A paragraph is the lines of a [block].
type paragraph []line

func (p paragraph) hasData() bool { return slices.ContainsFunc(p, line.isData) }

// paragraphs returns a body in a form that can be edited. Blank lines at its end belong to the last paragraph.
func paragraphs(body []byte) (all []paragraph) {
	for _, b := range split(body, Limits{}) {
		var p paragraph
		for rest := b.wire; len(rest) > 0; {
			text, ending := firstLine(rest)
			p, rest = append(p, parseLine(string(text), ending)), rest[len(text)+len(ending):]
		}
		if last := len(all) - 1; last >= 0 && !slices.ContainsFunc(p, line.isWritten) {
			all[last] = append(all[last], p...)
		} else {
			all = append(all, p)
		}
	}
	return all
}

func parseLine(text, ending string) line {
	unmarked := strings.TrimLeft(text, byteOrderMark)
	name, rest, _ := strings.Cut(unmarked, ":")
	value := strings.TrimPrefix(rest, " ")
	return line{text[:len(text)-len(unmarked)], name, unmarked[len(name) : len(unmarked)-len(value)], value, ending}
}

func write(bodies ...[]paragraph) (written [][]byte) {
	for _, body := range bodies {
		var text []byte
		for _, l := range slices.Concat(body...) {
			// Behind a lone CR, an LF would be no blank line.
			if l == (line{ending: "\n"}) && bytes.HasSuffix(text, []byte("\r")) {
				l.ending = "\r"
			}
			text = append(text, l.mark+l.name+l.separator+l.value+l.ending...)
		}
		written = append(written, text)
	}
	return written
}
