package fuzzer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
)

// An edit is one way in which a generated session differs from the plainest one. Any subset of an input's edits is a valid input, so
// that the kinds left after shrinking name the cause.
type edit struct {
	Kind string   `json:"kind"`
	Text []string `json:"text,omitempty"` // pieces of the kind's alphabet; none: the first
	N    int      `json:"n,omitempty"`    // a size, or which of several places
	// Text stands between two letters unless it is First or Last. With Joined it goes into the header of the edit before.
	First  bool   `json:"first,omitempty"`
	Last   bool   `json:"last,omitempty"`
	Joined bool   `json:"joined,omitempty"`
	ID     string `json:"id,omitempty"` // from the grammar
	// Name and Word are from the dictionary: a header with its value, or a content-type with its body.
	Name  string `json:"name,omitempty"`
	Word  string `json:"word,omitempty"`
	Needs string `json:"needs,omitempty"` // what a failure needs of ID or N, as a clause of its headline
}

type edits []edit

// A kind is a feature that a client may fail at. Lists of kinds have the more basic first.
type kind struct {
	name        string
	what, where string // what completes "Loses …"; where tells apart the kinds that share it
	law         string
	versions    []string // nil: all
	needs       []string // options
	basics      []string // a client that fails at one of these kinds would fail at this one too
	after       []string // one of these kinds must come before it, or it has no effect
	// Over WebSocket, a frame spans messages, or shares one with what comes before it.
	spans, shares bool
	alphabet      []string
	inside        bool          // its text is never First or Last
	sizes         []int         // ascending; a client may refuse these as too large
	part          *grammar.Part // that its ID stands in
	most          int           // if its N is a count
	word          func(*words.Dictionary, *rand.Rand) (name, word string)
	apply         func(*draft, edit)
}

// maxN bounds what a replay file can make Assay allocate.
const maxN = 1 << 20

func kindNamed(all []kind, name string) kind {
	if at := slices.IndexFunc(all, func(k kind) bool { return k.name == name }); at >= 0 {
		return all[at]
	}
	return kind{}
}

// check returns why the edits are not an input.
func (in edits) check(all []kind) error {
	for _, e := range in {
		k := kindNamed(all, e.Kind)
		switch {
		case k.name == "":
			return fmt.Errorf("no kind of edit is named %q", e.Kind)
		case e.N < 0 || e.N > maxN:
			return fmt.Errorf("n of %s is %d, allowed are 0 to %d", e.Kind, e.N, maxN)
		case k.most > 0 && e.N > k.most:
			return fmt.Errorf("n of %s is %d, allowed are 0 to %d", e.Kind, e.N, k.most)
		case !k.takes(e.Name, e.Word):
			return fmt.Errorf("%s cannot have the name %q and the word %q", e.Kind, e.Name, e.Word)
		case strings.Contains(e.ID, "\x00"):
			return fmt.Errorf("the id of %s has a NUL", e.Kind)
		case slices.ContainsFunc(e.Text, func(piece string) bool { return !slices.Contains(k.alphabet, piece) }):
			return fmt.Errorf("%s has no text %q", e.Kind, e.Text)
		}
	}
	return nil
}

// kinds returns the kinds of the edits in the order of all. One that is repeated says so, since a client may fail only at the second.
// With implied, it also returns the basics, and a repeated kind once more as a single one.
func (in edits) kinds(all []kind, implied bool) (kinds []kind) {
	counts, basic := map[string]int{}, map[string]bool{}
	for _, e := range in {
		counts[e.Kind]++
		for _, name := range kindNamed(all, e.Kind).basics {
			basic[name] = true
		}
	}
	for _, k := range all {
		n := counts[k.name]
		if n == 1 || implied && (n > 1 || basic[k.name]) {
			kinds = append(kinds, k)
		}
		if n > 1 {
			k.where = strings.TrimPrefix(k.where+", more than once", ", ")
			kinds = append(kinds, k)
		}
	}
	return kinds
}

// Without removes all edits of the kind, unless there are no others: the empty input has been played first.
func (k kind) Without(in edits) (edits, bool) {
	less := slices.DeleteFunc(slices.Clone(in), func(e edit) bool { return e.Kind == k.name })
	return less, len(less) > 0
}

// String names the kind as a finding does.
func (k kind) String() string {
	if k.where == "" {
		return k.what
	}
	return k.what + " (" + k.where + ")"
}

// simpler returns what may stand for e in a smaller input, the simplest first.
func (e edit) simpler(all []kind) (list []edit) {
	k := kindNamed(all, e.Kind)
	for _, name := range k.basics {
		basic := edit{Kind: name}
		if kindNamed(all, name).sizes != nil {
			basic.N = min(maxN, e.N+e.N/8)
		}
		list = append(list, basic)
	}
	for _, n := range k.sizes {
		if n < e.N {
			list = append(list, edit{Kind: e.Kind, N: n})
		}
	}
	return list
}

// text returns the text of an edit of this kind.
func (k kind) text(e edit) string {
	if len(k.alphabet) == 0 {
		return ""
	}
	text := strings.Join(e.Text, "")
	if len(e.Text) == 0 {
		text = k.alphabet[0]
	}
	if !e.First || k.inside {
		text = "a" + text
	}
	if !e.Last || k.inside {
		text += "z"
	}
	return text
}

// draw returns up to n inputs: one for each kind of own, and then mixtures with all. Defects that need one feature are so
// found first, and later mixtures leave that feature out.
func draw(r *rand.Rand, n int, own, all []kind) (inputs []edits) {
	if len(own) == 0 {
		return nil
	}
	for _, i := range r.Perm(len(own)) {
		inputs = append(inputs, own[i].draw(r, all))
	}
	for len(inputs) < n {
		var in edits
		// A few kinds, each many times, reach what needs repetition.
		few := append(generate.UpTo(r, 3, all...), generate.OneOf(r, own...), generate.OneOf(r, own...))
		for range 1 + r.IntN(generate.OneOf(r, 3, 6, 16)) {
			in = append(in, generate.OneOf(r, few...).draw(r, all)...)
		}
		inputs = append(inputs, in)
	}
	return inputs[:n]
}

func (k kind) draw(r *rand.Rand, all []kind) (in edits) {
	if before := slices.DeleteFunc(slices.Clone(all), func(b kind) bool { return !slices.Contains(k.after, b.name) }); len(before) > 0 {
		in = generate.OneOf(r, before...).draw(r, all)
	}
	e := edit{Kind: k.name, N: r.IntN(1 << 10)}
	if k.sizes != nil {
		e.N = generate.OneOf(r, k.sizes...)
	}
	if k.alphabet != nil {
		e.N, e.Text = 0, append(generate.UpTo(r, 3, k.alphabet...), generate.OneOf(r, k.alphabet...))
		e.First, e.Last, e.Joined = r.IntN(3) == 0, r.IntN(3) == 0, r.IntN(3) == 0
	}
	if k.word != nil {
		return append(in, slices.Repeat(edits{{Kind: k.name}}, k.wordsAtOnce())...)
	}
	return append(in, e)
}

// around returns the sizes at these distances from each power of two between from and to.
func around(from, to int, distances ...int) (sizes []int) {
	for edge := from; edge <= to; edge *= 2 {
		for _, d := range distances {
			sizes = append(sizes, edge+d)
		}
	}
	return sizes
}

// characters returns each character of text as a piece of an alphabet.
func characters(text string) []string { return strings.Split(text, "") }
