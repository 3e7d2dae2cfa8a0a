package guide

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
func (g *Guide) take(c int) {
	for conn := g.peers[c].Conn; g.open(c) && len(conn.Inbox) > 0; {
		f := conn.Inbox[0]
		conn.Inbox = conn.Inbox[1:]
		if !slices.Contains([]string{"CONNECTED", "MESSAGE", "RECEIPT", "ERROR"}, f.Command) {
			g.stop(ForeignFrame, "the target sent %s", f)
			return
		}
		g.Observer.Answered(f, g.Judge)
		g.hear(f)
		switch g.Judge.Received(c, f); {
		case f.Command != "ERROR" || g.Judge.Found != nil:
		case g.Judge.MayBeRefused(c):
			g.leave(c)
			g.peers[c].refused = true
		default:
			g.stop(Refused, "ERROR %q after %s", f.Get("message"), g.lastStep())
			g.judgeRefusal(g.peers[c], f.String())
		}
	}
}

// hear adds the headers to the dictionary that the broker has put into a MESSAGE.
func (g *Guide) hear(got *wire.Frame) {
	dictionary := casecontext.SearchOf(g.s.Context()).Words
	if got.Command != "MESSAGE" || dictionary == nil || g.Lenient || len(g.Judge.Deliveries()) > 0 {
		return
	}
	// A broker that damages headers would teach it pieces of drawn texts, so only a plain first message counts.
	drawn := func(st Step) bool {
		return session.Opens(st) && !session.IsPlainID(session.ID(st)) || session.UserHeaders(st) != nil
	}
	sent := g.Judge.SendOf(got)
	if sent == nil || slices.ContainsFunc(g.Played, drawn) {
		return
	}
	sent = g.s.WithProfile(sent)
	for _, h := range got.Headers {
		_, own := sent.Lookup(h.Name)
		if line := h.Name + ":" + h.Value; !own && casecontext.EvidenceOf(g.s.Context()).Masker().Text(line) == line && !mask.MayBeIssued(h.Name, h.Value) {
			dictionary.Hear(h.Name, h.Value)
		}
	}
}

// judgeRefusal takes over the monitor's finding, so that it is shrunk like the model's. The model itself lets a broker refuse any frame.
// The monitor does not follow an unusual framing, so a refusal after one is a suspicion that the same session in plain frames has to confirm.
func (g *Guide) judgeRefusal(c peer, seen string) {
	switch r, how := c.TakeRefusal(), session.Framings[c.framing]; {
	case g.Lenient || g.Judge.Found != nil:
	case r != nil:
		r.Symptom = r.Why()
		g.Judge.Found = &oracle.Departure{Break: r.Break, Loose: r.Loose}
	case g.Flooded() && c.Conn != g.visitors.flooder && !g.Paused():
		g.endedInFlood(c.Conn, seen)
	case how.Law != "" && !(wire.Reply{Code: c.Socket.CloseCode()}).TooBig():
		b := conformance.Break{Law: how.Law, Reason: how.Reason, Expected: "the session goes on", Seen: seen, Symptom: monitor.EndsSession}
		g.Judge.Found, g.OfFraming = &oracle.Departure{Break: b}, true
	}
}

func (g *Guide) lastStep() string {
	if len(g.Played) == 0 {
		return "CONNECT"
	}
	return session.Brief(g.Played[len(g.Played)-1])
}

// read takes in what comes next on connection c, its end included; false when nothing did until the deadline.
func (g *Guide) read(c int, deadline time.Time) bool {
	conn := g.peers[c]
	if conn.Pull(deadline) {
		g.take(c)
		return true
	}
	e, _ := conn.Socket.Ending()
	if e == conformance.Open {
		return false
	}
	if conn.Pull(time.Now()) {
		// It arrived just before the end.
		g.take(c)
		return true
	}
	g.Judge.Closed(c)
	g.peers[c].Conn = nil
	switch conn.Close(); {
	case g.Judge.Disconnected(c):
	case g.Judge.MayBeRefused(c):
		g.peers[c].refused = true
	default:
		g.stop(Refused, "connection %s after %s", e, g.lastStep())
		g.judgeRefusal(conn, "connection "+e.String())
	}
	return true
}

// drain takes what has arrived on all connections, without waiting.
func (g *Guide) drain() { g.Collect(0) }

// Collect reads all connections in turn for some time.
func (g *Guide) Collect(during time.Duration) {
	g.until(func() bool { return false }, time.Now().Add(during))
}

// until is Collect that ends as soon as done holds, which it reports. It asks only when something has come.
func (g *Guide) until(done func() bool, deadline time.Time) bool {
	// A target that never stops sending does not hold the case.
	enough := deadline.Add(g.s.Timing().Quiet)
	for slice, news := time.Duration(0), true; ; slice = min(2*slice+time.Millisecond/4, 10*time.Millisecond) {
		waited := false
		for c := range g.peers {
			news = news || g.peers[c].Conn != nil && len(g.peers[c].Inbox) > 0 // it came just behind the deadline of the last read
			g.take(c)
			waited = waited || g.open(c)
			for wait := slice; g.open(c) && time.Now().Before(enough) && g.read(c, earlier(deadline, time.Now().Add(wait))); wait = 0 {
				news = true
			}
		}
		if news && done() {
			return true
		}
		if news = false; !waited && g.Going() {
			time.Sleep(time.Until(deadline)) // there is no read to wait in
		}
		if !g.Going() || !time.Now().Before(deadline) {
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
func (g *Guide) linger() { g.Collect(g.moment()) }

func (g *Guide) moment() time.Duration {
	if g.s.Input() != nil && g.s.Replaying() == nil {
		return 0 // a fuzzer needs many sessions a second, and the markers at the end of each bring out what is wrong
	}
	return g.s.Timing().Quiet / 8
}
