package wireview

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/corpus"
)

// wireText returns the escaped text of a transcript as it is on the wire, since STOMP has backslash escapes of its own. A control
// character is written with a caret, as the specification writes NUL, and any other byte that cannot be shown as <ff>.
func wireText(escaped string) string {
	var b strings.Builder
	// An ellipsis is ours: it marks where a long text was cut.
	for i, part := range strings.Split(escaped, "…") {
		if i > 0 {
			b.WriteString("…")
		}
		raw, err := corpus.Unquote(part)
		if err != nil {
			b.WriteString(part)
			continue
		}
		for len(raw) > 0 {
			r, n := utf8.DecodeRune(raw)
			switch {
			case r < ' ':
				b.WriteString("^" + string(r+'@'))
			case r == utf8.RuneError || !unicode.IsPrint(r) || unicode.IsMark(r):
				for _, octet := range raw[:n] {
					fmt.Fprintf(&b, "<%02x>", octet)
				}
			default:
				b.WriteRune(r)
			}
			raw = raw[n:]
		}
	}
	return b.String()
}
