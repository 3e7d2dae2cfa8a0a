package bridge

import (
	"context"
	"fmt"
	"slices"
	"time"

	"go.opentelemetry.io/otel/metric"
	"go.opentelemetry.io/otel/metric/noop"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/observe/otelsink"
)

// A refSeen holds a node's recorded signals and injected store failures. It survives restarts.
type refSeen struct {
	Refusal refusal
	Got     driver.SignalsReply
}

// observers returns an error if a word does not name a supported observer.
func observers(words []string) error {
	for _, word := range words {
		if !slices.Contains([]string{"panics", "slow", "copy", "none"}, word) {
			return &adapter.UnsupportedError{Reason: "an observer that is " + word}
		}
	}
	return nil
}

// bag returns the requested observers, followed by a recorder.
func (s *refSeen) bag(others []string) observe.Bag {
	if slices.Contains(others, "none") {
		return observe.NoObservability()
	}
	var bags []observe.Bag
	for i, other := range others {
		switch other {
		case "panics":
			bags = append(bags, observe.Bag{Logger: panicking{}, Metrics: panicking{}, Events: panicking{}, Tracer: panicking{}})
		case "slow":
			bags = append(bags, observe.Bag{Logger: slow{}, Metrics: slow{}, Events: slow{}, Tracer: slow{}})
		case "copy":
			bags = append(bags, s.recorder(i+1))
		}
	}
	return observe.Composite(append(bags, s.recorder(0))...)
}

// recorder returns observers that record every signal, tagged with the observer number given in by.
func (s *refSeen) recorder(by int) observe.Bag {
	r := recorder{s, by}
	return observe.Bag{Logger: r, Metrics: r, Events: r, Tracer: r}
}

// A recorder appends metrics, logs, events and spans to a refSeen.
type recorder struct {
	seen *refSeen
	by   int
}

// Count implements [observe.Metrics].
func (r recorder) Count(name string, l observe.Labels, n int64) {
	r.measure(name, "count", l, float64(n))
}

// Gauge implements [observe.Metrics].
func (r recorder) Gauge(name string, l observe.Labels, v int64) {
	r.measure(name, "gauge", l, float64(v))
}

// Observe implements [observe.Metrics].
func (r recorder) Observe(name string, l observe.Labels, ms float64) {
	r.measure(name, "sample", l, ms)
}

func (r recorder) measure(name, as string, l observe.Labels, v float64) {
	got := &r.seen.Got
	got.Measures = append(got.Measures, driver.Measurement{Name: name, As: as, Labels: labelsOf(l), Value: v, By: r.by})
}

// labelsOf returns the non-empty labels as a map.
func labelsOf(l observe.Labels) map[string]string {
	labels := map[string]string{}
	for _, k := range []observe.Label{observe.LabelObj, observe.LabelVerb, observe.LabelObjKind, observe.LabelCode} {
		if text := l.Value(k); text != "" {
			labels[string(k)] = text
		}
	}
	return labels
}

// Log implements [observe.Logger].
func (r recorder) Log(level observe.Level, msg string, f observe.Fields) {
	r.seen.Got.Logs = append(r.seen.Got.Logs, driver.LogLine{Level: level.String(), Msg: formatLog(msg, f), By: r.by})
}

// formatLog formats a log message and its fields as one line.
func formatLog(msg string, f observe.Fields) string {
	for _, text := range []string{f.Peer, f.Conn, f.Obj, f.ObjKind, f.Verb, f.ID, f.Code} {
		if text != "" {
			msg += " " + text
		}
	}
	if f.Err != nil {
		msg += ": " + f.Err.Error()
	}
	return msg
}

// Emit implements [observe.Events].
func (r recorder) Emit(e observe.Event) {
	got := &r.seen.Got
	got.Events = append(got.Events, driver.SeenEvent{Name: e.Name, Level: e.Level.String(), Obj: e.Obj, ID: e.ID, Code: e.Code, By: r.by})
}

// Start implements [observe.Tracer].
func (r recorder) Start(at time.Time, name string, f observe.Fields) observe.Span {
	s := span{r, driver.SeenSpan{Name: name, ID: f.ID, By: r.by}}
	s.note(at)
	return s
}

type span struct {
	r recorder
	driver.SeenSpan
}

func (s span) note(at time.Time) {
	s.At = at.UnixMilli() - driver.StartOfTime
	s.r.seen.Got.Spans = append(s.r.seen.Got.Spans, s.SeenSpan)
}

// Mark implements [observe.Span].
func (span) Mark(time.Time, string, observe.Fields) {}

// End implements [observe.Span].
func (s span) End(at time.Time, _ observe.Fields) {
	s.Ends = true
	s.note(at)
}

// panicking is an observer whose methods panic. Start panics only for an op's span, so that other spans reach Mark and End.
type panicking struct{}

func (panicking) Count(string, observe.Labels, int64)       { panic("an observer") }
func (panicking) Gauge(string, observe.Labels, int64)       { panic("an observer") }
func (panicking) Observe(string, observe.Labels, float64)   { panic("an observer") }
func (panicking) Log(observe.Level, string, observe.Fields) { panic("an observer") }
func (panicking) Emit(observe.Event)                        { panic("an observer") }

func (panicking) Mark(time.Time, string, observe.Fields) { panic("an observer") }
func (panicking) End(time.Time, observe.Fields)          { panic("an observer") }

func (panicking) Start(_ time.Time, name string, _ observe.Fields) observe.Span {
	if name == observe.SpanOp {
		panic("an observer")
	}
	return panicking{}
}

// slow is an observer that sleeps a millisecond in its calls.
type slow struct{}

func (slow) take()                                       { time.Sleep(time.Millisecond) }
func (s slow) Count(string, observe.Labels, int64)       { s.take() }
func (s slow) Gauge(string, observe.Labels, int64)       { s.take() }
func (s slow) Observe(string, observe.Labels, float64)   { s.take() }
func (s slow) Log(observe.Level, string, observe.Fields) { s.take() }
func (s slow) Emit(observe.Event)                        { s.take() }

func (s slow) Start(time.Time, string, observe.Fields) observe.Span { return s }
func (s slow) Mark(time.Time, string, observe.Fields)               { s.take() }
func (s slow) End(time.Time, observe.Fields)                        { s.take() }

// signals returns and clears the signals recorded since the last call.
func (b *nodeBridge) signals(q driver.NodeRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	got := n.Seen.Got
	n.Seen.Got = driver.SignalsReply{}
	return driver.SignalsReply{
		Measures: append([]driver.Measurement{}, got.Measures...), Logs: append([]driver.LogLine{}, got.Logs...), Events: append([]driver.SeenEvent{}, got.Events...),
		Spans: append([]driver.SeenSpan{}, got.Spans...),
	}, nil
}

// sink records measurements in one of the built-in metrics sinks.
func (b *nodeBridge) sink(q driver.SinkRequest) (any, error) {
	switch q.Sink {
	case "memory":
		return memorySink(q)
	case "telemetry":
		return telemetrySink(q)
	}
	return nil, &adapter.UnsupportedError{Reason: "sink " + q.Sink}
}

// feed records the requested measurements in the given metrics sink.
func feed(q driver.SinkRequest, to observe.Metrics) error {
	for _, m := range q.Make {
		for i := range m.Times {
			var l observe.Labels
			switch m.Label {
			case "obj":
				l.Obj = m.Prefix + fmt.Sprint(i)
			case "code":
				l.Code = m.Prefix + fmt.Sprint(i)
			case "":
			default:
				return fmt.Errorf("a label %q", m.Label)
			}
			switch m.As {
			case "count":
				to.Count(m.Name, l, int64(m.Value))
			case "gauge":
				to.Gauge(m.Name, l, int64(m.Value))
			case "sample":
				to.Observe(m.Name, l, m.Value)
			default:
				return fmt.Errorf("a measure of kind %q", m.As)
			}
		}
	}
	return nil
}

func memorySink(q driver.SinkRequest) (any, error) {
	var m observe.InMemory
	if err := feed(q, &m); err != nil {
		return nil, err
	}
	s := m.Snapshot()
	if q.Spoil {
		spoil(s.Counters)
		spoil(s.Gauges)
		for i := range s.Histograms {
			s.Histograms[i] = observe.Histogram{}
		}
		s = m.Snapshot()
	}
	r := driver.SinkReply{Kept: len(s.Counters) + len(s.Gauges) + len(s.Histograms), Dropped: int(s.Dropped), Series: []driver.Measurement{}}
	named := s.Named(q.Named)
	for _, c := range named.Counters {
		r.Series = append(r.Series, driver.Measurement{Name: c.Name, As: "count", Labels: labelsOf(c.Labels), Value: float64(c.Value)})
	}
	for _, g := range named.Gauges {
		r.Series = append(r.Series, driver.Measurement{Name: g.Name, As: "gauge", Labels: labelsOf(g.Labels), Value: float64(g.Value)})
	}
	for _, h := range named.Histograms {
		r.Series = append(r.Series, driver.Measurement{Name: h.Name, As: "sample", Labels: labelsOf(h.Labels), Value: h.Sum})
	}
	return r, nil
}

// spoil zeroes the samples of a snapshot, which must not affect the sink that they came from.
func spoil(all []observe.Sample) {
	for i := range all {
		all[i] = observe.Sample{}
	}
}

func telemetrySink(q driver.SinkRequest) (any, error) {
	r := driver.SinkReply{Series: []driver.Measurement{}}
	m, err := otelsink.NewMetrics(countingMeter{handed: &r.Handed})
	if err != nil {
		return nil, err
	}
	if err := feed(q, m); err != nil {
		return nil, err
	}
	r.Kept = m.Remembered()
	return r, nil
}

// countingMeter is an OpenTelemetry meter that counts the measurements it receives.
type countingMeter struct {
	noop.Meter
	handed *int
}

func (m countingMeter) Int64Counter(string, ...metric.Int64CounterOption) (metric.Int64Counter, error) {
	return handedCount{handed: m.handed}, nil
}

func (m countingMeter) Int64Gauge(string, ...metric.Int64GaugeOption) (metric.Int64Gauge, error) {
	return handedGauge{handed: m.handed}, nil
}

type handedCount struct {
	noop.Int64Counter
	handed *int
}

func (c handedCount) Add(context.Context, int64, ...metric.AddOption) { *c.handed++ }

type handedGauge struct {
	noop.Int64Gauge
	handed *int
}

func (g handedGauge) Record(context.Context, int64, ...metric.RecordOption) { *g.handed++ }
