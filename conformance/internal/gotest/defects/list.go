// Package defects tells the defects of a decoder, a parser or a part apart, prints each once, and keeps their baseline.
//
// One bug fails many inputs in many ways, and one input may meet several bugs. So a defect is known by its triggers: the things without
// which its smallest input passes. An input that has the triggers of a known defect is played again without them, and if it still fails,
// it shows another defect.
package defects

import (
	"fmt"
	"hash/crc32"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/text/redact"
)

// A List has the defects that one call of a helper knows: those of its baseline, and those that it has reported. It is not safe for
// concurrent use.
type List struct {
	tb          testing.TB
	shown, path string // of the baseline
	listed      []Defect
	opened      []Defect // what was listed at the start
	reported    []Defect
	reporter    map[Defect]string // the subtest that has printed a defect
	met         map[Defect]bool
}

// Open reads the baseline of a call.
func Open(tb testing.TB, call second.Call) *List {
	tb.Helper()
	l := &List{tb: tb, shown: File(call), reporter: map[Defect]string{}, met: map[Defect]bool{}}
	l.path = filepath.Join(second.PackageFolder(), l.shown)
	f, err := read(l.path)
	if err != nil {
		testlog.Of(tb).Fatalf("baseline %s: %v", l.shown, err)
	}
	l.listed, l.opened = f.Defects, f.Defects
	return l
}

// known returns the defects that are not reported again.
func (l *List) known() []Defect {
	return append(slices.DeleteFunc(slices.Clone(l.listed), Defect.hasExpired), l.reported...)
}

// Knows reports whether a defect with such a key is listed or has been reported.
func (l *List) Knows(matches func(key string) bool) bool {
	return slices.ContainsFunc(l.known(), func(d Defect) bool { return matches(d.Key) })
}

// HasReported reports whether a defect has failed the test.
func (l *List) HasReported() bool { return len(l.reported) > 0 }

// A Report describes a new defect.
type Report struct {
	Identity
	Needs        []string
	Headline     string
	Law          string
	Details      string // the smallest input or calls, and what is wrong with the answer
	Intermittent bool
}

func (r Report) defect() Defect {
	d := Defect{Headline: redact.Text(r.Headline), Key: r.Key, Verdict: failVerdict, Link: r.Law, Intermittent: r.Intermittent}
	if r.Needs != nil {
		d.Cause = causePrefix + strings.Join(r.Needs, ", ")
	}
	if r.Needs != nil && r.Kind != "" {
		d.Key = r.Kind
	}
	return d
}

// Add fails t with a new defect, or else writes that to the baseline if the user has asked for it. The list knows the defect
// from now on, except in a worker of -fuzz that has failed of it: Go plays the input again before it believes the failure.
func (l *List) Add(t *testing.T, r Report) (written bool) {
	d := r.defect()
	i := slices.IndexFunc(l.listed, func(listed Defect) bool {
		return listed.hasExpired() && (d.isCaseOf(listed) || r.Kind == "" && d.Key == listed.Key)
	})
	if Writing() && i < 0 {
		l.change(t, func(f *file) { f.add(d, r.Kind == "") })
		l.met[d] = true
		return true
	}
	lines := []string{"FAIL  " + r.Headline, indent(shorten(t, r.Details))}
	if i >= 0 {
		lines = append(lines, indent(fmt.Sprintf("Its entry in %s has expired on %s.", l.shown, l.listed[i].Expires)))
	}
	if seedrun.IsWorker() {
		// Go saves the input, and prints the command that plays it.
		testlog.Fail(t, strings.Join(append(lines, Advice(second.Command(l.tb.Name()))), "\n"))
		return false
	}
	testlog.Fail(t, strings.Join(append(lines, indent(second.Command(t.Name()))), "\n"))
	l.reported, l.reporter[d] = append(l.reported, d), t.Name()
	return false
}

func (l *List) change(tb testing.TB, change func(*file)) {
	f, err := update(l.path, func(f *file) {
		if f.Target == "" {
			f.Target = l.tb.Name()
		}
		change(f)
	})
	if err != nil {
		testlog.Of(tb).Fatalf("baseline %s: %v", l.shown, err)
	}
	l.listed = f.Defects
}

// Pointer returns the line by which a subtest refers to the one that has printed one of these defects; empty if all are in the baseline.
func (l *List) Pointer(met []Defect) string {
	for _, d := range met {
		if test, isReported := l.reporter[d]; isReported {
			return fmt.Sprintf("%s; see %s", d.Headline, test)
		}
	}
	return ""
}

// DropStale fails the test for each listed defect that it has not met, or takes those out of the baseline if that is being written. It is
// for a test that has played all that could show them.
func (l *List) DropStale() {
	isStale := func(d Defect) bool { return !l.met[d] && !d.Intermittent }
	switch {
	case !slices.ContainsFunc(l.listed, isStale):
	case Writing():
		l.change(l.tb, func(f *file) { f.Defects = slices.DeleteFunc(f.Defects, isStale) })
	default:
		for _, d := range l.listed {
			if isStale(d) {
				testlog.Fail(l.tb, "STALE  "+d.Headline)
			}
		}
		testlog.Fail(l.tb, fmt.Sprintf("%s lists these, and they are gone. To drop them: %s=1 %s", l.shown, WriteVariable, second.Command(l.tb.Name())))
	}
}

// Conclude prints what the test has to say of its defects as a whole.
func (l *List) Conclude() {
	if seedrun.IsWorker() {
		return
	}
	out := testlog.Of(l.tb).Output()
	for _, d := range l.listed {
		if l.met[d] && !d.hasExpired() {
			fmt.Fprintln(out, "known:", d.Headline)
		} else if !d.hasExpired() && !seedrun.IsPlayer() && !l.tb.Failed() {
			fmt.Fprintln(out, "listed:", d.Headline)
		}
	}
	if l.HasReported() {
		fmt.Fprintln(out, Advice(second.Command(l.tb.Name())))
	}
	if Writing() && !seedrun.IsPlayer() {
		l.printChanges()
	}
}

// printChanges reads the file again, since other processes write it under -fuzz. The log of a test that passes would show only with -v.
func (l *List) printChanges() {
	f, err := read(l.path)
	if err != nil {
		testlog.Of(l.tb).Errorf("baseline %s: %v", l.shown, err)
		return
	}
	for _, d := range f.Defects {
		if !slices.Contains(l.opened, d) {
			testlog.Printf("%s: added: %s\n", l.shown, d.Headline)
		}
	}
	for _, d := range l.opened {
		if !slices.Contains(f.Defects, d) {
			testlog.Printf("%s: dropped: %s\n", l.shown, d.Headline)
		}
	}
}

func indent(text string) string {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	for i, line := range lines {
		if line != "" {
			lines[i] = "      " + line
		}
	}
	return strings.Join(lines, "\n")
}

// Of details that are longer than shownLines, so many lines are printed from each end.
const shownLines, shownAtEachEnd = 48, 20

// shorten puts long details into the test's artifact folder, and returns their beginning and their end.
func shorten(t *testing.T, details string) string {
	lines := strings.Split(details, "\n")
	if len(lines) <= shownLines {
		return details
	}
	where := "go test -artifacts keeps them"
	file := filepath.Join(t.ArtifactDir(), fmt.Sprintf("defect-%08x.txt", crc32.ChecksumIEEE([]byte(details))))
	if second.KeepsArtifacts() && outdir.WriteFile(file, []byte(details+"\n")) == nil {
		where = "see " + file
	}
	gap := fmt.Sprintf("(%d lines left out; %s)", len(lines)-2*shownAtEachEnd, where)
	return strings.Join(slices.Replace(lines, shownAtEachEnd, len(lines)-shownAtEachEnd, gap), "\n")
}
