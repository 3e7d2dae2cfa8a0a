package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// harming returns a case that has ended at an outcome with a mark.
func harming(feature, spelling string, harm result.Harm) conformance.CaseResult {
	c := answer(feature, spelling, result.SupportOther)
	c.Support.Detail, c.Feature.Harms = "this", map[string]result.Harm{"this": harm, "that": result.HarmLoses}
	return c
}

func fateOf(limit, detail string, harm result.Harm) conformance.CaseResult {
	c := answer("fate", "", result.SupportObserved)
	c.Feature.Fate, c.Feature.Explains, c.Support.Detail, c.Support.Harm = true, limit, detail, harm
	return c
}

func TestWhatCountsAsARisk(t *testing.T) {
	removal := measured("deliveries", "deliveries", result.Limit{Works: 3, Fails: 4, Beyond: result.BeyondRemoval})
	for want, cases := range map[string][]conformance.CaseResult{
		"[{loses b b: this} {duplicates a a: this}] []": {harming("a", "x", result.HarmDuplicates), harming("b", "x", result.HarmLoses)},
		"[] [b]": {
			harming("a", "x", result.HarmLoses), answer("a", "y", works), answer("a", "z", ignored),
			answer("b", "x", ignored), answer("b", "y", refused), answer("c", "x", ignored), answer("c", "y", ""),
		},
		"[{removes deliveries deliveries: 3, then no more}] []": {removal},
		"[{removes fate fate: gone}] []":                        {removal, fateOf("deliveries", "gone", result.HarmRemoves)},
		"[] []":                                                 {removal, fateOf("deliveries", "moved", "")},
	} {
		b := Join(nil, featureRun("Broker/1.0", cases...)).Compatibility.Brokers[0]
		if got := fmt.Sprint(b.Risks, b.Ignores); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

func TestADefectIsARiskIfACorrectClientLosesByIt(t *testing.T) {
	var defects []conformance.CaseResult
	for _, s := range []conformance.Symptom{
		{Headline: "Repeats", Kind: conformance.SymptomDuplicate, Consequence: conformance.LosesData},
		{Headline: "Is shown by a row", Kind: conformance.SymptomMissing, Consequence: conformance.LosesData},
		{Headline: "Needs a faulty client", Kind: conformance.SymptomReordered, Consequence: conformance.LosesData, InvalidInput: true},
		{Headline: "Leaves data intact", Kind: conformance.SymptomReordered, Consequence: conformance.Misbehaves},
	} {
		finding := conformance.Finding{Law: "STOMP-TX-003", Verdict: conformance.Fail, Symptom: s}
		defects = append(defects, conformance.CaseResult{ID: "stomp/server/" + s.Headline, Verdict: conformance.Fail, Findings: []conformance.Finding{finding}})
	}
	c := Join(nil, featureRun("Broker/1.0", harming("a", "x", result.HarmLoses)), featureRun("Broker/1.0", defects...)).Compatibility
	if got := fmt.Sprint(c.Brokers[0].Risks); got != "[{loses a a: this} {duplicates  Repeats}]" {
		t.Error(got)
	}
}

func TestAComparisonOpensWithTheRisks(t *testing.T) {
	everywhere := harming("everywhere", "x", result.HarmLoses)
	a := featureRun("First/1.0", answer("wildcard", "x", works), harming("order", "x", result.HarmReorders), everywhere, fateOf("", "returned", ""))
	b := featureRun("Second/1.0", answer("wildcard", "x", ignored), answer("order", "x", works), everywhere, fateOf("", "moved", ""))
	for _, name := range []string{"terminal", "md", "html"} {
		format, err := FormatByName(name)
		if err != nil {
			t.Fatal(err)
		}
		files, err := format.Files(Options{Brief: true}, a, b)
		if err != nil {
			t.Fatal(err)
		}
		rest := string(files[0].Data)
		for _, want := range []string{
			"All of them", "everywhere: this", "First 1.0", "reorders", "order: this", "Second 1.0", "ignores", "wildcard",
			"What becomes of a message", "returned", "moved", "Features that differ",
		} {
			var found bool
			if _, rest, found = strings.Cut(rest, want); !found {
				t.Fatalf("%s: %q is missing or out of order in\n%s", name, want, files[0].Data)
			}
		}
	}
}
