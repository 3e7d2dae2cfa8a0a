package driver

import (
	"strings"
	"unicode/utf8"
)

// Reinterpretable reports whether nothing in text is special to STOMP, so that only a layer beneath it could change it.
func Reinterpretable(text string) bool {
	special := func(r rune) bool { return r < ' ' || r > '~' || r == '\\' || r == ':' }
	return text != "" && text == strings.TrimSpace(text) && !strings.ContainsFunc(text, special)
}

// What completes "Loses …" for such a text.
const (
	ReinterpretedValue = "a frame with a header value that looks like a number, a constant or markup"
	ReinterpretedBody  = "a frame whose body looks like a number, a constant or markup"
)

// IsText reports whether a body can be given to a library as a string.
func IsText(body string) bool { return utf8.ValidString(body) && !strings.Contains(body, "\x00") }
