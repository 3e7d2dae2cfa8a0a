package wire

import (
	"testing"

	"github.com/assay/assay/conformance/internal/scenario"
)

func TestAHeadlineNamesOnlyWhatTheLeastExchangeHas(t *testing.T) {
	for want, f := range []*Frame{0: NewFrame("SEND", "destination", "q"), 1: NewFrame("SEND", "destination", "q", "destination", "r")} {
		st := step{Frame: *f, id: 1, Packing: scenario.Packing{Version: "1.2"}}
		m := &minimiser{class: refusal, Shrinker: shrinkerOf(&scenario.Scenario{Steps: []scenario.Step{st.inScenario(witness)}}), needs: []need{repeatNeed}}
		if needs := m.conclude(&anomaly{step: &sent{step: st}}); len(needs) != want {
			t.Errorf("%s: %d conditions, want %d", f, len(needs), want)
		}
	}
}
