// Package view says what a report tells of a result, whatever the format: it joins runs into a [Matrix] of clean texts,
// groups findings into defects, and words the outcome.
package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/spec"
)

// A Matrix is any number of runs, joined: one target per thing that was judged, one row per law that a
// case cites. All its texts are clean: one line, visible, bounded.
type Matrix struct {
	Targets []*Target
	Rows    []*Row
	// Uncited counts the active laws of the protocols concerned that no case of these runs cites.
	Uncited int
	// Compatibility is set if some results are about features.
	Compatibility *Compatibility

	laws    *spec.Catalogue
	dir     string // Options.Dir
	uncited []spec.Law
}

// A Target is everything that the runs say about one target.
type Target struct {
	Header   conformance.Header // of the first run, with what later runs add
	Label    string             // short, unique inside the matrix
	Runs     []Run
	Cases    []Case // every case of the catalogue, ordered by id
	Counts   conformance.Counts
	Exit     int
	Stopped  string   // why a run ended early, if one did
	Unspoken []string // versions that were asked for and not judged
	Remains  string   // what the runs may have left on the target
	Missing  []string // parts (--shard) of the run that no result holds, as 2/3
	Baseline *conformance.BaselineDelta
	// Output has the last lines of the process whose failure ended a run.
	Output []string
	// Unfinished counts the selected cases that are notrun because a run ended early.
	Unfinished int
	// Unread counts the connections of a watch that were not judged, whole or in part, among all its Connections.
	Unread, Connections int
	Silent              string // why no message or event of the target was seen
	Wear                string // after how many connections it stops answering
	Caveat              string // what the runs could not test, whatever their verdicts

	results []*conformance.Result // of the Runs
	index   map[string]int        // of the Cases of earlier runs, by their raw ids, while runs are added
}

// A Run is one result file that a target's cases came from.
type Run struct {
	Started   time.Time
	Millis    float64
	Seed      uint64
	Nonce     string
	Selection []string
	Command   string // makes the run again; empty when nobody knows
	Dir       string // folder of its result file; empty when nobody knows
	Exit      int
	Search    *conformance.Search // nil unless it was a campaign
	baseline  bool
}

// A Case is one case of one target over all its runs.
type Case struct {
	conformance.CaseResult
	Group string // middle of the id: server/ack
	// Varies holds the different verdicts of runs that disagree, worst first; nil when they agree.
	Varies []conformance.Verdict
	// Excuse is what the baseline says of the deviation, nil when it does not know it.
	Excuse *conformance.Excuse
	raw    string // id before it was cleaned and cut
	replay string // path of its replay file, from the folder in which the report is made; empty when there is none
	custom bool   // see customSuite
}

// Options are the fields of report.Options that change what is said of a result.
type Options struct {
	Laws       *spec.Catalogue
	Dir        string
	Part       bool
	Comparison *Comparison
}

// Join joins results into a matrix. The rules are at report.Join.
func (o Options) Join(results ...*conformance.Result) *Matrix {
	about := sortOut(results)
	m := o.JoinLaws(slices.Concat(about.features, about.laws)...)
	m.Compatibility = o.compatibility(about, o.JoinLaws)
	return m
}

// Page leaves the runs about features to the compatibility page, so that they are no targets of the laws.
func (o Options) Page(results ...*conformance.Result) *Matrix {
	about := sortOut(results)
	m := o.JoinLaws(about.laws...)
	m.Compatibility = o.compatibility(about, func(...*conformance.Result) *Matrix { return m })
	return m
}

// JoinLaws is [Options.Join] without the table of features.
func (o Options) JoinLaws(results ...*conformance.Result) *Matrix {
	m := &Matrix{laws: o.Laws, dir: o.Dir}
	if m.laws == nil {
		m.laws = &spec.Catalogue{}
	}
	for _, r := range results {
		if r == nil {
			continue
		}
		m.addLaws(r.Header.Laws)
		h := tidyHeader(r.Header)
		t := m.find(h)
		if t == nil {
			t = &Target{Header: h, index: map[string]int{}}
			m.Targets = append(m.Targets, t)
		}
		t.add(h, r)
	}
	for _, t := range m.Targets {
		t.settle()
		if !o.Part {
			t.lacks(missingParts(t.Runs))
		}
	}
	m.label()
	m.rows()
	return m
}

func (m *Matrix) find(h conformance.Header) *Target {
	for _, t := range m.Targets {
		o := t.Header
		same := o.Suite == h.Suite && o.Target == h.Target && o.Kind == h.Kind && o.Profile == h.Profile &&
			o.Name == h.Name && o.Calibration.Laws == h.Calibration.Laws
		// A run that could not reach its target knows no software.
		if same && (o.Software == h.Software || o.Software == "" || h.Software == "") {
			return t
		}
	}
	return nil
}

func (t *Target) add(h conformance.Header, r *conformance.Result) {
	if t.Header.Software == "" {
		t.Header.Software = h.Software
	}
	for _, v := range h.Versions {
		if !slices.Contains(t.Header.Versions, v) {
			t.Header.Versions = append(t.Header.Versions, v)
		}
	}
	// A joined calibration is only as good as the worst of its runs.
	if len(t.Runs) > 0 && calibrationRank(h) < calibrationRank(t.Header) {
		t.Header.Calibration = h.Calibration
	}
	run := Run{
		Started: h.Started, Millis: finite(r.Footer.Millis), Seed: h.Seed, Nonce: h.Nonce, Selection: h.Selection, Dir: r.Dir,
		Command: runCommand(h, r.Cases), Exit: r.Footer.Exit, baseline: r.Footer.Baseline != nil, Search: tidySearch(r.Footer.Search),
	}
	t.Runs, t.results = append(t.Runs, run), append(t.results, r)
	excuse := excuses(r.Footer.Baseline, r.Cases)
	if t.Stopped == "" {
		t.Stopped, t.Output = oneline.Clean(r.Footer.Stopped, maxText), tidyOutput(r.Footer.Output)
	}
	t.Unfinished += max(0, r.Footer.Unfinished)
	t.Unread, t.Connections = t.Unread+max(0, r.Footer.Unread), t.Connections+max(0, r.Footer.Connections)
	t.Silent = cmp.Or(t.Silent, oneline.Clean(r.Footer.Silent, maxText))
	t.Wear = cmp.Or(t.Wear, oneline.Clean(r.Footer.Wear, maxText))
	t.Caveat = cmp.Or(t.Caveat, oneline.Clean(r.Footer.Caveat, maxText))
	t.Remains = cmp.Or(t.Remains, oneline.Clean(r.Footer.Remains, maxText))
	t.Unspoken = slices.Compact(slices.Sorted(slices.Values(append(t.Unspoken, cleanAll(r.Footer.Unspoken, 40)...))))
	t.addBaseline(r.Footer.Baseline)
	// Cases join over runs only: inside one run each line counts, or the run's sum would not come out.
	earlier := len(t.Cases)
	for _, result := range r.Cases {
		c := Case{CaseResult: tidyCase(result), raw: result.ID, Excuse: excuse(result)}
		c.replay, c.custom = replayFile(run, h.Target, c.Replay), customSuite(h)
		c.Group = caseGroup(c.ID)
		if i, ok := t.index[c.raw]; ok {
			t.Cases[i] = t.Cases[i].join(c)
			continue
		}
		t.Cases = append(t.Cases, c)
	}
	for i := earlier; i < len(t.Cases); i++ {
		t.index[t.Cases[i].raw] = i
	}
}

func calibrationRank(h conformance.Header) int {
	return slices.Index([]string{"red", "notrun", "green", "self"}, h.Calibration.Reference)
}

func (t *Target) addBaseline(d *conformance.BaselineDelta) {
	if d == nil {
		return
	}
	if t.Baseline == nil {
		t.Baseline = &conformance.BaselineDelta{}
	}
	merge := func(into *[]string, from []string) {
		for _, id := range from {
			*into = append(*into, oneline.Clean(id, 300))
		}
	}
	merge(&t.Baseline.New, d.New)
	merge(&t.Baseline.Changed, d.Changed)
	merge(&t.Baseline.Fixed, d.Fixed)
	merge(&t.Baseline.Expired, d.Expired)
	merge(&t.Baseline.OutOfTime, d.OutOfTime)
	t.Baseline.Known += d.Known
	t.Baseline.Unjudged += d.Unjudged
	for _, e := range d.Listed {
		t.Baseline.Listed = append(t.Baseline.Listed, tidyExcuse(e))
	}
	for _, e := range d.Excused {
		t.Baseline.Excused = append(t.Baseline.Excused, tidyExcuse(e))
	}
}

// join returns what two runs of one case say together.
func (c Case) join(d Case) Case {
	switch {
	case d.Verdict == conformance.NotRun:
		return c
	case c.Verdict == conformance.NotRun:
		return d
	}
	seen := append(slices.Clone(c.Varies), c.Verdict, d.Verdict)
	out := c
	if c.Verdict.Worse(d.Verdict) != c.Verdict {
		out = d
	}
	slices.SortFunc(seen, func(a, b conformance.Verdict) int {
		return cmp.Compare(slices.Index(conformance.Verdicts(), a), slices.Index(conformance.Verdicts(), b))
	})
	out.Varies = slices.Compact(seen)
	if len(out.Varies) == 1 {
		out.Varies = nil
	}
	// What one run's baseline does not excuse is not excused.
	if c.Verdict.Deviation() && c.Excuse == nil || d.Verdict.Deviation() && d.Excuse == nil {
		out.Excuse = nil
	}
	return out
}

// settle computes what follows from a target's cases.
func (t *Target) settle() {
	slices.SortStableFunc(t.Cases, func(a, b Case) int {
		return cmp.Or(cmp.Compare(a.Group, b.Group), cmp.Compare(a.ID, b.ID))
	})
	t.index = nil
	slices.Sort(t.Header.Versions)
	if b := t.Baseline; b != nil {
		for _, ids := range []*[]string{&b.New, &b.Changed, &b.Fixed, &b.Expired, &b.OutOfTime} {
			slices.Sort(*ids)
			*ids = slices.Compact(*ids)
		}
	}
	t.Counts = conformance.Counts{}
	for _, c := range t.Cases {
		t.Counts[c.Verdict]++
	}
	if len(t.Runs) == 1 {
		t.Exit = t.Runs[0].Exit
		return
	}
	if t.Baseline == nil {
		t.Exit = t.Counts.Exit()
		if t.Exit == conformance.ExitHeld && (t.Stopped != "" || len(t.Unspoken) > 0) {
			t.Exit = conformance.ExitInconclusive
		}
		return
	}
	// With a baseline the counts cannot tell what was excused; the runs can.
	order := []int{conformance.ExitHeld, conformance.ExitBaseline, conformance.ExitInconclusive, conformance.ExitBroken}
	for _, r := range t.Runs {
		exit := r.Exit
		if !r.baseline && exit == conformance.ExitHeld && t.Stopped != "" {
			exit = conformance.ExitInconclusive
		}
		if slices.Index(order, exit) > slices.Index(order, t.Exit) {
			t.Exit = exit
		}
	}
}

// label gives each target a name that no other target of the matrix has.
func (m *Matrix) label() {
	uses := map[string]int{}
	for _, t := range m.Targets {
		uses[t.Header.Name]++
	}
	taken := map[string]bool{}
	for _, t := range m.Targets {
		t.Label = plain.ShortName(t.Header.Name)
		if uses[t.Header.Name] > 1 {
			switch {
			case t.Header.Software != "" && !strings.Contains(t.Label, t.Header.Software):
				t.Label += " (" + plain.Short(t.Header.Software, 60) + ")"
			default:
				t.Label += " (" + plain.ShortName(t.Header.Target) + ")"
			}
		}
		for base, n := t.Label, 2; taken[t.Label]; n++ {
			t.Label = fmt.Sprintf("%s #%d", base, n)
		}
		taken[t.Label] = true
	}
}

// Title names the product. A target that nobody has named is known by its address or its command line, which says less.
func (t *Target) Title() string {
	if h := t.Header; h.Name == h.Target && h.Software != "" {
		return plain.Short(h.Software, 60)
	}
	return t.Label
}

// caseGroup returns the part of a case id between protocol and name.
func caseGroup(id string) string {
	parts := strings.Split(id, "/")
	if len(parts) < 3 {
		return "general"
	}
	return strings.Join(parts[1:len(parts)-1], "/")
}
