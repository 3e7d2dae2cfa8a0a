package suiterun

import (
	"bytes"
	"errors"
	"path/filepath"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/report/html"
	"github.com/assay/assay/conformance/internal/report/view"
)

// writeArtifacts writes the whole report: the page, the scripts of its defects, and the result, of which assay report makes other formats.
func (r *run) writeArtifacts(m *view.Matrix, res *conformance.Result) {
	folder := r.call.Artifacts()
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
		testlog.Fail(r.t, "The report is not written: "+err.Error())
		return
	}
	r.print("The whole report: " + filepath.Join(folder, "result.html"))
}
