package parsefuzz

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/defect/shrink"
)

// A Diff compares two readers, which return items of type T.
type Diff[T any] struct {
	Protocol string
	Names    [2]string
	// OnlyDecided leaves out the differences that the laws allow.
	OnlyDecided bool
	// Read returns what both read from an input; ok is false if the input is not to be compared.
	Read func(t *testing.T, input []byte, pieces Pieces) (both [2][]T, ok bool)
	// Judge returns how one of the two departs from the model; nil if it does not.
	Judge func(t *testing.T, side int, input []byte, pieces Pieces) *Difference
	// Model returns what the model reads, and why it reads no further; empty if it reads all.
	Model    func(input []byte) (items []T, fault string)
	Same     func(a, b T) bool
	Describe func(T) string
}

// A disagreement is an input that the two read differently.
type disagreement[T any] struct {
	input  []byte
	pieces Pieces
	read   [2][]T
	wrong  [2]*Difference
}

// shrinkTime is well within the ten seconds that Go gives an input.
const shrinkTime = 3 * time.Second

// Run fuzzes both readers.
func (d Diff[T]) Run(f *testing.F) {
	f.Helper()
	var reported results
	RunStream(f, d.Protocol, noLimits, func(t *testing.T, input []byte, pieces Pieces) (int, *Difference) {
		compared, found := d.compare(t, input, pieces)
		if found == nil {
			return compared, nil
		}
		if _, again := reported.seen(t, d.kind(found)); again {
			return compared, nil // the test has failed of it already
		}
		// A reader may skip t at a smaller input, which must not take the failure back.
		t.Fail()
		defer func() { t.Log(d.report(found)) }()
		d.shrink(t, found)
		return compared, nil
	})
}

func (d Diff[T]) compare(t *testing.T, input []byte, pieces Pieces) (compared int, found *disagreement[T]) {
	both, ok := d.Read(t, input, pieces)
	if !ok || slices.EqualFunc(both[0], both[1], d.Same) {
		return len(both[0]), nil
	}
	found = &disagreement[T]{input: input, pieces: pieces, read: both}
	for side := range found.wrong {
		found.wrong[side] = d.Judge(t, side, input, pieces)
	}
	if d.OnlyDecided && found.wrong == [2]*Difference{} {
		return len(both[0]), nil
	}
	return len(both[0]), found
}

// kind is the same for the disagreements that have one cause, as far as that can be told from outside.
func (d Diff[T]) kind(found *disagreement[T]) string {
	if found.wrong == [2]*Difference{} {
		_, fault := d.Model(found.input)
		return fmt.Sprint(fault, len(found.read[0]) > len(found.read[1]))
	}
	return found.laws()
}

// laws returns what each of the two breaks.
func (found *disagreement[T]) laws() (laws string) {
	for side, wrong := range found.wrong {
		if wrong != nil {
			laws += fmt.Sprint(side, wrong.Law)
		}
	}
	return laws
}

// shrink keeps to the kind of the disagreement: most short inputs are invalid, and so any would turn into one that no law decides.
func (d Diff[T]) shrink(t *testing.T, found *disagreement[T]) {
	kind, deadline := d.kind(found), time.Now().Add(shrinkTime)
	try := func(input []byte, pieces Pieces) (shows bool) {
		if time.Now().After(deadline) {
			return false
		}
		defer func() { _ = recover() }() // a panic is another failure, which the fuzzer finds by itself
		if _, smaller := d.compare(t, input, pieces); smaller != nil && d.kind(smaller) == kind {
			*found, shows = *smaller, true
		}
		return shows
	}
	if !try(found.input, nil) {
		try(found.input, usualPieces[1])
	}
	for before := len(found.input) + 1; len(found.input) < before; {
		before = len(found.input)
		// Most parts of a line cannot go without the others.
		for _, units := range []func([]byte) []int{lineStarts, byteStarts} {
			starts := units(found.input)
			shrink.Runs(len(starts)-1, func(from, end int) bool {
				if time.Now().After(deadline) || !try(slices.Concat(found.input[:starts[from]], found.input[starts[end]:]), found.pieces) {
					return false
				}
				dropped := starts[end] - starts[from]
				starts = slices.Delete(starts, from, end)
				for i := range starts[from:] {
					starts[from+i] -= dropped
				}
				return true
			})
		}
	}
}

// lineStarts returns the offset behind each LF and NUL, between 0 and the input's length.
func lineStarts(input []byte) []int {
	starts := []int{0}
	for i, b := range input {
		if b == '\n' || b == 0 || i == len(input)-1 {
			starts = append(starts, i+1)
		}
	}
	return starts
}

func byteStarts(input []byte) []int {
	starts := make([]int, len(input)+1)
	for i := range starts {
		starts[i] = i
	}
	return starts
}

func (d Diff[T]) report(found *disagreement[T]) string {
	at := 0
	for at < min(len(found.read[0]), len(found.read[1])) && d.Same(found.read[0][at], found.read[1][at]) {
		at++
	}
	lines := []string{fmt.Sprintf("%s and %s read %s differently", d.Names[0], d.Names[1], excerpt(string(found.input), 0, 200))}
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
	if len(found.pieces) > 0 {
		lines = append(lines, found.pieces.describe(found.input))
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
		lines = append(lines, d.Names[side]+" is wrong: "+wrong.String())
	}
	if lines != nil {
		return lines
	}
	modelled, fault := d.Model(found.input)
	text := "The laws allow both readings"
	if fault != "" {
		text += ", since " + fault
	}
	for side, items := range found.read {
		if slices.EqualFunc(modelled, items, d.Same) {
			text += ". The model reads it as " + d.Names[side] + " does"
		}
	}
	return []string{text + ". OnlyDecided leaves such differences out."}
}
