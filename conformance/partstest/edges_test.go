package partstest

import (
	"slices"
	"strings"
	"testing"
	"time"
)

// The other checks find most of these first, and would hide that this one misses them.
func TestEdgesAloneFindWhatIsOffByOne(t *testing.T) {
	missing := []string{
		"replay-buffer/keeps one less", "replay-buffer/keeps one byte less", "replay-buffer/expires early", "replay-buffer/expires with its neighbour",
		"replay-buffer/no service at the edge",
		"queues/evict/holds one less", "queues/block/holds one less", "queues/drop-oldest/holds one more", "queues/drop-newest/admits one more",
		"sequencer/window is one less", "sequencer/window is one more", "sequencer/compares without wrapping", "sequencer/holds back one more",
		"sequencer/seeks a successor without wrapping",
		"dedupe-table/holds one less", "dedupe-table/whole seconds", "dedupe-table/waits for its neighbour", "dedupe-table/expired key keeps its place",
		"dedupe-table/window/one short", "dedupe-table/window/does not record across the wrap-around",
	}
	for _, v := range variants() {
		name := v.tester.Role.Name + "/" + v.name
		i := slices.Index(missing, name)
		if i < 0 || v.fault == legal {
			continue
		}
		missing = slices.Delete(missing, i, i+1)
		t.Run(name, func(t *testing.T) {
			if got := outcome(t, patient(t, v.tester), "edges"); got != v.fault.ID {
				t.Errorf("got %q, want %q", got, v.fault.ID)
			}
		})
	}
	if len(missing) > 0 {
		t.Errorf("no such variants: %q", missing)
	}
}

func TestEdgesPassOnlyWithAQuantity(t *testing.T) {
	const none = "no size within the volume"
	for name, row := range map[string]struct {
		trait string
		c     DedupeContract
		want  string
	}{
		"a capacity":                  {"", DedupeContract{Capacity: 8}, "pass"},
		"a large capacity":            {"", DedupeContract{Capacity: 3000}, "pass"},
		"a time":                      {"", DedupeContract{Retention: time.Hour}, "pass"},
		"nothing":                     {"", DedupeContract{}, none},
		"more than the volume":        {"", DedupeContract{Capacity: 300, Volume: 200}, none},
		"a time that is not followed": {"never expires", DedupeContract{Retention: time.Hour}, none},
		"real time":                   {"", DedupeContract{Retention: time.Second, RealTime: true}, none},
	} {
		t.Run(name, func(t *testing.T) {
			x := patient(t, row.c.tester(func(t testing.TB) DedupeTable { return newTable(t, row.trait, row.c) }))
			if got := outcome(t, x, "edges"); !strings.Contains(got, row.want) {
				t.Errorf("got %q, want %q", got, row.want)
			}
		})
	}
}
