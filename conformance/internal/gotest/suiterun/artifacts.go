package suiterun

import (
	"bytes"
	"errors"
	"flag"
	"os"
	"path"
	"path/filepath"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/report/html"
	"github.com/assay/assay/conformance/internal/report/view"
)

// artifacts returns the folder for the files of this call; empty without -artifacts, since go test would delete them unread.
func (r *run) artifacts() string {
	if f := flag.Lookup("test.artifacts"); f == nil || f.Value.String() != "true" {
		return ""
	}
	folder := r.t.ArtifactDir()
	if r.call.Name() != r.t.Name() {
		folder = filepath.Join(folder, path.Base(r.call.Name()))
	}
	if err := os.MkdirAll(folder, 0o755); err != nil {
		r.t.Fatal(err)
	}
	return folder
}

// writeArtifacts writes the whole report: the page, the scripts of its defects, and the result, of which assay report makes other formats.
func (r *run) writeArtifacts(m *view.Matrix, res *conformance.Result) {
	folder := r.artifacts()
	if folder == "" {
		if r.t.Failed() {
			r.print("For the HTML report with each exchange, add -artifacts.")
		}
		return
	}
	var page, lines bytes.Buffer
	w := conformance.NewWriter(&lines)
	err := errors.Join(html.Write(&page, m), w.Header(res.Header))
	for _, c := range res.Cases {
		err = errors.Join(err, w.Case(c))
	}
	err = errors.Join(err, w.Footer(res.Footer))
	for _, f := range append(m.Scripts(), view.File{Name: "result.html", Data: page.Bytes()}, view.File{Name: "result.jsonl", Data: lines.Bytes()}) {
		err = errors.Join(err, outdir.Write(folder, f.Name, f.Data))
	}
	if err != nil {
		second.Fail(r.t, "The report is not written: "+err.Error())
		return
	}
	r.print("The whole report: " + filepath.Join(folder, "result.html"))
}
