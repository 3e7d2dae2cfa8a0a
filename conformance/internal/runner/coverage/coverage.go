// Package coverage tells which cases, models, fuzz targets and mutants stand behind each law.
//
// This package serves the command assay laws and Assay's own tests. Users do not need it.
package coverage

import (
	"slices"

	"github.com/assay/assay/spec"
)

// The kinds of evidence that a law can have.
const (
	ByCase    = "case"    // a case of a suite cites it
	ByMachine = "machine" // an invariant or transition of a model checks it
	ByFuzz    = "fuzz"    // the oracle of a fuzz target, or a vector in its corpus, checks it
	ByMonitor = "monitor" // a monitor checks it in every case, and in watched traffic
	ByMutant  = "mutant"  // a mutant that breaks it is caught by a check that cites it
)

// Kinds returns the kinds of evidence in the order of the columns of a coverage matrix.
func Kinds() []string { return []string{ByCase, ByMachine, ByFuzz, ByMutant, ByMonitor} }

// Evidence is one case, invariant, fuzz target or mutant that covers a law.
type Evidence struct {
	Law   string
	Kind  string
	Where string // case id, invariant, fuzz target or mutant
}

// Coverage holds the evidence for each law. It is computed from the checks that cite the law.
type Coverage struct {
	laws map[string]map[string][]string
}

// NewCoverage collects evidence.
func NewCoverage(evidence []Evidence) *Coverage {
	c := &Coverage{laws: map[string]map[string][]string{}}
	for _, e := range evidence {
		if c.laws[e.Law] == nil {
			c.laws[e.Law] = map[string][]string{}
		}
		if list := c.laws[e.Law][e.Kind]; !slices.Contains(list, e.Where) {
			c.laws[e.Law][e.Kind] = append(list, e.Where)
		}
	}
	return c
}

// Where returns a law's evidence of one kind, in the order in which it was collected.
func (c *Coverage) Where(law, kind string) []string { return c.laws[law][kind] }

// Decided reports whether a case, a model or a fuzz oracle cites the law.
func (c *Coverage) Decided(law string) bool {
	return len(c.Where(law, ByCase))+len(c.Where(law, ByMachine))+len(c.Where(law, ByFuzz)) > 0
}

// Proven reports whether the law is decided and a mutant that breaks it was caught.
func (c *Coverage) Proven(law string) bool {
	return c.Decided(law) && len(c.Where(law, ByMutant)) > 0
}

// Undecided returns the MUST and REFERENCE laws in laws that are not [Coverage.Decided]. Laws about documents are left out, since they
// cannot be checked automatically.
func (c *Coverage) Undecided(laws []spec.Law) []spec.Law { return unmet(laws, c.Decided) }

// Unproven returns the MUST and REFERENCE laws in laws that are not [Coverage.Proven]. It leaves out laws that no mutant of Assay can
// break: laws about documents, and decided laws that record the behaviour of other software.
func (c *Coverage) Unproven(laws []spec.Law) []spec.Law {
	return slices.DeleteFunc(unmet(laws, c.Proven), func(l spec.Law) bool { return l.Kind == spec.Record && c.Decided(l.ID) })
}

func unmet(laws []spec.Law, holds func(law string) bool) []spec.Law {
	var out []spec.Law
	for _, l := range laws {
		if l.Active() && l.Kind != spec.Document && (l.Level == spec.Must || l.Level == spec.Reference) && !holds(l.ID) {
			out = append(out, l)
		}
	}
	return out
}
