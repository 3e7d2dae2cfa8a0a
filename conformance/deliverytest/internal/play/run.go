package play

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

const (
	// moment is how long a library on loopback needs to react. It paces a run, and no verdict depends on it.
	moment    = 30 * time.Millisecond
	maxProbes = 16
	// What a run has room for, beyond the messages of its schedule.
	spareMessages, spareEvents = 1024, 2000
)

// LongWait is how many times the patience a stall lasts before it is called a defect.
const LongWait = 3

// Options say how long a run waits.
type Options struct {
	Timing conformance.Timing
	// Waits reports whether to go on waiting in that kind of stall; nil: up to the reply deadline.
	Waits func(stall Stall, waited time.Duration) bool
	// Ended, if not nil, is called with the outcome of each attempt.
	Ended func(*Outcome)
	// Linger is how long to watch for duplicates once all is quiet.
	Linger time.Duration
	// Watches, if not nil, reports whether to go on watching for duplicates, so long after that.
	Watches func(waited time.Duration) bool
	// Going, if not nil, reports whether a run that had to wait for the driver should still be played.
	Going func() bool
	// Slow says that the run is about a long fault or watch, beside which a short stall of this process does not matter.
	Slow bool
	// Unjudged says that a stall of the run accuses nobody, and so needs no control.
	Unjudged bool
	// FindsPoints is the side that is to name its points. Both then get a state folder, as under a crash.
	FindsPoints string
	// Aging, if not nil, reports whether the stream is to go on towards the age of its schedule.
	Aging func(spent time.Duration) bool
	// JudgesRestart makes a stall, and not an error, of a side that does not get ready after a kill.
	JudgesRestart bool

	// patient makes a run wait for the patience where it would else guess, after a short wait, that nothing more will come.
	patient bool
	// pulse says that the run only shows whether the driver serves new ones. Another run waits for it, and holds the generation's lock.
	pulse bool
}

// A run is one schedule being played.
type run struct {
	*Setup
	life    *generation
	options Options
	attempt attempt
	timing  conformance.Timing
	name    string
	tag     string // ends each text, so that one from another run is recognised
	links   map[string]*proxy.Link
	outbox  chan string
	began   time.Time
	looked  time.Time // when it last looked for a stall of this process
	end     func()
	outcome Outcome

	port         int // at which one side listens; 0 with a broker
	releasePorts []func()
	servers      []string                   // the broker, or the sides that listen
	endpoints    map[string]driver.Endpoint // by side
	closeSide    map[string]func()
	broken       []string // the links that the last fault or crash has hit
	maxEvents    int
	lastTaken    atomic.Int64 // when the library last took a message, in Unix nanoseconds

	round       member // that of its latest crash
	laterRounds []member
	met         string // the message that the latest crash has met, without its padding
	aging       atomic.Bool

	mu         sync.Mutex
	history    deliverymodel.History
	log        evidence
	progress   time.Time // of the last first delivery, or the end of the last fault
	lastEvent  time.Time
	lastAnswer time.Time
	lastFault  time.Time
	unanswered string // the newest message, until it is answered
	onAnswered func() // if not nil, called when that is
	events     int
	answered   bool                    // the library has reported one of its messages
	early      []deliverymodel.Anomaly // see Outcome
	busyUntil  time.Time               // when the latest handler of a worker is due to end
	store      store
	points     points
	load       *workload // nil: no kill is placed by a side's work
}

func (s *Setup) newRun(g *generation, schedule Schedule, o Options, a attempt) *run {
	o.Linger = time.Duration(a.scale * float64(o.Linger))
	if o.Slow {
		a.tolerated = max(a.tolerated, schedule.longestWait()/idleShare)
	}
	serial, messages := s.serial.Add(1), schedule.MessageCount()
	r := &run{
		Setup: s, life: g, options: o, attempt: a, timing: o.Timing.Scaled(a.scale), began: time.Now(), looked: time.Now(),
		links: map[string]*proxy.Link{}, endpoints: map[string]driver.Endpoint{}, closeSide: map[string]func(){},
		outbox: make(chan string, messages+spareMessages), maxEvents: spareEvents + 4*messages,
		// Names and texts have one length in all runs, so that byte offsets mean the same.
		name: fmt.Sprintf("%s%07d", "r"+s.nonce, serial), tag: fmt.Sprintf("-%04d", serial%10000),
	}
	r.outcome.Schedule, r.log.masker = schedule.Clone(), s.Masker
	stopped, _ := schedule.Point()
	r.points.role = cmp.Or(stopped, o.FindsPoints)
	if schedule.Workers > 0 {
		r.add(deliverymodel.Competing, "")
	}
	if !s.ShowHandshake {
		r.log.handshakes = &handshakes{run: r.name, tag: r.tag, conns: map[connID]*handshake{}}
		s.first.CompareAndSwap(nil, r.log.handshakes)
	}
	return r
}

func (r *run) play(ctx context.Context) *Outcome {
	ctx, cancel := context.WithCancel(ctx)
	r.end, r.points.over = cancel, ctx.Done()
	defer r.close()
	defer context.AfterFunc(r.life.ctx, cancel)()
	err := r.connect(ctx)
	r.outcome.Opened = err == nil
	if err == nil {
		for _, link := range r.links {
			// The end of a handshake may follow ready. It is no part of the exchange, and a message must not race it.
			r.await(ctx, r.timing.Quiet, func() bool { return time.Since(link.Status().LastByte) > moment })
			link.Arm(proxy.Fault{At: math.MaxInt})
		}
		r.touch()
		r.playSteps(ctx, r.outcome.Schedule.Steps)
		r.awaitCommits(ctx)
	}
	r.lookForStall()
	if ended := context.Cause(r.life.ctx); ended != nil {
		r.outcome.cutShort = true
		r.outcome.exit, _ = errors.AsType[*driver.ExitError](ended)
		err = errors.New(r.Hide(ended.Error()))
	} else if r.outcome.voidedBy > 0 {
		err = errVoid
	} else if ctx.Err() != nil {
		err = ctx.Err()
	}
	outcome := r.conclude(cmp.Or(r.Err(), err))
	if outcome.Err != nil && outcome.voidedBy == 0 && !r.options.pulse {
		r.pulse.setDoubted(true)
	}
	if r.options.Ended != nil {
		r.options.Ended(outcome)
	}
	return outcome
}

func (r *run) playSteps(ctx context.Context, steps []Step) {
	if !r.age(ctx) && !r.settle(ctx, false) {
		return
	}
	for i, step := range steps {
		last := i == len(steps)-1
		again := !last && steps[i+1].Crash != nil && steps[i+1].Crash.Recovering
		switch {
		case step.Crash != nil && step.Crash.Process == Worker:
			r.meetWorkerFault(ctx, step, again)
		case step.Crash != nil:
			r.meetCrash(ctx, step, again)
		case step.Hold != nil:
			r.hold(ctx, step)
		case step.Fault != nil:
			r.inject(ctx, step)
		default:
			r.send(step.Burst...)
			r.await(ctx, r.timing.Quiet, func() bool { c := r.counts(); return c.Arrived == c.Sent })
		}
		// The next step is to meet a channel that works.
		faulty := step.Fault != nil || step.Crash != nil && !again
		if r.outcome.Err != nil || r.outcome.Stall == Unready || ctx.Err() != nil || (last || faulty) && !r.settle(ctx, last) {
			return
		}
	}
	r.outcome.Lingered = time.Since(r.view().progress)
	r.watch(ctx)
}

// text returns that of the n-th message, without its padding.
func (r *run) text(n int) string { return fmt.Sprint("m", n, r.tag) }

func (r *run) padded(n, padding int) string { return r.text(n) + strings.Repeat("x", padding) }

func (r *run) send(messages ...int) {
	if r.outcome.voidedBy > 0 {
		return // its waits end at once, so all that is left would be one burst
	}
	first := r.counts().Sent + 1
	r.sent.Add(int64(len(messages)))
	for i, padding := range messages {
		text := r.padded(first+i, padding)
		r.add(deliverymodel.Sent, text)
		select {
		case r.outbox <- text:
		case <-r.life.ctx.Done():
		}
	}
}

func (r *run) Got(text string)    { r.add(deliverymodel.Got, text) }
func (r *run) Acked(text string)  { r.add(deliverymodel.Acked, text) }
func (r *run) Failed(text string) { r.add(deliverymodel.Failed, text) }
func (r *run) Gap()               { r.add(deliverymodel.Gap, "") }

var wellFormed = regexp.MustCompile(`^m[1-9]\d*(-\d{4})x*$`)

func (r *run) add(kind deliverymodel.Kind, text string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.events++
	if r.events > r.maxEvents || kind == deliverymodel.Got && r.isForeign(text) {
		return
	}
	e := deliverymodel.Event{Kind: kind, Text: bounded(text)}
	r.lastEvent = time.Now()
	r.load.note(kind, text)
	if r.history.Add(e) {
		r.progress = r.lastEvent
	}
	answers := (kind == deliverymodel.Acked || kind == deliverymodel.Failed) && r.history.WasSent(text)
	if !r.answered && (answers || kind == deliverymodel.Got) {
		r.answered = true
		r.pulse.answered(r.began, r.timing)
	}
	if answers {
		r.lastAnswer = r.lastEvent
		if text == r.unanswered {
			r.unanswered = ""
			if r.onAnswered != nil {
				r.onAnswered()
			}
		}
	} else if kind == deliverymodel.Sent {
		r.unanswered = text
	}
	r.log.events = append(r.log.events, e)
	if kind == deliverymodel.Got || kind == deliverymodel.Acked {
		r.active.Store(r.lastEvent.UnixNano())
	}
}

func bounded(text string) string { return text[:min(len(text), 2*maxPadding)] }

// isForeign notes a received text that belongs to another run.
func (r *run) isForeign(text string) bool {
	m := wellFormed.FindStringSubmatch(text)
	foreign := m != nil && m[1] != r.tag && r.wasIssued(m[1])
	if foreign {
		r.foreign.Store(&text)
	}
	return foreign
}

// wasIssued reports whether some run has had that tag.
func (r *run) wasIssued(tag string) bool {
	n, _ := strconv.ParseInt(tag[1:], 10, 64)
	return n <= r.serial.Load()
}

// final are the anomalies that no later event takes back.
var final = []deliverymodel.Anomaly{
	deliverymodel.Duplicated, deliverymodel.Reordered, deliverymodel.Corrupted, deliverymodel.Rejected, deliverymodel.Overlapped,
}

func (r *run) record(link string, p proxy.Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	// Among workers the evidence is who has handled what, which the polling of several would crowd out.
	if r.outcome.Schedule.Workers == 0 || p.Event != "" {
		r.log.add(link, p, time.Since(r.began))
	}
	if r.aging.Load() {
		r.log.records = nil // so many would leave no room for those of the fault
	}
	if p.Dropped == 0 && p.Event == "" {
		return
	}
	if r.lastFault.IsZero() {
		r.early = slices.DeleteFunc(slices.Clone(final), func(a deliverymodel.Anomaly) bool { return r.history.Shows(a, r.Expect) == nil })
	}
	r.lastFault = time.Now()
}

func (r *run) touch() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.progress = time.Now()
}

func (r *run) counts() deliverymodel.Counts {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.history.Counts()
}

func (r *run) complete() bool {
	c := r.counts()
	return c.Arrived == c.Sent && (c.Unanswered == 0 || !r.Acks)
}

func (r *run) waits(s Stall, waited time.Duration) bool {
	if r.options.Waits == nil {
		return waited < r.timing.Reply
	}
	return r.options.Waits(s, waited)
}

// awaitStall is await for as long as that kind of stall is waited out, and at most for the patience.
func (r *run) awaitStall(ctx context.Context, s Stall, done func() bool) bool {
	began := time.Now()
	r.awaitLibrary(ctx, r.Patience, func() bool { return done() || !r.waits(s, min(time.Since(began), r.Patience-1)) })
	return done()
}

// await polls until done, the limit, or the end of the driver or the run. It polls less often the longer it waits.
func (r *run) await(ctx context.Context, limit time.Duration, done func() bool) bool {
	for start := time.Now(); !done(); {
		if waited := time.Since(start); waited > limit || r.Err() != nil || !sleep(ctx, min(moment/6+waited/2, 3*moment)) {
			return false
		}
		r.lookForStall()
	}
	return true
}

// rest lets a long time pass. Unlike sleep it looks for stalls meanwhile, so that each is weighed against the time waited so far.
func (r *run) rest(ctx context.Context, d time.Duration) {
	until := time.Now().Add(d)
	if r.await(ctx, d, func() bool { return time.Until(until) < time.Second }) {
		sleep(ctx, time.Until(until))
	}
}

func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
