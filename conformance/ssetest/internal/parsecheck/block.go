package parsecheck

import (
	"bytes"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
)

const byteOrderMark = "\ufeff"

// A block is a run of lines with the blank lines before it and the one that ends it. The model says what a body means; blocks say
// where each event was written and how large it is.
type block struct {
	start       int
	wire        []byte
	longestLine int
	ids         []string // the values of its id fields
	hasData     bool
	data        []dataLine // only if a limit is stated
	finished    bool       // it has its blank line
	beyond      bool       // it exceeds a limit
}

// A dataLine has the bytes of a data field as written, without its ending, and those of its value.
type dataLine struct{ line, value int }

// joinedSize returns the length of an event's data.
func joinedSize(data []dataLine) int {
	size := len(data) - 1
	for _, l := range data {
		size += l.value
	}
	return size
}

func split(body []byte, limits Limits) (blocks []block) {
	var b block
	begun := false
	for at := 0; at < len(body); {
		line, ending := firstLine(body[at:])
		size := len(line) + len(ending)
		if at == 0 {
			line = bytes.TrimPrefix(line, []byte(byteOrderMark))
		}
		at += size
		lookahead := 0
		if ending == "\r" || ending == "" {
			lookahead = 1
		}
		b.longestLine = max(b.longestLine, size+lookahead)
		switch field, value, _ := bytes.Cut(line, []byte(":")); {
		case string(field) == "data":
			b.hasData = true
			if limits != (Limits{}) {
				b.data = append(b.data, dataLine{len(line), len(bytes.TrimPrefix(value, []byte(" ")))})
			}
		case string(field) == "id" && bytes.IndexByte(value, 0) < 0:
			b.ids = append(b.ids, string(bytes.TrimPrefix(value, []byte(" "))))
		}
		b.finished = begun && len(line) == 0
		begun = begun || len(line) > 0
		if b.finished || at == len(body) {
			b.wire = body[b.start:at]
			b.beyond = parsefuzz.Beyond(b.longestLine, limits.Line) || parsefuzz.Beyond(len(b.wire)+lookahead, limits.Event) ||
				parsefuzz.Beyond(joinedSize(b.data), limits.Data)
			blocks, b, begun = append(blocks, b), block{start: at}, false
		}
	}
	return blocks
}

func firstLine(text []byte) (line []byte, ending string) {
	switch i := bytes.IndexAny(text, "\r\n"); {
	case i < 0:
		return text, ""
	case text[i] == '\n':
		return text[:i], "\n"
	case bytes.HasPrefix(text[i:], []byte("\r\n")):
		return text[:i], "\r\n"
	default:
		return text[:i], "\r"
	}
}
