package conformance

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/pool"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/runner/schedule"
)

// A driver carries out the actions of a [schedule.Machine], and decides nothing.
type driver struct {
	*runner
	// instances are the cases of the machine, by their index.
	instances []Instance
	// record takes each final result.
	record func(CaseResult)
	// crashKey is that of the crash which the machine traces; empty: any death.
	crashKey string
	late     lateWaits
}

// A performer carries out one action, and returns its answer. It may report that an attempt rests.
type performer func(ctx context.Context, task schedule.Task, rested func()) schedule.Event

// A message is an event on its way to the machine, with the target's health at that moment.
type message struct {
	ofCase   int
	event    schedule.Event
	restarts int
	dead     string
}

// drive runs a machine to its end. Each action but a record gets a goroutine.
func (d *driver) drive(ctx context.Context, m *schedule.Machine, perform performer) {
	defer d.late.stop("")
	messages := make(chan message)
	tasks := m.Start(d.situation(ctx, d.withHealth(message{})))
	for {
		for _, task := range tasks {
			if final, isFinal := task.Action.(schedule.Record); isFinal {
				d.late.stop(final.Result.ID)
				d.confirmed.add(final.Causes)
				d.record(final.Result)
				continue
			}
			go func() {
				event := perform(ctx, task, func() { messages <- message{ofCase: task.Case, event: schedule.Rested{}} })
				messages <- d.withHealth(message{ofCase: task.Case, event: event})
			}()
		}
		if m.Done() {
			return
		}
		next := <-messages
		tasks = m.Step(d.situation(ctx, next), next.ofCase, next.event)
	}
}

// withHealth waits for a health check that is under way, and so must not hold up the loop of drive while actions run.
func (d *driver) withHealth(m message) message {
	m.restarts, m.dead = d.health.Restarts(), d.health.Dead()
	return m
}

func (d *driver) situation(ctx context.Context, m message) schedule.Situation {
	now := schedule.Situation{
		Restarts: m.restarts, Dead: m.dead, Late: d.tooLateToBegin(), SearchOver: d.health.Triggers.Left(d.crashKey) <= 0,
		Limit: d.throttle.Limit(), Setbacks: d.throttle.Setbacks(), Confirmed: d.confirmed.get(),
	}
	switch {
	case context.Cause(ctx) == errTimeLimit:
		now.Ended = schedule.TimeUp
	case ctx.Err() != nil:
		now.Ended = schedule.Interrupted
	}
	return now
}

// perform is the usual [performer].
func (d *driver) perform(ctx context.Context, task schedule.Task, rested func()) schedule.Event {
	switch a := task.Action.(type) {
	case schedule.Play:
		return d.play(ctx, a, rested)
	case schedule.Check:
		return d.check(ctx, d.instances[task.Case], a)
	case schedule.Listen:
		return schedule.Listened{Lost: originOf(a.Missed).late.isLost(ctx)}
	case schedule.Idle:
		return schedule.Idled{Died: d.health.DiesWhenIdle(ctx)}
	case schedule.Blame:
		return schedule.Blamed{Result: d.target.blame(a.Result, a.Death.Details.(death))}
	case schedule.Explain:
		restarts := d.health.Restarts()
		res := d.explainer.explained(ctx, a.Result)
		if a.Check {
			d.health.Outlived(ctx, restarts, time.Now())
		}
		return schedule.Explained{Result: res, Restarts: restarts}
	case schedule.PlayGroup:
		return schedule.GroupPlayed{Killed: d.playGroup(ctx, a.Batches)}
	case schedule.Stop:
		if d.health.Check(ctx) {
			d.health.Stop(a.Reason)
		}
		return schedule.Stopped{}
	case schedule.Search:
		d.campaign(ctx, a.Generators)
		return schedule.Searched{}
	}
	panic(fmt.Sprintf("unknown action %T", task.Action))
}

func (d *driver) play(ctx context.Context, a schedule.Play, rested func()) schedule.Played {
	restarts := d.health.Restarts()
	if !d.health.Going(ctx) {
		return schedule.Played{}
	}
	one := attempt{in: d.instance(a), patience: a.Patience, number: a.Number}
	// The open connections of many cases, or of one that needs the target to itself, may leave it no room for a repeat.
	one.listens, one.disturbs = a.Listens && d.late.count() < 2*d.cfg.Parallel, one.in.Case.Alone && !one.in.Case.Last
	if a.Part == schedule.ForVerdict {
		one.rest = rested
	}
	began := time.Now()
	res, fault := d.player.attempt(ctx, one)
	d.late.add(res)
	if a.Part == schedule.ForVerdict {
		d.target.observe(ctx, res, began, a.Watched)
	}
	return schedule.Played{Result: res, Faulted: fault != nil, Restarts: restarts}
}

// instance returns the instance that an action plays, with what the action adds to it.
func (d *driver) instance(a schedule.Play) Instance {
	in := d.instances[a.Case]
	c := *in.Case
	if a.Part == schedule.ForPrelude {
		c.Run = c.Before
	}
	if a.Steps != nil {
		c.steps = a.Steps
	}
	if a.ToCome != nil {
		var toCome []Instance
		for _, i := range a.ToCome {
			toCome = append(toCome, d.instances[i])
		}
		c.earlier = d.recorder.foundBefore(toCome)
	}
	return Instance{&c, in.Version}
}

func (d *driver) check(ctx context.Context, of Instance, a schedule.Check) schedule.Checked {
	if a.Shared {
		d.health.Outlived(ctx, a.Restarts, time.Now())
		return schedule.Checked{}
	}
	var until time.Time
	if a.Wait {
		until = d.health.Suspects.Settled()
	}
	return schedule.Checked{Death: d.target.check(ctx, of.ID(), until)}
}

func (d *driver) playGroup(ctx context.Context, batches [][]int) (killed bool) {
	limited, cancel := context.WithTimeout(ctx, d.health.Triggers.Left(d.crashKey))
	defer cancel()
	running := make(pool.Slots, d.cfg.Parallel)
	for _, batch := range batches {
		var wg sync.WaitGroup
		for _, i := range batch {
			release := running.Take()
			wg.Go(func() {
				defer release()
				_, _ = d.player.attempt(limited, attempt{in: d.instances[i], number: 2}) // the player keeps a fault
			})
		}
		wg.Wait()
	}
	return isSought(d.target.check(ctx, "", d.health.Suspects.Settled()), d.crashKey)
}

// confirmedCauses are those of all machines of a run. A campaign has several at a time.
type confirmedCauses struct {
	mu     sync.Mutex
	counts confirm.Causes
}

func (c *confirmedCauses) add(found []confirm.Cause) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if found != nil {
		c.counts = c.counts.With(found)
	}
}

func (c *confirmedCauses) get() confirm.Causes {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.counts
}
