package wireview

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
)

func TestWireTextIsShownAsItIs(t *testing.T) {
	for escaped, want := range map[string]string{
		`x:a\\cb\\r`: `x:a\cb\r`, `a\rb\0`: "a^Mb^@", `\xc3\xa9\xff`: "é<ff>", `\x1b[2J\xe2\x80\xae`: "^[[2J<e2><80><ae>", `a … \\`: `a … \`,
	} {
		if got := wireText(escaped); got != want {
			t.Errorf("%s: %q, want %q", escaped, got, want)
		}
	}
}

func TestAnExcerptHasNoChunkSizes(t *testing.T) {
	var records []conformance.Record
	for _, text := range []string{`HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n`, `1\r\nb\r\n1\r\nc\r\n`, `5\r\nbroken\r\n`, `0\r\n\r\n`} {
		records = append(records, conformance.Record{Conn: "a", Dir: ">", Text: text})
	}
	var got []string
	for _, r := range WithoutChunkSizes(records) {
		got = append(got, r.Text)
	}
	if want := `HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\na|bc|5\r\nbroken\r\n|end of the body`; strings.Join(got, "|") != want {
		t.Errorf("%q, want %s", got, want)
	}
}
