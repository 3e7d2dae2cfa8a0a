package report

import (
	"encoding/json"
	"errors"
	"path"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/report/terminal"
	"github.com/assay/assay/conformance/internal/report/view"
)

// A Difference is one case in which two targets behave differently in every run. Case and Title name it, and A and B say what each
// target did. For a generated session, Session has its steps and Replay the file that repeats them.
type Difference = view.Difference

// Diff compares runs of one target with runs of another, legal choices included. It also returns how many cases were comparable.
func Diff(a, b []*conformance.Result) (differences []Difference, compared int) {
	return view.Diff(a, b)
}

// A Comparison is all that sets two targets apart. A and B name the targets, Cases and Sessions count what was compared, and
// Differences holds what [Diff] and [Comparison.AddFeatures] have found. Unsteady and Undecided list the cases that do not count,
// Stopped says why the comparison is incomplete, and Clients that the targets are client libraries.
type Comparison view.Comparison

// Text lists the differences of cases and sessions, and with verbose their exchanges.
func (c Comparison) Text(verbose bool) string {
	return terminal.ComparisonText(view.Comparison(c), verbose)
}

// AddFeatures adds what sets the runs of a compatibility suite on the two targets apart, and names the targets as its page does.
func (c *Comparison) AddFeatures(a, b *conformance.Result) { (*view.Comparison)(c).AddFeatures(a, b) }

// WriteFiles writes diff.json and diff.txt into a folder.
func (c Comparison) WriteFiles(dir string) error {
	c.Differences = append([]Difference{}, c.Differences...) // [] in JSON, and not null
	data, err := json.MarshalIndent(c, "", "  ")
	if err != nil {
		return err
	}
	return errors.Join(outdir.Write(dir, "diff.json", append(data, '\n')), outdir.Write(dir, "diff.txt", []byte(c.Text(true))))
}

// WritePage writes diff.txt, diff.md and diff.html into a folder: the features of the results, and then the differences.
func (c *Comparison) WritePage(dir string, o Options, features ...*conformance.Result) error {
	o.Comparison, o.Color = c, false
	for _, name := range []string{"terminal", "md", "html"} {
		f, err := FormatByName(name)
		if err != nil {
			return err
		}
		own := o
		own.Brief = o.Brief && name != "terminal"
		files, err := f.Files(own, features...)
		if err != nil {
			return err
		}
		if err := outdir.Write(dir, "diff"+path.Ext(f.File), files[0].Data); err != nil {
			return err
		}
	}
	return nil
}
