package cases

import (
	"path"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/connection/respell"
)

// headerOrderGenerator plays the cases with their headers sorted both ways, so that any two headers of a frame come in both orders.
func headerOrderGenerator(written []conformance.Case) conformance.Case {
	return vary.Cases{
		Group: casePrefix + "varied", Name: "header-order", Title: "the cases hold with their headers in another order", Law: "STOMP-SEND-004",
		All: slices.DeleteFunc(slices.Clone(written), func(c conformance.Case) bool {
			return !slices.Contains(deliveryGroups, path.Base(path.Dir(c.ID)))
		}),
		AtOnce: 20, HighestVersion: true,
		Dimensions: []vary.Dimension{{
			Name:   respell.ByHeaderOrder,
			Values: func(*conformance.T, string) []string { return []string{respell.Descending, respell.Ascending} },
			Reduce: func(order string, _ func(string) bool) (string, []triage.Need) {
				return order, []triage.Need{{When: respell.InUnusualOrder, Family: respell.ByHeaderOrder}}
			},
		}},
	}.Generator()
}
