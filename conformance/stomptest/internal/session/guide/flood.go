package guide

import (
	"cmp"
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/oracle"
)

// FloodTime is the longest that a flood may take.
const FloodTime = 40 * time.Second

// floodStages fill the sockets' buffers and a limit on bytes, and then a limit on messages.
var floodStages = []struct{ batches, messages, size int }{{96, 4, 60 << 10}, {66, 16, 0}}

// Flooded reports whether the session has flooded its topic.
func (g *Guide) Flooded() bool { return g.flooder != "" }

// flood sends to the topic while the visitors do not read. Each batch has to reach the other subscribers before the next is sent, so
// that none of those is slow. A broker may hold everybody up for a slow subscriber: the flood then ends, and what is owed is demanded
// only after the visitors have gone.
func (g *Guide) flood(send Step) {
	casecontext.PaceOf(g.s.Context()).Unrepeatable() // it is too long to begin anew after a stall, and what it finds is played again
	g.flooder = g.peers[0].name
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
			if !g.waitFor(g.s.WithoutUtmost(g.s.Timing().Reply), func() bool { return len(g.Judge.Deliveries()) >= due }) {
				return
			}
		}
		g.Collect(g.s.Timing().Quiet) // a broker may give a subscriber with a full buffer some time before it throws that out
	}
}

// endedInFlood has the finding about a subscriber that has read all of a flood, and is thrown out all the same, by an ERROR or without.
// The monitor excuses every connection once one has sent that much. It is lax, since even one batch may be over a limit of the broker.
func (g *Guide) endedInFlood(conn string, refusal *codec.Frame, seen string) {
	flood := fmt.Sprintf("sends %d messages to the topic; %s reads those that it gets, and the visitors read none", g.Judge.Posted(), conn)
	symptom, end := monitor.DropsSubscriber, conformance.Record{Conn: conn, Dir: "-", Text: seen}
	if refusal != nil {
		symptom, end = monitor.EndsSubscriber, conformance.Record{Conn: conn, Dir: "<", Text: conformance.EscapeMax(refusal.Raw, 1000), Octets: len(refusal.Raw)}
	}
	g.AfterFlood = []conformance.Record{{Conn: g.flooder, Dir: "-", Text: flood}, end}
	g.Judge.Found = &oracle.Departure{Loose: true, Break: conformance.Break{
		Law: judge.RefusalLaw, Reason: "a subscriber that reads all its messages keeps its session, unless the server has a reason of its own",
		Expected: "the session of subscriber " + conn + " goes on", Seen: seen, Symptom: symptom,
	}}
}
