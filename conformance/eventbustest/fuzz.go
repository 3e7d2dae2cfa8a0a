package eventbustest

import (
	"cmp"
	"slices"
	"testing"
	"unicode/utf8"

	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/bus"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/eventbusmodel"
)

// FuzzBus plays generated histories to a bus and checks them against the model.
func FuzzBus(f *testing.F, newBus Factory, o suitetest.Options) {
	cfg := o.Config(suitetest.InGo())
	cfg.Adapter = bridge.Serve("a bus in Go", newBus, bridge.Extras{})
	suitetest.Fuzz(f, bus.Suite(), cfg)
}

// FuzzParser checks an SSE parser against the model of the HTML standard. parse returns the events of a whole body; it may skip
// t for a known defect. An empty type counts as "message". On a body that is not UTF-8 the parser must only not panic.
func FuzzParser(f *testing.F, parse func(t *testing.T, body []byte) []eventbusmodel.StreamEvent) {
	suitetest.AddSeeds(f, "sse")
	f.Fuzz(func(t *testing.T, body []byte) {
		got := parse(t, slices.Clone(body))
		if !utf8.Valid(body) || len(body) > 4<<10 {
			return // parsers have size limits of their own
		}
		for i := range got {
			got[i].Type = cmp.Or(got[i].Type, "message")
		}
		if want := eventbusmodel.ParseStream(body).Events; !slices.Equal(want, got) {
			t.Fatalf("%q\n model: %q\nparser: %q", body, want, got)
		}
	})
}
