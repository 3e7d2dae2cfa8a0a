package sweep

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

var wording = map[deliverymodel.Anomaly]struct {
	kind           conformance.SymptomKind
	consequence    conformance.Consequence
	headline, rule string
	expected       string
}{
	deliverymodel.Lost: {
		conformance.SymptomMissing, conformance.LosesData, "Loses acknowledged messages", "every acknowledged message must arrive", "delivered",
	},
	deliverymodel.Duplicated: {
		conformance.SymptomDuplicate, conformance.Misbehaves, "Delivers a message twice", "no message may arrive twice", "delivered once",
	},
	deliverymodel.Reordered: {
		conformance.SymptomReordered, conformance.Misbehaves, "Delivers messages out of order", "messages must arrive in the order sent", "in order",
	},
	deliverymodel.Corrupted: {
		conformance.SymptomChanged, conformance.LosesData, "Delivers a text that was never sent", "only what was sent may arrive", "a text that was sent",
	},
	deliverymodel.Stuck: {
		conformance.SymptomDelayed, conformance.LosesData, "Stops delivering", "delivery must resume", "new messages arrive",
	},
	deliverymodel.Unanswered: {
		"unanswered", conformance.Misbehaves, "Never answers a send", "every send must be acknowledged or fail", "acked or failed",
	},
	deliverymodel.Crashed: {
		conformance.SymptomCrash, conformance.Crashes, "Crashes the process", "the library must not end its process", "it goes on",
	},
	deliverymodel.Unnoticed: {
		conformance.SymptomStaysOpen, conformance.Misbehaves, "Keeps a silent connection", "a silent connection must be given up in time", "closed or replaced",
	},
	deliverymodel.Rejected: {
		conformance.SymptomRefused, conformance.RefusesValid, "Fails a send", "no send may fail", "acked",
	},
	deliverymodel.Overlapped: {
		"overlap", conformance.Misbehaves, "Runs two handlers on one message at a time", "only one handler at a time may work on a message", "one at a time",
	},
	deliverymodel.Uncommitted: {
		conformance.SymptomUnexpected, conformance.LosesData, "Delivers a message that the sender has not committed", "only a committed send may have an effect", "no effect",
	},
	deliverymodel.Stranded: {
		"stranded", conformance.Misbehaves, "Holds a message back until the next one is sent", "what is owed must arrive without a further send", "delivered",
	},
}

// rule is the reason of a finding, by which baselines and campaigns know it.
func rule(a deliverymodel.Anomaly, c circumstance) string { return wording[a].rule + " " + c.String() }

func symptom(a deliverymodel.Anomaly, c circumstance) conformance.Symptom {
	s := conformance.Symptom{Kind: wording[a].kind, Consequence: wording[a].consequence, Headline: wording[a].headline + " " + c.String()}
	s.Cause = s.Headline
	for _, part := range c.simpler() {
		s = s.After(conformance.Symptom{Cause: wording[a].headline + " " + part.String()})
	}
	// An error and a kill between the same two steps show one defect: that they are not one transaction.
	if c.hold != nil {
		s = s.After(symptom(a, circumstance{crash: &play.Crash{Process: c.hold.Side}}))
	}
	if c.hold != nil && c.competing {
		s = s.After(symptom(a, circumstance{hold: &play.Hold{Side: c.hold.Side}}))
		if c.hold.Second == play.ByRetry && a != deliverymodel.Duplicated {
			s = s.After(symptom(a, circumstance{links: []string{play.Sender}}))
		}
	}
	// Pausing or disconnecting a worker can trigger the same race as holding it at a point, so they are one defect.
	if c.competing && c.crash != nil && (c.crash.How == play.Pause || c.crash.How == play.Cut) {
		s = s.After(symptom(a, circumstance{hold: &play.Hold{Side: play.Receiver}, competing: true}))
	}
	// A library that loses or holds back the last messages of a run also looks stuck.
	if a == deliverymodel.Stuck {
		s = s.After(symptom(deliverymodel.Lost, circumstance{}))
		if c.aged || c.queued || c.crashes > 1 {
			s = s.After(symptom(deliverymodel.Lost, c))
		}
	}
	return s
}

var digits = regexp.MustCompile(`\d+`)

// diagnose returns the symptom of the run that is reported for an anomaly, among all that the case has played.
func (w *sweep) diagnose(a deliverymodel.Anomaly, least *play.Outcome, played []*play.Outcome, again recurrence) conformance.Symptom {
	c := before(least, a)
	s := symptom(a, c)
	smallerWorks := func(o *play.Outcome) bool { return o.Clean() && compareSize(o.Schedule, least.Schedule) < 0 }
	switch {
	case a == deliverymodel.Crashed:
		// One exception is one defect, on whichever link it shows.
		s.When, s.Exception = c.String(), least.Shows[a][0]
		s.Cause, s.ExplainedBy = "crash: "+digits.ReplaceAllString(s.Exception, ""), ""
	case a == deliverymodel.Unnoticed:
		s.Headline, s.Cause = "Keeps a silent connection for longer than promised", wording[a].headline
	case a == deliverymodel.Stuck && least.Stall == play.Disconnected:
		s.Headline = "Does not reconnect " + c.String()
	case a == deliverymodel.Stuck && least.Mute:
		s.Headline = "Dials again but writes nothing " + c.String()
	case a == deliverymodel.Stuck && least.Stall == play.Unready:
		s.Headline = "Does not start again " + c.String()
	case w.slow && !c.none():
		s = s.After(s)
		s.Headline = fmt.Sprintf("%s after a long outage of %s", wording[a].headline, play.LinkName(c.links[0]))
		s.Cause = s.Headline
	case w.backlog && !c.none() && slices.ContainsFunc(played, smallerWorks):
		s = s.After(s)
		s.Headline = fmt.Sprintf("%s after a backlog on the %s's link", wording[a].headline, c.links[0])
		s.Cause = s.Headline
	}
	// What takes two faults of a side's link and also two kills of that side is one defect: a recovery that must not be interrupted.
	if w.generated && len(c.links) == 1 && least.Schedule.Faults() > 1 && a != deliverymodel.Crashed {
		s = s.After(symptom(a, circumstance{crash: &play.Crash{Process: play.SideOf(c.links[0])}, crashes: 2}))
		if c.ofReceiver() {
			s = s.After(symptom(a, circumstance{crash: &play.Crash{Process: play.Worker}, crashes: 2, competing: true}))
		}
	}
	if !c.none() && (c.crash == nil || c.crash.Process != play.Sender) && lacksOutbox(a, least) {
		s = s.After(symptom(a, circumstance{crash: &play.Crash{Process: play.Sender}}))
		if w.held != play.Sender {
			s = s.After(symptom(a, circumstance{hold: &play.Hold{Side: play.Sender}}))
		}
	}
	// The cause keeps the circumstance, since baselines know the defect by it, and another case may repeat it.
	if again.never() && !c.plain() {
		s.Headline = wording[a].headline + " in some runs"
	}
	s.Headline, s.When = c.numbered(w.refined(s.Headline, a, least), least), c.numbered(s.When, least)
	return s
}

// lacksOutbox reports whether an anomaly shows that the sender commits and publishes in two steps. Whichever fault has come between
// them, that is one defect, and a point names it best.
func lacksOutbox(a deliverymodel.Anomaly, o *play.Outcome) bool {
	return a == deliverymodel.Uncommitted || a == deliverymodel.Lost && o.Commits(o.Shows[a][0]) > 0 && o.Failed(o.Shows[a][0])
}

// refined returns a headline with what the store, the point or the workers of a run tell of its anomaly.
func (w *sweep) refined(headline string, a deliverymodel.Anomaly, o *play.Outcome) string {
	c := before(o, a)
	verb, commits := "", o.Commits(o.Shows[a][0])
	switch {
	case a == deliverymodel.Lost && commits > 0 && !c.ofReceiver():
		verb = "Loses messages that the sender has committed"
	case a != deliverymodel.Duplicated:
	case commits > 1:
		verb = "Commits a send twice"
	case o.Stored:
		verb = "Stores the effect of a message twice"
	case o.Timed:
		verb = "Starts a message twice"
	}
	if verb != "" {
		headline = verb + strings.TrimPrefix(headline, wording[a].headline)
	}
	if _, point := o.Schedule.Point(); point != "" && !c.none() && a != deliverymodel.Crashed {
		young := c
		young.aged = false
		headline = strings.Replace(headline, young.String(), young.String()+" at "+play.Quoted(point), 1)
	}
	if a == deliverymodel.Lost && w.mayBeLeased(c) {
		headline += fmt.Sprint(", or does not redeliver them within ", w.longWait(play.Missing))
	}
	return headline
}

// mayBeLeased reports whether a broker may be keeping a missing message for a receiver that has gone, for a time that nobody has named.
func (w *sweep) mayBeLeased(c circumstance) bool {
	return c.ofReceiver() && (w.Broker != "" || w.QueueIsDatabase()) && w.Redelivery == 0
}

// seen says how a run shows an anomaly.
func (w *sweep) seen(a deliverymodel.Anomaly, o *play.Outcome) string {
	text := o.Short(o.Shows[a][0])
	within := fmt.Sprint("within ", w.longWait(o.Stall))
	if o.Waited < w.longWait(o.Stall) {
		within = fmt.Sprint("within ", o.Waited.Round(100*time.Millisecond), ", nor ", within, " in another such run")
	}
	switch {
	case w.byRedelivery(o.Stall):
		within += " (--redelivery plus --patience)"
	case w.mayBeLeased(before(o, a)):
		within += fmt.Sprintf(" (%d times --patience; if a lease lasts longer, pass it as --redelivery)", play.LongWait)
	default:
		within += fmt.Sprintf(" (%d times --patience)", play.LongWait)
	}
	arrives, arrivedAgain := " did not arrive ", " arrived again"
	if o.Stored {
		arrives, arrivedAgain = " was not stored ", " is in the store twice"
	} else if o.Timed {
		arrives, arrivedAgain = " was not finished ", " was started again"
	}
	switch a {
	case deliverymodel.Lost:
		return text + arrives + within
	case deliverymodel.Duplicated:
		if o.Commits(o.Shows[a][0]) > 1 {
			return text + " is in the sender's store twice"
		}
		return text + arrivedAgain
	case deliverymodel.Uncommitted:
		return text + " has its effect, and is not in the sender's store"
	case deliverymodel.Stranded:
		return text + arrives + within + ", and came once another message was sent"
	case deliverymodel.Rejected:
		return fmt.Sprintf("%s was reported as failed (%d of %d sends)", text, o.Counts.Failed, o.Counts.Sent)
	case deliverymodel.Overlapped:
		return "a handler finished " + text + " after another had started it"
	case deliverymodel.Reordered:
		return text + " arrived after a later message"
	case deliverymodel.Corrupted:
		return text + " arrived and was never sent"
	case deliverymodel.Stuck:
		if o.Stall == play.Unready {
			return "it was not ready " + within + ", as it is after other kills" + o.Printed
		}
		return "neither " + text + " nor any later message arrived " + within
	case deliverymodel.Unanswered:
		return text + " was not answered " + within
	case deliverymodel.Crashed:
		if o.SharedExits > 0 {
			return fmt.Sprintf("the driver exited %d times with this error among many faults, and not among as many runs without faults", o.SharedExits)
		}
		return "the driver exited, also with no other run in it"
	default:
		return fmt.Sprintf("still kept after %v (--keepalive is %v)", o.Silence.Round(100*time.Millisecond), time.Duration(w.settings.Keepalive))
	}
}
