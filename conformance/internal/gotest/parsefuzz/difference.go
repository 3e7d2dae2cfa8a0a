package parsefuzz

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/defects"
)

// A Difference is the first place where a reader departs from the model.
type Difference struct {
	Item    string // "frame 2 of 3 (SEND)"
	Field   string // "body"; empty: the whole item
	Name    string // of a header
	Problem string // "is cut short"
	Law     string // empty: the reader breaks no law, but contradicts the options of its test

	Expected, Seen string // as printed
	Input          []byte // the item as it was written
	Notes          []string

	// ID names the defect in a baseline, if the difference is about a stated limit or option. Any other is known by its triggers.
	ID string
}

// Headline names the item, the field and the law.
func (d *Difference) Headline() string {
	subject := d.Item
	if d.Field != "" {
		subject += ": " + d.Field
	}
	if d.Name != "" {
		subject += " " + Clip(d.Name, 0)
	}
	if d.Law == "" {
		return subject + " " + d.Problem
	}
	return fmt.Sprintf("%s %s (%s)", subject, d.Problem, d.Law)
}

// failure returns nil for nil.
func (d *Difference) failure() *failure {
	if d == nil {
		return nil
	}
	f := &failure{law: d.Law, subject: "Misreads"}
	if d.ID != "" {
		f.Key, f.ownInput = d.ID, len(d.Input) > 0
		f.headline, f.text = strings.ToUpper(d.Headline()[:1])+d.Headline()[1:], strings.Join(d.evidence(d.Input), "\n")
		return f
	}
	f.Identity = defects.Identity{Key: misreads + ":" + d.Law, Kind: misreads}
	f.headline, f.text = "Misreads a plain stream ("+d.Law+")", d.withoutInput()
	f.under = func(law string) *failure { return d.under(law).failure() }
	return f
}

// under returns the difference as a breach of another law. One that is about a stated limit or option keeps its own. It returns nil for nil.
func (d *Difference) under(law string) *Difference {
	if d == nil || d.ID != "" {
		return d
	}
	other := *d
	other.Law = law
	return &other
}

// misreads is the kind of all differences that have no ID. One bug shows now as a missing item and now as a wrong field.
const misreads = "misreads"

// String is the whole failure. Its length does not depend on that of the input.
func (d *Difference) String() string {
	return strings.Join(append([]string{d.Headline()}, d.evidence(d.Input)...), "\n")
}

func (d *Difference) withoutInput() string {
	return strings.Join(append([]string{d.Headline()}, d.evidence(nil)...), "\n")
}

func (d *Difference) evidence(input []byte) (lines []string) {
	if len(input) > 0 {
		lines = append(lines, "input:    "+excerpt(string(input), 0, 120))
	}
	if d.Expected != "" {
		lines = append(lines, "expected: "+d.Expected)
	}
	if d.Seen != "" {
		lines = append(lines, "seen:     "+d.Seen)
	}
	return append(lines, d.Notes...)
}

// Values records two different values of the field, clipped around their first difference.
func (d *Difference) Values(expected, seen string) *Difference {
	at := 0
	for at < min(len(expected), len(seen)) && expected[at] == seen[at] {
		at++
	}
	d.Expected, d.Seen, d.Problem = Clip(expected, at), Clip(seen, at), "differs"
	if at == len(seen) && at > 0 {
		d.Problem = "is cut short"
	}
	if max(len(expected), len(seen)) > clipWidth {
		d.Notes = append(d.Notes, fmt.Sprintf("The first difference is at byte %d of the value.", at))
	}
	return d
}

const clipWidth = 48

// Clip quotes a value, or the part of it around a byte.
func Clip(value string, at int) string { return excerpt(value, at, clipWidth) }

func excerpt(value string, at, width int) string {
	if len(value) <= width {
		return strconv.Quote(value)
	}
	from := max(0, at-width/2)
	to := min(len(value), from+width)
	// A character that the excerpt cuts would look like broken UTF-8.
	for range utf8.UTFMax - 1 {
		if from > 0 && !utf8.RuneStart(value[from]) {
			from--
		}
		if to < len(value) && !utf8.RuneStart(value[to]) {
			to++
		}
	}
	text := strconv.Quote(value[from:to])
	if from > 0 {
		text = "…" + text
	}
	if to < len(value) {
		text += "…"
	}
	return fmt.Sprintf("%s (%d bytes)", text, len(value))
}

// SmallItem is a size in bytes up to which a limit is not a likely reason for a refusal.
const SmallItem = 64
