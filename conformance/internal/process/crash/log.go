package crash

import (
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/process/child"
)

// A Log has the crashes of one run. It is safe for concurrent use, and its zero value follows no process.
type Log struct {
	Exits func() []child.ExitError // returns each exit of the target once

	mu     sync.Mutex
	unread []child.ExitError
	seen   []Seen
}

// Seen is the crashes with one key.
type Seen struct {
	*Report  // of the first
	At       []time.Time
	Suspects []string // of the first
}

// Unread reports whether the target has exited since the last call of Collect.
func (l *Log) Unread() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fetch()
	return len(l.unread) > 0
}

func (l *Log) fetch() {
	if l.Exits != nil {
		l.unread = append(l.unread, l.Exits()...)
	}
}

// Collect notes the crashes since its last call. It returns the latest exit since then and its crash, each nil if there is none.
func (l *Log) Collect(suspects []string) (latest *child.ExitError, report *Report) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.fetch()
	for _, exit := range l.unread {
		if latest, report = &exit, Of(exit); report == nil {
			continue
		}
		if i := slices.IndexFunc(l.seen, func(s Seen) bool { return s.Key == report.Key }); i >= 0 {
			l.seen[i].At = append(l.seen[i].At, exit.At)
		} else {
			l.seen = append(l.seen, Seen{report, []time.Time{exit.At}, suspects})
		}
	}
	l.unread = nil
	return latest, report
}

// All returns what has been collected, in the order in which it was first seen.
func (l *Log) All() []Seen {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.Clone(l.seen)
}

// Around returns the crash that came within a second of some time; nil if none did.
func (l *Log) Around(then time.Time) *Report {
	for _, s := range l.All() {
		if slices.ContainsFunc(s.At, func(at time.Time) bool { return at.Sub(then).Abs() < time.Second }) {
			return s.Report
		}
	}
	return nil
}
