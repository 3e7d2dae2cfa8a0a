package report

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// A Difference is one case in which two targets behave differently in every run.
type Difference struct {
	Case     string   `json:"case"`
	Title    string   `json:"title"`
	A        string   `json:"a"`
	B        string   `json:"b"`
	Exchange []Step   `json:"exchange,omitempty"` // with one of them
	Session  []string `json:"session,omitempty"`  // the steps of a generated one
	Replay   string   `json:"replay,omitempty"`   // the file that repeats them
}

var (
	// Brokers word their errors and decorate their frames as they like.
	frameDetail = regexp.MustCompile(`\b(ERROR|MESSAGE|RECEIPT|CONNECTED)( [\w-]+:| body ).*`)
	// Whether an end shows as a reset depends on what was still unread.
	connectionEnd = regexp.MustCompile(`connection (reset|closed by the target)`)
	measurement   = regexp.MustCompile(`[0-9.]+ ?(ms|µs|s)\b|\d+ (inversions|of \d+)`)
)

// lacksFeature reports whether a case is unsupported because of its target, and not of the transport, the version or a missing setting.
func lacksFeature(c Case) bool {
	notSetUp := slices.ContainsFunc(c.Notes, func(n conformance.Note) bool { return n.Key == result.NoteNotSetUp })
	return c.FoundAbsent() || c.Verdict == conformance.Unsupported && c.Attempts > 0 && !notSetUp
}

// conduct says what a target did in a case, without ids, wording and timing; empty if the case was not decided.
func conduct(c Case) string {
	switch {
	case lacksFeature(c):
		return "not supported"
	case !c.Verdict.Decided():
		return ""
	}
	var seen []string
	for _, f := range c.Findings {
		s := frameDetail.ReplaceAllString(generated.ReplaceAllString(f.Seen, ""), "$1")
		s = connectionEnd.ReplaceAllString(measurement.ReplaceAllString(s, "N"), "connection closed")
		if f.Verdict == c.Verdict && !slices.Contains(seen, s) {
			seen = append(seen, s)
		}
	}
	return strings.Join(append([]string{string(c.Verdict)}, seen...), " | ")
}

// steady returns the cases in which all runs of a target that include them agree.
func steady(runs []*conformance.Result) map[string]Case {
	cases, varies := map[string]Case{}, map[string]bool{}
	for _, r := range runs {
		for _, c := range Join(nil, r).Targets[0].Cases {
			if c.Verdict == conformance.NotRun {
				continue
			}
			before, ok := cases[c.ID]
			varies[c.ID] = varies[c.ID] || conduct(c) == "" || ok && conduct(before) != conduct(c)
			cases[c.ID] = c
		}
	}
	maps.DeleteFunc(cases, func(id string, _ Case) bool { return varies[id] })
	return cases
}

// Diff compares runs of one target with runs of another, legal choices included. It also returns how many cases were comparable.
func Diff(a, b []*conformance.Result) (differences []Difference, compared int) {
	left, right := steady(a), steady(b)
	for _, id := range slices.Sorted(maps.Keys(left)) {
		x := left[id]
		y, ok := right[id]
		if !ok {
			continue
		}
		compared++
		if conduct(x) == conduct(y) {
			continue
		}
		shown := Deviation{Case: x}
		if len(x.Findings) == 0 && len(y.Transcript) > 0 {
			shown.Case = y
		}
		if len(shown.Case.Findings) > 0 {
			shown.Finding = shown.Case.Findings[0]
		}
		steps, _ := exchange(shown)
		differences = append(differences, Difference{id, x.Title, contrast(x, y), contrast(y, x), steps, nil, ""})
	}
	return differences, compared
}

// contrast says what a target did, without the observations that the other shares.
func contrast(own, other Case) string {
	if lacksFeature(own) {
		return short(conduct(own)+": "+own.Reason, 200)
	}
	parts, shared := strings.Split(conduct(own), " | "), strings.Split(conduct(other), " | ")
	rest := slices.DeleteFunc(parts[1:], func(p string) bool { return slices.Contains(shared, p) })
	return short(strings.Join(parts[:1+len(rest)], " | "), 200)
}
