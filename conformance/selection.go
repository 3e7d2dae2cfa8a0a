package conformance

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/runner/caseglob"
)

// A Selection says which instances of a suite to run. The zero value selects all.
type Selection struct {
	// Only lists globs over case ids (* matches within a segment, ** across segments) or law ids, which may also contain *. An instance
	// is selected if any of them matches. A glob may omit the leading segments that all ids share.
	Only []string
	// Skip are patterns like those of Only. An instance that one of them matches is not selected.
	Skip []string
	// Version keeps the instances of one protocol version and those that pick their own.
	Version string
	// ShardIndex and ShardCount keep every ShardCount-th instance; ShardIndex counts from 1. Zero
	// ShardCount: no sharding.
	ShardIndex, ShardCount int
}

// ParseShard parses a shard such as "2/5".
func ParseShard(s string) (index, count int, err error) {
	a, b, ok := strings.Cut(s, "/")
	if ok {
		index, err = strconv.Atoi(a)
	}
	if ok && err == nil {
		count, err = strconv.Atoi(b)
	}
	if !ok || err != nil || count < 1 || index < 1 || index > count {
		return 0, 0, fmt.Errorf("shard %q is not I/N with 1 <= I <= N", s)
	}
	return index, count, nil
}

// Strings returns the selection as command-line flags, for a result header.
func (s Selection) Strings() []string {
	var out []string
	for _, o := range s.Only {
		out = append(out, "--only "+o)
	}
	for _, pattern := range s.Skip {
		out = append(out, "--skip "+pattern)
	}
	if s.Version != "" {
		out = append(out, "--version "+s.Version)
	}
	if s.ShardCount > 0 {
		out = append(out, fmt.Sprintf("--shard %d/%d", s.ShardIndex, s.ShardCount))
	}
	return out
}

// Select reports, for each instance, whether it is selected. It is an error if a pattern is malformed or matches no instance, or if
// nothing is selected, so that a run that tests nothing cannot be mistaken for a pass.
func (s Selection) Select(instances []Instance) ([]bool, error) {
	cases := make([]caseglob.Case, len(instances))
	for i, in := range instances {
		cases[i] = caseglob.Case{ID: in.Case.ID, Versioned: in.ID(), Laws: in.Case.Laws}
	}
	out, err := caseglob.Select(cases, s.Only, s.Skip)
	if err != nil {
		return nil, err
	}
	if s.Version != "" {
		known := slices.ContainsFunc(instances, func(in Instance) bool { return in.Version == s.Version })
		if !known {
			return nil, fmt.Errorf("--version %q: no case runs under that version, known: %s", s.Version, strings.Join(versionsOf(instances), ", "))
		}
		for i, in := range instances {
			out[i] = out[i] && (in.Version == "" || in.Version == s.Version)
		}
	}
	if s.ShardCount > 0 {
		n := 0
		for i := range out {
			if out[i] {
				out[i] = n%s.ShardCount == s.ShardIndex-1
				n++
			}
		}
	}
	if !slices.Contains(out, true) {
		return nil, fmt.Errorf("%s selects no case", strings.Join(s.Strings(), " "))
	}
	return out, nil
}

// versionsOf returns the versions under which instances run, in ascending order of their names.
func versionsOf(instances []Instance) []string {
	var out []string
	for _, in := range instances {
		if in.Version != "" && !slices.Contains(out, in.Version) {
			out = append(out, in.Version)
		}
	}
	slices.Sort(out)
	return out
}
