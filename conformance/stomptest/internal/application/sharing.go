package application

import (
	"fmt"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

// With one subscriber, a queue and a topic look alike. The application may still run a second one in production, so Assay tries that on
// both brokers.

// A sharing says what becomes of a message whose destination has two subscribers. It is empty if neither was seen.
type sharing string

const (
	copies sharing = "each subscriber gets a copy"
	shares sharing = "only one subscriber gets it"
)

// A route is a destination with the headers that choose its kind.
type route struct{ subscribe, send scenario.Step }

// routing returns a frame with only the headers that choose its destination.
func routing(f scenario.Frame) scenario.Frame {
	return scenario.Frame{Command: f.Command, Headers: slices.DeleteFunc(slices.Clone(f.Headers), func(h scenario.Header) bool {
		return !slices.Contains([]string{"destination", "subscription-type", "destination-type"}, h.Name.String())
	})}
}

// A subscriber is a client with one subscription. Its connect has no command if it connects plainly.
type subscriber struct{ connect, subscribe scenario.Frame }

// opening returns the steps in which two clients subscribe, and a third sends one message.
func opening(a, b subscriber, send scenario.Frame) *scenario.Scenario {
	sc := &scenario.Scenario{}
	add := func(of string, f scenario.Frame) {
		if f.Command != "" {
			sc.Steps = append(sc.Steps, scenario.Step{Line: len(sc.Steps) + 1, Do: scenario.Send, Of: of, Frame: f})
		}
	}
	send.Body = scenario.Literal("one")
	add("a", a.connect)
	add("a", a.subscribe)
	add("b", b.connect)
	add("b", b.subscribe)
	add("c", send)
	return sc
}

// twice returns the opening in which two plain clients take the route.
func (r route) twice() *scenario.Scenario {
	s := subscriber{subscribe: routing(r.subscribe.Frame)}
	s.subscribe.Set("id", scenario.Literal("1"))
	return opening(s, s, routing(r.send.Frame))
}

// experiment returns the recording that has these lines.
func experiment(lines string) (*scenario.Scenario, error) {
	parsed, err := scenario.Parse("", []byte("recorded\n"+lines), scripted.Library{}.Vocabulary())
	if err != nil {
		return nil, err
	}
	return parsed[0], nil
}

// lonelyRoutes returns the recording's own destinations that never have two subscribers at a time, one of each form.
func lonelyRoutes(sc *scenario.Scenario) (routes []route) {
	forms, crowded := map[string]bool{}, crowdedNames(sc)
	for _, st := range sc.Steps {
		name := st.Frame.Get("destination")
		if !st.Sends("SUBSCRIBE") || !strings.Contains(name, fresh) || strings.HasPrefix(name, "/temp-") || crowded[name] {
			continue
		}
		form := fmt.Sprint(kindPrefix.FindString(name), st.Frame.Get("subscription-type"), isPattern(name))
		if send := slices.IndexFunc(sc.Steps, reaching(sc, st)); send >= 0 && !forms[form] {
			routes, forms[form] = append(routes, route{st, sc.Steps[send]}), true
		}
	}
	return routes
}

func isPattern(destination string) bool { return strings.ContainsAny(destination, "*#>") }

// reaching matches a SEND to the destination of a subscription or, if that is a pattern, one whose message its connection expects.
func reaching(sc *scenario.Scenario, subscribe scenario.Step) func(scenario.Step) bool {
	name := subscribe.Frame.Get("destination")
	return func(send scenario.Step) bool {
		expects := func(st scenario.Step) bool {
			return st.AwaitsMessage() && st.Of == subscribe.Of && bodyKey(st) == bodyKey(send)
		}
		return send.Sends("SEND") && (send.Frame.Get("destination") == name || isPattern(name) && slices.ContainsFunc(sc.Steps, expects))
	}
}

// crowdedNames returns the destinations that two connections subscribe to at one time.
func crowdedNames(sc *scenario.Scenario) map[string]bool {
	var live []scenario.Step
	crowded := map[string]bool{}
	for _, st := range sc.Steps {
		live = slices.DeleteFunc(live, func(subscribe scenario.Step) bool {
			unsubscribes := st.Sends("UNSUBSCRIBE") && st.Frame.Get("id") == subscribe.Frame.Get("id")
			return st.Of == subscribe.Of && (st.Ends() || st.Sends("DISCONNECT") || unsubscribes)
		})
		if name := st.Frame.Get("destination"); st.Sends("SUBSCRIBE") {
			rival := func(other scenario.Step) bool { return other.Of != st.Of && other.Frame.Get("destination") == name }
			crowded[name], live = crowded[name] || slices.ContainsFunc(live, rival), append(live, st)
		}
	}
	return crowded
}

// sharingOn plays an [opening]. It needs one of two plays to hold, so that a slow broker is taken for neither kind.
func (e *examiner) sharingOn(t *conformance.T, opening *scenario.Scenario) sharing {
	var lines strings.Builder
	for _, st := range opening.Steps {
		fmt.Fprintln(&lines, st)
	}
	holds := func(expectations string) bool {
		sc, err := experiment(lines.String() + expectations)
		return err == nil && scripted.Replay(t, sc, e.hasty()).Held()
	}
	switch {
	case holds("a < MESSAGE \"one\"\nb < MESSAGE \"one\"\n"):
		return copies
	case holds("a,b < some MESSAGE \"one\"\na < no MESSAGE\nb < no MESSAGE\n"):
		return shares
	}
	return ""
}

// otherSharing returns a difference for each destination that shares otherwise here. edited is the recording as it is played here.
func (e *examiner) otherSharing(sc, edited *scenario.Scenario) (found []result.Difference) {
	if e.control == nil {
		return nil
	}
	here := func(st scenario.Step) (scenario.Step, bool) {
		i := slices.IndexFunc(edited.Steps, func(other scenario.Step) bool { return other.Line == st.Line })
		return edited.Steps[max(0, i)], i >= 0
	}
	for _, r := range lonelyRoutes(sc) {
		subscribe, hasSubscribe := here(r.subscribe)
		send, hasSend := here(r.send)
		if !hasSubscribe || !hasSend {
			continue
		}
		var was sharing
		var control sync.WaitGroup
		control.Go(func() { was = e.sharingOn(e.control, r.twice()) })
		is := e.sharingOn(e.T.T, route{subscribe, send}.twice())
		if control.Wait(); was == "" || is == "" || was == is {
			continue
		}
		written := (&scenario.Scenario{Steps: []scenario.Step{r.subscribe}}).WithRealNames().Steps[0]
		found = append(found, result.Difference{
			Kind: result.DifferenceSharing, Line: written.Line, Steps: []string{written.String()},
			Headline: fmt.Sprintf("With two subscribers of %s, %s", written.Frame.Get("destination"), is),
			Seen:     fmt.Sprintf("on the original broker %s", was),
			Doubt:    "The recording has one subscriber there. This matters only if the application can have more.",
		})
	}
	return found
}
