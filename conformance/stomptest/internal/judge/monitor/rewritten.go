package monitor

import (
	"encoding/json"
	"html"
	"math"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"github.com/assay/assay/conformance"
)

// A reading is a way in which a layer beneath STOMP may take a text for something else.
type reading struct {
	name string
	fits func(sent string) bool
	same func(sent, got string) bool // by this reading
}

var readings = []reading{
	{"numbers", isNumber, sameNumber},
	{"constants", isConstant, sameConstant},
	{"dates", isDate, sameDate},
	{"JSON", isJSON, sameJSON},
	{"URL encoding", func(sent string) bool { return strings.Contains(sent, "%") }, sameUnquoted},
	{"markup", func(sent string) bool { return strings.ContainsAny(sent, "<&") }, func(sent, got string) bool {
		return html.UnescapeString(sent) == got || html.UnescapeString(got) == sent
	}},
}

func rewrites(subject string) conformance.Symptom {
	return difference(conformance.SymptomRecoded, subject, "Rewrites "+subject+" that look like")
}

// reinterpreted refines a plain difference between two texts, if one of the readings explains it.
func reinterpreted(subject, sent, got string, plain conformance.Symptom) conformance.Symptom {
	if subject == HeaderNames || plain.Kind == conformance.SymptomTrimmed {
		return plain
	}
	if !isASCII(sent) && norm.NFKC.String(sent) == norm.NFKC.String(got) {
		return difference(conformance.SymptomRecoded, subject, "Normalises Unicode in "+subject)
	}
	for _, r := range readings {
		if r.fits(sent) && r.same(sent, got) {
			return rewrites(subject).For(r.name).After(plain)
		}
	}
	if slices.ContainsFunc(readings, func(r reading) bool { return r.fits(sent) }) {
		return plain.After(rewrites(subject).For("text"))
	}
	return plain
}

// values returns what a text may mean as a number: 010 is ten, or eight.
func values(text string) (all []float64) {
	if f, err := strconv.ParseFloat(text, 64); err == nil && !math.IsNaN(f) {
		all = append(all, f)
	}
	if n, err := strconv.ParseInt(text, 0, 64); err == nil {
		all = append(all, float64(n))
	}
	return all
}

func isNumber(text string) bool { return len(values(text)) > 0 }

// sameNumber does not take two long ids or times that differ in their last digits for one number.
func sameNumber(sent, got string) bool {
	if isDigits(sent) && isDigits(got) && len(sent) == len(got) {
		return len(sent) > 17 && strings.HasSuffix(got, "000") && slices.Equal(values(sent), values(got))
	}
	return slices.ContainsFunc(values(sent), func(v float64) bool { return slices.Contains(values(got), v) })
}

var constants = [][]string{{"true", "yes", "on"}, {"false", "no", "off"}, {"null", "nil", "none", "undefined", "nan", "<nil>"}}

func constantOf(text string) int {
	return slices.IndexFunc(constants, func(spellings []string) bool { return slices.Contains(spellings, strings.ToLower(text)) })
}

func isConstant(text string) bool { return len(text) < 10 && constantOf(text) >= 0 }

func sameConstant(sent, got string) bool {
	return constantOf(sent) == constantOf(got) || got == []string{"1", "0", ""}[constantOf(sent)]
}

func isDate(text string) bool {
	_, err := time.Parse(time.DateOnly, text)
	return err == nil
}

func sameDate(sent, got string) bool {
	return strings.HasPrefix(got, sent+"T00:00") || strings.HasPrefix(got, sent+" 00:00")
}

func isJSON(text string) bool {
	return strings.ContainsAny(text[:min(1, len(text))], `"[{`) && json.Valid([]byte(text))
}

func sameJSON(sent, got string) bool {
	var before, after any
	if json.Unmarshal([]byte(sent), &before) != nil {
		return false
	}
	return before == got || json.Unmarshal([]byte(got), &after) == nil && reflect.DeepEqual(before, after)
}

func sameUnquoted(sent, got string) bool {
	if unquoted, err := url.QueryUnescape(got); err == nil && unquoted == sent {
		return true
	}
	// A tolerant decoder leaves what is no escape, and may or may not take + for a space.
	var decoded strings.Builder
	for i := 0; i < len(sent); i++ {
		if octet, err := url.PathUnescape(sent[i:min(i+3, len(sent))]); sent[i] == '%' && err == nil {
			decoded.WriteString(octet)
			i += 2
		} else {
			decoded.WriteByte(sent[i])
		}
	}
	return strings.ReplaceAll(decoded.String(), "+", " ") == strings.ReplaceAll(got, "+", " ")
}
