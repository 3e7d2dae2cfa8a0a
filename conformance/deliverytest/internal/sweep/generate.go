package sweep

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model/deliverymodel"
)

// Generators returns the cases of a campaign.
func Generators() []conformance.Case {
	generators := []conformance.Case{generator("schedules", "random bursts and faults", kind{})}
	for _, process := range processes {
		c := generator(process+"-kills", "the "+process+" is killed: once, during its recovery, many times, and when it is old", kind{crash: process})
		c.Needs.Options, c.Alone = []string{process + "-crash"}, process == play.Broker
		generators = append(generators, c)
	}
	c := generator("workers", "workers are killed, stopped, paused and cut off, also as they take over", kind{crash: play.Worker, competing: true})
	c.Needs.Options = []string{"workers"}
	return append(append(generators, c), timerGenerators()...)
}

func generator(name, title string, k kind) conformance.Case {
	k.generated = true
	c := newCase("delivery/fuzz/"+name, title, k, func(w *sweep) {
		// Rounds have all kinds of faults, so a long wait in one says nothing of another.
		w.group = w.t.Unique("round")
		if w.crash == play.Broker {
			defer w.takeBroker(cap(w.brokerUp))()
		}
		if w.replay() {
			return
		}
		plan, begun := w.agendas.Load(name)
		if !begun {
			plan = w.newAgenda()
			w.agendas.Store(name, plan)
		}
		w.search(plan.(*agenda))
	})
	c.Explores = true
	return c
}

// An agenda is what a generator keeps between its rounds.
type agenda struct {
	// lists have the shortest schedules that are still to be played. They take turns, so that a short campaign plays the first of each.
	lists   [][]play.Schedule
	left    []play.Schedule // for which the last round had no time
	points  []play.Point
	slowest time.Duration // recovery
	oldest  int           // the greatest age that a stream has reached
}

// agedMessages is about how many messages the schedules of one list send in a round to reach their ages.
const agedMessages = 5000

// firstAges is the greatest age that is tried before anything is known of the target's speed.
const firstAges = 1024

// ageGrowth is how many times the age that a stream has reached is worth a try.
const ageGrowth = 5

// take removes up to so many schedules from each list, and no more once they have so many messages.
func (plan *agenda) take(each, mostMessages int) (schedules []play.Schedule) {
	reachable := max(firstAges, ageGrowth*plan.oldest) // a slow target does not get to the greater ages
	for i, list := range plan.lists {
		n := 0
		for messages := 0; n < min(each, len(list)) && messages < mostMessages && list[n].Age <= reachable; n++ {
			messages += list[n].MessageCount()
		}
		schedules, plan.lists[i] = append(schedules, list[:n]...), list[n:]
	}
	return schedules
}

// next returns the schedules of a round: the shortest that have not been played, and then random ones.
func (w *sweep) next(plan *agenda) []play.Schedule {
	const turns, ofEachList, randomInTurn = 6, 2, 20
	r, schedules := w.t.Rand(), plan.left
	switch {
	case len(schedules) > w.RoundSize():
	case w.crash == "":
		// Short turns give a slow target some of every list, and random schedules too.
		for range turns {
			schedules = append(schedules, plan.take(ofEachList, agedMessages/turns)...)
			for range randomInTurn {
				s := w.drawFaults(r)
				s.Age = drawAge(r, 16)
				schedules = append(schedules, s)
			}
		}
	case w.competing:
		schedules = slices.Concat(schedules, plan.take(w.RoundSize(), agedMessages), w.drawWorkerFaults(r), w.drawWorkerFaults(r))
	default:
		schedules = slices.Concat(schedules, plan.take(w.RoundSize(), agedMessages), w.drawKills(r, plan.points), w.drawKills(r, plan.points))
	}
	n := min(len(schedules), w.t.Sessions(len(schedules)))
	plan.left = slices.Clone(schedules[n:])
	return schedules[:n]
}

// search plays one round.
func (w *sweep) search(plan *agenda) {
	schedules, inTime := w.next(plan), w.budget()
	// A long campaign can afford older streams.
	w.slowest, w.ageWithin = plan.slowest, max(w.timing.Case, time.Since(w.began)/3)
	until := casecontext.SearchOf(w.ctx).Until
	if !until.IsZero() {
		w.ageWithin = min(w.ageWithin, max(w.timing.Case/2, time.Until(until)))
	}
	outcomes := w.besideBystanders(schedules, func() bool { return !w.t.TimeUp() && inTime() })
	plan.slowest = w.slowest
	var tooYoung []play.Schedule
	for i, o := range outcomes {
		if o == nil {
			plan.left = append(plan.left, schedules[i])
			continue
		}
		if o.Err != nil && w.ExitIsKnown(o) {
			outcomes[i] = nil // it counts as not played
			continue
		}
		casecontext.SearchOf(w.ctx).Coverage.Played()
		plan.oldest = max(plan.oldest, o.Schedule.Age)
		w.learnPoints(plan, o.Points)
		if wanted := schedules[i].Age; o.Schedule.Age < wanted && o.Stall == play.NoStall && wanted <= ageGrowth*o.Schedule.Age {
			tooYoung = append(tooYoung, schedules[i])
		}
	}
	// These ran out of time on the way to their ages, and later rounds have more.
	last := &plan.lists[len(plan.lists)-1]
	*last = append(tooYoung, *last...)
	if first := boundaries[0][0]; !w.competing && !until.IsZero() && plan.oldest+1 < first {
		w.t.Chose(w.law(deliverymodel.Stuck), fmt.Sprintf("age is not proven, since a generator got no stream to %d messages; raise --for", first), "no time")
	}
	if !w.competing {
		w.t.Note("oldest stream", "%d messages", plan.oldest)
	}
	w.report(outcomes)
}

// learnPoints adds kills at the points that a side names only while it recovers, or when it is old.
func (w *sweep) learnPoints(plan *agenda, named []play.Point) {
	for _, point := range named {
		if len(plan.points) < play.MaxPoints && !slices.Contains(plan.points, point) {
			plan.points = append(plan.points, point)
			there := w.killAt("", play.Crash{Point: point.Name})
			plan.left = slices.Concat(pairs(w.killPlaces(nil), []play.Step{duringRecovery(there)}), aged([]play.Step{there}, 100, 128, 1000, 1024), plan.left)
		}
	}
}
