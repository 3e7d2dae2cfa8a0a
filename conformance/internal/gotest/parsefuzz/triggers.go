package parsefuzz

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/defects"
)

// A Protocol is what a fuzz test has to know of STOMP or SSE, besides how to judge a reader.
type Protocol struct {
	Name     string // of its corpus
	Triggers func(input []byte) []Trigger
	// Laws has the law about each trigger that has one, by the trigger's name.
	Laws map[string]TriggerLaw
}

// A TriggerLaw is broken by a reader that misreads an input only with a certain trigger.
type TriggerLaw struct {
	ID string
	// InPieces says that the trigger makes a reader look ahead, so that the law also covers a read that ends there.
	InPieces bool
}

// lawAbout returns the law about the first trigger that a simplified input needs and that has one; empty if none has. The cause of a
// misreading says more than its symptom: a parser that keeps a byte order mark merely seems to miss a blank line. An input that is large
// or comes in pieces may need a trigger only because that moves the other bytes.
func (p Protocol) lawAbout(in Input, needs []string) string {
	for _, name := range needs {
		if law, has := p.Laws[name]; has && len(in.Bytes) <= SmallItem && (len(in.Pieces) == 0 || law.InPieces) {
			return law.ID
		}
	}
	return ""
}

// A Trigger is something about the bytes of an input that a defect may need.
type Trigger = defects.Trigger[[]byte]

// triggers adds the pieces to the triggers of the bytes.
func (p Protocol) triggers(in Input) (all []defects.Trigger[Input]) {
	if len(in.Pieces) > 0 {
		all = append(all, defects.Trigger[Input]{Name: "short reads", Without: func() []Input { return []Input{{Bytes: in.Bytes}} }})
	}
	inPieces := func(inputs [][]byte) (cut []Input) {
		for _, input := range inputs {
			cut = append(cut, Input{input, in.Pieces})
		}
		return cut
	}
	for _, t := range p.Triggers(in.Bytes) {
		all = append(all, defects.Trigger[Input]{
			Name: t.Name, Implies: t.Implies, Alone: inPieces(t.Alone), Without: func() []Input { return inPieces(t.Without()) },
		})
	}
	return all
}

// Sizes returns the triggers of a size, such as "a body of over 3072 bytes". format has a verb for the number, and cut returns inputs
// that are within it. The steps lie between the powers of two and ten at which code tends to break, so that all inputs with one such
// defect are on the same step.
func Sizes(format string, size int, cut func(most int) [][]byte, implies ...string) (triggers []Trigger) {
	for step := 48; step < size; step *= 4 {
		t := Trigger{Name: fmt.Sprintf(format, step), Implies: implies, Without: func() [][]byte { return cut(step) }}
		triggers, implies = append(triggers, t), []string{t.Name}
	}
	return triggers
}

// Cut returns at most that many bytes of a text. A cut text does not end within a character or an escape, or in white space.
func Cut(text string, most int) string {
	if len(text) <= most {
		return text
	}
	for most > 1 && !utf8.RuneStart(text[most]) {
		most--
	}
	kept := strings.TrimRight(text[:most], "\\ \t\r\n")
	return kept + Filler(most-len(kept))
}

// Ends returns the first and the last few of many frames or events.
func Ends[T any](items []T) []T {
	const few = 4
	if len(items) <= 2*few {
		return items
	}
	return append(items[:few:few], items[len(items)-few:]...)
}

// Replaced returns a text with a letter in the place of each byte of the characters that are unusual. All else keeps its offset, on
// which a defect at the edge of a buffer depends.
func Replaced(text string, unusual func(rune) bool) string {
	var replaced []byte
	for at := 0; at < len(text); {
		r, size := utf8.DecodeRuneInString(text[at:])
		if unusual(r) {
			if replaced == nil {
				replaced = []byte(text)
			}
			copy(replaced[at:], "xxxx"[:size])
		}
		at += size
	}
	if replaced == nil {
		return text
	}
	return string(replaced)
}

// Unpadded returns a text with letters in the place of the white space at its ends.
func Unpadded(text string) string {
	right := strings.TrimRightFunc(text, unicode.IsSpace)
	core := strings.TrimLeftFunc(right, unicode.IsSpace)
	if len(core) == len(text) {
		return text
	}
	return Filler(len(right)-len(core)) + core + Filler(len(text)-len(right))
}

// NotASCII is for [Replaced].
func NotASCII(r rune) bool { return r >= utf8.RuneSelf }

// Sign reports whether a character is ASCII, and neither a letter nor a digit.
func Sign(r rune) bool { return r < utf8.RuneSelf && !unicode.IsLetter(r) && !unicode.IsDigit(r) }

// An Edit takes one trigger out of the parsed form F of an input.
type Edit[F any] struct {
	Name    string
	Implies []string
	Alone   string // an input that has this trigger and no other; may be empty
	// Without returns nothing if the form does not have the trigger. It leaves the form as it is.
	Without func(F) []F
}

// Edited returns the triggers that edits find in a form. write returns the bytes of a form.
func Edited[F any](form F, edits []Edit[F], write func(...F) [][]byte) (triggers []Trigger) {
	for _, edit := range edits {
		without := edit.Without(form)
		if without == nil {
			continue
		}
		t := Trigger{Name: edit.Name, Implies: edit.Implies, Without: func() [][]byte { return write(without...) }}
		if edit.Alone != "" {
			t.Alone = [][]byte{[]byte(edit.Alone)}
		}
		triggers = append(triggers, t)
	}
	return triggers
}

// Changed returns a list with change applied to each element; nil if that changes none.
func Changed[T any](list []T, change func(T) (_ T, changed bool)) (all []T) {
	for i, element := range list {
		if other, changed := change(element); changed {
			if all == nil {
				all = slices.Clone(list)
			}
			all[i] = other
		}
	}
	return all
}
