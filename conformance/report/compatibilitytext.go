package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
)

// wideColumns is the most brokers whose cells have whole phrases.
const wideColumns = 3

func (c *Compatibility) narrow() bool { return len(c.Brokers) > wideColumns }

// ofClients reports whether the columns are client libraries. They have limits and no features.
func (c *Compatibility) ofClients() bool { return isClientSuite(c.Brokers[0].run.Header.Suite) }

func isClientSuite(name string) bool { return strings.HasSuffix(name, "-client") }

// noun is what a column is.
func (c *Compatibility) noun() string {
	if c.ofClients() {
		return "client"
	}
	return "broker"
}

func (c *Compatibility) title() string {
	subject := "Features and limits"
	if !c.hasTable() {
		subject = "Recordings"
	}
	if c.ofClients() {
		subject = "Limits"
	}
	if c.narrow() {
		return fmt.Sprintf("%s of %d %ss", subject, len(c.Brokers), c.noun())
	}
	var labels []string
	for _, b := range c.Brokers {
		labels = append(labels, b.Label)
	}
	if !c.hasTable() {
		return subject + " played on " + english.OxfordWordSeries(labels, "and")
	}
	return subject + " of " + english.OxfordWordSeries(labels, "and")
}

// hasTable is false if only an application's recordings were played.
func (c *Compatibility) hasTable() bool {
	return slices.ContainsFunc(c.Brokers, func(b *Broker) bool { return b.run != b.played })
}

// pageTitle answers the question with which the recordings of an application were played, if any were.
func (c *Compatibility) pageTitle() string {
	if a := c.Application; a != nil && !a.Estimate {
		return a.answer()
	}
	return c.title()
}

// firstLine stands below the title of a page.
func (c *Compatibility) firstLine() string {
	if a := c.Application; a != nil && !a.Estimate {
		return a.summary()
	}
	return c.opening()
}

// opening counts the rows.
func (c *Compatibility) opening() string {
	if !c.hasTable() {
		return ""
	}
	with := func(rows []*FeatureRow, holds func(*FeatureRow) bool) int {
		return len(rows) - len(slices.DeleteFunc(slices.Clone(rows), holds))
	}
	having := func(standing Standing) func(*FeatureRow) bool {
		return func(r *FeatureRow) bool { return r.Standing == standing }
	}
	text := fmt.Sprintf("They differ in %d of %s and in %d of %s.", with(c.Features, having(StandingDiffers)), count(len(c.Features), "feature"),
		with(c.Limits, having(StandingDiffers)), count(len(c.Limits), "limit"))
	if n := with(c.Features, having(StandingSpelt)); n > 0 {
		text += fmt.Sprintf(" %s another spelling.", english.Plural(n, "more feature needs", "more features need"))
	}
	if len(c.Brokers) == 1 {
		text = fmt.Sprintf("It has %d of %s, in at least one spelling.", with(c.Features, func(r *FeatureRow) bool { return r.has(StatusWorks) }),
			count(len(c.Features), "feature"))
	}
	if len(c.Features) == 0 && len(c.Brokers) == 1 {
		text = "No feature was tried."
	}
	if c.ofClients() {
		text = fmt.Sprintf("They differ in %d of %s.", with(c.Limits, having(StandingDiffers)), count(len(c.Limits), "limit"))
	}
	if c.ofClients() && len(c.Brokers) == 1 {
		bounded := func(r *FeatureRow) bool { l := r.Spellings[0].Cells[0].Limit; return l != nil && l.Fails > 0 }
		text = fmt.Sprintf("It has a bound in %d of %s that were measured.", with(c.Limits, bounded),
			count(with(c.Limits, func(r *FeatureRow) bool { return r.has(StatusMeasured) }), "row"))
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

// A featureTable is some rows under a heading.
type featureTable struct {
	ID, Heading string
	Rows        []*FeatureRow
}

// tables returns the rows in the order of a page: what differs first.
func (c *Compatibility) tables() []featureTable {
	all := []featureTable{{"features", "Features", c.Features}, {"limits", "Limits", c.Limits}}
	if len(c.Brokers) > 1 {
		of := func(standing Standing) []*FeatureRow {
			return slices.DeleteFunc(slices.Clone(c.Features), func(r *FeatureRow) bool { return r.Standing != standing })
		}
		all = []featureTable{
			{"features", "Features that differ", of(StandingDiffers)},
			{"spelling", "On all, in different spellings", of(StandingSpelt)},
			all[1],
			{"open", "Alike, with a defect or an open question", of(StandingOpen)},
			{"none", "On none, in any known spelling", of(StandingNone)},
			{"all", "On all of them", of(StandingAll)},
		}
	}
	return slices.DeleteFunc(all, func(t featureTable) bool { return len(t.Rows) == 0 })
}

// label returns how a spelling is named in the head of its row. A pattern of the profile differs from cell to cell.
func (s Spelling) label() string {
	if strings.HasPrefix(s.Label, "{") {
		return "as in the profile"
	}
	return s.Label
}

// defectsText names the first defects of a cell.
func defectsText(headlines []string, most int) string {
	text := strings.Join(headlines[:min(most, len(headlines))], "; ")
	if n := len(headlines) - most; n > 0 {
		text += fmt.Sprintf("; and %d more", n)
	}
	return text
}

// exitText explains the exit status.
func (c *Compatibility) exitText() string {
	some := func(holds func(*Broker) bool) bool { return slices.ContainsFunc(c.Brokers, holds) }
	compared := some(func(b *Broker) bool { return b.run.Baseline != nil })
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
		reason = "a " + c.noun() + " has crashed"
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

// problems returns why a broker's column is incomplete.
func (b *Broker) problems() (lines []string) {
	if b.Stopped != "" {
		lines = append(lines, "The run on "+b.Label+" ended early: "+b.Stopped)
	}
	if b.run.Silent != "" {
		lines = append(lines, "On "+b.Label+", "+b.run.Silent)
	}
	return lines
}

// scope says how to read the cells.
func (c *Compatibility) scope() string {
	if !c.hasTable() {
		return ""
	}
	if c.ofClients() {
		return "Each cell is what was seen with the settings that the testee gives its library. Memory is how much the whole process has grown, " +
			"with the testee's own copies. \"About\" marks a number that depends on buffers."
	}
	return "Each cell is the effect that was seen, with this broker's settings. \"Silently ignored\" means that the same happens " +
		"without the feature, and that the broker does not object. A broker may have a feature in a spelling that Assay does not know."
}
