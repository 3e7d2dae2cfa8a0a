package fuzzer

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
)

// Some edits take an id from the grammar or a count, where others choose from a list.

// drawValues gives ids, words and counts to the edits that take one.
func (s *search) drawValues(r *rand.Rand, inputs []edits) {
	for _, in := range inputs {
		var ids words.Series
		for i := range in {
			k := kindNamed(s.all, in[i].Kind)
			if k.part != nil {
				// White space around a value is a kind of its own in other generators.
				in[i].ID = strings.TrimSpace(ids.Next(r, grammar.ID(r, s.t.Version())))
			}
			if k.word != nil {
				in[i].Name, in[i].Word = k.drawWord(casecontext.Words(s.t.Context()), r)
			}
			if k.most > 0 {
				in[i].N = max(2, vary.Count(r, k.most))
			}
		}
	}
}

// reduceValues makes the ids and counts of a failing input as simple as they can be, and notes what the failure needs of them.
func (s *search) reduceValues(in edits, shows func(edits) bool) edits {
	in = slices.Clone(in)
	for i, e := range in {
		showsAs := func(other edit) bool { return shows(slices.Replace(slices.Clone(in), i, i+1, other)) }
		switch k := kindNamed(s.all, e.Kind); {
		case k.part != nil && e.ID != "":
			id, needs := k.part.Reduce(e.ID, func(id string) bool { return showsAs(edit{Kind: e.Kind, N: e.N, ID: id}) })
			in[i].ID = id
			if len(needs) > 0 {
				in[i].Needs = needs[0].When
			}
		case e.Name != "":
			in[i].Needs = fmt.Sprintf("it has %q", e.Name)
		case e.Word != "":
			in[i].Needs = fmt.Sprintf("it has %q", e.Word)
		case k.most > 0:
			in[i].N = shrink.Least(1, e.N, func(n int) bool { return showsAs(edit{Kind: e.Kind, N: n}) })
			in[i].Needs = fmt.Sprintf("a step is made %d times or more", in[i].N)
		}
	}
	return in
}

// condition returns what a failure needs of the ids and counts of its input; empty if nothing.
func (in edits) condition() string {
	var clauses []string
	for _, e := range in {
		if e.Needs != "" && !slices.Contains(clauses, e.Needs) {
			clauses = append(clauses, e.Needs)
		}
	}
	return strings.Join(clauses[:min(len(clauses), 2)], " and ")
}

// points returns what an input adds to the coverage: each kind, and each that follows another.
func (s *search) points(in edits) (points []string) {
	previous := ""
	for _, e := range in {
		point := fmt.Sprint(s.name, " ", s.t.Version(), " ", e.Kind)
		points, previous = append(points, point, point+" after "+previous), e.Kind
	}
	return points
}
