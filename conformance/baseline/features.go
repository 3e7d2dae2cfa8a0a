package baseline

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// crashes stands among the features for a probe that ends the target.
const crashes = "crashes"

// entryOf returns what a baseline says of a case about a feature; empty if it does not list such a one.
func entryOf(c result.CaseResult) string {
	switch s := c.Support; {
	case c.Verdict == result.Fail:
		return crashes
	case s == nil || s.Status != result.SupportWorks:
		return ""
	case s.Detail == "":
		return string(s.Status)
	default:
		return fmt.Sprintf("%s, %s", s.Status, s.Detail)
	}
}

// unanswered reports whether a case says nothing about its target, because of a doubt or of the run's settings.
func unanswered(c result.CaseResult) bool {
	notSetUp := slices.ContainsFunc(c.Notes, func(n result.Note) bool { return n.Key == result.NoteNotSetUp })
	return c.Verdict == result.Inconclusive || c.Verdict == result.Blocked || notSetUp && c.Support == nil
}

// UpdateFeatures returns b with the features that work and the limits of a compatibility run. It keeps all that the run has left open.
func (b *Baseline) UpdateFeatures(target string, cases []result.CaseResult) *Baseline {
	out := *b
	out.Features, out.Limits = map[string]string{}, map[string]int{}
	if len(b.Entries)+len(b.Held)+len(b.Defects) == 0 {
		out.Target = target
	}
	for _, c := range cases {
		entry, limit := entryOf(c), limitOf(c)
		if c.Verdict == result.NotRun || unanswered(c) {
			entry = b.Features[c.ID]
			if n, listed := b.Limits[c.ID]; listed {
				limit = &result.Limit{Works: n}
			}
		}
		if entry != "" {
			out.Features[c.ID] = entry
		}
		if limit != nil {
			out.Limits[c.ID] = limit.Works
		}
	}
	return &out
}

// CompareFeatures reports as changed the features that no longer work as they did, and the limits that are lower. What has been
// gained is no difference. A crash that b does not list is new.
func (b *Baseline) CompareFeatures(cases []result.CaseResult) *result.BaselineDelta {
	d := &result.BaselineDelta{}
	unseen := slices.Concat(slices.Collect(maps.Keys(b.Features)), slices.Collect(maps.Keys(b.Limits)))
	for _, c := range cases {
		unseen = slices.DeleteFunc(unseen, func(id string) bool { return id == c.ID })
		was, limit := b.Features[c.ID], limitOf(c)
		listed, measured := b.Limits[c.ID]
		least := leastOf(c, listed)
		changed := func(before string) {
			d.Changed, d.Listed = append(d.Changed, c.ID), append(d.Listed, result.Excuse{Case: c.ID, Reason: before})
		}
		switch {
		case c.Verdict == result.Fail && was != crashes:
			d.New = append(d.New, c.ID)
		case c.Verdict == result.NotRun, !measured && (was == "" || was == crashes):
		case unanswered(c), limit != nil && limit.Works < least && (limit.Fails == 0 || limit.Fails > least):
			d.OutOfTime = append(d.OutOfTime, c.ID)
		case measured && (limit == nil || limit.Works < least):
			changed(fmt.Sprint(listed))
		case !measured && entryOf(c) != was:
			changed(was)
		}
	}
	d.Fixed = slices.DeleteFunc(unseen, isOfProcess)
	for _, list := range [][]string{d.New, d.Changed, d.Fixed, d.OutOfTime} {
		slices.Sort(list)
	}
	return d
}

func (b *Baseline) validateFeatures() error {
	for _, id := range slices.Sorted(maps.Keys(b.Features)) {
		if status, _, _ := strings.Cut(b.Features[id], ","); status != string(result.SupportWorks) && status != crashes {
			return fmt.Errorf("features: %s is %q, and not %s; remove the line if you do not rely on it", id, b.Features[id], result.SupportWorks)
		}
	}
	for _, id := range slices.Sorted(maps.Keys(b.Limits)) {
		if b.Limits[id] < 1 {
			return fmt.Errorf("limits: %s is %d, and not a positive number", id, b.Limits[id])
		}
	}
	return nil
}
