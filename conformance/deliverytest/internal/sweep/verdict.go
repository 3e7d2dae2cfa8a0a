package sweep

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/shrink"
	"github.com/assay/assay/model/deliverymodel"
)

// repeats is how often the smallest schedule is played again, to say how reliable it is.
const repeats = 10

var wording = map[deliverymodel.Anomaly]struct {
	kind              conformance.SymptomKind
	headline, rule    string
	expected, subject string
}{
	deliverymodel.Lost:       {conformance.SymptomMissing, "Loses acknowledged messages", "every acknowledged message must arrive", "delivered", "never arrived"},
	deliverymodel.Duplicated: {conformance.SymptomDuplicate, "Delivers a message twice", "no message may arrive twice", "delivered once", "arrived again"},
	deliverymodel.Reordered:  {conformance.SymptomReordered, "Delivers messages out of order", "messages must arrive in the order sent", "in order", "arrived after a later message"},
	deliverymodel.Corrupted:  {conformance.SymptomChanged, "Delivers a text that was never sent", "only what was sent may arrive", "a text that was sent", "arrived and was never sent"},
	deliverymodel.Stuck:      {conformance.SymptomDelayed, "Stops delivering", "delivery must resume", "new messages arrive", "did not arrive, nor did any later message"},
}

func circumstance(links []string) string {
	switch len(links) {
	case 0:
		return "without any network fault"
	case 1:
		return "after a fault on the " + links[0] + "'s link"
	}
	return "after faults on both links"
}

// rule is the reason of a finding, by which baselines and campaigns know it.
func rule(a deliverymodel.Anomaly, links []string) string {
	return wording[a].rule + " " + circumstance(links)
}

func symptom(a deliverymodel.Anomaly, links []string) conformance.Symptom {
	s := conformance.Symptom{Kind: wording[a].kind, Consequence: conformance.LosesData, Headline: wording[a].headline + " " + circumstance(links)}
	if a == deliverymodel.Duplicated || a == deliverymodel.Reordered {
		s.Consequence = conformance.Misbehaves
	}
	if links != nil {
		s = s.After(symptom(a, nil))
	}
	if len(links) > 1 {
		s = s.After(symptom(a, links[:1]), symptom(a, links[1:]))
	}
	// What loses the last messages of a run, or holds them back, looks stuck.
	if a == deliverymodel.Stuck {
		s = s.After(symptom(deliverymodel.Lost, nil))
	}
	return s
}

// causes returns the links whose faults came before an anomaly.
func causes(o *play.Outcome, a deliverymodel.Anomaly) []string {
	if slices.Contains(o.Early, a) {
		return nil
	}
	return o.Schedule.Links()
}

// breaks reports whether an outcome shows an anomaly that the guarantees forbid. It is called when all runs have ended.
func (w *sweep) breaks(o *play.Outcome, a deliverymodel.Anomaly) bool {
	if o == nil || o.Shows[a] == nil || !w.Expect.Forbid(a) || w.Mixed() {
		return false
	}
	switch {
	case a != deliverymodel.Lost && a != deliverymodel.Stuck:
		return true
	case !w.confirmed[o.Stall]:
		return false
	case o.Stall == play.Disconnected:
		// A slow reconnect is no fault. But a library that is back at once after the same fault at another byte is not slow, unless
		// failed attempts have made it back off.
		steps := o.Schedule.Steps
		single := len(steps) == 1 && steps[0].Fault != nil && steps[0].Fault.Then == nil && steps[0].Fault.OutageMS == 0
		return single && w.recovered != nil && w.slowest < play.Patience(w.timing)/5
	}
	return o.Stall != play.Refusing
}

// doubt returns why an outcome decides nothing; empty if it does.
func (w *sweep) doubt(o *play.Outcome) string {
	const remedy = "; if it is only slow, raise deadlines.reply in a profile, of which Assay waits 15 times"
	switch {
	case o.Err != nil:
		return o.Err.Error()
	case w.breaks(o, deliverymodel.Stuck), w.known(o.Schedule, deliverymodel.Stuck):
	case o.Stall == play.Refusing:
		return "the sender reports every message after the fault as failed, so recovery cannot be judged"
	case o.Stall > play.Missing || o.Incomplete:
		return fmt.Sprintf("the library did not reconnect within %v%s", play.Patience(w.timing), remedy)
	case w.Expect.Forbid(deliverymodel.Lost) && o.Counts.Acked == 0 && o.Counts.Arrived < o.Counts.Sent && !w.Acks:
		return "messages are missing, but the driver reports none as acked, so at-least-once cannot be judged"
	}
	return ""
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
	case o == nil:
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

// report turns the outcomes of a case into its findings.
func (w *sweep) report(outcomes []*play.Outcome) {
	t := w.t
	played := slices.DeleteFunc(slices.Clone(outcomes), func(o *play.Outcome) bool { return o == nil })
	slices.SortStableFunc(played, func(a, b *play.Outcome) int { return compareSize(a.Schedule, b.Schedule) })
	where := func(keep func(*play.Outcome) bool) []*play.Outcome {
		return slices.DeleteFunc(slices.Clone(played), func(o *play.Outcome) bool { return !keep(o) })
	}
	share := func(of []*play.Outcome) string { return fmt.Sprintf("in %d of %d schedules", len(of), len(played)) }
	t.Note("schedules", "%d played of %d", len(played), len(outcomes))
	t.Watched(2 * w.timing.Quiet)
	var replay []play.Schedule
	for _, a := range deliverymodel.Anomalies() {
		if t.Step(); !w.Expect.Forbid(a) {
			t.Untested(a.Law())
			if allowed := where(func(o *play.Outcome) bool { return o.Shows[a] != nil }); len(allowed) > 0 {
				t.Chose(a.Law(), fmt.Sprintf("messages are %s, which the expected guarantees allow", a), share(allowed))
			}
		} else if bad := where(func(o *play.Outcome) bool { return w.breaks(o, a) && !w.known(o.Schedule, a) }); len(bad) > 0 {
			replay = append(replay, w.fail(a, bad, share(bad))...)
			// Generated schedules break either link, and the other one may have a defect of its own.
			if found := replay[len(replay)-min(1, len(replay)):]; w.generated && len(found) > 0 && len(found[0].Links()) == 1 {
				bad = slices.DeleteFunc(bad, func(o *play.Outcome) bool {
					return causes(o, a) == nil || slices.Contains(o.Schedule.Links(), found[0].Links()[0])
				})
				if len(bad) > 0 {
					replay = append(replay, w.fail(a, bad, share(bad))...)
				}
			}
		}
	}
	if gaps := where(func(o *play.Outcome) bool { return o.Announced != nil }); len(gaps) > 0 {
		t.Chose(deliverymodel.Lost.Law(), "messages are lost, and the receiver announces it", share(gaps)+"; first: "+gaps[0].Schedule.String())
	}
	if dropped := where(func(o *play.Outcome) bool { return o.Counts.Dropped > 0 && o.Stall <= play.Missing && o.Err == nil }); len(dropped) > 0 {
		t.Chose(deliverymodel.Lost.Law(), "messages that failed or were never acknowledged do not arrive", share(dropped)+"; first: "+dropped[0].Schedule.String())
	}
	if replay != nil {
		t.Steps(replay)
	}
	doubts := where(func(o *play.Outcome) bool { return w.doubt(o) != "" })
	switch {
	case w.Err() != nil:
		t.Inconclusive("%v", w.Err())
	case len(doubts) > 0:
		t.Note("undecided", "%s; first: %s (%s)", share(doubts), doubts[0].Schedule, doubts[0].Story())
		t.Inconclusive("%s", w.doubt(doubts[0]))
	}
}

// fail reports an anomaly by its smallest schedule, and returns the schedules that repeat it. bad is sorted by size.
func (w *sweep) fail(a deliverymodel.Anomaly, bad []*play.Outcome, share string) []play.Schedule {
	least, again := bad[0], ""
	if a == deliverymodel.Stuck {
		// Only a run that had the full patience proves it, and each try of a smaller one would take as long.
		i := slices.IndexFunc(bad, w.patient)
		if i < 0 {
			return nil
		}
		least = bad[i]
	} else if w.t.Replaying() == nil && w.going() {
		shown := func(o *play.Outcome) int {
			return len(w.showing(w.playAll(slices.Repeat([]play.Schedule{o.Schedule}, repeats), nil), a))
		}
		shrunk := w.shrink(a, least)
		n := shown(shrunk)
		// Shrinking may have left a race, where the schedule that it began with was reliable.
		if 2*n < repeats && shrunk != least {
			if before := shown(least); before > n {
				shrunk, n = least, before
			}
		}
		if least = shrunk; w.going() {
			again = fmt.Sprintf("; this schedule showed it again in %d of %d repeats", n, repeats)
		}
	}
	if again == "" && !w.going() {
		again = "; the run ended before this schedule could be shrunk and repeated"
	}
	texts, links := least.Shows[a], causes(least, a)
	seen := least.Short(texts[0]) + " " + wording[a].subject
	if a == deliverymodel.Lost || a == deliverymodel.Stuck {
		seen += fmt.Sprintf(" (waited %v", least.Waited.Round(100*time.Millisecond))
		if !w.patient(least) {
			seen += fmt.Sprintf(", and %v in another such run", play.Patience(w.timing))
		}
		seen += ")"
	}
	s := symptom(a, links)
	if s.Cause = s.Headline; a == deliverymodel.Stuck && least.Stall == play.Disconnected {
		s.Headline = "Does not reconnect " + circumstance(links)
	}
	w.t.Broken(conformance.Break{
		Law: a.Law(), Reason: rule(a, links), Expected: wording[a].expected, Seen: seen + ", " + share + again, Symptom: s, Recorded: true,
	})
	w.t.Exhibit(s.Headline, least.Exchange(texts[0]))
	if least.Stall == play.Disconnected && w.recovered != nil {
		return []play.Schedule{least.Schedule, *w.recovered} // the second shows that the library is not just slow
	}
	return []play.Schedule{least.Schedule}
}

// going reports whether more schedules can be played.
func (w *sweep) going() bool { return w.ctx.Err() == nil && w.Err() == nil }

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

// compareSize orders schedules by their faults, their messages and then their offsets.
func compareSize(a, b play.Schedule) int {
	size := func(s play.Schedule) []int {
		var faults, messages, offsets int
		for _, step := range s.Steps {
			messages += len(step.Burst)
			for f := step.Fault; f != nil; f = f.Then {
				faults, messages, offsets = faults+1, messages+len(f.During), offsets+f.At
			}
		}
		return []int{faults, messages, offsets}
	}
	return slices.Compare(size(a), size(b))
}
