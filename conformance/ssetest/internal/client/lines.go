package client

import (
	"slices"
	"strings"
)

const (
	bom       = "\ufeff"
	latin1BOM = "\u00ef\u00bb\u00bf" // its bytes, taken for characters
)

// A line is one line of a body, with what features need to know of its place.
type line struct {
	text, end   string
	name, value string
	first       bool
	repeats     bool // an earlier line of its block has the same name
	afterData   bool // an earlier line of its block is a data field
	previous    string
	block       *block
}

// A block is the lines up to and with a blank one.
type block struct {
	number, octets int
	fields         map[string]string // the last value of each name
	before         *block
	ended          bool
}

func (b *block) has(name string) bool {
	if b == nil {
		return false
	}
	_, ok := b.fields[name]
	return ok
}

func (l line) is(names ...string) bool { return slices.Contains(names, l.name) }
func (l line) known() bool             { return l.is("data", "event", "id", "retry") }
func (l line) comment() bool           { return l.name == "" && strings.Contains(l.text, ":") }
func (l line) unknown() bool           { return l.text != "" && !l.known() && !l.comment() }
func (l line) bare() bool              { return l.known() && !strings.Contains(l.text, ":") }

func linesOf(body string) (all []line) {
	b, previous := &block{fields: map[string]string{}}, ""
	for body != "" {
		l := line{text: body, first: all == nil, afterData: b.has("data"), previous: previous, block: b}
		if i := strings.IndexAny(body, "\r\n"); i >= 0 {
			l.text, l.end = body[:i], body[i:i+1]
			if strings.HasPrefix(body[i:], "\r\n") {
				l.end = "\r\n"
			}
		}
		body, previous = body[len(l.text)+len(l.end):], l.text
		l.name, l.value, _ = strings.Cut(l.text, ":")
		if l.first {
			l.name = strings.TrimPrefix(l.name, bom)
		}
		l.value, l.repeats = strings.TrimPrefix(l.value, " "), b.has(l.name)
		all = append(all, l)
		b.octets += len(l.text)
		if l.text != "" {
			b.fields[l.name] = l.value
			continue
		}
		b.ended = true
		b = &block{number: b.number + 1, fields: map[string]string{}, before: b}
	}
	return all
}

// A parsedStream keeps the lines of a stream, since a search looks at megabytes of them for each of its features.
type parsedStream struct {
	reads []string
	body  string
	lines []line
}

func parseReads(reads []string) parsedStream {
	body := strings.Join(reads, "")
	return parsedStream{reads, body, linesOf(body)}
}

// complete reports whether a body does not end inside a block.
func complete(body string) bool {
	lines := linesOf(body)
	return len(lines) == 0 || lines[len(lines)-1].block.ended
}

// withoutLines removes lines from a body. A block that is left without data gets some, since that would be a feature of its own.
func withoutLines(body string, remove func(line) bool) string {
	var out strings.Builder
	removed, hasData := false, false
	for _, l := range linesOf(body) {
		switch {
		case remove(l):
			removed = l.text != ""
			continue
		case l.text == "" && removed && !hasData:
			out.WriteString("data: x" + l.end)
		}
		out.WriteString(l.text + l.end)
		removed, hasData = removed && l.text != "", hasData && l.text != "" || l.is("data")
	}
	return out.String()
}
