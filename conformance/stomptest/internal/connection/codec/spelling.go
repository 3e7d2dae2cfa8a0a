package codec

import (
	"bytes"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"
)

// UsualFrames returns nil unless our encoder would write those very bytes.
func UsualFrames(octets []byte, version string) []*Frame {
	reader := Reader{Version: version}
	frames := reader.Feed(octets, time.Time{})
	var again []byte
	for _, f := range frames {
		_, counted := f.Lookup("content-length")
		f.Uncounted = !counted
		if again = f.Append(again, version); len(f.Faults) > 0 || strings.ContainsAny(f.Head, "\x00\r") {
			return nil
		}
	}
	if !bytes.Equal(again, octets) {
		return nil
	}
	return frames
}

// SetBody keeps content-length true, and its leading zeros.
func SetBody(f *Frame, body string) {
	if i := slices.IndexFunc(f.Headers, func(h Header) bool { return h.Name == "content-length" }); i >= 0 && body != string(f.Body) {
		f.Headers[i].Value = LeadingZeros(f.Headers[i].Value) + strconv.Itoa(len(body))
	}
	f.Body = []byte(body)
}

// LeadingZeros returns the zeros that a number does not need: two of "000", and none of "0".
func LeadingZeros(number string) string {
	needed := max(1, len(strings.TrimLeft(number, "0")))
	return number[:max(0, len(number)-needed)]
}

// Carries reports whether a header of that version can hold a text.
func Carries(version, text string) bool {
	switch version {
	case "1.0":
		return !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' || r == ':' || r == '\\' }) && text == strings.TrimSpace(text)
	case "1.1":
		return IsText(text) && !strings.Contains(text, "\r")
	}
	return IsText(text)
}

// IsText reports whether a body is not binary.
func IsText(body string) bool { return utf8.ValidString(body) && !strings.Contains(body, "\x00") }
