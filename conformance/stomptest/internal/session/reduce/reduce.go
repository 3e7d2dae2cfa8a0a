// Package reduce makes a failing session smaller, and finds the features without which it does not fail. It knows what to try without.
// The [reducer.Shrinker] under it keeps what still fails, as it does for the scenarios of cases and recordings.
package reduce

import (
	"slices"
	"strconv"

	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// A Step is one line of a session.
type Step = session.Step

// A run is one reduction.
type run struct {
	reducer.Shrinker
	session.Abilities
}

// Session leaves the least session in s, and returns what it needs, the most telling first.
func Session(a session.Abilities, s *triage.Shrinker[*scenario.Scenario]) []Feature {
	s.Key = (*scenario.Scenario).Format
	tidy := func(sc *scenario.Scenario) *scenario.Scenario { return session.Of(generator.Tidy(a, sc.Steps)) }
	r := run{reducer.Shrinker{Shrinker: s, Tidy: tidy}, a}
	if Overflow.In(r.steps()) {
		return []Feature{Overflow} // each play takes seconds, and the session is short already
	}
	r.simplify()
	needs := slices.Concat(r.reduceTexts(), r.reduceNumbers())
	Steps(r.Shrinker)
	needs = slices.Concat(r.needed(Settings(r.steps())), needs, r.needed(Plain), r.amounts())
	needs = slices.DeleteFunc(needs, func(f Feature) bool { return !f.In(r.steps()) })
	needs = firstThose(needs, func(f Feature) bool { return !f.Weak })
	if r.Late() {
		// There was no time to reduce the texts.
		return firstThose(append(FirstTraits(r.steps()), needs...), func(f Feature) bool { return IsOfSetting(f.Need) })
	}
	return needs
}

func firstThose(all []Feature, first func(Feature) bool) []Feature {
	others := slices.DeleteFunc(slices.Clone(all), first)
	return append(slices.DeleteFunc(all, func(f Feature) bool { return !first(f) }), others...)
}

func (r run) steps() []Step { return r.Least.Steps }

// try keeps other steps if they fail too. It reports whether the least session is now those.
func (r run) try(steps []Step) bool {
	sc := r.Tidy(session.Of(steps))
	return r.Key(sc) == r.Key(r.Least) || r.Keep(sc)
}

func (r run) edit(change edit) bool { return r.try(session.Edit(r.steps(), change)) }

// editAt changes one step, unless an earlier change has taken so many along that there is none at that place.
func (r run) editAt(at int, change edit) bool {
	return at >= len(r.steps()) || r.try(session.EditAt(r.steps(), at, change))
}

// needed removes each feature in turn, and returns those without which the session passes.
func (r run) needed(features []Feature) (needs []Feature) {
	for _, f := range features {
		if f.In(r.steps()) && !r.try(f.Remove(r.steps())) {
			needs = append(needs, f)
		}
	}
	return needs
}

// simplify takes out all that can go without a look at texts and numbers.
func (r run) simplify() {
	if len(r.steps()) >= generator.Long {
		r.halve()
	}
	r.dropAdornments()
	r.try(withoutVisitors(r.steps()))
	for before := len(r.steps()) + 1; len(r.steps()) < before; {
		before = len(r.steps())
		Steps(r.Shrinker)
		r.joinConnections()
		r.needed(Plain)
	}
	// A transaction that only carries a message which the failure needs would stay, and be named as a condition.
	for i := 0; i < len(r.steps()); i++ {
		if session.InTransaction(r.steps()[i]) {
			r.editAt(i, func(st *Step) { st.Frame.Remove("transaction") })
		}
	}
	r.try(session.EditIf(r.steps(), session.LeavesBy(scenario.ByCutting), leavingBy(scenario.ByRefusal))) // a broker may answer half a frame with ERROR
	r.edit(func(st *Step) { st.Frame.Pick = 0 })
	r.try(session.EditIf(r.steps(), session.Does(scenario.Churn), func(st *Step) { st.Count = 1 }))
	r.try(unhurried(r.steps()))
}

// halve keeps either half of a long session for as long as one fails. Such a session leaves time for few tries.
func (r run) halve() {
	for half := len(r.steps()) / 2; half > generator.Long/4; half = len(r.steps()) / 2 {
		if !r.try(r.steps()[:half]) && !r.try(r.steps()[half:]) {
			return
		}
	}
}

// dropAdornments takes out whole kinds of them first, which makes every later try cheaper.
func (r run) dropAdornments() {
	typed := func(st *Step) { st.Frame.Set("content-type", scenario.Literal(session.MadeUpType)) }
	for _, drop := range []struct {
		has  match
		edit edit
	}{
		{session.Sends("SEND"), func(st *Step) { session.SetSize(st, 0) }},
		{session.Does(scenario.Send), func(st *Step) { st.Again = 0 }},
		{session.Does(scenario.Send), func(st *Step) { st.Again = min(st.Again, generator.Few) }},
		{session.Does(scenario.Churn), session.Drop},
		{func(st Step) bool { return session.MediaType(st) != "" }, typed},
		{session.Does(scenario.Send), Unframe},
		{func(st Step) bool { return st.Frame.Headers != nil }, plainNames},
		{hasUserHeader, dropUserHeaders},
		{session.Sends("SEND"), func(st *Step) {
			session.SetText(st, "")
			session.SetUncounted(st, false)
			if session.MediaType(*st) == "" {
				st.Frame.Remove("content-type")
			}
		}},
		{func(st Step) bool { return textOf(st) != "" }, func(st *Step) {
			if !codec.IsText(textOf(*st)) && session.MediaType(*st) == "" {
				typed(st) // a binary body brings a content-type along
			}
			session.SetText(st, "")
		}},
		{isBare, ordered},
	} {
		r.try(session.EditIf(r.steps(), drop.has, drop.edit))
	}
}

func plainNames(st *Step) {
	if session.Opens(*st) {
		session.Rename(st, "")
	}
	if session.Destination(*st) != "" {
		session.SetSuffix(st, "")
	}
	session.SetReceipt(st, "")
}

// Steps removes runs of steps, and with each run those that depend on it.
func Steps(s reducer.Shrinker) {
	line := 0
	s.Least = session.Of(session.Edit(s.Least.Steps, func(st *Step) {
		line++
		st.Line = line
	}))
	s.DropGroups(func(st Step) string { return strconv.Itoa(st.Line) })
}

// joinConnections gives the steps of a connection to an earlier one.
func (r run) joinConnections() {
	for from := session.Peers(r.steps()) - 1; from > 0; from-- {
		isFrom := func(st Step) bool { return session.Conn(st) == from }
		for _, other := range scenario.ModelConns[:from] {
			joined := session.EditIf(r.steps(), isFrom, func(st *Step) { st.Of = other })
			if generator.FirstImpossible(r.Abilities, joined) < 0 && r.try(joined) {
				break
			}
		}
	}
}

// withoutVisitors has one of the session's own connections do what its visitors did. A failure that needs no more is then named as it
// is in other sessions.
func withoutVisitors(steps []Step) []Step {
	spare := session.Peers(steps)
	if spare == session.MaxPeers {
		return steps
	}
	return session.EditIf(steps, func(st Step) bool { return st.Of == scenario.Visitors }, func(st *Step) {
		switch {
		case session.IsVisit(*st):
			*st = session.Subscribe(spare, "s0", session.Topic, "auto")
		case st.Argument == scenario.ByDisconnecting:
			*st = session.Frame(spare, "DISCONNECT")
		case st.Argument == scenario.ByUnsubscribing:
			*st = session.Frame(spare, "UNSUBSCRIBE", "id", "s0")
		default:
			st.Of, st.Unordered = scenario.ModelConns[spare], false
		}
	})
}

// unhurried replaces churn by one subscription that is confirmed before it ends. Merely removing the churn would take away its
// UNSUBSCRIBE, so that a broker which ignores every one would seem to need the haste.
func unhurried(steps []Step) (calm []Step) {
	const unused = "s9"
	for _, st := range steps {
		if st.Do != scenario.Churn {
			calm = append(calm, st)
			continue
		}
		end := session.Frame(session.Conn(st), "UNSUBSCRIBE", "id", unused)
		end.Unordered = true
		calm = append(calm, session.Subscribe(session.Conn(st), unused, session.Destination(st), "auto"), end)
	}
	return calm
}
