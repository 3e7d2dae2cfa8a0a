package generator

import (
	"maps"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A swarm is the part of the protocol that one session draws from. Features get in each other's way: a session that often commits
// never has a long transaction. So each session leaves out some at random, and weighs the others anew.
type swarm struct {
	session.Abilities
	length       int
	weights      map[string]int // by the name of the operation
	destinations []string
	modes        []string
	// The shares of the steps that have each feature, where they can.
	transacted, bare, doubts, named, suffixed, receipts, headers, bodies, sized, counted, framed float64

	mostCount, largest int
	heavy              int  // how many more steps may have a large count or size
	finishes           bool // the transactions that are open at the end are committed or aborted
	subscribesFirst    bool // every connection does, to one destination; the few large messages would else come before most subscribers
	beginsFirst        bool // every connection begins a transaction
	framing            string
}

const queue, otherQueue, topic = session.Queue, session.OtherQueue, session.Topic

// plainSwarm draws which frames a session has, and leaves their texts, counts and sizes plain.
func plainSwarm(a session.Abilities, r *rand.Rand) *swarm {
	w := &swarm{Abilities: a, length: 4 + r.IntN(20), weights: map[string]int{}, transacted: 0.3 + 0.7*r.Float64(), bare: sometimes(r, 3)}
	w.weigh(kindsOfInputs, r)
	if w.finishes = r.IntN(4) > 0; w.weights["BEGIN"] > 0 && r.IntN(2) == 0 {
		w.weights["BEGIN"] *= 4 // so that most of the session is in a transaction
	}
	// Consumers meet on few destinations.
	w.destinations = generate.OneOf(r, [][]string{{queue}, {queue}, {topic}, {topic}, {queue, topic}, {queue, queue, otherQueue, topic}}...)
	if !a.Topics {
		w.destinations = generate.OneOf(r, []string{queue}, []string{queue, queue, otherQueue})
	}
	for _, mode := range []string{"auto", "client", "client-individual"} {
		if r.IntN(2) == 0 && a.HasMode(mode) {
			w.modes = append(w.modes, mode)
		}
	}
	if w.modes == nil {
		w.modes = []string{"auto"}
	}
	return w
}

// weigh gives most of some operations a weight.
func (w *swarm) weigh(some []kind, r *rand.Rand) {
	for _, k := range some {
		if basic := k.name == "SEND" || k.name == "SUBSCRIBE" || k.name == "CONNECT"; k.weight > 0 && (basic || r.IntN(5) < 3) {
			w.weights[k.name] = k.weight << r.IntN(3)
		}
	}
}

// largeBodies are the bounds of a session with large messages. Many brokers refuse more than 1 MiB, which ends the session before it
// has shown what they do with less.
var largeBodies = []int{128<<10 + 1, 512<<10 + 1, largestBody}

// What a session has at most, unless it is one of the rare large ones.
const usualCount, usualSize = 129, 64<<10 + 1

// newSwarm draws from the whole protocol.
func newSwarm(a session.Abilities, r *rand.Rand) *swarm {
	// Each connection costs a broker more than many frames do.
	a.Peers = min(a.Peers, max(a.LeastPeers(), generate.OneOf(r, 1, 1, 1, 1, 2, 2, 2, 3, 3, 4, session.MaxPeers)))
	w := plainSwarm(a, r)
	w.named, w.suffixed, w.receipts = sometimes(r, 3), sometimes(r, 8), sometimes(r, 6)
	w.headers, w.bodies, w.framed = sometimes(r, 3), sometimes(r, 4), sometimes(r, 6)
	w.sized, w.counted = sometimes(r, 5), sometimes(r, 6)
	w.heavy = 1 + r.IntN(2)
	if allowed := slices.DeleteFunc(slices.Clone(scenario.Framings), func(name string) bool { return !a.Frames(name) }); len(allowed) > 0 {
		w.framing = generate.OneOf(r, allowed...)
	}
	// The cost of a session grows with these, so the largest are rare.
	w.mostCount, w.largest = usualCount, usualSize
	switch n := r.IntN(96); {
	case n == 0:
		w.mostCount, w.heavy = 1025, 1
	case n < 7:
		w.largest = largeBodies[n%len(largeBodies)]
	case n == 7:
		w.length = 100 + r.IntN(200)
	}
	return w
}

// sometimes returns a share in one of n sessions, and otherwise 0.
func sometimes(r *rand.Rand, n int) float64 {
	if r.IntN(n) > 0 {
		return 0
	}
	return 0.2 + 0.8*r.Float64()
}

// with is true for that share of the calls. For a share of 0 it draws nothing.
func with(share float64, r *rand.Rand) bool { return share > 0 && r.Float64() < share }

// unadorned leaves texts, counts and sizes to a habit.
func (w *swarm) unadorned() {
	w.named, w.suffixed, w.receipts, w.headers, w.bodies, w.sized, w.counted = 0, 0, 0, 0, 0, 0, 0
	w.length = min(w.length, Long)
}

// only leaves a swarm no other operations.
func (w *swarm) only(kept ...string) {
	maps.DeleteFunc(w.weights, func(name string, _ int) bool { return !slices.Contains(kept, name) })
}

// session returns steps that make sense.
func (w *swarm) session(r *rand.Rand) []Step {
	var opening []Step
	for conn := 0; conn < w.Peers && w.subscribesFirst; conn++ {
		// Only in auto mode is a subscriber owed every message, whatever it has left unacknowledged.
		mode := generate.OneOf(r, "auto", "auto", generate.OneOf(r, w.modes...))
		opening = append(opening, session.Subscribe(conn, "s0", w.destinations[len(w.destinations)-1], mode))
	}
	for conn := 0; conn < w.Peers && w.beginsFirst; conn++ {
		opening = append(opening, session.Frame(conn, "BEGIN", "transaction", "t1"))
	}
	return w.ending(w.extend(possible(w.Abilities, opening), w.length, r), r)
}

// ending brings out what a session has left open. What a transaction has gathered shows only if it is committed.
func (w *swarm) ending(steps []Step, r *rand.Rand) []Step {
	for conn := 0; conn < w.Peers && w.finishes; conn++ {
		for _, id := range transactionIDs {
			steps = append(steps, session.Frame(conn, generate.OneOf(r, "COMMIT", "COMMIT", "COMMIT", "ABORT"), "transaction", id))
		}
	}
	steps = possible(w.Abilities, steps)
	// Twins that stay are owed messages at the end, and those that are ended must get none.
	if w.doubts > 0 && r.IntN(3) > 0 {
		return possible(w.Abilities, append(steps, newScene(w.Abilities, steps...).endingTwins()...))
	}
	return steps
}

// extend adds n steps.
func (w *swarm) extend(steps []Step, n int, r *rand.Rand) []Step {
	s := newScene(w.Abilities, steps...)
	for range n {
		steps = append(steps, w.next(s, steps, r))
	}
	return steps
}

// next returns a step that makes sense, and has the scene take it.
func (w *swarm) next(s *scene, before []Step, r *rand.Rand) Step {
	total := 0
	for _, weight := range w.weights {
		total += weight
	}
	const tries = 200
	for range tries {
		at, n := 0, r.IntN(total)
		for ; n >= w.weights[kinds[at].name]; at++ {
			n -= w.weights[kinds[at].name]
		}
		plain := w.draw(s, kinds[at].operation.(drawer), r)
		// A message to a topic without subscribers shows little.
		unheard := plain.Sends("SEND") && session.Destination(plain) == topic && !s.subscribed(topic)
		if !s.allows(plain) || unheard && r.IntN(16) > 0 {
			continue
		}
		if st := w.adorn(plain, before, r); s.tryTake(st) {
			return st
		}
		s.take(plain)
		return plain
	}
	return session.Watch
}

// draw returns a step of an operation, which need not make sense.
func (w *swarm) draw(s *scene, op drawer, r *rand.Rand) Step {
	conn := r.IntN(w.Peers)
	st := op.draw(w, conn, r)
	if st.Do == scenario.Wait {
		return st
	}
	if first := r.IntN(len(transactionIDs)); st.Sends("SEND", "ACK", "NACK") && r.Float64() < w.transacted {
		for i := range transactionIDs {
			if id := transactionIDs[(first+i)%len(transactionIDs)]; slices.Contains(s.conns[conn].transactions, id) {
				st.Frame.Set("transaction", scenario.Literal(id))
			}
		}
	}
	st.Unordered = mayAskReceipt(st) && !st.Sends("UNSUBSCRIBE") && r.Float64() < w.bare
	if with(w.doubts, r) {
		return doubted(op, st, r)
	}
	return st
}

func mayAskReceipt(st Step) bool {
	return st.Do == scenario.Send && !session.IsRaw(st) && !session.Connects(st) && !session.IsVisit(st)
}

// mutate returns a session like one that has reached something new. another returns a second such session, which few mutations need.
func (w *swarm) mutate(steps []Step, another func() []Step, r *rand.Rand) []Step {
	w.Peers = max(w.Peers, session.Peers(steps))
	for range 1 + r.IntN(3) {
		steps = possible(w.Abilities, steps)
		at := r.IntN(len(steps) + 1)
		head, tail := steps[:at:at], steps[at:]
		n := min(len(tail), 1+r.IntN(4))
		switch r.IntN(6) {
		case 0, 1:
			steps = append(w.extend(head, 1+r.IntN(4), r), tail...)
		case 2:
			steps = append(head, tail[n:]...)
		case 3:
			other := another()
			steps = append(head, other[r.IntN(len(other)+1):]...)
		case 4:
			// What a broker gets right once it may get wrong when a counter or a buffer has filled.
			steps = slices.Concat(head, slices.Repeat(tail[:n], 1+vary.Count(r, 16)), tail)
		default:
			steps = session.Edit(steps, func(st *Step) { *st = w.adorn(*st, nil, r) })
		}
	}
	return w.ending(steps, r)
}
