package wire

import (
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
)

// An overdueAnswer is one for which a wait of a whole reply deadline has run out.
type overdueAnswer struct {
	conn     *Conn
	match    Match
	noted    time.Time
	came     bool // after all
	decides  bool // whether the target has taken some bytes
	optional bool // a correct target need not send it
}

func (p *Conn) noteOverdue(match Match, waited time.Duration) {
	// No heart-beat goes out during a wait, and a target owes no answer to a client that it may have given up.
	mayBeGivenUp := p.Promise > 0 && p.LongestSilence() > p.Promise
	if s := p.Client; p.traffic != nil && waited >= s.Timing().Reply && !mayBeGivenUp {
		s.overdue = append(s.overdue, overdueAnswer{conn: p, match: match, noted: time.Now()})
		casecontext.ServerOf(s.Context()).Overdue()
	}
}

// ExpectLate is for a case that has waited in vain without [Conn.Await]. Any frame that the connection still brings counts as its answer.
func (p *Conn) ExpectLate() {
	p.noteOverdue(func(f *Frame) bool { return !isAside(f) }, p.Client.Timing().Reply)
}

// MissedRedelivery is [Conn.ExpectLate] for a message that the probe's target has redelivered, and that STOMP lets it keep back.
func (p *Conn) MissedRedelivery(match Match) {
	s, noted := p.Client, len(p.Client.overdue)
	if p.noteOverdue(match, s.Timing().Reply); len(s.overdue) > noted {
		s.overdue[noted].optional = true
	}
}

// WatchRedelivery is [Conn.Watch] for such a message.
func (p *Conn) WatchRedelivery(match Match, within time.Duration) *Frame {
	f := p.Watch(match, within)
	if f == nil {
		p.MissedRedelivery(match)
	}
	return f
}

// CloseAtEnd is [Conn.Close] where nothing depends on the close, as at the end of a case. A socket is left to the runner, which listens
// on, if it was open when the client missed an answer.
func (p *Conn) CloseAtEnd() {
	p.leaving(record.Entry{})
	if !slices.ContainsFunc(p.Client.overdue, func(o overdueAnswer) bool { return o.conn == p || p.Opened.Before(o.noted) }) {
		p.Socket.Close()
	}
}

// noteArrival takes a frame that may be overdue. An ERROR is an answer to anything.
func (p *Conn) noteArrival(f *Frame) {
	for i := range p.Client.overdue {
		if o := &p.Client.overdue[i]; o.conn == p && (f.Command == "ERROR" || o.match(f)) {
			o.came = true
		}
	}
}

func (s *Client) answeredLate() bool {
	return slices.ContainsFunc(s.overdue, func(o overdueAnswer) bool { return o.came })
}

// ReportOverdue tells the runner, at the end of a case, of answers that are still missing. If any has come late the target has paused,
// and the others may be effects of that.
func (s *Client) ReportOverdue() {
	if s.overdue == nil || s.answeredLate() {
		return
	}
	pace := casecontext.PaceOf(s.Context())
	// An optional answer that stays away in the repeat too is the target's choice, and a baseline may list the doubt that it leaves.
	owed := slices.ContainsFunc(s.overdue, func(o overdueAnswer) bool { return !o.optional })
	if !owed && pace.Patient() && s.Verdict() == conformance.Inconclusive {
		return
	}
	if !s.Verdict().Deviation() {
		pace.Unanswered()
	}
	// A subscriber that stays would take the messages of the next case from a destination that is not this one's own.
	if s.Lease == nil && !s.recorder.shared {
		pace.Overdue(s.overdueArrives)
	}
}

// overdueArrives reads on after the case has ended. A connection that the target ends may have taken the answer with it, so that counts
// too.
func (s *Client) overdueArrives(ctx context.Context) bool {
	const turn = 50 * time.Millisecond // no call waits on several connections
	closedByUs := func(o overdueAnswer) bool {
		how, _ := o.conn.Socket.Ending()
		return how == conformance.Ours
	}
	for open := slices.DeleteFunc(slices.Clone(s.overdue), closedByUs); len(open) > 0 && ctx.Err() == nil; {
		for _, o := range open {
			p := o.conn
			chunk, ok := p.Socket.Next(ctx, time.Now().Add(turn))
			if how, _ := p.Socket.Ending(); !ok && how != conformance.Open {
				return true
			}
			for _, f := range p.Reader.Feed(chunk.Data, chunk.At) {
				p.noteArrival(s.AsTheCaseSees(f))
			}
		}
		if s.answeredLate() {
			return true
		}
	}
	return false
}
