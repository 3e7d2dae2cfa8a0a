package observe

import "time"

// The functions in this file each call one observer and recover from its panic (SUBSTRATE-OBSERVE-002). Pointer arguments are only read;
// they save a copy on Bag's fast path.

func ignorePanic() { _ = recover() }

func guardLog(o Logger, level Level, msg string, f *Fields) {
	defer ignorePanic()
	o.Log(level, msg, *f)
}

func guardCount(o Metrics, name string, l Labels, n int64) {
	defer ignorePanic()
	o.Count(name, l, n)
}

func guardGauge(o Metrics, name string, l Labels, value int64) {
	defer ignorePanic()
	o.Gauge(name, l, value)
}

func guardObserve(o Metrics, name string, l Labels, ms float64) {
	defer ignorePanic()
	o.Observe(name, l, ms)
}

func guardEmit(o Events, e *Event) {
	defer ignorePanic()
	o.Emit(*e)
}

func guardStart(o Tracer, at time.Time, name string, f *Fields) (s Span) {
	defer func() {
		_ = recover()
		if s == nil {
			s = noSpan{}
		}
	}()
	if inner := o.Start(at, name, *f); inner != nil {
		s = guardedSpan{inner}
	}
	return s
}

type guardedSpan struct{ inner Span }

func (s guardedSpan) Mark(at time.Time, name string, f Fields) {
	defer ignorePanic()
	s.inner.Mark(at, name, f)
}

func (s guardedSpan) End(at time.Time, f Fields) {
	defer ignorePanic()
	s.inner.End(at, f)
}
