package generator

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/model"
	"github.com/assay/assay/model/stompmodel"
)

// A path is the shortest session that reaches a point of the consumer model.
type path struct {
	point stompmodel.ConsumerPoint
	steps []Step
}

// The ranks of paths, in the order in which they are played.
const (
	rankBasic = iota // an event beside an open delivery, or many times for the same message
	rankAck          // the ACK of a message that has outlasted an event
	rankOlder
	rankOther
)

func (p path) rank() int {
	switch point := p.point; {
	case point.Beside, point.Times == stompmodel.ConsumerMany && (point.Older || point.Event.Staged == stompmodel.ConsumerSend):
		return rankBasic
	case point.Older && point.Event.Op == stompmodel.ConsumerAck:
		return rankAck
	case point.Older, point.Times > 1:
		return rankOlder
	}
	return rankOther
}

// shortestPaths returns a session for each point up to a rank, in each of the ack modes.
func shortestPaths(a session.Abilities, modes []string, lastRank int) (sessions [][]Step) {
	var paths []path
	for _, mode := range modes {
		paths = append(paths, pathsIn(a, mode)...)
	}
	slices.SortStableFunc(paths, func(p, q path) int { return p.rank() - q.rank() })
	for _, p := range paths {
		if p.rank() <= lastRank {
			sessions = append(sessions, possible(a, p.steps))
		}
	}
	return sessions
}

func pathsIn(a session.Abilities, mode string) (paths []path) {
	const mostStates = 1 << 14 // far more than the model has
	consumer := stompmodel.Consumer{Cumulative: mode == "client", Nack: a.Nack, Transactions: a.Txs}
	graph, err := model.Unfold(context.Background(), consumer, model.Bounds{States: mostStates})
	if err != nil {
		panic(fmt.Sprintf("consumer model: %v", err))
	}
	subscribe := session.Subscribe(a.LeastPeers()-1, "s0", queue, mode)
	toState := map[int][]Step{0: {subscribe}}
	reached := map[stompmodel.ConsumerPoint]bool{{}: true}
	// The edges are in breadth-first order, so the first to reach a state or a point ends a shortest path.
	for _, edge := range graph.Edges {
		point := edge.Step.Outcome
		if toState[edge.To] != nil && reached[point] {
			continue
		}
		steps := slices.Concat(toState[edge.From], stepsOf(edge.Step.Action, graph.States[edge.From].Open(), subscribe))
		if toState[edge.To] == nil {
			toState[edge.To] = steps
		}
		if !reached[point] {
			reached[point], paths = true, append(paths, path{point, steps})
		}
	}
	return paths
}

// stepsOf returns those of an action that the model takes with so many open deliveries.
func stepsOf(action stompmodel.ConsumerAction, open int, subscribe Step) []Step {
	conn := session.Conn(subscribe)
	var awaits []Step
	if open > 0 {
		awaits = []Step{{Do: scenario.Await, Of: subscribe.Of, Count: open}}
	}
	staged := func(st Step) Step {
		if action.Staged {
			st.Frame.Set("transaction", scenario.Literal("t1"))
		}
		return st
	}
	switch command := consumerCommands[action.Op]; action.Op {
	case stompmodel.ConsumerSend:
		st := session.Send(0, queue)
		st.Frame.Set("content-type", scenario.Literal(session.MadeUpType))
		session.Tag(&st)
		return []Step{staged(st)}
	case stompmodel.ConsumerAck, stompmodel.ConsumerNack:
		st := session.Frame(conn, command)
		st.Frame.Pick = action.Pick
		return append(awaits, staged(st))
	case stompmodel.ConsumerUnsubscribe:
		return append(awaits, session.Frame(conn, "UNSUBSCRIBE", "id", "s0"), subscribe)
	case stompmodel.ConsumerDrop:
		return append(awaits, session.Leave(conn, scenario.ByClosing), session.Frame(conn, "CONNECT"), subscribe)
	case stompmodel.ConsumerDisconnect:
		return append(awaits, session.Frame(conn, "DISCONNECT"), session.Frame(conn, "CONNECT"), subscribe)
	default:
		return []Step{session.Frame(conn, command, "transaction", "t1")}
	}
}

var consumerCommands = map[stompmodel.ConsumerOp]string{
	stompmodel.ConsumerAck: "ACK", stompmodel.ConsumerNack: "NACK",
	stompmodel.ConsumerBegin: "BEGIN", stompmodel.ConsumerCommit: "COMMIT", stompmodel.ConsumerAbort: "ABORT",
}

// extendedPath returns one of the shortest paths with drawn steps and texts.
func (g *Generator) extendedPath(w *swarm, r *rand.Rand) []Step {
	if g.paths == nil {
		g.paths = shortestPaths(g.Abilities, g.AckModes(), rankOlder)
	}
	if g.paths == nil || r.IntN(3) == 0 {
		return w.session(r)
	}
	steps := generate.OneOf(r, g.paths...)
	if w.Topics && r.IntN(4) == 0 {
		steps = session.EditIf(steps, session.Sends("SEND", "SUBSCRIBE"), func(st *Step) { session.SetDestination(st, topic) })
	}
	return w.mutate(steps, func() []Step { return generate.OneOf(r, g.paths...) }, r)
}
