package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/wireview"
	"github.com/assay/assay/conformance/result"
)

// A FeatureCell is what one broker does about one spelling, or one limit.
type FeatureCell struct {
	Status   Status          `json:"status"`
	Partial  bool            `json:"partial,omitempty"`  // it works, and not as most applications expect
	Spelling string          `json:"spelling,omitempty"` // if it depends on the profile
	Detail   string          `json:"detail,omitempty"`   // what has happened, or why it is not known
	Answer   string          `json:"answer,omitempty"`   // in the broker's words
	Control  string          `json:"control,omitempty"`  // what happens without the feature
	Harm     result.Harm     `json:"harm,omitempty"`     // that was done to messages
	Added    []string        `json:"added,omitempty"`    // the headers that a dead letter has got
	Limit    *result.Limit   `json:"limit,omitempty"`
	Growth   *int64          `json:"growth,omitempty"`   // of a client's memory, in bytes
	Exchange []wireview.Step `json:"exchange,omitempty"` // set in a [Summary]
	Command  string          `json:"command,omitempty"`  // tries it again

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
	StatusObserved  = Status(result.SupportObserved)
	StatusCrashes   = Status("crashes")
	StatusUntested  = Status("untested")
	StatusUndecided = Status("undecided")
	// StatusNone is only that of a [FeatureVerdict].
	StatusNone = Status("none")
)

// A Look is how a status is shown: in full, in short, as a symbol, and in the colour of a verdict.
type Look struct {
	Words, Word, Symbol string
	Colour              conformance.Verdict
}

// Looks has the look of each status.
var Looks = map[Status]Look{
	StatusWorks:     {"works", "works", "✓", conformance.Pass},
	StatusIgnored:   {"silently ignored", "ignored", "✗", conformance.Fail},
	StatusRefused:   {"refused", "refused", "⊘", conformance.Unsupported},
	StatusOther:     {"does something else", "other", "≠", conformance.Lax},
	StatusMeasured:  {"measured", "measured", "", conformance.Info},
	StatusObserved:  {"observed", "observed", "", conformance.Info},
	StatusCrashes:   {"crashes", "crashes", "!", conformance.Fail},
	StatusUntested:  {"not tested", "not tested", "–", conformance.NotRun},
	StatusUndecided: {"undecided", "undecided", "?", conformance.Inconclusive},
	StatusNone:      {"no spelling known to Assay works", "none known", "∅", conformance.Fail},
}

// Partly is the look of a feature that works in part.
var Partly = Look{"works in part", "in part", "◐", conformance.Lax}

// Look returns how the cell's status is shown.
func (c FeatureCell) Look() Look {
	if c.Partial && c.Status == StatusWorks {
		return Partly
	}
	return Looks[c.Status]
}

var beyondWords = map[result.Beyond]string{
	result.BeyondError: "ERROR", result.BeyondClose: "closes", result.BeyondWaiting: "waits", result.BeyondLoss: "silent loss",
	result.BeyondChange: "silent change", result.BeyondRemoval: "no more", result.BeyondRefusal: "refuses", result.BeyondExit: "its process ends",
}

const maxFeatureSteps = 40

func cellOf(c Case, ofClient bool) FeatureCell {
	cell := FeatureCell{Status: StatusUndecided, Detail: plain.Short(c.Reason, maxHeadline), Command: c.Command, of: &c}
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
	case s != nil && c.Verdict.Decided() && Looks[Status(s.Status)] != (Look{}) && Status(s.Status) != StatusNone && (s.Limit != nil) == (s.Status == result.SupportMeasured):
		cell.Status, cell.Spelling, cell.Detail, cell.Answer, cell.Control, cell.Limit = Status(s.Status), s.Spelling, s.Detail, s.Answer, s.Control, s.Limit
		cell.Answer, cell.Growth, cell.Partial = wireview.NewAbbreviator(nil).Text(cell.Answer), s.Growth, s.Partial
		cell.Harm, cell.Added = harmOf(c.Feature, s), s.Added
	}
	return cell
}

// AddExchanges is left to the forms that show them, since it takes most of the time.
func (c *Compatibility) AddExchanges() {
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
func featureExchange(c Case) []wireview.Step {
	steps := wireview.Steps(c.Transcript, false)
	if rest := wireview.WithoutRoutine(steps, "", ""); !slices.ContainsFunc(c.Feature.Uses, func(use string) bool { return strings.HasPrefix(use, "CONNECT ") }) {
		steps = rest
	} else {
		steps = slices.DeleteFunc(steps, func(s wireview.Step) bool { return wireview.Synchronises.MatchString(s.Text) })
	}
	if n := len(steps) - maxFeatureSteps; n > 0 {
		const half = maxFeatureSteps / 2
		steps = slices.Replace(steps, half, half+n, wireview.Step{Dir: "-", Text: plain.Count(n, "record") + " left out"})
	}
	wireview.Abbreviate(steps)
	return steps
}

// Answered reports whether the feature was tested and decided.
func (c FeatureCell) Answered() bool {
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

// Head returns the status, or the number of a limit.
func (c FeatureCell) Head(unit string) string {
	switch l := c.Limit; {
	case c.Status == StatusObserved:
		return c.Detail
	case l == nil:
		return c.Look().Words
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

// Brief is head for a narrow column.
func (c FeatureCell) Brief(unit string) string {
	switch l := c.Limit; {
	case c.Status == StatusObserved:
		return c.Detail
	case l == nil:
		return c.Look().Word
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

// More returns what completes the head.
func (c FeatureCell) More() string {
	switch {
	case c.Limit != nil && c.Limit.Fails > 0:
		return "then " + cmp.Or(beyondWords[c.Limit.Beyond], "something else")
	case c.Status == StatusObserved && len(c.Added) > 0:
		return "adds " + strings.Join(c.Added, ", ")
	case c.Status == StatusObserved:
		return ""
	case c.Growth != nil:
		return fmt.Sprintf("memory +%d MiB", (*c.Growth+1<<19)>>20)
	case c.Status == StatusWorks && c.Spelling != "":
		return strings.TrimSuffix(c.Spelling+", "+c.Detail, ", ")
	}
	return c.Detail
}

// Text returns all that the cell says, in one line.
func (c FeatureCell) Text(unit string) string {
	switch {
	case c.More() == "":
		return c.Head(unit)
	case c.Limit != nil || c.Status == StatusObserved:
		return c.Head(unit) + ", " + c.More()
	}
	return c.Head(unit) + ": " + c.More()
}

// Colour returns the verdict in whose colour the cell is shown.
func (c FeatureCell) Colour() conformance.Verdict {
	switch l := c.Limit; {
	case c.Status == StatusObserved && c.Harm != "":
		return conformance.Lax
	case l == nil:
		return c.Look().Colour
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

// Facts returns what stands above the exchange of a cell.
func (c FeatureCell) Facts(s Spelling) (lines []string) {
	for _, fact := range [][2]string{{"it says: ", c.Answer}, {"without the feature: ", c.Control}, {"source: ", s.Source}, {"again: ", c.Command}} {
		if fact[1] != "" {
			lines = append(lines, fact[0]+fact[1])
		}
	}
	return lines
}
