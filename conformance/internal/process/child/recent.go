package child

import (
	"slices"
	"strings"
	"time"
)

// Bounds of [ExitError.Output]. A Go program prints the stacks of all its goroutines behind a fatal error.
const (
	recentSpan = 3 * time.Second
	recentSize = 4 << 20
)

// recent holds what a process has printed lately, which tells the error that has ended it from one that it logged earlier.
type recent struct {
	writes []write
	size   int
}

type write struct {
	at   time.Time
	text string
}

func (r *recent) add(p []byte) {
	now := time.Now()
	r.writes, r.size = append(r.writes, write{now, string(p)}), r.size+len(p)
	for len(r.writes) > 1 && (r.size > recentSize || now.Sub(r.writes[0].at) > 2*recentSpan) {
		r.size -= len(r.writes[0].text)
		r.writes[0], r.writes = write{}, r.writes[1:]
	}
}

// take returns what was printed shortly before an end or after it, and forgets everything.
func (r *recent) take(end time.Time) string {
	var text strings.Builder
	for _, w := range slices.DeleteFunc(r.writes, func(w write) bool { return end.Sub(w.at) > recentSpan }) {
		text.WriteString(w.text)
	}
	*r = recent{}
	return text.String()
}
