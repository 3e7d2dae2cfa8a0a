package generator

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A short history should not need luck. So some sessions are planned, and come before any that are drawn.

// A Basic session is named by what it uses.
type Basic struct {
	Name  string
	Steps []Step
}

// Basics returns those that the target can do, the plainest first.
func Basics(a session.Abilities) []Basic {
	const (
		send      = "c0 > SEND destination:{queue} assaytag:{each}"
		publish   = "c0 > SEND destination:{topic} assaytag:{each}"
		subscribe = "c1 > SUBSCRIBE id:s0 destination:{queue} ack:"
	)
	all := []Basic{
		{"a queue", session.Lines(subscribe+"auto", send, "c0 > SEND destination:{queue} content-type:'"+session.MadeUpType+"'")},
		{"a backlog", session.Lines(send, send, subscribe+"auto")},
		{"a topic", session.Lines(
			"c1 > SUBSCRIBE id:s0 destination:{topic} ack:auto",
			"c2 > SUBSCRIBE id:s0 destination:{topic} ack:auto",
			publish,
			"c1 > UNSUBSCRIBE id:s0",
			publish,
		)},
		{"transactions", session.Lines(
			subscribe+"auto",
			"c0 > BEGIN transaction:t1",
			"c0 > SEND destination:{queue} transaction:t1",
			"c0 > ABORT transaction:t1",
			"c0 > BEGIN transaction:t2",
			"c0 > SEND destination:{queue} transaction:t2",
			"c0 > COMMIT transaction:t2",
		)},
	}
	for _, mode := range a.AckModes() {
		all = append(all, Basic{mode + " mode", session.Lines(subscribe+mode, send, send, "c1 > ACK")})
	}
	return slices.DeleteFunc(all, func(s Basic) bool { return ifPossible(a, s.Steps) == nil })
}

// Insistences returns a short session for each command whose receipt the probe has missed. No other planned session asks for it.
func (g *Generator) Insistences() (sessions [][]Step) {
	for _, command := range slices.Sorted(maps.Keys(g.Unreceipted)) {
		var shortest []Step
		for _, steps := range shortestPaths(g.Abilities, g.AckModes(), rankOther) {
			if slices.ContainsFunc(steps, session.Sends(command)) && (shortest == nil || len(steps) < len(shortest)) {
				shortest = steps
			}
		}
		if shortest != nil {
			sessions = append(sessions, session.EditIf(shortest, session.Sends(command), func(st *Step) { session.MarkReceipt(st, scenario.NameAlways, true) }))
		}
	}
	return sessions
}

// Repetitions returns the basic sessions, each twice over and with one receipt id throughout, and then all shortest paths.
func (g *Generator) Repetitions() (sessions [][]Step) {
	for _, s := range Basics(g.Abilities) {
		sessions = append(sessions, possible(g.Abilities, withOneReceipt(slices.Repeat(s.Steps, 2))))
	}
	return append(sessions, shortestPaths(g.Abilities, g.AckModes(), rankOther)...)
}

// QuickPaths returns the shortest paths that a plain run has the time for.
func (g *Generator) QuickPaths() [][]Step {
	modes := g.AckModes()
	return shortestPaths(g.Abilities, modes[:min(1, len(modes))], rankAck)
}

// A broker that removes one subscriber may harm the others. Visitors subscribe to the topic only to leave, or to be thrown out. They
// change nothing of what a topic owes to the session's own connections, so the model need not know them.

var quickLeaving = []string{
	scenario.ByClosing, scenario.ByReset, scenario.ByRefusal, scenario.ByDisconnecting, scenario.ByUnsubscribing, scenario.ByCutting,
}

func visitorsLeave(way string) Step {
	return Step{Do: scenario.Leave, Of: scenario.Visitors, Argument: way}
}

// amidVisitors returns a session in which visitors leave, with a subscriber that came before them and one that came after.
func (g *Generator) amidVisitors(visitors int, leave Step) []Step {
	return ifPossible(g.Abilities, []Step{
		session.Subscribe(1, "s0", topic, "auto"), session.Visit(visitors), session.Subscribe(2, "s0", topic, "auto"), leave, session.Send(0, topic),
	})
}

// besideConsumer returns a session in which one of three consumers of a queue leaves, while the others have deliveries and a transaction open.
func (g *Generator) besideConsumer(leave Step) (steps []Step) {
	for conn := range 3 {
		steps = append(steps, session.Subscribe(conn, "s0", queue, cmp.Or(append(g.AckModes(), "auto")...)))
	}
	leave.Of = "c1"
	return possible(g.Abilities, slices.Concat(
		steps,
		session.Lines("c0 > SEND destination:{queue} times 3", "c0 > BEGIN transaction:t1", "c0 > SEND destination:{queue} transaction:t1"),
		[]Step{leave},
		session.Lines("c0 > COMMIT transaction:t1", "c0 > ACK", "c2 > ACK"),
	))
}

func existing(sessions [][]Step) [][]Step {
	return slices.DeleteFunc(sessions, func(steps []Step) bool { return steps == nil })
}

// QuickDepartures returns those of [Generator.Departures] that a plain run has the time for, and that leave nothing to a race.
func (g *Generator) QuickDepartures() (sessions [][]Step) {
	for _, way := range []string{scenario.ByClosing, scenario.ByReset, scenario.ByRefusal} {
		sessions = append(sessions, g.amidVisitors(2, visitorsLeave(way)))
	}
	return existing(append(sessions, g.besideConsumer(visitorsLeave(scenario.ByRefusal))))
}

// Departures returns a session for each way to leave: alone, and then with many others while SENDs are in flight.
func (g *Generator) Departures() (sessions [][]Step) {
	for _, way := range quickLeaving {
		sessions = append(sessions, g.amidVisitors(1, visitorsLeave(way)))
	}
	for i := range session.InvalidFrames {
		refused := visitorsLeave(scenario.ByRefusal)
		refused.Packing.Position = uint8(i)
		sessions = append(sessions, g.amidVisitors(2, refused), g.besideConsumer(refused))
	}
	sessions = append(sessions, g.besideConsumer(visitorsLeave(scenario.ByReset)), g.besideConsumer(visitorsLeave(scenario.ByClosing)))
	for _, way := range quickLeaving {
		amidSends := visitorsLeave(way)
		amidSends.Unordered = true
		sessions = append(sessions, g.amidVisitors(min(20, g.Parallel), amidSends))
	}
	return existing(append(sessions, g.amidVisitors(1, visitorsLeave(scenario.BySilence))))
}

// Overflow returns the session in which visitors stop reading; nil if the target must not be flooded.
func (g *Generator) Overflow() []Step { return g.amidVisitors(3, visitorsLeave(scenario.ByOverflow)) }

// Pauses are the seconds to which the timers of brokers are usually set.
var Pauses = []int{1, 5, 10, 30, longestPause}

// WithPause returns a session for each thing that a broker can hold during a pause, and one that is drawn.
func (g *Generator) WithPause(r *rand.Rand) (sessions [][]Step) {
	reader := max(g.LeastPeers()-1, r.IntN(2))
	subscribe := func(destination, mode string) Step { return session.Subscribe(reader, "s0", destination, mode) }
	mode := generate.OneOf(r, "client", "client-individual")
	if !g.HasMode(mode) {
		mode = "client"
	}
	send, publish, pause, ack := session.Send(0, queue), session.Send(0, topic), session.Pause(1), session.Frame(reader, "ACK")
	transaction := session.Lines("c0 > BEGIN transaction:t1", "c0 > SEND destination:{queue} transaction:t1", "c0 > COMMIT transaction:t1")
	for _, steps := range [][]Step{
		{subscribe(queue, "auto"), send, pause, send, send},
		{subscribe(topic, "auto"), publish, pause, publish, session.Frame(reader, "UNSUBSCRIBE", "id", "s0"), publish},
		{subscribe(topic, "auto"), pause, publish},
		{pause, subscribe(queue, "auto"), send},
		{subscribe(queue, mode), send, ack, send, pause, ack, send},
		{subscribe(queue, "auto"), transaction[0], transaction[1], pause, transaction[2]},
		nil,
	} {
		w := plainSwarm(g.Abilities, r)
		w.bare, w.Stream = 0, false
		if steps == nil {
			steps = w.extend(append(w.extend(nil, 6, r), pause), 4, r)
		}
		sessions = append(sessions, Tidy(g.Abilities, w.ending(steps, r)))
	}
	return sessions
}
