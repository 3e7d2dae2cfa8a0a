package report

import (
	"github.com/assay/assay/conformance/internal/report/terminal"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/spec"
)

// Options are what the forms of a report share. The zero value works.
type Options struct {
	// Laws gives the texts of the built-in laws; nil: they are named by id only. A result holds those of its own suite.
	Laws *spec.Catalogue
	// Brief has terminal text list defects instead of every finding.
	Brief bool
	// Color allows colour in terminal text. The caller knows about terminals and NO_COLOR.
	Color bool
	// Dir is the folder that the files of the report are written into, empty when they go elsewhere. A page that is kept and
	// published names no replay outside of it.
	Dir string
	// Part says that the results are meant to be a part of a run (--shard): that the other parts are not there is no fault.
	Part bool
	// Comparison adds the differences of two brokers to the page of their features.
	Comparison *Comparison
	// Answered says that [ApplicationText] has been printed already, so that terminal text adds only what the table says of the application.
	Answered bool
	// Width is the width of terminal text in characters; 0: 100. Less than 40 is taken as 40.
	Width int
}

func (o Options) view() view.Options {
	return view.Options{Laws: o.Laws, Dir: o.Dir, Part: o.Part, Comparison: (*view.Comparison)(o.Comparison)}
}

func (o Options) terminal() terminal.Options {
	return terminal.Options{Brief: o.Brief, Color: o.Color, Answered: o.Answered, Width: o.Width}
}
