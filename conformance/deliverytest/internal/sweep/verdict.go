package sweep

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model/deliverymodel"
)

// repeats is how often the smallest schedule is played again, to say how reliable it is.
const repeats = 10

// breaks reports whether an outcome shows an anomaly that the guarantees forbid. It is called when all runs have ended.
func (w *sweep) breaks(o *play.Outcome, a deliverymodel.Anomaly) bool {
	if o == nil || o.Shows[a] == nil || !w.Expect.Forbid(a) || w.Mixed() || w.law(a) == "" {
		return false
	}
	switch {
	case a == deliverymodel.Rejected && slices.ContainsFunc(o.Schedule.Links(), play.IsDatabase):
		return false // as in kind.law, for generated schedules
	case (a == deliverymodel.Rejected || a == deliverymodel.Overlapped) && o.Schedule.DisturbsRecovery():
		return false // its link stays stopped until all runs of the round have got that far, which may outlast a timeout or a lease
	case a != deliverymodel.Lost && a != deliverymodel.Stranded && a != deliverymodel.Stuck && a != deliverymodel.Unanswered:
		return true
	case !w.confirmed[o.Stall] || !w.proven(o.Stall):
		return false
	case o.Stall == play.Disconnected:
		// A slow reconnect is no fault. But a library that is back at once after the same fault at another byte is not slow, unless
		// failed attempts have made it back off.
		steps := o.Schedule.Steps
		single := len(steps) == 1 && steps[0].Fault != nil && steps[0].Fault.Then == nil && steps[0].Fault.OutageMS == 0
		return single && !w.slow && w.recovered != nil && w.slowest < w.Patience/2
	}
	return o.Stall != play.Refusing
}

// recorded reports whether an outcome breaks a law, whatever more waiting would bring.
func (w *sweep) recorded(o *play.Outcome) bool {
	return slices.ContainsFunc(deliverymodel.Anomalies(), func(a deliverymodel.Anomaly) bool { return w.breaks(o, a) })
}

// doubt returns why an outcome decides nothing; empty if it does.
func (w *sweep) doubt(o *play.Outcome) string {
	const remedy = "; if it is only slow, raise --patience"
	stalled := stallAnomalies[o.Stall]
	switch {
	case o.Err != nil:
		return o.Err.Error()
	case o.Exited() && w.held != "":
		return "the driver exits when it is held or made to fail at a point; where an error ends the process, name a plain point, which --crash tries"
	case w.gaveUp(o), o.Stall == play.Unanswered && w.law(stalled) == "":
	case o.Stall != play.NoStall && (w.breaks(o, stalled) || w.known(o.Schedule, stalled)):
	case o.Stall == play.Refusing && w.breaks(o, deliverymodel.Rejected):
	case o.Stall == play.Refusing:
		return "the sender reports every message after the fault as failed, so recovery cannot be judged"
	case o.Stall == play.Disconnected || o.Incomplete:
		return fmt.Sprintf("the library did not reconnect within %v%s", w.Patience, remedy)
	case o.Stall != play.NoStall && !w.recorded(o):
		return "some runs stalled, and none was waited out" + remedy
	case o.Missed && !w.recorded(o):
		return fmt.Sprintf("the library did not get to the byte of the fault within %v, so the fault tested nothing%s", w.Patience, remedy)
	case o.HeldBack && !w.recorded(o):
		return fmt.Sprintf("the sender answered no more of a backlog within %v, so the rest was not sent%s, and if the broker holds senders back, lower --backlog", w.Patience, remedy)
	case w.Expect.Forbid(deliverymodel.Lost) && o.Counts.Acked == 0 && o.Counts.Arrived < o.Counts.Sent && !w.Acks:
		return "messages are missing, but the driver reports none as acked, so at-least-once cannot be judged"
	}
	return ""
}

// outOfTime reports whether more time might have decided an outcome that is in doubt.
func outOfTime(o *play.Outcome) bool {
	if o.Err != nil {
		return play.OutOfTime(o.Err)
	}
	return o.Stall != play.Refusing && (o.Stall != play.NoStall || o.Incomplete || o.Missed || o.HeldBack)
}

// inVain reports whether a run has shown nothing, and its fault has missed what it was meant for. It counts as not played. The offsets
// of generated schedules are only estimates.
func (w *sweep) inVain(o *play.Outcome) bool {
	return o != nil && o.InVain && !w.generated && w.doubt(o) == "" && !w.recorded(o)
}

// label returns the outcome of a point of a strip.
func (w *sweep) label(o *play.Outcome) string {
	var kinds []string
	for _, a := range deliverymodel.Anomalies() {
		if w.breaks(o, a) {
			kinds = append(kinds, string(wording[a].kind))
		}
	}
	switch {
	case o == nil, w.inVain(o):
		return conformance.SweepSkipped
	case kinds != nil:
		return strings.Join(kinds, " ")
	case w.doubt(o) != "":
		return conformance.SweepUndecided
	case !o.Clean():
		return conformance.SweepAllowed
	}
	return conformance.SweepClean
}

// A tally is the outcomes of the schedules that a case has played, the smallest first.
type tally []*play.Outcome

func (all tally) where(keep func(*play.Outcome) bool) tally {
	return slices.DeleteFunc(slices.Clone(all), func(o *play.Outcome) bool { return !keep(o) })
}

func (all tally) share(of tally) string {
	return fmt.Sprintf("in %d of %d schedules", len(of), len(all))
}

// shareOfBad is an upper bound if a run has given up on the anomaly's stall sooner than the target has recovered in any case.
func (w *sweep) shareOfBad(a deliverymodel.Anomaly, bad, played tally) string {
	mayRecover := func(o *play.Outcome) bool {
		return o.Stall != play.NoStall && stallAnomalies[o.Stall] == a && o.Waited < w.recoveries.get()
	}
	if slices.ContainsFunc(bad, mayRecover) {
		return fmt.Sprintf("in up to %d of %d schedules", len(bad), len(played))
	}
	return played.share(bad)
}

// report turns the outcomes of a case into its findings.
func (w *sweep) report(outcomes []*play.Outcome) {
	t := w.t
	played := tally(outcomes).where(func(o *play.Outcome) bool { return o != nil && !w.inVain(o) })
	slices.SortStableFunc(played, func(a, b *play.Outcome) int { return compareSize(a.Schedule, b.Schedule) })
	t.Note("schedules", "%d played of %d", len(played), len(outcomes))
	t.Watched(2 * w.timing.Quiet)
	replay := w.repeating
	for _, a := range deliverymodel.Anomalies() {
		t.Step()
		replay = append(replay, w.reportAnomaly(a, played)...)
	}
	w.reportAllowed(played)
	w.reportUnproven(played)
	w.reportWatch(played)
	if replay != nil {
		w.attachReplay(replay)
	}
	if atOnce, backedOff := w.AtOnce(); backedOff {
		t.Note("backed off", "the driver stalled, so it got %d schedules at a time; --parallel %d begins with as few", atOnce, max(2, atOnce/4))
	}
	doubts := played.where(func(o *play.Outcome) bool { return w.doubt(o) != "" })
	if err := cmp.Or(w.Err(), w.UnexplainedExit(w.ctx)); err != nil {
		casecontext.EvidenceOf(w.ctx).SetOutput(w.Output())
		if play.OutOfTime(err) {
			t.OutOfTime("%v", err)
		}
		t.Inconclusive("%v", err)
	}
	if len(doubts) > 0 {
		if slices.ContainsFunc(doubts, (*play.Outcome).Exited) {
			casecontext.EvidenceOf(w.ctx).SetOutput(w.Output())
		}
		t.Note("undecided", "%s; first: %s (%s)", played.share(doubts), doubts[0].Schedule, doubts[0].Story())
		if late := doubts.where(outOfTime); len(late) > 0 {
			t.OutOfTime("%s", w.doubt(late[0]))
		}
		t.Inconclusive("%s", w.doubt(doubts[0]))
	}
	if w.undecided != "" {
		w.endUndecided()
	}
	if len(played) == 0 && slices.ContainsFunc(outcomes, func(o *play.Outcome) bool { return w.inVain(o) && afterAck(o.Schedule) }) {
		t.Unsupported("the sender gets no acknowledgement while the receiver is away")
	}
	if len(played) == 0 && slices.ContainsFunc(outcomes, w.inVain) {
		t.Inconclusive("no fault met what it was meant for: its byte, its point, or a running handler of worker 1")
	}
	w.reportHandlers(played)
}

func (w *sweep) endUndecided() {
	casecontext.PaceOf(w.ctx).BarBaseline()
	w.t.Inconclusive("%s", w.undecided)
}

// reportAnomaly records what the outcomes say of one law, and returns the schedules that repeat a fail.
func (w *sweep) reportAnomaly(a deliverymodel.Anomaly, played tally) (replay []play.Schedule) {
	law := w.law(a)
	switch {
	case law == "":
		return nil
	case a == deliverymodel.Crashed && w.Library != nil:
		w.t.Untested(law) // it would take Assay with it
		return nil
	case a == deliverymodel.Uncommitted && !slices.ContainsFunc(played, func(o *play.Outcome) bool { return o.Committed != nil }):
		w.t.Untested(law)
		return nil
	case !w.Expect.Forbid(a):
		w.t.Untested(law, a.Law())
		if allowed := played.where(func(o *play.Outcome) bool { return o.Shows[a] != nil }); len(allowed) > 0 {
			happens := fmt.Sprint("messages are ", a)
			if a == deliverymodel.Overlapped {
				happens = "two handlers work on one message at a time"
			}
			w.t.Chose(law, happens+", which the expected guarantees allow", played.share(allowed))
		}
		return nil
	}
	bad := played.where(func(o *play.Outcome) bool { return w.breaks(o, a) && !w.known(o.Schedule, a) })
	if len(bad) == 0 {
		return nil
	}
	replay = w.fail(a, bad, played)
	if !w.generated || w.crash != "" || len(replay) == 0 || len(replay[0].Links()) != 1 {
		return replay
	}
	// Generated schedules break either link, and the other one may have a defect of its own.
	bad = bad.where(func(o *play.Outcome) bool {
		return !before(o, a).none() && !slices.Contains(o.Schedule.Links(), replay[0].Links()[0])
	})
	if len(bad) > 0 {
		replay = append(replay, w.fail(a, bad, played)...)
	}
	return replay
}

// reportAllowed records what no guarantee forbids, and a user should know.
func (w *sweep) reportAllowed(played tally) {
	note := func(a deliverymodel.Anomaly, reason string, shows func(*play.Outcome) bool) {
		if found := played.where(shows); len(found) > 0 {
			w.t.Chose(w.law(a), reason, played.share(found)+"; first: "+found[0].Schedule.String())
		}
	}
	note(deliverymodel.Lost, "messages are lost, and the receiver announces it", func(o *play.Outcome) bool { return o.Announced != nil })
	note(deliverymodel.Lost, "messages that failed or were never acknowledged do not arrive", func(o *play.Outcome) bool {
		return o.Counts.Dropped > 0 && o.Committed == nil && o.Stall <= play.Missing && o.Err == nil && o.Shows[deliverymodel.Crashed] == nil
	})
	note(deliverymodel.Duplicated, "a message that was being handed over when the receiver was killed comes again", func(o *play.Outcome) bool {
		return o.Redelivered != nil && w.held == ""
	})
	note(deliverymodel.Lost, "a message that may have been handled when the receiver was killed is not reported", func(o *play.Outcome) bool {
		return o.Unreported != nil
	})
	note(deliverymodel.Stuck, "recovery from a long outage is not proven: the library has given up, or backs off for longer than --patience", w.gaveUp)
	if slowest := w.slowest; slowest > max(w.Patience, w.Redelivery) {
		w.t.Chose(deliverymodel.Stuck.Law(), "a recovery takes longer than --patience", fmt.Sprint("up to ", slowest.Round(time.Second)))
	}
}

// fail reports an anomaly by its smallest schedule, and returns the schedules that repeat it. bad is sorted by size.
func (w *sweep) fail(a deliverymodel.Anomaly, bad, played tally) []play.Schedule {
	least, again, shown := bad[0], recurrence{}, true
	searched := w.generated && w.t.Replaying() == nil && w.going()
	switch {
	case least.Worn > 0, least.Schedule.Bystander:
	case searched && a == deliverymodel.Crashed && least.Schedule.Age > 0:
		young := least.Schedule
		young.Age = 0
		least = append(w.showing(w.playAll([]play.Schedule{young}, nil), a), least)[0]
	case searched && a != deliverymodel.Crashed && (w.crash != "" || least.Schedule.Age > 0):
		if least, again = w.reduceAndConfirm(a, bad); least == nil {
			w.undecided = fmt.Sprintf("a run stalled, and its repeats did not: %s (%s)", bad[0].Schedule, bad[0].Story())
			return nil
		}
	case a == deliverymodel.Stuck:
		// Only a run that was waited out proves it, and each try of a smaller one would take as long.
		patient := bad.where(func(o *play.Outcome) bool { return w.patient[o] })
		if len(patient) == 0 {
			return nil
		}
		least = patient[0]
	case a == deliverymodel.Crashed, w.t.Replaying() != nil, w.silent:
	case !w.generated && !w.smallestSoFar(a, least):
		shown = false
	case !w.going():
	case w.crash != "" || w.competing || w.held != "" || w.mostlyWaits():
		least, again = w.repeatCrash(a, bad)
	case w.generated:
		least, again = w.repeat(a, w.reduce(a, least))
	default:
		least, again = w.repeat(a, least)
	}
	remark := again.remark()
	if remark == "" && !w.going() {
		remark = "; the run ended before this schedule could be shrunk and repeated"
	}
	// Baselines know a finding by its law and reason, and a replay has to fit its case, whatever the anomaly turns out to need.
	law, reason, replay := w.law(a), rule(a, before(least, a)), least.Schedule
	s := w.diagnose(a, least, played, again)
	if w.generated {
		law = before(least, a).law(a)
	} else if cut := w.withoutCrash(a, least); cut != nil && (lacksOutbox(a, cut) || !w.provesCut(a, cut)) {
		s = s.After(symptom(a, before(cut, a)))
	} else if cut != nil {
		least, remark, shown = cut, "; a cut link alone does the same, as shown here", w.smallestSoFar(a, cut)
		s = w.diagnose(a, cut, played, recurrence{})
	}
	if c := before(least, a); a == deliverymodel.Lost && c.crashes > 1 && c.ofReceiver() {
		remark += "; if the system gives a message up after a few attempts by design, raise that limit"
	}
	w.t.Broken(conformance.Break{
		Law: law, Reason: reason, Expected: wording[a].expected, Seen: w.seen(a, least) + ", " + w.shareOfBad(a, bad, played) + remark,
		Symptom: s, Recorded: true,
	})
	w.t.Exhibit(s.Headline, least.Exchange(least.Shows[a][0]))
	evidence := casecontext.EvidenceOf(w.ctx)
	switch {
	case !shown: // a report shows the finding that has a program
	case least.SharedExits > 0:
		evidence.Attach(s.Headline, &repro.Repro{None: "no single schedule repeats the exit"})
	case least.Worn > 0, least.Schedule.Bystander:
		evidence.Attach(s.Headline, &repro.Repro{None: "it needs other streams, and a script plays one"})
	case least.Schedule.Workers > 0 && (least.Schedule.Faults() > 1 || least.Schedule.Crash() != nil && least.Schedule.Crash().Worker > 1):
		evidence.Attach(s.Headline, &repro.Repro{None: "a script has one fault, of the first worker"})
	case least.Schedule.Workers > 0 && least.Schedule.WatchMS > 0:
		evidence.Attach(s.Headline, &repro.Repro{None: "a script with workers does not wait for a late duplicate"})
	case w.Library == nil:
		evidence.Attach(s.Headline, w.program(a, least))
	default:
		evidence.Attach(s.Headline, &repro.Repro{None: "the library runs inside a Go test, and a script needs a driver program"})
	}
	if least.Output != "" {
		evidence.SetOutput(least.Output)
	}
	if least.Stall == play.Disconnected && w.recovered != nil {
		return []play.Schedule{replay, *w.recovered} // the second shows that the library is not just slow
	}
	if least.Worn > 0 {
		replay.Age = min(play.MaxAge, least.Worn/repeats+1) // the repeats of a replay add up to as many messages
	}
	return []play.Schedule{replay}
}

// smallestSoFar reports whether no other case has a schedule as small for the same defect. Shrinking each case's would take minutes.
func (w *sweep) smallestSoFar(a deliverymodel.Anomaly, o *play.Outcome) bool {
	w.shrinking.Lock()
	defer w.shrinking.Unlock()
	key := fmt.Sprint(rule(a, before(o, a)), w.backlog, w.slow)
	if other, known := w.smallest[key]; known && compareSize(other, o.Schedule) <= 0 {
		return false
	}
	w.smallest[key] = o.Schedule
	return true
}
