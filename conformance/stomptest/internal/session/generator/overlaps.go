package generator

import (
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// Overlaps returns the shortest sessions in which a frame could act on more or less than it names: an ACK or NACK beside another open
// delivery, and the end of a transaction beside another open one. That takes five or six particular steps in a row, which draws seldom give.
func (g *Generator) Overlaps() (sessions [][]Step) {
	sessions = g.overlappingTransactions()
	for _, mode := range g.AckModes() {
		for _, command := range []string{"NACK", "ACK"} {
			for _, pick := range []int{1, 0} {
				settle := session.Frame(g.consumer(), command)
				settle.Frame.Pick = pick
				steps := append(g.holding(2, mode), settle)
				if sessions = append(sessions, ifPossible(g.Abilities, steps)); command == "NACK" {
					sessions = append(sessions, ifPossible(g.Abilities, slices.Concat(steps, g.replacingConsumer())))
				}
			}
		}
	}
	return existing(sessions)
}

// overlappingTransactions stages a frame in one of two transactions, and ends the other first and in the opposite way.
func (g *Generator) overlappingTransactions() (sessions [][]Step) {
	for _, ends := range [][2]string{{"COMMIT", "ABORT"}, {"ABORT", "COMMIT"}} {
		around := func(staged Step) []Step {
			conn := session.Conn(staged)
			staged.Frame.Set("transaction", scenario.Literal("t1"))
			return []Step{
				session.Frame(conn, "BEGIN", "transaction", "t1"), session.Frame(conn, "BEGIN", "transaction", "t2"), staged,
				session.Frame(conn, ends[0], "transaction", "t2"), session.Frame(conn, ends[1], "transaction", "t1"),
			}
		}
		sessions = append(sessions, ifPossible(g.Abilities, around(session.Send(0, queue))))
		for _, mode := range g.AckModes() {
			steps := slices.Concat(g.holding(1, mode), around(session.Frame(g.consumer(), "ACK")))
			sessions = append(sessions, ifPossible(g.Abilities, steps))
		}
	}
	return sessions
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
