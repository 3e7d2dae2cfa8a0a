package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// A FeatureCell is what one broker does about one spelling, or one limit.
type FeatureCell struct {
	Status   Status        `json:"status"`
	Partial  bool          `json:"partial,omitempty"`  // it works, and not as most applications expect
	Spelling string        `json:"spelling,omitempty"` // if it depends on the profile
	Detail   string        `json:"detail,omitempty"`   // what has happened, or why it is not known
	Answer   string        `json:"answer,omitempty"`   // in the broker's words
	Control  string        `json:"control,omitempty"`  // what happens without the feature
	Limit    *result.Limit `json:"limit,omitempty"`
	Growth   *int64        `json:"growth,omitempty"`   // of a client's memory, in bytes
	Exchange []Step        `json:"exchange,omitempty"` // set in a [Summary]
	Command  string        `json:"command,omitempty"`  // tries it again

	of         *Case // nil: it was not selected
	ofSettings bool  // it is not tested for a reason that says nothing of the broker
}

// A Status classifies a [FeatureCell].
type Status string

// The statuses.
const (
	StatusWorks     = Status(result.SupportWorks)
	StatusIgnored   = Status(result.SupportIgnored)
	StatusRefused   = Status(result.SupportRefused)
	StatusOther     = Status(result.SupportOther)
	StatusMeasured  = Status(result.SupportMeasured)
	StatusCrashes   = Status("crashes")
	StatusUntested  = Status("untested")
	StatusUndecided = Status("undecided")
	// StatusNone is only that of a [FeatureVerdict].
	StatusNone = Status("none")
)

// A look is how a status is shown. It borrows the colours of a verdict.
type look struct {
	words, word, symbol string
	colour              conformance.Verdict
}

var looks = map[Status]look{
	StatusWorks:     {"works", "works", "✓", conformance.Pass},
	StatusIgnored:   {"silently ignored", "ignored", "✗", conformance.Fail},
	StatusRefused:   {"refused", "refused", "⊘", conformance.Unsupported},
	StatusOther:     {"does something else", "other", "≠", conformance.Lax},
	StatusMeasured:  {"measured", "measured", "", conformance.Info},
	StatusCrashes:   {"crashes", "crashes", "!", conformance.Fail},
	StatusUntested:  {"not tested", "not tested", "–", conformance.NotRun},
	StatusUndecided: {"undecided", "undecided", "?", conformance.Inconclusive},
	StatusNone:      {"no spelling known to Assay works", "none known", "∅", conformance.Fail},
}

var partly = look{"works in part", "in part", "◐", conformance.Lax}

func (c FeatureCell) look() look {
	if c.Partial && c.Status == StatusWorks {
		return partly
	}
	return looks[c.Status]
}

var beyondWords = map[result.Beyond]string{
	result.BeyondError: "ERROR", result.BeyondClose: "closes", result.BeyondWaiting: "waits", result.BeyondLoss: "silent loss",
	result.BeyondChange: "silent change", result.BeyondRemoval: "no more", result.BeyondRefusal: "refuses", result.BeyondExit: "its process ends",
}

const maxFeatureSteps = 40

func cellOf(c Case, ofClient bool) FeatureCell {
	cell := FeatureCell{Status: StatusUndecided, Detail: short(c.Reason, maxHeadline), Command: c.Command, of: &c}
	switch s := c.Support; {
	case c.Verdict == conformance.Fail:
		cell.Status = StatusCrashes
		if len(c.Findings) > 0 {
			cell.Detail = c.Findings[0].Headline
		}
	case c.Absent != "" && ofClient:
		cell.Status, cell.Detail, cell.ofSettings = StatusUntested, "it lacks the option "+c.Absent, true
	case c.Absent != "":
		cell.Status, cell.Detail = StatusUntested, "needs "+strings.TrimPrefix(cell.Detail, "probe: ")
	case c.Verdict == conformance.Unsupported:
		cell.Status = StatusUntested
		cell.ofSettings = slices.ContainsFunc(c.Notes, func(n conformance.Note) bool { return n.Key == result.NoteNotSetUp })
	case s != nil && c.Verdict.Decided() && looks[Status(s.Status)] != (look{}) && Status(s.Status) != StatusNone && (s.Limit != nil) == (s.Status == result.SupportMeasured):
		cell.Status, cell.Spelling, cell.Detail, cell.Answer, cell.Control, cell.Limit = Status(s.Status), s.Spelling, s.Detail, s.Answer, s.Control, s.Limit
		cell.Answer, cell.Growth, cell.Partial = newAbbreviator(nil).text(cell.Answer), s.Growth, s.Partial
	}
	return cell
}

// addExchanges is left to the forms that show them, since it takes most of the time.
func (c *Compatibility) addExchanges() {
	for _, row := range slices.Concat(c.Features, c.Limits) {
		for _, s := range row.Spellings {
			for i, cell := range s.Cells {
				if cell.of != nil && cell.Exchange == nil {
					s.Cells[i].Exchange = featureExchange(*cell.of)
				}
			}
		}
	}
}

// featureExchange returns the frames of a case without its logins and markers, unless those are all.
func featureExchange(c Case) []Step {
	steps := stepsOf(c.Transcript, false)
	if rest := withoutRoutine(steps, "", ""); !slices.ContainsFunc(c.Feature.Uses, func(use string) bool { return strings.HasPrefix(use, "CONNECT ") }) {
		steps = rest
	} else {
		steps = slices.DeleteFunc(steps, func(s Step) bool { return synchronises.MatchString(s.Text) })
	}
	if n := len(steps) - maxFeatureSteps; n > 0 {
		const half = maxFeatureSteps / 2
		steps = slices.Replace(steps, half, half+n, Step{Dir: "-", Text: count(n, "record") + " left out"})
	}
	abbreviateSteps(steps)
	return steps
}

func (c FeatureCell) answered() bool {
	return c.Status != StatusUntested && c.Status != StatusUndecided
}

// like leaves out how a broker words a refusal.
func (c FeatureCell) like(other FeatureCell) bool {
	if c.Limit != nil && other.Limit != nil && c.Limit.Rough && other.Limit.Rough {
		return c.Limit.Beyond == other.Limit.Beyond
	}
	if c.Limit != nil && other.Limit != nil {
		return *c.Limit == *other.Limit || c.Limit.Fails == 0 && other.Limit.Fails == 0
	}
	return c.Status == other.Status && c.Partial == other.Partial && (c.Detail == other.Detail || c.Status == StatusUntested)
}

// head returns the status, or the number of a limit.
func (c FeatureCell) head(unit string) string {
	switch l := c.Limit; {
	case l == nil:
		return c.look().words
	case l.Fails == 0 && l.Rough:
		return "none up to " + roughly(l.Works, unit)
	case l.Fails == 0:
		return "none up to " + amount(l.Works, unit)
	case l.Rough && roughly(l.Works, unit) == "0":
		return "nothing held"
	case l.Rough:
		return "about " + roughly(l.Works, unit)
	case l.Fails > l.Works+1:
		return fmt.Sprintf("between %s and %s", amount(l.Works, unit), amount(l.Fails, unit))
	default:
		return amount(l.Works, unit)
	}
}

// brief is head for a narrow column.
func (c FeatureCell) brief(unit string) string {
	switch l := c.Limit; {
	case l == nil:
		return c.look().word
	case l.Rough && l.Fails == 0:
		return "≥ " + roughly(l.Works, unit)
	case l.Rough:
		return "≈ " + roughly(l.Works, unit)
	case l.Fails != l.Works+1:
		return "≥ " + amount(l.Works, unit)
	case unit == result.UnitBytes && l.Works >= 100<<10:
		return humanize.IBytes(uint64(l.Works))
	default:
		return strings.TrimSuffix(amount(l.Works, unit), " bytes")
	}
}

// more returns what completes the head.
func (c FeatureCell) more() string {
	switch {
	case c.Limit != nil && c.Limit.Fails > 0:
		return "then " + cmp.Or(beyondWords[c.Limit.Beyond], "something else")
	case c.Growth != nil:
		return fmt.Sprintf("memory +%d MiB", (*c.Growth+1<<19)>>20)
	case c.Status == StatusWorks && c.Spelling != "":
		return strings.TrimSuffix(c.Spelling+", "+c.Detail, ", ")
	}
	return c.Detail
}

func (c FeatureCell) text(unit string) string {
	switch {
	case c.more() == "":
		return c.head(unit)
	case c.Limit != nil:
		return c.head(unit) + ", " + c.more()
	}
	return c.head(unit) + ": " + c.more()
}

func (c FeatureCell) colour() conformance.Verdict {
	switch l := c.Limit; {
	case l == nil:
		return c.look().colour
	case l.Fails == 0 && c.Growth != nil:
		return conformance.NotRun // for a client, having no bound is nothing good
	case l.Fails == 0:
		return conformance.Pass
	case l.Beyond == result.BeyondLoss || l.Beyond == result.BeyondChange || l.Beyond == result.BeyondExit:
		return conformance.Fail
	}
	return conformance.Info
}

// amount writes a size in the largest unit that leaves it exact. The title of a count says what it counts.
func amount(n int, unit string) string {
	switch {
	case unit != result.UnitBytes:
		return humanize.Comma(int64(n))
	case n > 0 && n%(1<<20) == 0:
		return fmt.Sprint(n>>20, " MiB")
	case n > 0 && n%(1<<10) == 0:
		return fmt.Sprint(n>>10, " KiB")
	}
	return humanize.Comma(int64(n)) + " bytes"
}

// roughly writes a number with two digits.
func roughly(n int, unit string) string {
	if unit == result.UnitBytes && n > 0 {
		return strings.Replace(humanize.IBytes(uint64(n)), ".0 ", " ", 1)
	}
	step := 1
	for n/step >= 100 {
		step *= 10
	}
	return humanize.Comma(int64((n + step/2) / step * step))
}

// exchangeLines returns an exchange as plain text, a line for each frame.
func exchangeLines(steps []Step) (out []string) {
	width := 0
	for _, s := range steps {
		width = max(width, len(s.Conn))
	}
	for _, s := range steps {
		var parts []string
		for _, line := range s.lines() {
			if line.Text != "" && line.Text != "^@" {
				parts = append(parts, short(line.Text, 80))
			}
		}
		out = append(out, fmt.Sprintf("%-*s %s %s", width, s.Conn, s.Dir, short(strings.Join(parts, " | "), maxStepText)))
	}
	return out
}
