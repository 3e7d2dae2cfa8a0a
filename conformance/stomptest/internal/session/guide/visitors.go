package guide

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// visitors subscribe to the topic only to leave, or to be thrown out. They are not judged.
type visitors struct {
	conns        []*check.Conn
	promiseBeats bool
	flooder      *check.Conn // the connection that has flooded the topic, if one has
}

// visitorBeat is the interval that visitors promise, and do not keep.
const visitorBeat = 500 * time.Millisecond

func containsLeaving(steps []Step, way string) bool {
	return slices.ContainsFunc(steps, session.LeavesBy(way))
}

func (v *visitors) ended() bool {
	return !slices.ContainsFunc(v.conns, func(c *check.Conn) bool {
		c.Drain(wire.AnyFrame)
		how, _ := c.Socket.Ending()
		return how == conformance.Open
	})
}

func (v *visitors) close() {
	for _, c := range v.conns {
		c.Close()
	}
	v.conns = nil
}

// visit subscribes visitors. They have the id of the session's first subscription, since ids belong to a connection.
func (g *Guide) visit(count int) {
	var beats []string
	if g.visitors.promiseBeats {
		beats = []string{"heart-beat", fmt.Sprint(visitorBeat.Milliseconds(), ",0")}
	}
	g.s.Lacking = true
	unjudged := check.NewT(g.s.T)
	for range count {
		name := fmt.Sprint("visitor-", len(g.visitors.conns)+1)
		socket, err := unjudged.TryDial(name)
		if err != nil {
			g.stop(NotConnected, "a further subscriber cannot connect: %v", err)
			return
		}
		c := unjudged.Wrap(name, socket)
		c.Version, g.visitors.conns = g.Version, append(g.visitors.conns, c)
		c.Send(g.s.ConnectFrame(g.Version, beats...))
		reply := c.Await(wire.Is("CONNECTED"), g.s.Timing().Reply)
		if reply.Frame != nil {
			reply = c.Ask(wire.NewFrame("SUBSCRIBE", "id", "s0", "destination", g.places.byName[session.Topic], "ack", "auto"))
		}
		if reply.Frame == nil {
			g.stop(NotConnected, "a further subscriber got %s", reply.Kind())
			return
		}
	}
}

// dismiss has all visitors leave.
func (g *Guide) dismiss(st Step) {
	defer g.visitors.close()
	send := g.own(session.Send(0, session.Topic))
	switch st.Argument {
	case scenario.BeforeFlood:
		g.visitors.close()
		fallthrough
	case scenario.ByOverflow:
		g.flood(send)
		return
	case scenario.BySilence:
		for began := time.Now(); g.open(0) && !g.visitors.ended() && time.Since(began) < 6*visitorBeat; {
			g.perform(send)
			g.Collect(visitorBeat / 5)
		}
		return
	}
	burst := send
	if burst.Unordered, burst.Again = true, generator.InFlight-1; st.Unordered {
		g.send(burst)
	}
	for _, c := range g.visitors.conns {
		beginLeaving(c, st)
	}
	if st.Unordered {
		g.send(burst)
		g.perform(send)
	}
	if session.LeavesBy(scenario.ByRefusal, scenario.ByDisconnecting, scenario.ByUnsubscribing)(st) {
		deadline := time.Now().Add(g.s.Timing().Quiet)
		for _, c := range g.visitors.conns {
			c.Await(wire.Is("RECEIPT"), max(0, time.Until(deadline)))
		}
	}
}

func beginLeaving(c *check.Conn, st Step) {
	switch st.Argument {
	case scenario.ByRefusal:
		c.RawString(invalidFrame(st))
	case scenario.ByDisconnecting:
		c.Send(wire.NewFrame("DISCONNECT", "receipt", "leaving"))
	case scenario.ByUnsubscribing:
		c.Send(wire.NewFrame("UNSUBSCRIBE", "id", "s0", "receipt", "leaving"))
	case scenario.ByCutting:
		c.RawString("SEND\ndestin")
		c.HangUp()
	case scenario.ByClosing:
		c.Close()
	default:
		c.Reset()
	}
}

// FloodTime is the longest that a flood may take.
const FloodTime = 40 * time.Second

// floodStages fill the sockets' buffers and a limit on bytes, and then a limit on messages.
var floodStages = []struct{ batches, messages, size int }{{96, 4, 60 << 10}, {66, 16, 0}}

// Flooded reports whether the session has flooded its topic.
func (g *Guide) Flooded() bool { return g.visitors.flooder != nil }

// flood sends to the topic while the visitors do not read. Each batch has to reach the other subscribers before the next is sent, so
// that none of those is slow. A broker may hold everybody up for a slow subscriber: the flood then ends, and what is owed is demanded
// only after the visitors have gone.
func (g *Guide) flood(send Step) {
	for _, c := range g.visitors.conns {
		c.Socket.Hold()
		defer c.Reset() // an orderly end would wait behind what it has not read
	}
	casecontext.PaceOf(g.s.Context()).Unrepeatable() // it is too long to begin anew after a stall, and what it finds is played again
	g.visitors.flooder = g.peers[0].Conn
	began, readers := time.Now(), g.Judge.Subscribers(g.places.of(send))
	for _, stage := range floodStages {
		send.Unordered, send.Again = true, stage.messages-1
		session.SetSize(&send, min(stage.size, cmp.Or(g.MaxBody, stage.size)))
		for range stage.batches {
			if time.Since(began) > FloodTime {
				g.stop(NotPlayed, "the flood took over %v", FloodTime)
			}
			if !g.open(0) || readers == 0 || g.needless() {
				return
			}
			due := len(g.Judge.Deliveries()) + readers*stage.messages
			g.perform(send)
			if !g.until(func() bool { return len(g.Judge.Deliveries()) >= due }, time.Now().Add(g.s.WithoutUtmost(g.s.Timing().Reply))) {
				return
			}
		}
	}
}

// endedInFlood has the finding about a subscriber that has read all of a flood, and is thrown out all the same. The monitor excuses every
// connection once one has sent that much. It is lax, since even one batch may be over a limit of the broker.
func (g *Guide) endedInFlood(c *check.Conn, seen string) {
	flood := fmt.Sprintf("sends %d messages to the topic; %s reads those that it gets, and the visitors read none", g.Judge.Posted(), c.Name)
	symptom, end := monitor.DropsSubscriber, conformance.Record{Conn: c.Name, Dir: "-", Text: seen}
	if o, _ := c.Rejection(); o.Error != nil {
		symptom, end = monitor.EndsSubscriber, conformance.Record{Conn: c.Name, Dir: "<", Text: conformance.EscapeMax(o.Error.Raw, 1000), Octets: len(o.Error.Raw)}
	}
	g.AfterFlood = []conformance.Record{{Conn: g.visitors.flooder.Name, Dir: "-", Text: flood}, end}
	g.Judge.Found = &oracle.Departure{Loose: true, Break: conformance.Break{
		Law: judge.RefusalLaw, Reason: "a subscriber that reads all its messages keeps its session, unless the server has a reason of its own",
		Expected: "the session of subscriber " + c.Name + " goes on", Seen: seen, Symptom: symptom,
	}}
}
