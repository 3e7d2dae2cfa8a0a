package cases

import (
	"cmp"
	"context"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// judgeStoppages is not monitored: what else a target does wrong in these sessions is for other cases to find.
func judgeStoppages(_ context.Context, t *conformance.T) {
	s := check.NewT(t)
	seen := probe.StoppageSearch{Found: s.Known.Stopped}
	if seen.Found == nil {
		seen = probe.FindStoppages(s.Client, oneOfEachKind(s), nil)
	}
	stoppages := judge.Stoppages{}
	for _, x := range seen.Found {
		s.Step()
		x = controlled(s, x)
		b := conformance.Break{
			Law: "STOMP-SEND-004", Reason: "a destination that has delivered does so for its next subscriber too", Timed: true,
			Expected: "a MESSAGE from " + x.Name + ", whose only subscriber had left by " + x.After.Words,
			Seen:     cmp.Or(x.Refusal, "no MESSAGE and no ERROR"),
			Symptom:  judge.StopsWorking.For("(" + strings.TrimSuffix(x.Kind.String(), "s") + ")"),
		}
		if x.Refusal == "" {
			s.Broken(b)
		} else {
			b.Law, b.Symptom.Kind, b.Symptom.Consequence = judge.RefusalLaw, conformance.SymptomRefused, conformance.RefusesValid
			s.Tolerated(b)
		}
		stoppages[b.Symptom.Headline] = x
	}
	switch {
	case seen.Found != nil:
	case seen.NoSession:
		s.OutOfTime("a subscriber got no session")
	case !seen.Outlasted:
		s.Unsupported("not even the first subscriber of a destination gets a message")
	}
	s.Diagnose(stoppages)
}

func oneOfEachKind(s *check.T) (names [2][]string) {
	if !s.Known.NoQueueNames {
		names[traits.QueueKind] = []string{newDestination(s, traits.QueueKind)}
	}
	if !s.Known.NoTopicNames {
		names[traits.TopicKind] = []string{newDestination(s, traits.TopicKind)}
	}
	return names
}

func newDestination(s *check.T, k traits.PlaceKind) string {
	name := []func() string{traits.QueueKind: s.Queue, traits.TopicKind: s.Topic}[k]()
	s.MayHold(name)
	return name
}

// controlled ends the case unless the destination still fails while a new one works, and returns how it fails now.
func controlled(s *check.T, x traits.Stoppage) traits.Stoppage {
	if s.MakesUpNames() && !probe.Attempt(s.Client, newDestination(s, x.Kind), nil).Works {
		s.Inconclusive("%s delivers no more, but neither does a new destination", x.Name)
	}
	a := probe.Attempt(s.Client, x.Name, nil)
	if a.Works || a.Subscriber == nil {
		s.Inconclusive("%s did not deliver after its last subscriber had left, and that could not be confirmed", x.Name)
	}
	x.Refusal = a.Refusal
	return x
}
