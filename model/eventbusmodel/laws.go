package eventbusmodel

import (
	"slices"

	"github.com/assay/assay/model"
)

// Laws lists the laws that the machines of this package really check: those whose breach an invariant reports, or a transition or a function does
// otherwise. Each is there once, with the first place that checks it.
func Laws() []model.Embodied {
	var state, edge, view []string
	for _, r := range stateRules() {
		state = append(state, r.law)
	}
	for _, r := range edgeRules() {
		edge = append(edge, r.law)
	}
	for _, r := range reducerRules() {
		view = append(view, r.law)
	}
	all := slices.Concat(
		model.Embody("Bus: invariant", state...),
		model.Embody("Bus: edge invariant", edge...),
		model.Embody("Reducer: edge invariant", view...),
		model.Embody("BusConfig.Validate", "EVENTBUS-SUBSCRIBE-005", "EVENTBUS-RING-011"),
		model.Embody("ParseStream: octets and lines",
			"EVENTBUS-SSE-010", "SSE-WHATWG-001", "SSE-WHATWG-002", "SSE-WHATWG-003", "SSE-WHATWG-016",
		),
		model.Embody("ParseStream: fields",
			"EVENTBUS-SSE-012", "SSE-WHATWG-005", "SSE-WHATWG-006", "SSE-WHATWG-007", "SSE-WHATWG-008", "SSE-WHATWG-009",
			"SSE-WHATWG-011", "SSE-WHATWG-012", "SSE-WHATWG-013", "SSE-WHATWG-014", "SSE-WHATWG-015", "SSE-WHATWG-017",
			"SSE-WHATWG-018", "SSE-WHATWG-019", "SSE-WHATWG-020", "SSE-WHATWG-021", "SSE-WHATWG-022", "SSE-WHATWG-023",
			"SSE-WHATWG-024",
		),
		model.Embody("ReadEnvelopes", "EVENTBUS-SSE-011"),
		model.Embody("DecodeEnvelope", "EVENTBUS-SSE-013"),
		model.Embody("Unframed", "EVENTBUS-SSE-015"),
		model.Embody("ParseLastEventID", "EVENTBUS-HTTP-001", "EVENTBUS-HTTP-002", "EVENTBUS-HTTP-003"),
		model.Embody("ParseMaxQueued", "EVENTBUS-HTTP-004"),
		model.Embody("Reducer.Outcomes", "EVENTBUS-REDUCER-009"),
	)
	seen := make(map[string]bool)
	return slices.DeleteFunc(all, func(e model.Embodied) bool {
		again := seen[e.Law]
		seen[e.Law] = true
		return again
	})
}
