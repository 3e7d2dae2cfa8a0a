package observe

import (
	"cmp"
	"slices"
	"sync"
)

// DefaultSeries is how many series an [InMemory] keeps.
const DefaultSeries = 16384

// InMemory keeps metrics for a dashboard or a test. The zero value is ready and keeps at most [DefaultSeries] series. When it is full,
// gauges at 0 are evicted; if there are none, measurements of a new series are dropped and counted.
type InMemory struct {
	// MaxSeries bounds the number of series (SUBSTRATE-OBSERVE-013); 0: DefaultSeries. It must not be changed after the first use.
	MaxSeries int

	mu         sync.Mutex
	counters   map[series]int64
	gauges     map[series]int64
	histograms map[series]*Histogram
	zeros      int // number of gauges whose value is 0
	dropped    int64
}

type series struct {
	name string
	Labels
}

// A Sample is the value of a counter or a gauge.
type Sample struct {
	Name string
	Labels
	Value int64
}

// A Histogram aggregates samples, in milliseconds.
type Histogram struct {
	Name string
	Labels
	Count         int64
	Sum, Min, Max float64
	Buckets       [BucketCount]int64 // not cumulative; the last counts samples above the highest of [Bounds]
}

// BucketCount is the number of buckets of a [Histogram].
const BucketCount = 16

// Bounds returns the inclusive upper bounds of a [Histogram]'s buckets, in milliseconds. The last bucket is unbounded.
func Bounds() [BucketCount - 1]float64 {
	return [...]float64{1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10000, 30000, 60000}
}

// Count implements [Metrics].
func (m *InMemory) Count(name string, l Labels, n int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	k := series{name, l}
	if _, ok := m.counters[k]; !ok && !m.room() {
		return
	}
	if m.counters == nil {
		m.counters = map[series]int64{}
	}
	m.counters[k] += n
}

// Gauge implements [Metrics].
func (m *InMemory) Gauge(name string, l Labels, value int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	k := series{name, l}
	old, ok := m.gauges[k]
	if !ok && !m.room() {
		return
	}
	if ok && old == 0 {
		m.zeros--
	}
	if value == 0 {
		m.zeros++
	}
	if m.gauges == nil {
		m.gauges = map[series]int64{}
	}
	m.gauges[k] = value
}

// Observe implements [Metrics].
func (m *InMemory) Observe(name string, l Labels, ms float64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	k := series{name, l}
	h := m.histograms[k]
	if h == nil {
		if !m.room() {
			return
		}
		if m.histograms == nil {
			m.histograms = map[series]*Histogram{}
		}
		h = &Histogram{Name: name, Labels: l, Min: ms, Max: ms}
		m.histograms[k] = h
	}
	h.Count++
	h.Sum += ms
	h.Min, h.Max = min(h.Min, ms), max(h.Max, ms)
	bounds := Bounds()
	bucket, _ := slices.BinarySearch(bounds[:], ms)
	h.Buckets[bucket]++
}

// room reports whether a new series fits, evicting gauges at 0 if necessary, and otherwise counts the measurement as dropped. Peers
// choose object names, so the gauges of empty outboxes must not accumulate (SUBSTRATE-LIMIT-005).
func (m *InMemory) room() bool {
	limit := m.MaxSeries
	if limit <= 0 {
		limit = DefaultSeries
	}
	if len(m.counters)+len(m.gauges)+len(m.histograms) < limit {
		return true
	}
	if m.zeros > 0 {
		for k, v := range m.gauges {
			if v == 0 {
				delete(m.gauges, k)
			}
		}
		m.zeros = 0
		return true
	}
	m.dropped++
	return false
}

// A Snapshot is a copy of all metrics as they were at one moment, sorted by name and labels. The caller owns it.
type Snapshot struct {
	Counters   []Sample
	Gauges     []Sample
	Histograms []Histogram
	Dropped    int64 // measurements dropped because of MaxSeries
}

// Snapshot copies the metrics.
func (m *InMemory) Snapshot() Snapshot {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := Snapshot{Counters: samples(m.counters), Gauges: samples(m.gauges), Dropped: m.dropped}
	for _, h := range m.histograms {
		s.Histograms = append(s.Histograms, *h)
	}
	slices.SortFunc(s.Histograms, func(a, b Histogram) int { return compare(series{a.Name, a.Labels}, series{b.Name, b.Labels}) })
	return s
}

func samples(of map[series]int64) []Sample {
	var all []Sample
	for k, v := range of {
		all = append(all, Sample{k.name, k.Labels, v})
	}
	slices.SortFunc(all, func(a, b Sample) int { return compare(series{a.Name, a.Labels}, series{b.Name, b.Labels}) })
	return all
}

func compare(a, b series) int {
	return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.Obj, b.Obj), cmp.Compare(a.Verb, b.Verb),
		cmp.Compare(a.ObjKind, b.ObjKind), cmp.Compare(a.Code, b.Code))
}

// Named returns the part of s that has the given name.
func (s Snapshot) Named(name string) Snapshot {
	var part Snapshot
	for _, c := range s.Counters {
		if c.Name == name {
			part.Counters = append(part.Counters, c)
		}
	}
	for _, g := range s.Gauges {
		if g.Name == name {
			part.Gauges = append(part.Gauges, g)
		}
	}
	for _, h := range s.Histograms {
		if h.Name == name {
			part.Histograms = append(part.Histograms, h)
		}
	}
	return part
}

// Total returns the sum of the counters that have the given name, over all labels.
func (s Snapshot) Total(name string) int64 {
	var n int64
	for _, c := range s.Named(name).Counters {
		n += c.Value
	}
	return n
}

// Gauge returns the value of a gauge. A gauge that was never set reads 0.
func (s Snapshot) Gauge(name string, l Labels) int64 {
	for _, g := range s.Gauges {
		if g.Name == name && g.Labels == l {
			return g.Value
		}
	}
	return 0
}
