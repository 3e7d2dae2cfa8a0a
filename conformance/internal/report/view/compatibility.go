package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// A Compatibility sets the features and limits of several targets side by side.
type Compatibility struct {
	Exit    int       `json:"exit"`
	Brokers []*Broker `json:"brokers"`
	// Features and Limits have those first on which the brokers differ.
	Features []*FeatureRow `json:"features"`
	Limits   []*FeatureRow `json:"limits"`
	// Application is set if recordings were played, or the result of a watch was given too.
	Application *Application `json:"application,omitempty"`

	Comparison *Comparison `json:"-"`
}

// A Broker is one column of a [Compatibility].
type Broker struct {
	Label    string `json:"label"` // short, and unique
	Target   string `json:"target"`
	Software string `json:"software,omitempty"`
	Command  string `json:"command,omitempty"`
	Stopped  string `json:"stopped,omitempty"` // why the run ended early
	Remains  string `json:"remains,omitempty"`
	// Lost are the differences from the baseline, if there is one.
	Lost    []string `json:"lost,omitempty"`
	Crashes []Defect `json:"crashes,omitempty"`
	// Risks are where it loses, duplicates or reorders messages, worst first.
	Risks []Risk `json:"risks,omitempty"`
	// Ignores has the titles of the features that it lacks without saying so.
	Ignores []string `json:"ignores,omitempty"`

	Run     *Target  `json:"-"`
	played  *Target  // the run of an application's recordings; it is also run if there is no other
	defects []Defect // of its test, if that was given
	tested  bool     // its test was given
}

// A FeatureRow is one feature or one limit.
type FeatureRow struct {
	ID        string     `json:"id"`
	Title     string     `json:"title"`
	Unit      string     `json:"unit,omitempty"` // of a limit
	Fate      bool       `json:"fate,omitempty"` // it says what becomes of a message
	Standing  Standing   `json:"standing"`
	Spellings []Spelling `json:"spellings"`
	// Verdicts has one for each broker, over all spellings.
	Verdicts []FeatureVerdict `json:"verdicts"`
	// Defects has the headlines of those that concern the feature, by broker. Those that a correct client meets come first.
	Defects [][]string `json:"defects,omitempty"`

	place    int
	laws     []string
	explains string // the ID of a limit
}

// A Standing says how the brokers compare on a feature.
type Standing string

// The standings, in the order of a page.
const (
	StandingDiffers Standing = "differs"
	StandingSpelt   Standing = "spelling" // it works on all, and no one spelling does
	StandingOpen    Standing = "open"     // it is undecided, not tested or defective on some, and the others agree
	StandingNone    Standing = "none"     // it works on no broker
	StandingAll     Standing = "all"      // it works on all, or the limit is the same
)

var standings = []Standing{StandingDiffers, StandingSpelt, StandingOpen, StandingNone, StandingAll}

// A Spelling is one way to ask for a feature, with a cell for each broker.
type Spelling struct {
	Case   string        `json:"case"`
	Label  string        `json:"label,omitempty"`
	Source string        `json:"source,omitempty"`
	Used   bool          `json:"used,omitempty"` // by the application
	Cells  []FeatureCell `json:"cells"`

	uses []string
}

// sorted are results by what they are about.
type sorted struct{ features, watches, laws []*conformance.Result }

// sortOut takes a watch for the description of an application only beside features.
func sortOut(results []*conformance.Result) (about sorted) {
	hasFeatures := slices.ContainsFunc(results, func(r *conformance.Result) bool { return r != nil && r.AboutFeatures() })
	for _, r := range results {
		switch {
		case r == nil:
		case r.AboutFeatures():
			about.features = append(about.features, r)
		case hasFeatures && r.Header.Usage != nil:
			about.watches = append(about.watches, r)
		default:
			about.laws = append(about.laws, r)
		}
	}
	return about
}

// compatibility returns nil without a result about features. Tests that belong to a broker take its label.
func (o Options) compatibility(about sorted, joinTests func(...*conformance.Result) *Matrix) *Compatibility {
	if about.features == nil {
		return nil
	}
	c := &Compatibility{Features: []*FeatureRow{}, Limits: []*FeatureRow{}, Comparison: o.Comparison}
	runs, tests := &Matrix{}, joinTests(about.laws...)
	// One address may have served before and after a change of settings, so no two runs are joined.
	for _, r := range about.features {
		c.addRun(o.JoinLaws(r), playsRecordings(r))
	}
	for _, b := range c.Brokers {
		runs.Targets = append(runs.Targets, b.Run)
	}
	for i, label := range shortLabels(runs.Targets) {
		b := c.Brokers[i]
		b.Label = label
		if test := testOf(b.Run, runs.Targets, tests.Targets); test != nil {
			test.Label, b.defects, b.tested = label, tests.Defects(test), true
		}
	}
	c.addRows()
	for i, b := range c.Brokers {
		b.Lost = c.lost(i)
		if !c.ofClients() {
			b.Risks, b.Ignores = c.risks(i), c.ignores(i)
		}
	}
	if c.Application = c.application(about.watches); c.Application != nil {
		c.Exit = worseExit(c.Exit, c.Application.exit())
	}
	return c
}

// addRun gives a run a column. The plays of an application share that of the features of the same broker.
func (c *Compatibility) addRun(m *Matrix, plays bool) {
	t := m.Targets[0]
	at := slices.IndexFunc(c.Brokers, func(b *Broker) bool {
		return b.Target == t.Header.Target && b.Run.Header.Name == t.Header.Name && (plays && b.played == nil || !plays && b.Run == b.played)
	})
	if at < 0 {
		at, c.Brokers = len(c.Brokers), append(c.Brokers, &Broker{Target: t.Header.Target})
	}
	b := c.Brokers[at]
	if plays {
		b.played = t
	}
	if !plays || b.Run == nil {
		b.Software, b.Command, b.Stopped, b.Run = t.Header.Software, t.Header.Command, t.Stopped, t
	}
	for sentence := range strings.SplitAfterSeq(t.Remains, ". ") {
		if sentence = strings.TrimSpace(sentence); !strings.Contains(b.Remains, sentence) {
			b.Remains = strings.TrimSpace(b.Remains + " " + sentence)
		}
	}
	b.Crashes, c.Exit = append(b.Crashes, m.Defects(t)...), worseExit(c.Exit, t.Exit)
}

// testOf returns the test of the same broker as a run about features; nil if that is not clear.
func testOf(run *Target, runs, tests []*Target) *Target {
	for _, key := range []func(conformance.Header) string{
		func(h conformance.Header) string { return h.Target + "\n" + h.Name },
		func(h conformance.Header) string { return h.Target },
		func(h conformance.Header) string { return h.Name },
		func(h conformance.Header) string { return h.Profile }, // the lab's ports change
	} {
		like := func(all []*Target) []*Target {
			return slices.DeleteFunc(slices.Clone(all), func(t *Target) bool {
				a, b := t.Header, run.Header
				return key(a) == "" || key(a) != key(b) || a.Software != b.Software || a.Suite != b.Suite || a.Watched
			})
		}
		if found := like(tests); len(found) == 1 && len(like(runs)) == 1 {
			return found[0]
		}
	}
	return nil
}

func (c *Compatibility) addRows() {
	rows := map[[2]string]*FeatureRow{}
	var all []*FeatureRow
	for at, b := range c.Brokers {
		cases := slices.DeleteFunc(slices.Clone(b.Run.Cases), func(one Case) bool { return one.Feature == nil || one.Feature.Recording != "" })
		slices.SortStableFunc(cases, func(a, b Case) int { return cmp.Compare(a.Feature.Place, b.Feature.Place) })
		for _, one := range cases {
			if one.Verdict == conformance.NotRun && (b.Stopped == "" || len(b.Run.Header.Selection) > 0) {
				continue // not selected
			}
			f := one.Feature
			row := rows[[2]string{f.ID, f.Unit}]
			if row == nil {
				row = &FeatureRow{ID: f.ID, Title: f.Title, Unit: f.Unit, Fate: f.Fate, place: f.Place, laws: f.Laws, explains: f.Explains}
				rows[[2]string{f.ID, f.Unit}], all = row, append(all, row)
			}
			row.spelling(one, len(c.Brokers)).Cells[at] = cellOf(one, c.ofClients())
		}
	}
	for _, row := range all {
		row.addDefects(c.Brokers)
		row.addVerdicts()
		row.Standing = row.standing()
	}
	slices.SortStableFunc(all, func(a, b *FeatureRow) int {
		if len(c.Brokers) == 1 {
			return cmp.Compare(a.place, b.place)
		}
		return cmp.Or(slices.Index(standings, a.Standing)-slices.Index(standings, b.Standing), cmp.Compare(a.place, b.place))
	})
	for _, row := range all {
		if row.Unit == "" {
			c.Features = append(c.Features, row)
		} else {
			c.Limits = append(c.Limits, row)
		}
	}
}

// spelling returns that of a case, which it adds if it is new.
func (r *FeatureRow) spelling(of Case, brokers int) *Spelling {
	i := slices.IndexFunc(r.Spellings, func(s Spelling) bool { return s.Case == of.ID })
	if i < 0 {
		i = len(r.Spellings)
		cells := slices.Repeat([]FeatureCell{{Status: StatusUntested, Detail: "not selected", ofSettings: true}}, brokers)
		r.Spellings = append(r.Spellings, Spelling{Case: of.ID, Label: of.Feature.Spelling, Source: of.Feature.Source, Cells: cells, uses: of.Feature.Uses})
	}
	return &r.Spellings[i]
}

func (r *FeatureRow) addDefects(brokers []*Broker) {
	byBroker, found := make([][]string, len(brokers)), false
	for i, b := range brokers {
		defects := slices.DeleteFunc(slices.Clone(b.defects), func(d Defect) bool { return r.Unit != "" || !slices.Contains(r.laws, d.Law) })
		slices.SortStableFunc(defects, func(a, b Defect) int {
			return cmp.Or(falseFirst(a.harmless(), b.harmless()), falseFirst(a.Rare, b.Rare))
		})
		byBroker[i] = []string{}
		for _, d := range defects {
			byBroker[i], found = append(byBroker[i], d.Headline), true
		}
	}
	if found {
		r.Defects = byBroker
	}
}

// differs leaves out the cells that say nothing about their broker.
func (s Spelling) differs() bool {
	known := slices.DeleteFunc(slices.Clone(s.Cells), func(c FeatureCell) bool { return c.Status == StatusUndecided || c.ofSettings })
	return slices.ContainsFunc(known, func(c FeatureCell) bool { return !c.like(known[0]) })
}

// Shown returns the spellings without one from a profile that is written as another is.
func (r *FeatureRow) Shown() []Spelling {
	return slices.DeleteFunc(slices.Clone(r.Spellings), func(s Spelling) bool {
		return !slices.ContainsFunc(s.Cells, func(c FeatureCell) bool {
			return c.Spelling == "" || !slices.ContainsFunc(r.Spellings, func(other Spelling) bool {
				return other.Label == c.Spelling && slices.ContainsFunc(other.Cells, FeatureCell.Answered)
			})
		})
	})
}

// lost words the differences of a broker from its baseline.
func (c *Compatibility) lost(at int) (lines []string) {
	delta := c.Brokers[at].Run.Baseline
	if delta == nil {
		return nil
	}
	for _, row := range slices.Concat(c.Features, c.Limits) {
		for _, s := range row.Spellings {
			now := row.Name(s, at) + ": " + s.Cells[at].Text(row.Unit)
			switch i := slices.IndexFunc(delta.Listed, func(e conformance.Excuse) bool { return e.Case == s.Case }); {
			case i >= 0:
				lines = append(lines, now+"; the baseline has: "+delta.Listed[i].Reason)
			case slices.Contains(delta.New, s.Case):
				lines = append(lines, now)
			case slices.Contains(delta.OutOfTime, s.Case):
				lines = append(lines, "Not compared: "+now)
			}
		}
	}
	for _, id := range delta.Fixed {
		lines = append(lines, "The baseline lists "+id+", which this run does not have")
	}
	return lines
}

// Name returns the title with a spelling as a broker has got it.
func (r *FeatureRow) Name(s Spelling, at int) string {
	if label := cmp.Or(s.Cells[at].Spelling, s.Label); label != "" {
		return r.Title + " (" + label + ")"
	}
	return r.Title
}
