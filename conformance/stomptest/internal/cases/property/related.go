package property

import (
	"slices"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/search/words"
)

// Two texts that a broker takes for one need each other, whatever they are made of. Neither can be reduced by itself.

// A place is where a text stands in a session.
type place struct{ move, field, at int }

func (p place) in(moves []move) *vary.Text { return textFields[p.field].of(&moves[p.move])[p.at] }

// placesOf returns those of the texts that are not plain.
func placesOf(moves []move) (places []place) {
	for i := range moves {
		for f, field := range textFields {
			for at, text := range field.of(&moves[i]) {
				if *text != field.plain && *text != "" {
					places = append(places, place{i, f, at})
				}
			}
		}
	}
	return places
}

// setTexts tries other texts. One that the version cannot carry would take its move along.
func (s shrinker) setTexts(texts map[place]vary.Text) bool {
	edited := changed(s.Least, func(*move) {})
	for p, text := range texts {
		*p.in(edited) = text
	}
	return len(s.possible(edited)) == len(edited) && s.try(edited)
}

// reduceRelated replaces two related texts with the plainest that are related in the same way, if the failure needs no more of them.
func (s shrinker) reduceRelated() (needs []feature, reduced []place) {
	places := placesOf(s.Least)
	for _, rel := range words.Relations {
		for _, a := range places {
			for _, b := range places {
				related := a != b && rel.Holds(string(*a.in(s.Least)), string(*b.in(s.Least)))
				// Unrelated texts are the control, and stay if the failure does.
				if related && s.setTexts(map[place]vary.Text{a: vary.Text(rel.A), b: vary.Text(rel.B)}) && !s.setTexts(map[place]vary.Text{a: "d"}) {
					return []feature{relatedTexts(rel, a.field, b.field)}, []place{a, b}
				}
			}
		}
	}
	return nil, nil
}

// relatedTexts returns the feature of having a text in one field that is related to a text in another.
func relatedTexts(rel words.Relation, first, second int) feature {
	other := textFields[second].Name
	if first == second {
		other = "another"
	}
	remove := func(moves []move) []move {
		moves = changed(moves, func(*move) {})
		places := placesOf(moves)
		for _, a := range places {
			related := func(b place) bool {
				return b != a && b.field == second && rel.Holds(string(*a.in(moves)), string(*b.in(moves)))
			}
			if a.field == first && slices.ContainsFunc(places, related) {
				*a.in(moves) = textFields[first].plain
			}
		}
		return moves
	}
	return feature{
		Need:   triage.Need{When: textFields[first].Name + " " + rel.Verb + " " + other, Family: "similar ids", Character: true},
		remove: remove, in: func(moves []move) bool { return !sameMoves(moves, remove(moves)) },
	}
}
