package application

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// An explanation is a difference with the fewest steps that show it.
type explanation struct {
	found  result.Difference
	steady bool               // every play of its least steps has shown it
	keys   []string           // of its threads
	edited *scenario.Scenario // the recording with the edit that removes it; nil if none is known
}

func keysOf(sc *scenario.Scenario, d *scripted.Difference) []string {
	return slices.Concat(sc.Threads().Keys(d.Line), d.Keys)
}

var varying = regexp.MustCompile(`\d+`)

// alike reports whether two plays of a recording, or of parts of it, have shown one difference.
func alike(sc *scenario.Scenario, a, b *scripted.Difference) bool {
	if b == nil || a.Kind != b.Kind {
		return false
	}
	if a.Kind == result.DifferenceRefused {
		return a.Line == b.Line && varying.ReplaceAllString(a.Seen, "") == varying.ReplaceAllString(b.Seen, "") || a.Line != b.Line && a.Seen == b.Seen
	}
	return a.Line == b.Line || sc.Threads().In(scenario.Step{Line: b.Line}, keysOf(sc, a)...)
}

func (e *examiner) explain(sc *scenario.Scenario, d *scripted.Difference, advises bool) *explanation {
	x := &explanation{keys: keysOf(sc, d)}
	threads := sc.Threads()
	own := sc.Without(func(st scenario.Step) bool { return threads.Keys(st.Line) != nil && !threads.In(st, x.keys...) }).Tidied()
	var advising sync.WaitGroup
	var instead *edit
	edited := triage.Undecided
	if advises && d.Headers == nil {
		advising.Go(func() { instead, edited = e.advise(own, d) })
	}
	failure := e.failureOf(sc, own, d)
	learnt := failure.Triage()
	advising.Wait()
	least, shown := failure.Input, failure.Evidence
	x.steady = learnt.Shows == triage.Always
	x.found = result.Difference{
		Kind: shown.Kind, Headline: shown.Headline, Line: shown.Line, Seen: shown.Seen, Steps: stepsUpTo(least, shown.Line),
		Headers: optionsOf(least, triage.Clauses(learnt.Conditions)), Needs: triage.Clauses(learnt.Conditions), Uses: usesOf(least),
	}
	x.found.Advice = ownWork(least, shown)
	// An edit says nothing of a difference that comes and goes by itself.
	if instead != nil {
		for _, words := range triage.Clauses(triage.Compare(triage.If(x.steady), edited, triage.When(instead.words))) {
			x.found.Instead, x.found.Advice, x.edited = words, "", instead.applied(sc)
		}
	}
	return x
}

// An option is a header that tells a broker what to do, as a feature of a recording.
type option struct{ name, written string }

// Needs describes the feature.
func (o option) Needs() []triage.Need { return []triage.Need{triage.When(o.written)} }

// Without returns a recording whose frames lack the header.
func (o option) Without(sc *scenario.Scenario) (*scenario.Scenario, bool) {
	less := sc.Edited(reducer.DroppingHeaders(isOptional, o.name)).Tidied()
	return less, less.Format() != sc.Format()
}

// steadyPlays returns how many plays in a row show that an outcome is no chance. A refusal needs no wait, so that more are cheap.
func steadyPlays(d *scripted.Difference) int {
	if d.Kind == result.DifferenceRefused {
		return triage.RacyPlays
	}
	return 3
}

// atOnce is how many plays of one search run side by side.
const atOnce = 6

// failureOf returns a difference for triage. own is the part of the recording that has to do with it. All plays are hasty, since the
// patient ones run beside them.
//
// A smaller scenario still has to be true of the application's broker. If that is the control, a play there decides. Otherwise only
// what cannot have decided the outcome there is dropped.
func (e *examiner) failureOf(sc, own *scenario.Scenario, d *scripted.Difference) *triage.Failure[*scenario.Scenario, option, *scripted.Difference] {
	return &triage.Failure[*scenario.Scenario, option, *scripted.Difference]{
		Input: sc, Evidence: d, Key: (*scenario.Scenario).Format, Budget: e.patient(), Plays: steadyPlays(d), AtOnce: atOnce, Confirmed: true,
		Play: func(less *scenario.Scenario, _ bool) (triage.Outcome, *scripted.Difference) {
			var control sync.WaitGroup
			original := scripted.Replayed{}
			if e.control != nil {
				control.Go(func() { original = scripted.Replay(e.control, less, e.hasty()) })
			}
			here := scripted.Replay(e.T.T, less, e.hasty())
			switch control.Wait(); {
			case original.Held() && alike(sc, d, here.Difference):
				return triage.Fails, here.Difference
			case d.Headers != nil && original.Difference != nil && original.Difference.Headers == nil:
				return triage.Undecided, nil // without the message, nothing is known of its headers
			case here.Held() || original.Difference != nil:
				return triage.Passes, nil // the two brokers do not differ in it
			}
			return triage.Undecided, nil
		},
		Shrink: func(s *triage.Shrinker[*scenario.Scenario]) []option {
			e.shrink(reducer.Shrinker{Shrinker: s, Tidy: (*scenario.Scenario).Tidied}, own, d)
			return options(s.Least)
		},
	}
}

func (e *examiner) shrink(s reducer.Shrinker, own *scenario.Scenario, d *scripted.Difference) {
	// A refusal is a difference whatever else the scenario expects.
	isFree := e.control != nil || d.Kind == result.DifferenceRefused
	if len(own.Steps) < len(s.Least.Steps) {
		s.Keep(own)
	}
	s.Simplify(func(st *scenario.Step) {
		if st.AwaitsMessage() {
			pattern := &st.Outcomes[0].Frame
			pattern.Headers = slices.DeleteFunc(slices.Clone(pattern.Headers), func(h scenario.Header) bool {
				return h.Name.String() != "subscription" && !slices.Contains(d.Headers, h.Name.String())
			})
		}
	})
	// Whether a message stays away on the original broker may depend on all others.
	if isFree || d.Kind != result.DifferenceExtra {
		dropMessages(s, d)
	}
	s.DropHeaders(func(st *scenario.Step, h scenario.Header) bool {
		return isOptional(st, h) && (isFree || !isOption(st, h)) && !isSelected(s.Least, h) && !slices.Contains(d.Headers, h.Name.String())
	})
	if isFree {
		s.DropGroups(subscriptionOrWait)
	}
}

func bodyOf(st scenario.Step) (body string, is bool) {
	if st.Sends("SEND") || st.AwaitsMessage() {
		return st.Frames()[0].Body.String(), true
	}
	return "", false
}

// dropMessages first tries the message at fault alone, and then with the one before it, since most differences need no more.
func dropMessages(s reducer.Shrinker, d *scripted.Difference) {
	var bodies []string
	atFault := -1
	for _, st := range s.Least.Steps {
		body, is := bodyOf(st)
		if is && !slices.Contains(bodies, body) {
			bodies = append(bodies, body)
		}
		if is && (d.Body != nil && body == *d.Body || d.Body == nil && st.Line == d.Line) {
			atFault = slices.Index(bodies, body)
		}
	}
	for _, kept := range [][]string{bodies[max(0, atFault) : atFault+1], bodies[max(0, atFault-1) : atFault+1]} {
		if len(kept) == len(bodies) || s.Drop(func(st scenario.Step) bool { body, is := bodyOf(st); return is && !slices.Contains(kept, body) }) {
			return
		}
	}
	s.DropGroups(func(st scenario.Step) string {
		if body, is := bodyOf(st); is {
			return scenario.BodyKey(body)
		}
		return ""
	})
}

func subscriptionOrWait(st scenario.Step) string {
	switch {
	case st.Sends("SUBSCRIBE", "UNSUBSCRIBE"):
		return st.Of + " " + st.Frame.Get("id")
	case st.Do == scenario.Wait:
		return "wait"
	}
	return ""
}

var required = []string{"destination", "id", "subscription", "message-id", "transaction", "accept-version"}

func isOptional(st *scenario.Step, h scenario.Header) bool {
	name := h.Name.String()
	return !slices.Contains(required, name) && (name != "ack" || h.Value.String() == "auto") && (name != "reply-to" || !strings.HasPrefix(h.Value.String(), "/temp-"))
}

// isOption reports whether a header may tell the broker what to do with a message.
func isOption(st *scenario.Step, h scenario.Header) bool {
	name := h.Name.String()
	if slices.Contains([]string{"receipt", "content-type", "content-length", "heart-beat", "type", "ack", "reply-to"}, name) {
		return name == "reply-to" && strings.HasPrefix(h.Value.String(), "/temp-")
	}
	return st.Do == scenario.Send && !st.Sends("SEND") || monitor.IsServerHeader(name) || strings.HasPrefix(name, "x-")
}

func isSelected(sc *scenario.Scenario, h scenario.Header) bool {
	plain := strings.NewReplacer("-", "", "_", "")
	return slices.ContainsFunc(sc.Steps, func(st scenario.Step) bool {
		return h.Name.String() != "selector" && strings.Contains(plain.Replace(strings.ToLower(st.Frame.Get("selector"))), plain.Replace(strings.ToLower(h.Name.String())))
	})
}

func options(sc *scenario.Scenario) (all []option) {
	for _, st := range sc.WithRealNames().Steps {
		for _, h := range st.Frame.Headers {
			if o := (option{h.Name.String(), h.String()}); !h.Absent && isOptional(&st, h) && isOption(&st, h) && !slices.Contains(all, o) {
				all = append(all, o)
			}
		}
	}
	return all
}

func optionsOf(sc *scenario.Scenario, needs []string) (headers []string) {
	for _, o := range options(sc) {
		// Every CONNECT has a host.
		if o.name != "host" || slices.Contains(needs, o.written) {
			headers = append(headers, o.written)
		}
	}
	return headers
}

// isPlainConnect reports whether a step opens a session with only what every client says.
func isPlainConnect(st scenario.Step) bool {
	return st.Sends("CONNECT", "STOMP") && !slices.ContainsFunc(st.Frame.Headers, func(h scenario.Header) bool {
		return !slices.Contains([]string{"accept-version", "heart-beat", "host"}, h.Name.String())
	})
}

// stepsUpTo writes the steps up to a line, without those that every scenario has.
func stepsUpTo(sc *scenario.Scenario, line int) (steps []string) {
	matters := map[string]bool{} // how a connection ends
	for _, st := range sc.WithRealNames().Steps {
		matters[st.Of] = matters[st.Of] || st.Sends("SUBSCRIBE", "BEGIN")
		isRoutine := isPlainConnect(st) || (st.Ends() || st.Sends("DISCONNECT")) && !matters[st.Of] ||
			st.Do == scenario.Expect && (st.Outcomes[0].Event == scenario.Accepted || st.Outcomes[0].Frame.Command == "RECEIPT")
		if st.Line == line || st.Line < line && !isRoutine {
			steps = append(steps, st.String())
		}
	}
	const most = 24
	if n := len(steps) - most; n > 0 {
		steps = slices.Replace(steps, most/2, most/2+n, "# and so on")
	}
	return steps
}
