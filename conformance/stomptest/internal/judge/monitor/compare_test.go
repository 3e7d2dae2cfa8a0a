package monitor

import (
	"testing"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

func TestDifferencesAreNamed(t *testing.T) {
	for _, c := range [][3]string{
		{"same", "same", ""},
		{"a\x00b", "a", "Cuts bodies at the first NUL, whatever content-length says"},
		{" a\n", "a", "Trims whitespace from bodies"},
		{"\r\na", "\na", "Changes line ends in bodies"},
		{"Ab", "ab", "Changes the letter case of bodies"},
		{"\xff\xfe", "\ufffd\ufffd", "Alters bytes that are not valid UTF-8 in bodies"},
		{"größe", "gr??e", "Corrupts non-ASCII characters in bodies"},
		{"abcd", "ab", "Truncates bodies"},
		{"abcd", "dcba", "Changes bodies"},
		{"hello", "rest of an id\nredelivered:false\n\nhello", "Puts header lines at the start of bodies"},
	} {
		if got := CompareBody(c[0], c[1]).Headline; got != c[2] {
			t.Errorf("body %q as %q: got %q, want %q", c[0], c[1], got, c[2])
		}
	}
	for _, c := range []struct {
		sent                Header
		version, line, want string
	}{
		{Header{Name: "x", Value: "a:b"}, "1.2", `x:a\cb`, ""},
		{Header{Name: "x", Value: "a:b"}, "1.0", `x:a\cb`, "Sends escaped headers to a STOMP 1.0 subscriber"},
		{Header{Name: "x", Value: "a:b"}, "1.2", `x:a\\cb`, "Does not decode an escape sequence in headers, or escapes it twice (colon)"},
		{Header{Name: "x", Value: "a\nb"}, "1.2", "x:a\nb", "Does not escape the headers that it sends (LF)"},
		{Header{Name: "x ", Value: "1"}, "1.2", "x:1", "Trims whitespace from header names"},
		{Header{Name: "x", Value: "1"}, "1.2", "x:2\nx:1", LastHeaderWins.Headline},
		{Header{Name: "x", Value: "1"}, "1.2", "y:1", "Drops a user header"},
		{Header{Name: "content-type", Value: "a/b"}, "1.2", "y:1", "Drops the content-type header"},
	} {
		r := codec.Reader{Version: c.version}
		m := r.Feed([]byte("MESSAGE\n"+c.line+"\n\n\x00"), time.Time{})[0]
		if got := CompareHeader(c.sent, m, c.version).Headline; got != c.want {
			t.Errorf("%q as %q in %s: got %q, want %q", c.sent, c.line, c.version, got, c.want)
		}
	}
}
