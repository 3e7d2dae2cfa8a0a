package markdown

import (
	"fmt"
	"io"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
)

// maxComment keeps below the 65,536 characters that GitHub takes in a comment, in bytes.
const maxComment = 56_000

// WriteComment writes Markdown that fits a pull request comment: the defects that the baseline does not know, what else differs from
// it, and as many exchanges as there is room for.
func WriteComment(w io.Writer, m *view.Matrix) error {
	md := &document{m: m}
	var details []string
	for _, t := range m.Targets {
		defects := m.Defects(t)
		if !md.fits("### " + escape(t.Heading(t.Header.Suite+": "+t.Title())) + "\n\n" + escape(view.Opening(t, defects)) + "\n\n") {
			break
		}
		for _, d := range slices.DeleteFunc(defects, func(d view.Defect) bool { return d.Known }) {
			md.fits(fmt.Sprintf("%d. %s", len(details)+1, defectItem(m, t, d)))
			details = append(details, fmt.Sprintf("<details><summary>Exchange of defect %d</summary>\n\n%s\n</details>\n\n", len(details)+1, evidenceText(t, d)))
		}
		md.fits("\n")
		if t.Exit != conformance.ExitHeld {
			differences := &document{m: m, level: 4}
			differences.baseline(t)
			md.fits(differences.b.String())
		}
	}
	for _, text := range details {
		md.fits(text)
	}
	if md.cut {
		md.printf("*Not everything fits into a comment. The HTML report has the rest.*\n")
	}
	_, err := w.Write(md.b.Bytes())
	return err
}

// fits adds text to a comment if there is room for it.
func (md *document) fits(text string) bool {
	if md.b.Len()+len(text) > maxComment {
		md.cut = true
		return false
	}
	md.b.WriteString(text)
	return true
}
