package databusmodel

import (
	"slices"

	"github.com/assay/assay/model"
)

// Laws lists the laws that this package checks, each once: the invariants, the liveness properties, the races that have a demonstrating
// scope, and the three rules that the fenced version needs.
func Laws() []model.Embodied {
	m := &Cluster{}
	var shown []model.Embodied
	for _, r := range Races() {
		shown = append(shown, model.Embody("RaceScopes: "+r.Title, r.Law)...)
	}
	return slices.Concat(
		model.Embody("Cluster: invariant", model.LawsOf(m)...),
		model.Embody("Cluster: liveness", "DATABUS-LIVE-002", "DATABUS-LIVE-005"),
		shown,
		model.Embody("Fenced: without the rule a topic never converges", "DATABUS-FENCE-001", "DATABUS-FENCE-002", "DATABUS-FENCE-003"),
	)
}
