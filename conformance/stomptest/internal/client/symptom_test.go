package client

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
)

// The source is read because no set of faulty clients reaches every check. The cases about our own client go by their laws' titles.
func TestEveryCheckNamesASymptom(t *testing.T) {
	t.Parallel()
	files, err := filepath.Glob("*.go")
	if err != nil {
		t.Fatal(err)
	}
	set := token.NewFileSet()
	for _, name := range files {
		if strings.HasPrefix(name, "own") || strings.HasSuffix(name, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(set, name, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if lacksSymptom(n) {
				t.Errorf("%s: this check names no symptom", set.Position(n.Pos()))
			}
			return true
		})
	}
}

func lacksSymptom(n ast.Node) bool {
	switch n := n.(type) {
	case *ast.CompositeLit:
		of, ok := n.Type.(*ast.SelectorExpr)
		return ok && of.Sel.Name == "Break" && !slices.ContainsFunc(n.Elts, func(e ast.Expr) bool {
			return e.(*ast.KeyValueExpr).Key.(*ast.Ident).Name == "Symptom"
		})
	case *ast.CallExpr:
		called, ok := n.Fun.(*ast.SelectorExpr)
		if !ok || len(n.Args) < 2 {
			return false
		}
		// The driver's own checks take a symptom, so the compiler asks for it.
		if receiver, ok := called.X.(*ast.Ident); ok && receiver.Name == "c" && called.Sel.Name == "Quiet" {
			return false
		}
		if law, ok := n.Args[0].(*ast.BasicLit); ok && law.Value == `""` {
			return false // a prerequisite
		}
		return slices.Contains([]string{"Check", "CheckEqual", "Quiet", "End", "Miss"}, called.Sel.Name) || called.Sel.Name == "Expect" && len(n.Args) > 2
	}
	return false
}

func TestHeadlinesOfWhatIsSent(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		id, want string
		spoil    func(string) string
	}{
		{"send/counts-octets@1.2", "Counts characters instead of octets in content-length", swap("content-length:11\n", "content-length:4\n")},
		{"send/destination@1.1", "Sends SEND with a wrong destination header", swap("/queue/a", "/queue/x")},
		{"send/spaces-in-headers-kept@1.2", "Trims whitespace from sent header values", swap(":  v \n", ":v\n")},
		{"escape/colon-in-value@1.2", "Does not escape the header values that it sends (colon)", swap(`\c`, ":")},
		{"escape/destination@1.0", "Sends escaped headers in a STOMP 1.0 session", swap(`a:b\c`, `a\cb\\c`)},
		{"ack/names-the-message@1.2", "Acknowledges by message-id in STOMP 1.2, instead of by the ack header", inFrame("ACK", "id:a-", "id:m-")},
		{"transaction/commit@1.0", "Sends SEND without the transaction header", inFrame("SEND", "transaction:", "x-transaction:")},
	} {
		t.Run(c.id, func(t *testing.T) {
			t.Parallel()
			got := suitetest.One(t, spoilt(c.spoil), conformance.Config{Target: suitetest.Target(t, "ref")}, "stomp/client/"+c.id)
			if len(got.Findings) == 0 || slices.ContainsFunc(got.Findings, func(f conformance.Finding) bool { return f.Headline != c.want }) {
				t.Errorf("got %+v, want only %q", got.Findings, c.want)
			}
		})
	}
}

// reader returns a case whose broker has written these pieces.
func reader(version string, pieces ...string) *driver.T {
	p := &check.Conn{Conn: &wire.Conn{Version: version}}
	c := &driver.T{Subjects: []*check.Conn{p}, Fed: driver.Follow(p)}
	for _, piece := range pieces {
		p.Sinks[0].Take(record.Event{Kind: record.Written, Data: []byte(piece)})
	}
	return c
}

const plainMessage = "MESSAGE\ndestination:q\ncontent-length:1\n\nx\x00"

func TestLossIsBlamedOnTheLastFeature(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		want   string
		pieces []string
		basics []driver.Feature
	}{
		{"Loses a plain MESSAGE", []string{plainMessage}, nil},
		{"Loses a frame without content-length", []string{"MESSAGE\n\nx\x00"}, nil},
		{"Loses frames that arrive together in one packet", []string{plainMessage + plainMessage}, []driver.Feature{driver.LaterMessage}},
		{"Loses a frame that follows several EOLs", []string{"\n", "\n\n", plainMessage}, []driver.Feature{driver.AfterEOL}},
		{"Loses a frame that arrives in several packets", []string{"MESSAGE\nx:\\c\n", "\na\x00"}, []driver.Feature{driver.EscapedHeader, driver.Uncounted}},
		{"Loses input that is split between CR and LF", []string{"MESSAGE\r", "\n\r\na\x00"}, []driver.Feature{driver.Split}},
		{"Loses a frame that is split inside a UTF-8 character", []string{"MESSAGE\n\n\xe6", "\x97\xa5\x00"}, []driver.Feature{driver.Split, driver.NonASCIIBody}},
	} {
		got := reader("1.2", c.pieces...).Unread(driver.Event{Kind: "none"})
		basics := strings.Split(got.ExplainedBy, "\n")
		if got.Headline != c.want || slices.Contains(basics, got.Cause) ||
			slices.ContainsFunc(c.basics, func(f driver.Feature) bool { return !slices.Contains(basics, f.Cause()) }) {
			t.Errorf("%q: got %+v, want %q", c.pieces, got, c.want)
		}
	}
	fit := regexp.MustCompile(`^[ -~]+$`)
	for f, name := range driver.FeatureNames {
		if !fit.MatchString(name) || slices.Index(driver.FeatureNames[:], name) != f {
			t.Errorf("feature %d is named %q", f, name)
		}
	}
}

func TestHeadlinesOfWhatIsShown(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ version, lines, name, value, shownName, shownValue, want string }{
		{"1.2", "x: v\n", "x", " v", "x", "v", "Trims whitespace from received header values"},
		{"1.2", " x:v\n", " x", "v", "x", "v", "Trims whitespace from received header names"},
		{"1.1", "x:a\\cb\n", "x", "a:b", "x", `a\cb`, "Does not decode escape sequences in received header values (colon)"},
		{"1.2", "x:\\\\n\n", "x", `\n`, "x", "\n", driver.DecodesTwice.Headline},
		{"1.2", "x:a\\\\b\\rc\n", "x", "a\\b\rc", "x", `a\bc`, "Changes line ends in received headers"},
		{"1.2", "x:\\r\\na\\n\\r\n", "x", "\r\na\n\r", "x", "\na\n", "Changes line ends in received headers"},
		{"1.0", "x:a\\cb\n", "x", `a\cb`, "x", "a:b", driver.DecodesIn10.Headline},
		{"1.2", "x:one\nx:two\n", "x", "one", "x", "two", "Does not use the first value of a repeated header"},
		{"1.2", "x:\n", "x", "", "y", "1", "Drops a received header whose value is empty"},
	} {
		e := driver.Event{Kind: "message", Headers: map[string]string{c.shownName: c.shownValue}}
		if got := reader(c.version, "MESSAGE\n"+c.lines+"\nx\x00").ShownHeader(c.name, c.value, e); got.Headline != c.want {
			t.Errorf("%q shown as %v: got %q, want %q", c.lines, e.Headers, got.Headline, c.want)
		}
	}
	c := reader("1.2", plainMessage)
	if first, second := c.Fed.Showed("x"), c.Fed.Showed("x"); first || !second {
		t.Errorf("a message counts as repeated when shown once: %v, twice: %v", first, second)
	}
}
