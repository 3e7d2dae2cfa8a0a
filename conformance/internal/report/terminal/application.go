package terminal

import (
	"io"
	"slices"

	"github.com/assay/assay/conformance/internal/report/view"
)

// WriteApplication writes only what the matrix says of an application.
func WriteApplication(w io.Writer, m *view.Matrix, o Options) error {
	p := &printer{o: o, m: m}
	if c := p.m.Compatibility; c != nil && c.Application != nil {
		p.application(c.Application)
	}
	_, err := w.Write(p.b.Bytes())
	return err
}

const belowLead = "         "

func (p *printer) lead(fit view.Fit, i int) string {
	switch {
	case i >= len(fit.Breaks):
		return p.paint(yellow, "  open   ")
	case fit.Estimated:
		return p.paint(red, "  risk   ")
	}
	return p.paint(red, "  BREAKS ")
}

func (p *printer) application(a *view.Application) {
	p.wrapped("", bold, a.Answer())
	for _, fit := range a.Fits {
		p.line(p.paint(hue(fit.Colour())+";"+bold, fit.Headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			p.wrapped(p.lead(fit, i), "", r.String())
			for _, line := range r.Evidence() {
				p.line(belowLead + "  " + p.paint(dim, line))
			}
			for _, line := range r.Remarks() {
				p.wrapped(belowLead, "", line)
			}
			if edit := r.ConfirmedEdit(); edit != "" {
				p.wrapped(belowLead+p.paint(bold, view.InsteadLead)+" ", "", edit)
				p.wrapped(belowLead, dim, view.InsteadHolds)
			}
		}
		p.wrapped("  ", dim, fit.UnreadText())
	}
	if a.LeftOut != nil {
		p.line(p.paint(yellow, view.LeftOutLead))
	}
	for _, text := range a.LeftOut {
		p.wrapped("  - ", "", text)
	}
	p.wrapped("", "", a.UnknownText())
	p.wrapped("", dim, a.Caveat)
	p.line("")
}

// recapitulate repeats the headlines of an answer that is printed already, with what the table has added.
func (p *printer) recapitulate(a *view.Application) {
	p.line(p.paint(bold, a.Heading()+", with the table"))
	for _, fit := range a.Fits {
		p.line(p.paint(hue(fit.Colour())+";"+bold, fit.Headline()))
		for i, r := range slices.Concat(fit.Breaks, fit.Open) {
			p.wrapped(p.lead(fit, i), "", r.String())
			for _, line := range r.TableLines() {
				p.wrapped(belowLead, "", line)
			}
			if r.File == "" {
				p.wrapped(belowLead, "", r.Advice)
			}
		}
	}
	p.line("")
}
