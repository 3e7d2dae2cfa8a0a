package gauge

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
)

// A Meter reads all the gauges of a run.
type Meter struct {
	Sources []Source
	// Named are the names of the gauges that the user has chosen.
	Named []string
	// InProcess says that the server may run in this process, so that [OfRuntime] may show it too.
	InProcess bool
	// Initial is the reading from before the first case.
	Initial Reading
}

// Read reads every source.
func (m *Meter) Read(ctx context.Context) (Reading, error) {
	all := Reading{}
	for _, source := range m.Sources {
		some, err := source(ctx)
		if err != nil {
			return nil, err
		}
		for name, g := range some {
			if slices.ContainsFunc(m.Named, func(given string) bool { return Matches(given, name) }) {
				if g.Meaning == Counter {
					return nil, fmt.Errorf("the metrics page declares %s as a counter, which grows on any server: name a gauge", name)
				}
				g.Named, g.Meaning = true, Held
			}
			// A page may use a name of Assay's own, and neither number must be lost.
			if _, taken := all[name]; taken {
				name += " (on the page)"
			}
			all[name] = g
		}
	}
	return all, nil
}

// Missing returns an error if the user has named a gauge that is in none of the readings.
func (m *Meter) Missing(readings ...Reading) error {
	known := Reading{}
	for _, r := range readings {
		maps.Copy(known, r)
	}
	names := known.Names()
	for _, given := range m.Named {
		if slices.ContainsFunc(names, func(name string) bool { return Matches(given, name) }) {
			continue
		}
		for i, name := range names {
			names[i] = Metric(name)
		}
		names = slices.Compact(names)
		slices.SortStableFunc(names, func(a, b string) int {
			return levenshtein.ComputeDistance(given, a) - levenshtein.ComputeDistance(given, b)
		})
		return fmt.Errorf("no gauge is named %s; the nearest names are %s", given, strings.Join(names[:min(3, len(names))], ", "))
	}
	return nil
}
