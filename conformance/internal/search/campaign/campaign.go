package campaign

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/runner/liveness"
)

// Config says how to run a campaign.
type Config struct {
	Generators []Generator
	For        time.Duration
	Bound      Bound
	Parallel   int
	// Patience bounds the shrinking of a crash and the time between two cleanups.
	Patience time.Duration
	Corpus   *Corpus
	Coverage *Coverage
	Health   *liveness.Monitor
	// BlameCrashes says that a crash is a finding of the round that causes it.
	BlameCrashes bool
	Replays      string // their folder; empty: none are written
	// Reported receives the keys of the findings, so that generators can look for others.
	Reported *Keys
	// Independent says that each round starts a target of its own, so that no round has to wait for another.
	Independent bool
}

type campaign[R any] struct {
	Config
	runner      Runner[R]
	alone       map[string]bool // by case
	unconfirmed []unconfirmed[R]
	played      []*round[R] // the latest, of which the target may still die
	err         error
	unlisted    int           // rounds so far with a new finding that the baseline does not know
	opening     time.Duration // that went to the findings of the generators that come first

	background []*confirmation[R]
	mustAwait  bool       // no round may run beside them
	recording  sync.Mutex // guards unconfirmed and the findings of the corpus
}

// A generator is a Generator through all rounds.
type generator[R any] struct {
	Generator
	index         int
	rounds, clean int
	undecided     int // rounds since the last clean one
	last          *R  // of a clean round, or of an undecided one if there was none or the generator gave up
	retired       bool
	lasted        time.Duration // its latest round
	found         bool          // something new, in its latest round
}

type round[R any] struct {
	Round
	of    *generator[R]
	res   R
	final bool // needs no confirmation
	ended time.Time
	first bool // of its generator, and so played however late it is

	confirming bool // its findings, since before its turn has ended
}

func (o *round[R]) late() bool { return !o.Until.IsZero() && time.Now().After(o.Until) }

func (o *round[R]) id() string { return Generator{Case: o.Case, Version: o.of.Version}.ID() }

// Run records one result for each distinct finding, and one for the other rounds of each generator. The error is that of saving the
// corpus.
func Run[R any](ctx context.Context, runner Runner[R], cfg Config) error {
	c := &campaign[R]{Config: cfg, runner: runner, alone: map[string]bool{}}
	var all []*generator[R]
	for i, g := range cfg.Generators {
		all, c.alone[g.Case] = append(all, &generator[R]{Generator: g, index: i}), g.Alone
	}
	c.recheck(ctx)
	c.awaitBackground(ctx)
	c.Coverage.begin()
	runner.Enter(Searching)
	if c.Independent && c.Parallel > 1 {
		c.playIndependently(ctx, all)
	} else {
		c.playInStep(ctx, all)
	}
	c.awaitBackground(ctx)
	c.Coverage.end()
	runner.Enter(Over)
	c.awaitCrash(ctx)
	for _, u := range c.unconfirmed {
		c.recordFinding(u.res, u.steps)
	}
	c.saveCorpus()
	for _, g := range all {
		c.summarise(g)
	}
	return c.err
}

// wholeRounds is the time below which a campaign cannot be cut into parts. It plays the first round of each generator whole.
const wholeRounds = time.Second

// end returns when the search is over. Time that goes to findings does not count, up to a limit: a target may crash in every round.
func (c *campaign[R]) end() time.Time {
	most := max(c.For, 4*c.Patience)
	if len(c.Health.Crashes.All()) > 0 {
		most = c.For / 2
	}
	return Earlier(c.Coverage.after(c.For, c.opening+most), c.Bound.Search)
}

// playInStep plays one round of every generator at a time, and checks the target's health after each. Those that need the target to
// themselves take turns, within their share of the time.
func (c *campaign[R]) playInStep(ctx context.Context, all []*generator[R]) {
	c.open(ctx, all)
	idle := c.startIdle(ctx, all)
	defer idle.await(ctx)
	var spentAlone time.Duration
	for cleaned := time.Now(); ; {
		var together []*round[R]
		var alone []*generator[R]
		endless := slices.ContainsFunc(all, func(g *generator[R]) bool { return g.Endless && !g.retired })
		for _, g := range all {
			switch {
			case g.retired:
			case endless && !g.Endless && g.rounds > 0 && g.lasted > time.Until(c.end())+turn: // the endless ones can use the time that is left
			case c.alone[g.Case] || c.Parallel == 1:
				alone = append(alone, g)
			default:
				together = append(together, c.round(g, c.Corpus.Next))
			}
		}
		slices.SortStableFunc(alone, func(a, b *generator[R]) int { return a.rounds - b.rounds })
		for _, g := range alone {
			before := c.Coverage.elapsed()
			share := (before + turn) * time.Duration(len(alone)) / time.Duration(len(alone)+len(together))
			if g.rounds == 0 {
				share = max(share, min(c.For/4, 2*turn)) // or a short campaign would never play the last of them
			}
			if c.For >= wholeRounds && together != nil && (spentAlone > share || c.background != nil && g.rounds > 0) {
				break
			}
			c.awaitBackground(ctx)
			one := c.round(g, c.Corpus.Next)
			c.play(ctx, one)
			if c.Reported.Has(CrashKey(one.Case)) {
				c.awaitCrash(ctx) // or the next generator's round would be spoilt
			}
			spentAlone += c.Coverage.elapsed() - before
		}
		for _, o := range together {
			o.Until, o.End = c.until(o.of), c.end()
		}
		c.play(ctx, together...)
		idle.collect(ctx)
		c.Corpus.Next += c.Corpus.stride
		c.saveCorpus()
		if !c.Health.Going(ctx) || len(together)+len(alone) == 0 || !time.Now().Before(c.end()) {
			break
		}
		// A long campaign leaves more than one cleanup can take within its deadline. No cleanup runs during a confirmation, whose messages it
		// would consume.
		if time.Since(cleaned) > c.Patience && c.background == nil {
			c.runner.CleanUp(ctx)
			cleaned = time.Now()
		}
	}
}

// round returns the round with that number.
func (c *campaign[R]) round(g *generator[R], number int) *round[R] {
	return &round[R]{
		Round: Round{Generator: g.index, Case: fmt.Sprint(g.Case, "/round-", number), Alone: g.Alone, Until: c.until(g), End: c.end()},
		of:    g, first: g.rounds == 0,
	}
}

// until returns the time after which a round that begins now starts no session.
func (c *campaign[R]) until(g *generator[R]) time.Time {
	switch end := c.end(); {
	case g.rounds == 0 && c.For < wholeRounds:
		return time.Time{}
	case g.Endless && time.Until(end) > turn:
		return time.Now().Add(turn)
	default:
		return end
	}
}

// recheck plays the findings of earlier campaigns, so that every run reports a defect that is still there.
func (c *campaign[R]) recheck(ctx context.Context) {
	if len(c.Corpus.Findings) > 0 {
		c.runner.Enter(Rechecking)
	}
	for _, saved := range c.Corpus.Findings {
		for i, g := range c.Generators {
			if g.ID() == WithoutRound(saved.Case) {
				if c.alone[g.Case] {
					c.awaitBackground(ctx)
				}
				name, _, _ := strings.Cut(saved.Case, "@")
				c.play(ctx, &round[R]{Round: Round{Generator: i, Case: name, Steps: saved.Steps, Alone: c.alone[g.Case]}, of: &generator[R]{Generator: g, index: i}})
			}
		}
	}
}

// saveCorpus gives up on the file at the first error.
func (c *campaign[R]) saveCorpus() {
	c.recording.Lock()
	defer c.recording.Unlock()
	if c.err == nil {
		c.err = c.Corpus.Save()
	}
}

func (c *campaign[R]) summarise(g *generator[R]) {
	if g.rounds == 0 {
		g.last = new(c.runner.NotRun(g.index, "the campaign ended first"))
	}
	if g.last != nil { // or else every round had a finding
		c.runner.RecordRounds(g.index, *g.last, fmt.Sprintf("%d, of which %d found nothing new", g.rounds, g.clean))
	}
}

// tally counts a round, and reports whether it has a new finding.
func (c *campaign[R]) tally(o *round[R]) (isNew bool) {
	g, res, out := o.of, o.res, c.runner.Describe(o.res)
	if out.Class == NotRun {
		return false
	}
	g.rounds++
	c.Coverage.countRound()
	switch {
	case c.isNew(out):
		return true
	case out.Class == Deviates:
	case !out.Generated && out.Steps != nil && o.Steps == nil && (out.Class == Clean || out.Class == Unsupported):
		g.last, g.retired = &res, true // its steps are fixed, so that one round says all
		g.clean++
	case out.Class != Clean:
		g.undecided++
		g.retired = g.undecided >= 3
		if g.retired && g.clean > 0 {
			res = c.runner.WornOut(res)
		}
		if g.retired || g.clean == 0 {
			g.last = &res
		}
	case !out.Generated:
		g.last, g.retired = new(c.runner.NotRun(g.index, "generates nothing")), true
	default:
		g.last, g.undecided = &res, 0
		g.clean++
	}
	return false
}
