package property

import (
	"math/rand/v2"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// next returns the next session of a round.
func (x *search) next(planned *plan, r *rand.Rand) []step {
	steps := planned.take()
	switch {
	case steps != nil && x.sample:
		return steps
	case steps != nil:
	case x.settings != nil:
		drawn, settings := x.ForSettings(setting.ByKind(x.settings), r)
		steps = generator.Fitted(x.Abilities, x.avoiding(x.others, drawn, r), settings)
	case x.sample:
		return x.Sample(r)
	case !x.guided():
		steps = x.Next(r, nil)
	default:
		if steps = x.stored(x.shared.Corpus.Unplayed(x.corpusKey())); steps == nil {
			parent := func() []step { return x.parent(r) }
			return x.pairs.MostNovel(func() []step { return x.avoiding(x.known, x.Next(r, parent), r) })
		}
	}
	return x.avoiding(x.known, steps, r)
}

// avoiding returns a session that would not show the known failures again.
func (x *search) avoiding(known *triggers, steps []step, r *rand.Rand) []step {
	whole := session.Of(steps)
	if less := known.Avoid(whole, x.Version, r); less != whole {
		return x.tidy(less.Steps)
	}
	return steps
}

func (x *search) tidy(steps []step) []step { return generator.Tidy(x.Abilities, steps) }

// guided reports whether sessions depend on what earlier ones have reached. A round without a time limit is the same every time.
func (x *search) guided() bool { return x.whole && !x.shared.Until.IsZero() }

func (x *search) stored(entry []byte) []step {
	if entry == nil {
		return nil
	}
	if steps := x.tidy(stored.FromCorpus(entry)); len(steps) > 0 {
		return steps
	}
	return nil
}

// parent returns a session of the corpus to mutate; nil if there is none. Reading its text costs more than mutating it, so a round
// reads each only once.
func (x *search) parent(r *rand.Rand) []step {
	entry := x.shared.Corpus.Pick(x.corpusKey(), r)
	steps, read := x.parents[string(entry)]
	if !read {
		steps = x.stored(entry)
		x.parents[string(entry)] = steps
	}
	return steps
}

func (x *search) corpusKey() string { return x.id + "@" + x.Version }

// A plan holds the sessions that no round has played yet.
type plan struct {
	mu   sync.Mutex
	made bool
	left [][]step
}

type planKey struct{ generator string }

// plannedSessions returns what is left of the preset's plan. Only the rounds of a campaign share it.
func (x *search) plannedSessions() *plan {
	p := &plan{}
	if !x.shared.Until.IsZero() {
		p = casecontext.Shared[plan](x.t.Context(), planKey{x.corpusKey()})
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.made && x.plan != nil {
		p.made, p.left = true, x.plan(x)
	}
	return p
}

func (p *plan) size() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.left)
}

// take returns nil when all sessions have been taken.
func (p *plan) take() (steps []step) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.left) > 0 {
		steps, p.left = p.left[0], p.left[1:]
	}
	return steps
}

// sampleOfPlans returns the planned sessions that a plain run has the time for, and that leave nothing to a race.
func (x *search) sampleOfPlans() [][]step {
	sessions := x.QuickPaths()
	// A broker that is known not to outlive its clients would only show that again.
	if !x.shared.Earlier.Breaks("STOMP-DISCONNECT-004") {
		sessions = append(sessions, x.QuickDepartures()...)
	}
	// What needs a feature that other cases have found broken would be left out, after seconds of waiting and shrinking.
	for _, f := range reduce.Plain {
		if slices.Contains([]string{"transaction", "NACK", "UNSUBSCRIBE"}, f.Family) && x.shared.Earlier.Breaks(f.Laws...) {
			sessions = slices.DeleteFunc(sessions, f.In)
		}
	}
	return sessions
}

// overflow returns the session in which visitors stop reading, twice, since the second eviction may differ from the first.
func (x *search) overflow() [][]step {
	steps := x.Overflow()
	if steps == nil {
		check.NewT(x.t).NotSetUp("only a topic of a broker on this machine is flooded, and none that a profile lists")
	}
	return [][]step{steps, steps}
}
