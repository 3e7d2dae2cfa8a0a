package cases

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

func TestTheOrderListsOnlyCases(t *testing.T) {
	cases, _, err := All(scripted.OwnFeatures())
	if err != nil {
		t.Fatal(err)
	}
	for i, name := range strings.Fields(order) {
		if cases[i].ID != casePrefix+name {
			t.Fatalf("order.txt has %s where the suite has %s", name, cases[i].ID)
		}
	}
}
