package conformance

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"
)

// Campaign returns the suite with only its generating cases, to be run with [Config.For].
func (s *Suite) Campaign() *Suite {
	return s.WithCases(append(slices.DeleteFunc(slices.Clone(s.Cases), func(c Case) bool { return !c.Explores }), s.Generators...)...)
}

// A round of a case has the case's id and this suffix, which changes its random numbers.
var roundSuffix = regexp.MustCompile(`/round-\d+`)

// ForReplay returns a suite that has the case of a replay: s itself, unless that is a round of a campaign.
func (s *Suite) ForReplay(id string) *Suite {
	name, _, _ := strings.Cut(id, "@")
	c := s.Campaign()
	for _, one := range c.Cases {
		if one.ID != name && one.ID == roundSuffix.ReplaceAllString(name, "") {
			one.ID = name
			c.Cases = []Case{one}
			return c
		}
	}
	return s
}

// Reported tells a generator that the campaign has this finding already, so that it can look for others.
func (t *T) Reported(law, reason string) bool {
	return t.env.reported[law+reason] || t.env.reported[law+reason+t.Version()]
}

// TimeUp tells a generator to start no further session, because the campaign is over.
func (t *T) TimeUp() bool {
	until := t.inst.Case.until
	return t.ctx.Err() != nil || t.attempt == 1 && !until.IsZero() && time.Now().After(until)
}

// Parallel returns how many experiments may run at a time.
func (t *T) Parallel() int { return t.env.cfg.Parallel }

// Sessions returns how many sessions a generator plays whose own number is usual.
func (t *T) Sessions(usual int) int { return cmp.Or(t.env.cfg.Sessions, usual) }

// A generator is one instance through all rounds of a campaign.
type generator struct {
	Instance
	rounds, clean int
	undecided     int        // rounds since the last clean one
	last          CaseResult // of a clean round, or of an undecided one if there was none or the generator gave up
	retired       bool
}

// A round is one run of a generator.
type round struct {
	*generator
	in    Instance
	res   CaseResult
	final bool      // needs no confirmation
	end   time.Time // of the campaign
}

// round returns the n-th round of g. Its first one is played whole, however short the campaign.
func (g *generator) round(n int, end time.Time) *round {
	c := *g.Case
	if c.ID += fmt.Sprint("/round-", n); g.rounds > 0 {
		c.until = end
	}
	return &round{generator: g, in: Instance{&c, g.Version}, end: end}
}

// campaign records one result for each distinct finding, and one for the other rounds of each instance.
func (r *run) campaign(ctx context.Context, instances []Instance) {
	r.reported = map[string]bool{}
	var all []*generator
	for _, in := range instances {
		all = append(all, &generator{Instance: in})
	}
	r.recheck(ctx, all)
	end := time.Now().Add(r.cfg.For)
	for cleaned := time.Now(); ; {
		var together, alone []*round
		for _, g := range all {
			switch {
			case g.retired:
			case g.Case.Alone || r.cfg.Parallel == 1:
				alone = append(alone, g.round(r.corpus.Next, end))
			default:
				together = append(together, g.round(r.corpus.Next, end))
			}
		}
		for _, one := range alone {
			if r.play(ctx, one); r.reported[crashKey(one.in.ID())] {
				r.awaitCrash(ctx) // or the next generator's round would be spoilt
			}
		}
		r.play(ctx, together...)
		r.corpus.Next += max(1, r.cfg.Selection.ShardCount)
		if r.saveCorpus(); !r.going(ctx) || len(together)+len(alone) == 0 || time.Now().After(end) {
			break
		}
		// A long campaign leaves more than one cleanup can take within its deadline.
		if time.Since(cleaned) > r.timing.Case {
			r.cleanUp(ctx, true)
			cleaned = time.Now()
		}
	}
	r.awaitCrash(ctx)
	for _, u := range r.unconfirmed {
		r.recordFinding(u.res, u.steps)
	}
	r.saveCorpus()
	for _, g := range all {
		r.summarise(g)
	}
}

func (r *run) going(ctx context.Context) bool { return ctx.Err() == nil && r.whyDead() == "" }

func (r *run) summarise(g *generator) {
	res := g.last
	switch {
	case g.rounds == 0:
		res = blank(g.Instance, NotRun, "the campaign ended first")
	case res.ID == "":
		return // every round had a finding
	}
	res.ID = g.ID()
	res.Notes = append(res.Notes, Note{"rounds", fmt.Sprintf("%d, of which %d found nothing new", g.rounds, g.clean)})
	r.record(res)
}

// play runs rounds side by side, and then confirms what is new with nothing else running.
func (r *run) play(ctx context.Context, rounds ...*round) {
	rounds = slices.DeleteFunc(rounds, func(o *round) bool { return !o.in.Case.until.IsZero() && time.Now().After(o.in.Case.until) })
	if len(rounds) == 0 || !r.going(ctx) {
		return
	}
	var wg sync.WaitGroup
	slots := make(chan struct{}, r.cfg.Parallel)
	for _, o := range rounds {
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			var fault *FaultError
			if o.res, fault = r.attempt(ctx, o.in, r.timing, 1); fault != nil {
				o.final = true
				r.look(ctx, CaseResult{}, fault)
			}
		})
	}
	wg.Wait()
	if alive, why := r.answers(ctx); !alive && ctx.Err() == nil {
		rounds = r.crashed(ctx, rounds, why)
	} else {
		for _, o := range rounds {
			kept := *o // a confirmation changes the round
			r.played = append(r.played, &kept)
		}
		r.played = r.suspectRounds(r.played)
	}
	// Of several rounds with one finding the first is reported, so the shortest go first.
	slices.SortStableFunc(rounds, func(a, b *round) int { return len(a.res.Transcript) - len(b.res.Transcript) })
	for _, o := range rounds {
		r.tally(ctx, o)
		if r.cfg.Progress != nil {
			r.cfg.Progress(Progress{Done: r.corpus.Next, Counts: maps.Clone(r.counts), Last: o.res})
		}
	}
}

func (r *run) tally(ctx context.Context, o *round) {
	if o.res.Verdict == NotRun {
		return
	}
	o.rounds++
	switch res := o.res; {
	case r.isNew(res):
		r.confirmRound(ctx, o)
	case res.Verdict == Fail || res.Verdict == Lax:
	case !res.Verdict.Decided():
		o.undecided++
		if o.retired = o.undecided >= 3; o.retired && o.clean > 0 {
			res.Verdict, res.Reason = Inconclusive, "sessions that worked at first can no longer be judged: "+res.Reason
		}
		if o.retired || o.clean == 0 {
			o.last = res
		}
	case !res.drew:
		o.last, o.retired = blank(o.Instance, NotRun, "generates nothing"), true
	default:
		o.last, o.undecided = res, 0
		o.clean++
	}
}
