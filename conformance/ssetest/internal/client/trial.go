package client

import (
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
)

// An outcome is what a client of its own did in an experiment that looks for the cause of a failure.
type outcome struct {
	events      []sseclient.Event
	lastEventID string // of the next request
	stopped     bool   // it did not get as far as the barrier
	closed      bool
	asked       bool   // it made a further request
	held        bool   // its event came only with more data
	parted      bool   // the stream was sent in several writes, which the client may have read at once
	exception   string // with which it gave up
	crash       string // the exception with which its process ended
	trial       conformance.CaseResult
}

// outcomes keeps a *kept for each experiment of the run, since most failing cases ask the same questions.
type outcomes struct{ sync.Map }

type kept struct {
	longlock.Mutex // held during the experiment, so that other cases wait for its outcome
	last           *outcome
	final          bool
}

// try runs an experiment; nil if it could not be made.
func (c *client) try(key string, run func(*client, *outcome)) *outcome {
	return c.tryLonger(key, 0, run)
}

// tryLonger is try for an experiment that may take that much more than a few replies.
func (c *client) tryLonger(key string, extra time.Duration, run func(*client, *outcome)) *outcome {
	known := &kept{}
	if state, ok := c.Capabilities().State.(*runState); ok {
		entry, _ := state.outcomes.LoadOrStore(key, known)
		known = entry.(*kept)
	}
	known.Lock()
	defer known.Unlock()
	if known.final {
		return known.last
	}
	// A case that runs out of time loses its finding.
	if time.Since(c.began)+3*c.Timing().Reply+extra > c.Deadline() {
		return known.last
	}
	o, done := &outcome{}, false
	trial := c.Try(runClient(func(c *client) {
		*o, done = outcome{}, false // a stall may have voided an earlier call
		c.replies, c.isExperiment = 1, true
		defer func() { o.crash, done = c.crash, done || c.crash != "" }()
		run(c, o)
		done = c.Context().Err() == nil
	}))
	if !done {
		return nil
	}
	o.trial = trial
	// What rests on timing may be different next time, so it has to be seen twice.
	known.final = !o.parted && o.crash == "" && !o.held && (!o.stopped || o.closed) || o.repeats(known.last)
	known.last = o
	return o
}

func (o *outcome) repeats(last *outcome) bool {
	return last != nil && slices.Equal(o.events, last.events) && o.lastEventID == last.lastEventID &&
		o.stopped == last.stopped && o.asked == last.asked && o.held == last.held && (o.crash == "") == (last.crash == "")
}

// tryStream sends a body in these reads. With reconnect it ends the stream and sends the barrier on the next, if
// the client comes back.
func (c *client) tryStream(reads []string, reconnect bool) *outcome {
	key := "stream "
	if reconnect {
		key = "reconnect "
	}
	large := len(reads) == 1 && len(reads[0]) >= 1<<20
	var extra time.Duration
	if large {
		extra = max(0, c.largeEventTime()-c.Timing().Reply)
	}
	return c.tryLonger(key+strings.Join(reads, "|"), extra, func(c *client, o *outcome) {
		if large {
			c.expectsLargeEvent()
		}
		s := c.start()
		o.parted = len(reads) > 1
		pause := func() {
			if o.parted && len(reads) <= 12 {
				s.separate(c.Timing().Quiet / 3)
			}
		}
		pause()
		s.request.sendAll(reads, pause)
		if reconnect && !c.comesBack() {
			s.runOut(len(eventsOf(strings.Join(reads, ""))))
			o.events = s.events
			return
		}
		if reconnect {
			c.replies = 2 // a client that ignores retry waits for 3 s
			s.over()
			o.asked = s.came()
			if !o.asked {
				s.collect(0, 0)
				o.events, o.stopped, o.closed = s.events, true, s.state == sseclient.Closed
				return
			}
			o.lastEventID, _ = s.request.get("Last-Event-ID")
			s.starts(s.request)
		}
		s.drain(o)
	})
}

// drain is toBarrier for a client that may hold the barrier back, change it, or join it to what came before.
func (s *source) drain(o *outcome) {
	s.request.send("data: " + barrier + "\n\n")
	s.request.send("data: " + barrier + "\n\n")
	at := func() int { return slices.IndexFunc(s.events, holdsBarrier) }
	if !s.until(func() bool { return at() >= 0 }) {
		o.events, o.stopped, o.closed, o.exception = s.events, true, s.state == sseclient.Closed, s.exception()
		return
	}
	i := at()
	if len(strings.TrimSpace(s.events[i].Data)) > len(barrier) {
		i++
	}
	o.events = s.events[:i]
}

// trySilence sends one event and nothing behind it.
func (c *client) trySilence(body string) *outcome {
	return c.try("silence "+body, func(c *client, o *outcome) {
		s := c.start()
		s.request.send(body)
		if !s.until(func() bool { return s.total > 0 }) {
			s.request.send("data: " + barrier + "\n\n")
			s.collect(1, c.Timing().Quiet)
			o.held = s.total > 0
		}
	})
}

// tryAnswer answers the first request, or the second, with something that is no stream but looks like one.
func (c *client) tryAnswer(status, contentType string, second bool) *outcome {
	key := "first "
	if second {
		key = "second "
	}
	return c.try(key+status+contentType, func(c *client, o *outcome) {
		s := c.open()
		s.first()
		if second {
			c.replies = 2
			s.request.stream()
			s.request.send(soon + "data: 1\n\n")
			s.over()
			if !s.came() {
				c.Stop()
			}
		}
		s.request.answer(status, "Content-Type: "+contentType+"\r\n", soon+"data: no\n\n")
		o.asked, o.closed = s.watch(), s.state == sseclient.Closed
		s.collect(0, 0)
		o.events = s.events
	})
}

// tryRedirect redirects the first request.
func (c *client) tryRedirect(status string) *outcome {
	return c.try("redirect "+status, func(c *client, o *outcome) {
		s := c.open()
		s.first()
		s.redirect(status)
		o.asked = s.came()
		s.collect(0, 0)
		o.stopped, o.closed = !o.asked, s.state == sseclient.Closed
	})
}

// tryPlainID returns whether the client sends back the id of the plainest stream.
func (c *client) tryPlainID() triage.Outcome {
	o := c.try("plain id", func(c *client, o *outcome) {
		s := c.openPlain()
		s.showsEvent(soon + "id: 1\n")
		if s.over(); s.came() {
			o.asked = true
			o.lastEventID, _ = s.request.get("Last-Event-ID")
		}
	})
	if o == nil || !o.asked {
		return triage.Undecided
	}
	return triage.If(o.lastEventID != "1")
}
