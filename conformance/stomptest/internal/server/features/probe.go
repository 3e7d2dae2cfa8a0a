package features

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
)

// A featureProbe is a feature in one spelling, or its control if spelling is nil.
type featureProbe struct {
	*scenario.Scenario
	spelling *scenario.Spelling
}

func (p featureProbe) steps() []scenario.Step { return scenario.Spelled(p.Steps, p.spelling) }

func (p featureProbe) control() featureProbe { return featureProbe{Scenario: p.Scenario} }

// playTime is what the deadline of a case allows for each of its plays, besides their stated times.
const playTime = 10 * time.Second

func (p featureProbe) asCase(all []featureProbe, o Options) conformance.Case {
	id, title := strings.TrimSuffix(p.Name+"/"+p.spelling.Name, "/"), cmp.Or(p.Title, p.Name)
	feature := &result.Feature{ID: p.Name, Title: title, Spelling: p.spelling.Label, Source: p.spelling.Source, Uses: p.uses(), Laws: p.Laws}
	if p.Separate {
		feature.ID, feature.Title, feature.Spelling = id, title+" "+p.spelling.Label, ""
	}
	c := conformance.Case{
		ID: FeaturePrefix + id, Title: feature.Title, Feature: feature, Laws: []string{law.ID},
		Needs: conformance.Needs{Options: append([]string{traits.Delivery}, p.Needs...), Transports: p.Transports},
		Alone: p.Alone, Long: p.Waiting > 0, Waits: maxPlays * (playTime + p.Waiting),
		Run: func(ctx context.Context, t *conformance.T) {
			if s := p.begin(ctx, t, o); p.Restarts() {
				p.answer(s, acrossRestart(s, all, o, p))
			} else {
				p.answer(s, p.besideControl(t))
			}
		},
	}
	if p.Restarts() {
		c.Alone, c.Lasts = true, restartTime
	}
	return c
}

// begin ends the case if the probe cannot be played.
func (p featureProbe) begin(ctx context.Context, t *conformance.T, o Options) *check.T {
	casecontext.PaceOf(ctx).Unrepeatable() // each play sees to stalls itself
	s := check.NewT(t)
	if why, ofSettings := p.unfit(s, o); ofSettings {
		s.NotSetUp("%s", why)
	} else if why != "" {
		s.Unsupported("%s", why)
	}
	return s
}

// uses returns what the spelling's own headers and steps rely on.
func (p featureProbe) uses() (uses []string) {
	if p.spelling.Uses != nil {
		return p.spelling.Uses
	}
	examples := map[string]string{"queue": "/queue/a", "place": "/queue/a", "topic": "/topic/a"}
	example := func(name string) string { return cmp.Or(examples[scenario.KindOf(name)], "a") }
	for _, st := range p.Steps {
		if st.Do != scenario.Send || st.Frame.Slot > 1 {
			continue
		}
		f := wire.NewFrame(st.Frame.Command)
		for _, h := range p.spelling.Headers(st.Frame) {
			f.With(h.Name.Expand(example), h.Value.Expand(example))
		}
		if f.Headers != nil || st.OfFeature {
			uses = append(uses, usage.Of(f)...)
		}
	}
	// A wildcard is the same one however the application spells its topics.
	if rest := slices.DeleteFunc(slices.Clone(uses), usage.IsPrefix); len(rest) > 0 {
		uses = rest
	}
	slices.Sort(uses)
	return slices.Compact(uses)
}

var (
	freshName  = regexp.MustCompile(`\{(queue|topic|place|name)\d*\}`)
	onlyListed = regexp.MustCompile(`^\{(queue|topic|place)\d*\}$`)
)

// unfit returns why the probe cannot be played, and whether the run's settings are the reason; empty if it can.
func (p featureProbe) unfit(s *check.T, o Options) (why string, ofSettings bool) {
	switch {
	case p.Restarts() && o.Restart == nil:
		return "needs --start", true
	case p.Versions != nil && !slices.Contains(p.Versions, s.Best()):
		return "needs STOMP " + strings.Join(p.Versions, " or "), false
	}
	for _, st := range p.steps() {
		for _, h := range st.Frame.Headers {
			switch value := h.Value.String(); {
			case freshName.MatchString(value) && !onlyListed.MatchString(value) && !s.MakesUpNames():
				return "needs a destination that the profile does not list", true
			case strings.Contains(value, "\n") && s.Best() == "1.0":
				return "needs STOMP 1.1 or 1.2", false
			}
		}
	}
	return "", false
}

// outcomes are what a probe and its control have come to.
type outcomes struct{ with, without seen }

func (p featureProbe) besideControl(t *conformance.T) (both outcomes) {
	var control sync.WaitGroup
	if !p.Uncontrolled {
		control.Go(func() { both.without = sharedControl(t, p.control()) })
	}
	both.with = p.settle(t)
	control.Wait()
	return both
}

// holdsAnyway reports whether the steps hold with the spelling, and without it too.
func (p featureProbe) holdsAnyway(both outcomes) bool {
	return both.with.Course == scripted.Held && !p.Uncontrolled && both.with.same(both.without)
}

// answer ends the case with what the outcomes mean.
func (p featureProbe) answer(s *check.T, both outcomes) {
	with, without := both.with, both.without
	s.Adopt(conformance.CaseResult{Transcript: with.transcript})
	if with.Closed || without.Closed {
		casecontext.ConnectionsOf(s.Context()).SawClose()
	}
	support := result.Support{Detail: with.Detail, Answer: with.Answer, Partial: with.Partial}
	if label := p.spelling.Label; freshName.MatchString(label) {
		support.Spelling = strings.NewReplacer("{queue}", s.Section().QueueName("NAME"), "{topic}", s.Section().TopicName("NAME")).Replace(label)
		if !s.MakesUpNames() {
			support.Spelling = "as listed in the profile"
		}
	}
	alike := !p.Uncontrolled && with.same(without)
	if !p.Uncontrolled {
		support.Control = without.String()
	}
	switch {
	case with.Course == scripted.Undecided:
		s.OutOfTime("%s", with.doubt)
	case with.Course == scripted.Untestable:
		s.Unsupported("%s", with.Detail)
	case !p.Uncontrolled && without.Course == scripted.Undecided:
		s.OutOfTime("without the feature, %s", without.doubt)
	case with.Course == scripted.Unanswered && (alike || p.Uncontrolled):
		s.OutOfTime("line %d of %s gets no answer", with.Line, p.File)
	case p.holdsAnyway(both):
		s.Unsupported("the broker does the same without it")
	case with.Course == scripted.Refused && alike && with.Detail == "":
		s.Unsupported("the broker refuses the test without the feature too: %s", without.Answer)
	case with.Course == scripted.Held:
		support.Status = result.SupportWorks
	case with.Course == scripted.Refused:
		support.Status = result.SupportRefused
	case alike:
		support.Status = result.SupportIgnored
	default:
		support.Status = result.SupportOther
	}
	s.Supports(support)
}
