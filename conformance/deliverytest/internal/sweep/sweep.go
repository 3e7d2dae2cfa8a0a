package sweep

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

// A sweep is one case's run of many schedules.
type sweep struct {
	*state
	kind
	t         *conformance.T
	ctx       context.Context
	timing    conformance.Timing
	group     string        // of the case's id
	backlog   bool          // they differ in the size of their backlog
	thorough  bool          // each schedule meets another step of the application
	perRound  int           // how many of the planned schedules share a crash; 0: as many as can
	ageWithin time.Duration // after which a stream goes on at the age that it has reached; 0: no limit
	// explained are the anomalies that this round has reported of a stream without faults, and repeating has the schedules for that.
	explained []deliverymodel.Anomaly
	repeating []play.Schedule
	undecided string // why the case cannot pass, although its own schedules leave no doubt

	mu sync.Mutex
	stalls
	started int
}

func newSweep(t *conformance.T, group string, k kind) *sweep {
	s := t.Capabilities().State.(*state)
	if k.competing && s.queue != nil {
		s = s.queue
	}
	return &sweep{
		state: s, kind: k, t: t, ctx: t.Context(), timing: t.Timing(), group: group,
		stalls: stalls{confirmed: map[play.Stall]bool{}, patient: map[*play.Outcome]bool{}, waiters: map[play.Stall]int{}},
	}
}

// known reports whether a campaign has reported an anomaly of that schedule, or of a part of it.
func (w *sweep) known(s play.Schedule, a deliverymodel.Anomaly) bool {
	whole := circumstanceOf(s)
	parts := append(whole.simpler(), whole)
	for _, link := range s.Links() {
		parts = append(parts, circumstance{links: []string{link}})
	}
	return slices.Contains(w.explained, a) || slices.ContainsFunc(parts, func(c circumstance) bool { return w.t.Reported(c.law(a), rule(a, c)) })
}

// options returns the options for one run.
func (w *sweep) options(s play.Schedule) play.Options {
	r := &waiter{sweep: w, schedule: s, full: map[play.Stall]bool{}}
	o := play.Options{Timing: w.timing, Linger: 2 * w.timing.Quiet, Waits: r.waits, Ended: r.ended, Slow: w.mostlyWaits()}
	o.JudgesRestart, o.Unjudged = w.generated, w.last
	if limit := w.ageWithin; limit > 0 {
		// A kill that comes before the first boundaries would have to be repeated, which takes longer than getting there.
		if w.crash != "" && s.Age <= slices.Max(boundaries[0]) {
			limit = max(limit, 2*w.timing.Case)
		}
		o.Aging = func(spent time.Duration) bool { return spent < limit }
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	// A duplicate that waits for a timer needs a longer watch than all runs can afford.
	w.started++
	if w.started%16 == 1 && !w.last || w.crash != "" || w.competing || w.held != "" || w.slow {
		o.Linger = w.timing.Reply
	}
	if inRounds([]play.Schedule{s}) {
		o.Watches = w.watchesForTimer
	}
	return o
}

// play plays a schedule in a run that the caller has reserved; nil: it was left out.
func (w *sweep) play(s play.Schedule, going func() bool) *play.Outcome {
	options := w.options(s)
	options.Going = going
	return w.Play(w.ctx, s, options)
}

// kept returns what counts of an outcome. A run that was interrupted counts only for what it has recorded.
func (w *sweep) kept(o *play.Outcome) *play.Outcome {
	if o == nil || w.ctx.Err() != nil && o.Err != nil && len(o.Shows) == 0 {
		return nil
	}
	if o.Clean() {
		o.Forget()
	}
	return o
}

// inRounds reports whether schedules need processes of their own.
func inRounds(schedules []play.Schedule) bool {
	return slices.ContainsFunc(schedules, func(s play.Schedule) bool { return s.Crash() != nil || s.Workers > 0 || s.Hold() != nil })
}

// betweenStarts lets cases that begin together take turns. Otherwise the first would reserve every run, and on a slow target keep them
// until the time of the others is up.
const betweenStarts = 2 * time.Millisecond

// playAll plays schedules side by side. Once going reports false all but the first may be left out, and their outcomes are nil.
func (w *sweep) playAll(schedules []play.Schedule, going func() bool) []*play.Outcome {
	if inRounds(schedules) {
		return w.playRounds(schedules, going)
	}
	outcomes := make([]*play.Outcome, len(schedules))
	var wg sync.WaitGroup
	for i, s := range schedules {
		going := going
		if i == 0 {
			going = nil
		}
		release, ok := w.Reserve(w.ctx, w.mostlyWaits())
		if !ok {
			break
		}
		if w.Err() != nil || going != nil && !going() {
			release()
			break
		}
		if going != nil { // repeats have no budget, and are not planned
			w.pace.start()
		}
		wg.Go(func() {
			defer release()
			outcomes[i] = w.kept(w.play(s, going))
		})
		if going != nil {
			time.Sleep(betweenStarts)
		}
	}
	wg.Wait()
	return outcomes
}

// playOnce plays a schedule that is not judged, and so need not wait a stall out.
func (w *sweep) playOnce(s play.Schedule, options play.Options) *play.Outcome {
	var o *play.Outcome
	if release, ok := w.Reserve(w.ctx, w.mostlyWaits()); ok {
		defer release()
		options.Timing, options.Waits = w.timing, func(_ play.Stall, waited time.Duration) bool { return waited < w.Patience/3 }
		o = w.Play(w.ctx, s, options)
	}
	if o == nil || !w.going() {
		w.t.Inconclusive("%v", cmp.Or(w.Err(), w.ctx.Err()))
	}
	return o
}

// going reports whether more schedules can be played.
func (w *sweep) going() bool { return w.ctx.Err() == nil && w.Err() == nil }

// judge plays the schedules of a replay, or else the series.
func (w *sweep) judge(plan func(*sweep) []series) {
	if !w.replay() {
		w.report(w.playSeries(plan(w)))
	}
}

// playSeries plays the schedules of some series, and adds their strips to the result.
func (w *sweep) playSeries(all []series) tally {
	type place struct{ series, index int }
	var places []place
	strips := make([]conformance.Sweep, len(all))
	for n, s := range all {
		strips[n].Name, strips[n].Last = s.name, s.last
		for i, at := range s.offsets {
			places, strips[n].Points = append(places, place{n, i}), append(strips[n].Points, conformance.SweepPoint{At: at, Outcome: conformance.SweepSkipped})
		}
	}
	// A sweep that runs out of time has played the beginning of each series.
	slices.SortStableFunc(places, func(a, b place) int { return a.index - b.index })
	places = places[:min(len(places), w.t.Sessions(len(places)))]
	schedules := make([]play.Schedule, len(places))
	for i, p := range places {
		schedules[i] = all[p.series].schedule(all[p.series].offsets[p.index])
	}
	outcomes, needed := w.playPlanned(schedules)
	w.perRound = 0
	w.retryPoints(schedules, outcomes)
	for i, p := range places {
		strip := &strips[p.series]
		strip.Points[p.index].Outcome = w.label(outcomes[i])
		if w.inVain(outcomes[i]) {
			strip.Missed++
		}
		if o := outcomes[i]; o != nil && o.Err == nil && w.Acks {
			strip.Sends, strip.Failed, strip.Unanswered = strip.Sends+o.Counts.Sent, strip.Failed+o.Counts.Failed, strip.Unanswered+o.Counts.Unanswered
		}
	}
	for _, strip := range strips {
		slices.SortFunc(strip.Points, func(a, b conformance.SweepPoint) int { return a.At - b.At })
		strip.NeededMS = needed.Milliseconds()
		w.t.Sweep(strip)
	}
	return outcomes
}
