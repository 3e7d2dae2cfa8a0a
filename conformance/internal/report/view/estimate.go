package view

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
)

// An estimate looks the names of an application's headers up in the table of features. It plays nothing.

// joinUsage returns the sum of several watches, cleaned, and what they have missed.
func joinUsage(watches []*conformance.Result) (sum result.Usage, caveat string) {
	const maxUses = 2000
	sum.Largest = map[string]int{}
	unread := 0
	for _, r := range watches {
		u := r.Header.Usage
		for _, use := range u.Uses[:min(len(u.Uses), maxUses)] {
			sum.Uses = append(sum.Uses, oneline.Clean(use, maxHeadline))
		}
		for _, group := range u.AnyOf[:min(len(u.AnyOf), maxListed)] {
			sum.AnyOf = append(sum.AnyOf, cleanAll(group, maxHeadline))
		}
		for id, n := range u.Largest {
			sum.Largest[id] = max(sum.Largest[id], n)
		}
		sum.Omitted, unread = sum.Omitted || u.Omitted, unread+max(0, r.Footer.Unread)
	}
	slices.Sort(sum.Uses)
	slices.SortFunc(sum.AnyOf, slices.Compare)
	sum.Uses, sum.AnyOf = slices.Compact(sum.Uses), slices.CompactFunc(sum.AnyOf, slices.Equal)
	caveat = "This is an estimate from the names of the headers in the watched traffic. For an answer, watch with --record, and pass that folder."
	if unread > 0 {
		caveat += fmt.Sprintf(" The watch could not read all of %s.", plain.Count(unread, "connection"))
	}
	if sum.Omitted {
		caveat += " It has left out some header names."
	}
	return sum, caveat
}

func (c *Compatibility) estimate(usage result.Usage) *Application {
	a := &Application{Estimate: true}
	known := map[string]bool{}
	for _, row := range c.Features {
		for _, s := range row.markUsed(usage.Uses) {
			for _, use := range s.uses {
				known[withoutCommand(use)] = true // the header that makes a durable subscription also ends it
			}
		}
	}
	a.Unknown = slices.DeleteFunc(append([]string{}, usage.Uses...), func(use string) bool {
		return known[withoutCommand(use)] && !strings.HasSuffix(use, " receipt") || c.tests(use)
	})
	for at, b := range c.Brokers {
		fit := Fit{Broker: b.Label, Estimated: true, Breaks: []Reliance{}, Open: []Reliance{}}
		for _, group := range usage.AnyOf {
			fit.addAnyOf(c.Features, group, at)
		}
		for _, row := range c.Features {
			fit.addFeature(row, at)
		}
		for _, id := range slices.Sorted(maps.Keys(usage.Largest)) {
			if i := slices.IndexFunc(c.Limits, func(row *FeatureRow) bool { return row.ID == id }); i >= 0 {
				fit.addLimit(c.Limits[i], usage.Largest[id], at)
			}
		}
		a.Fits = append(a.Fits, fit)
	}
	return a
}

func withoutCommand(use string) string { return use[strings.IndexByte(use, ' ')+1:] }

// tests reports whether a spelling that the application uses has that entry.
func (c *Compatibility) tests(use string) bool {
	return slices.ContainsFunc(c.Features, func(row *FeatureRow) bool {
		return slices.ContainsFunc(row.Spellings, func(s Spelling) bool { return s.Used && slices.Contains(s.uses, use) })
	})
}

func containsAll(list, part []string) bool {
	return !slices.ContainsFunc(part, func(item string) bool { return !slices.Contains(list, item) })
}

// used returns the spellings that some frames use. One that is a part of another does not count by itself.
func (r *FeatureRow) used(uses []string) []Spelling {
	fits := func(s Spelling) bool { return len(s.uses) > 0 && containsAll(uses, s.uses) }
	return slices.DeleteFunc(slices.Clone(r.Spellings), func(s Spelling) bool {
		return !fits(s) || slices.ContainsFunc(r.Spellings, func(other Spelling) bool {
			return fits(other) && len(other.uses) > len(s.uses) && containsAll(other.uses, s.uses)
		})
	})
}

// markUsed marks the spellings that the application uses, and returns them.
func (r *FeatureRow) markUsed(uses []string) []Spelling {
	used := r.used(uses)
	for i, s := range r.Spellings {
		r.Spellings[i].Used = slices.ContainsFunc(used, func(u Spelling) bool { return u.Case == s.Case })
	}
	return used
}

// addFeature takes a feature for working if the application uses several spellings at once, as portable code does, and one works.
func (f *Fit) addFeature(row *FeatureRow, at int) {
	var instead []string
	covered := false
	for _, s := range row.Shown() {
		if cell := s.Cells[at]; cell.Status == StatusWorks {
			instead, covered = append(instead, cmp.Or(cell.Spelling, s.Label)), covered || s.Used
		}
	}
	slices.Sort(instead)
	for _, s := range row.Spellings {
		cell := s.Cells[at]
		r := Reliance{Case: s.Case, What: row.Name(s, at), Outcome: cell.Text(""), Instead: slices.Compact(instead)}
		switch {
		case !s.Used:
		case cell.Status == StatusWorks && cell.Partial:
			r.Instead = nil
			f.Open = append(f.Open, r)
		case cell.Status == StatusWorks:
			f.Works++
		case !cell.Answered():
			r.Instead = nil
			f.Open, f.undecided = append(f.Open, r), f.undecided || cell.Status == StatusUndecided
		case covered && cell.Status == StatusIgnored && !slices.ContainsFunc(s.uses, isPartOfValue):
			r.Advice = "That is harmless if the same frames also have " + english.OxfordWordSeries(r.Instead, "or") + ", which the application uses."
			f.Open = append(f.Open, r)
		default:
			r.Advice = "No spelling that Assay knows works there."
			if r.Instead != nil {
				r.Advice = "These spellings work there in Assay's own test: " + strings.Join(r.Instead, "; ")
			}
			f.Breaks = append(f.Breaks, r)
		}
	}
}

// isPartOfValue reports whether an entry is about the destination or the selector, of which a frame has only one.
func isPartOfValue(use string) bool {
	header, _, _ := strings.Cut(withoutCommand(use), ":")
	return header == "destination" || header == "selector"
}

func (f *Fit) addAnyOf(rows []*FeatureRow, group []string, at int) {
	var titles []string
	var worst Reliance
	open := false
	for _, row := range rows {
		for _, s := range row.Spellings {
			if len(s.uses) != 1 || !slices.Contains(group, s.uses[0]) {
				continue
			}
			cell := s.Cells[at]
			if cell.Status == StatusWorks {
				f.Works++
				return
			}
			if titles = append(titles, row.Title); !open {
				worst, open = Reliance{Case: s.Case, Outcome: cell.Text("")}, !cell.Answered()
			}
		}
	}
	slices.Sort(titles)
	worst.What = strings.Join(titles, " or ")
	switch {
	case len(titles) < len(group): // not selected
	case open:
		f.Open, f.undecided = append(f.Open, worst), true
	default:
		f.Breaks = append(f.Breaks, worst)
	}
}

func (f *Fit) addLimit(row *FeatureRow, needed, at int) {
	s := &row.Spellings[0]
	cell := s.Cells[at]
	r := Reliance{Case: s.Case, What: row.Title + ", " + amount(needed, row.Unit) + " in the application", Outcome: cell.Text(row.Unit)}
	if cell.Limit != nil && cell.Limit.Fails > 0 {
		r.Outcome = "the limit is " + r.Outcome
	}
	switch l := cell.Limit; {
	case l != nil && needed <= l.Works:
		f.Works++
		return
	case cell.Status == StatusUntested && needed == 1:
		return // the feature itself has a row
	case l == nil, l.Fails == 0 || needed < l.Fails:
		f.Open, f.undecided = append(f.Open, r), f.undecided || cell.Status == StatusUndecided
	case l.Beyond == result.BeyondWaiting && row.Unit != result.UnitBytes:
		r.Advice = "The application stands still if it waits for that many."
		f.Open = append(f.Open, r)
	default:
		f.Breaks = append(f.Breaks, r)
	}
	s.Used = true
}
