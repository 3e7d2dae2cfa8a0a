package property

import (
	"cmp"
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/coverage"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
)

// A search is one round of a preset, or the sample with which a plain run ends.
type search struct {
	preset
	*generator.Generator
	t          *conformance.T
	shared     casecontext.Search
	known      *triggers
	others     *triggers            // what the generators without settings know, for a preset with settings
	onReport   func(counterexample) // may be nil
	redelivers bool
	pairs      *coverage.Met
	parents    map[string][]step // by their text; see parent

	notedRefusal atomic.Bool // see noteRefusal

	mu            sync.Mutex
	played, ended int
	lost          int            // sessions that left more states possible than the model may keep
	departed      int            // sessions that a failure has ended
	unsupported   int            // sessions that the target has ended as it may, such as by flow control
	early         map[string]int // why sessions ended early
	recent        []stored.Session
	failed        []outcome
	unanswered    []outcome // that have missed an answer, and have no finding
	silentSetting string    // that the target has neither served nor refused, and why
	complete      bool      // every session that was planned has been played
	pursuing      time.Time // since when
}

type (
	redeliversKey struct{ version string }
	metPairsKey   struct{ version string }
)

func newSearch(t *conformance.T, p preset) *search {
	x := newPlainSearch(t, p)
	known := casecontext.Shared[atomic.Pointer[bool]](t.Context(), redeliversKey{x.Version})
	if known.Load() == nil {
		does := false
		t.Try(check.Run(func(s *check.T) { does = guide.Redelivers(s, x.Abilities) }))
		known.CompareAndSwap(nil, &does)
	}
	x.redelivers = *known.Load()
	return x
}

// newPlainSearch leaves out the experiment on redelivery, which may take a second. Its sessions demand none.
func newPlainSearch(t *conformance.T, p preset) *search {
	s := check.NewT(t)
	if !s.Has(traits.Queues) && !s.Has(traits.Topics) {
		s.Unsupported("the model knows queues and topics, and the target's destinations are neither")
	}
	x := &search{
		preset: p, t: t, shared: casecontext.SearchOf(t.Context()),
		known: casecontext.Shared[triggers](t.Context(), triggersKey{}), early: map[string]int{}, parents: map[string][]step{},
	}
	x.Generator = &generator.Generator{
		Abilities: abilitiesOf(s, p.peers), Recipe: p.recipe, PlainFrames: p.plainFrames, Words: x.shared.Words, Parallel: x.shared.Parallel,
	}
	if s.Has(traits.Receipts) {
		x.Unreceipted = x.Mute
	}
	if p.settings != nil {
		// A race of plain sessions is known by few needs, and would pass for the explanation of what a setting does.
		x.others, x.known = x.known, casecontext.Shared[triggers](t.Context(), settingTriggersKey{})
	}
	if p.sample {
		x.known = &triggers{} // a sample that fails beside the others is played again alone, and has to find the same
	}
	x.pairs = casecontext.Shared[coverage.Met](t.Context(), metPairsKey{x.Version})
	x.WebSocket = x.WebSocket || p.needs.Transports != nil // as on the reference, whose cases have TCP unless they ask
	if x.Peers < x.LeastPeers() {
		s.Unsupported("the target delivers nothing to the connection that has sent it")
	}
	return x
}

// Bounds of a round.
const (
	sessionsPerRound = 36   // if it has no time limit
	mostPerRound     = 5000 // on a virtual clock, time need not pass
	// mostUnconnected is after how many sessions that could not begin the target may be dead, which the runner finds out.
	mostUnconnected = 4
	// mostRecent is how many sessions the replay of a crash gets.
	mostRecent = 48
	// freshEvery is how often a session gets new destinations although others are left empty, since a broker may treat those differently.
	freshEvery = 8
	// planTurn is for how long a round starts planned sessions, since the next rounds of other generators wait for it.
	planTurn = 4 * time.Second
)

// explore plays sessions side by side until the round is over or one has failed in a new way.
func (x *search) explore() {
	r, count, width := x.t.Rand(), x.t.Sessions(sessionsPerRound), min(4, x.t.Parallel())
	began := time.Now()
	limit := x.t.Timing().Case * 6 / 10
	planned := x.plannedSessions()
	switch versions := max(1, len(x.t.Capabilities().Versions)); {
	case x.sample:
		r, count, width, limit = rand.New(rand.NewPCG(0, 0)), sampled, min(12, x.t.Parallel()), x.t.Timing().Case/3
		if x.plan != nil {
			count = planned.size()
		}
		if x.settings != nil {
			width = min(2, width) // other cases run beside it
		}
	case x.once:
		count, width = planned.size(), 1
	case x.shared.Until.IsZero():
	case x.share > 0:
		count, width = x.t.Sessions(mostPerRound), max(1, x.t.Parallel()/x.share)
	case x.whole:
		count, width = x.t.Sessions(mostPerRound), max(1, x.t.Parallel()*3/4/versions)
	case planned.size() > 0:
		count = x.t.Sessions(planned.size())
		limit = min(limit, planTurn)
		if x.Version != check.NewT(x.t).Best() {
			width = 1
		}
	default:
		count, width = x.t.Sessions(x.perRound), 1
	}
	x.shared.Coverage.Aim(coverage.Goals(x.Abilities)...)
	if x.whole {
		x.shared.Coverage.Aim(coverage.PossiblePairs(x.Abilities).Names()...)
	}
	defer casecontext.PaceOf(x.t.Context()).ListenAfterTrials()()
	var wg sync.WaitGroup
	reuses := !x.shared.Until.IsZero() && check.NewT(x.t).MakesUpNames()
	running, unconnected := make(chan struct{}, width), 0
	for n := range count {
		running <- struct{}{}
		x.mu.Lock()
		// The sample goes on, since which session fails first depends on timing.
		over := len(x.failed) > 0 && !x.sample || unconnected >= mostUnconnected
		x.mu.Unlock()
		if n > 0 && (over || x.t.TimeUp() || time.Since(began) > limit) {
			break
		}
		steps, keeping := x.next(planned, r), rand.New(rand.NewPCG(r.Uint64(), 0))
		wg.Go(func() {
			defer func() { <-running }()
			o := x.playWith(steps, false, guide.Options{Reuses: reuses && (n+1)%freshEvery > 0, Needless: func() bool { return (n > 0 || x.once) && x.shared.Over() }})
			x.mu.Lock()
			defer x.mu.Unlock()
			if unconnected++; o.connected {
				unconnected = 0
			}
			x.tally(o, keeping)
		})
	}
	wg.Wait()
	if len(x.recent) > 0 {
		x.t.Played(x.recent)
	}
	x.complete = x.played == count
}

func (x *search) tally(o outcome, r *rand.Rand) {
	if o.end == abandoned && len(o.found) == 0 {
		x.recent = append(x.recent, o.steps) // it may still have crashed the target
		return
	}
	if o.res.Listening && len(o.found) == 0 && confirm.Unsure(o.res) {
		x.unanswered = append(x.unanswered, o)
	}
	if !o.connected {
		x.early[o.over]++
		return
	}
	x.played++
	x.recent = append(x.recent[max(0, len(x.recent)-mostRecent+1):], o.steps)
	switch {
	case o.end == beyondTheModel:
		x.lost++
	case o.end == complete:
		x.ended++
	case o.over != "", o.res.OutOfTime:
		x.early[cmp.Or(o.over, o.res.Reason)]++
	}
	if o.end != complete && len(o.found) > 0 {
		x.departed++
	}
	if o.res.Verdict == conformance.Unsupported {
		x.unsupported++
	}
	o.found = slices.DeleteFunc(o.found, func(f conformance.Finding) bool { return x.isKnown(f, o.steps) })
	if len(o.found) > 0 {
		x.failed = append(x.failed, o)
	}
	x.pairs.Add(o.pairs)
	if x.shared.Coverage.Played(append(o.points, o.pairs.Names()...)...) && x.whole && o.end == complete && len(o.found) == 0 && generator.Cheap(o.steps) {
		x.shared.Corpus.Keep(x.corpusKey(), []byte(session.Text(o.steps)), r)
	}
}

func (p preset) run(_ context.Context, t *conformance.T) { newSearch(t, p).run() }

func (x *search) run() {
	p, t := x.preset, x.t
	t.Untested(untestedLaws(check.NewT(t), x.Abilities)...)
	t.Untested(p.unreachedLaws()...)
	if raw := t.Replaying(); raw != nil {
		x.replay(raw)
		return
	}
	if p.settings != nil {
		x.findUsableSettings()
	}
	if p.slow {
		if !x.exploreSlowly() {
			x.conclude()
		}
		return
	}
	if input := t.Input(); input != nil {
		o := x.withRefusalTraced(x.play(x.FromInput(input), false))
		x.tally(o, t.Rand())
		t.Adopt(o.res)
		t.Played(x.recent)
	} else {
		x.explore()
	}
	slices.SortStableFunc(x.failed, func(a, b outcome) int {
		return cmp.Or(len(a.steps)-len(b.steps), strings.Compare(session.Text(a.steps), session.Text(b.steps)))
	})
	x.pursuing = time.Now()
	for i, o := range x.failed {
		// A campaign meets the other failures again, but the sample has only this round.
		if i > 0 && !x.sample && x.overdue() {
			break
		}
		// Each failure with a setting takes a control, and a broker with another defect may fail every session.
		if i > 0 && x.sample && x.settings != nil && time.Since(x.pursuing) > x.t.Timing().Case/6 {
			x.t.Note("not examined", "%d further sessions that failed", len(x.failed)-i)
			x.t.Untested(SettingLaw)
			break
		}
		if x.pursue(o) {
			return
		}
	}
	x.conclude()
}

// doubtSilences ends a sample that has met a silence which is no finding and no pause. A campaign plays such sessions again.
func (x *search) doubtSilences() {
	if !x.sample {
		return
	}
	pace := casecontext.PaceOf(x.t.Context())
	if x.silentSetting != "" {
		pace.Unanswered()
		x.t.Inconclusive("%s", x.silentSetting)
	}
	for _, o := range x.unanswered {
		if pace.Lost(x.t.Context(), o.res) {
			pace.Overdue(func(context.Context) bool { return false })
			x.t.Adopt(o.res)
			x.t.Inconclusive("%s", o.whyUnfinished())
		}
	}
}

// conclude gives the verdict of a round that has found nothing new.
func (x *search) conclude() {
	x.t.Note("redelivers", "%v", x.redelivers)
	x.t.Note("sessions", "%d played, %d to the end, %d beyond what the model can follow", x.played, x.ended, x.lost)
	reasons := slices.SortedFunc(maps.Keys(x.early), func(a, b string) int { return cmp.Or(x.early[b]-x.early[a], strings.Compare(a, b)) })
	const shown = 3
	reasons = reasons[:min(len(reasons), shown)]
	for _, reason := range reasons {
		x.t.Note("ended early", "%d: %s", x.early[reason], reason)
	}
	x.doubtSilences()
	undecided := x.t.Inconclusive
	if x.sample {
		undecided = x.t.Unsupported // other cases have said why, or it is no defect
	}
	if x.settings != nil {
		undecided = x.t.Unsupported // what ends sessions with and without settings is for the other generators to report
	}
	switch {
	case x.sample && x.complete && x.played == 0:
		x.t.Unsupported("the target lacks what each of these sessions needs")
	case x.once && x.ended == 0:
		x.t.Unsupported("the session did not come to its end: %s", cmp.Or(strings.Join(reasons, "; "), "a failure that did not need the flood or did not come again, or the end of the campaign"))
	case x.slow && x.ended == 0:
		x.t.Unsupported("none of %d sessions outlasted its pause: %s", x.played, strings.Join(reasons, "; "))
	case x.ended == 0 && 2*x.departed > x.played && x.known.All() != nil && !x.sample:
		// A known defect has ended these sessions. Which generator reports it is chance, so the others do not count as undecided.
		x.t.Untested(x.laws()...)
	case x.ended == 0 && 2*x.unsupported > x.played && !x.sample:
		x.t.Unsupported("none of %d sessions came to its end: %s", x.played, strings.Join(reasons, "; "))
	case x.played == 0, x.ended == 0 && x.lost < x.played && (x.played > generator.Few || x.shared.Until.IsZero()):
		undecided("none of %d sessions came to its end: %s", x.played, strings.Join(reasons, "; "))
	case x.ended == 0 && x.lost < x.played:
		x.t.Untested(x.laws()...) // a few sessions may all meet a known defect
	case 2*x.lost > x.played && x.played > generator.Few:
		undecided("%d of %d sessions left more states possible than the model may keep", x.lost, x.played)
	case x.sample && !x.complete:
		// A finding that the baseline lists may be among the sessions that a slow target has left no time for.
		x.t.Untested(x.laws()...)
	}
	if x.settings != nil && (x.ended == 0 || x.sample && !x.complete) {
		x.t.Untested(SettingLaw)
	}
	if x.recordsInterpreted && x.Version != "1.0" {
		interpretationsOf(x.t).report(x.t)
	}
	x.t.Step()
}
