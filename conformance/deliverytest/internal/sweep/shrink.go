package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/model/deliverymodel"
)

// repeat shrinks the schedule of an outcome, and says how reliable the result is.
func (w *sweep) repeat(a deliverymodel.Anomaly, least *play.Outcome) (shrunk *play.Outcome, again recurrence) {
	shown := func(o *play.Outcome) int {
		return len(w.showing(w.playAll(slices.Repeat([]play.Schedule{o.Schedule}, repeats), nil), a))
	}
	shrunk = w.shrink(a, least)
	n := shown(shrunk)
	// Shrinking may have left a race, where the schedule that it began with was reliable.
	if 2*n < repeats && shrunk != least {
		if before := shown(least); before > n {
			shrunk, n = least, before
		}
	}
	return shrunk, w.reliability(n)
}

// A recurrence is how often the repeats of a schedule have shown its anomaly. The zero value says that they were not played in full.
type recurrence struct{ shown, played int }

func (w *sweep) reliability(shown int) recurrence {
	if !w.going() {
		return recurrence{}
	}
	return recurrence{shown, repeats}
}

// never reports whether the repeats give no ground to blame the schedule.
func (r recurrence) never() bool { return r.played > 0 && r.shown == 0 }

// remark continues the sentence that says what was seen.
func (r recurrence) remark() string {
	if r.played == 0 {
		return ""
	}
	text := fmt.Sprintf("; this schedule showed it again in %d of %d repeats", r.shown, r.played)
	if r.never() {
		text += ", so it may also come by count or chance, whatever the schedule"
	}
	return text
}

func (w *sweep) showing(outcomes []*play.Outcome, a deliverymodel.Anomaly) []*play.Outcome {
	return slices.DeleteFunc(outcomes, func(o *play.Outcome) bool { return !w.breaks(o, a) })
}

// shrink removes from a schedule what the anomaly does not need.
func (w *sweep) shrink(a deliverymodel.Anomaly, least *play.Outcome) *play.Outcome {
	budget, first := 3*w.timing.Reply, least.Schedule
	if w.generated {
		budget = 5 * w.timing.Reply
	}
	shrink.Minimise(first, time.Now().Add(budget), func(s play.Schedule) bool {
		// A fixed case stays about its own link, so that its finding is the same in every run.
		if !w.going() || s.Validate(w.Links()) != nil || !w.generated && !slices.Equal(s.Links(), first.Links()) {
			return false
		}
		// A schedule that shows it once by luck would make a poor replay.
		shown := w.showing(w.playAll([]play.Schedule{s, s, s}, nil), a)
		if len(shown) >= 2 {
			least = shown[0]
		}
		return len(shown) >= 2
	})
	return least
}

// compareSize orders schedules by their crashes, whether they need a backlog, an age or a watch, their other faults, their messages and
// then their offsets.
func compareSize(a, b play.Schedule) int {
	size := func(s play.Schedule) []int {
		var faults, offsets int
		for _, step := range s.Steps {
			for f := step.Fault; f != nil; f = f.Then {
				faults, offsets = faults+1, offsets+f.At+f.OutageMS+f.HoldMS+slices.Max(append(play.Messages{0}, f.During...))
			}
			if step.Fault != nil && step.Fault.Kind == proxy.LostAnswer {
				faults-- // an answer says more than a byte, and repeats better
			}
			if step.Crash != nil {
				offsets += step.Crash.At + step.Crash.Worker
				if step.Crash.Idle {
					faults++ // a loss shows sooner if more is sent
				}
				if step.Crash.Point != "" || step.Crash.AfterAck {
					faults -= 2 // these repeat best
				} else if step.Link == "" && len(step.Burst) > 0 {
					faults++ // a race repeats less well than an offset
				}
			}
		}
		return []int{len(s.Crashes()), backlogAtCrash(s), min(1, s.Age), min(1, s.WatchMS), faults, s.MessageCount(), offsets, -s.WorkMS} // a longer handler is met more surely
	}
	return slices.Compare(size(a), size(b))
}

// tries is how often reduce plays each simpler schedule. One that shows the anomaly once by luck would make a poor replay.
const tries = 3

// passes is how many parts reduce takes away at most.
const passes = 4

// reduce takes away each fault of a generated schedule that the anomaly does not need, and its age. Every try needs restarts and
// waits, so all simpler schedules are played side by side.
func (w *sweep) reduce(a deliverymodel.Anomaly, least *play.Outcome) *play.Outcome {
	tried := map[string]bool{}
	for pass := 0; pass < passes && w.going(); pass++ {
		var schedules []play.Schedule
		for _, s := range w.simpler(least.Schedule) {
			if !tried[s.String()] && s.Validate(w.Links()) == nil {
				tried[s.String()], schedules = true, append(schedules, slices.Repeat([]play.Schedule{s}, tries)...)
			}
		}
		before := least
		for outcomes := range slices.Chunk(w.playAll(schedules, nil), tries) {
			if shown := w.showing(outcomes, a); 2*len(shown) > tries {
				least = shown[0]
				break
			}
		}
		if least == before {
			break
		}
	}
	return least
}

// simpler returns schedules that each lack a part of s, the simplest first.
func (w *sweep) simpler(s play.Schedule) (all []play.Schedule) {
	add := func(change func(*play.Schedule)) {
		less := s.Clone()
		change(&less)
		all = append(all, less)
	}
	for i, step := range s.Steps {
		if len(s.Steps) > 1 {
			add(func(s *play.Schedule) { s.Steps = slices.Delete(s.Steps, i, i+1) })
		}
		if len(s.Steps) > 2 {
			add(func(s *play.Schedule) { s.Steps = s.Steps[i : i+1] })
		}
		if len(s.Steps) == 1 && s.Faults() > 0 {
			// The messages behind the fault are kept, since an anomaly of age may need their number.
			add(func(s *play.Schedule) {
				s.Steps[i] = play.Step{Burst: slices.Concat(step.Burst[:min(len(step.Burst), play.AgeWindow)], exchange)}
			})
		}
		if step.Fault != nil && step.Fault.Then != nil {
			add(func(s *play.Schedule) { s.Steps[i].Fault.Then = step.Fault.Then.Then })
		}
		if c := step.Crash; c != nil && c.Offline && !c.AfterAck {
			add(func(s *play.Schedule) {
				s.Steps[i].Link, s.Steps[i].Burst = "", step.Burst[:min(len(step.Burst), play.AgeWindow)]
				s.Steps[i].Crash = &play.Crash{Process: c.Process, LeadMS: int(play.MaxLead.Milliseconds()), During: c.During}
			})
		}
		if step.Crash != nil && len(step.Burst) > len(exchange) && s.Workers == 0 {
			add(func(s *play.Schedule) { s.Steps[i].Burst = exchange })
		}
	}
	for _, age := range youngerAges(s.Age) {
		add(func(s *play.Schedule) { s.Age = age })
	}
	slices.SortStableFunc(all, func(a, b play.Schedule) int {
		return cmp.Or(len(a.Crashes())-len(b.Crashes()), a.Faults()-b.Faults(), a.MessageCount()-b.MessageCount())
	})
	return all
}

// reduceAndConfirm returns the simplest outcome of a campaign's anomaly; nil if it is not confirmed. The tries of reduce give a stall
// up early and may take a late message for lost, so the result is played again and waited out.
func (w *sweep) reduceAndConfirm(a deliverymodel.Anomaly, bad tally) (least *play.Outcome, again recurrence) {
	if w.crash == play.Receiver || w.competing {
		w.leastWait = max(w.Patience/3, w.Redelivery+w.timing.Reply)
	}
	least = w.reduce(a, bad[0])
	if cut := w.withoutCrash(a, least); cut != nil && !lacksOutbox(a, cut) {
		least = w.reduce(a, cut)
	}
	waitedOut := func(o *play.Outcome) bool {
		return w.patient[o] || stallAnomalies[o.Stall] != a || o.Stall == play.NoStall
	}
	confirmed, group := w.confirmed[least.Stall], w.group
	if rule(a, before(least, a)) != rule(a, before(bad[0], a)) {
		w.group = w.t.Unique("reduced") // the long wait after other faults proves nothing of these
	}
	if !waitedOut(least) {
		w.confirmed[least.Stall] = false
	}
	shown := tally(w.showing(w.playAll(slices.Repeat([]play.Schedule{least.Schedule}, repeats), nil), a))
	w.confirmed[least.Stall], w.group = confirmed, group
	if len(shown) == 0 && least.Stall == play.Unready {
		return nil, recurrence{} // another program may have taken its port
	}
	if proof := append(shown, least).where(waitedOut); len(proof) > 0 {
		return proof[0], w.reliability(len(shown))
	}
	if proof := bad.where(waitedOut); len(proof) > 0 {
		return proof[0], recurrence{}
	}
	return nil, recurrence{}
}

// withoutCrash plays only what the crashes of a run do to the links. It returns a run that shows the anomaly all the same, or nil.
func (w *sweep) withoutCrash(a deliverymodel.Anomaly, o *play.Outcome) *play.Outcome {
	c := before(o, a)
	if !w.going() || a == deliverymodel.Crashed || a == deliverymodel.Stranded || o.Stall == play.Unready || c.crash == nil && c.hold == nil {
		return nil
	}
	var cuts []play.Schedule
	if c.crash != nil && !c.competing && c.crash.PauseMS == 0 && (c.crash.Point == "" || c.crash.Idle && c.crash.Process == play.Sender) {
		for _, link := range w.LinksOf(c.crash.Process) {
			cuts = append(cuts, w.asCuts(o.Schedule, link))
		}
	}
	// Whatever ends the handler of a receiver that listens, the sender sees a connection end in place of an answer.
	if a == deliverymodel.Lost && c.ofReceiver() && w.Broker == "" && slices.Contains(w.Links(), play.Sender) && !o.Resent(o.Shows[a][0]) {
		cuts = append(cuts, broken(play.Sender, play.Fault{Kind: proxy.Swallow}, false))
	}
	// What a library makes of a link that is down before the kill may be a race, which a few tries miss. Dropped bytes are none.
	var surest []play.Schedule
	if a == deliverymodel.Lost && c.crash != nil && c.crash.Process == play.Sender && cuts != nil && (c.crash.Offline || c.crash.Idle) {
		link := append(o.Schedule.Links(), w.LinksOf(c.crash.Process)...)[0]
		surest = append(surest, broken(link, play.Fault{Kind: proxy.Swallow}, false))
	}
	outcomes := w.playAll(slices.Concat(slices.Repeat(surest, tries), slices.Repeat(cuts, tries)), nil)
	sure, shown := w.showing(outcomes[:tries*len(surest)], a), w.showing(outcomes[tries*len(surest):], a)
	switch {
	case len(sure) > 0 && (len(shown) > 0 || len(w.showing(w.playAll(repeated([]play.Schedule{o.Schedule}), nil), a)) < repeats):
		return sure[0]
	case len(shown) > 0:
		return shown[0]
	}
	return nil
}

// provesCut reports whether a run of withoutCrash shows a defect of its link. That run has given its stall up early, so some run with
// a fault of the link has to have waited one out. A lease is left to the link's own cases, since it would make every case wait.
func (w *sweep) provesCut(a deliverymodel.Anomaly, cut *play.Outcome) bool {
	if cut.Stall == play.NoStall || stallAnomalies[cut.Stall] != a {
		return true
	}
	group := "delivery/" + cut.Schedule.Links()[0]
	if !play.IsDatabase(group) {
		group += "-link"
	}
	ofLink := newSweep(w.t, group, kind{})
	return ofLink.proven(cut.Stall) || !w.mayBeLeased(before(cut, a)) && ofLink.breaks(ofLink.decide([]play.Schedule{cut.Schedule}, nil)[0], a)
}

// asCuts returns s with a fault of one link in place of each crash.
func (w *sweep) asCuts(s play.Schedule, link string) play.Schedule {
	cut := play.Schedule{Age: s.Age, WatchMS: s.WatchMS}
	var previous *play.Fault
	for _, step := range s.Clone().Steps {
		c := step.Crash
		if c == nil {
			cut.Steps = append(cut.Steps, step)
			continue
		}
		f := &play.Fault{At: play.AtTheEnd, During: c.During}
		switch {
		case c.Offline && step.Link == link, c.Idle && c.Point != "":
			f.During, f.OutageMS, step.Burst = slices.Concat(step.Burst, c.During), int(w.timing.Quiet.Milliseconds()), nil
		case step.Link != link:
		case c.Message != "":
			f.Kind, f.Back, f.At = proxy.Swallow, c.Message == play.Passed, 0
		default:
			f.Kind, f.Back, f.At = proxy.Swallow, c.Back, c.At
		}
		if c.Recovering {
			previous.Then = f
		} else {
			cut.Steps = append(cut.Steps, play.Step{Burst: step.Burst, Link: link, Fault: f})
		}
		previous = f
	}
	return cut
}
