package generator

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// Overlaps returns the shortest sessions in which a frame could act on more or less than it names: an ACK or NACK beside another open
// delivery, and the end of a transaction beside another open one. That takes five or six particular steps in a row, which draws seldom give.
func (g *Generator) Overlaps() (sessions [][]Step) {
	add := func(parts ...[]Step) { sessions = append(sessions, ifPossible(g.Abilities, slices.Concat(parts...))) }
	ends := [][2]string{{"COMMIT", "ABORT"}, {"ABORT", "COMMIT"}}
	// Client mode comes first, since a cumulative frame has the most ways to go wrong.
	for _, mode := range slices.Backward(g.AckModes()) {
		for _, end := range ends {
			add(g.holding(1, mode), besideTransaction(session.Frame(g.consumer(), "ACK"), end[0], end[1]))
		}
		for _, command := range []string{"NACK", "ACK"} {
			for _, pick := range []int{1, 0} {
				settle := session.Frame(g.consumer(), command)
				settle.Frame.Pick = pick
				if add(g.holding(2, mode), []Step{settle}); command == "NACK" {
					add(g.holding(2, mode), []Step{settle}, g.replacingConsumer())
				}
			}
		}
	}
	for _, end := range ends {
		add(besideTransaction(session.Send(0, queue), end[0], end[1]))
	}
	return existing(sessions)
}

// besideTransaction stages a frame in one of two transactions, and ends the other first.
func besideTransaction(staged Step, otherEnd, ownEnd string) []Step {
	conn := session.Conn(staged)
	staged.Frame.Set("transaction", scenario.Literal("t1"))
	return []Step{
		session.Frame(conn, "BEGIN", "transaction", "t1"), session.Frame(conn, "BEGIN", "transaction", "t2"), staged,
		session.Frame(conn, otherEnd, "transaction", "t2"), session.Frame(conn, ownEnd, "transaction", "t1"),
	}
}

func (g *Generator) consumer() int { return g.LeastPeers() - 1 }

// holding returns the steps after which the consumer has so many open deliveries.
func (g *Generator) holding(deliveries int, mode string) []Step {
	return slices.Concat(
		[]Step{session.Subscribe(g.consumer(), "s0", queue, mode)},
		slices.Repeat([]Step{session.Send(0, queue)}, deliveries),
		[]Step{{Do: scenario.Await, Of: scenario.ModelConns[g.consumer()], Count: deliveries}},
	)
}

// replacingConsumer returns the steps that bring back what a NACK has not discarded.
func (g *Generator) replacingConsumer() []Step {
	conn := g.consumer()
	return []Step{session.Frame(conn, "DISCONNECT"), session.Frame(conn, "CONNECT"), session.Subscribe(conn, "s0", queue, "auto")}
}
