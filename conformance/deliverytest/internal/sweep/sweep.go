package sweep

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/bits"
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
	t      *conformance.T
	ctx    context.Context
	timing conformance.Timing
	// generated says that the schedules are random, and so longer than they need be.
	generated bool
	known     func(play.Schedule, deliverymodel.Anomaly) bool // a campaign has reported it

	mu        sync.Mutex
	confirmed map[play.Stall]bool // some run has stayed in it for the full patience
	slowest   time.Duration       // recovery
	recovered *play.Schedule      // one that did
	started   int
}

func newSweep(t *conformance.T) *sweep {
	return &sweep{
		state: t.Capabilities().State.(*state), t: t, ctx: t.Context(), timing: t.Timing(), confirmed: map[play.Stall]bool{},
		known: func(s play.Schedule, a deliverymodel.Anomaly) bool {
			return t.Reported(a.Law(), rule(a, nil)) || t.Reported(a.Law(), rule(a, s.Links())) ||
				slices.ContainsFunc(s.Links(), func(link string) bool { return t.Reported(a.Law(), rule(a, []string{link})) })
		},
	}
}

// wait gives each kind of stall the full patience until one run has confirmed it. The others then only count how common it is.
func (w *sweep) wait(s play.Schedule, stall play.Stall) time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	a := deliverymodel.Stuck
	if stall == play.Missing {
		a = deliverymodel.Lost
	}
	if stall == play.NoStall || w.confirmed[stall] || w.known(s, a) {
		return min(max(w.timing.Reply, 3*w.slowest), play.Patience(w.timing))
	}
	return play.Patience(w.timing)
}

// play plays a schedule in a run that the caller has reserved.
func (w *sweep) play(s play.Schedule) *play.Outcome {
	options := play.Options{
		Timing: w.timing, Linger: 2 * w.timing.Quiet,
		Wait:    func(stall play.Stall) time.Duration { return w.wait(s, stall) },
		Control: func() error { return w.control(w.ctx, w.timing) },
	}
	w.mu.Lock()
	// A duplicate that waits for a timer needs a longer watch than all runs can afford.
	if w.started++; w.started%16 == 1 {
		options.Linger = w.timing.Reply
	}
	w.mu.Unlock()
	began := time.Now()
	o := w.Play(w.ctx, s, options)
	if !o.Opened && w.Err() == nil && w.ctx.Err() == nil {
		// If no run has got anywhere in all that time, the rest would only wait as long.
		if time.Since(began) >= play.Patience(w.timing)/2 {
			w.GiveUp(began.Add(w.timing.Reply), fmt.Errorf("the driver or the broker has stalled, and no run gets on: %w", o.Err))
		}
		o = w.Play(w.ctx, s, options) // a burst of connections may have been too much
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.slowest = max(w.slowest, o.Recovery); w.patient(o) {
		w.confirmed[o.Stall] = true
	} else if o.Err == nil && o.Stall <= play.Missing && s.Links() != nil {
		w.recovered = &s
	}
	return o
}

func (w *sweep) patient(o *play.Outcome) bool {
	return o.Err == nil && o.Stall != play.NoStall && o.Waited >= play.Patience(w.timing)
}

// playAll plays schedules side by side. Once going reports false the rest are left out, and their outcomes are nil.
func (w *sweep) playAll(schedules []play.Schedule, going func() bool) []*play.Outcome {
	outcomes := make([]*play.Outcome, len(schedules))
	var wg sync.WaitGroup
	for i, s := range schedules {
		release, ok := w.Reserve(w.ctx)
		if !ok {
			break
		}
		if w.Err() != nil || i > 0 && going != nil && !going() {
			release()
			break
		}
		wg.Go(func() {
			defer release()
			o := w.play(s)
			if o.Clean() {
				o.Forget()
			}
			// A run that was interrupted counts only for what it has recorded.
			if w.ctx.Err() == nil || o.Err == nil || len(o.Shows) > 0 {
				outcomes[i] = o
			}
		})
	}
	wg.Wait()
	return outcomes
}

func (w *sweep) playOnce(s play.Schedule) *play.Outcome {
	o := w.playAll([]play.Schedule{s}, nil)[0]
	if o == nil {
		w.t.Inconclusive("%v", cmp.Or(w.Err(), w.ctx.Err()))
	}
	return o
}

// judge plays the schedules of a replay, or else the series.
func (w *sweep) judge(plan func(*sweep) []series) {
	if w.replay() {
		return
	}
	all := plan(w)
	type place struct{ series, index int }
	var places []place
	strips := make([]conformance.Sweep, len(all))
	for n, s := range all {
		strips[n].Name = s.name
		for i, at := range s.offsets {
			places, strips[n].Points = append(places, place{n, i}), append(strips[n].Points, conformance.SweepPoint{At: at, Outcome: conformance.SweepSkipped})
		}
	}
	// In this order a sweep that runs out of time has covered its range evenly.
	slices.SortStableFunc(places, func(a, b place) int {
		return cmp.Compare(bits.Reverse32(uint32(a.index)), bits.Reverse32(uint32(b.index)))
	})
	places = places[:min(len(places), w.t.Sessions(len(places)))]
	schedules := make([]play.Schedule, len(places))
	for i, p := range places {
		schedules[i] = all[p.series].schedule(all[p.series].offsets[p.index])
	}
	until := time.Now().Add(2 * w.timing.Case)
	outcomes := w.playAll(schedules, func() bool { return time.Now().Before(until) })
	for i, p := range places {
		strips[p.series].Points[p.index].Outcome = w.label(outcomes[i])
	}
	for _, strip := range strips {
		w.t.Sweep(strip)
	}
	w.report(outcomes)
}

// replay plays each schedule of a replay several times, since a finding may be a race. It reports false if this is no replay.
func (w *sweep) replay() bool {
	steps := w.t.Replaying()
	if steps == nil {
		return false
	}
	var schedules []play.Schedule
	err := json.Unmarshal(steps, &schedules)
	if err == nil && (len(schedules) == 0 || len(schedules) > 64) {
		err = errors.New("a replay has 1 to 64 of them")
	}
	for _, s := range schedules {
		err = cmp.Or(err, s.Validate(w.Links()))
	}
	if err != nil {
		w.t.Inconclusive("the schedules of the replay cannot be played: %v", err)
	}
	w.report(w.playAll(slices.Repeat(schedules, repeats), nil))
	return true
}
