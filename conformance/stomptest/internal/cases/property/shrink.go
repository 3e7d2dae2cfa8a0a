package property

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A shrinker makes a failing session smaller, and finds the features without which it does not fail.
type shrinker struct {
	*triage.Shrinker[[]move]
	abilities
}

// try keeps other moves if they fail too.
func (s shrinker) try(moves []move) bool {
	// Without the end, what the target sends last would be read only by chance.
	if end := s.Least[len(s.Least)-1]; end.Op == opEnd {
		moves = append(slices.Clip(moves), end)
	}
	moves = s.possible(moves)
	return sameMoves(moves, s.Least) || s.Keep(moves)
}

func (s shrinker) edit(change func(*move)) bool { return s.try(changed(s.Least, change)) }

// editAt changes one move.
func (s shrinker) editAt(at int, change func(*move)) bool {
	i := -1
	return s.edit(func(m *move) {
		if i++; i == at {
			change(m)
		}
	})
}

// reduce returns what the least session needs, the most telling first.
func (s shrinker) reduce() []feature {
	if overflowing.in(s.Least) {
		return []feature{overflowing} // each play takes seconds, and the session is short already
	}
	if len(s.Least) > longSession {
		s.halve()
	}
	s.dropAdornments()
	s.try(withoutVisitors(s.Least))
	for before := len(s.Least) + 1; len(s.Least) < before; {
		before = len(s.Least)
		s.dropMoves()
		s.joinConnections()
		for _, f := range plainFeatures {
			s.try(f.remove(s.Least))
		}
	}
	s.leaveTransactions()
	s.edit(insteadOfLeaving(byCutting, byRefusal)) // a broker may answer half a frame with ERROR
	s.edit(func(m *move) { m.Pick = 0 })
	s.edit(func(m *move) { m.Churn = min(m.Churn, 1) })
	s.try(unhurried(s.Least))
	needs := slices.Concat(s.reduceTexts(), s.reduceNumbers())
	s.dropMoves()
	needs = append(slices.DeleteFunc(settingFeatures(s.Least), func(f feature) bool { return s.try(f.remove(s.Least)) }), needs...)
	for _, f := range plainFeatures {
		if f.in(s.Least) && !s.try(f.remove(s.Least)) {
			needs = append(needs, f)
		}
	}
	for _, q := range quantities {
		if n := q.in(s.Least); n > 1 {
			needs = append(needs, s.amount(q, n))
		}
	}
	needs = slices.DeleteFunc(needs, func(f feature) bool { return !f.in(s.Least) })
	slices.SortStableFunc(needs, func(a, b feature) int { return one(a.weak) - one(b.weak) })
	if s.Late() {
		needs = append(textTraitsIn(s.Least), needs...) // there was no time to reduce the texts
		slices.SortStableFunc(needs, func(a, b feature) int { return one(isOfSetting(b)) - one(isOfSetting(a)) })
	}
	return needs
}

// amount returns the need for n of a quantity. A size may fail where a larger one does not.
func (s shrinker) amount(q quantity, n int) feature {
	f := q.atLeast(n)
	if q.counts == nil {
		f.When = grammar.BodyText.Length(n, func(larger int) bool {
			return s.Test(changed(s.Least, func(m *move) {
				if m.Size == n {
					m.Size = larger
				}
			})) == triage.Fails
		}).When
	}
	return f
}

// A session of more than longSession moves takes seconds, which leaves time for few tries.
const longSession = 40

// halve keeps either half of a session for as long as one fails.
func (s shrinker) halve() {
	for half := len(s.Least) / 2; half > longSession/4; half = len(s.Least) / 2 {
		if !s.try(s.Least[:half]) && !s.try(s.Least[half:]) {
			return
		}
	}
}

// dropAdornments takes out whole kinds of them first, which makes every later try cheaper.
func (s shrinker) dropAdornments() {
	for _, drop := range []func(*move){
		func(m *move) { m.Size = 0 },
		func(m *move) { m.More = 0 },
		func(m *move) { m.More = min(m.More, few) },
		func(m *move) { m.Churn = 0 },
		func(m *move) { m.Type, m.Typed = "", m.Typed || m.Type != "" },
		func(m *move) { m.Framing, m.Cut = "", 0 },
		func(m *move) { m.Name, m.Suffix, m.Receipt = "", "", "" },
		func(m *move) { m.Headers, m.Tagged = nil, false },
		func(m *move) { m.Body, m.Empty, m.Typed, m.Uncounted = "", false, false, false },
		func(m *move) { m.Body, m.Typed = "", m.Typed || !codec.IsText(string(m.Body)) }, // a binary body brings a content-type along
		func(m *move) { m.Bare = false },
	} {
		s.edit(drop)
	}
}

// dropMoves removes runs of moves, and with each run those that depend on it.
func (s shrinker) dropMoves() {
	for n := max(1, len(s.Least)/2); n > 0; n /= 2 {
		for end := len(s.Least); end > 0; end = min(end-n, len(s.Least)) {
			s.try(slices.Delete(slices.Clone(s.Least), max(0, end-n), end))
		}
	}
}

// leaveTransactions takes one move at a time out of its transaction. A transaction that only carries a message which the failure needs
// would otherwise stay, and be named as a condition.
func (s shrinker) leaveTransactions() {
	for i := 0; i < len(s.Least); i++ {
		if op := s.Least[i].Op; op == opSend || op == opAck || op == opNack {
			s.editAt(i, func(m *move) { m.Tx = 0 })
		}
	}
}

// joinConnections gives the moves of a connection to an earlier one.
func (s shrinker) joinConnections() {
	for from := maxPeers - 1; from > 0; from-- {
		for to := range from {
			joined := changed(s.Least, func(m *move) {
				if m.Conn == from {
					m.Conn = to
				}
			})
			if len(s.possible(joined)) == len(joined) && s.try(joined) {
				break
			}
		}
	}
}

func (s shrinker) reduceNumbers() (needs []feature) {
	for i := 0; i < len(s.Least); i++ {
		for _, q := range quantities {
			set := func(n int) bool { return s.editAt(i, func(m *move) { *q.of(m) = n }) }
			if m := s.Least[i]; *q.of(&m) > 0 && !set(0) {
				set(shrink.Least(0, *q.of(&m), set))
			}
		}
	}
	most := 0
	for _, m := range s.Least {
		most = max(most, len(m.Headers))
	}
	if most > 1 {
		f := manyHeaders(most)
		f.weak = most <= few
		needs = append(needs, f)
	}
	return needs
}

func (s shrinker) reduceTexts() (needs []feature) {
	for i := 0; i < len(s.Least); i++ {
		s.editAt(i, func(m *move) { m.Tagged = false })
		shrink.Runs(len(s.Least[i].Headers), func(from, end int) bool {
			return s.editAt(i, func(m *move) { m.Headers = slices.Delete(m.Headers, from, end) })
		})
		if contentType := s.Least[i].Type; !s.editAt(i, func(m *move) { m.Type = "" }) {
			needs = append(needs, typedAs(contentType))
		}
	}
	for _, p := range placesOf(s.Least) {
		s.setTexts(map[place]vary.Text{p: textFields[p.field].plain})
	}
	related, reduced := s.reduceRelated()
	for i := 0; i < len(s.Least); i++ {
		for f, field := range textFields {
			for at := range field.of(&s.Least[i]) {
				if !slices.Contains(reduced, place{i, f, at}) && !mustStayWellFormed(s.Least[i], field, at) {
					needs = append(needs, s.reduceText(i, field, at)...)
				}
			}
		}
	}
	return append(related, needs...)
}

// mustStayWellFormed reports whether a text has to fit a content-type, or the name of its header. A broker may refuse or drop what does not.
func mustStayWellFormed(m move, field textField, at int) bool {
	return field.Name == grammar.BodyText.Name && m.Type != "" || field.Name == grammar.HeaderValue.Name && m.Headers[at].isReserved()
}

func (s shrinker) reduceText(i int, field textField, at int) (needs []feature) {
	set := func(text string) bool {
		edited := changed(s.Least, func(*move) {})
		*field.of(&edited[i])[at] = vary.Text(text)
		// A text that the version cannot carry would take its move along.
		return text != "" && len(s.possible(edited)) == len(edited) && s.try(edited) || text == "" && field.plain == "" && s.try(edited)
	}
	text := *field.of(&s.Least[i])[at]
	if text == field.plain || set(string(field.plain)) {
		return nil
	}
	least, traits := field.Reduce(string(text), set)
	set(least)
	if field.Name == grammar.HeaderName.Name && !slices.ContainsFunc(traits, grammar.Trait.IsWord) {
		s.editAt(i, func(m *move) { m.Headers[at].Custom = false }) // any name with those characters will do
	}
	// Two ids that a broker takes for one need each other, whatever they are made of.
	similar := func(m move) bool {
		return m.Op == s.Least[i].Op && m.Name != "" && string(m.Name) != least && grammar.AreSimilar(string(m.Name), least)
	}
	if least == string(s.Least[i].Name) && slices.ContainsFunc(s.Least, similar) {
		traits = []grammar.Trait{{Need: triage.Need{When: field.Name + " is much like another", Family: "similar ids"}, In: func(string) bool { return true }}}
	}
	for _, trait := range traits {
		needs = append(needs, field.with(trait))
	}
	return needs
}

// worthNaming leaves out the needs that another need, or the finding itself, implies.
func worthNaming(needs []feature, found conformance.Finding) (named []triage.Need) {
	law, lost := found.Law, found.Base() == monitor.Lost.Headline
	telling := slices.ContainsFunc(needs, func(f feature) bool { return !f.weak && !f.inStepName })
	for i, f := range needs {
		said := slices.ContainsFunc(needs, func(o feature) bool { return slices.Contains(implied[o.Family], f.Family) }) ||
			slices.ContainsFunc(needs[:i], func(o feature) bool { return o.When == f.When || f.weak && o.Family == f.Family })
		ofTheLaw := f.inStepName && !lost && slices.ContainsFunc(f.Laws, func(prefix string) bool { return strings.HasPrefix(law, prefix) })
		said = said || f.inStepName && slices.Contains(strings.Fields(found.Subject), f.Family)
		said = said || f.Family == "repeated header" && law == "STOMP-HDR-009" || f.Family == "no ack" && law == "STOMP-SUBSCRIBE-004"
		if !said && !ofTheLaw && !(f.weak && (telling || len(named) > 1)) {
			named = append(named, f.Need)
		}
	}
	return named
}
