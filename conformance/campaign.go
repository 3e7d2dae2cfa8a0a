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
func (t *T) Reported(law, reason string) bool { return t.env.reported[law+reason] }

// Sessions returns how many sessions a generator plays whose own number is usual.
func (t *T) Sessions(usual int) int { return cmp.Or(t.env.cfg.Sessions, usual) }

// A generator is one instance through all rounds of a campaign.
type generator struct {
	Instance
	rounds, clean int
	last          CaseResult // of a clean round, or while there is none of an undecided one
	retired       bool
}

// campaign records one result for each distinct finding, and one for the other rounds of each instance.
func (r *run) campaign(ctx context.Context, instances []Instance) {
	r.reported = map[string]bool{}
	var all []*generator
	for _, in := range instances {
		all = append(all, &generator{Instance: in})
	}
	shard, end := r.cfg.Selection, time.Now().Add(r.cfg.For)
	going := func() bool { return ctx.Err() == nil && r.whyDead() == "" }
	for n := max(1, shard.ShardIndex); going() && slices.ContainsFunc(all, func(g *generator) bool { return !g.retired }); n += max(1, shard.ShardCount) {
		var together []*generator
		for _, g := range all {
			switch {
			case g.retired || !going() || g.rounds > 0 && time.Now().After(end):
			case g.Case.Alone:
				r.round(ctx, n, g)
			default:
				together = append(together, g)
			}
		}
		if r.round(ctx, n, together...); time.Now().After(end) {
			break
		}
	}
	for _, g := range all {
		res := g.last
		switch {
		case g.rounds == 0:
			res = blank(g.Instance, NotRun, "the campaign ended first")
		case res.ID == "":
			continue // every round had a finding
		}
		res.ID = g.ID()
		res.Notes = append(res.Notes, Note{"rounds", fmt.Sprintf("%d, of which %d found nothing new", g.rounds, g.clean)})
		r.record(res)
	}
}

// round runs generators side by side, and then confirms what is new with nothing else running.
func (r *run) round(ctx context.Context, n int, generators ...*generator) {
	results, final := make([]suspect, len(generators)), make([]bool, len(generators))
	var wg sync.WaitGroup
	slots := make(chan struct{}, r.cfg.Parallel)
	for i, g := range generators {
		c := *g.Case
		c.ID += fmt.Sprint("/round-", n)
		results[i].in = Instance{&c, g.Version}
		slots <- struct{}{}
		wg.Go(func() {
			defer func() { <-slots }()
			results[i].first, final[i] = r.first(ctx, results[i].in)
		})
	}
	wg.Wait()
	if ctx.Err() != nil {
		return
	}
	blamed := false
	for i, g := range generators {
		in, res := results[i].in, results[i].first
		if suspicious(res) && !final[i] && !blamed {
			if alive, _ := r.answers(ctx); !alive && r.cfg.Revive != nil {
				// The repeat on a restarted target shows whether this session is the cause.
				r.checkLife(ctx)
				in.Case.steps = res.steps
				res, final[i] = r.once(ctx, in, 1, new(int))
			} else if !alive {
				final[i] = r.killer(ctx, in, &res)
				blamed = final[i]
				res.Notes = append(res.Notes, Note{"cause", "other sessions ran at the same time; --parallel 1 singles one out"})
			}
		}
		r.tally(ctx, g, suspect{in, res}, final[i])
		if r.cfg.Progress != nil {
			r.cfg.Progress(Progress{Done: n, Counts: maps.Clone(r.counts), Last: res})
		}
	}
}

func (r *run) tally(ctx context.Context, g *generator, s suspect, final bool) {
	res := s.first
	g.rounds++
	var fresh []string
	for _, f := range res.Findings {
		if (f.Verdict == Fail || f.Verdict == Lax) && !r.reported[f.Law+f.Reason] {
			fresh = append(fresh, f.Law+f.Reason)
		}
	}
	switch {
	case fresh != nil && final:
		r.record(res)
	case fresh != nil:
		s.in.Case.steps = res.steps
		r.settle(ctx, s.in, res)
		if !suspicious(r.result.Cases[len(r.result.Cases)-1]) {
			return // a stall, which must not hide the real thing later
		}
	case res.Verdict == Fail || res.Verdict == Lax:
	case !res.Verdict.Decided():
		if g.clean == 0 {
			g.last, g.retired = res, g.rounds >= 3 || res.Verdict == Unsupported
		}
	case !res.drew:
		g.last, g.retired = blank(g.Instance, NotRun, "generates nothing"), true
	default:
		g.last = res
		g.clean++
	}
	for _, check := range fresh {
		r.reported[check] = true
	}
}
