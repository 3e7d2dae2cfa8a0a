package parsecheck

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
)

func TestEachLawOfSyntaxNamesATrigger(t *testing.T) {
	for name := range lawsOfSyntax {
		if !slices.ContainsFunc(edits, func(e parsefuzz.Edit[[]paragraph]) bool { return e.Name == name }) {
			t.Errorf("no trigger is named %q", name)
		}
	}
}

// An input that keeps the trigger of a known defect would be explained by it again, and hide what lies behind.
func TestTriggersCanBeTakenOut(t *testing.T) {
	seeds, err := corpusSeeds()
	if err != nil {
		t.Fatal(err)
	}
	for _, seed := range seeds {
		if len(seed) > 300 {
			continue
		}
		for _, trigger := range triggers(seed) {
			isIt := func(other parsefuzz.Trigger) bool { return other.Name == trigger.Name }
			for _, input := range trigger.Without() {
				if slices.ContainsFunc(triggers(input), isIt) {
					t.Errorf("%q still has %s as %q", seed, trigger.Name, input)
				}
			}
			for _, input := range trigger.Alone {
				if all := triggers(input); len(all) != 1 || !isIt(all[0]) {
					t.Fatalf("%q does not have %s alone: %+v", input, trigger.Name, all)
				}
			}
		}
	}
}
