package feed

import (
	"encoding/base64"
	"encoding/json"
	"regexp"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

var textInField = regexp.MustCompile(`(^|\n|\\n|")data: ?\{text\}`)

// FramesText reports whether the request holds the event as it goes on the wire, for a server that only relays it. It is then up to the
// publisher to begin each line of a text with a field name.
func FramesText(publish wire.Request) bool { return textInField.MatchString(publish.Body) }

// Decoded returns data with the published texts in it decoded from base64. They may be the whole data, strings of a JSON document, or
// words of another format.
func Decoded(data string) string {
	if json.Valid([]byte(data)) {
		return decodedJSON(data)
	}
	for _, word := range strings.FieldsFunc(data, notBase64) {
		// A word may begin with the end of the envelope, as in text=....
		for _, part := range []string{word, word[strings.IndexAny(word, "=\n")+1:]} {
			if text, ok := fromBase64(part); ok {
				data = strings.Replace(data, part, text, 1)
				break
			}
		}
	}
	return data
}

func decodedJSON(data string) string {
	var out strings.Builder
	d, copied := json.NewDecoder(strings.NewReader(data)), 0
	d.UseNumber()
	for {
		from := int(d.InputOffset())
		value, err := d.Token()
		if err != nil {
			return out.String() + data[copied:]
		}
		if s, ok := value.(string); ok {
			if text := Decoded(s); text != s {
				quoted, _ := json.Marshal(text) // a string always encodes
				out.WriteString(data[copied : from+strings.IndexByte(data[from:], '"')])
				out.Write(quoted)
				copied = int(d.InputOffset())
			}
		}
	}
}

func notBase64(r rune) bool {
	return !('a' <= r && r <= 'z' || 'A' <= r && r <= 'Z' || '0' <= r && r <= '9' || strings.ContainsRune("+/-_=\r\n", r))
}

var standardAlphabet = strings.NewReplacer("-", "+", "_", "/")

// fromBase64 decodes either alphabet, with or without padding and line breaks. It stops at padding, so that text which was encoded in
// pieces shows as damaged. Line ends become LF, as they do in a text that is not encoded.
func fromBase64(word string) (text string, published bool) {
	word, _, _ = strings.Cut(standardAlphabet.Replace(word), "=")
	octets, _ := base64.RawStdEncoding.DecodeString(word) // what precedes an error is evidence too
	return traffic.Normalise(string(octets)), strings.Contains(string(octets), Marker)
}
