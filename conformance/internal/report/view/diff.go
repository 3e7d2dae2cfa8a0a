package view

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/wireview"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
)

// A Difference is one case in which two targets behave differently in every run.
type Difference struct {
	Case     string          `json:"case"`
	Title    string          `json:"title"`
	A        string          `json:"a"`
	B        string          `json:"b"`
	Exchange []wireview.Step `json:"exchange,omitempty"` // with one of them
	Session  []string        `json:"session,omitempty"`  // the steps of a generated one
	Replay   string          `json:"replay,omitempty"`   // the file that repeats them

	Kind DifferenceKind `json:"kind,omitempty"`

	Sides [2]Side `json:"-"`
}

// A DifferenceKind says whom a difference concerns.
type DifferenceKind string

// The kinds.
const (
	DifferenceFeature   DifferenceKind = "feature"   // or a limit
	DifferenceDefect    DifferenceKind = "defect"    // that a correct client meets
	DifferenceTolerance DifferenceKind = "tolerance" // a defect that needs invalid input
	DifferenceChoice    DifferenceKind = "choice"
	DifferenceSession   DifferenceKind = "session"
)

// A Side is what one of the two targets has done, for people.
type Side struct {
	Verdict  conformance.Verdict
	text     string
	Exchange []wireview.Step
}

func (d Difference) kind() DifferenceKind {
	if d.Session != nil {
		return DifferenceSession
	}
	return cmp.Or(d.Kind, DifferenceChoice)
}

// Said returns what target A (0) or B (1) did, as one line.
func (d Difference) Said(side int) string {
	return oneline.Safe(cmp.Or(d.Sides[side].text, []string{d.A, d.B}[side]))
}

// Question returns the title of the case, or the steps of the generated session.
func (d Difference) Question() string {
	if d.Session != nil {
		return oneline.Safe(strings.Join(d.Session, "; "))
	}
	return oneline.Safe(d.Title)
}

// repeats reports whether another difference says the same.
func (d Difference) repeats(other Difference) bool {
	sameDefect := d.Kind == DifferenceDefect || d.Kind == DifferenceTolerance
	return d.Session == nil && d.Said(0) == other.Said(0) && d.Said(1) == other.Said(1) && (sameDefect || d.Title == other.Title)
}

// sideOf words a case by its defect, or else by the choices that the other target has not made.
func sideOf(own, other Case) (s Side, kind DifferenceKind) {
	s, kind = Side{Verdict: own.Verdict, text: "as STOMP demands"}, DifferenceChoice
	if !strings.HasPrefix(own.ID, "stomp/") {
		s.text = "as the standard demands"
	}
	shown := Deviation{Case: own}
	unshared := slices.DeleteFunc(slices.Clone(own.Findings), func(f conformance.Finding) bool {
		return f.Verdict != own.Verdict || slices.ContainsFunc(other.Findings, func(g conformance.Finding) bool {
			return g.Verdict == f.Verdict && g.Reason == f.Reason && observation(g) == observation(f)
		})
	})
	switch {
	case lacksFeature(own):
		s.text = contrast(own, other)
	case own.Verdict.Deviation() && len(own.Findings) > 0:
		shown.Finding = append(unshared, own.Findings...)[0]
		s.text, kind = string(own.Verdict)+": "+shown.symptom().Headline, DifferenceDefect
		if shown.symptom().InvalidInput && shown.symptom().Consequence != conformance.Crashes {
			kind = DifferenceTolerance
		}
	case own.Verdict == conformance.Info:
		var choices []string
		for _, f := range unshared {
			choices = append(choices, observation(f))
		}
		s.text = cmp.Or(plain.Short(strings.Join(slices.Compact(choices), "; "), 200), "nothing more")
	}
	s.Exchange, _ = exchange(shown)
	return s, kind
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
		if s := observation(f); f.Verdict == c.Verdict && !slices.Contains(seen, s) {
			seen = append(seen, s)
		}
	}
	return strings.Join(append([]string{string(c.Verdict)}, seen...), " | ")
}

func observation(f conformance.Finding) string {
	s := frameDetail.ReplaceAllString(wireview.Generated.ReplaceAllString(f.Seen, ""), "$1")
	return connectionEnd.ReplaceAllString(measurement.ReplaceAllString(s, "N"), "connection closed")
}

// steady returns the cases in which all runs of a target that include them agree.
func steady(runs []*conformance.Result) map[string]Case {
	cases, varies := map[string]Case{}, map[string]bool{}
	for _, r := range runs {
		for _, c := range (Options{}).Join(r).Targets[0].Cases {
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
		d := Difference{Case: id, Title: x.Title, A: contrast(x, y), B: contrast(y, x), Exchange: steps}
		var kinds [2]DifferenceKind
		d.Sides[0], kinds[0] = sideOf(x, y)
		d.Sides[1], kinds[1] = sideOf(y, x)
		for _, kind := range []DifferenceKind{DifferenceChoice, DifferenceTolerance, DifferenceDefect} {
			if slices.Contains(kinds[:], kind) {
				d.Kind = kind
			}
		}
		differences = append(differences, d)
	}
	return differences, compared
}

// contrast says what a target did, without the observations that the other shares.
func contrast(own, other Case) string {
	if lacksFeature(own) {
		return plain.Short(conduct(own)+": "+own.Reason, 200)
	}
	parts, shared := strings.Split(conduct(own), " | "), strings.Split(conduct(other), " | ")
	rest := slices.DeleteFunc(parts[1:], func(p string) bool { return slices.Contains(shared, p) })
	return plain.Short(strings.Join(parts[:1+len(rest)], " | "), 200)
}
