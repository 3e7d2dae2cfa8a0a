package view

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
)

// wideColumns is the most brokers whose cells have whole phrases.
const wideColumns = 3

// Narrow reports whether there are so many brokers that their columns must be narrow.
func (c *Compatibility) Narrow() bool { return len(c.Brokers) > wideColumns }

// ofClients reports whether the columns are client libraries. They have limits and no features.
func (c *Compatibility) ofClients() bool { return isClientSuite(c.Brokers[0].Run.Header.Suite) }

func isClientSuite(name string) bool { return strings.HasSuffix(name, "-client") }

// Noun is what a column is.
func (c *Compatibility) Noun() string {
	if c.ofClients() {
		return "client"
	}
	return "broker"
}

// Title says what is compared, and of which targets.
func (c *Compatibility) Title() string {
	subject := "Features and limits"
	if !c.HasTable() {
		subject = "Recordings"
	}
	if c.ofClients() {
		subject = "Limits"
	}
	if c.Narrow() {
		return fmt.Sprintf("%s of %d %ss", subject, len(c.Brokers), c.Noun())
	}
	var labels []string
	for _, b := range c.Brokers {
		labels = append(labels, b.Label)
	}
	if !c.HasTable() {
		return subject + " played on " + english.OxfordWordSeries(labels, "and")
	}
	return subject + " of " + english.OxfordWordSeries(labels, "and")
}

// HasTable is false if only an application's recordings were played.
func (c *Compatibility) HasTable() bool {
	return slices.ContainsFunc(c.Brokers, func(b *Broker) bool { return b.Run != b.played })
}

// PageTitle answers the question with which the recordings of an application were played, if any were.
func (c *Compatibility) PageTitle() string {
	if a := c.Application; a != nil && !a.Estimate {
		return a.Answer()
	}
	return c.Title()
}

// FirstLine stands below the title of a page.
func (c *Compatibility) FirstLine() string {
	if a := c.Application; a != nil && !a.Estimate {
		return a.summary()
	}
	return c.Opening()
}

// Opening counts the rows.
func (c *Compatibility) Opening() string {
	if !c.HasTable() {
		return ""
	}
	with := func(rows []*FeatureRow, holds func(*FeatureRow) bool) int {
		return len(rows) - len(slices.DeleteFunc(slices.Clone(rows), holds))
	}
	having := func(standing Standing) func(*FeatureRow) bool {
		return func(r *FeatureRow) bool { return r.Standing == standing }
	}
	features := c.featureRows()
	text := fmt.Sprintf("They differ in %d of %s and in %d of %s.", with(features, having(StandingDiffers)), plain.Count(len(features), "feature"),
		with(c.Limits, having(StandingDiffers)), plain.Count(len(c.Limits), "limit"))
	if n := with(features, having(StandingSpelt)); n > 0 {
		text += fmt.Sprintf(" %s another spelling.", english.Plural(n, "more feature needs", "more features need"))
	}
	if len(c.Brokers) == 1 {
		text = fmt.Sprintf("It has %d of %s, in at least one spelling.", with(features, func(r *FeatureRow) bool { return r.has(StatusWorks) }),
			plain.Count(len(features), "feature"))
	}
	if len(features) == 0 && len(c.Brokers) == 1 {
		text = "No feature was tried."
	}
	if c.ofClients() {
		text = fmt.Sprintf("They differ in %d of %s.", with(c.Limits, having(StandingDiffers)), plain.Count(len(c.Limits), "limit"))
	}
	if c.ofClients() && len(c.Brokers) == 1 {
		bounded := func(r *FeatureRow) bool { l := r.Spellings[0].Cells[0].Limit; return l != nil && l.Fails > 0 }
		text = fmt.Sprintf("It has a bound in %d of %s that were measured.", with(c.Limits, bounded),
			plain.Count(with(c.Limits, func(r *FeatureRow) bool { return r.has(StatusMeasured) }), "row"))
	}
	if n := with(slices.Concat(c.Features, c.Limits), func(r *FeatureRow) bool { return r.has(StatusUndecided) }); n > 0 {
		text += fmt.Sprintf(" %s undecided.", english.Plural(n, "row is", "rows are"))
	}
	return text
}

func (r *FeatureRow) has(status Status) bool {
	return slices.ContainsFunc(r.Spellings, func(s Spelling) bool {
		return slices.ContainsFunc(s.Cells, func(c FeatureCell) bool { return c.Status == status })
	})
}

// A FeatureTable is some rows under a heading.
type FeatureTable struct {
	ID, Heading string
	Rows        []*FeatureRow
}

// featureRows leaves out the rows about the fate of a message, which no broker has or lacks.
func (c *Compatibility) featureRows() []*FeatureRow {
	return slices.DeleteFunc(slices.Clone(c.Features), func(r *FeatureRow) bool { return r.Fate })
}

// Tables returns the rows in the order of a page: what becomes of messages, the features that differ, and then the spellings.
func (c *Compatibility) Tables() []FeatureTable {
	features := c.featureRows()
	fates := FeatureTable{"fates", "What becomes of a message", slices.DeleteFunc(slices.Clone(c.Features), func(r *FeatureRow) bool { return !r.Fate })}
	slices.SortFunc(fates.Rows, byPlace)
	limits := FeatureTable{"limits", "Limits", c.Limits}
	all := []FeatureTable{{"features", "Features", features}, fates, limits}
	if len(c.Brokers) > 1 {
		of := func(standing Standing) []*FeatureRow {
			return slices.DeleteFunc(slices.Clone(features), func(r *FeatureRow) bool { return r.Standing != standing })
		}
		all = []FeatureTable{
			fates,
			{"features", "Features that differ", of(StandingDiffers)},
			{"spelling", "On all, in different spellings", of(StandingSpelt)},
			limits,
			{"open", "Alike, with a defect or an open question", of(StandingOpen)},
			{"none", "On none, in any known spelling", of(StandingNone)},
			{"all", "On all of them", of(StandingAll)},
		}
	}
	return slices.DeleteFunc(all, func(t FeatureTable) bool { return len(t.Rows) == 0 })
}

// RowLabel returns how a spelling is named in the head of its row. A pattern of the profile differs from cell to cell.
func (s Spelling) RowLabel() string {
	if strings.HasPrefix(s.Label, "{") {
		return "as in the profile"
	}
	return s.Label
}

// DefectsText names the first defects of a cell.
func DefectsText(headlines []string, most int) string {
	text := strings.Join(headlines[:min(most, len(headlines))], "; ")
	if n := len(headlines) - most; n > 0 {
		text += fmt.Sprintf("; and %d more", n)
	}
	return text
}

// ExitText explains the exit status.
func (c *Compatibility) ExitText() string {
	some := func(holds func(*Broker) bool) bool { return slices.ContainsFunc(c.Brokers, holds) }
	compared := some(func(b *Broker) bool { return b.Run.Baseline != nil })
	reason := "a missing feature is no defect"
	if c.ofClients() {
		reason = "a limit is no defect, nor is having none"
	}
	switch {
	case c.Application != nil && c.Application.exit() == conformance.ExitBroken && c.Application.Estimate:
		reason = "by the estimate, the application would break"
	case c.Application != nil && c.Application.exit() == conformance.ExitBroken:
		reason = "the application would break"
	case c.Exit == conformance.ExitBroken && compared:
		reason = "something has changed for the worse since the baseline"
	case c.Exit == conformance.ExitBroken:
		reason = "a " + c.Noun() + " has crashed"
	case c.Exit == conformance.ExitInconclusive && some(func(b *Broker) bool { return b.Stopped != "" }):
		reason = "a run ended early"
	case c.Application != nil && c.Application.exit() == conformance.ExitInconclusive:
		reason = "the answer about the application is incomplete"
	case c.Exit != conformance.ExitHeld:
		reason = exitMeaning(c.Exit)
	case compared:
		reason = "nothing that the baseline lists is lost"
	case c.Application != nil && c.Application.Estimate:
		reason = "the estimate finds no difference"
	case c.Application != nil:
		reason = "the recordings hold"
	}
	return fmt.Sprintf("exit %d: %s", c.Exit, reason)
}

// Problems returns why a broker's column is incomplete.
func (b *Broker) Problems() (lines []string) {
	if b.Stopped != "" {
		lines = append(lines, "The run on "+b.Label+" ended early: "+b.Stopped)
	}
	if b.Run.Silent != "" {
		lines = append(lines, "On "+b.Label+", "+b.Run.Silent)
	}
	return lines
}

// Scope says how to read the cells.
func (c *Compatibility) Scope() string {
	if !c.HasTable() {
		return ""
	}
	if c.ofClients() {
		return "Each cell is what was seen with the settings that the testee gives its library. Memory is how much the whole process has grown, " +
			"with the testee's own copies. \"About\" marks a number that depends on buffers."
	}
	return "Each cell is the effect that was seen, with this broker's settings. \"Silently ignored\" means that the same happens " +
		"without the feature, and that the broker does not object. A broker may have a feature in a spelling that Assay does not know."
}
