package vary

import (
	"cmp"
	"context"
	"encoding/json"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// Cases are those of a suite with the ways to vary them.
type Cases struct {
	Group      string // the beginning of the ids of the generator and the sample: "stomp/server/varied"
	Law        string // the plainest one, which they cite. A finding has the law of its case.
	All        []conformance.Case
	Dimensions []Dimension
	// Versions lets a case play in one of these that it does not list. Only a crash or a monitor's finding counts there.
	Versions []string
	// Portable reports whether what a case sends and asks for is legal in a version that it does not list; nil: it always is.
	Portable func(conformance.Instance) bool
	// Sampled is how many varied cases a plain run ends with.
	Sampled int
	// AtOnce is how many play side by side.
	AtOnce int
	// HighestVersion has the cases played only in the highest version of the target.
	HighestVersion bool
	// Wait says that most of the cases wait for a while, so that only those marked Long are kept for the beginning of a round.
	Wait bool
	// Name and Title are those of a further generator of the group; empty: those of the first.
	Name, Title string
	// Conditioned, if not nil, takes the place of [triage.Conditioned].
	Conditioned func(conformance.Finding, []triage.Condition) conformance.Finding
	// OfCase, if not nil, returns what a finding needs of its case, beyond the choices with which that was played.
	OfCase func(t *conformance.T, f conformance.Finding, choices map[string]Text) []triage.Condition
}

func (c Cases) conditioned(f conformance.Finding, needs []triage.Condition) conformance.Finding {
	if c.Conditioned != nil {
		return c.Conditioned(f, needs)
	}
	return triage.Conditioned(f, needs)
}

// An input is a case with its choices, as a replay file holds it.
type input struct {
	Case    string             `json:"case"`
	Version string             `json:"version,omitempty"`
	Choices map[string]Text    `json:"choices,omitempty"`
	Law     string             `json:"law,omitempty"` // that it breaks
	Needs   []triage.Condition `json:"needs,omitempty"`
}

// inputsPerRound is for a round that has no time limit.
const inputsPerRound = 60

// Generator returns the case that plays varied cases in a campaign.
func (c Cases) Generator() conformance.Case {
	return conformance.Case{
		ID: c.Group + "/" + cmp.Or(c.Name, "cases"), Title: cmp.Or(c.Title, "the cases hold with other values for what they are not about"),
		Laws: []string{c.Law}, Explores: true, Endless: true, Run: func(_ context.Context, t *conformance.T) { c.search(t, false).run() },
	}
}

// Sample returns the case with which a plain run ends. It plays the same varied cases every time.
func (c Cases) Sample() conformance.Case {
	return conformance.Case{
		ID: c.Group + "/sample", Title: "a sample of the cases holds with other values for what they are not about", Laws: []string{c.Law},
		Last: true, Run: func(_ context.Context, t *conformance.T) { c.search(t, true).run() },
	}
}

// A search is one round of the generator, or the sample.
type search struct {
	Cases
	t      *conformance.T
	sample bool
	shared casecontext.Search
	groups [][]conformance.Instance
	*memory
}

func (c Cases) search(t *conformance.T, sample bool) *search {
	ctx := t.Context()
	return &search{Cases: c, t: t, sample: sample, shared: casecontext.SearchOf(ctx), memory: casecontext.Shared[memory](ctx, c.Group+c.Name)}
}

// An outcome is what came of an input.
type outcome struct {
	input
	conformance.CaseResult `json:"-"`
	found                  []conformance.Finding
}

func (s *search) run() {
	if raw := s.t.Replaying(); raw != nil {
		s.replay(raw)
		return
	}
	outcomes := s.playRound()
	decided := 0
	for _, o := range outcomes {
		if o.Verdict.Decided() {
			decided++
		}
	}
	s.t.Note("varied cases", "%d played, %d decided", len(outcomes), decided)
	failed := slices.DeleteFunc(slices.Clone(outcomes), func(o outcome) bool { return len(o.found) == 0 })
	for i, o := range failed {
		if s.pursue(o) {
			s.postpone(failed[i+1:])
			return
		}
	}
	if decided == 0 {
		end := s.t.Unsupported
		if slices.ContainsFunc(outcomes, func(o outcome) bool { return o.Verdict != conformance.Unsupported || o.Applies }) {
			end = s.t.CannotTest // the target may have all that they need
		}
		end("none of %d varied cases could be judged", len(outcomes))
	}
	s.t.Step()
}

// playRound returns the outcomes in the order in which their inputs were drawn.
func (s *search) playRound() []outcome {
	ctx, cancel := context.WithCancel(s.t.Context())
	defer cancel()
	r, count := s.t.Rand(), s.t.Sessions(inputsPerRound)
	switch {
	case s.sample:
		r, count = rand.New(rand.NewPCG(0, 0)), s.Sampled
		defer time.AfterFunc(s.t.Timing().Case/3, cancel).Stop()
	case !s.shared.Until.IsZero():
		count = s.t.Sessions(100 * inputsPerRound)
		defer time.AfterFunc(max(time.Until(s.shared.End), s.t.Timing().Reply/2), cancel).Stop()
	}
	defer casecontext.PaceOf(ctx).ListenAfterTrials()()
	var (
		wg       sync.WaitGroup
		outcomes []*outcome
		played   []input
		running  = make(chan struct{}, min(s.AtOnce, s.t.Parallel()))
	)
	for i := 0; i < count && ctx.Err() == nil; i++ {
		running <- struct{}{}
		in, ok := s.draw(r, i < cap(running)/2)
		if !ok || i > 0 && s.t.TimeUp() {
			break
		}
		// Nothing that such a case finds is reported, and it may wait out a deadline.
		if s.sample && slices.Contains(s.shared.Earlier.Cases, s.instance(in).ID()) {
			<-running
			continue
		}
		o := &outcome{}
		outcomes, played = append(outcomes, o), append(played, in)
		wg.Go(func() {
			defer func() { <-running }()
			*o = s.play(ctx, in)
			s.count(*o)
			*o = s.controlled(s.t.Context(), *o)
		})
	}
	wg.Wait()
	s.t.Played(played)
	var all []outcome
	for _, o := range outcomes {
		all = append(all, *o)
	}
	return all
}

// play keeps only the choices that the case has come to use.
func (s *search) play(ctx context.Context, in input) outcome {
	instance := s.instance(in)
	if instance.Case == nil {
		return outcome{input: in, CaseResult: conformance.CaseResult{Verdict: conformance.Inconclusive, Reason: "there is no case " + in.Case}}
	}
	choices := map[string]string{}
	for name, value := range in.Choices {
		choices[name] = string(value)
	}
	varied, play := variation.With(ctx, choices)
	o := outcome{input: in, CaseResult: s.t.TryCase(varied, instance)}
	used, spoiled := play.Outcome()
	o.Choices = map[string]Text{}
	for name, value := range used {
		o.Choices[name] = Text(value)
	}
	if spoiled || ctx.Err() != nil {
		o.Verdict, o.Reason = conformance.Unsupported, "the choices do not fit the case"
		return o
	}
	o.found = slices.DeleteFunc(triage.Deviations(o.CaseResult), func(f conformance.Finding) bool {
		return unlisted(instance) && !f.Monitored && f.Consequence != conformance.Crashes
	})
	return o
}

// instance has no case if the input names none.
func (s *search) instance(in input) conformance.Instance {
	at := slices.IndexFunc(s.All, func(c conformance.Case) bool { return c.ID == in.Case })
	if at < 0 {
		return conformance.Instance{}
	}
	return conformance.Instance{Case: &s.All[at], Version: in.Version}
}

// unlisted reports whether a case was not written for its version.
func unlisted(in conformance.Instance) bool {
	return in.Version != "" && !slices.Contains(in.Case.Versions, in.Version)
}

// replay plays the input of a finding, or those that came before a crash.
func (s *search) replay(raw json.RawMessage) {
	var inputs []input
	if err := json.Unmarshal(raw, &inputs); err != nil || len(inputs) == 0 {
		s.t.Inconclusive("the steps of the replay are no list of varied cases: %v", err)
	}
	outcomes := make([]outcome, len(inputs))
	triage.SideBySide(len(inputs), s.AtOnce, func(i int) { outcomes[i] = s.play(s.t.Context(), inputs[i]) })
	for _, o := range outcomes {
		if i := slices.IndexFunc(o.found, func(f conformance.Finding) bool { return f.Law == o.Law }); i >= 0 {
			s.report(o, o.found[i])
			return
		}
	}
	s.t.Steps(inputs)
	s.t.Adopt(outcomes[0].CaseResult)
	if !slices.ContainsFunc(outcomes, func(o outcome) bool { return o.Verdict.Decided() }) {
		s.t.Inconclusive("%s", outcomes[0].Reason)
	}
	s.t.Step()
}

func (s *search) report(o outcome, f conformance.Finding) {
	o.Law = f.Law
	s.t.Steps([]input{o.input})
	s.t.Note("case", "%s", o.ID)
	for _, d := range s.Dimensions {
		if value := o.Choices[d.Name]; value != "" {
			s.t.Note(d.Name, "%s", conformance.EscapeMax([]byte(value), 200))
		}
	}
	s.t.Adopt(o.CaseResult, s.conditioned(f, o.Needs))
}
