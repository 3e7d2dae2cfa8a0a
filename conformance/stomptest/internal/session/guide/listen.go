package guide

import (
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// A listener hands the record of the player to the judge, and ends the session if the broker has refused it.
type listener struct{ *Guide }

func (l listener) Sent(conn string, f *codec.Frame) {
	c := l.numberOf(conn)
	settles := l.peers[c].settles
	l.peers[c].settles = nil
	l.Judge.Sent(c, f, settles)
	l.Observer.Wrote(c, f, settles)
}

func (l listener) Received(conn string, f *codec.Frame) {
	if !codec.FromServer(f) {
		l.stop(ForeignFrame, "the target sent %s", f)
		return
	}
	c := l.numberOf(conn)
	l.Observer.Answered(f, l.Judge)
	l.learnWords(f)
	switch l.Judge.Received(c, f); {
	case f.Command != "ERROR" || l.Judge.Found != nil:
	case l.Judge.MayBeRefused(c):
		l.leave(c)
		l.peers[c].state = refused
	default:
		l.stop(Refused, "ERROR %q after %s", f.Get("message"), l.lastStep())
		l.judgeRefusal(l.peers[c], f, f.String())
	}
}

func (l listener) Ended(conn string, how conformance.Ending) {
	c := l.numberOf(conn)
	l.Judge.Closed(c)
	switch l.peers[c].state = closed; {
	case l.Judge.Disconnected(c):
	case l.Judge.MayBeRefused(c):
		l.peers[c].state = refused
	default:
		l.stop(Refused, "connection %s after %s", how, l.lastStep())
		l.judgeRefusal(l.peers[c], nil, "connection "+how.String())
	}
}

func (l listener) numberOf(conn string) int {
	return slices.IndexFunc(l.peers, func(p peer) bool { return p.name == conn })
}

// learnWords adds the headers to the dictionary that the broker has put into a MESSAGE.
func (l listener) learnWords(got *codec.Frame) {
	dictionary := casecontext.SearchOf(l.s.Context()).Words
	if got.Command != "MESSAGE" || dictionary == nil || l.Lenient || len(l.Judge.Deliveries()) > 0 {
		return
	}
	// A broker that damages headers would teach it pieces of drawn texts, so only a plain first message counts.
	drawn := func(st Step) bool {
		return session.Opens(st) && !session.IsPlainID(session.ID(st)) || session.UserHeaders(st) != nil
	}
	sent := l.Judge.SendOf(got)
	if sent == nil || slices.ContainsFunc(l.Played, drawn) {
		return
	}
	sent = l.s.WithProfile(sent)
	for _, h := range got.Headers {
		_, own := sent.Lookup(h.Name)
		if line := h.Name + ":" + h.Value; !own && casecontext.EvidenceOf(l.s.Context()).Masker().Text(line) == line && !mask.MayBeIssued(h.Name, h.Value) {
			dictionary.Hear(h.Name, h.Value)
		}
	}
}

// judgeRefusal takes over the monitor's finding, so that it is shrunk like the model's. The model itself lets a broker refuse any frame.
// The monitor does not follow an unusual framing, so a refusal after one is a suspicion that the same session in plain frames has to confirm.
func (l listener) judgeRefusal(p peer, errorFrame *codec.Frame, seen string) {
	switch found, how := l.player.TakeRefusal(p.name), session.Framings[p.framing]; {
	case l.Lenient || l.Judge.Found != nil:
	case found != nil:
		found.Symptom = found.Why()
		l.Judge.Found = &oracle.Departure{Break: found.Break, Loose: found.Loose}
	case l.Flooded() && p.name != l.flooder && !l.Paused():
		l.endedInFlood(p.name, errorFrame, seen)
	case how.Law != "" && !l.player.TooBig(p.name):
		b := conformance.Break{Law: how.Law, Reason: how.Reason, Expected: "the session goes on", Seen: seen, Symptom: monitor.EndsSession}
		l.Judge.Found, l.OfFraming = &oracle.Departure{Break: b}, true
	}
}

func (l listener) lastStep() string {
	if len(l.Played) == 0 {
		return "CONNECT"
	}
	return session.Brief(l.Played[len(l.Played)-1])
}
