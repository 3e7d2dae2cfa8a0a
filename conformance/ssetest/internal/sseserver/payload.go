package sseserver

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/sse/wire"
)

// marker begins every word by which a published text is recognised.
const marker = "assay-"

var textInField = regexp.MustCompile(`(^|\n|\\n|")data: ?\{text\}`)

// framesText reports whether the request holds the event as it goes on the wire, for a server that only relays it. It is then up to the
// publisher to begin each line of a text with a field name.
func framesText(publish wire.Request) bool { return textInField.MatchString(publish.Body) }

// encode returns a text as a request to publish takes it.
func (h *history) encode(text string) string {
	if framesText(h.HTTP().Publish) {
		text = strings.ReplaceAll(normalise(text), "\n", "\ndata: ")
	}
	if h.HTTP().PublishesBase64() {
		return base64.StdEncoding.EncodeToString([]byte(text))
	}
	return text
}

// interpret reads an event's id and text where the profile says that they are, so that no case needs to know.
func (h *history) interpret(e *wire.Event) {
	p := h.HTTP()
	if p.ID != "" {
		e.LastID = wire.Member(e.Data(), p.ID)
	}
	if p.SendsBase64() {
		e.SetData(decoded(e.Data()))
	}
}

// decoded returns data with the published texts in it decoded from base64. They may be the whole data, strings of a JSON document, or
// words of another format.
func decoded(data string) string {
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
			if text := decoded(s); text != s {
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
	return normalise(string(octets)), strings.Contains(string(octets), marker)
}

var namesClient = regexp.MustCompile(`(?i)^(client|connection|socket|subscriber|session|stream)_?id$`)

// clientMember returns the member of a stream's only event that seems to name the client, unless the profile subscribes already.
func (s *subscriber) clientMember() string {
	if len(s.Events) != 1 || s.h.HTTP().Subscribe.Given() {
		return ""
	}
	names := slices.Sorted(maps.Keys(s.Events[0].Envelope))
	if i := slices.IndexFunc(names, namesClient.MatchString); i >= 0 {
		return names[i]
	}
	return ""
}

// publishAdvice returns the likeliest remedy for a stream on which published texts do not arrive.
func (s *subscriber) publishAdvice() string {
	for _, e := range s.Events {
		if strings.Contains(decoded(e.Data()), s.h.prefix) {
			return "The events hold the text in base64: say so with http.base64 in the profile"
		}
	}
	if member := s.clientMember(); member != "" {
		return "The first event names the client. If a request must subscribe it, set http.subscribe in the profile, with {first." + member + "} in it"
	}
	if s.hasEvent() {
		return "Check that it causes an event on this stream, and that the event has the text"
	}
	return bufferingAdvice
}

// wasEncoded reports whether decoding has brought out a published text.
func wasEncoded(e *wire.Event) bool {
	plain := 0
	for _, line := range e.Lines {
		if strings.HasPrefix(line, "data:") {
			plain += strings.Count(line, marker)
		}
	}
	return strings.Count(e.Data(), marker) > plain
}
