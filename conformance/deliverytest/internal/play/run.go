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
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

const (
	// moment is how long a library on loopback needs to react. No verdict rests on it.
	moment    = 30 * time.Millisecond
	maxEvents = 2000 // of one run
	maxProbes = 16
)

// Patience is how long a message must stay away, with nothing else arriving, to count as lost or stuck.
func Patience(t conformance.Timing) time.Duration { return 15 * t.Reply }

// Options say how long a run waits.
type Options struct {
	Timing conformance.Timing
	// Wait returns how long to wait in that kind of stall; nil: the reply deadline. Its answer may change during the wait.
	Wait func(Stall) time.Duration
	// Control reports why a fresh run without faults does not work promptly. It is asked after a wait of the full Patience.
	Control func() error
	// Linger is how long to watch for duplicates once all is quiet.
	Linger time.Duration
}

// A run is one schedule being played. It is the library's [driver.Events].
type run struct {
	*Setup
	life    *generation
	options Options
	timing  conformance.Timing
	name    string
	tag     string // ends each text, so that one from another run is recognised
	links   map[string]*proxy.Link
	outbox  chan string
	began   time.Time
	outcome Outcome

	port        int // at which one side listens; 0 with a broker
	releasePort func()

	mu        sync.Mutex
	history   deliverymodel.History
	log       evidence
	progress  time.Time // of the last first delivery, or the end of the last fault
	lastEvent time.Time
	events    int
	faulted   bool
	early     []deliverymodel.Anomaly // see Outcome
}

// Play plays a schedule. The caller has reserved a run. A run that another program has spoilt, by taking its port, is played again.
func (s *Setup) Play(ctx context.Context, schedule Schedule, o Options) *Outcome {
	for retriedPort := false; ; {
		r := s.newRun(schedule, o)
		outcome := r.play(ctx)
		switch {
		case ctx.Err() != nil:
			return outcome
		case errors.Is(context.Cause(r.life.ctx), errDriverRestarted):
		case outcome.Counts.Arrived == 0 && r.port != 0 && !retriedPort && s.Err() == nil && r.portStaysInUse(ctx):
			retriedPort = true
		default:
			return outcome
		}
	}
}

// portStaysInUse reports whether the run's port is bound although the library has been told to close it.
func (r *run) portStaysInUse(ctx context.Context) bool {
	return !r.await(ctx, r.timing.Quiet, func() bool { return !proxy.InUse(r.port) })
}

func (s *Setup) newRun(schedule Schedule, o Options) *run {
	serial := s.serial.Add(1)
	r := &run{
		Setup: s, life: s.generation(), options: o, timing: o.Timing, links: map[string]*proxy.Link{}, outbox: make(chan string, 1024), began: time.Now(),
		// Names and texts have one length in all runs, so that byte offsets mean the same.
		name: fmt.Sprintf("%s%07d", "r"+s.nonce, serial), tag: fmt.Sprintf("-%04d", serial%10000),
	}
	r.outcome.Schedule, r.log.masker = schedule.clone(), s.Masker
	if !s.ShowHandshake {
		r.log.handshakes = &handshakes{run: r.name, tag: r.tag, conns: map[connID]*handshake{}}
		s.first.CompareAndSwap(nil, r.log.handshakes)
	}
	return r
}

func (r *run) play(ctx context.Context) *Outcome {
	ctx, cancel := context.WithCancel(ctx)
	defer r.close(cancel)
	defer context.AfterFunc(r.life.ctx, cancel)()
	err := r.connect(ctx)
	if r.outcome.Opened = err == nil; err == nil {
		for _, link := range r.links {
			// The end of a handshake may follow ready. It is no part of the exchange, and a message must not race it.
			r.await(ctx, r.timing.Quiet, func() bool { return time.Since(link.Status().LastByte) > moment })
			link.Arm(proxy.Fault{At: math.MaxInt})
		}
		r.touch()
		r.playSteps(ctx, r.outcome.Schedule.Steps)
	}
	return r.conclude(cmp.Or(r.Err(), context.Cause(r.life.ctx), ctx.Err(), err))
}

func (r *run) playSteps(ctx context.Context, steps []Step) {
	for i, step := range steps {
		if step.Fault == nil {
			r.send(step.Burst...)
			r.await(ctx, r.timing.Quiet, func() bool { c := r.counts(); return c.Arrived == c.Sent })
		} else {
			r.inject(ctx, step)
		}
		// The next fault is to meet a channel that works.
		if last := i == len(steps)-1; (last || step.Fault != nil) && !r.settle(ctx, last) {
			return
		}
	}
}

// inject plays a burst with its faults, and sends a message after them.
func (r *run) inject(ctx context.Context, step Step) {
	link := r.links[step.Link]
	arm := func(f *Fault) { link.Arm(proxy.Fault{Kind: f.Kind, Direction: direction(step.Link, f.Back), At: f.At}) }
	quiet := func() bool { return time.Since(link.Status().LastByte) > 2*moment }
	arm(step.Fault)
	r.send(step.Burst...)
	for f := step.Fault; f != nil; f = f.Then {
		// An exchange may be shorter than the one that was measured. Its end is then the place of the fault.
		r.await(ctx, r.wait(NoStall), func() bool { return link.Status().Triggered || r.complete() && quiet() })
		if f.Kind == proxy.Swallow {
			r.await(ctx, r.timing.Quiet, quiet)
		}
		if status := link.Status(); !status.Triggered {
			f.At = status.Passed[direction(step.Link, f.Back)]
		}
		r.outcome.link = link
		link.Break()
		r.outage(ctx, link, f)
		if f.Then != nil {
			arm(f.Then)
		}
		link.Restore()
		r.touch()
		if f.Then != nil && !r.await(ctx, r.wait(Disconnected), func() bool { return link.Status().Accepted > 0 }) {
			r.outcome.Incomplete = true
			link.Arm(proxy.Fault{At: math.MaxInt})
			break
		}
	}
	r.outcome.restored = time.Now()
	r.await(ctx, r.wait(NoStall), func() bool { return link.Status().Answered > 0 })
	if link.Status().Stale > 0 {
		// A server may end the new session when it at last notices that the old connection is gone.
		r.send(0)
		r.await(ctx, 2*r.timing.Reply, func() bool { return link.Status().Stale == 0 })
		sleep(ctx, moment)
	}
	r.add(deliverymodel.Restored, "")
	r.touch()
	r.send(0)
}

func (r *run) outage(ctx context.Context, link *proxy.Link, f *Fault) {
	first := min(1, len(f.During))
	r.send(f.During[:first]...)
	if f.OutageMS > 0 {
		link.Refuse()
	} else if f.Hold != "" {
		if f.Hold == "reply" {
			link.HoldReplies()
		}
		if !r.await(ctx, r.wait(Disconnected), func() bool { return link.Status().Accepted > 0 }) {
			r.outcome.Incomplete = true
		}
	}
	sleep(ctx, moment)
	r.send(f.During[first:]...)
	sleep(ctx, moment+time.Duration(f.OutageMS)*time.Millisecond)
	if f.Hold != "" {
		sleep(ctx, r.timing.Quiet)
	}
}

func (r *run) send(messages ...int) {
	for _, padding := range messages {
		text := fmt.Sprint("m", r.counts().Sent+1, r.tag, strings.Repeat("x", padding))
		r.add(deliverymodel.Sent, text)
		r.outbox <- text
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
	if r.events++; r.events > maxEvents {
		return
	}
	if m := wellFormed.FindStringSubmatch(text); kind == deliverymodel.Got && m != nil && m[1] != r.tag && r.wasIssued(m[1]) {
		r.foreign.Store(&text)
		return
	}
	e := deliverymodel.Event{Kind: kind, Text: text[:min(len(text), 2*maxPadding)]}
	if r.lastEvent = time.Now(); r.history.Add(e) {
		r.progress = r.lastEvent
	}
	r.log.events = append(r.log.events, e)
	if kind == deliverymodel.Got || kind == deliverymodel.Acked {
		r.active.Store(r.lastEvent.UnixNano())
	}
}

// wasIssued reports whether some run has had that tag.
func (r *run) wasIssued(tag string) bool {
	n, _ := strconv.ParseInt(tag[1:], 10, 64)
	return n <= r.serial.Load()
}

func (r *run) record(link string, p proxy.Record) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.log.add(link, p, time.Since(r.began))
	if !r.faulted && (p.Dropped > 0 || p.Event != "") {
		r.faulted = true
		r.early = slices.DeleteFunc([]deliverymodel.Anomaly{deliverymodel.Duplicated, deliverymodel.Reordered, deliverymodel.Corrupted},
			func(a deliverymodel.Anomaly) bool { return r.history.Shows(a, r.Expect) == nil })
	}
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

func (r *run) wait(s Stall) time.Duration {
	if r.options.Wait == nil {
		return r.timing.Reply
	}
	return r.options.Wait(s)
}

// await polls until done, the limit, or the end of the driver. It polls less often the longer it waits.
func (r *run) await(ctx context.Context, limit time.Duration, done func() bool) bool {
	for start := time.Now(); !done(); {
		if waited := time.Since(start); waited > limit || r.Err() != nil || !sleep(ctx, min(moment/6+waited/2, 3*moment)) {
			return false
		}
	}
	return true
}

func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
