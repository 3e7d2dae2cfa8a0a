package sweep

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

// ofCrash is at how many offsets of each direction a crash finds an exchange.
const ofCrash = 12

// leads are the milliseconds by which a burst precedes a crash.
var leads = []int{8, 2, 32, 0, 4, 16, 1, 64, 3, 6, 11, 22}

func crashCases() (cases []conformance.Case) {
	add := func(process, name, title string, run func(*sweep)) {
		c := newCase(fmt.Sprintf("delivery/%s-crash/%s", process, name), title, kind{crash: process}, run)
		c.Needs.Options, c.Alone = []string{process + "-crash"}, true
		cases = append(cases, c)
	}
	judge := func(plan func(*sweep) []series) func(*sweep) { return func(w *sweep) { w.judge(plan) } }
	// These go first, since a defect is reported by the schedule that repeats best.
	add(play.Receiver, "points", "the receiver is killed at each point that its handler names", judge((*sweep).killsAtPoints))
	add(play.Sender, "points", "the sender is killed at each point that it names", judge((*sweep).killsAtPoints))
	add(play.Broker, "after-ack", "the broker is killed right behind an acknowledgement", judge((*sweep).killsAfterAck))
	for _, process := range processes {
		add(process, "kill", "the "+process+" is killed and started again", (*sweep).judgeKills)
	}
	add(play.Broker, "pause", "the broker is paused for some seconds", judge(func(w *sweep) []series {
		return racing(play.Crash{Process: play.Broker, PauseMS: w.outageMS()})
	}))
	return cases
}

// crashing returns the schedule of a crash. Its first messages are old by then.
func crashing(c play.Crash, link string, burst play.Messages) play.Schedule {
	if !c.Idle {
		c.During = make(play.Messages, 2)
	}
	return play.Schedule{Steps: []play.Step{{Burst: make(play.Messages, 2)}, {Burst: burst, Link: link, Crash: &c}}}
}

// racing returns the series in which nothing holds the exchange up.
func racing(c play.Crash) []series {
	return []series{
		{name: "no exchange in progress", offsets: []int{0}, schedule: func(int) play.Schedule { return crashing(c, "", nil) }},
		{name: "by the milliseconds since a burst", offsets: leads, schedule: func(lead int) play.Schedule {
			c := c
			c.LeadMS = lead
			return crashing(c, "", exchange)
		}},
	}
}

// killsAfterAck keep the receiver away, so that only the broker has the messages. Each offset is a kill of its own, since a broker that
// writes on a timer may have done so just then.
func (w *sweep) killsAfterAck() (all []series) {
	if !w.Acks {
		w.t.Unsupported("the driver reports no message as acked")
	}
	all = w.afterAcks()
	w.perRound = len(all)
	return all
}

func (w *sweep) afterAcks() (all []series) {
	links := w.LinksOf(play.Broker)
	for _, size := range []int{1, 3} {
		all = append(all, series{name: fmt.Sprintf("behind a burst of %d, by the number of the kill", size), offsets: []int{1, 2, 3, 4}, schedule: func(int) play.Schedule {
			return crashing(play.Crash{Process: play.Broker, Offline: true, AfterAck: true}, links[len(links)-1], make(play.Messages, size))
		}})
	}
	return all
}

func afterAck(s play.Schedule) bool { return s.Crash() != nil && s.Crash().AfterAck }

func (w *sweep) kills() []series {
	all := racing(play.Crash{Process: w.crash})
	for _, link := range w.LinksOf(w.crash) {
		// A library may persist messages that it has queued offline in another way than those in flight.
		all = append(all, series{name: "queued while " + play.LinkName(link) + " is down", offsets: []int{0}, schedule: func(int) play.Schedule {
			return crashing(play.Crash{Process: w.crash, Offline: true}, link, exchange)
		}})
		if w.crash == play.Sender && w.Expect.Forbid(deliverymodel.Stranded) {
			all = append(all, series{name: "queued while " + play.LinkName(link) + " is down, and nothing sent afterwards", offsets: []int{0}, schedule: func(int) play.Schedule {
				return crashing(play.Crash{Process: w.crash, Offline: true, Idle: true}, link, exchange)
			}})
		}
		for way, size := range w.measured.Passed[link] {
			name := fmt.Sprintf("stopped on %s, %s", play.LinkName(link), play.Way(link, way == 1))
			all = append(all, series{name, offsets(size, w.measured.Reads[link][way], ofCrash), size, func(at int) play.Schedule {
				return crashing(play.Crash{Process: w.crash, Back: way == 1, At: at}, link, exchange)
			}})
		}
	}
	return all
}

// playRounds is playAll for schedules that need processes of their own.
func (w *sweep) playRounds(schedules []play.Schedule, going func() bool) []*play.Outcome {
	outcomes, slots := make([]*play.Outcome, len(schedules)), make(chan struct{}, w.roundsAtOnce(schedules))
	var (
		wg      sync.WaitGroup
		unready atomic.Bool // the rest would only wait as long
	)
	for from, to := 0, 0; from < len(schedules); from = to {
		to += w.sharing(schedules[from:])
		slots <- struct{}{}
		if !w.going() || unready.Load() || from > 0 && going != nil && !going() {
			break
		}
		round, into := schedules[from:to], outcomes[from:to]
		wg.Go(func() {
			defer func() { <-slots }()
			played := w.PlayRound(w.ctx, round, w.timing.Quiet, w.options)
			// Several processes at once may start too slowly on a busy machine. Such a run has tested nothing yet, and gets another try.
			if atWork(round[0]) && played[0] != nil && !played[0].Opened && w.going() {
				played = w.PlayRound(w.ctx, round, w.timing.Quiet, w.options)
			}
			if atWork(round[0]) && played[0] != nil && !played[0].Opened {
				unready.Store(true)
			}
			for i, o := range played {
				into[i] = w.kept(o)
			}
		})
	}
	wg.Wait()
	return outcomes
}

// sharing returns how many of the first schedules are played in one round.
func (w *sweep) sharing(schedules []play.Schedule) (n int) {
	if atWork(schedules[0]) {
		return 1
	}
	most := min(len(schedules), w.RoundSize(), cmp.Or(w.perRound, math.MaxInt))
	for n < most && schedules[n].Like(schedules[0]) && !atWork(schedules[n]) {
		n++
	}
	return n
}

// fewRuns is the number of runs at a time below which the user has asked for as little load as possible.
const fewRuns = 8

// roundsAtOnce is more than one where rounds mostly wait for restarts and leases: in a campaign, and if each has only one run.
func (w *sweep) roundsAtOnce(schedules []play.Schedule) int {
	switch {
	case w.crash == play.Broker || w.RoundSize() < fewRuns:
		return 1
	case slices.ContainsFunc(schedules, atWork):
		return w.RoundSize() / fewRuns
	case w.generated:
		return 2
	}
	return 1
}

// repeatCrash is repeat for a crash or a long wait, without shrinking, since each try would take one.
// The smallest schedule may have shown the
// anomaly by a race. So a few candidates share one restart, and the most reliable is reported.
func (w *sweep) repeatCrash(a deliverymodel.Anomaly, bad tally) (best *play.Outcome, again recurrence) {
	candidates := crashCandidates(bad, max(1, w.RoundSize()/repeats))
	var schedules []play.Schedule
	for _, o := range candidates {
		schedules = append(schedules, slices.Repeat([]play.Schedule{o.Schedule}, repeats)...)
	}
	outcomes, most := w.playAll(schedules, nil), -1
	for i, o := range candidates {
		if n := len(w.showing(outcomes[i*repeats:(i+1)*repeats], a)); n > most {
			best, most = o, n
		}
	}
	return best, w.reliability(most)
}

// crashCandidates returns the first outcome, then those with a link that is down, which race nothing, then a kill at work, then
// the first of each other link.
func crashCandidates(bad tally, most int) tally {
	type kind struct {
		link            string
		offline, atWork bool
	}
	kindOf := func(o *play.Outcome) kind {
		crash := o.Schedule.Crash()
		return kind{strings.Join(o.Schedule.Links(), " "), crash != nil && crash.Offline, atWork(o.Schedule)}
	}
	if _, point := bad[0].Schedule.Point(); point != "" {
		return bad[:1] // the headline names it, and must not depend on luck
	}
	var candidates tally
	offline, working := bad.where(func(o *play.Outcome) bool { return kindOf(o).offline }), bad.where(func(o *play.Outcome) bool { return kindOf(o).atWork })
	for _, o := range slices.Concat(bad[:1], offline, working, bad) {
		if len(candidates) < most && !slices.ContainsFunc(candidates, func(c *play.Outcome) bool { return kindOf(c) == kindOf(o) }) {
			candidates = append(candidates, o)
		}
	}
	return candidates
}
