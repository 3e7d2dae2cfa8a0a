package view

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// An Overview opens the page for several brokers with what decides a choice between them.
type Overview struct {
	Heading, Caveat string
	Parts           []OverviewPart
}

// An OverviewPart is about one broker, or about what all have in common.
type OverviewPart struct {
	Label  string
	Common bool
	Lines  []OverviewLine
}

// An OverviewLine is a risk, the features that a broker ignores, or a remark without a lead.
type OverviewLine struct {
	Lead, Text string
	Colour     conformance.Verdict
}

// So much of a broker is named, so that three brokers fit on one screen.
const maxRisks, maxIgnored = 5, 10

// Overview returns nil unless the features of several brokers are compared.
func (c *Compatibility) Overview() *Overview {
	if len(c.Brokers) < 2 || c.ofClients() || len(c.Features)+len(c.Limits) == 0 {
		return nil
	}
	o := &Overview{Heading: "Messages at risk, and requests that are ignored", Caveat: "This is what was seen with each broker's present settings."}
	removes := func(b *Broker) bool {
		return slices.ContainsFunc(b.Risks, func(r Risk) bool { return r.Harm == result.HarmRemoves })
	}
	if slices.ContainsFunc(c.Brokers, removes) {
		o.Caveat += " A removed message may be in a dead-letter queue that Assay has not read."
	}
	if slices.ContainsFunc(c.Brokers, func(b *Broker) bool { return !b.tested }) {
		o.Caveat += " Join the results of assay test to see the losses that defects cause."
	}
	common := slices.DeleteFunc(slices.Clone(c.Brokers[0].Risks), func(r Risk) bool {
		return slices.ContainsFunc(c.Brokers, func(b *Broker) bool { return !slices.Contains(b.Risks, r) })
	})
	if len(common) > 0 {
		o.Parts = append(o.Parts, OverviewPart{Label: "All of them", Common: true, Lines: riskLines(common)})
	}
	for _, b := range c.Brokers {
		lines := riskLines(slices.DeleteFunc(slices.Clone(b.Risks), func(r Risk) bool { return slices.Contains(common, r) }))
		if b.Ignores != nil {
			lines = append(lines, OverviewLine{"ignores", DefectsText(b.Ignores, maxIgnored), conformance.Info})
		}
		if lines == nil {
			lines = []OverviewLine{{Text: "Nothing of its own in the rows that were decided", Colour: conformance.NotRun}}
		}
		o.Parts = append(o.Parts, OverviewPart{Label: b.Label, Lines: lines})
	}
	return o
}

func riskLines(risks []Risk) (lines []OverviewLine) {
	for _, r := range risks[:min(maxRisks, len(risks))] {
		line := OverviewLine{string(r.Harm), r.Text, conformance.Lax}
		if r.Harm == result.HarmLoses {
			line.Colour = conformance.Fail
		}
		if r.Row == "" {
			line.Lead = "defect" // its headline is more exact: a missing message may only be held back
		}
		lines = append(lines, line)
	}
	if n := len(risks) - maxRisks; n > 0 {
		lines = append(lines, OverviewLine{Text: fmt.Sprintf("and %d more below", n), Colour: conformance.NotRun})
	}
	return lines
}
