package property

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// await reads connection c, and no other, until the receipt of that id came.
func (d *dialogue) await(c int, id string, within time.Duration) bool {
	s, began := d.judge.book.session(c), time.Now()
	for {
		d.take(c)
		deadline := d.extended(began, within)
		if s.receipts[id] == receiptAnswered || !d.open(c) || time.Now().After(deadline) || !d.read(c, deadline) {
			return s.receipts[id] == receiptAnswered
		}
	}
}

// extended returns the deadline of a wait. A target that is still sending frames gets more time, but not without end.
func (d *dialogue) extended(began time.Time, within time.Duration) time.Time {
	if time.Since(began) > d.s.Timing().Reply {
		casecontext.ServerOf(d.s.Context()).Overdue()
	}
	if d.reads.Latest.After(began) {
		// An answer may stand behind a whole queue that a slow target delivers.
		delivering := time.Duration(min(len(d.judge.book.hands), 4*mostMessages)) * d.s.Timing().Quiet / 2
		return earlier(d.reads.Latest.Add(within), began.Add(4*within+delivering))
	}
	return began.Add(within)
}

// take judges the frames of connection c that have been read, in order.
func (d *dialogue) take(c int) {
	p := d.peers[c]
	for p != nil && len(p.Inbox) > 0 && d.going() {
		f := p.Inbox[0]
		p.Inbox = p.Inbox[1:]
		switch f.Command {
		case "CONNECTED", "MESSAGE", "RECEIPT", "ERROR":
		default:
			d.stop(foreignFrame, "the target sent %s", f)
			return
		}
		d.observer.answered(f)
		if f.Command == "MESSAGE" && d.judge.acc != nil {
			d.noteDelivery(f)
			d.judge.found = d.inspect(f)
		}
		d.judge.received(c, d.modelled(f))
		if f.Command == "ERROR" && d.held() {
			d.stop(refusedStep, "ERROR %q after %s", f.Get("message"), d.lastMove())
			d.judgeRefusal(p, f.String())
		}
	}
}

// judgeRefusal takes over the monitor's finding, so that it is shrunk like the model's. The model itself lets a broker refuse any frame.
// The monitor does not follow an unusual framing, so a refusal after one is a suspicion that the same session in plain frames has to confirm.
func (d *dialogue) judgeRefusal(p *check.Conn, seen string) {
	d.refused = true
	switch r, how := p.TakeRefusal(), framings[d.framed[p]]; {
	case d.judge.acc == nil || !d.held():
	case r != nil:
		d.judge.found = &departure{law: r.Law, reason: r.Reason, expected: r.Expected, seen: r.Seen, timed: r.Timed, loose: r.Loose, symptom: r.Why()}
	case d.flooder != nil && p != d.flooder && d.resumed.IsZero():
		d.judge.found = d.endedInFlood(p, seen)
	case how.law != "" && !(wire.Reply{Code: p.Socket.CloseCode()}).TooBig():
		d.judge.found = &departure{law: how.law, reason: how.reason, expected: "the session goes on", seen: seen, symptom: monitor.EndsSession, ofFraming: true}
	}
}

func (d *dialogue) lastMove() string {
	if len(d.played) == 0 {
		return "CONNECT"
	}
	return d.played[len(d.played)-1].String()
}

// read takes in what comes next on connection c, its end included; false when nothing did until the deadline.
func (d *dialogue) read(c int, deadline time.Time) bool {
	p := d.peers[c]
	if p.Pull(deadline) {
		d.take(c)
		return true
	}
	e, _ := p.Socket.Ending()
	if e == conformance.Open {
		return false
	}
	if p.Pull(time.Now()) {
		// It arrived just before the end.
		d.take(c)
		return true
	}
	d.judge.closed(c)
	d.peers[c] = nil
	p.Close()
	if !d.judge.book.session(c).ended {
		d.stop(refusedStep, "connection %s after %s", e, d.lastMove())
		d.judgeRefusal(p, "connection "+e.String())
	}
	return true
}

// drain takes what has arrived on all connections, without waiting.
func (d *dialogue) drain() { d.collect(time.Now()) }

// collect reads all connections in turn until the deadline.
func (d *dialogue) collect(deadline time.Time) { d.until(func() bool { return false }, deadline) }

// until is collect that ends as soon as done holds, which it reports. It asks only when something has come.
func (d *dialogue) until(done func() bool, deadline time.Time) bool {
	// A target that never stops sending does not hold the case.
	enough := deadline.Add(d.s.Timing().Quiet)
	for slice, news := time.Duration(0), true; ; slice = min(2*slice+time.Millisecond/4, 10*time.Millisecond) {
		waited := false
		for c, p := range d.peers {
			news = news || p != nil && len(p.Inbox) > 0 // it came just behind the deadline of the last read
			d.take(c)
			waited = waited || d.open(c)
			for wait := slice; d.open(c) && time.Now().Before(enough) && d.read(c, earlier(deadline, time.Now().Add(wait))); wait = 0 {
				news = true
			}
		}
		if news && done() {
			return true
		}
		if news = false; !waited && d.going() {
			time.Sleep(time.Until(deadline)) // there is no read to wait in
		}
		if !d.going() || !time.Now().Before(deadline) {
			return false
		}
	}
}

func earlier(a, b time.Time) time.Time {
	if a.Before(b) {
		return a
	}
	return b
}

// linger watches all connections for a part of the quiet window: what is wrong and comes late is caught by one
// of the many runs.
func (d *dialogue) linger() { d.collect(time.Now().Add(d.moment())) }

func (d *dialogue) moment() time.Duration {
	if d.s.Input() != nil && d.s.Replaying() == nil {
		return 0 // a fuzzer needs many sessions a second, and the markers at the end of each bring out what is wrong
	}
	return d.s.Timing().Quiet / 8
}
