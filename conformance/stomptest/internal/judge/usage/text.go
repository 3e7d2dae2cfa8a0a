package usage

import (
	"bytes"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// sniffed is how much of a body decides whether it is binary. A watch has to keep up with its traffic.
const sniffed = 1024

func isBinary(body []byte) bool {
	if len(body) > sniffed {
		end := sniffed
		for end > sniffed-utf8.UTFMax && !utf8.RuneStart(body[end]) {
			end--
		}
		body = body[:end]
	}
	return bytes.IndexByte(body, 0) >= 0 || !utf8.Valid(body)
}

var escaped = []struct {
	character byte
	name      string
}{{':', "colon"}, {'\n', "line feed"}, {'\\', "backslash"}}

// headerText yields the kinds of character in a user's header that brokers are known to change.
func headerText(h codec.Header, yield func(use)) {
	if !isASCII(h.Name) || !isASCII(h.Value) {
		yield(use{"SEND", "header", "non-ASCII"})
	}
	for _, e := range escaped {
		if strings.IndexByte(h.Value, e.character) >= 0 {
			yield(use{"SEND", "header", e.name})
		}
	}
}

func isASCII(text string) bool {
	for i := range len(text) {
		if text[i] >= utf8.RuneSelf {
			return false
		}
	}
	return true
}
