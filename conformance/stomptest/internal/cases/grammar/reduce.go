package grammar

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
)

// plain is the text that has no trait.
const plain = "b"

// Reduce returns the simplest text for which shows holds, and the traits without which it was seen not to. It has none if plain
// letters will do. A trait names a class of texts only if other members of it fail too.
func (p Part) Reduce(text string, shows func(string) bool) (least string, needs []Trait) {
	if text == plain || shows(plain) {
		return plain, nil
	}
	ofLength := func(n int) bool { return shows(strings.Repeat(plain, n)) }
	if len(text) > 1 && ofLength(len(text)) {
		n := shrink.Least(1, len(text), ofLength)
		return strings.Repeat(plain, n), []Trait{p.Length(n, ofLength)}
	}
	var spared []string
	allShow := func(members ...string) bool {
		for _, member := range members {
			if member != text && !shows(member) {
				spared = append(spared, member)
				return false
			}
		}
		return true
	}
	for _, f := range slices.Backward(p.Features) {
		if f.In(text) && allShow(f.Members...) {
			return f.Members[0], []Trait{p.featureTrait(f)}
		}
	}
	// A space that moves to the end of the text could meet another fault.
	least = shorten(text, func(shorter string) bool {
		return !slices.ContainsFunc(p.Features, func(f Feature) bool { return f.In(shorter) && !f.In(text) }) && shows(shorter)
	})
	if numeric.MatchString(least) && !shows(plain+least) {
		needs = []Trait{p.numberTrait(least)}
		if zeroLeft.MatchString(least) && allShow("007", "042") || allShow("7", "42") {
			return least, needs
		}
	} else {
		least, needs = p.needed(least, shows)
	}
	clause, among := quote(least, coreOf(least, needs), spared, shows)
	if among != least && needs[0].Character {
		least, needs = p.needed(among, shows) // letters around it show what becomes of the rest
	}
	// The traits keep their classes, by which other texts are taken for the same defect.
	for i := range needs {
		needs[i].When, needs[i].Literal = p.Name+" "+clause, true
	}
	return least, needs
}

// needed takes each feature out of a short text, and returns at least one trait that has to stay.
func (p Part) needed(text string, shows func(string) bool) (least string, needs []Trait) {
	const short = 8
	try := func(other string) bool {
		if other != text && !shows(other) {
			return false
		}
		text = other
		return true
	}
	if !try(letters.ReplaceAllStringFunc(text, meaningless)) {
		return text, []Trait{p.trait("", wordFamily, nil, func(other string) bool { return strings.Contains(other, text) })}
	}
	for _, f := range p.Features {
		// One character may have two features, as a capital that is not ASCII does. Removing it then says nothing of the second.
		less := f.Remove(text)
		if !try(less) && !slices.ContainsFunc(needs, func(t Trait) bool { return t.Family == f.Family || !t.In(less) }) {
			needs = append(needs, p.featureTrait(f))
		}
	}
	if len(text) > short {
		needs = append(needs, p.lengthTrait(len(text)))
	}
	if needs == nil {
		needs = []Trait{p.trait("", wordFamily, nil, func(other string) bool { return other == text })}
	}
	return text, needs
}

// coreOf returns a text without the characters at its ends that no need is about.
func coreOf(text string, needs []Trait) string {
	idle := func(r rune) bool {
		return r < utf8.RuneSelf && !slices.ContainsFunc(needs, func(t Trait) bool { return !t.Character || t.In(string(r)) })
	}
	return cmp.Or(strings.TrimFunc(text, idle), text)
}

// quote says where a text has to have its core. It also returns the text with the most letters around the core that has failed.
// spared are texts that were seen to pass.
func quote(text, core string, spared []string, shows func(string) bool) (clause, among string) {
	const longest = 40
	switch {
	case len(text) > longest:
		return fmt.Sprintf("is %+q… (%d bytes)", text[:longest/2], len(text)), text
	case shows("x" + core + "y"):
		if slices.ContainsFunc(spared, func(other string) bool { return strings.Contains(other, core) }) {
			return fmt.Sprintf("is %+q", "x"+core+"y"), "x" + core + "y"
		}
		return fmt.Sprintf("contains %+q", core), "x" + core + "y"
	case strings.HasPrefix(text, core) && shows(core+"y"):
		return fmt.Sprintf("begins with %+q", core), core + "y"
	case strings.HasSuffix(text, core) && shows("x"+core):
		return fmt.Sprintf("ends with %+q", core), "x" + core
	}
	return fmt.Sprintf("is %+q", text), text
}

// meaningless keeps the length and the case of some letters. A failure that then stays away needs the word, and no kind of character.
func meaningless(word string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsUpper(r) {
			return 'B'
		}
		return 'b'
	}, word)
}

// Length returns the trait of the least length that fails. A fault at the edge of a buffer spares longer texts.
func (p Part) Length(n int, shows func(length int) bool) Trait {
	const margin = 9 // more than the ids of a frame differ by between two plays
	t := p.lengthTrait(n)
	if shows(n + margin) {
		t.When += " or more"
	}
	return t
}

func (p Part) lengthTrait(n int) Trait {
	return p.trait(fmt.Sprintf("has %d bytes", n), "size of "+p.Name, []string{"LIMIT"}, func(text string) bool { return len(text) >= n })
}

// shorten removes whole characters, and never the last: an empty text is a feature of its own.
func shorten(text string, shows func(string) bool) string {
	// A long text that is not all padding has been drawn as a few characters and then one letter many times.
	const tries = 24
	chars, tried := strings.Split(text, ""), 0
	shrink.Runs(len(chars), func(from, end int) bool {
		if tried++; tried > tries {
			return false
		}
		rest := slices.Delete(slices.Clone(chars), from, end)
		shorter := strings.Join(rest, "")
		if strings.TrimSpace(shorter) == "" && strings.TrimSpace(text) != "" || shorter == "" || !shows(shorter) {
			return false
		}
		chars = rest
		return true
	})
	return strings.Join(chars, "")
}

// Needs is [Part.Reduce] for a [vary.Dimension].
func (p Part) Needs(text string, shows func(string) bool) (least string, needs []triage.Need) {
	least, traits := p.Reduce(text, shows)
	// A varied case numbers its further ids, so the one that fails may be 01.
	if least == "0" && shows("01") && !shows("1") {
		least, traits = "01", []Trait{p.numberTrait("01")}
	}
	for _, t := range traits {
		needs = append(needs, t.Need)
	}
	if needs != nil {
		return least, needs
	}
	// A varied case makes its second id by putting a digit behind the first character: b1 and b11, but bc and b1c.
	if shows("b1") && !shows("bc") {
		return least, []triage.Need{{When: p.Name + " is a prefix of another", Family: "similar ids", Character: true}}
	}
	return least, []triage.Need{{Family: p.Name}} // the plain text is no more to blame than any other
}
