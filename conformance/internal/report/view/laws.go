package view

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/spec"
)

// addLaws adds the laws of a result that the matrix does not know. They may come from anybody's file, so their texts are cleaned, and
// they replace none. If one is invalid, all stay without text.
func (m *Matrix) addLaws(texts []conformance.LawText) {
	clean := func(text string) string { return oneline.Clean(text, maxText) }
	var laws []spec.Law
	for _, l := range texts {
		if _, known := m.laws.Law(l.ID); known {
			continue
		}
		if l.Basis.Describe() == "" {
			l.Basis = ""
		}
		laws = append(laws, spec.Law{
			ID: l.ID, Level: l.Level, Title: clean(l.Title), Statement: clean(l.Statement), Source: clean(l.Source), Basis: l.Basis,
			Role: clean(l.Role), Versions: cleanAll(l.Versions, 40), Check: clean(l.Check), Notes: clean(l.Notes), Withdrawn: clean(l.Withdrawn),
		})
	}
	if more, err := m.laws.With(laws...); err == nil {
		m.laws = more
	}
}

// customSuite reports whether a result is of a suite that the assay command does not have, and so cannot run again.
func customSuite(h conformance.Header) bool { return h.Laws != nil && h.Assay == "" }
