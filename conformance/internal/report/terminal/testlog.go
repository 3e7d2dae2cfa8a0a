package terminal

import "github.com/assay/assay/conformance/internal/report/view"

// The log of a Go test has the parts of a brief report in different places: each defect in its subtest, and the opening in the test.

// Opening returns the outcome of a target's run, and what the run has seen or could not test beside its defects.
func Opening(m *view.Matrix, t *view.Target, defects []view.Defect) string {
	p := &printer{m: m}
	p.opening(t, defects)
	return p.b.String()
}

// Defect returns a defect with its evidence. It names no script, since the target that one would need ends with the test.
func Defect(m *view.Matrix, t *view.Target, d view.Defect) string {
	d.Repro, d.NoRepro = "", ""
	p := &printer{m: m}
	p.line(p.label(d) + d.Headline)
	p.evidence(t, d)
	return p.b.String()
}

// Output returns the last lines of a process as a quotation.
func Output(lines []string) string {
	p := &printer{}
	p.output("  ", lines)
	return p.b.String()
}
