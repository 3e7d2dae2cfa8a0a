package application

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
	"github.com/assay/assay/conformance/stomptest/internal/server/features"
)

// A recording shows the effect of a header only if its traffic happened to need it: a prefetch of one does nothing while every consumer
// is quick. So the spellings that a recording uses are also tried by their own scenarios, from the table of features.

// spellings are some entries of one feature.
type spellings []*features.Entry

// spellingsIn returns, by feature, those that a recording uses. The prefix of a name is no feature here, since the traffic says what a
// destination is.
func (e *examiner) spellingsIn(sc *scenario.Scenario) map[*scenario.Scenario]spellings {
	uses, used := usesOf(sc), map[*scenario.Scenario]spellings{}
	for _, entry := range e.table {
		asksForMore := slices.ContainsFunc(entry.Uses, func(use string) bool { return !usage.IsPrefix(use) })
		if asksForMore && containsAll(uses, entry.Uses) && !e.isIdle(entry, sc) {
			used[entry.Scenario] = append(used[entry.Scenario], entry)
		}
	}
	return used
}

func containsAll(list, part []string) bool {
	return !slices.ContainsFunc(part, func(item string) bool { return !slices.Contains(list, item) })
}

// isIdle reports whether a recording has a spelling only where its feature changes nothing, as a prefetch under ack:auto.
func (e *examiner) isIdle(entry *features.Entry, sc *scenario.Scenario) bool {
	idlesWithoutAcks := slices.ContainsFunc(e.table, func(other *features.Entry) bool {
		return slices.ContainsFunc(other.Scenario.Settings, func(neutral scenario.Setting) bool {
			sameKind := func(own scenario.Setting) bool { return own.Kind == neutral.Kind }
			return neutral.Needs(scenario.AutoAck) && slices.ContainsFunc(entry.Scenario.Settings, sameKind)
		})
	})
	return idlesWithoutAcks && !slices.ContainsFunc(sc.Steps, func(st scenario.Step) bool {
		return uses(st.Frame, *entry.Spelling) && !slices.Contains([]string{"", "auto"}, st.Frame.Get("ack"))
	})
}

// on tries them side by side.
func (s spellings) on(t *conformance.T) []features.Cell {
	cells := make([]features.Cell, len(s))
	triage.SideBySide(len(s), atOnce, func(i int) { cells[i] = s[i].On(t) })
	return cells
}

func works(c features.Cell) bool { return c.Status == result.SupportWorks }

// reliedOn returns the spellings that have their effect on the original broker, or all if that is not among the targets.
func (e *examiner) reliedOn(used spellings) (relied spellings) {
	if e.control == nil {
		return used
	}
	for i, cell := range used.on(e.control) {
		if works(cell) || cell.Status == "" {
			relied = append(relied, used[i])
		}
	}
	return relied
}

// keepsFeatures reports whether an edited recording still has, on this broker, each feature whose spelling the edit changes. That the
// recording holds does not show it: a reply also arrives through a queue that all callers share.
func (e *examiner) keepsFeatures(sc, edited *scenario.Scenario) bool {
	after := e.spellingsIn(edited)
	for feature, before := range e.spellingsIn(sc) {
		if slices.Equal(before, after[feature]) || e.reliedOn(before) == nil {
			continue
		}
		if !slices.ContainsFunc(after[feature].on(e.T.T), works) {
			return false
		}
	}
	return true
}

// stompsOwn are the headers whose effect a play of the recording checks by itself.
var stompsOwn = append([]string{"heart-beat", "accept-version", "reply-to", "correlation-id", "type"}, monitor.DefinedHeaders...)

// optionsIn returns the first step that has a spelling's own headers, and those as they are written there; none if STOMP defines all.
func optionsIn(sc *scenario.Scenario, entry *features.Entry) (at scenario.Step, written []string) {
	for _, st := range sc.WithRealNames().Steps {
		if st.Do != scenario.Send || st.Sends("CONNECT", "STOMP") || !uses(st.Frame, *entry.Spelling) {
			continue
		}
		for _, h := range headersOf(*entry.Spelling, st.Frame.Command) {
			if name := h.Name.String(); !slices.Contains(stompsOwn, name) {
				written = append(written, scenario.Header{Name: h.Name, Value: st.Frame.Value(name)}.String())
			}
		}
		if written != nil {
			return st, written
		}
	}
	return at, nil
}

// askedFor returns the spellings of each feature that a recording asks for with a header, in the order of the features' names.
func (e *examiner) askedFor(sc *scenario.Scenario) []spellings {
	used := slices.SortedFunc(maps.Values(e.spellingsIn(sc)), func(a, b spellings) int { return strings.Compare(a[0].Scenario.Name, b[0].Scenario.Name) })
	return slices.DeleteFunc(used, func(some spellings) bool {
		return slices.ContainsFunc(some, func(entry *features.Entry) bool {
			_, written := optionsIn(sc, entry)
			return written == nil
		})
	})
}

// tryAhead tries those spellings here and on the original broker while the recording is played. Each takes seconds of waiting, and a run
// remembers its outcome for [examiner.ignored].
func (e *examiner) tryAhead(sc *scenario.Scenario) {
	asked := spellings(slices.Concat(e.askedFor(sc)...))
	var here sync.WaitGroup
	here.Go(func() { asked.on(e.T.T) })
	if origins := e.board.origins(e.Context(), e.seat); origins != nil {
		asked.on(origins[0].origin.await(e.Context()))
	}
	here.Wait()
}

// ignored notes each feature that the application asks for with a header, and does not get from this broker. held is the part of the
// recording that holds here, with the edits that it needs.
func (e *examiner) ignored(sc, held *scenario.Scenario) {
	asked := slices.DeleteFunc(e.askedFor(sc), func(some spellings) bool { return slices.ContainsFunc(some, e.hasShown) })
	found := make([]*result.Difference, len(asked))
	triage.SideBySide(len(asked), atOnce, func(i int) { found[i] = e.tryFeature(sc, held, asked[i]) })
	for _, d := range found {
		if d != nil {
			e.played.Differences = append(e.played.Differences, *d)
		}
	}
}

// hasShown reports whether the steps of a known difference have the spelling. A changed message does not count: it has arrived, and its
// steps have the spelling only so that it does.
func (e *examiner) hasShown(entry *features.Entry) bool {
	return slices.ContainsFunc(e.played.Differences, func(d result.Difference) bool {
		return d.Kind != result.DifferenceChanged && containsAll(d.Uses, entry.Uses)
	})
}

// tryFeature returns nil if one of the spellings works, as in portable code, or if the broker does the same without any. It also does if
// the edit for another difference has brought in a spelling that works.
func (e *examiner) tryFeature(sc, held *scenario.Scenario, used spellings) *result.Difference {
	var relied spellings
	var control sync.WaitGroup
	control.Go(func() { relied = e.reliedOn(used) })
	here := used
	if held != nil {
		here = slices.Concat(used, e.spellingsIn(held)[used[0].Scenario])
	}
	worksHere := slices.ContainsFunc(here.on(e.T.T), works)
	if control.Wait(); worksHere || relied == nil {
		return nil
	}
	entry := relied[0]
	cell := entry.On(e.T.T)
	at, written := optionsIn(sc, entry)
	headers := strings.Join(written, " and ")
	d := &result.Difference{
		Kind: result.DifferenceIgnored, Line: at.Line, Steps: []string{at.String()}, Headers: written, Uses: entry.Uses,
		Headline: fmt.Sprintf("Ignores %s in %s", headers, at.Frame.Command),
		Seen:     fmt.Sprintf("in Assay's own test of the feature %q: %s", entry.Title, strings.TrimSpace(cell.Detail+" "+cell.Answer)),
		Advice:   "No spelling of this feature that Assay knows works there, so the application has to do without it, or see to it itself.",
	}
	switch cell.Status {
	case "":
		d.Headline, d.Seen, d.Doubt = "May ignore "+headers+" in "+at.Frame.Command, cell.Why, "Assay's own test of the feature was not decided."
		return d
	case result.SupportIgnored:
	default:
		d.Headline = fmt.Sprintf("Gives %s in %s another effect", headers, at.Frame.Command)
	}
	working := e.othersThatWork(entry)
	if instead := e.firstRespelling(held, entry, working); instead != nil {
		d.Instead, d.Advice = instead.words, ""
	} else if working != nil {
		d.Advice = fmt.Sprintf("The feature works there as %s, but Assay has found no edit that keeps the meaning of these frames.", working[0].Spelling.Label)
	}
	return d
}

// othersThatWork returns the other spellings of a feature that work here.
func (e *examiner) othersThatWork(from *features.Entry) (working spellings) {
	others := spellings(slices.DeleteFunc(slices.Clone(e.table), func(to *features.Entry) bool { return to.Scenario != from.Scenario || to == from }))
	for i, cell := range others.on(e.T.T) {
		if works(cell) {
			working = append(working, others[i])
		}
	}
	return working
}

// firstRespelling returns nil unless the recording holds with one of the other spellings, and keeps its meaning.
func (e *examiner) firstRespelling(held *scenario.Scenario, from *features.Entry, others spellings) *edit {
	for _, to := range others {
		if held == nil || spellsDestination(*to.Spelling) {
			continue
		}
		for _, one := range e.respelled(held, from, to) {
			if scripted.Replay(e.T.T, one.applied(held), e.patient()).Held() && e.keepsValues(held, one) {
				return one
			}
		}
	}
	return nil
}

// unknownOptions returns the headers of SUBSCRIBE that no feature is about. Unlike one of SEND, each tells the broker to do something.
func (e *examiner) unknownOptions(sc *scenario.Scenario) (unknown []string) {
	uses := usesOf(sc)
	for _, use := range uses {
		header, ofSubscribe := strings.CutPrefix(use, "SUBSCRIBE ")
		name, _, _ := strings.Cut(header, ":")
		isKnown := slices.ContainsFunc(e.table, func(entry *features.Entry) bool {
			return slices.Contains(entry.Uses, use) && containsAll(uses, slices.DeleteFunc(slices.Clone(entry.Uses), usage.IsPrefix))
		})
		if ofSubscribe && !isKnown && !slices.Contains(stompsOwn, name) && !slices.Contains(unknown, name) {
			unknown = append(unknown, name)
		}
	}
	return unknown
}
