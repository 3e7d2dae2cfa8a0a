package suitedef

import (
	"cmp"
	"strings"

	"github.com/assay/assay/conformance"
)

// SymptomsByLaw expands a table into [conformance.Suite.Symptoms]. A key lists laws without their protocol, as in "SEQ-001 ACK", where a
// group stands for those of its laws that no key names.
func SymptomsByLaw(protocol string, table map[string]conformance.Symptom) map[string]conformance.Symptom {
	named := map[string]conformance.Symptom{}
	for names, symptom := range table {
		for name := range strings.FieldsSeq(names) {
			named[name] = symptom
		}
	}
	byLaw := map[string]conformance.Symptom{}
	for _, law := range LawsOf(protocol) {
		_, name, _ := strings.Cut(law.ID, "-")
		group, _, _ := strings.Cut(name, "-")
		byLaw[law.ID] = cmp.Or(named[name], named[group])
	}
	return byLaw
}
