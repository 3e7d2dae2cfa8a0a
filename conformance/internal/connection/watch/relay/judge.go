package relay

import (
	"bytes"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/connection/watch"
)

const (
	// judgeQueue is how many reads may wait to be judged. Beyond that the traffic waits.
	judgeQueue = 256
	// maxJudgingDelay is the longest that it waits before judging gives way.
	maxJudgingDelay = time.Second
	judgeTick       = 100 * time.Millisecond
)

// A judge runs the monitor of a watch in a goroutine of its own. Bytes are queued before they are forwarded, so that the monitor
// never sees an answer before its request.
type judge struct {
	queue chan func()
	done  chan struct{}

	// Only its goroutine uses these until it is done.
	monitor watch.Monitor
	log     *Log
	conns   map[*judgedConn]bool
	latest  time.Time // of what was judged last
}

// A judgedConn is one connection of a judge.
type judgedConn struct {
	name    string
	stalled [2]atomic.Bool // what that side has sent is being forwarded, so it is not read
	behind  atomic.Bool    // bytes have passed that were not queued
	givenUp atomic.Bool
	monitor watch.ConnMonitor
}

func startJudge(monitor watch.Monitor, log *Log) *judge {
	j := &judge{queue: make(chan func(), judgeQueue), done: make(chan struct{}), monitor: monitor, log: log, conns: map[*judgedConn]bool{}}
	go j.run()
	return j
}

// finish returns when all that is queued has been judged.
func (j *judge) finish() {
	close(j.queue)
	<-j.done
}

func (j *judge) run() {
	defer close(j.done)
	ticker := time.NewTicker(judgeTick)
	defer ticker.Stop()
	for last := time.Now(); ; {
		select {
		case work, open := <-j.queue:
			if !open {
				j.monitor.Finish()
				return
			}
			work()
		case <-ticker.C:
			// If this process stood still, bytes may be waiting that were sent in time.
			j.tick(time.Since(last) > 3*judgeTick)
			last = time.Now()
		}
	}
}

func (j *judge) tick(stoodStill bool) {
	now := time.Now()
	if len(j.queue) > 0 {
		now = j.latest
	}
	for c := range j.conns {
		if !j.judges(c) {
			continue
		}
		for _, side := range []watch.Side{watch.ClientSide, watch.ServerSide} {
			if stoodStill || c.stalled[side].Load() {
				_ = c.monitor.Wrote(side, nil, time.Now()) // no bytes, so no limit is passed
			}
		}
		c.monitor.Tick(now)
	}
	if !stoodStill {
		j.monitor.Tick(now)
	}
}

// judges reports whether a connection is still judged.
func (j *judge) judges(c *judgedConn) bool {
	if j.conns[c] && c.behind.Load() {
		j.giveUp(c, fmt.Sprintf("judging held its bytes back for over %v", maxJudgingDelay))
	}
	return j.conns[c]
}

func (j *judge) giveUp(c *judgedConn, reason string) {
	c.givenUp.Store(true)
	c.monitor.Close(false)
	j.log.notJudged(c.name, reason)
	delete(j.conns, c)
}

// about queues work on a connection, unless that would hold its traffic back for long.
func (j *judge) about(c *judgedConn, at time.Time, work func()) {
	if c.behind.Load() || c.givenUp.Load() {
		return
	}
	guarded := func() {
		j.latest = at
		if j.judges(c) {
			work()
		}
	}
	select {
	case j.queue <- guarded:
		return
	default:
	}
	select {
	case j.queue <- guarded:
	case <-time.After(maxJudgingDelay):
		c.behind.Store(true)
	}
}

func (j *judge) open(name string) *judgedConn {
	c := &judgedConn{name: name}
	j.queue <- func() { c.monitor, j.conns[c] = j.monitor.Open(name), true }
	return c
}

func (j *judge) unreachable(name string, err error) {
	j.queue <- func() { j.log.notJudged(name, "the target cannot be reached: "+err.Error()) }
}

func (j *judge) wrote(c *judgedConn, side watch.Side, data []byte, at time.Time) {
	if c.givenUp.Load() {
		return
	}
	data = bytes.Clone(data)
	j.about(c, at, func() {
		if err := c.monitor.Wrote(side, data, at); err != nil {
			j.giveUp(c, err.Error())
		}
	})
}

func (j *judge) ended(c *judgedConn, side watch.Side, how watch.Ending) {
	at := time.Now()
	j.about(c, at, func() { c.monitor.Ended(side, how, at) })
}

func (j *judge) close(c *judgedConn) {
	j.queue <- func() {
		if j.judges(c) {
			c.monitor.Close(true)
			j.log.closed(c.name)
			delete(j.conns, c)
		}
	}
}
