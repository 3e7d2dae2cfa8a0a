package grammar

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/defect/triage"
)

// A Feature is a kind of character that a header or body may have.
type Feature struct {
	What, Family string
	// Laws are the beginnings of the ids of the laws about it, without STOMP-. The first is a whole one.
	Laws   []string
	Remove func(string) string
	// Members are texts that have little else in common. A headline names the feature only if they all fail.
	Members []string
}

// In reports whether a text has the feature.
func (f Feature) In(text string) bool { return f.Remove(text) != text }

func replacing(match func(rune) bool) func(string) string {
	return func(s string) string {
		var b strings.Builder
		for len(s) > 0 {
			r, n := utf8.DecodeRuneInString(s)
			if match(r) {
				b.WriteByte('a')
			} else {
				b.WriteString(s[:n])
			}
			s = s[n:]
		}
		return b.String()
	}
}

// isControl leaves out those that have a feature of their own.
func isControl(r rune) bool { return unicode.IsControl(r) && !strings.ContainsRune("\x00\t\r\n", r) }

func anyOf(chars string) func(string) string {
	return replacing(func(r rune) bool { return strings.ContainsRune(chars, r) })
}

var (
	escapeLaws = []string{"SEND-003", "ESC", "HDR-003", "FRAME-007", "FRAME-008"}
	nonASCII   = replacing(func(r rune) bool { return r >= utf8.RuneSelf })

	// HeaderFeatures and BodyFeatures have the more specific of two first.
	HeaderFeatures = []Feature{
		{"is empty", "empty header", []string{"HDR-002"}, func(s string) string { return cmp.Or(s, "a") }, []string{""}},
		{"begins or ends with a space", "padding", []string{"HDR-007"}, func(s string) string { return cmp.Or(strings.Trim(s, " \t"), strings.Repeat("a", len(s))) }, []string{" a", "a "}},
		{"contains a space", "padding", []string{"SEND-003", "HDR-007"}, anyOf(" \t"), []string{"a b", "cd e f"}},
		{"contains non-ASCII characters", "non-ASCII header", []string{"FRAME-014"}, nonASCII, []string{"aéb", "世"}},
		{"contains an escaped CR", "escape", escapeLaws, anyOf("\r"), []string{"a\rb", "cd\r"}},
		{"contains an escaped LF", "escape", escapeLaws, anyOf("\n"), []string{"a\nb", "cd\n"}},
		{"contains a backslash", "escape", escapeLaws, anyOf(`\`), []string{`a\b`, `c\n`}},
		{"contains a colon", "escape", append(slices.Clip(escapeLaws), "HDR-004"), anyOf(":"), []string{"a:b", "c:d:e"}},
		{"contains a control character", "control character", []string{"SEND-003"}, replacing(isControl), []string{"a\x01b", "c\x1bd"}},
		{"contains a capital letter", "capital", []string{"SEND-003", "HDR-006"}, replacing(unicode.IsUpper), []string{"aBc", "Q"}},
		{"contains a hyphen", "hyphen", []string{"SEND-003"}, anyOf("-"), []string{"x-name", "ab-c"}},
		{"contains an underscore", "underscore", []string{"SEND-003"}, anyOf("_"), []string{"a_b", "cd_e"}},
		{"contains a dot", "dot", []string{"SEND-003"}, anyOf("."), []string{"a.b", "cd.e"}},
		{"contains punctuation", "punctuation", []string{"SEND-003"}, anyOf("!\"#$%&'()*+,/;<=>?@[]^`{|}~"), []string{"a!b", "c,d", "e(f"}},
		{"contains a digit", "digit", []string{"SEND-003"}, anyOf("0123456789"), []string{"a1b", "c7"}},
	}
	bodyLaws     = []string{"SEND-004", "BODY-014", "BODY-003", "BODY-005", "BODY-008"}
	BodyFeatures = []Feature{
		{"is empty", "empty body", []string{"SEND-004"}, func(s string) string { return cmp.Or(s, "a") }, []string{""}},
		{"is not valid UTF-8", "non-ASCII body", bodyLaws, func(s string) string { return strings.ToValidUTF8(s, "a") }, []string{"a\xffb", "c\xc3"}},
		{"contains non-ASCII characters", "non-ASCII body", bodyLaws, nonASCII, []string{"aéb", "世"}},
		{"contains a NUL", "NUL", append(slices.Clip(bodyLaws), "BODY-006", "HDR-009"), anyOf("\x00"), []string{"a\x00b", "cd\x00e"}},
		{"begins or ends with whitespace", "whitespace in a body", bodyLaws, func(s string) string { return cmp.Or(strings.TrimSpace(s), strings.Repeat("a", len(s))) }, []string{" a", "a\n"}},
		{"contains a line break", "whitespace in a body", bodyLaws, anyOf("\r\n"), []string{"a\nb", "c\rd"}},
		{"contains a backslash or a colon", "escape in a body", bodyLaws, anyOf(`\:`), []string{`a\b`, "c:d"}},
		{"contains a control character", "control character in a body", bodyLaws, replacing(isControl), []string{"a\x01b", "c\x1bd"}},
	}
)

var (
	numeric  = regexp.MustCompile(`^[+-]?[0-9]+([.e][0-9]+)?$`)
	letters  = regexp.MustCompile(`[A-Za-z]{3,}`)
	zeroLeft = regexp.MustCompile(`^0[0-9]+$`)
)

// A Part is a place of a frame that holds a text.
type Part struct {
	Name     string // as the subject of a clause: "a subscription id"
	Features []Feature
}

// The parts of frames.
var (
	SubscriptionID = Part{"a subscription id", HeaderFeatures}
	TransactionID  = Part{"a transaction id", HeaderFeatures}
	ReceiptID      = Part{"a receipt", HeaderFeatures}
	Destination    = Part{"the name of a destination", HeaderFeatures}
	HeaderName     = Part{"a header name", HeaderFeatures}
	HeaderValue    = Part{"a header value", HeaderFeatures}
	BodyText       = Part{"the body", BodyFeatures}
)

// A Trait is a need of a text, which another text may have too.
type Trait struct {
	triage.Need
	In func(text string) bool
	// Remove returns a text without it.
	Remove func(text string) string
	// Literal says that When quotes the text, since others of its kind do not fail.
	Literal bool
}

const wordFamily = "text"

// IsWord reports whether the trait is a certain text, and no kind of text.
func (t Trait) IsWord() bool { return t.Family == wordFamily }

func (p Part) trait(what, family string, laws []string, in func(string) bool) Trait {
	t := Trait{Need: triage.Need{When: p.Name + " " + what, Family: family, Of: p.Name}, In: in}
	t.Remove = func(text string) string {
		if in(text) {
			return plain
		}
		return text
	}
	for _, law := range laws {
		t.Laws = append(t.Laws, "STOMP-"+law)
	}
	return t
}

func (p Part) featureTrait(f Feature) Trait {
	t := p.trait(f.What, f.Family, f.Laws, f.In)
	t.Character, t.Remove = true, f.Remove
	return t
}

// Traits returns those that a text has.
func (p Part) Traits(text string) (all []Trait) {
	for _, f := range p.Features {
		if f.In(text) {
			all = append(all, p.featureTrait(f))
		}
	}
	if numeric.MatchString(text) {
		all = append(all, p.numberTrait(text))
	}
	return all
}

func (p Part) numberTrait(text string) Trait {
	if zeroLeft.MatchString(text) {
		return p.trait("is a number with a leading zero", "number", nil, zeroLeft.MatchString)
	}
	return p.trait("looks like a number", "number", nil, numeric.MatchString)
}
