// Package sweep has the cases of the delivery suite. Each plays many schedules of one kind and reports what they show.
//
// Waiting in full for every lost message would take too long, so only a few schedules of a case do, and the others give up sooner. If the
// target has recovered elsewhere after a longer time than those waited, their messages may only have been late, and the report says "up
// to". Before a fault is blamed for a loss or a stall, a new run without faults has to work.
//
// A generator begins with fixed schedules, and adds random ones. It plays each cut or kill once, twice and four times, after the recovery
// and during it, and kills the worker that takes over. It plays them at and beside message 100, 128, 1,000 and 1,024 of a stream, and as
// time allows at other powers of two and ten up to 65,536. It kills with 11 to 513 messages queued. Two streams without faults run beside
// the others unless fewer than four cases may run at a time, and a new stream is tried after each round. To kill a process at a certain
// message, it looks for the message's text on the link, or waits for a point.
package sweep

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model/deliverymodel"
)

// state is what all cases of a run share.
type state struct {
	play.Setup
	settings     Settings
	queue        *state // for the cases of workers, on the reference
	began        time.Time
	timing       conformance.Timing // of the probe
	pace         pace
	largestBurst int           // that the user has asked for
	measured     *play.Outcome // of the exchange, without a fault
	first        tally         // the runs of the probe
	healthy      chan struct{} // closed when the case without faults has ended
	once         sync.Once
	longStalls   sync.Map // by stallKey
	recoveries   longest

	agendas sync.Map // by generator
	// brokerUp has a place for each generator of timers. That of broker kills takes them all, since those run beside every round.
	brokerUp chan struct{}

	shrinking sync.Mutex
	smallest  map[string]play.Schedule // by defect
}

var exchange = make(play.Messages, 3)

// Probe returns the suite's probe. It starts the driver, unless there is a library, and measures an exchange.
func Probe(library driver.Library) func(context.Context, *conformance.T) conformance.Capabilities {
	return func(ctx context.Context, t *conformance.T) conformance.Capabilities {
		s := start(t, library)
		defer s.attachOutput(t)
		ctx, cancel := context.WithTimeout(ctx, probeLimit(t))
		defer cancel()
		o := s.probe(ctx, t, play.OneMessage)
		s.Acks = o.Counts.Acked > 0
		for _, a := range []deliverymodel.Anomaly{deliverymodel.Unanswered, deliverymodel.Rejected} {
			if s.Expect.Forbid(a) && o.Counts.Unanswered == o.Counts.Sent {
				t.Inconclusive("--expect %s needs a driver that writes acked or failed, and this one writes neither", a.Guarantee())
			}
		}
		s.measured = s.probe(ctx, t, play.Schedule{Steps: []play.Step{{Burst: exchange}}})
		s.first = tally{o, s.measured}
		s.findUnusedLinks(t)
		s.Works()
		expected := conformance.Note{Key: "expected", Value: strings.Join(s.Expect, ", ")}
		caps := conformance.Capabilities{State: s, Absent: s.absent(), Pointless: s.pointless(), Behaviour: []conformance.Note{expected}}
		if !t.Target().Reference() { // which has its stores only in the cases that need them
			caps.Caveat = s.caveat()
		}
		return caps
	}
}

// findUnusedLinks notes the links that the measured exchange has not used, and ends the probe if the driver goes around them. A side
// may do without the database, or use nothing else.
func (s *state) findUnusedLinks(t *conformance.T) {
	used := func(link string) bool { return s.measured.Passed[link][0] > 0 }
	databaseIsQueue := (s.Broker == "" || s.Broker == s.Database) && (used(play.Receiver) || used(play.DatabaseOf(play.Receiver)))
	unused := slices.DeleteFunc(s.Links(), used)
	for _, link := range unused {
		if !play.IsDatabase(link) && !(databaseIsQueue && used(play.DatabaseOf(link))) {
			t.Inconclusive("messages arrive without passing the %s's link: the driver must use the host and port that it is given. "+
				"If the broker advertises another address, as Kafka does, have the client's dial hook (socketFactory, Dialer) ignore it", link)
		}
	}
	s.Unused = unused
	if s.Database != "" && !slices.ContainsFunc(s.Links(), play.IsDatabase) {
		t.Inconclusive("neither side uses its database link: the driver must connect to the host and database_port that it is given")
	}
}

// probeReplies is how many reply deadlines the probe may take, however its answers trickle in.
const probeReplies = 35

func probeLimit(t *conformance.T) time.Duration {
	return min(probeReplies*t.Timing().Reply, 5*t.Deadline()/6)
}

// probe plays a schedule without faults, and ends the probe if driver or broker fail. A message is late until the longest wait has passed.
func (s *state) probe(ctx context.Context, t *conformance.T, schedule play.Schedule) *play.Outcome {
	// The probe has to say why it ends before its own deadline does.
	longest := min(liveness.Patience*t.Timing().Reply, 3*t.Deadline()/4)
	// A message that a later one has overtaken shows that the driver works, and is for the cases to judge.
	waits := func(stall play.Stall, waited time.Duration) bool {
		return waited < 5*t.Timing().Reply || stall > play.Missing && waited < longest
	}
	o := s.Play(ctx, schedule, play.Options{Timing: t.Timing(), Linger: t.Timing().Quiet, Waits: waits, Unjudged: true})
	const slow = "the driver takes over %v for four messages without faults; if it is only slow, raise deadlines.reply in the profile"
	switch late := errors.Is(ctx.Err(), context.DeadlineExceeded); {
	case late && probeLimit(t) < probeReplies*t.Timing().Reply:
		t.OutOfTime(slow, probeLimit(t).Round(time.Second))
	case late:
		t.Inconclusive(slow, probeLimit(t).Round(time.Second))
	case o == nil:
		t.Inconclusive("%v", ctx.Err())
	case o.Err != nil && o.Counts.Arrived == 0 || s.Err() != nil || errors.Is(o.Err, play.ErrSenderStore):
		t.Inconclusive("%v", cmp.Or(s.Err(), o.Err))
	case o.Committed != nil && len(o.Committed) == 0 && o.Counts.Acked > 0:
		t.Inconclusive("%v; it lists none (%s)", play.ErrSenderStore, o.Story())
	case o.Counts.Arrived == 0:
		t.Inconclusive("no message arrives as it was sent, even without faults, so check the driver (%s)%s", o.Story(), s.Printed())
	}
	return o
}

// pointless returns why some cases have nothing to test, as when a side has no link to break, by the option that they need.
func (s *state) pointless() map[string]string {
	missing := map[string]string{}
	if !s.Expect.Forbid(deliverymodel.Duplicated) {
		missing[noDuplicates] = "the expected guarantees allow duplicates"
	}
	for _, link := range []string{play.Sender, play.Receiver} {
		if !s.Dials(link) {
			missing[link+"-link"] = "the " + link + " listens, so there is only the other side's link"
		} else if slices.Contains(s.Unused, link) {
			missing[link+"-link"] = "the " + link + " uses only its database link"
		}
	}
	return missing
}

// absent returns what the run lacks for further cases, by the option that they need.
func (s *state) absent() map[string]string {
	absent := map[string]string{}
	for _, link := range []string{play.Sender, play.Receiver} {
		if database := play.DatabaseOf(link); s.Database == "" {
			absent[database] = "pass --database tcp://HOST:PORT to test faults of the link to a database"
		} else if slices.Contains(s.Unused, database) {
			absent[database] = "the " + link + " does not use its database link"
		}
	}
	for _, process := range processes {
		if !slices.Contains(s.settings.Crash, process) {
			absent[process+"-crash"] = "pass --crash " + process + " to test that messages survive a kill of the " + process
		}
	}
	if s.settings.Receivers < 2 {
		absent["workers"] = "pass --receivers 3 to test workers that compete for messages"
	}
	if s.settings.Keepalive == 0 {
		absent["keepalive"] = "pass --keepalive TIME to test that the library notices a silent link"
	}
	return absent
}

// newState returns a state that has neither a library nor a broker yet. It is closed at the end of the run.
func newState(t *conformance.T, settings Settings) *state {
	s := &state{healthy: make(chan struct{}), smallest: map[string]play.Schedule{}, settings: settings, began: time.Now(), timing: t.Timing()}
	s.Listens, s.Expect, s.ShowHandshake = settings.Listens, settings.Expect, settings.ShowHandshake
	s.Patience, s.HalfOpen, s.Redelivery = time.Duration(settings.Patience), time.Duration(settings.HalfOpen), time.Duration(settings.Redelivery)
	s.brokerUp = make(chan struct{}, len(timerLinks))
	s.Masker, s.Target, s.Stalled = casecontext.EvidenceOf(t.Context()).Masker(), casecontext.ServerOf(t.Context()).Target(), casecontext.PaceOf(t.Context()).Stalled
	// A run mostly waits, so several fit where one case of another suite does.
	s.Init(t.Context(), t.Parallel()*min(t.Parallel(), 4))
	t.CleanupRun(s.Close)
	return s
}

func start(t *conformance.T, library driver.Library) *state {
	given, _ := settingsOf(t.Profile(), t.Replaying()) // Check has seen them
	reference := t.Target().Reference()
	s := newState(t, given.withDefaults(reference, t.Timing()))
	s.largestBurst, s.Stateful = given.Backlog, given.Crash != nil && !reference
	if slices.Contains(given.Crash, play.Broker) && s.Target.Kill == nil {
		t.Inconclusive("--crash broker needs --start, since Assay kills only what it has started")
	}
	s.Broker, _ = given.BrokerAddress()
	if err := s.Dial(s.Broker); err != nil {
		t.Inconclusive("the broker at %s cannot be reached; does it run? (%v)", s.Broker, err)
	}
	s.Database, _ = given.DatabaseAddress()
	if err := s.Dial(s.Database); err != nil {
		t.Inconclusive("the database at %s cannot be reached; does it run? (%v)", s.Database, err)
	}
	s.Library, s.Command = library, t.Target().Command
	switch {
	case reference && network.From(t.Context()) != nil:
		// No other process can reach a network in memory, and this one cannot be killed.
		s.Library, s.settings.Crash, s.settings.Receivers = driver.Substrate{}, nil, 0
	case reference:
		command, err := driver.ReferenceCommand()
		if err != nil {
			t.Inconclusive("the reference cannot be started: %v", err)
		}
		s.Library, s.Command = nil, command
		if s.settings.Receivers > 1 {
			s.queue = startQueue(t, s)
		}
	}
	casecontext.ServerOf(t.Context()).MaskOutput(s.Hide)
	return s
}

// attachOutput shows the driver's log with a case that decides nothing.
func (s *state) attachOutput(t *conformance.T) {
	if !t.Verdict().Decided() {
		casecontext.EvidenceOf(t.Context()).SetOutput(s.Output())
	}
}

// Alive is the suite's health check: the driver serves new runs, and the broker accepts connections.
func Alive(_ context.Context, t *conformance.T) {
	s := t.Capabilities().State.(*state)
	defer s.attachOutput(t)
	if s.Recheck() == nil {
		s.CheckPulse(s.timing)
	}
	if err := s.Err(); err != nil {
		t.Inconclusive("%v", err)
	}
}
