package plain

import (
	"encoding/xml"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"pgregory.net/rapid"

	"github.com/assay/assay/conformance/internal/text/oneline"
	_ "github.com/assay/assay/spec/testtier" // fixes rapid's seed
)

func TestCleanShowsEverythingOnOneLine(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := string(rapid.SliceOf(rapid.Byte()).Draw(t, "octets")) + rapid.String().Draw(t, "text")
		limit := rapid.IntRange(0, 200).Draw(t, "limit")
		got := oneline.Clean(s, limit)
		if !utf8.ValidString(got) {
			t.Fatalf("%q is not valid UTF-8", got)
		}
		for _, r := range got {
			if !unicode.IsGraphic(r) || r == utf8.RuneError && !strings.ContainsRune(s, utf8.RuneError) {
				t.Fatalf("%q holds %U", got, r)
			}
		}
		// The longest spelling of one character and the mark of a cut may go past the limit.
		if len(got) > limit+40 {
			t.Fatalf("%d octets, limit %d", len(got), limit)
		}
		if again := oneline.Clean(got, len(got)); again != got {
			t.Fatalf("cleaning twice changes %q to %q", got, again)
		}
		var b strings.Builder
		if err := xml.EscapeText(&b, []byte(got)); err != nil || strings.ContainsRune(b.String(), '\ufffd') && !strings.ContainsRune(s, '\ufffd') {
			t.Fatalf("%q is no XML text", got)
		}
	})
}

func TestCleanExamples(t *testing.T) {
	for in, want := range map[string]string{
		"plain":                           "plain",
		"a\r\n\tb\x00":                    `a\r\n\tb\0`,
		"\x1b[31mred":                     `\x1b[31mred`,
		"\xff\xc3(":                       `\xff\xc3(`,
		"\u202egpj":                       `\u{202e}gpj`,
		"\u0085\u2028":                    `\u{85}\u{2028}`,
		"größer 漢字 🙂":                     "größer 漢字 🙂",
		`already \x1b \n`:                 `already \x1b \n`,
		"a" + strings.Repeat("\u0301", 6): "a" + strings.Repeat("\u0301", 4) + `\u{301}\u{301}`,
	} {
		if got := oneline.Clean(in, 1000); got != want {
			t.Errorf("oneline.Clean(%q) = %q, want %q", in, got, want)
		}
	}
	if got := oneline.Clean(strings.Repeat("x", 50), 10); got != "xxxxxxxxxx… (50 octets)" {
		t.Errorf("a cut is shown as %q", got)
	}
}

func TestShellQuote(t *testing.T) {
	for in, want := range map[string]string{"tcp://127.0.0.1:1": "tcp://127.0.0.1:1", "": "''", "a b": "'a b'", "it's $(x)": `'it'\''s $(x)'`} {
		if got := ShellQuote(in); got != want {
			t.Errorf("shellQuote(%q) = %s, want %s", in, got, want)
		}
	}
}

func TestALongCommandIsNamedByItsFiles(t *testing.T) {
	deep := strings.Repeat("/folder", 9)
	for name, want := range map[string]string{
		"exec:node test/driver.mjs": "exec:node test/driver.mjs",
		"exec:" + deep + "/python " + deep + "/driver.py --config=" + deep + "/a.yaml": "exec:python driver.py --config=a.yaml",
		"http://host" + deep: Short("http://host"+deep, 60),
	} {
		if got := ShortName(name); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}
