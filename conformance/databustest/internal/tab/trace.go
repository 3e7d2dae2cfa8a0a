package tab

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// traceWindow is the default length of a metrics window, in ms.
const traceWindow = 5000

// traceCases cover trace events and metrics.
func traceCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("trace/off", "a bus tells nothing unless it is asked to",
			suitedef.Laws("DATABUS-TRACE-001"), suitedef.Needs(driver.Traces), tracesNothing),
		driver.Case("trace/passive", "a bus that tells does the same at the same time, also where telling throws",
			suitedef.Laws("DATABUS-TRACE-001"), suitedef.Needs(driver.Traces), tracesPassively),
		driver.Case("trace/windows", "metrics come every 5000 ms, for a window in which something came",
			suitedef.Laws("DATABUS-TRACE-002"), suitedef.Needs(driver.Traces), windows),
		driver.Case("trace/other-window", "a window of the application's is kept",
			suitedef.Laws("DATABUS-TRACE-002"), suitedef.Needs(driver.Traces), otherWindow),
		driver.Case("trace/counts", "a window counts publications and calls of handlers",
			suitedef.Laws("DATABUS-TRACE-002"), suitedef.Needs(driver.Traces), counts),
		driver.Case("trace/hide", "the window of a page that hides is lost",
			suitedef.Laws("DATABUS-TRACE-002"), suitedef.Needs(driver.Traces), windowLost),
		driver.Case("trace/latency", "average, percentiles and maximum are of the latencies of one window",
			suitedef.Laws("DATABUS-TRACE-002"), suitedef.Needs(driver.Traces, driver.SlowHandler), latencies),
		driver.Case("trace/buckets", "a percentile is the middle of one of twenty buckets of 50 ms",
			suitedef.Laws("DATABUS-TRACE-002"), suitedef.Needs(driver.Traces, driver.SlowHandler), latencyBuckets),
	}
}

// traced starts a tab with tracing enabled and subscribes it to the topics.
func traced(t *driver.T, q driver.TabRequest, topics ...string) (*driver.Origin, *driver.Tab) {
	o := t.Origin()
	q.Trace = true
	a := o.TabWith("A", q)
	a.Start()
	for _, topic := range topics {
		a.Subscribe(topic)
	}
	o.Drain()
	return o, a
}

// measured returns the trace effects that carry metrics.
func measured(ds driver.Effects) driver.Effects {
	return ds.Of(driver.DidTrace).Where(func(d *driver.Effect) bool { return d.Metrics != nil })
}

func tracesNothing(t *driver.T) {
	const law = "DATABUS-TRACE-001"
	o, a, _, c := ownedByA(t, driver.OriginRequest{}, "x")
	a.Emit("x", "1")
	c.Publish("x", "2")
	o.Advance(3 * traceWindow)
	a.PageHide()
	o.Settle()
	t.Equal(law, "trace events emitted with tracing disabled", "nothing", o.All.Of(driver.DidTrace).String())
}

// shown summarizes effects so that two clusters can be compared, omitting ids and trace events.
func shown(ds driver.Effects) []string {
	out := []string{}
	for _, d := range ds {
		if d.Kind != driver.DidTrace {
			out = append(out, fmt.Sprintf("%d %s %s", d.At, driver.StepOf(d), d.Data))
		}
	}
	return out
}

func tracesPassively(t *driver.T) {
	const law = "DATABUS-TRACE-001"
	o := t.Origin()
	var rooms [3][2]*driver.Tab
	for n, q := range []driver.TabRequest{{}, {Trace: true}, {Trace: true, BadTrace: true}} {
		for m := range rooms[n] {
			q.ClusterKey = fmt.Sprintf("room%d", n)
			rooms[n][m] = o.TabWith(fmt.Sprintf("%c%d", 'A'+m, n), q)
		}
	}
	for _, do := range []func(a, b *driver.Tab){
		func(a, b *driver.Tab) { a.Start(); b.Start(); o.Drain() },
		func(a, b *driver.Tab) { b.Subscribe("x"); o.Drain() },
		func(a, b *driver.Tab) { a.Throw("x", "bad"); a.Subscribe("x"); o.Drain() },
		func(a, b *driver.Tab) { a.Emit("x", "1"); o.Drain() },
		func(a, b *driver.Tab) { b.Publish("x", "2"); o.Drain() },
		func(a, b *driver.Tab) { b.Visibility("hidden"); o.Drain() },
		func(a, b *driver.Tab) { a.PageHide(); o.Drain() },
		func(a, b *driver.Tab) { b.Emit("x", "3"); o.Drain() },
		func(a, b *driver.Tab) { a.PageShow(); o.Drain() },
		func(a, b *driver.Tab) { a.Stop(); o.Drain() },
	} {
		for n := range rooms {
			if n > 0 {
				o.Throws = law // the same step threw nothing in the cluster without tracing
			}
			do(rooms[n][0], rooms[n][1])
		}
		o.Throws = ""
		o.Advance(700)
	}
	o.Advance(2 * traceWindow)
	t.Check(len(measured(o.All.By(rooms[1][1]))) > 0, law, "a bus with tracing enabled emits metrics", "metrics", "none")
	for n := range rooms {
		for m := range rooms[n] {
			want, got := shown(o.All.By(rooms[0][m])), shown(o.All.By(rooms[n][m]))
			t.Check(slices.Equal(want, got), law, "a bus behaves the same with and without tracing", fmt.Sprint(want), fmt.Sprint(got))
		}
	}
}

// windowsAt returns the times at which metrics were reported, in ms from the start of the case.
func windowsAt(ds driver.Effects) []int64 {
	at := []int64{}
	for _, d := range measured(ds) {
		at = append(at, d.At-driver.StartTime)
	}
	return at
}

func windows(t *driver.T) {
	const law = "DATABUS-TRACE-002"
	o, a := traced(t, driver.TabRequest{}, "x")
	a.Emit("x", "1")
	t.Equal(law, "the windows of 4999 ms", []int64{}, windowsAt(o.Pass(traceWindow-1)))
	t.Equal(law, "the first window", []int64{5000}, windowsAt(o.Pass(1)))
	t.Equal(law, "a window in which nothing came", []int64{}, windowsAt(o.Pass(traceWindow)))
	a.Emit("x", "2")
	a.Emit("x", "3")
	did := o.Pass(traceWindow)
	t.Equal(law, "the third window", []int64{15_000}, windowsAt(did))
	for _, d := range measured(did) {
		t.Equal(law, "the received count covers only the current metrics window", 2, d.Metrics.Received)
	}
}

func otherWindow(t *driver.T) {
	const law = "DATABUS-TRACE-002"
	o, a := traced(t, driver.TabRequest{Window: 800}, "x")
	a.Emit("x", "1")
	t.Equal(law, "the windows of 799 ms", []int64{}, windowsAt(o.Pass(799)))
	t.Equal(law, "the window of 800 ms", []int64{800}, windowsAt(o.Pass(1)))
}

func counts(t *driver.T) {
	const law = "DATABUS-TRACE-002"
	o, a := traced(t, driver.TabRequest{}, "x", "y")
	a.Handle("x", "second")
	for _, topic := range []string{"x", "y", "x"} {
		a.Emit(topic, "1")
	}
	got := measured(o.Pass(traceWindow))
	if !t.Check(len(got) == 1, law, "one window", "one", got.String()) {
		return
	}
	m := got[0].Metrics
	t.Equal(law, "the publications", 3, m.Received)
	// The law allows counting either handler calls or publications.
	t.Check(m.Dispatched == 5 || m.Dispatched == 3, law, "what is dispatched", "5 calls or 3 publications", fmt.Sprint(m.Dispatched))
	t.Equal(law, "the samples", m.Dispatched, m.Samples)
	t.Check(m.Max == 0 || m.Max == 25, law, "the longest latency, or the middle of its bucket", "0 or 25", fmt.Sprint(m.Max))
	t.Equal(law, "the average", 0, m.Average)
	percentile(t, law, "P50", 0, m.P50, false)
	percentile(t, law, "P95", 0, m.P95, false)
}

// percentile checks that got is the midpoint of the latency's bucket, or the latency itself, which trace/buckets alone reports as a detail.
func percentile(t *driver.T, law, name string, latency, got int64, detail bool) {
	want, reason := min(latency/50, 19)*50+25, name+" of a latency of "+fmt.Sprint(latency)+" ms"
	switch {
	case got != latency:
		t.Equal(law, reason, want, got)
	case detail:
		t.Detail(law, reason, want, got, exactPercentiles)
	default:
		t.Original(law, reason, want, got)
	}
}

func windowLost(t *driver.T) {
	const law = "DATABUS-TRACE-002"
	o, a := traced(t, driver.TabRequest{}, "x")
	o.Pass(1000)
	a.Emit("x", "1")
	a.PageHide()
	a.PageShow()
	o.Drain()
	t.Detail(law, "the windows that follow", []int64{}, windowsAt(o.Advance(3*traceWindow)), keepsWindow)
	a.Emit("x", "2")
	did := measured(o.Advance(traceWindow))
	t.Check(len(did) == 1 && did[0].Metrics.Received == 1, law, "the next window counts what came in it", "one publication", did.String())
}

// timesHandlers marks the case unsupported if the target's latency excludes the time spent in handlers, the only time that passes here.
// The laws do not say where a latency measurement ends.
func timesHandlers(t *driver.Tab) {
	t.Slow("probe", "probe", 100)
	t.Emit("probe", "1")
	if got := measured(t.Origin.Pass(100_000)); len(got) == 1 && got[0].Metrics.Max < 100 {
		t.Origin.T.Unsupported("the target's latency metric excludes the time spent in handlers")
	}
}

func latencies(t *driver.T) {
	const law = "DATABUS-TRACE-002"
	o, a := traced(t, driver.TabRequest{Window: 100_000})
	timesHandlers(a)
	a.Slow("fast", "fast", 10)
	a.Slow("slow", "slow", 420)
	for n := range 10 {
		if n%5 < 3 {
			a.Emit("fast", "1")
		} else {
			a.Emit("slow", "1")
		}
	}
	got := measured(o.Pass(100_000))
	if !t.Check(len(got) == 1, law, "one window", "one", got.String()) {
		return
	}
	m := got[0].Metrics
	t.Equal(law, "the samples", 10, m.Samples)
	t.Equal(law, "the average of 6 times 10 and 4 times 420 ms", 174, m.Average)
	t.Equal(law, "the longest latency", 420, m.Max)
	percentile(t, law, "P50", 10, m.P50, false)
	percentile(t, law, "P95", 420, m.P95, false)
}

func latencyBuckets(t *driver.T) {
	const law = "DATABUS-TRACE-002"
	o, a := traced(t, driver.TabRequest{Window: 100_000})
	timesHandlers(a)
	for _, ms := range []int64{0, 49, 50, 99, 100, 949, 950, 999, 1000, 3000} {
		topic := fmt.Sprintf("t%d", ms)
		a.Slow(topic, topic, ms)
		a.Emit(topic, "1")
		got := measured(o.Pass(100_000))
		if !t.Check(len(got) == 1, law, "one window", "one", got.String()) {
			return
		}
		percentile(t, law, "P50", ms, got[0].Metrics.P50, true)
		percentile(t, law, "P95", ms, got[0].Metrics.P95, true)
		t.Equal(law, "the longest latency", ms, got[0].Metrics.Max)
	}
}
