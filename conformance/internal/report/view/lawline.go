package view

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/spec"
)

// LawLine says how many laws the cases cite, and how many more apply to such a target.
func (m *Matrix) LawLine() string {
	s := plain.Count(len(m.Rows), "law") + " covered by these runs"
	uncovered := 0
	for _, l := range m.uncited {
		if l.Level != spec.Reference && m.judges(l.Role) {
			uncovered++
		}
	}
	if uncovered > 0 {
		s += fmt.Sprintf("; no case covers %d more that apply to such a target", uncovered)
	}
	return s
}

// judges reports whether these runs judge a role: a suite cites some laws of the other side too, but not most of them.
func (m *Matrix) judges(role string) bool {
	cited, uncited := 0, 0
	for _, r := range m.Rows {
		if r.Law.Role == role && r.Law.Level != spec.Reference {
			cited++
		}
	}
	for _, l := range m.uncited {
		if l.Role == role && l.Level != spec.Reference {
			uncited++
		}
	}
	return cited > 0 && cited >= uncited
}
