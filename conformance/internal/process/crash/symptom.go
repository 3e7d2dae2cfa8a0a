package crash

import (
	"strings"

	"github.com/assay/assay/conformance/result"
)

// Check is the id of the check that a target fails by its death.
const Check = "serves-others"

// Symptom returns that of a crash whose trigger is not known.
func (r *Report) Symptom() result.Symptom { return Keyed(r.Key, "Crashes with "+r.Key) }

// Keyed returns the symptom of a death that is the same defect in whichever case it comes.
func Keyed(key, headline string) result.Symptom {
	return result.Symptom{Kind: result.SymptomCrash, Consequence: result.Crashes, Headline: headline, Cause: "crash: " + key, Crash: key}
}

// Unkeyed returns the symptom of a death that is known only by its trigger, such as "after a valid ACK".
func Unkeyed(trigger string) result.Symptom {
	return result.Symptom{Kind: result.SymptomCrash, Consequence: result.Crashes, Headline: strings.TrimSpace("Stops serving all clients " + trigger)}
}

// Triggered returns the symptom of a death once its trigger is known. unkeyed is what the suite makes of the trigger alone. A crash
// keeps its own name, and remembers that one for the baselines that list it.
func Triggered(seen, unkeyed result.Symptom, trigger string) result.Symptom {
	if seen.Crash == "" {
		return unkeyed
	}
	seen = seen.For(trigger).After(unkeyed)
	seen.ExplainedBy = strings.TrimSpace(seen.ExplainedBy + "\n" + unkeyed.ExplainedBy)
	seen.InvalidInput, seen.Evidence = unkeyed.InvalidInput, unkeyed.Evidence
	return seen
}
