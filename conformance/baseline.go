package conformance

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/google/renameio/v2/maybe"

	"github.com/assay/assay/conformance/internal/input"
)

// A Baseline lists the known deviations of one target, and the cases that held.
type Baseline struct {
	Target string `yaml:"target"`
	// Version is the version of the target's software. If it is set, the lab applies the baseline only to that version.
	Version string          `yaml:"version,omitempty"`
	Entries []BaselineEntry `yaml:"entries"`
	// Held are globs over the ids of the cases that held. One of them that becomes unsupported is a change.
	Held []string `yaml:"held,omitempty"`
}

// A BaselineEntry describes one known deviation.
type BaselineEntry struct {
	Case        string  `yaml:"case"`             // id with version
	Verdict     Verdict `yaml:"verdict"`          // fail, lax, inconclusive or blocked
	Fingerprint string  `yaml:"fingerprint"`      // identifies the failure; see CaseResult.Fingerprint
	Checks      string  `yaml:"checks,omitempty"` // the failing checks by law and number; still matches if they are reworded
	Reason      string  `yaml:"reason"`
	Link        string  `yaml:"link,omitempty"`    // a law id or a URL
	Expires     string  `yaml:"expires,omitempty"` // YYYY-MM-DD, the first day on which the entry no longer applies
}

// A BaselineDelta describes how a run differs from its baseline. An entry in New, Changed, Fixed or Expired fails the run.
type BaselineDelta struct {
	New     []string `json:"new,omitempty"`     // deviates and is not listed
	Changed []string `json:"changed,omitempty"` // deviates differently from its entry, or held and is now unsupported
	Fixed   []string `json:"fixed,omitempty"`   // listed, and no longer deviates: the entry is stale
	Expired []string `json:"expired,omitempty"` // listed, and the entry has expired
	Known   int      `json:"known"`             // number of deviations that match the baseline
	// Excused lists the known deviations, sorted by case, with their reasons from the baseline.
	Excused []Excuse `json:"excused,omitempty"`
	// Unjudged counts the cases that were left out of the comparison because the run ended early. It does not affect the exit status,
	// since such a run already fails.
	Unjudged int `json:"unjudged,omitempty"`
}

// An Excuse is a known deviation that occurred again in a run.
type Excuse struct {
	Case   string `json:"case"`
	Reason string `json:"reason"`
	Link   string `json:"link,omitempty"`
}

// Deviation reports whether a baseline can list v: fail, lax, inconclusive or blocked.
func (v Verdict) Deviation() bool {
	return v == Fail || v == Lax || v == Inconclusive || v == Blocked
}

// LoadBaseline reads a baseline file. It rejects unknown keys, duplicate cases, verdicts that are not deviations, missing reasons and
// malformed dates.
func LoadBaseline(file string) (*Baseline, error) {
	data, err := input.ReadFile(file, input.MaxYAML)
	if err != nil {
		return nil, fmt.Errorf("baseline: %w", err)
	}
	b, err := ParseBaseline(data)
	if err != nil {
		return nil, fmt.Errorf("baseline %s: %w", file, err)
	}
	return b, nil
}

// ParseBaseline reads a baseline from YAML.
func ParseBaseline(data []byte) (*Baseline, error) {
	var b Baseline
	if err := input.Decode(data, &b, nil); err != nil {
		return nil, err
	}
	if err := validateHeld(b.Held); err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for i, e := range b.Entries {
		switch {
		case e.Case == "":
			return nil, fmt.Errorf("entry %d names no case", i+1)
		case seen[e.Case]:
			return nil, fmt.Errorf("case %s is listed twice", e.Case)
		case !e.Verdict.Deviation():
			return nil, fmt.Errorf("case %s: verdict %q is not a deviation", e.Case, e.Verdict)
		case strings.TrimSpace(e.Reason) == "":
			return nil, fmt.Errorf("case %s: no reason", e.Case)
		}
		if e.Expires != "" {
			if _, err := time.Parse(time.DateOnly, e.Expires); err != nil {
				return nil, fmt.Errorf("case %s: expires: %w", e.Case, err)
			}
		}
		seen[e.Case] = true
	}
	return &b, nil
}

// Compare reports how cases differ from b on the given day. Cases that did not run are ignored. If the run ended early, so are
// inconclusive and blocked cases, since their verdicts may only reflect the early end. An entry counts as fixed if its case no longer
// deviates, is unsupported, or is not in cases. A monitor's finding is known in any case if a listed case shows its defect, and so is a
// case that a listed one blocks. A case that held and is now unsupported has changed.
func (b *Baseline) Compare(cases []CaseResult, today time.Time, endedEarly bool) *BaselineDelta {
	entries := map[string]BaselineEntry{}
	for _, e := range b.Entries {
		entries[e.Case] = e
	}
	d := &BaselineDelta{}
	day := today.UTC().Format(time.DateOnly)
	seen := map[string]bool{}
	defects := b.knownDefects(cases, day)
	for _, c := range cases {
		e, listed := entries[c.ID]
		seen[c.ID] = true
		if c.Verdict == NotRun || e.untestedBy(c) {
			continue
		}
		if endedEarly && (c.Verdict == Inconclusive || c.Verdict == Blocked) {
			d.Unjudged++
			continue
		}
		if c.Sweeps != nil && c.Verdict == Fail {
			if known, ok := b.excusesSweep(c); ok {
				e, listed = known, true
				e.Fingerprint = ""
			}
		}
		if c.watched && e.Verdict == Fail && c.Verdict == Lax {
			e.Verdict, e.Fingerprint = Lax, "" // the same law and side; how much a watch can prove depends on its flags
		}
		if c.Verdict.Deviation() && !(listed && e.matches(c)) {
			if known, ok := defects.excuse(c, e, listed); ok {
				e, listed = known, true
				e.Verdict, e.Fingerprint = c.Verdict, ""
			}
		}
		switch deviates := c.Verdict.Deviation(); {
		case !listed && deviates:
			d.New = append(d.New, c.ID)
		case !listed && c.Verdict == Unsupported && b.held(c.ID):
			d.Changed = append(d.Changed, c.ID)
		case !listed, !deviates && c.Sweeps != nil && e.showsInGroup(cases):
		case !deviates:
			d.Fixed = append(d.Fixed, c.ID)
		case e.Expires != "" && day >= e.Expires:
			d.Expired = append(d.Expired, c.ID)
		case !e.matches(c):
			d.Changed = append(d.Changed, c.ID)
		default:
			d.Known++
			d.Excused = append(d.Excused, Excuse{Case: c.ID, Reason: e.Reason, Link: e.Link})
		}
	}
	slices.SortFunc(d.Excused, func(a, b Excuse) int { return strings.Compare(a.Case, b.Case) })
	for _, e := range b.Entries {
		if !seen[e.Case] {
			d.Fixed = append(d.Fixed, e.Case)
		}
	}
	for _, list := range [][]string{d.New, d.Changed, d.Fixed, d.Expired} {
		slices.Sort(list)
	}
	return d
}

// untestedBy reports whether a case has passed without checking a law that its entry lists, which says nothing about the entry.
func (e BaselineEntry) untestedBy(c CaseResult) bool {
	return c.Verdict == Pass && slices.ContainsFunc(c.untested, func(law string) bool { return strings.Contains(e.Checks, law+"#") })
}

// Exit returns the exit status of a run that was compared with a baseline.
func (d *BaselineDelta) Exit() int {
	switch {
	case len(d.New)+len(d.Changed) > 0:
		return ExitBroken
	case len(d.Fixed)+len(d.Expired) > 0:
		return ExitBaseline
	default:
		return ExitHeld
	}
}

// Update returns a baseline that lists exactly the deviations in cases, and what held. Entries that still deviate keep their reason, link
// and expiry date, stale entries are dropped, and new entries take their reason from the case's result. What it says of cases that did not
// run is kept.
func (b *Baseline) Update(target string, cases []CaseResult) *Baseline {
	old := map[string]BaselineEntry{}
	for _, e := range b.Entries {
		old[e.Case] = e
	}
	out := &Baseline{Target: target, Version: b.Version, Held: b.heldAfter(cases)}
	for _, c := range cases {
		e, listed := old[c.ID]
		switch {
		case c.Verdict == NotRun && listed, e.untestedBy(c):
			out.Entries = append(out.Entries, e)
		case c.Verdict.Deviation():
			if !listed {
				e = BaselineEntry{Case: c.ID, Reason: c.Reason}
				for _, f := range c.Findings {
					if f.Verdict == c.Verdict {
						e.Link = f.Law
						break
					}
				}
				if e.Reason == "" {
					e.Reason = "observed"
				}
			}
			e.Verdict, e.Fingerprint, e.Checks = c.Verdict, c.Fingerprint(), c.checks()
			out.Entries = append(out.Entries, e)
		}
	}
	slices.SortFunc(out.Entries, func(a, b BaselineEntry) int { return strings.Compare(a.Case, b.Case) })
	return out
}

// Write writes b to a file atomically and preserves the file's comments.
func (b *Baseline) Write(file string) error {
	data, err := yaml.MarshalWithOptions(b, yaml.IndentSequence(false))
	if err != nil {
		return fmt.Errorf("baseline: %w", err)
	}
	if old, err := input.ReadFile(file, input.MaxYAML); err == nil {
		data = input.KeepComments(old, data)
	}
	if err := maybe.WriteFile(file, data, 0o644); err != nil {
		return fmt.Errorf("baseline: %w", err)
	}
	return nil
}
