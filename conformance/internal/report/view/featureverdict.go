package view

import (
	"cmp"
	"slices"
	"strings"
)

// A FeatureVerdict says whether one broker has a feature in any spelling.
type FeatureVerdict struct {
	// Status is that of the spelling that works, or of the only one. It is [StatusNone] if several were tried in vain.
	Status Status `json:"status"`
	// Spellings are those that work.
	Spellings []string `json:"spellings,omitempty"`

	spelling int // whose cell shows it
}

func (r *FeatureRow) addVerdicts() {
	for at := range r.Spellings[0].Cells {
		r.Verdicts = append(r.Verdicts, r.verdict(at))
	}
}

func (r *FeatureRow) verdict(at int) FeatureVerdict {
	first := func(holds func(FeatureCell) bool) int {
		return slices.IndexFunc(r.Spellings, func(s Spelling) bool { return holds(s.Cells[at]) })
	}
	v := FeatureVerdict{spelling: -1}
	for _, holds := range []func(FeatureCell) bool{
		func(c FeatureCell) bool { return c.Status == StatusWorks && !c.Partial },
		func(c FeatureCell) bool { return c.Status == StatusWorks },
		func(c FeatureCell) bool { return c.Status == StatusCrashes },
		func(c FeatureCell) bool { return c.Status == StatusUndecided },
		FeatureCell.Answered,
		func(FeatureCell) bool { return true },
	} {
		if v.spelling < 0 {
			v.spelling = first(holds)
		}
	}
	cell := r.Spellings[v.spelling].Cells[at]
	if v.Status = cell.Status; len(r.Spellings) == 1 {
		return v
	}
	for _, s := range r.Shown() {
		if own := s.Cells[at]; own.Status == StatusWorks && own.Partial == cell.Partial {
			v.Spellings = append(v.Spellings, cmp.Or(own.Spelling, s.RowLabel()))
		}
	}
	if cell.Answered() && v.Status != StatusWorks && v.Status != StatusCrashes {
		v.Status = StatusNone
	}
	return v
}

// verdictCell returns a verdict as a cell.
func (r *FeatureRow) verdictCell(at int) FeatureCell {
	v := r.Verdicts[at]
	cell := r.Spellings[v.spelling].Cells[at]
	switch {
	case v.Status == StatusNone:
		return FeatureCell{Status: StatusNone}
	case v.Spellings != nil:
		cell.Spelling = strings.Join(slices.Compact(slices.Clone(v.Spellings)), " or ")
	}
	return cell
}

// Lacks reports whether the broker does not have the feature.
func (c FeatureCell) Lacks() bool {
	return slices.Contains([]Status{StatusNone, StatusIgnored, StatusRefused, StatusOther}, c.Status)
}

func (r *FeatureRow) standing() Standing {
	var known []FeatureCell
	open := r.Defects != nil
	for at := range r.Verdicts {
		cell := r.verdictCell(at)
		if open = open || !cell.Answered(); cell.Status != StatusUndecided && !cell.ofSettings {
			known = append(known, cell)
		}
	}
	worksOnAll := func(s Spelling) bool {
		return !slices.ContainsFunc(s.Cells, func(c FeatureCell) bool { return c.Status != StatusWorks || c.Spelling != s.Cells[0].Spelling })
	}
	switch {
	case slices.ContainsFunc(known, func(c FeatureCell) bool { return !c.like(known[0]) && !(c.Lacks() && known[0].Lacks()) }):
		return StandingDiffers
	case len(known) == len(r.Verdicts) && known[0].Status == StatusWorks && !slices.ContainsFunc(r.Spellings, worksOnAll):
		return StandingSpelt
	case open:
		return StandingOpen
	case known[0].Status == StatusWorks || known[0].Status == StatusMeasured || known[0].Status == StatusObserved:
		return StandingAll
	}
	return StandingNone
}

// VerdictLine returns the verdicts in the form of a spelling, which has the label and the source of the only one.
func (r *FeatureRow) VerdictLine() Spelling {
	line := r.Spellings[0]
	if len(r.Spellings) > 1 {
		line = Spelling{Used: slices.ContainsFunc(r.Spellings, func(s Spelling) bool { return s.Used })}
		for at := range r.Verdicts {
			line.Cells = append(line.Cells, r.verdictCell(at))
		}
	}
	return line
}

// OtherLines returns the spellings that a page shows below the verdicts, on request.
func (r *FeatureRow) OtherLines() []Spelling {
	if len(r.Spellings) == 1 {
		return nil
	}
	return r.Shown()
}
