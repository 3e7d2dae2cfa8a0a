package diagnosis

import (
	"testing"

	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/record"
	"github.com/assay/assay/conformance/stomptest/internal/validity"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

func TestAHeadlineNamesOnlyWhatTheLeastExchangeHas(t *testing.T) {
	for want, f := range []*wire.Frame{0: wire.NewFrame("SEND", "destination", "q"), 1: wire.NewFrame("SEND", "destination", "q", "destination", "r")} {
		st := record.Step{Frame: *f, ID: 1, Packing: scenario.Packing{Version: "1.2"}}
		m := &minimiser{class: judge.Refusal, Shrinker: shrinkerOf(&scenario.Scenario{Steps: []scenario.Step{inScenario(st, witness)}}), needs: []need{repeatNeed}}
		if needs := m.conclude(&judge.Anomaly{Step: &judge.Sent{Sent: validity.Sent{Step: st}}}); len(needs) != want {
			t.Errorf("%s: %d conditions, want %d", f, len(needs), want)
		}
	}
}
