package repro

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
)

// leastRun is the length from which a repetition is written as one.
const leastRun = 48

// literal returns a Python expression for bytes. It holds nothing but printable ASCII, so no text can leave its quotes or its line.
func literal(raw string) string {
	var terms []string
	from := 0
	for at := 0; at < len(raw); at++ {
		unit, times := repetition(raw[at:])
		if len(unit)*times < leastRun {
			continue
		}
		if from < at {
			terms = append(terms, quoted(raw[from:at]))
		}
		terms = append(terms, fmt.Sprintf("%s * %d", quoted(unit), times))
		from = at + len(unit)*times
		at = from - 1
	}
	if from < len(raw) || terms == nil {
		terms = append(terms, quoted(raw[from:]))
	}
	return strings.Join(terms, " + ")
}

// repetition returns the short text that raw repeats furthest from its start.
func repetition(raw string) (unit string, times int) {
	const longestUnit = 12
	for size := 1; size <= min(longestUnit, len(raw)/2); size++ {
		n := 1
		for strings.HasPrefix(raw[n*size:], raw[:size]) {
			n++
		}
		if n > 1 && n*size >= len(unit)*times+size {
			unit, times = raw[:size], n
		}
	}
	return unit, times
}

func quoted(raw string) string {
	var b strings.Builder
	// JSON is full of double quotes.
	quote := byte('"')
	if strings.Count(raw, `"`) > strings.Count(raw, "'") {
		quote = '\''
	}
	b.Write([]byte{'b', quote})
	for i := range len(raw) {
		digitFollows := i+1 < len(raw) && raw[i+1] >= '0' && raw[i+1] <= '9'
		switch c := raw[i]; {
		case c == quote || c == '\\':
			b.WriteString(`\` + string(c))
		case c == '\n':
			b.WriteString(`\n`)
		case c == '\r':
			b.WriteString(`\r`)
		case c == 0 && !digitFollows: // Python would read an octal number
			b.WriteString(`\0`)
		case c < ' ' || c > '~':
			fmt.Fprintf(&b, `\x%02x`, c)
		default:
			b.WriteByte(c)
		}
	}
	return b.String() + string(quote)
}

// comment returns text as it can stand behind a #.
func comment(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r > '~' {
			return '?'
		}
		return r
	}, text)
}

// textLiteral returns a Python string for a reader, in printable ASCII.
func textLiteral(text string) string {
	const longest = 240
	if len(text) > longest {
		text = strings.ToValidUTF8(text[:longest], "") + "..."
	}
	return strconv.QuoteToASCII(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return '?'
		}
		return r
	}, text))
}
