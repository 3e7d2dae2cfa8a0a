package markdown

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/assay/assay/conformance/internal/text/oneline"
	_ "github.com/assay/assay/spec/testtier" // fixes rapid's seed
)

// A fence of code must be longer than any fence inside, and a span must not end early.
func TestMarkdownCodeCannotBeLeft(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := oneline.Clean(rapid.StringOf(rapid.RuneFrom([]rune("`ab| "))).Draw(t, "text"), 200)
		if s == "" {
			return
		}
		code := codeSpan(s)
		n := longestRun(s, '`') + 1
		fence := strings.Repeat("`", n)
		inner := strings.TrimSuffix(strings.TrimPrefix(code, fence), fence)
		if strings.Contains(inner, fence) || strings.HasPrefix(inner, "`") || strings.HasSuffix(inner, "`") {
			t.Fatalf("%q can be left early: %q", s, code)
		}
	})
}

func TestMarkdownEscapes(t *testing.T) {
	for in, want := range map[string]string{
		"a|b":              `a\|b`,
		"<b>":              `\<b\>`,
		"[x](y)":           `\[x\](y)`,
		"@someone x@1.2":   `@<!-- -->someone x@1.2`,
		"http://x":         `http\://x`,
		"www.x":            `www\.x`,
		"- item":           `\- item`,
		"1. item":          `1\. item`,
		"1.2, 1.1":         `1.2, 1.1`,
		"&lt; `c` *e* _f_": "\\&lt; \\`c\\` \\*e\\* \\_f\\_",
	} {
		if got := escape(in); got != want {
			t.Errorf("mdEscape(%q) = %q, want %q", in, got, want)
		}
	}
}
