package view

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/report/plain"
)

// productAndVersion matches the beginning of a server header: ActiveMQ-Artemis/2.57.0.
var productAndVersion = regexp.MustCompile(`^([^/ ]+)/(\d+(?:\.\d+)?)(\S*)`)

// shortLabels names targets for the heads of columns, as in "Artemis 2.57". A name grows only if another target has it too.
func shortLabels(targets []*Target) []string {
	choices := make([][]string, len(targets))
	for i, t := range targets {
		h := t.Header
		names := []string{plain.ShortName(h.Name)}
		if m := productAndVersion.FindStringSubmatch(h.Software); m != nil && h.Name == h.Target {
			product := plain.Short(strings.TrimPrefix(m[1], "ActiveMQ-"), 30)
			names = []string{product + " " + m[2], product + " " + m[2] + plain.Short(m[3], 20)}
		} else if h.Software != "" && h.Name == h.Target {
			names = []string{plain.Short(h.Software, 30)}
		}
		if address := plain.ShortName(h.Target); address != names[0] {
			names = append(names, names[0]+" at "+address)
		}
		choices[i] = append(names, fmt.Sprintf("%s #%d", names[0], i+1))
	}
	labels := make([]string, len(targets))
	for i, own := range choices {
		others := slices.Concat(slices.Concat(choices[:i]...), slices.Concat(choices[i+1:]...))
		labels[i] = own[len(own)-1]
		if at := slices.IndexFunc(own, func(name string) bool { return !slices.Contains(others, name) }); at >= 0 {
			labels[i] = own[at]
		}
	}
	return labels
}
