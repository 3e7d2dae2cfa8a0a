package feed

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

func TestMissedByWitness(t *testing.T) {
	event := func(id string) *wire.Event { return &wire.Event{IDLines: []string{id}, LastID: id} }
	for name, c := range map[string]struct {
		witnessed, id string
		upTo          int
		want          bool
	}{
		"one is skipped":       {"10 20 21 23", "22", 4, true},
		"several are skipped":  {"1 2 3 4 8 10", "6", 6, true},
		"before the witness":   {"5 6 7 8", "2", 1, true},
		"given anew by replay": {"1 2 3 4 8 10", "6", 4, false},
		"ids that are times":   {"10 20 30 40 50", "35", 5, false},
		"another prefix":       {"1 2 3 4 8 10", "r6", 6, false},
		"witnessed":            {"1 2 3 4 8 10", "3", 6, false},
	} {
		w := Witnessed{Log: NewLog(Identity{ByID: true}, 0), First: 1}
		for id := range strings.FieldsSeq(c.witnessed) {
			w.Add(event(id), 1)
		}
		if got := w.MissedByWitness(event(c.id), c.upTo); got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
