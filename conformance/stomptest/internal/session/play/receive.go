package play

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// take judges the frames of connection c that have been read, in order.
func (p *Player) take(c int) {
	for conn := p.peers[c].Conn; p.open(c) && len(conn.Inbox) > 0; {
		f := conn.Inbox[0]
		conn.Inbox = conn.Inbox[1:]
		if !slices.Contains([]string{"CONNECTED", "MESSAGE", "RECEIPT", "ERROR"}, f.Command) {
			p.stop(ForeignFrame, "the target sent %s", f)
			return
		}
		p.Observer.Answered(f, p.Judge)
		p.hear(f)
		switch p.Judge.Received(c, f); {
		case f.Command != "ERROR" || p.Judge.Found != nil:
		case p.Judge.MayBeRefused(c):
			p.leave(c)
			p.peers[c].refused = true
		default:
			p.stop(Refused, "ERROR %q after %s", f.Get("message"), p.lastStep())
			p.judgeRefusal(p.peers[c], f.String())
		}
	}
}

// hear adds the headers to the dictionary that the broker has put into a MESSAGE.
func (p *Player) hear(got *wire.Frame) {
	dictionary := casecontext.SearchOf(p.s.Context()).Words
	if got.Command != "MESSAGE" || dictionary == nil || p.Lenient || len(p.Judge.Deliveries()) > 0 {
		return
	}
	// A broker that damages headers would teach it pieces of drawn texts, so only a plain first message counts.
	drawn := func(st Step) bool {
		return session.Opens(st) && !session.IsPlainID(session.ID(st)) || session.UserHeaders(st) != nil
	}
	sent := p.Judge.SendOf(got)
	if sent == nil || slices.ContainsFunc(p.Played, drawn) {
		return
	}
	sent = p.s.WithProfile(sent)
	for _, h := range got.Headers {
		_, own := sent.Lookup(h.Name)
		if line := h.Name + ":" + h.Value; !own && casecontext.EvidenceOf(p.s.Context()).Masker().Text(line) == line && !mask.MayBeIssued(h.Name, h.Value) {
			dictionary.Hear(h.Name, h.Value)
		}
	}
}

// judgeRefusal takes over the monitor's finding, so that it is shrunk like the model's. The model itself lets a broker refuse any frame.
// The monitor does not follow an unusual framing, so a refusal after one is a suspicion that the same session in plain frames has to confirm.
func (p *Player) judgeRefusal(c peer, seen string) {
	switch r, how := c.TakeRefusal(), session.Framings[c.framing]; {
	case p.Lenient || p.Judge.Found != nil:
	case r != nil:
		r.Symptom = r.Why()
		p.Judge.Found = &oracle.Departure{Break: r.Break, Loose: r.Loose}
	case p.Flooded() && c.Conn != p.visitors.flooder && !p.Paused():
		p.endedInFlood(c.Conn, seen)
	case how.Law != "" && !(wire.Reply{Code: c.Socket.CloseCode()}).TooBig():
		b := conformance.Break{Law: how.Law, Reason: how.Reason, Expected: "the session goes on", Seen: seen, Symptom: monitor.EndsSession}
		p.Judge.Found, p.OfFraming = &oracle.Departure{Break: b}, true
	}
}

func (p *Player) lastStep() string {
	if len(p.Played) == 0 {
		return "CONNECT"
	}
	return session.Brief(p.Played[len(p.Played)-1])
}

// read takes in what comes next on connection c, its end included; false when nothing did until the deadline.
func (p *Player) read(c int, deadline time.Time) bool {
	conn := p.peers[c]
	if conn.Pull(deadline) {
		p.take(c)
		return true
	}
	e, _ := conn.Socket.Ending()
	if e == conformance.Open {
		return false
	}
	if conn.Pull(time.Now()) {
		// It arrived just before the end.
		p.take(c)
		return true
	}
	p.Judge.Closed(c)
	p.peers[c].Conn = nil
	switch conn.Close(); {
	case p.Judge.Disconnected(c):
	case p.Judge.MayBeRefused(c):
		p.peers[c].refused = true
	default:
		p.stop(Refused, "connection %s after %s", e, p.lastStep())
		p.judgeRefusal(conn, "connection "+e.String())
	}
	return true
}

// drain takes what has arrived on all connections, without waiting.
func (p *Player) drain() { p.Collect(0) }

// Collect reads all connections in turn for some time.
func (p *Player) Collect(during time.Duration) {
	p.until(func() bool { return false }, time.Now().Add(during))
}

// until is Collect that ends as soon as done holds, which it reports. It asks only when something has come.
func (p *Player) until(done func() bool, deadline time.Time) bool {
	// A target that never stops sending does not hold the case.
	enough := deadline.Add(p.s.Timing().Quiet)
	for slice, news := time.Duration(0), true; ; slice = min(2*slice+time.Millisecond/4, 10*time.Millisecond) {
		waited := false
		for c := range p.peers {
			news = news || p.peers[c].Conn != nil && len(p.peers[c].Inbox) > 0 // it came just behind the deadline of the last read
			p.take(c)
			waited = waited || p.open(c)
			for wait := slice; p.open(c) && time.Now().Before(enough) && p.read(c, earlier(deadline, time.Now().Add(wait))); wait = 0 {
				news = true
			}
		}
		if news && done() {
			return true
		}
		if news = false; !waited && p.Going() {
			time.Sleep(time.Until(deadline)) // there is no read to wait in
		}
		if !p.Going() || !time.Now().Before(deadline) {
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

// linger watches all connections for a part of the quiet window: what is wrong and comes late is caught by one of the many runs.
func (p *Player) linger() { p.Collect(p.moment()) }

func (p *Player) moment() time.Duration {
	if p.s.Input() != nil && p.s.Replaying() == nil {
		return 0 // a fuzzer needs many sessions a second, and the markers at the end of each bring out what is wrong
	}
	return p.s.Timing().Quiet / 8
}
