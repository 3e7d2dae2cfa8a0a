package sseproxy

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/files/oldwording"
)

// A planFeature is something that a plan has beyond the plainest answer.
type planFeature struct {
	when string
	// content marks a part of the answer, which only a vague headline has to name.
	content bool
	remove  func(*plan)
}

var planFeatures = []planFeature{
	{"a ping stands between the events", false, func(p *plan) { p.Pings = false }},
	{"the upstream ignores include_usage", false, func(p *plan) { p.Uncounted = false }},
	{"there are several choices", false, func(p *plan) { p.Others = 0 }},
	{"tool calls take turns", false, func(p *plan) { p.Interleaved = false }},
	{"one event has a whole tool call, or text beside the role or the ending", false, func(p *plan) { p.Compact = false }},
	{"several events share a chunk", false, func(p *plan) { p.Packed = false }},
	{"the first chunk has no choices", false, func(p *plan) { p.Habits.PromptFilter = false }},
	{"a content filter's chunk has no delta", false, func(p *plan) { p.Habits.Annotations = false }},
	{"members without a value are null", false, func(p *plan) { p.Habits.Nulls = false }},
	{"a delta is empty", false, func(p *plan) { p.Habits.EmptyDeltas = false }},
	{"several events have usage", false, func(p *plan) { p.Habits.RunningUsage = false }},
	{"the chunk with usage has a choice", false, func(p *plan) { p.Habits.UsageChoice = false }},
	{"events have members such as service_tier", false, func(p *plan) { p.Habits.Extras = false }},
	{"it has logprobs", true, func(p *plan) { p.Logprobs = false }},
	{"usage is asked for", true, func(p *plan) { p.Usage, p.Details = false, false }},
	{"it has reasoning", true, func(p *plan) { p.Reasoning, p.Redacted = nil, false }},
	{"it is a refusal", true, func(p *plan) { p.Refusal = nil }},
	{"it has tool calls", true, func(p *plan) { p.Calls = nil }},
	{"it has more than one", true, func(p *plan) { p.Calls = p.Calls[:min(len(p.Calls), 1)] }},
	{"it does not end in the usual way", true, func(p *plan) { p.Ending = "" }},
}

func (f planFeature) Without(p plan) (plan, bool) {
	less := p
	f.remove(&less)
	return less, toJSON(less) != toJSON(p)
}

func (f planFeature) Needs() []triage.Need { return []triage.Need{triage.When(f.when)} }

// findCauses finds the features of the plan that each new deviation needs. Deviations get the same cause if they need the same way of
// writing, or if the same smallest answer derails the reader in both.
func (t *T) findCauses(p plan, all []deviation) {
	if p.Failure != "" {
		return // its headlines name the failure
	}
	trials := answerTrials{t: t, until: time.Now().Add(t.Timing().Case / 4), found: map[string][]deviation{}}
	byNeeds := map[string]conformance.Symptom{}
	// The differences between the two answers come last, and say more than the faults of the stream that go with them.
	for i, d := range slices.Backward(all) {
		if !t.isNews(d) || d.named || slices.Contains(t.told, d.Symptom.Headline) {
			continue
		}
		first := d
		_, needed, conditions := triage.Reduce(p, planFeatures, func(less plan) triage.Outcome {
			found, decided := trials.play(less)
			if !decided {
				return triage.Undecided
			}
			same := slices.IndexFunc(found, func(o deviation) bool {
				return o.Symptom.Base() == d.Symptom.Base() || d.derails && o.derails && t.isNews(o)
			})
			if same >= 0 {
				first = found[same]
			}
			return triage.If(same >= 0)
		})
		all[i].Symptom = d.under(needed, conditions, first)
		var needs string
		for _, f := range needed {
			needs += f.when
		}
		if other, found := byNeeds[needs]; found && d.Monitored {
			all[i].Symptom = all[i].Symptom.After(other)
		} else if needs != "" && !d.Monitored && d.verdict == conformance.Fail {
			byNeeds[needs] = all[i].Symptom
		}
	}
}

// under returns the symptom with the features that it needs. least is how the least answer that fails showed it.
func (d deviation) under(needed []planFeature, conditions []triage.Condition, least deviation) conformance.Symptom {
	s := d.Symptom
	var ofWriting []string
	var telling []triage.Need
	for _, f := range needed {
		if !f.content {
			ofWriting = append(ofWriting, f.when)
		}
		if !f.content || d.vague {
			telling = append(telling, f.Needs()...)
		}
	}
	if ofWriting != nil {
		s.Cause = oldwording.Original(strings.Join(ofWriting, " and ")) // baselines list it
	} else if least.Symptom.Base() != s.Base() {
		s.Cause = cmp.Or(least.Symptom.Cause, least.Symptom.Base())
	}
	return triage.Under(s, triage.Select(conditions, telling))
}

// answerTrials plays plans for a search, each at most once, and only while the case has time.
type answerTrials struct {
	t     *T
	until time.Time
	found map[string][]deviation
}

func (a answerTrials) play(p plan) (found []deviation, decided bool) {
	key := toJSON(p)
	if found, decided = a.found[key]; decided || time.Now().After(a.until) {
		return found, decided
	}
	a.t.trial(func(t *T) {
		decided = false // a stall may have voided an earlier call
		found = t.playAnswer(p).judgeAnswer(p)
		decided = !slices.ContainsFunc(found, func(d deviation) bool { return d.Timed })
	})
	if decided {
		a.found[key] = found
	}
	return found, decided
}
