package application

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

// onlyRenames reports whether a difference is another destination in a MESSAGE, where that header tells the application nothing. Brokers
// commonly write their own form of the name there, such as /queue/jobs for jobs.
func onlyRenames(sc *scenario.Scenario, d *scripted.Difference) bool {
	return slices.Equal(d.Headers, []string{"destination"}) && !tellsDestinationsApart(sc)
}

// tellsDestinationsApart reports whether some connection subscribes to or gets messages from more than one name. Its application may
// then pick the handler of a message by the header.
func tellsDestinationsApart(sc *scenario.Scenario) bool {
	first := map[string]string{} // by connection
	for _, st := range sc.Steps {
		if !st.Sends("SUBSCRIBE") && !st.AwaitsMessage() {
			continue
		}
		for _, f := range st.Frames() {
			name := f.Get("destination")
			for _, conn := range st.Conns() {
				if first[conn] == "" {
					first[conn] = name
				} else if name != "" && name != first[conn] {
					return true
				}
			}
		}
	}
	return false
}
