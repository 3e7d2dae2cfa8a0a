package reduce

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// A field is a part of a step that holds texts.
type field struct {
	grammar.Part
	get func(Step) []string
	set func(st *Step, at int, text string)
	// plain is the text that has no feature.
	plain string
}

func idOf(part grammar.Part, command string) *field {
	get := func(st Step) []string {
		switch id := session.ID(st); {
		case !session.Opens(st) || !st.Sends(command):
			return nil
		case session.IsPlainID(id):
			return []string{""}
		default:
			return []string{id}
		}
	}
	return &field{Part: part, get: get, set: func(st *Step, _ int, id string) { session.Rename(st, id) }}
}

func oneText(part grammar.Part, get func(Step) string, set func(*Step, string)) *field {
	return &field{Part: part, get: func(st Step) []string { return []string{get(st)} }, set: func(st *Step, _ int, text string) { set(st, text) }}
}

func inHeaders(part grammar.Part, plain string, get func(scenario.Header) string, set func(*scenario.Header, string)) *field {
	return &field{
		Part: part, plain: plain,
		get: func(st Step) (texts []string) {
			for _, h := range session.UserHeaders(st) {
				texts = append(texts, get(h))
			}
			return texts
		},
		set: func(st *Step, at int, text string) {
			headers := session.UserHeaders(*st)
			set(&headers[at], text)
			session.SetUserHeaders(st, headers)
		},
	}
}

func nameOf(h scenario.Header) string {
	if name := session.LiteralOf(h.Name); !session.IsPlainName(name) {
		return name
	}
	return ""
}

func setName(h *scenario.Header, name string) {
	own := session.IsOwn(*h)
	if h.Name = scenario.Literal(name); own && name != "" {
		h.Name = scenario.Text{{Name: scenario.NameOwn}, {Literal: name}}
	}
}

func textOf(st Step) string {
	text, _ := session.Body(st)
	return text
}

var (
	suffixes     = oneText(grammar.Destination, session.Suffix, session.SetSuffix)
	headerNames  = inHeaders(grammar.HeaderName, "", nameOf, setName)
	headerValues = inHeaders(grammar.HeaderValue, session.PlainValue,
		func(h scenario.Header) string { return h.Value.String() }, func(h *scenario.Header, value string) { h.Value = scenario.Literal(value) })
	bodies = oneText(grammar.BodyText, textOf, session.SetText)

	fields = []*field{
		idOf(grammar.SubscriptionID, "SUBSCRIBE"), idOf(grammar.TransactionID, "BEGIN"), oneText(grammar.ReceiptID, session.Receipt, session.SetReceipt),
		suffixes, headerNames, headerValues, bodies,
	}
)

// A place is where a text stands in a session.
type place struct {
	*field
	step, at int
}

func (p place) in(steps []Step) string { return p.get(steps[p.step])[p.at] }

// with returns the session with another text at the place, and wherever the session repeats it.
func (p place) with(steps []Step, text string) []Step {
	set := func(st *Step) { p.set(st, p.at, text) }
	if destination := session.Destination(steps[p.step]); p.field == suffixes {
		return session.EditIf(steps, func(st Step) bool { return session.Destination(st) == destination }, set)
	}
	return session.Spell(session.EditAt(steps, p.step, set))
}

// placesOf returns those of the texts that are not plain. The suffix of a destination has one, at its first step.
func placesOf(steps []Step) (places []place) {
	var destinations []string
	for i, st := range steps {
		for _, f := range fields {
			for at, text := range f.get(st) {
				if text == f.plain || f == suffixes && slices.Contains(destinations, session.Destination(st)) {
					continue
				}
				if places = append(places, place{f, i, at}); f == suffixes {
					destinations = append(destinations, session.Destination(st))
				}
			}
		}
	}
	return places
}

// ofTexts returns the feature of having a text that matches.
func ofTexts(need triage.Need, has func(steps []Step, p place) bool) Feature {
	return Feature{
		Need: need,
		In: func(steps []Step) bool {
			return slices.ContainsFunc(placesOf(steps), func(p place) bool { return has(steps, p) })
		},
		Remove: func(steps []Step) []Step {
			for _, p := range placesOf(steps) {
				if has(steps, p) {
					steps = p.with(steps, p.plain)
				}
			}
			return steps
		},
	}
}

func (f *field) having(trait grammar.Trait) Feature {
	return ofTexts(trait.Need, func(steps []Step, p place) bool { return p.field == f && trait.In(p.in(steps)) })
}

// Traits returns those of each text of a session that is not plain.
func Traits(steps []Step) (traits [][]Feature) {
	for _, p := range placesOf(steps) {
		var own []Feature
		for _, trait := range p.Traits(p.in(steps)) {
			own = append(own, p.having(trait))
		}
		if own != nil {
			traits = append(traits, own)
		}
	}
	return traits
}

// FirstTraits returns one trait of each of the first few texts that are not plain.
func FirstTraits(steps []Step) (features []Feature) {
	all := Traits(steps)
	for _, traits := range all[:min(len(all), generator.Few)] {
		features = append(features, traits[0])
	}
	return features
}

// typedAs returns the feature of having a media type, with any parameters.
func typedAs(contentType string) Feature {
	media, _, _ := strings.Cut(contentType, ";")
	has := func(st Step) bool {
		return session.MediaType(st) != "" && strings.HasPrefix(session.MediaType(st), media)
	}
	return ofFrames("the content-type is "+media, "media type", "", has, dropMediaType)
}

func dropMediaType(st *Step) {
	if session.MediaType(*st) != "" {
		st.Frame.Remove("content-type")
	}
}

// setText tries another text. One that the version cannot carry would take its step along, an id that is in use would give way, and a
// name that STOMP defines would be no user's header any more.
func (r run) setText(steps []Step, p place, text string) bool {
	edited := p.with(steps, text)
	if len(p.get(edited[p.step])) != len(p.get(steps[p.step])) {
		return false
	}
	stands := p.in(edited) == text || session.IsPlainID(text) || session.IsPlainName(text)
	return stands && generator.FirstImpossible(r.Abilities, edited) < 0 && r.try(edited)
}

func (r run) reduceTexts() (needs []Feature) {
	for i := 0; i < len(r.steps()); i++ {
		r.editAt(i, func(st *Step) { st.Frame.Remove(session.TagHeader) })
		shrink.Runs(len(session.UserHeaders(r.steps()[i])), func(from, end int) bool {
			return r.editAt(i, func(st *Step) { session.SetUserHeaders(st, slices.Delete(session.UserHeaders(*st), from, end)) })
		})
		if contentType := session.MediaType(r.steps()[i]); !r.editAt(i, dropMediaType) {
			needs = append(needs, typedAs(contentType))
		}
	}
	for _, p := range placesOf(r.steps()) {
		r.setText(r.steps(), p, p.plain)
	}
	related, reduced := r.reduceRelated()
	for _, p := range placesOf(r.steps()) {
		if !slices.Contains(reduced, p) && !mustStayWellFormed(r.steps()[p.step], p) {
			needs = append(needs, r.reduceText(p)...)
		}
	}
	return append(related, needs...)
}

// mustStayWellFormed reports whether a text has to fit a content-type, or the name of its header. A broker may refuse or drop what does not.
func mustStayWellFormed(st Step, p place) bool {
	return p.field == bodies && session.MediaType(st) != "" || p.field == headerValues && session.IsReserved(session.UserHeaders(st)[p.at])
}

func (r run) reduceText(p place) (needs []Feature) {
	set := func(text string) bool { return (text != "" || p.plain == "") && r.setText(r.steps(), p, text) }
	text := p.in(r.steps())
	if set(p.plain) {
		return nil
	}
	least, traits := p.Reduce(text, set)
	set(least)
	if p.field == headerNames && !slices.ContainsFunc(traits, grammar.Trait.IsWord) {
		// Any name with those characters will do, so it is not the user's word that matters.
		r.editAt(p.step, func(st *Step) {
			headers := session.UserHeaders(*st)
			headers[p.at].Name = scenario.Literal(session.LiteralOf(headers[p.at].Name))
			session.SetUserHeaders(st, headers)
		})
	}
	// Two ids that a broker takes for one need each other, whatever they are made of.
	similar := func(o place) bool {
		return o.field == p.field && o.in(r.steps()) != least && grammar.AreSimilar(o.in(r.steps()), least)
	}
	if st := r.steps()[p.step]; session.Opens(st) && session.ID(st) == least && slices.ContainsFunc(placesOf(r.steps()), similar) {
		traits = []grammar.Trait{{Need: triage.Need{When: p.Name + " is much like another", Family: "similar ids"}, In: func(string) bool { return true }}}
	}
	for _, trait := range traits {
		needs = append(needs, p.having(trait))
	}
	return needs
}

// reduceRelated replaces two related texts with the plainest that are related in the same way, if the failure needs no more of them. Two
// texts that a broker takes for one need each other, so that neither can be reduced by itself.
func (r run) reduceRelated() (needs []Feature, reduced []place) {
	places := slices.DeleteFunc(placesOf(r.steps()), func(p place) bool { return p.in(r.steps()) == "" })
	for _, rel := range words.Relations {
		for _, a := range places {
			for _, b := range places {
				if a == b || !rel.Holds(a.in(r.steps()), b.in(r.steps())) {
					continue
				}
				// Unrelated texts are the control, and stay if the failure does.
				if both := a.with(b.with(r.steps(), b.plain), rel.A); r.setText(both, b, rel.B) && !r.setText(r.steps(), a, "d") {
					return []Feature{relatedTexts(rel, a.field, b.field)}, []place{a, b}
				}
			}
		}
	}
	return nil, nil
}

// relatedTexts returns the feature of having a text in one field that is related to a text in another.
func relatedTexts(rel words.Relation, first, second *field) Feature {
	other := second.Name
	if first == second {
		other = "another"
	}
	need := triage.Need{When: first.Name + " " + rel.Verb + " " + other, Family: "similar ids", Character: true}
	return ofTexts(need, func(steps []Step, a place) bool {
		return a.field == first && a.in(steps) != "" && slices.ContainsFunc(placesOf(steps), func(b place) bool {
			return b != a && b.field == second && b.in(steps) != "" && rel.Holds(a.in(steps), b.in(steps))
		})
	})
}
