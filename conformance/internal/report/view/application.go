package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/result"
)

// An Application is what an application would meet on each broker.
type Application struct {
	Fits []Fit `json:"brokers"` // in the order of the columns
	// Estimate says that no recording was played: the names of the application's headers were looked up in the table of features.
	Estimate bool `json:"estimate,omitempty"`
	// Unknown is, in an estimate, what the clients have used and no feature is about, such as "SEND x-tenant".
	Unknown []string `json:"unknown"`
	// Caveat says what the watch has missed.
	Caveat string `json:"caveat,omitempty"`
	// LeftOut is what the recordings lack and the application could notice.
	LeftOut []string `json:"left_out,omitempty"`
}

// A Fit is an application on one broker.
type Fit struct {
	Broker string `json:"broker"`
	// Works counts the recordings that hold, or in an estimate the features that it uses and the limits that it keeps.
	Works  int        `json:"works"`
	Breaks []Reliance `json:"breaks"`
	Open   []Reliance `json:"open"` // not tested, undecided, or a break only if the application relies on it
	// Origin says that all the recordings were made on a broker of this name and version.
	Origin bool `json:"origin,omitempty"`
	// NotAdded are the headers that only the original broker adds. They break nothing, unless the application reads them.
	NotAdded []string `json:"not_added,omitempty"`
	// OtherDestination shows a MESSAGE whose destination is spelled otherwise. The same holds for it.
	OtherDestination string `json:"other_destination,omitempty"`

	Estimated            bool `json:"-"`
	undecided            bool
	partial              bool // a recording or its play lacks something that the application could notice
	recordings, messages int
	recordedHere         int
}

// A Reliance is something that an application needs.
type Reliance struct {
	Case    string `json:"case"`
	What    string `json:"what"`
	Outcome string `json:"outcome"`
	// Instead has the edit with which the recording has held on this broker, or in an estimate the spellings that work there.
	Instead []string `json:"instead,omitempty"`
	// Difference is set if a play of the recording in File has shown it. Table then has what the table of features says about that.
	Difference *result.Difference `json:"difference,omitempty"`
	File       string             `json:"file,omitempty"`
	Table      []string           `json:"table,omitempty"`

	Advice string `json:"-"`
}

func (r Reliance) String() string {
	if r.Difference != nil {
		return r.What
	}
	return r.What + ": " + r.Outcome
}

// Evidence returns the steps that show a difference, and what happened at the last.
func (r Reliance) Evidence() []string {
	if r.Difference == nil {
		return nil
	}
	steps := slices.Clone(r.Difference.Steps)
	if n := len(steps); n > 0 {
		steps[n-1] += "   <-- " + cmp.Or(marks[r.Difference.Kind], "does not hold")
	}
	return append(steps, "seen: "+r.Difference.Seen)
}

// marks say what has happened at the step that does not hold.
var marks = map[result.DifferenceKind]string{
	result.DifferenceRefused: "refused", result.DifferenceAccepted: "did not come", result.DifferenceMissing: "did not come",
	result.DifferenceUnanswered: "did not come", result.DifferenceExtra: "one came", result.DifferenceChanged: "came changed",
	result.DifferenceOrder: "came out of order", result.DifferenceEarly: "came too soon",
	result.DifferenceIgnored: "lacks its effect", result.DifferenceSharing: "played twice",
}

// ConfirmedEdit returns the edit that a play has confirmed; empty if there is none.
func (r Reliance) ConfirmedEdit() string {
	if r.Difference == nil || r.Instead == nil {
		return ""
	}
	return r.Instead[0]
}

// InsteadLead and InsteadHolds stand before and after a [Reliance.ConfirmedEdit].
const InsteadLead, InsteadHolds = "Write instead:", "The recording holds there with that edit."

// Remarks returns the sentences below the evidence.
func (r Reliance) Remarks() (lines []string) {
	if d := r.Difference; d != nil {
		if lines = append(lines, fmt.Sprintf("At %s:%d.", r.File, d.Line)); d.Needs != nil {
			lines[0] += fmt.Sprintf(" It depends on %s.", english.OxfordWordSeries(d.Needs, "and"))
		}
	}
	lines = append(lines, r.TableLines()...)
	return slices.DeleteFunc(append(lines, r.Advice), func(line string) bool { return line == "" })
}

// TableLines returns what the table of features says about the reliance, as sentences.
func (r Reliance) TableLines() (lines []string) {
	for _, line := range r.Table {
		lines = append(lines, "In the table: "+line+".")
	}
	return lines
}

func (a *Application) exit() int {
	switch {
	case slices.ContainsFunc(a.Fits, func(f Fit) bool { return len(f.Breaks) > 0 }):
		return conformance.ExitBroken
	case slices.ContainsFunc(a.Fits, func(f Fit) bool { return f.undecided || f.Works == 0 }):
		return conformance.ExitInconclusive
	}
	return conformance.ExitHeld
}

func playsRecordings(r *conformance.Result) bool {
	return slices.ContainsFunc(r.Cases, func(c conformance.CaseResult) bool { return c.Feature != nil && c.Feature.Recording != "" })
}

// application returns nil if no recording was played and no watch is given.
func (c *Compatibility) application(watches []*conformance.Result) *Application {
	usage, caveat := joinUsage(watches)
	if !slices.ContainsFunc(c.Brokers, func(b *Broker) bool { return b.played != nil }) {
		if watches == nil {
			return nil
		}
		a := c.estimate(usage)
		a.Caveat = caveat
		return a
	}
	a := &Application{Unknown: []string{}}
	var leftOut []string
	for at, b := range c.Brokers {
		a.Fits = append(a.Fits, c.playedOn(at))
		for _, played := range b.plays() {
			usage.Uses, leftOut = append(usage.Uses, played.Uses...), append(leftOut, played.LeftOut...)
			a.LeftOut = append(a.LeftOut, played.Noticeable...)
		}
	}
	origin := slices.IndexFunc(a.Fits, func(f Fit) bool { return f.Origin })
	for at, suspected := range c.estimate(usage).Fits {
		a.Fits[at].addSuspicions(suspected, c, origin)
	}
	a.Caveat = "This covers the traffic that was recorded."
	a.LeftOut = distinct(a.LeftOut)
	if leftOut = slices.DeleteFunc(distinct(leftOut), func(text string) bool { return slices.Contains(a.LeftOut, text) }); len(leftOut) > 0 {
		a.Caveat += " The recording has " + map[bool]string{true: "also "}[a.LeftOut != nil] + "left out " + strings.Join(leftOut, "; ") + "."
	}
	return a
}

func distinct(texts []string) []string { return slices.Compact(slices.Sorted(slices.Values(texts))) }

func (b *Broker) plays() (all []*result.Played) {
	for _, one := range cmp.Or(b.played, &Target{}).Cases {
		if one.Support != nil && one.Support.Played != nil {
			all = append(all, one.Support.Played)
		}
	}
	return all
}

func (c *Compatibility) playedOn(at int) Fit {
	b := c.Brokers[at]
	f := Fit{Broker: b.Label, Breaks: []Reliance{}, Open: []Reliance{}}
	unplayed := func(id, file, why string) {
		if !slices.ContainsFunc(f.Open, func(r Reliance) bool { return r.Outcome == why }) {
			f.Open = append(f.Open, Reliance{Case: id, What: "Not played, of " + file, Outcome: why, File: file})
		}
		f.undecided = true
	}
	cases := slices.DeleteFunc(slices.Clone(cmp.Or(b.played, &Target{}).Cases), func(one Case) bool { return one.Feature == nil })
	slices.SortStableFunc(cases, func(a, b Case) int { return cmp.Compare(a.Feature.Place, b.Feature.Place) })
	for _, one := range cases {
		file := one.Feature.Recording
		if f.recordings++; one.Verdict == conformance.Fail && len(one.Findings) > 0 {
			f.Breaks = append(f.Breaks, Reliance{Case: one.ID, What: file, Outcome: one.Findings[0].Headline, File: file})
			continue
		}
		if one.Support == nil || one.Support.Played == nil {
			unplayed(one.ID, file, cmp.Or(b.played.Stopped, one.Reason))
			continue
		}
		played := one.Support.Played
		f.messages, f.NotAdded = f.messages+played.Messages, distinct(append(f.NotAdded, played.NotAdded...))
		f.OtherDestination = cmp.Or(f.OtherDestination, played.OtherDestination)
		if f.partial = f.partial || played.Noticeable != nil || played.OtherTransport; played.Origin {
			f.recordedHere++
		}
		if played.OtherTransport && !slices.ContainsFunc(f.Open, func(r Reliance) bool { return r.What == otherTransport.What }) {
			f.Open = append(f.Open, Reliance{Case: one.ID, What: otherTransport.What, Outcome: otherTransport.Outcome, File: file})
		}
		for _, name := range played.UnknownOptions {
			f.addUnknownOption(Reliance{Case: one.ID, What: "The effect of the header " + name + " in SUBSCRIBE was not established", File: file})
		}
		for _, why := range played.Unplayed {
			unplayed(one.ID, file, why)
		}
		for _, d := range played.Differences {
			f.addDifference(Reliance{Case: one.ID, What: d.Headline, Outcome: d.Seen, Difference: &d, File: file, Table: c.explaining(d, at)})
		}
		if len(played.Differences)+len(played.Unplayed) == 0 {
			f.Works++
		}
	}
	f.Origin = f.recordedHere > 0 && f.recordedHere == f.recordings
	return f
}

var otherTransport = Reliance{
	What:    "The application uses WebSocket, and this play did not",
	Outcome: "limits and other rules of that transport were not tested; give the broker's ws:// address",
}

func (f *Fit) addUnknownOption(r Reliance) {
	r.Outcome = "no feature is about it, and the recording may not need it; look it up in the broker's manual"
	if f.partial = true; !slices.ContainsFunc(f.Open, func(known Reliance) bool { return known.What == r.What }) {
		f.Open = append(f.Open, r)
	}
}

func (f *Fit) addDifference(r Reliance) {
	switch d := r.Difference; {
	case d.Doubt != "":
		r.Advice = d.Doubt
		f.Open, f.undecided = append(f.Open, r), true
		return
	case d.Instead != "":
		r.Instead = []string{d.Instead}
	default:
		r.Advice = cmp.Or(d.Advice, "Assay knows no edit with which the recording holds there and keeps its meaning.")
	}
	f.Breaks = append(f.Breaks, r)
}

// explaining returns the cells of a broker that are about the steps of a difference, and say that something does not work.
func (c *Compatibility) explaining(d result.Difference, at int) (lines []string) {
	for _, row := range c.Features {
		for _, s := range row.used(d.Uses) {
			if cell := s.Cells[at]; cell.Answered() && (cell.Status != StatusWorks || cell.Partial) {
				lines = append(lines, row.Name(s, at)+": "+cell.Text(""))
			}
		}
	}
	return lines
}

// addSuspicions adds as open questions what the table suspects and no play has shown. What does not work on the original broker either is
// nothing that the application can rely on.
func (f *Fit) addSuspicions(suspected Fit, c *Compatibility, origin int) {
	for _, r := range slices.Concat(suspected.Breaks, suspected.Open) {
		cells := c.cellsOf(r.Case)
		at := slices.IndexFunc(c.Brokers, func(b *Broker) bool { return b.Label == f.Broker })
		shown := slices.ContainsFunc(slices.Concat(f.Breaks, f.Open), func(known Reliance) bool { return slices.Contains(known.Table, r.String()) })
		if f.Origin || shown || cells == nil || !cells[at].Answered() || origin >= 0 && cells[origin].like(cells[at]) {
			continue
		}
		r.Instead, r.Advice = nil, "The application uses this, and the recording shows no difference from it."
		f.Open = append(f.Open, r)
	}
}

func (c *Compatibility) cellsOf(id string) []FeatureCell {
	for _, row := range slices.Concat(c.Features, c.Limits) {
		if i := slices.IndexFunc(row.Spellings, func(s Spelling) bool { return s.Case == id }); i >= 0 {
			return row.Spellings[i].Cells
		}
	}
	return nil
}

// Headline sums a fit up.
func (f Fit) Headline() string {
	var text string
	switch {
	case f.Estimated && len(f.Breaks) > 0:
		return fmt.Sprintf("On %s, %s may break", f.Broker, plain.Count(len(f.Breaks), "thing"))
	case len(f.Breaks) > 0:
		return fmt.Sprintf("On %s, %s", f.Broker, english.Plural(len(f.Breaks), "thing breaks", "things break"))
	case f.Estimated && f.Works == 0:
		return fmt.Sprintf("On %s, nothing that it uses was tested", f.Broker)
	case f.Estimated:
		text = "the estimate finds no difference"
	case f.undecided || f.Works == 0:
		text = fmt.Sprintf("the answer is incomplete: %d of %s held", f.Works, plain.Count(f.recordings, "recording"))
	case f.partial:
		text = fmt.Sprintf("the answer is partial: what was played holds, in %s with %s", plain.Count(f.recordings, "recording"), plain.Count(f.messages, "message"))
	default:
		text = fmt.Sprintf("nothing breaks in %s with %s", plain.Count(f.recordings, "recording"), plain.Count(f.messages, "message"))
	}
	if len(f.Open) > 0 && !f.undecided {
		text += "; " + english.Plural(len(f.Open), "question is open", "questions are open")
	}
	switch {
	case f.Origin:
		return fmt.Sprintf("On %s, where it was recorded, %s", f.Broker, text)
	case f.recordedHere > 0:
		return fmt.Sprintf("On %s, where %d of the recordings %s made, %s", f.Broker, f.recordedHere, english.PluralWord(f.recordedHere, "was", "were"), text)
	}
	return fmt.Sprintf("On %s, %s", f.Broker, text)
}

// Colour returns the verdict in whose colour the fit is shown.
func (f Fit) Colour() conformance.Verdict {
	switch {
	case len(f.Breaks) > 0:
		return conformance.Fail
	case f.Works == 0 || len(f.Open) > 0 || f.Estimated || f.partial:
		return conformance.Lax
	}
	return conformance.Pass
}

// Heading returns the heading of the section about the application.
func (a *Application) Heading() string {
	if a.Estimate {
		return "Your application: an estimate"
	}
	return "Your application"
}

// Answer says in one line whether the application runs on the brokers.
func (a *Application) Answer() string {
	on := func(holds func(Fit) bool) string {
		var brokers []string
		for _, f := range a.Fits {
			if holds(f) {
				brokers = append(brokers, f.Broker)
			}
		}
		return english.OxfordWordSeries(brokers, "and")
	}
	breaks, undecided := on(func(f Fit) bool { return len(f.Breaks) > 0 }), on(func(f Fit) bool { return f.undecided || f.Works == 0 })
	switch all := on(func(Fit) bool { return true }); {
	case a.Estimate:
		return a.Heading()
	case breaks != "":
		return "Your application breaks on " + breaks
	case undecided != "":
		return "Your application: the answer is incomplete for " + undecided
	case slices.ContainsFunc(a.Fits, func(f Fit) bool { return f.partial }):
		return "Your application: a part of it was not tested, and the rest holds on " + all
	case slices.ContainsFunc(a.Fits, func(f Fit) bool { return f.NotAdded != nil }):
		return "Your application: nothing breaks on " + all + ", unless it reads a header that only the original broker adds"
	default:
		return "Your application: nothing breaks on " + all
	}
}

// summary is the first line of a page, which has the answer for its title.
func (a *Application) summary() string {
	var sentences []string
	for _, f := range a.Fits {
		sentences = append(sentences, f.Headline()+".")
	}
	return strings.Join(sentences, " ")
}

// LeftOutLead introduces the list in Application.LeftOut.
const LeftOutLead = "Not tested, since the recording left it out:"

// UnreadText names the differences that break nothing unless the application reads a header; it is empty if there are none.
func (f Fit) UnreadText() string {
	var sentences []string
	if n := len(f.NotAdded); n > 0 {
		sentences = append(sentences, fmt.Sprintf("Only the original broker adds the %s %s. That matters only if the application reads %s.",
			english.PluralWord(n, "header", ""), english.OxfordWordSeries(f.NotAdded, "and"), english.PluralWord(n, "it", "them")))
	}
	if f.OtherDestination != "" {
		sentences = append(sentences, fmt.Sprintf("A destination comes in another spelling, as in %s. No connection has two to tell apart, so that "+
			"matters only if the application checks the header.", f.OtherDestination))
	}
	return strings.Join(sentences, " ")
}

// UnknownText names what the application uses and no feature is about; empty if there is nothing.
func (a *Application) UnknownText() string {
	if len(a.Unknown) == 0 {
		return ""
	}
	return "No feature is about these, which may be the application's own: " + strings.Join(a.Unknown, ", ") + "."
}
