package result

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
