package eventdiff

import (
	"encoding/json"
	"html"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// Value classifies how the value of a field has changed. It returns the zero Symptom if it has not.
func Value(field, sent, got string) conformance.Symptom {
	if sent == got {
		return conformance.Symptom{}
	}
	if as := parsedAs(sent, got); as != "" {
		return symptom(conformance.SymptomRecoded, field, "Parses the "+field+" and writes it anew when it looks like").For(as)
	}
	for _, classify := range []func(sent, got string) (conformance.SymptomKind, string){ends, lines, characters} {
		if kind, headline := classify(sent, got); kind != "" {
			s := symptom(kind, field, strings.Replace(headline, "FIELD", "the "+field, 1))
			if losesPadding(sent, got) {
				s.Cause = "Trims white space from the " + field
			}
			return s
		}
	}
	s := symptom(conformance.SymptomChanged, field, "Changes the "+field)
	s.Example = suitedef.Example(sent, got)
	return s
}

// losesPadding reports whether got is sent without some of the white space at the ends of its lines. Which ends show it depends on the
// value that was drawn, so those symptoms are one defect.
func losesPadding(sent, got string) bool {
	return slices.EqualFunc(strings.Split(sent, "\n"), strings.Split(got, "\n"), func(line, kept string) bool {
		return strings.Contains(line, kept) && strings.TrimSpace(line) == strings.TrimSpace(kept)
	})
}

// literals are the spellings of one value in several languages.
var literals = [][]string{{"true", "True", "1"}, {"false", "False", "0"}, {"null", "None", "nil", "<nil>", "undefined"}}

// parsedAs returns what a text was taken for, if got is another spelling of the same value; empty if it is not.
func parsedAs(sent, got string) string {
	if sent == "" || strings.TrimSpace(sent) == strings.TrimSpace(got) {
		return ""
	}
	if SameNumber(sent, got) && !strings.EqualFold(sent, got) {
		return "a number"
	}
	for _, same := range literals {
		if sent == same[0] && slices.Contains(same, got) {
			return "true or null"
		}
	}
	var first, second any
	if !strings.ContainsAny(sent[:1], `{["`) || json.Unmarshal([]byte(sent), &first) != nil {
		return ""
	}
	if first == any(got) || json.Unmarshal([]byte(got), &second) == nil && reflect.DeepEqual(first, second) {
		return "JSON"
	}
	return ""
}

// SameNumber reports whether two texts are spellings of one number, as far as a float can tell.
func SameNumber(a, b string) bool {
	first, isNumber := number(a)
	second, ok := number(b)
	return isNumber && ok && first == second
}

func number(text string) (float64, bool) {
	if n, err := strconv.ParseFloat(text, 64); err == nil {
		return n, true
	}
	n, err := strconv.ParseInt(text, 0, 64)
	return float64(n), err == nil
}

// ends classifies changes at the start and the end of a value.
func ends(sent, got string) (conformance.SymptomKind, string) {
	beforeNUL, _, _ := strings.Cut(sent, "\x00")
	switch {
	case got == "" && strings.TrimSpace(beforeNUL) != "":
		return conformance.SymptomMissing, "Drops FIELD"
	case sent == "":
		return conformance.SymptomUnexpected, "Makes up FIELD"
	case got == beforeNUL:
		return conformance.SymptomCutAtNUL, "Cuts FIELD at a NUL"
	case got == " "+sent, got == " "+strings.ReplaceAll(sent, "\n", "\n "):
		return conformance.SymptomChanged, "Leaves an extra space at the start of FIELD"
	case got == sent+"\n":
		return conformance.SymptomChanged, "Leaves an extra line feed at the end of FIELD"
	case strings.TrimSpace(sent) != strings.TrimSpace(got) || !strings.Contains(sent, got):
		return "", ""
	}
	before, after, _ := strings.Cut(sent, got)
	what := "white space"
	if strings.Trim(before+after, "\n") == "" {
		what = "line feeds"
	}
	switch {
	case strings.TrimSpace(sent) == "": // which end was trimmed cannot be told
		return conformance.SymptomTrimmed, "Trims " + what + " from FIELD"
	case before != "" && after != "":
		return conformance.SymptomTrimmed, "Trims " + what + " from both ends of FIELD"
	case before == " " && strings.HasPrefix(got, " "):
		return conformance.SymptomTrimmed, "Loses one leading space of FIELD"
	case before != "":
		return conformance.SymptomTrimmed, "Trims " + what + " from the start of FIELD"
	}
	return conformance.SymptomTrimmed, "Trims " + what + " from the end of FIELD"
}

// lines classifies changes to the lines of a value.
func lines(sent, got string) (conformance.SymptomKind, string) {
	all, kept := strings.Split(sent, "\n"), strings.Split(got, "\n")
	switch {
	case len(all) == 1 && strings.ReplaceAll(got, "\n", "") == sent:
		return conformance.SymptomRecoded, "Breaks a line of FIELD in two"
	case len(all) == 1:
		return "", ""
	case got == all[0]:
		return conformance.SymptomTruncated, "Keeps only the first line of FIELD"
	case got == all[len(all)-1]:
		return conformance.SymptomTruncated, "Keeps only the last line of FIELD"
	case got == strings.Join(slices.DeleteFunc(slices.Clone(all), func(l string) bool { return l == "" }), "\n"):
		return conformance.SymptomMissing, "Drops empty lines from FIELD"
	case got == strings.Join(all, ""):
		return conformance.SymptomRecoded, "Joins the lines of FIELD without a line feed"
	case got == strings.Join(all, " "):
		return conformance.SymptomRecoded, "Joins the lines of FIELD with a space instead of a line feed"
	case got == strings.Join(all, "\r\n"), got == strings.Join(all, "\r"):
		return conformance.SymptomRecoded, "Changes the line ends of FIELD"
	case strings.ReplaceAll(got, "\n", "") == strings.Join(all, "") && len(kept) > len(all):
		return conformance.SymptomRecoded, "Adds empty lines to FIELD"
	case slices.Equal(slices.Sorted(slices.Values(all)), slices.Sorted(slices.Values(kept))):
		return conformance.SymptomReordered, "Reorders the lines of FIELD"
	}
	return "", ""
}

// characters classifies changes to the characters of a value.
func characters(sent, got string) (conformance.SymptomKind, string) {
	drop := func(is func(rune) bool, s string) string { return strings.Join(strings.FieldsFunc(s, is), "") }
	separator := func(r rune) bool { return strings.ContainsRune("\n\v\f\x1c\x1d\x1e\u0085\u2028\u2029", r) }
	foreign := func(r rune) bool { return r >= utf8.RuneSelf || r == '?' }
	unquoted, _ := strconv.Unquote(`"` + sent + `"`)
	unescaped, _ := url.QueryUnescape(sent)
	switch {
	case got != "" && (got == unquoted || got == unescaped || got == html.UnescapeString(sent)):
		return conformance.SymptomRecoded, "Decodes escape sequences in FIELD"
	case strings.HasPrefix(sent, got):
		return conformance.SymptomTruncated, "Truncates FIELD"
	case strings.HasSuffix(sent, got):
		return conformance.SymptomTruncated, "Cuts off the start of FIELD"
	case strings.HasSuffix(got, sent):
		return conformance.SymptomChanged, "Puts other text before FIELD"
	case strings.HasPrefix(got, sent):
		return conformance.SymptomChanged, "Appends other text to FIELD"
	case utf8.ValidString(got) && strings.EqualFold(sent, got):
		return conformance.SymptomRecoded, "Changes the letter case of FIELD"
	case strings.Count(got, "\n") > strings.Count(sent, "\n") && drop(separator, sent) == drop(separator, got):
		return conformance.SymptomRecoded, "Takes characters other than CR and LF for line ends in FIELD"
	case got == latin1(sent):
		return conformance.SymptomRecoded, "Decodes FIELD as Latin-1 instead of UTF-8"
	case !utf8.ValidString(got):
		return conformance.SymptomRecoded, "Does not encode FIELD as UTF-8"
	case drop(foreign, sent) == drop(foreign, got):
		return conformance.SymptomRecoded, "Destroys multi-byte characters in FIELD"
	case drop(unicode.IsControl, sent) == drop(unicode.IsControl, got):
		return conformance.SymptomChanged, "Drops control characters from FIELD"
	case drop(unicode.IsSpace, sent) == drop(unicode.IsSpace, got):
		return conformance.SymptomChanged, "Changes white space inside FIELD"
	case strings.Contains(got, "%!"):
		return conformance.SymptomChanged, "Uses FIELD as a format string"
	}
	return "", ""
}

func latin1(s string) string {
	runes := make([]rune, len(s))
	for i := range len(s) {
		runes[i] = rune(s[i])
	}
	return string(runes)
}
