package view

import "github.com/assay/assay/conformance"

// A Summary is what the json form writes: the outcome for machines, without transcripts. The whole of a
// run is in its result file.
type Summary struct {
	Type    string          `json:"type"`   // "summary"
	Schema  int             `json:"schema"` // 1
	Exit    int             `json:"exit"`   // the worst of all targets
	Targets []TargetSummary `json:"targets"`
	// Portable are the laws that hold on every target, Differ those on which targets were decided
	// differently.
	Portable []string `json:"portable"`
	Differ   []string `json:"differ"`
	Laws     int      `json:"laws"`    // laws that a case cites
	Uncited  int      `json:"uncited"` // active laws that no case cites
	// Compatibility has the runs about features, which are not among Targets.
	Compatibility *Compatibility `json:"compatibility,omitempty"`
}

// A TargetSummary is the outcome for one target.
type TargetSummary struct {
	Name        string                           `json:"name"`
	Label       string                           `json:"label"`
	Target      string                           `json:"target"`
	Suite       string                           `json:"protocol"`
	Kind        string                           `json:"kind"`
	Profile     string                           `json:"profile,omitempty"`
	Software    string                           `json:"software,omitempty"`
	Versions    []string                         `json:"versions"`
	Behaviour   []conformance.Note               `json:"behaviour,omitempty"`
	Remains     string                           `json:"remains,omitempty"`
	Seeds       []uint64                         `json:"seeds"`
	Calibration conformance.Calibration          `json:"calibration"`
	Counts      map[conformance.Verdict]int      `json:"counts"` // every verdict, zeros included
	Total       int                              `json:"total"`
	Groups      map[string]conformance.Counts    `json:"groups"` // by group of the case ids
	Laws        map[string]conformance.Verdict   `json:"laws"`
	Exit        int                              `json:"exit"`
	Meaning     string                           `json:"meaning"`
	Caveat      string                           `json:"caveat,omitempty"` // what was not tested, whatever the verdicts
	Stopped     string                           `json:"stopped,omitempty"`
	Unread      int                              `json:"unread,omitempty"`   // connections of a watch that were not judged, whole or in part
	Output      []string                         `json:"output,omitempty"`   // of the process whose failure stopped it
	Missing     []string                         `json:"missing,omitempty"`  // parts (--shard) that no result holds
	Commands    []string                         `json:"commands,omitempty"` // make the runs again
	Baseline    *conformance.BaselineDelta       `json:"baseline,omitempty"`
	Defects     []Defect                         `json:"defects"`
	Findings    []FindingSummary                 `json:"findings"` // fail and lax
	Undecided   []CaseSummary                    `json:"undecided"`
	Varies      map[string][]conformance.Verdict `json:"varies,omitempty"` // cases on which runs disagree
}

// A FindingSummary is one finding with the case that it was made in.
type FindingSummary struct {
	conformance.Finding
	Case    string `json:"case"`
	Replay  string `json:"replay,omitempty"`
	Command string `json:"command,omitempty"`
	Known   string `json:"known,omitempty"` // why the baseline excuses it
}

// A CaseSummary is one case that was not decided.
type CaseSummary struct {
	Case    string              `json:"case"`
	Verdict conformance.Verdict `json:"verdict"`
	Reason  string              `json:"reason"`
	Command string              `json:"command,omitempty"`
	Known   string              `json:"known,omitempty"`
}

// Summarize joins results for machines. The runs about features are no targets of the laws.
func (o Options) Summarize(results ...*conformance.Result) Summary {
	return o.Page(results...).Summary()
}

// Summary returns the outcome of a matrix for machines. No list in it is nil.
func (m *Matrix) Summary() Summary {
	s := Summary{
		Type: "summary", Schema: 1, Laws: len(m.Rows), Uncited: m.Uncited,
		Targets: []TargetSummary{}, Portable: []string{}, Differ: []string{}, Exit: m.Exit(), Compatibility: m.Compatibility,
	}
	if m.Compatibility != nil {
		m.Compatibility.AddExchanges()
	}
	for _, r := range m.Rows {
		if r.Portable() {
			s.Portable = append(s.Portable, r.ID)
		}
		if r.Differs() {
			s.Differ = append(s.Differ, r.ID)
		}
	}
	for ti, t := range m.Targets {
		s.Targets = append(s.Targets, m.targetSummary(ti, t))
	}
	return s
}

// Exit returns the worst exit status of all targets; without any, the run was inconclusive.
func (m *Matrix) Exit() int {
	worst := conformance.ExitHeld
	if m.Compatibility != nil {
		worst = m.Compatibility.Exit
	} else if len(m.Targets) == 0 {
		return conformance.ExitInconclusive
	}
	for _, t := range m.Targets {
		worst = worseExit(worst, t.Exit)
	}
	return worst
}

func worseExit(a, b int) int {
	severity := map[int]int{conformance.ExitHeld: 0, conformance.ExitBaseline: 1, conformance.ExitInconclusive: 2, conformance.ExitBroken: 3}
	if severity[b] > severity[a] {
		return b
	}
	return a
}

func (m *Matrix) targetSummary(ti int, t *Target) TargetSummary {
	h := t.Header
	out := TargetSummary{
		Name: h.Name, Label: t.Label, Target: h.Target, Suite: h.Suite, Kind: h.Kind, Profile: h.Profile, Software: h.Software,
		Versions: append([]string{}, h.Versions...), Seeds: []uint64{}, Calibration: h.Calibration,
		Counts: map[conformance.Verdict]int{}, Groups: map[string]conformance.Counts{}, Total: t.Counts.Total(), Laws: map[string]conformance.Verdict{},
		Exit: t.Exit, Meaning: ExitSentence(t), Caveat: t.Caveat, Stopped: t.Stopped, Unread: t.Unread, Output: t.Output, Baseline: t.Baseline, Missing: t.Missing, Commands: ReproduceCommands(t),
		Findings: []FindingSummary{}, Undecided: []CaseSummary{}, Behaviour: h.Behaviour, Remains: t.Remains, Defects: m.Defects(t),
	}
	for _, v := range conformance.Verdicts() {
		out.Counts[v] = t.Counts[v]
	}
	for _, c := range t.Cases {
		if out.Groups[c.Group] == nil {
			out.Groups[c.Group] = conformance.Counts{}
		}
		out.Groups[c.Group][c.Verdict]++
	}
	for _, r := range t.Runs {
		out.Seeds = append(out.Seeds, r.Seed)
	}
	for _, r := range m.Rows {
		out.Laws[r.ID] = r.Cells[ti].Verdict
	}
	for _, v := range []conformance.Verdict{conformance.Fail, conformance.Lax} {
		for _, d := range m.Deviations(t, v) {
			out.Findings = append(out.Findings, FindingSummary{Finding: d.Finding, Case: d.Case.ID, Replay: d.Case.Replay, Command: d.Case.Command, Known: d.Case.Known()})
		}
	}
	for _, c := range t.Cases {
		if c.Verdict == conformance.Inconclusive || c.Verdict == conformance.Blocked {
			out.Undecided = append(out.Undecided, CaseSummary{Case: c.ID, Verdict: c.Verdict, Reason: c.Reason, Command: c.Command, Known: c.Known()})
		}
		if c.Varies != nil {
			if out.Varies == nil {
				out.Varies = map[string][]conformance.Verdict{}
			}
			out.Varies[c.ID] = c.Varies
		}
	}
	return out
}
