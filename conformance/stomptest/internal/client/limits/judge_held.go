package limits

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/model/stompmodel"
)

// largestBody returns size, or less if a stated limit on what is received or sent demands that.
func largestBody(size int, limits ...int) int {
	for _, l := range limits {
		size = min(size, cmp.Or(l, 2*size)/2)
	}
	return max(size, 1)
}

// playQueueBytes leaves open how a message is counted. It has to be held while even its JSON fits, and refused once the bodies
// alone do not.
func (j *judge) playQueueBytes() {
	q := j.slotsOf(framelimits.Queue).(*queue)
	j.modelListens()
	q.padding = largestBody(j.number/32, j.limits.Body, j.limits.Frame)
	fitting := 0
	for ; ; fitting++ {
		v := j.modelHolds(stompmodel.TransportAction{Op: stompmodel.TransportArrive, Kind: stompmodel.EventMessage, Size: j.costOf(q.body(fitting))})
		if !v.allowed() {
			break
		}
	}
	tooMany := j.number/q.padding + 1
	if fitting < 2 || j.limits.Queue > 0 && tooMany > j.limits.Queue || tooMany > mostCounted {
		return
	}
	fitting-- // a library may keep more with each message than the model does
	for round := range 2 {
		if o := q.flood(round*fitting, (round+1)*fitting); o.Beyond == result.BeyondWaiting && !j.limits.MoonSTOMP {
			j.reach(heldLaw)
			j.reached.at, j.reached.over, j.Spent = true, true, true
			return
		}
		j.within([]fault{refuses, keeps}[round], fmt.Sprintf("holding %d messages of %d bytes", fitting, q.padding), q.drain(round*fitting, (round+1)*fitting))
	}
	j.reached.at = true
	what, first := fmt.Sprintf("holding %d messages of %d bytes", tooMany, q.padding), 2*fitting
	o := q.flood(first, first+tooMany)
	switch {
	case o.Beyond == result.BeyondClose || o.Beyond == "" && q.conn.Ends(j.Timing().Reply):
		j.beyond(what, reception{Outcome: outcome(result.BeyondClose, "")})
	case o.Beyond == result.BeyondWaiting && !j.limits.MoonSTOMP:
		j.reached.over, j.Spent = true, true
	case j.limits.MoonSTOMP:
		j.beyond(what, reception{Outcome: cmp.Or(limit.Outcome{Beyond: o.Beyond}, q.drain(first, first+tooMany))})
	default:
		j.overflow(q, first, first+tooMany, what)
	}
}

func (j *judge) playWaiters() {
	const long, short = time.Minute, 20 * time.Millisecond
	waiter := stompmodel.TransportAction{Op: stompmodel.TransportWait, Kind: stompmodel.EventHeartBeat}
	wait := func(timeout time.Duration) limit.Outcome {
		return j.reported(j.Order("wait", driver.Fields{"timeout": timeout.Milliseconds()}))
	}
	for n := 1; n < j.number; n++ {
		j.prepared(j.modelHolds(waiter))
		j.within(refuses, fmt.Sprintf("number %d of the %s", n, j.what), wait(long))
	}
	last := fmt.Sprintf("number %d of the %s", j.number, j.what)
	j.within(refuses, last, wait(short))
	// Asking for its end could take the last slot, so the next call is repeated until that is free.
	o := outcome(result.BeyondRefusal, "")
	for deadline := j.replyDeadline(); o.Beyond == result.BeyondRefusal && time.Now().Before(deadline); {
		j.conn.Ends(2 * short)
		o = wait(long)
	}
	j.prepared(j.modelHolds(waiter))
	j.within(keeps, last+", after another has timed out,", o)
	j.reached.at = true
	if j.modelHolds(waiter).over != j.name {
		return
	}
	oneMore := fmt.Sprintf("number %d of the %s", j.number+1, j.what)
	if o = wait(long); o.Beyond == result.BeyondClose && j.limits.MoonSTOMP {
		j.fail(closes, j.law(), oneMore+" is refused, and the session goes on", o)
	}
	if j.refused(oneMore, o, func() bool { return true }) {
		j.releaseWaiters()
	}
}

// releaseWaiters ends the session by a frame that is over another limit, if one is stated.
func (j *judge) releaseWaiters() {
	j.Spent = true
	i := slices.IndexFunc(framelimits.Received, func(name framelimits.Name) bool { return j.limits.Of(name) > 0 && j.limits.Of(name) <= miB })
	if i < 0 {
		return
	}
	_, refused := j.limits.Around(framelimits.Received[i], "")
	j.write(refused.Bytes("ERROR"))
	if !j.conn.Ends(j.Timing().Close) {
		return // for the case of that limit
	}
	_, out := j.transport.Do(j.holds, stompmodel.TransportAction{Op: stompmodel.TransportFail})
	law, due := j.reach(fatalLaw), out.Rejected+1 // with the one that has timed out
	for ended, deadline := 0, j.replyDeadline(); ended < due; {
		switch e := j.event(nil); {
		case e.Kind == "waited":
			ended, deadline = ended+1, j.replyDeadline()
		case e.Kind == "none" || e.Kind == "lost" || time.Now().After(deadline):
			j.fail(hangs, law, fmt.Sprintf("the last %d of the %s end too", due-ended, j.what), j.silence())
		}
	}
}

// playWriteBuffer is not exact. Libraries differ in whether a frame counts of which the socket has taken a part, and the kernel's
// own count lags.
func (j *judge) playWriteBuffer() {
	b := j.stopReading(largestBody(min(32*kiB, j.number/8), j.limits.SendBody))
	tolerance := 2*b.size + 128*kiB
	fits := func(octets int) bool {
		_, out := j.transport.Do(j.holds, stompmodel.TransportAction{Op: stompmodel.TransportWrite, Size: octets})
		return out.Reason == ""
	}
	o := b.fill(j.number+tolerance, time.Now().Add(j.Deadline()/2))
	law, what := j.law(), fmt.Sprintf("a write with about %d bytes unsent", o.Reached)
	switch {
	case o.Beyond == "" && fits(o.Reached-tolerance):
		j.OutOfTime("the client has not filled its write buffer in time")
	case o.Beyond == "":
		// The calls of a library that has closed may go on to succeed.
		switch lost := b.isDelivered(); lost.Beyond {
		case result.BeyondClose:
		case result.BeyondLoss:
			j.fail(drops, law, what+" is refused", outcome(result.BeyondWaiting, "no call fails, and not all arrives"))
		default:
			j.fail(exceeds, law, what+" is refused", o)
		}
	case o.Beyond == result.BeyondExit:
		j.fail(perishes, law, what+" is refused", o)
	case o.Beyond != result.BeyondWaiting && fits(o.Reached+tolerance):
		j.fail(refuses, law, what+" works", o)
	}
	j.reached.at, j.reached.over = true, true
}
