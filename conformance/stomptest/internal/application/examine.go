package application

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
	"github.com/assay/assay/conformance/stomptest/internal/server/features"
)

// An examiner finds the differences of one broker from one recording.
type examiner struct {
	*check.T
	table   []*features.Entry
	board   *board
	seat    *seat
	control *conformance.T // of the original broker; nil if that is not among the targets
	played  result.Played
	headers map[string]bool // that the broker has sent in the first play of the whole recording, if that has held
}

// mostDifferences bounds the search in one recording.
const mostDifferences = 4

// A search for the smallest scenario plays hastily. What is reported has also been seen in patient plays.
func (e *examiner) hasty() time.Duration   { return 3*e.Timing().Quiet/2 + 4*e.Timing().RTT }
func (e *examiner) patient() time.Duration { return 2 * e.Timing().Reply }

func (e *examiner) answer(sc *scenario.Scenario) {
	defer e.seat.leave()
	software := sc.Recording.Software
	e.played = result.Played{Origin: software != "" && software == e.Capabilities().Software, Uses: usesOf(sc)}
	for _, o := range sc.Recording.LeftOut {
		if e.played.LeftOut = append(e.played.LeftOut, o.Text); !o.Harmless {
			e.played.Noticeable = append(e.played.Noticeable, o.Text)
		}
	}
	e.played.OtherTransport = sc.Recording.WebSocket && !slices.Contains([]string{"ws", "wss"}, e.Target().Scheme)
	if e.played.Origin {
		e.seat.origin.keep(e.T.T)
	}
	e.seat.origin.keep(nil)
	playable := e.playable(sc)
	looksBeyond := playable != nil && !e.played.Origin
	var ahead sync.WaitGroup
	if looksBeyond {
		ahead.Go(func() { e.tryAhead(playable) })
	}
	held := e.examine(playable)
	e.seat.trusted.keep(held)
	if looksBeyond {
		e.lookBeyond(playable, held)
	}
	ahead.Wait()
	if held != nil {
		e.played.NotAdded = e.notAdded(sc)
		e.played.Messages = len(slices.DeleteFunc(slices.Clone(held.Steps), func(st scenario.Step) bool { return !st.AwaitsMessage() }))
	}
	e.seat.leave()
	for _, other := range e.board.seats {
		if e.played.Origin {
			e.rest()
			other.done.await(e.Context())
		}
	}
	if e.Context().Err() != nil {
		e.Stop()
	}
	support := result.Support{Status: result.SupportWorks, Played: &e.played}
	if len(e.played.Differences)+len(e.played.Unplayed) > 0 {
		support.Status = result.SupportOther
	}
	e.Supports(support)
}

// lookBeyond notes what the application relies on, and its traffic has not shown.
func (e *examiner) lookBeyond(sc, held *scenario.Scenario) {
	e.rest()
	if origins := e.board.origins(e.Context(), e.seat); e.control == nil && origins != nil {
		e.control = origins[0].origin.await(e.Context())
	}
	var sharings []result.Difference
	var trying sync.WaitGroup
	if held != nil {
		trying.Go(func() { sharings = e.otherSharing(sc, held) })
	}
	e.ignored(sc, held)
	trying.Wait()
	e.played.Differences, e.played.UnknownOptions = append(e.played.Differences, sharings...), e.unknownOptions(cmp.Or(held, sc))
}

// notAdded returns the headers that only the original broker adds. A part of the recording may lack the messages that would have them.
func (e *examiner) notAdded(sc *scenario.Scenario) []string {
	if e.played.Origin || e.headers == nil || e.played.Unplayed != nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(sc.Recording.Added), func(name string) bool { return e.headers[name] })
}

// rest lets another case begin while this one waits for the other brokers.
func (e *examiner) rest() {
	casecontext.PaceOf(e.Context()).Rest()
}

func (e *examiner) unplayed(format string, args ...any) {
	e.played.Unplayed = append(e.played.Unplayed, fmt.Sprintf(format, args...))
}

// playable returns the part of a recording that harms nobody else; nil if there is none.
func (e *examiner) playable(sc *scenario.Scenario) *scenario.Scenario {
	why, lines := scripted.NeedsRealNames(e.T, sc)
	if why == "" {
		return sc
	}
	if e.unplayed("%s", why); lines == nil {
		return nil
	}
	threads := sc.Threads()
	var keys []string
	for _, line := range lines {
		keys = append(keys, threads.Keys(line)...)
	}
	return withoutThreads(sc, keys)
}

// withoutThreads returns nil if no destination is left.
func withoutThreads(sc *scenario.Scenario, keys []string) *scenario.Scenario {
	threads := sc.Threads()
	rest := sc.Without(func(st scenario.Step) bool { return threads.In(st, keys...) }).Tidied()
	if len(keys) == 0 || !slices.ContainsFunc(rest.Steps, func(st scenario.Step) bool { return st.Sends("SEND", "SUBSCRIBE") }) {
		return nil
	}
	return rest
}

// withoutExpecting returns a recording that does not look at some headers of its messages; nil if there are none.
func withoutExpecting(sc *scenario.Scenario, headers []string) *scenario.Scenario {
	if headers == nil {
		return nil
	}
	return sc.Edited(reducer.DroppingHeaders(func(st *scenario.Step, _ scenario.Header) bool { return st.AwaitsMessage() }, headers...))
}

// examine notes the differences, and returns the part of the recording that has held, with the edits that it needs; nil if none has.
func (e *examiner) examine(sc *scenario.Scenario) (held *scenario.Scenario) {
	if sc == nil {
		e.seat.holds.keep(false)
		return nil
	}
	first := e.firstPlay(sc)
	if first.Held() {
		e.headers = first.Headers
		e.seat.holds.keep(true)
		return sc
	}
	e.Adopt(conformance.CaseResult{Transcript: first.Transcript})
	doubt := ""
	if e.played.Origin {
		// No advice is given on the original broker, and the others wait for this outcome.
		if !isRefusal(first) {
			first = e.confirm(sc)
		}
		if e.seat.holds.keep(first.Held()); first.Held() {
			return sc
		}
	}
	if trusted, isControlled := e.findControl(sc); !isControlled && e.played.Origin {
		doubt = "The recording was made on a broker of this name and version. So its settings differ, or the recording lacks something."
	} else if trusted == nil {
		e.unplayed("the recording does not hold on the broker on which it was made, so it says nothing of this one")
		return nil
	} else if trusted != sc {
		e.unplayed("a part of the recording does not hold on the broker on which it was made, so that part says nothing of this one")
		sc, first = trusted, scripted.Replay(e.T.T, trusted, e.hasty())
	}
	held = e.differences(sc, first, doubt)
	for i := range e.played.Differences {
		if held == nil {
			e.played.Differences[i].Instead = ""
		}
	}
	return held
}

// findControl returns the part of the recording that holds on the original broker, or all if no other target is that one.
func (e *examiner) findControl(sc *scenario.Scenario) (trusted *scenario.Scenario, isControlled bool) {
	e.rest()
	origins := e.board.origins(e.Context(), e.seat)
	for _, s := range origins {
		if s.holds.await(e.Context()) {
			e.control = s.origin.await(e.Context())
			return sc, true
		}
	}
	if origins == nil || e.played.Origin {
		return sc, false
	}
	e.control = origins[0].origin.await(e.Context())
	return origins[0].trusted.await(e.Context()), true
}

// differences goes on behind each difference: with the edit that removes it, without the headers that it is about, or else without its
// destinations.
func (e *examiner) differences(sc *scenario.Scenario, seen scripted.Replayed, doubt string) (held *scenario.Scenario) {
	for !seen.Held() {
		if len(e.played.Differences) == mostDifferences {
			e.unplayed("the search has ended after %d differences", mostDifferences)
			return nil
		}
		var confirmed scripted.Replayed
		var confirming sync.WaitGroup
		confirming.Go(func() { confirmed = e.confirm(sc) })
		var x *explanation
		if seen.Difference != nil {
			x = e.explain(sc, seen.Difference, doubt == "")
		}
		confirming.Wait()
		// No timing makes a broker refuse, so a refusal that has come again stands, however often the recording holds.
		if isRefusal(seen) && confirmed.Held() && e.refusedAlone(sc) != nil {
			confirmed, x.steady, x.found.Instead, x.edited = seen, false, "", nil
		}
		switch {
		case confirmed.Held() && x != nil && !dependsOnTime(seen.Difference) && !e.played.Origin:
			x.found.Doubt, x.found.Instead = "It was seen in the first play and not in a later one, so it depends on timing.", ""
			e.played.Differences = append(e.played.Differences, x.found)
			return sc
		case confirmed.Held():
			return sc
		case confirmed.Difference == nil:
			e.unplayed("undecided: %s", confirmed.Doubt)
			return nil
		case x == nil || !alike(sc, seen.Difference, confirmed.Difference):
			x = e.explain(sc, confirmed.Difference, doubt == "")
		}
		if x.found.Doubt = doubt; dependsOnTime(confirmed.Difference) {
			x.found.Seen = confirmed.Difference.Seen
		}
		if x.found.Kind == result.DifferenceRefused && !x.steady {
			x.found.Headline, x.found.Needs = x.found.Headline+" "+triage.UnknownCondition, nil
		}
		if x.found.Kind == result.DifferenceAccepted {
			x.found.Doubt = cmp.Or(doubt, "That matters only if the application relies on the refusal, which may also have been one of its login.")
		}
		e.played.Differences = append(e.played.Differences, x.found)
		if sc = cmp.Or(x.edited, withoutExpecting(sc, confirmed.Difference.Headers), withoutThreads(sc, x.keys)); sc == nil {
			return nil
		}
		seen = e.firstPlay(sc)
	}
	return sc
}

func dependsOnTime(d *scripted.Difference) bool {
	return slices.Contains([]result.DifferenceKind{result.DifferenceMissing, result.DifferenceUnanswered, result.DifferenceAccepted}, d.Kind)
}

// confirm plays twice with patience. A difference stands only if neither play holds.
func (e *examiner) confirm(sc *scenario.Scenario) scripted.Replayed {
	var plays [2]scripted.Replayed
	var playing sync.WaitGroup
	for i := range plays {
		playing.Go(func() { plays[i] = scripted.Replay(e.T.T, sc, e.patient()) })
	}
	playing.Wait()
	if plays[1].Held() || plays[1].Doubt != "" && !plays[0].Held() {
		return plays[1]
	}
	return plays[0]
}

// usesOf returns what the frames of a recording rely on, in the words of the table of features.
func usesOf(sc *scenario.Scenario) (uses []string) {
	example := func(string) string { return "1" }
	for _, st := range sc.WithRealNames().Steps {
		if st.Do != scenario.Send {
			continue
		}
		f := wire.NewFrame(st.Frame.Command).Carrying(st.Frame.Body.Expand(example))
		for _, h := range st.Frame.Headers {
			if !h.Absent && (h.Name.String() != "destination" || st.Uses() == nil) {
				f.With(h.Name.Expand(example), h.Value.Expand(example))
			}
		}
		uses = append(uses, usage.Of(f)...)
	}
	slices.Sort(uses)
	return slices.Compact(uses)
}
