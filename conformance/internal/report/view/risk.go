package view

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// A Risk is one way in which a broker was seen to harm messages.
type Risk struct {
	Harm result.Harm `json:"harm"`
	// Row is the ID of the feature or the limit that shows it. It is empty for a defect.
	Row  string `json:"row,omitempty"`
	Text string `json:"text"`
}

// harms are in the order of a page.
var harms = []result.Harm{result.HarmLoses, result.HarmRemoves, result.HarmDuplicates, result.HarmReorders}

var harmsBeyond = map[result.Beyond]result.Harm{result.BeyondLoss: result.HarmLoses, result.BeyondRemoval: result.HarmRemoves}

var harmsOfSymptoms = map[conformance.SymptomKind]result.Harm{
	conformance.SymptomMissing: result.HarmLoses, conformance.SymptomDuplicate: result.HarmDuplicates, conformance.SymptomReordered: result.HarmReorders,
}

// harmOf returns the worst harm that a case has seen; empty if none.
func harmOf(f *result.Feature, s *result.Support) result.Harm {
	seen := []result.Harm{s.Harm}
	if s.Limit != nil && s.Limit.Fails > 0 {
		seen = append(seen, harmsBeyond[s.Limit.Beyond])
	}
	for outcome, harm := range f.Harms {
		// The detail lists the names of the outcomes that the play has passed.
		if strings.Contains(", "+s.Detail+", ", ", "+outcome+", ") {
			seen = append(seen, harm)
		}
	}
	for _, harm := range harms {
		if slices.Contains(seen, harm) {
			return harm
		}
	}
	return ""
}

func byPlace(a, b *FeatureRow) int { return cmp.Compare(a.place, b.place) }

// bestCell returns the cell of the spelling that serves a broker best. Another vendor's spelling that fails harms nobody who uses that one.
func (r *FeatureRow) bestCell(at int) FeatureCell {
	return r.Spellings[r.Verdicts[at].spelling].Cells[at]
}

// risks names each once: a row stands for the limit that it explains, and for the defects that do the same harm under its laws.
func (c *Compatibility) risks(at int) (risks []Risk) {
	rows := slices.SortedStableFunc(slices.Values(slices.Concat(c.Features, c.Limits)), byPlace)
	for _, row := range rows {
		cell := row.bestCell(at)
		explains := func(other *FeatureRow) bool {
			return other.explains == row.ID && other.bestCell(at).Status == StatusObserved
		}
		switch {
		case cell.Harm == "":
		case cell.Limit == nil:
			risks = append(risks, Risk{cell.Harm, row.ID, row.Title + ": " + cell.Detail})
		case !slices.ContainsFunc(rows, explains):
			risks = append(risks, Risk{cell.Harm, row.ID, row.Title + ": " + cell.Text(row.Unit)})
		}
	}
	for _, d := range c.Brokers[at].defects {
		harm := d.harm()
		shows := func(row *FeatureRow) bool { return row.bestCell(at).Harm == harm && slices.Contains(row.laws, d.Law) }
		if harm != "" && !slices.ContainsFunc(c.Features, shows) {
			risks = append(risks, Risk{Harm: harm, Text: d.Headline})
		}
	}
	slices.SortStableFunc(risks, func(a, b Risk) int { return slices.Index(harms, a.Harm) - slices.Index(harms, b.Harm) })
	return risks
}

// harm returns what a defect does to the data of an ordinary client; empty if nothing.
func (d Defect) harm() result.Harm {
	if d.Verdict != conformance.Fail || d.Consequence != string(conformance.LosesData) || d.harmless() || d.Rare {
		return ""
	}
	return harmsOfSymptoms[d.Symptom]
}

// ignores returns the features that a broker has in no spelling, and of which it accepts one without a word.
func (c *Compatibility) ignores(at int) (titles []string) {
	for _, row := range c.Features {
		ignored := slices.ContainsFunc(row.Spellings, func(s Spelling) bool { return s.Cells[at].Status == StatusIgnored })
		if ignored && row.verdictCell(at).Lacks() {
			titles = append(titles, row.Title)
		}
	}
	return titles
}
