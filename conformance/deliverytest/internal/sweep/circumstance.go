package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/model/deliverymodel"
)

// A circumstance is what came before an anomaly.
type circumstance struct {
	links []string
	crash *play.Crash
	hold  *play.Hold
	// competing says that there are workers.
	competing bool
	// crashes counts those of the schedule, and recovering says that one has met the recovery from another.
	crashes    int
	recovering bool
	alsoCut    bool // a link has had a fault of its own, beside one crash
	// The stream was aged first; all streams together have worn the target; only other streams had faults.
	aged, worn, bystander bool
	queued                bool // a crash has met a backlog
}

func circumstanceOf(s play.Schedule) circumstance {
	c := circumstance{
		crash: s.Crash(), hold: s.Hold(), competing: s.Workers > 0, crashes: len(s.Crashes()), recovering: s.DisturbsRecovery(),
		aged: s.Age > 0 && !s.Bystander, bystander: s.Bystander, queued: backlogAtCrash(s) > 0,
	}
	c.alsoCut = c.crashes == 1 && s.Faults() > 1
	if c.crash == nil && c.hold == nil {
		c.links = s.Links()
	}
	return c
}

// backlogAtCrash returns how many messages a crash finds queued; 0 if they are no more than a burst.
func backlogAtCrash(s play.Schedule) int {
	for _, step := range s.Steps {
		if step.Crash != nil && step.Crash.Offline && len(step.Burst) > play.AgeWindow {
			return len(step.Burst)
		}
	}
	return 0
}

// before returns what came before an anomaly of a run.
func before(o *play.Outcome, a deliverymodel.Anomaly) circumstance {
	c := circumstanceOf(o.Schedule)
	if slices.Contains(o.Early, a) || !o.Faulted {
		return circumstance{competing: c.competing, aged: c.aged, bystander: c.bystander, worn: o.Worn > 0}
	}
	return c
}

// simpler returns the circumstances that are part of c, so that a defect under one of them would show under c too.
func (c circumstance) simpler() (all []circumstance) {
	if c.worn {
		return nil
	}
	all = []circumstance{{worn: true}}
	if !c.plain() {
		all = append(all, circumstance{})
	}
	if !c.bystander {
		all = append(all, circumstance{bystander: true})
	}
	if c.bystander || c.aged && !c.none() {
		all = append(all, circumstance{aged: true})
	}
	if !c.none() && c.competing {
		all = append(all, circumstance{competing: true})
	}
	if len(c.links) > 1 {
		for _, link := range c.links {
			all = append(all, circumstance{links: []string{link}})
		}
	}
	if young := c; c.aged {
		young.aged = false
		all = append(all, young)
	}
	if c.queued {
		all = append(all, circumstance{crash: c.crash, aged: true})
	}
	if c.alsoCut {
		all = append(all, circumstance{crash: c.crash, crashes: 2})
	}
	if c.crashes > 1 || c.queued || c.alsoCut {
		all = append(all, circumstance{crash: c.crash, competing: c.competing})
	}
	if c.crashes > 1 && c.competing {
		all = append(all, circumstance{crash: &play.Crash{Process: play.Receiver}, crashes: c.crashes})
	}
	return all
}

// law returns the law that an anomaly breaks under c.
func (c circumstance) law(a deliverymodel.Anomaly) string {
	if c.crash != nil && c.crash.How != play.Cut {
		return a.LawAcrossCrash()
	}
	return a.Law()
}

func (c circumstance) none() bool { return c.crash == nil && c.hold == nil && c.links == nil }

// plain reports whether c claims nothing about what an anomaly needs.
func (c circumstance) plain() bool {
	return c.none() && !c.competing && !c.aged && !c.worn && !c.bystander
}

var afterWorkerFault = map[string]string{
	"": "after a worker is killed", play.Stop: "after a worker is stopped with SIGTERM", play.Pause: "after a worker is paused",
	play.Cut: "after a worker's link is cut",
}

// These parts of a circumstance have no numbers, since another run may find the same defect with others. A headline has them.
const (
	repeatedly = " more than once"
	whenQueued = " with a backlog"
	whenAged   = ", in an old stream"
	whenWorn   = "in a new stream, late in the run"
)

func (c circumstance) String() string {
	text := c.fault()
	if c.crashes > 1 {
		text += repeatedly
	}
	if c.alsoCut {
		text += " and a link is broken"
	}
	if c.queued {
		text += whenQueued
	}
	if c.aged {
		text += whenAged
	}
	return text
}

// numbered returns a text that names c with the numbers of a run.
func (c circumstance) numbered(text string, o *play.Outcome) string {
	times := fmt.Sprintf(" %d times", c.crashes)
	switch {
	case c.recovering && c.competing:
		times = ", and so is the one that takes over"
	case c.recovering && c.crashes == 2:
		times = ", and again during its recovery"
	case c.crashes == 2:
		times = " twice"
	}
	return strings.NewReplacer(repeatedly, times, whenAged, fmt.Sprintf(", at an age of %d messages", o.Schedule.Age),
		whenQueued, fmt.Sprintf(" with %d messages queued", backlogAtCrash(o.Schedule)),
		whenWorn, fmt.Sprintf("in a new stream, once %d messages have been sent in others", o.Worn)).Replace(text)
}

func (c circumstance) fault() string {
	switch {
	case c.worn:
		return whenWorn
	case c.bystander:
		return "in a healthy stream, while other streams have faults"
	case c.hold != nil && c.competing:
		return "when a second worker gets it while the first is held"
	case c.hold != nil:
		return "after the " + c.hold.Side + " fails"
	case c.competing && c.crash == nil:
		return "among workers, without any fault"
	case c.competing:
		return afterWorkerFault[c.crash.How]
	case c.crash != nil && c.crash.PauseMS > 0:
		return "after the broker is paused"
	case c.crash != nil:
		return "after the " + c.crash.Process + " is killed"
	case len(c.links) == 0:
		return "without any network fault"
	case len(c.links) == 1:
		return "after a fault on " + play.LinkName(c.links[0])
	case slices.ContainsFunc(c.links, play.IsDatabase):
		return "after faults on several links"
	}
	return "after faults on both links"
}

// ofReceiver reports whether the fault has met a receiver.
func (c circumstance) ofReceiver() bool {
	switch {
	case c.crash != nil:
		return c.crash.Process == play.Receiver || c.crash.Process == play.Worker
	case c.hold != nil:
		return c.hold.Side == play.Receiver
	}
	return slices.ContainsFunc(c.links, func(link string) bool { return play.SideOf(link) == play.Receiver })
}
