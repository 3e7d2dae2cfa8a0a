package report

import (
	"io"
	"slices"

	"github.com/assay/assay/conformance"
)

// ApplicationText writes what the plays of an application's recordings have shown, as terminal text. It is for the time before the table of
// features is ready; see [Options.Answered].
func ApplicationText(w io.Writer, o Options, results ...*conformance.Result) error {
	p := &terminal{o: o, m: o.page(results...)}
	if c := p.m.Compatibility; c != nil && c.Application != nil {
		p.application(c.Application)
	}
	_, err := w.Write(p.b.Bytes())
	return err
}

const belowLead = "         "

func (p *terminal) lead(fit Fit, i int) string {
	switch {
	case i >= len(fit.Breaks):
		return p.paint(yellow, "  open   ")
	case fit.estimated:
		return p.paint(red, "  risk   ")
	}
	return p.paint(red, "  BREAKS ")
}

func (p *terminal) application(a *Application) {
	p.wrapped("", bold, a.answer())
	for _, fit := range a.Fits {
		p.line(p.paint(hue(fit.colour())+";"+bold, fit.headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			p.wrapped(p.lead(fit, i), "", r.String())
			for _, line := range r.evidence() {
				p.line(belowLead + "  " + p.paint(dim, line))
			}
			for _, line := range r.remarks() {
				p.wrapped(belowLead, "", line)
			}
			if edit := r.instead(); edit != "" {
				p.wrapped(belowLead+p.paint(bold, insteadLead)+" ", "", edit)
				p.wrapped(belowLead, dim, insteadHolds)
			}
		}
		p.wrapped("  ", dim, fit.unreadText())
	}
	if a.LeftOut != nil {
		p.line(p.paint(yellow, leftOutLead))
	}
	for _, text := range a.LeftOut {
		p.wrapped("  - ", "", text)
	}
	p.wrapped("", "", a.unknownText())
	p.wrapped("", dim, a.Caveat)
	p.line("")
}

// recapitulate repeats the headlines of an answer that is printed already, with what the table has added.
func (p *terminal) recapitulate(a *Application) {
	p.line(p.paint(bold, a.heading()+", with the table"))
	for _, fit := range a.Fits {
		p.line(p.paint(hue(fit.colour())+";"+bold, fit.headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			p.wrapped(p.lead(fit, i), "", r.String())
			for _, line := range r.tableLines() {
				p.wrapped(belowLead, "", line)
			}
			if r.File == "" {
				p.wrapped(belowLead, "", r.advice)
			}
		}
	}
	p.line("")
}
