package property

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/model"
	"github.com/assay/assay/model/stompmodel"
)

// A short history should not need luck. So a preset may have a plan, whose sessions come before any that are drawn.

// A plan holds the sessions that no round has played yet.
type plan struct {
	mu   sync.Mutex
	made bool
	left [][]move
}

type planKey struct{ generator string }

// plannedSessions returns what is left of the preset's plan. Only the rounds of a campaign share it.
func (x *search) plannedSessions() *plan {
	p := &plan{}
	if !x.shared.Until.IsZero() {
		p = casecontext.Shared[plan](x.t.Context(), planKey{x.corpusKey()})
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.made && x.plan != nil {
		p.made, p.left = true, x.plan(x)
	}
	return p
}

func (p *plan) size() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return len(p.left)
}

// take returns nil when all sessions have been taken.
func (p *plan) take() (moves []move) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.left) > 0 {
		moves, p.left = p.left[0], p.left[1:]
	}
	return moves
}

// A path is the shortest session that reaches a point of the consumer model.
type path struct {
	point stompmodel.ConsumerPoint
	moves []move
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

// ackModes returns the modes other than auto that the target has.
func (a abilities) ackModes() []string {
	return slices.DeleteFunc([]string{"client-individual", "client"}, func(mode string) bool { return !newScene(a).modeKnown(mode) })
}

// shortestPaths returns a session for each point up to a rank, in each of the ack modes.
func (a abilities) shortestPaths(modes []string, lastRank int) (sessions [][]move) {
	var paths []path
	for _, mode := range modes {
		paths = append(paths, a.pathsIn(mode)...)
	}
	slices.SortStableFunc(paths, func(p, q path) int { return p.rank() - q.rank() })
	for _, p := range paths {
		if p.rank() <= lastRank {
			sessions = append(sessions, a.possible(append(slices.Clip(p.moves), move{Op: opEnd})))
		}
	}
	return sessions
}

func (a abilities) pathsIn(mode string) (paths []path) {
	const mostStates = 1 << 14 // far more than the model has
	consumer := stompmodel.Consumer{Cumulative: mode == "client", Nack: a.nack, Transactions: a.txs}
	graph, err := model.Unfold(context.Background(), consumer, model.Bounds{States: mostStates})
	if err != nil {
		panic(fmt.Sprintf("consumer model: %v", err))
	}
	subscribe := move{Op: opSubscribe, Conn: a.leastPeers() - 1, Mode: mode}
	toState := map[int][]move{0: {subscribe}}
	reached := map[stompmodel.ConsumerPoint]bool{{}: true}
	// The edges are in breadth-first order, so the first to reach a state or a point ends a shortest path.
	for _, edge := range graph.Edges {
		point := edge.Step.Outcome
		if toState[edge.To] != nil && reached[point] {
			continue
		}
		moves := slices.Concat(toState[edge.From], movesOf(edge.Step.Action, graph.States[edge.From].Open(), subscribe))
		if toState[edge.To] == nil {
			toState[edge.To] = moves
		}
		if !reached[point] {
			reached[point], paths = true, append(paths, path{point, moves})
		}
	}
	return paths
}

var consumerOps = map[stompmodel.ConsumerOp]string{
	stompmodel.ConsumerSend: opSend, stompmodel.ConsumerAck: opAck, stompmodel.ConsumerNack: opNack,
	stompmodel.ConsumerBegin: opBegin, stompmodel.ConsumerCommit: opCommit, stompmodel.ConsumerAbort: opAbort,
	stompmodel.ConsumerUnsubscribe: opUnsubscribe, stompmodel.ConsumerDrop: opDrop, stompmodel.ConsumerDisconnect: opDisconnect,
}

// movesOf returns the moves of a step that the model takes with so many open deliveries.
func movesOf(action stompmodel.ConsumerAction, open int, subscribe move) []move {
	m := move{Op: consumerOps[action.Op], Conn: subscribe.Conn, Pick: action.Pick, Tx: one(action.Staged), Awaits: open}
	switch m.Op {
	case opSend:
		m.Conn, m.Awaits, m.Tagged, m.Typed = 0, 0, true, true
	case opBegin, opCommit, opAbort:
		m.Tx, m.Awaits = 1, 0
	case opUnsubscribe:
		return []move{m, subscribe}
	case opDrop:
		m.Leaves = byClosing
		fallthrough
	case opDisconnect:
		return []move{m, {Op: opConnect, Conn: m.Conn}, subscribe}
	}
	return []move{m}
}

// awaitDeliveries gives the target the quiet window for what [move.Awaits] counts on. A target that lets it pass may never redeliver,
// and is not waited for again.
func (d *dialogue) awaitDeliveries(m move) {
	b := d.judge.book
	if m.Awaits <= 0 || d.withholds {
		return
	}
	arrived := func() bool {
		open := slices.DeleteFunc(b.unsettled(b.session(m.Conn)), func(h *handed) bool { return h.sub.closing || h.repeated })
		return len(open) >= min(m.Awaits, len(b.posts))
	}
	d.withholds = !d.until(arrived, time.Now().Add(d.s.Timing().Quiet))
}

// extendedPath returns one of the shortest paths with drawn moves and texts.
func (x *search) extendedPath(w *swarm, r *rand.Rand) []move {
	if x.paths == nil {
		x.paths = x.shortestPaths(x.ackModes(), rankOlder)
	}
	if x.paths == nil || r.IntN(3) == 0 {
		return w.session(r)
	}
	moves := generate.OneOf(r, x.paths...)
	if w.topics && r.IntN(4) == 0 {
		moves = changed(moves, func(m *move) { m.Dest = topicDest * one(m.hasDestination()) })
	}
	return w.mutate(moves, generate.OneOf(r, x.paths...), r)
}
