package parsefuzz

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/defects"
)

// A Diff compares two readers, which return items of type T.
type Diff[T any] struct {
	Protocol Protocol
	Names    [2]string
	// OnlyDecided leaves out the differences that the laws allow.
	OnlyDecided bool
	// Read returns what both read from an input; ok is false if the input is not to be compared.
	Read func(t *testing.T, input []byte, pieces Pieces) (both [2][]T, ok bool)
	// Judge returns how one of the two departs from the model; nil if it does not.
	Judge func(t *testing.T, side int, input []byte, pieces Pieces) *Difference
	// Model returns what the model reads, and why the laws leave the reading open, if they do.
	Model    func(input []byte) (items []T, open Open)
	Same     func(a, b T) bool
	Describe func(T) string
}

// An Open is a reason for which the laws allow several readings of an input.
type Open struct {
	ID   string // for baselines
	Text string // fits behind "when"
}

// A disagreement is an input that the two read differently.
type disagreement[T any] struct {
	input []byte
	read  [2][]T
	wrong [2]*Difference
}

// Run fuzzes both readers.
func (d Diff[T]) Run(f *testing.F) {
	f.Helper()
	x := &fuzzer{protocol: d.Protocol, judge: func(t *testing.T, in Input) (int, *failure) {
		compared, found := d.compare(t, in.Bytes, in.Pieces)
		if found == nil {
			return compared, nil
		}
		return compared, d.failure(found)
	}}
	x.runStream(f, noLimits)
}

func (d Diff[T]) compare(t *testing.T, input []byte, pieces Pieces) (compared int, found *disagreement[T]) {
	both, ok := d.Read(t, input, pieces)
	if !ok || slices.EqualFunc(both[0], both[1], d.Same) {
		return len(both[0]), nil
	}
	found = &disagreement[T]{input: input, read: both}
	for side := range found.wrong {
		found.wrong[side] = d.Judge(t, side, input, pieces)
	}
	if d.OnlyDecided && found.wrong == [2]*Difference{} {
		return len(both[0]), nil
	}
	return len(both[0]), found
}

// failure tells disagreements apart by who is wrong. Most short inputs are invalid, so any would else shrink to one that no law decides.
func (d Diff[T]) failure(found *disagreement[T]) *failure {
	f := &failure{text: d.report(found)}
	var sides, names []string
	for side, wrong := range found.wrong {
		if wrong != nil {
			sides, names, f.law = append(sides, "ab"[side:side+1]), append(names, d.Names[side]), wrong.Law
		}
	}
	if sides == nil {
		_, open := d.Model(found.input)
		more := 1
		if len(found.read[0]) > len(found.read[1]) {
			more = 0
		}
		f.Key = fmt.Sprintf("differs:%s:%s", open.ID, "ab"[more:more+1])
		f.headline = fmt.Sprintf("%s reads what %s does not", d.Names[more], d.Names[1-more])
		if open.Text != "" {
			f.headline += " when " + open.Text
		}
		return f
	}
	kind := misreads + ":" + strings.Join(sides, "")
	f.Identity = defects.Identity{Key: kind + ":" + f.law, Kind: kind}
	f.subject = names[0] + " misreads"
	if len(names) > 1 {
		f.subject = defects.InWords(names) + " misread"
	}
	f.headline = f.subject + " a plain stream (" + f.law + ")"
	f.under = func(law string) *failure {
		return d.failure(&disagreement[T]{found.input, found.read, [2]*Difference{found.wrong[0].under(law), found.wrong[1].under(law)}})
	}
	return f
}

func (d Diff[T]) report(found *disagreement[T]) string {
	at := 0
	for at < min(len(found.read[0]), len(found.read[1])) && d.Same(found.read[0][at], found.read[1][at]) {
		at++
	}
	var lines []string
	for side, items := range found.read {
		read := "nothing"
		if at < len(items) {
			read = d.Describe(items[at])
		}
		if at > 0 {
			read = fmt.Sprintf("%d alike, and then %s", at, read)
		}
		lines = append(lines, d.Names[side]+": "+read)
	}
	return strings.Join(append(lines, d.verdict(found)...), "\n")
}

func (d Diff[T]) verdict(found *disagreement[T]) (lines []string) {
	for side, wrong := range found.wrong {
		if wrong == nil {
			continue
		}
		if found.wrong[1-side] == nil {
			lines = append(lines, "The model agrees with "+d.Names[1-side]+".")
		}
		lines = append(lines, d.Names[side]+" is wrong: "+wrong.withoutInput())
	}
	if lines != nil {
		return lines
	}
	modelled, _ := d.Model(found.input)
	text := "The laws allow both readings"
	for side, items := range found.read {
		if slices.EqualFunc(modelled, items, d.Same) {
			text += ". The model reads it as " + d.Names[side] + " does"
		}
	}
	return []string{text + ". OnlyDecided leaves such differences out."}
}
