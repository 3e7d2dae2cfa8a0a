package report

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/report/badge"
	"github.com/assay/assay/conformance/internal/report/html"
	"github.com/assay/assay/conformance/internal/report/junit"
	"github.com/assay/assay/conformance/internal/report/markdown"
	"github.com/assay/assay/conformance/internal/report/sarif"
	"github.com/assay/assay/conformance/internal/report/terminal"
	"github.com/assay/assay/conformance/internal/report/view"
)

// A File is one file of a report. Its field Name is relative to the report's folder, with slashes, and Data is its content.
type File = view.File

// A Format is one form of a report.
type Format struct {
	Name  string // as given to --format
	File  string // name of the main file
	Title string // one line for help texts
	// Write writes the main file; it is what a terminal or a pipe gets.
	Write func(w io.Writer, o Options, results ...*conformance.Result) error
	more  func(m *Matrix) []File // files beside the main one
}

// Formats returns every form, in the order in which help lists them:
//
//	terminal  result.txt     a summary for people
//	md        result.md      one target: a step summary; several: the matrix of laws and targets
//	junit     junit.xml      test viewers of CI systems
//	sarif     result.sarif   code-scanning views
//	html      result.html    the whole report in one page
//	badge     badge.json     and badges/GROUP.json for each group of laws, as in badges/stomp-frame.json
//	json      summary.json   the outcome for machines
//	comment   comment.md     the new defects, short enough for a pull request comment
func Formats() []Format {
	return []Format{
		{Name: "terminal", File: "result.txt", Title: "a summary for people", Write: Terminal},
		{Name: "md", File: "result.md", Title: "Markdown: a step summary, or a matrix of several targets", Write: anyMarkdown},
		{Name: "junit", File: "junit.xml", Title: "JUnit XML for test viewers", Write: fromMatrix(view.Options.Join, junit.Write)},
		{Name: "sarif", File: "result.sarif", Title: "SARIF 2.1.0 for code-scanning views", Write: fromMatrix(view.Options.Join, sarif.Write)},
		{Name: "html", File: "result.html", Title: "one page with everything, no network needed", Write: fromMatrix(view.Options.Page, html.Write)},
		{Name: "badge", File: "badge.json", Title: "badge endpoints, overall and for each group of laws", Write: fromMatrix(view.Options.Join, badge.Write), more: badge.Groups},
		{Name: "json", File: "summary.json", Title: "the outcome for machines", Write: JSON},
		{Name: "comment", File: "comment.md", Title: "Markdown under 60 KB, for a pull request comment", Write: fromMatrix(view.Options.JoinLaws, markdown.WriteComment)},
	}
}

// fromMatrix returns the Write of a format that needs nothing but the matrix.
func fromMatrix(join func(view.Options, ...*conformance.Result) *Matrix, write func(io.Writer, *Matrix) error) func(io.Writer, Options, ...*conformance.Result) error {
	return func(w io.Writer, o Options, results ...*conformance.Result) error {
		return write(w, join(o.view(), results...))
	}
}

// Terminal writes what a person at a terminal or in a CI log wants to know of each target: what was
// judged, counts by group, every deviation as a block that stands alone, and last the totals.
func Terminal(w io.Writer, o Options, results ...*conformance.Result) error {
	return terminal.Write(w, o.view().Page(results...), o.terminal())
}

// ApplicationText writes what the plays of an application's recordings have shown, as terminal text. It is for the time before the table of
// features is ready; see [Options.Answered].
func ApplicationText(w io.Writer, o Options, results ...*conformance.Result) error {
	return terminal.WriteApplication(w, o.view().Page(results...), o.terminal())
}

// JSON writes the outcome for machines, without transcripts.
func JSON(w io.Writer, o Options, results ...*conformance.Result) error {
	out := json.NewEncoder(w)
	out.SetIndent("", "  ")
	return out.Encode(o.view().Summarize(results...))
}

// anyMarkdown chooses between the two Markdown forms by the number of targets.
func anyMarkdown(w io.Writer, o Options, results ...*conformance.Result) error {
	if m := o.view().Join(results...); len(m.Targets) > 1 || m.Compatibility != nil {
		return markdown.WriteMatrix(w, o.view().Page(results...), o.Brief)
	}
	return markdown.Write(w, o.view().JoinLaws(results...))
}

// FormatByName returns the form of that name. An error names the known ones.
func FormatByName(name string) (Format, error) {
	var known []string
	for _, f := range Formats() {
		if f.Name == name {
			return f, nil
		}
		known = append(known, f.Name)
	}
	return Format{}, fmt.Errorf("unknown format %q, known: %s", name, strings.Join(known, ", "))
}

// Files returns every file of the form, the main one first.
func (f Format) Files(o Options, results ...*conformance.Result) ([]File, error) {
	o.Color = false // a file is no terminal
	var b bytes.Buffer
	if err := f.Write(&b, o, results...); err != nil {
		return nil, fmt.Errorf("report %s: %w", f.Name, err)
	}
	files := []File{{Name: f.File, Data: b.Bytes()}}
	if f.more != nil {
		files = append(files, f.more(o.view().Join(results...))...)
	}
	return files, nil
}

// WriteFiles makes the named forms and writes their files, and the scripts of defects, into a folder, which is created. Each file is
// written whole or not at all; nothing is written when a name is unknown or a form cannot be made. It
// returns the paths written.
func WriteFiles(dir string, names []string, o Options, results ...*conformance.Result) ([]string, error) {
	o.Dir = dir
	var files []File
	for _, name := range names {
		f, err := FormatByName(name)
		if err != nil {
			return nil, err
		}
		made, err := f.Files(o, results...)
		if err != nil {
			return nil, err
		}
		files = append(files, made...)
	}
	files = append(files, o.view().JoinLaws(results...).Scripts()...)
	release, err := Lock(dir)
	if err != nil {
		return nil, err
	}
	defer release()
	var paths []string
	for _, f := range files {
		path := filepath.Join(dir, filepath.FromSlash(f.Name))
		if err := outdir.Write(dir, f.Name, f.Data); err != nil {
			return paths, fmt.Errorf("report: %w", err)
		}
		paths = append(paths, path)
	}
	return paths, nil
}
