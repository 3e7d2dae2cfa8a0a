package lawtable

import (
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/corpus"
	"github.com/assay/assay/fuzz"
	"github.com/assay/assay/fuzz/mutants"
	"github.com/assay/assay/model/machines"
	"github.com/assay/assay/spec"
)

// Coverage collects the evidence for each law: cases, monitors, models, fuzz oracles with their vectors, race traces, and caught mutants.
func Coverage() (*conformance.Coverage, error) {
	var all []conformance.Evidence
	for _, s := range suites.All() {
		all = append(all, conformance.CaseEvidence(s.Cases)...)
		for _, e := range conformance.CaseEvidence(s.Generators) {
			e.Kind = conformance.ByFuzz
			all = append(all, e)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(suites.Watchers())) {
		for _, side := range []conformance.Side{conformance.ClientSide, conformance.ServerSide} {
			for _, law := range suites.Watchers()[name].Laws[side] {
				all = append(all, conformance.Evidence{Law: law, Kind: conformance.ByMonitor, Where: name + " " + side.String()})
			}
		}
	}
	for _, l := range machines.Laws() {
		all = append(all, conformance.Evidence{Law: l.Law, Kind: conformance.ByMachine, Where: l.Where})
	}
	for _, o := range fuzz.Oracles() {
		for _, law := range o.Laws {
			all = append(all, conformance.Evidence{Law: law, Kind: conformance.ByFuzz, Where: o.Target})
		}
	}
	vectors, err := citations()
	if err != nil {
		return nil, err
	}
	for _, v := range vectors {
		for _, law := range v.Laws {
			all = append(all, conformance.Evidence{Law: law, Kind: conformance.ByFuzz, Where: "vector " + v.Name})
		}
	}
	ways, err := fs.Glob(corpus.FS, "databus/races/*.yaml")
	if err != nil {
		return nil, err
	}
	for _, way := range ways {
		law := "DATABUS-" + strings.TrimSuffix(path.Base(way), ".yaml")
		all = append(all, conformance.Evidence{Law: law, Kind: conformance.ByFuzz, Where: "way " + law})
	}
	for _, protocol := range mutants.Protocols() {
		caught, err := mutants.Caught(protocol)
		if err != nil {
			return nil, err
		}
		for _, c := range caught {
			all = append(all, conformance.Evidence{Law: c.Law, Kind: conformance.ByMutant, Where: c.Mutant})
		}
	}
	return conformance.NewCoverage(all), nil
}

// Monitored reports whether a monitor checks the law.
func Monitored(l spec.Law, coverage *conformance.Coverage) bool {
	return len(coverage.Where(l.ID, conformance.ByMonitor)) > 0
}

// citations parses the embedded vectors once: they cannot change while the program runs.
var citations = sync.OnceValues(corpus.Citations)
