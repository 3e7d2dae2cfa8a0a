package baseline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/search/campaign"
	"github.com/assay/assay/conformance/result"
)

// A campaign meets a defect in another generator and another session each time, and may miss it altogether. So a baseline knows its
// findings by their defect, and none is stale for having stayed away.

// A Defect is one that a campaign has found.
type Defect struct {
	Headline string `yaml:"headline"`
	// Key is the [result.Symptom.Key] of its findings. Two bugs may share it, so a finding also has to need what the defect needs.
	Key string `yaml:"key,omitempty"`
	// Cause is what other findings of the defect share with it, whatever their headline; see [result.Symptom].
	Cause   string         `yaml:"cause,omitempty"`
	Verdict result.Verdict `yaml:"verdict" letters:"lower"` // the worst that it excuses
	Reason  string         `yaml:"reason,omitempty"`
	Link    string         `yaml:"link,omitempty"`
	Expires string         `yaml:"expires,omitempty"`
	// Intermittent says that no experiment has told what triggers it, as with a race.
	Intermittent bool `yaml:"intermittent,omitempty"`

	check string // the id of the check that shows it, if an entry of a case lists it
}

func validateDefects(defects []Defect) error {
	for i, d := range defects {
		_, err := time.Parse(time.DateOnly, d.Expires)
		switch {
		case strings.TrimSpace(d.Headline) == "":
			return fmt.Errorf("defect %d has no headline", i+1)
		case !d.Verdict.Deviation():
			return fmt.Errorf("defect %q: verdict is %q, and not fail, lax, inconclusive or blocked", d.Headline, d.Verdict)
		case d.Expires != "" && err != nil:
			return fmt.Errorf("defect %q: expires is %q, and not a date such as 2027-03-31", d.Headline, d.Expires)
		}
	}
	return nil
}

// A sighting is a defect as one result shows it.
type sighting struct {
	Defect
	explainedBy     []string
	base            string // its headline without conditions
	conditional     bool   // its headline names what it was seen to need
	namesFrame      bool   // its subject names a trigger that its key leaves out, as in "RECEIPT for ACK"
	crash, untraced bool   // it is a crash with a key, and one whose trigger is not known
}

func sightingOf(f result.Finding) sighting {
	d := Defect{Headline: cmp.Or(f.Headline, f.Reason), Key: f.Key(), Verdict: f.Verdict, Link: f.Law, Intermittent: f.Unexplained, check: f.Check}
	if name := defectName(f.Symptom); name != d.Headline {
		d.Cause = name
	}
	return sighting{
		Defect: d, explainedBy: strings.Split(f.ExplainedBy, "\n"), base: f.Base(), conditional: f.Conditional,
		namesFrame: strings.Contains(f.Subject, " for "), crash: f.Crash != "", untraced: f.Crash != "" && f.When == "",
	}
}

// sightings returns one for each deviation of a result. A generator that could judge nothing stands for itself.
func sightings(c result.CaseResult) (all []sighting) {
	for _, f := range c.Findings {
		if f.Verdict.Deviation() {
			all = append(all, sightingOf(f))
		}
	}
	if all == nil {
		all = []sighting{{Defect: Defect{Headline: campaign.WithoutRound(c.ID) + " cannot be judged", Verdict: c.Verdict, Reason: c.Reason}}}
	}
	return all
}

func (d Defect) name() string { return cmp.Or(d.Cause, d.Headline) }

// allDefects returns those that campaigns have found, and those that the entries show.
func (b *Baseline) allDefects() []Defect {
	all := slices.Clone(b.Defects)
	for _, e := range b.Entries {
		if !e.Verdict.Decided() {
			continue
		}
		whole := Defect{Headline: e.Reason, Verdict: e.Verdict, Link: e.Link, Expires: e.Expires}
		whole.Key = result.Symptom{Crash: e.Crash}.Key()
		all = append(all, whole)
		if e.Crash != "" {
			continue // its other checks have failed because of the crash
		}
		for check := range strings.FieldsSeq(e.Checks) {
			_, id, _ := strings.Cut(check, "#")
			id, isLax := strings.CutSuffix(id, "/"+string(result.Lax))
			kind, subject, _ := strings.Cut(id, ":")
			one := whole
			one.check = id
			one.Key = result.Symptom{Kind: result.SymptomKind(kind), Subject: subject}.Key()
			if isLax {
				one.Verdict = result.Lax
			}
			all = append(all, one)
		}
	}
	return all
}

// closest returns the first of the defects that match a sighting best.
func closest(defects []Defect, s sighting) (best Defect, how Match) {
	for _, d := range defects {
		if m := d.match(s); m > how {
			best, how = d, m
		}
	}
	return best, how
}

// Knows says how well b knows a finding of a campaign. A nil baseline knows none.
func (b *Baseline) Knows(f result.Finding) Match {
	if b == nil {
		return Unlisted
	}
	_, how := closest(b.allDefects(), sightingOf(f))
	return how
}

// CompareDefects is [Baseline.Compare] for the results of a campaign.
func (b *Baseline) CompareDefects(cases []result.CaseResult, today time.Time, endedEarly bool) *result.BaselineDelta {
	delta, day, defects := &result.BaselineDelta{}, today.UTC().Format(time.DateOnly), b.allDefects()
	for _, c := range cases {
		if !c.Verdict.Deviation() {
			continue
		}
		if endedEarly && !c.Verdict.Decided() {
			delta.Unjudged++
			continue
		}
		listed, otherTrigger := excusing(defects, c)
		switch {
		case listed == nil && c.OutOfTime:
			delta.OutOfTime = append(delta.OutOfTime, c.ID)
		case listed == nil:
			delta.New = append(delta.New, c.ID)
		case slices.ContainsFunc(listed, func(d Defect) bool { return d.Expires != "" && day >= d.Expires }):
			delta.Expired = append(delta.Expired, c.ID)
		default:
			delta.Known++
			delta.Excused = append(delta.Excused, result.Excuse{
				Case: c.ID, Reason: cmp.Or(listed[0].Reason, listed[0].Headline), Link: listed[0].Link, OtherTrigger: otherTrigger,
			})
		}
	}
	slices.Sort(delta.New)
	slices.Sort(delta.OutOfTime)
	slices.Sort(delta.Expired)
	slices.SortFunc(delta.Excused, func(a, b result.Excuse) int { return strings.Compare(a.Case, b.Case) })
	return delta
}

// excusing returns the defects that excuse the deviations of a result; nil unless each has one. otherTrigger is the headline of a
// deviation that may yet be another defect.
func excusing(defects []Defect, c result.CaseResult) (listed []Defect, otherTrigger string) {
	for _, s := range sightings(c) {
		d, how := closest(defects, s)
		if how == Unlisted {
			return nil, ""
		}
		if how == SameSymptom {
			otherTrigger = s.Headline
		}
		listed = append(listed, d)
	}
	return listed, otherTrigger
}

// UpdateDefects returns b with the defects of a campaign added, each with every symptom and trigger that it has shown. It drops none.
func (b *Baseline) UpdateDefects(target string, cases []result.CaseResult) *Baseline {
	out := *b
	out.Target, out.Defects = target, slices.Clone(b.Defects)
	for _, c := range cases {
		if c.Verdict.Deviation() && !c.OutOfTime {
			for _, s := range sightings(c) {
				out.add(s)
			}
		}
	}
	slices.SortStableFunc(out.Defects, func(a, b Defect) int { return strings.Compare(a.Headline, b.Headline) })
	return &out
}

func (b *Baseline) add(s sighting) {
	matching := slices.DeleteFunc(b.allDefects(), func(d Defect) bool { return d.match(s) == Unlisted })
	_, how := closest(matching, s)
	hasKey := s.Key == "" || slices.ContainsFunc(matching, func(d Defect) bool { return d.Key == s.Key })
	if hasKey && how == SameDefect {
		return
	}
	// It may be listed with a lesser verdict, or by a release that had no keys.
	i := slices.IndexFunc(b.Defects, func(d Defect) bool {
		return d.name() == s.name() && (d.Key == "" || d.Key == s.Key) && !d.isOfOtherFrame(s)
	})
	if i < 0 {
		s.check = ""
		b.Defects = append(b.Defects, s.Defect)
		return
	}
	b.Defects[i].Key = s.Key
	if s.Verdict == result.Fail {
		b.Defects[i].Verdict = result.Fail
	}
}
