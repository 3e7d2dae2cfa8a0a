package leak

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/dustin/go-humanize"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// NoteKey is that of the notes which give a figure without a verdict.
const NoteKey = "leak"

// mostShown is how many gauges a finding or a note names.
const mostShown = 3

// report makes one finding of the gauges that one cycle makes grow.
func (r *run) report(leaks []*series) {
	if len(leaks) == 0 {
		return
	}
	// The user's own gauges come first, and counts say more than amounts.
	order := func(s *series) int { return -2*one(s.Named) + one(s.isAmount()) }
	slices.SortStableFunc(leaks, func(a, b *series) int { return order(a) - order(b) })
	c, named := leaks[0].cycle, leaks[0].Named
	var lines []string
	for _, s := range leaks {
		r.explained[s.name] = true
		if len(lines) < mostShown {
			lines = append(lines, r.safeName(s.name)+": "+figures(s))
		}
	}
	seen := r.safeName(leaks[0].name) + " has stayed up"
	if len(lines) > 1 {
		seen += ". So has " + strings.Join(lines[1:], ". So has ")
	}
	b := conformance.Break{
		Law: r.law, ID: c.ID, Reason: "a server lets go of what it has held for a client that has left",
		Expected: fmt.Sprintf("every gauge falls back within %v", r.release()), Seen: seen,
		Symptom: conformance.Symptom{
			Kind: conformance.SymptomUnexpected, Subject: "leak " + c.ID, Consequence: conformance.Misbehaves,
			Headline: "Keeps something of each " + c.Each, Effect: lines[0],
		},
	}
	r.t.Watched(r.release())
	r.deviates(named, b)
	_, _ = c.Play(1, func() {}) // only so that the transcript shows the cycle
}

// deviates gives a fail only if the user has named the gauge or stated the time, since a server may keep things on purpose.
func (r *run) deviates(named bool, b conformance.Break) {
	if named || r.Stated || r.t.Profile().Leak.Release > 0 {
		r.t.Promised(b)
		return
	}
	b.Expected += ". If the server lets go later, pass that time as --release"
	r.t.Loose(b)
}

func one(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

// doubt gives the figures of suspects that Assay could not pursue to a verdict.
func (r *run) doubt(suspects []*series, format string, args ...any) {
	s := suspects[0]
	if !r.doubted[s.name] {
		r.doubted[s.name] = true
		seen := fmt.Sprintf("%s: %s. No verdict, since %s", r.safeName(s.name), figures(s), fmt.Sprintf(format, args...))
		r.t.Note(NoteKey, "%s", seen)
		r.t.Chose(r.law, "a gauge has grown, for which a leak is only one possible cause", seen)
	}
}

// shown returns the first few of some names; nil if there are none.
func (r *run) shown(names map[string]bool) (few []string) {
	for _, name := range slices.Sorted(maps.Keys(names))[:min(len(names), mostShown)] {
		few = append(few, r.safeName(name))
	}
	return few
}

// safeName masks a name before it shortens it, since the name and its labels are text of the target.
func (r *run) safeName(name string) string {
	const longest = 120
	if name == gauge.Memory {
		return "resident memory"
	}
	name = casecontext.EvidenceOf(r.t.Context()).Masker().With(mask.Received, name)
	if len(name) > longest {
		return strings.ToValidUTF8(name[:longest], "") + "…"
	}
	return name
}

// figures reads as in "3, then 103, 303 and 703, after 100, 200 and 400 clients".
func figures(s *series) string {
	const mostRounds = 3
	var values, sizes []string
	for _, value := range s.values {
		if s.Bytes {
			values = append(values, humanize.IBytes(uint64(max(0, value))))
		} else {
			values = append(values, humanize.Commaf(math.Round(100*value)/100))
		}
	}
	for _, size := range s.rounds {
		sizes = append(sizes, humanize.Comma(int64(size)))
	}
	shown := min(len(sizes), mostRounds)
	text := fmt.Sprintf("%s, then %s, after %s %s", values[0], listed(values[1:shown+1]), listed(sizes[:shown]), s.cycle.Plural)
	if shown < len(sizes) {
		text += fmt.Sprintf("; %s after %s in all", values[len(values)-1], humanize.Comma(int64(s.played())))
	}
	return text
}

func listed(words []string) string {
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return words[0]
}
