package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// sink records measurements in one of the target's built-in metrics sinks.
func sink(t *driver.T, q driver.SinkRequest) (r driver.SinkReply) {
	t.MustAsk("sink", q, &r)
	return r
}

// manySeries exceeds the number of series that a sink may keep.
const manySeries = 20_000

// observeSinkCases test the built-in metrics sinks.
func observeSinkCases() []conformance.Case {
	names := driver.SinkSeries{Name: "substrate.outbox.depth", As: "gauge", Label: "obj", Prefix: "o", Times: manySeries, Value: 1}
	codes := driver.SinkSeries{Name: "substrate.futile", As: "count", Label: "code", Prefix: "c", Times: manySeries, Value: 1}
	denied := driver.SinkSeries{Name: "substrate.authorize.denied", As: "count", Label: "code", Prefix: "d", Times: manySeries, Value: 1}
	bounded := suitedef.Laws("SUBSTRATE-OBSERVE-013")
	const law, most = "SUBSTRATE-OBSERVE-013", 16_384
	return []conformance.Case{
		driver.Case("observe/memory-sink-is-bounded", "the sink in memory keeps 16384 series and counts what it drops", bounded, suitedef.Needs(driver.Sinks), func(t *driver.T) {
			for name, makes := range map[string][]driver.SinkSeries{"names": {names}, "codes": {codes}, "both": {codes, names}, "two counters": {codes, denied}} {
				r := sink(t, driver.SinkRequest{Sink: "memory", Make: makes})
				t.Check(r.Kept <= most, law, "a bounded number of series, whatever arrives", fmt.Sprintf("at most %d of %s", most, name), fmt.Sprint(r.Kept))
				t.Equal(law, "what is dropped is counted: "+name, manySeries*len(makes), r.Kept+r.Dropped)
			}
		}),
		driver.Case("observe/memory-sink-goes-on", "a series that is kept is counted on when the sink is full", bounded, suitedef.Needs(driver.Sinks), func(t *driver.T) {
			more := codes
			more.Times = 3
			r := sink(t, driver.SinkRequest{Sink: "memory", Make: []driver.SinkSeries{more, codes, more}, Named: "substrate.futile"})
			values := map[string]float64{}
			for _, m := range r.Series {
				values[m.Labels["code"]] = m.Value
			}
			t.Equal(law, "existing series are still updated when the sink is full", []float64{3, 3, 3, 1}, []float64{values["c0"], values["c1"], values["c2"], values["c3"]})
		}),
		driver.Case("observe/memory-sink-makes-room", "gauges at 0 make room for others", bounded, suitedef.Needs(driver.Sinks), func(t *driver.T) {
			idle, busy := names, names
			idle.Value, busy.Prefix, busy.Times = 0, "busy", 10
			r := sink(t, driver.SinkRequest{Sink: "memory", Make: []driver.SinkSeries{idle, busy}, Named: "substrate.outbox.depth"})
			t.Equal(law, "gauges at 0 are evicted before a new series is dropped", 0, r.Dropped)
			kept := 0
			for _, m := range r.Series {
				if m.Value == 1 {
					kept++
				}
			}
			t.Equal(law, "the gauges that are not at 0 are there", 10, kept)
			t.Check(r.Kept <= most, law, "a bounded number of series", fmt.Sprint("at most ", most), fmt.Sprint(r.Kept))
		}),
		driver.Case("observe/telemetry-sink-is-bounded", "the OpenTelemetry sink remembers 4096 sets of labels and hands everything on", bounded, suitedef.Needs(driver.Sinks), func(t *driver.T) {
			r := sink(t, driver.SinkRequest{Sink: "telemetry", Make: []driver.SinkSeries{names, codes}})
			t.Check(r.Kept <= 4096, law, "a bounded number of label sets", "at most 4096", fmt.Sprint(r.Kept))
			t.Equal(law, "measurements whose label set is not cached are still forwarded", 2*manySeries, r.Handed)
		}),
		driver.Case("observe/snapshot", "a snapshot is a copy, which can be filtered by name", suitedef.Laws("SUBSTRATE-OBSERVE-001"), suitedef.Needs(driver.Sinks), func(t *driver.T) {
			few, other, lap := names, codes, driver.SinkSeries{Name: "substrate.ack.latency_ms", As: "sample", Times: 2, Value: 5}
			few.Times, few.Value, other.Times = 3, 7, 2
			for _, spoil := range []bool{false, true} {
				for named, want := range map[string][]string{
					few.Name:   {"outbox.depth obj=o0 =7", "outbox.depth obj=o1 =7", "outbox.depth obj=o2 =7"},
					other.Name: {"futile code=c0 +1", "futile code=c1 +1"},
					lap.Name:   {"ack.latency_ms <10"},
					"nothing":  {},
				} {
					r := sink(t, driver.SinkRequest{Sink: "memory", Make: []driver.SinkSeries{few, other, lap}, Named: named, Spoil: spoil})
					got := []string{}
					for _, m := range r.Series {
						got = append(got, m.String())
					}
					t.Equal("SUBSTRATE-OBSERVE-001", fmt.Sprintf("a consistent copy to filter by name, overwritten before: %v", spoil), want, got)
				}
			}
		}),
	}
}
