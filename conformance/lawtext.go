package conformance

import "github.com/assay/assay/spec"

// A LawText is a law as a result file holds it; see [spec.Law].
type LawText struct {
	ID        string     `json:"id"`
	Level     spec.Level `json:"level"`
	Title     string     `json:"title"`
	Statement string     `json:"statement,omitempty"`
	Source    string     `json:"source,omitempty"`
	Basis     spec.Basis `json:"basis,omitempty"`
	Role      string     `json:"role,omitempty"`
	Versions  []string   `json:"versions,omitempty"`
	Check     string     `json:"check,omitempty"`
	Notes     string     `json:"notes,omitempty"`
	Withdrawn string     `json:"withdrawn,omitempty"`
}

// lawTexts leaves out the laws that every reader of a result has.
func lawTexts(laws []spec.Law) (texts []LawText) {
	builtIn, _ := spec.Load() // the run has loaded them
	for _, l := range laws {
		if _, known := builtIn.Law(l.ID); known {
			continue
		}
		texts = append(texts, LawText{
			ID: l.ID, Level: l.Level, Title: l.Title, Statement: l.Statement, Source: l.Source, Basis: l.Basis, Role: l.Role,
			Versions: l.Versions, Check: l.Check, Notes: l.Notes, Withdrawn: l.Withdrawn,
		})
	}
	return texts
}
