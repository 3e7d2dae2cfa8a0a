package property

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// Written returns the case of a user's scenario that begins with the line "model". It returns an error if a step would make no sense on
// any broker.
func Written(prefix string, sc *scenario.Scenario) (conformance.Case, error) {
	steps := generator.Reconnecting(sc.Steps)
	if !slices.ContainsFunc(steps, func(st step) bool { return st.Frame.Command != "" }) {
		return conformance.Case{}, fmt.Errorf("%s:%d: the scenario sends no frame, so it could not fail", sc.File, sc.Line)
	}
	if at := firstSenseless(steps, sc.Versions); at >= 0 {
		return conformance.Case{}, fmt.Errorf("%s:%d: the model cannot follow this step here; see the steps under model in docs/scenarios-reference.md", sc.File, steps[at].Line)
	}
	p := preset{
		id: prefix + sc.Name, title: cmp.Or(sc.Title, sc.Name), peers: session.MaxPeers, anyVersion: true, hasDoubts: true,
		needs: conformance.Needs{Options: sc.Needs, Transports: sc.Transports},
	}
	c := p.asCase()
	c.Explores, c.Versions, c.Alone, c.Waits = false, sc.Versions, sc.Alone, session.Pauses(steps)
	if slices.ContainsFunc(steps, session.Floods) {
		c.Waits += guide.FloodTime
	}
	c.Run = func(_ context.Context, t *conformance.T) {
		x := newSearch(t, p)
		if at := generator.FirstImpossible(x.Abilities, steps); at >= 0 {
			t.Unsupported("%s:%d: the broker lacks what this step needs", sc.File, steps[at].Line)
		}
		t.Untested(x.laws()...) // one session tests few of them, and nothing says which
		x.repeat(counterexample{}, []stored.Session{steps}, 0)
	}
	return c, nil
}

// firstSenseless returns the index of the first step that no broker could take in any of the versions; -1 if there is none.
func firstSenseless(steps []step, versions []string) (at int) {
	if versions == nil {
		versions = traits.AllVersions
	}
	for _, v := range versions {
		for _, webSocket := range []bool{false, true} {
			late := v != "1.0"
			everything := session.Abilities{
				Peers: session.MaxPeers, Version: v, Acks: true, Individual: late, Nack: late, Txs: true, Topics: true, Beats: late, Floods: true,
				Binary: late, Stream: true, WebSocket: webSocket,
			}
			first := generator.FirstImpossible(everything, steps)
			if first < 0 {
				return -1
			}
			at = max(at, first)
		}
	}
	return at
}
