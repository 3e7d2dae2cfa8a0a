package view

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// Testing is the activity of a run that plays the fixed cases of a suite.
const Testing = "test"

// A Coverage is what the runs of one activity and one selection of cases have tested.
type Coverage struct {
	Activity  string   // the command that makes such a run: test, fuzz, stress, features or watch
	Selection []string // sorted, and without the shard
	// Shards are those that have run, sorted and of ShardCount; nil if the runs make up the whole.
	Shards     []int
	ShardCount int
}

// Coverage is the same for the joined shards of a run as for the whole run, and does not depend on what the runs have found.
func (t *Target) Coverage() (all []Coverage) {
	var parts []Coverage
	for i, run := range t.Runs {
		rest, index, count := splitShard(run.Selection)
		c := Coverage{Activity: activityOf(t.results[i]), Selection: slices.Compact(slices.Sorted(slices.Values(rest))), ShardCount: count}
		at := slices.IndexFunc(parts, func(o Coverage) bool { return o.isOfSameCases(c) && o.ShardCount == count })
		if at < 0 {
			at, parts = len(parts), append(parts, c)
		}
		if count > 0 {
			parts[at].Shards = slices.Compact(slices.Sorted(slices.Values(append(parts[at].Shards, index))))
		}
	}
	for _, c := range parts {
		if slices.ContainsFunc(parts, func(o Coverage) bool { return o.isOfSameCases(c) && len(o.Shards) == o.ShardCount }) {
			c.Shards, c.ShardCount = nil, 0
		}
		if c.Shards != nil || !slices.ContainsFunc(all, c.isOfSameCases) {
			all = append(all, c)
		}
	}
	return all
}

func (c Coverage) isOfSameCases(o Coverage) bool {
	return c.Activity == o.Activity && slices.Equal(c.Selection, o.Selection)
}

func activityOf(r *conformance.Result) string {
	switch {
	case r.Header.Watched:
		return "watch"
	case r.Footer.Search != nil:
		return "fuzz"
	case r.AboutFeatures():
		return "features"
	case len(r.Cases) > 0 && caseGroup(r.Cases[0].ID) == "server/stress":
		return "stress"
	}
	return Testing
}

// splitShard returns a selection without its shard, and that shard. count is 0 if there is none.
func splitShard(selection []string) (rest []string, index, count int) {
	for _, s := range selection {
		if part, ok := strings.CutPrefix(s, "--shard "); ok {
			if i, n, err := conformance.ParseShard(part); err == nil {
				index, count = i, n
				continue
			}
		}
		rest = append(rest, s)
	}
	return rest, index, count
}
