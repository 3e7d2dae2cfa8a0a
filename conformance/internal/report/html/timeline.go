package html

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// A pageTimeline is a load test: its counts, and rows over one time axis.
type pageTimeline struct {
	Counts []conformance.Note
	Rows   []pageSeries
	Ticks  []string // evenly spaced, from the start to the end
}

// A pageSeries is one row of a timeline, in a box of 1000 by 100.
type pageSeries struct{ Name, Points string }

func timeline(t *view.Target) *pageTimeline {
	i := slices.IndexFunc(t.Cases, func(c view.Case) bool { return len(c.Timeline) > 0 })
	if i < 0 {
		return nil
	}
	samples, out := t.Cases[i].Timeline, &pageTimeline{}
	for _, n := range t.Cases[i].Notes {
		out.Counts = append(out.Counts, conformance.Note{Key: oneline.Safe(n.Key), Value: oneline.Safe(n.Value)})
	}
	end := max(samples[len(samples)-1].Seconds, 0.001)
	for row, name := range []string{"Messages a second", "Longest latency in ms", "Consumers dropped", "Broker restarts", "Anomalies"} {
		value := func(s conformance.Sample) float64 {
			return []float64{s.Rate, s.LatencyMS, float64(s.Faults), float64(s.Restarts), float64(s.Anomalies)}[row]
		}
		peak, from := 0.0, 0.0
		for _, s := range samples {
			peak = max(peak, value(s))
		}
		var points strings.Builder
		for _, s := range samples {
			to, y := 1000*s.Seconds/end, 98-96*value(s)/max(peak, 1)
			fmt.Fprintf(&points, "%.0f,%.0f %.0f,%.0f ", from, y, to, y)
			from = to
		}
		out.Rows = append(out.Rows, pageSeries{fmt.Sprintf("%s (peak %.0f)", name, peak), points.String()})
	}
	out.Ticks = ticks(end)
	return out
}

// ticks labels a time axis that ends at so many seconds.
func ticks(end float64) (labels []string) {
	for quarter := range 5 {
		labels = append(labels, fmt.Sprintf("%.1f s", end*float64(quarter)/4))
	}
	return labels
}
