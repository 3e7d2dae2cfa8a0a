package generator

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// doubted returns a step that makes sense only where STOMP leaves its outcome open.
func doubted(op drawer, st Step, r *rand.Rand) Step {
	st.Doubtful, st.Unordered = true, false
	if own, has := op.(doubtDrawer); has {
		return own.drawDoubt(st, r)
	}
	return st
}

// NeedsOpen reports whether the id in a step, if it has one, has to be that of an open subscription or transaction.
func NeedsOpen(st Step) bool {
	if st.Doubtful {
		return slices.ContainsFunc(AllDoubts, func(d Doubt) bool { return d.Has(st) && d.NamesOpen })
	}
	return !session.Opens(st)
}

// endingTwins ends each id that has had two SUBSCRIBEs with two UNSUBSCRIBEs. Messages behind each show what is left.
func (s *scene) endingTwins() (steps []Step) {
	for conn, c := range s.conns {
		for pair := range slices.Chunk(c.twins, 2) {
			first, shows := session.Frame(conn, "UNSUBSCRIBE", "id", pair[0].label), []Step{session.Watch}
			second := first
			second.Doubtful = true
			for _, sub := range slices.CompactFunc(pair, func(a, b subscription) bool { return a.destination == b.destination }) {
				shows = slices.Insert(shows, 0, session.Send(0, sub.destination))
			}
			steps = slices.Concat(steps, []Step{first}, shows, []Step{second}, shows)
		}
	}
	return steps
}

// A doubtful frame can harm only what is there. So a plan takes each one on a connection that has one of everything: open and ended
// subscriptions and transactions, deliveries that are settled, staged and waiting, and a neighbour with the same ids. That connection is c0,
// since the end of a session can demand a redelivery only if its own reader is on the connection that has held the message.

// everythingAtStake returns the steps before such a frame. ended is the command that has ended the transaction t1.
func everythingAtStake(mode, ended string) []Step {
	return session.Lines(
		"c1 > SUBSCRIBE id:s0 destination:{topic} ack:auto",
		"c1 > BEGIN transaction:t4",
		"c1 > SEND destination:{topic} transaction:t4",
		"c0 > SUBSCRIBE id:s0 destination:{queue} ack:"+mode,
		"c0 > SUBSCRIBE id:s1 destination:{topic} ack:auto",
		"c0 > SUBSCRIBE id:s2 destination:{topic} ack:"+mode,
		"c1 > SEND destination:{topic}",
		"c0 awaits 1",
		"c0 > UNSUBSCRIBE id:s2",
		"c1 > SEND destination:{queue} times 5",
		"c0 > ACK",
		"c0 > BEGIN transaction:t1",
		"c0 > SEND destination:{topic} transaction:t1",
		"c0 > "+ended+" transaction:t1",
		"c0 > BEGIN transaction:t2",
		"c0 > SEND destination:{topic} transaction:t2",
		"c0 > BEGIN transaction:t3",
		"c0 > SEND destination:{topic} transaction:t3",
		"c0 awaits 3",
		"c0 > ACK 2 transaction:t3",
	)
}

// nothingAtStake has a subscriber that has settled all that it got, and so is owed the next message whatever its prefetch.
func nothingAtStake(mode string) []Step {
	return session.Lines("c0 > SUBSCRIBE id:s0 destination:{topic} ack:"+mode, "c1 > SEND destination:{topic}", "c0 > ACK")
}

// usingEverything goes on with what is open, and then uses the ids that the doubtful frame may have named in vain.
var usingEverything = session.Lines(
	"c0 > SEND destination:{topic} transaction:t2",
	"c0 > COMMIT transaction:t2",
	"c0 > COMMIT transaction:t3",
	"c1 > ABORT transaction:t4",
	"c0 > BEGIN transaction:t1",
	"c0 > SEND destination:{topic} transaction:t1",
	"c0 > COMMIT transaction:t1",
	"c1 > SEND destination:{queue}",
	"c1 > SEND destination:{topic}",
	"c0 > SUBSCRIBE id:s2 destination:{topic2} ack:auto",
	"c0 > SUBSCRIBE id:s3 destination:{topic2} ack:auto",
)

// candidates returns the frames that name what [everythingAtStake] has, has had or never had. The scene tells which are doubtful.
func candidates(mode string) (all []Step) {
	for _, id := range []string{"t1", "t2", "t4"} {
		send := session.Send(0, topic)
		send.Frame.Set("transaction", scenario.Literal(id))
		all = append(all, session.Frame(0, "BEGIN", "transaction", id), session.Frame(0, "COMMIT", "transaction", id), session.Frame(0, "ABORT", "transaction", id), send)
	}
	for _, which := range []string{scenario.SettlesAgain, scenario.SettlesLate, scenario.SettlesUnknown} {
		for _, st := range []Step{session.Frame(0, "ACK"), session.Frame(0, "NACK"), session.Frame(0, "ACK", "transaction", "t2")} {
			st.Frame.Settles = which
			all = append(all, st)
		}
	}
	for _, id := range []string{"s0", "s1", "s2", "s3"} {
		all = append(all, session.Frame(0, "UNSUBSCRIBE", "id", id))
		for _, destination := range []string{queue, otherQueue, topic} {
			all = append(all, session.Subscribe(0, id, destination, "auto"))
		}
		all = append(all, session.Subscribe(0, id, otherQueue, mode))
	}
	return session.Edit(all, func(st *Step) { st.Doubtful = true })
}

// EachDoubt returns a session for each doubtful frame in each of those situations.
func (g *Generator) EachDoubt() [][]Step {
	modes := append(g.AckModes(), "", "")
	first := cmp.Or(modes[0], "auto")
	second := cmp.Or(modes[1], first)
	settling := slices.DeleteFunc(candidates(first), func(st Step) bool { return st.Frame.Settles == "" })
	return slices.Concat(
		g.behind(everythingAtStake(first, "ABORT"), candidates(first), 1),
		g.behind(nothingAtStake(first), settling, 1),
		// A frame that lowers a count by mistake may do harm only the second or third time.
		g.behind(everythingAtStake(second, "COMMIT"), candidates(second), Few),
	)
}

// behind returns a session for each of some frames that is doubtful behind those steps, and another that ends the twins it has made.
func (g *Generator) behind(before, frames []Step, times int) (sessions [][]Step) {
	before = possible(g.Abilities, before)
	for _, st := range frames {
		s := newScene(g.Abilities, before...)
		if !s.tryTake(st) {
			continue
		}
		steps := slices.Concat(before, slices.Repeat([]Step{st}, times), usingEverything)
		sessions = append(sessions, Tidy(g.Abilities, steps))
		if ending := s.endingTwins(); ending != nil && times == 1 {
			sessions = append(sessions, Tidy(g.Abilities, append(steps, ending...)))
		}
	}
	return sessions
}
