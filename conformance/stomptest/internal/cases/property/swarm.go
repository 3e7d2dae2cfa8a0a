package property

import (
	"maps"
	"math"
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
)

// A swarm is the part of the protocol that one session draws from. Features get in each other's way: a session that often commits
// never has a long transaction. So each session leaves out some at random, and weighs the others anew (Groce and others, "Swarm
// Testing", ISSTA 2012).
type swarm struct {
	abilities
	length  int
	weights map[string]int // by op
	dests   []int
	modes   []string
	// The shares of the moves that have each feature, where they can.
	transacted, bare, named, suffixed, receipts, headers, bodies, sized, counted, framed float64
	mostCount, largest                                                                   int
	heavy                                                                                int  // how many more moves may have a large count or size
	finishes                                                                             bool // the transactions that are open at the end are committed or aborted
	subscribesFirst                                                                      bool // every connection does, to one destination; the few large messages would else come before most subscribers
	beginsFirst                                                                          bool // every connection begins a transaction
	framing                                                                              string
}

// ops are the kinds of move that are drawn, each with its usual weight.
var ops = []struct {
	op     string
	weight int
}{
	{opSend, 30},
	{opSubscribe, 16},
	{opAck, 20},
	{opNack, 6},
	{opBegin, 10},
	{opCommit, 8},
	{opAbort, 4},
	{opUnsubscribe, 6},
	{opDrop, 5},
	{opDisconnect, 3},
	{opConnect, 12},
	{opWatch, 1},
}

// plainSwarm draws which frames a session has, and leaves their texts, counts and sizes plain.
func plainSwarm(a abilities, r *rand.Rand) *swarm {
	w := &swarm{abilities: a, length: 4 + r.IntN(20), weights: map[string]int{}, transacted: 0.3 + 0.7*r.Float64(), bare: sometimes(r, 3)}
	for _, o := range ops {
		if basic := o.op == opSend || o.op == opSubscribe || o.op == opConnect; basic || r.IntN(5) < 3 {
			w.weights[o.op] = o.weight << r.IntN(3)
		}
	}
	if w.finishes = r.IntN(4) > 0; w.weights[opBegin] > 0 && r.IntN(2) == 0 {
		w.weights[opBegin] *= 4 // so that most of the session is in a transaction
	}
	// Consumers meet on few destinations.
	w.dests = generate.OneOf(r, []int{0}, []int{0}, []int{topicDest}, []int{topicDest}, []int{0, topicDest}, []int{0, 0, 1, topicDest})
	if !a.topics {
		w.dests = generate.OneOf(r, []int{0}, []int{0, 0, 1})
	}
	for _, mode := range []string{"auto", "client", "client-individual"} {
		if r.IntN(2) == 0 && newScene(a).modeKnown(mode) {
			w.modes = append(w.modes, mode)
		}
	}
	if w.modes == nil {
		w.modes = []string{"auto"}
	}
	return w
}

// largeBodies are the bounds of a session with large messages. Many brokers refuse more than 1 MiB, which ends the session before it
// has shown what they do with less.
var largeBodies = []int{128<<10 + 1, 512<<10 + 1, largestBody}

// newSwarm draws from the whole protocol.
func newSwarm(a abilities, r *rand.Rand) *swarm {
	// Each connection costs a broker more than many frames do.
	a.peers = min(a.peers, max(a.leastPeers(), generate.OneOf(r, 1, 1, 1, 1, 2, 2, 2, 3, 3, 4, maxPeers)))
	w := plainSwarm(a, r)
	w.named, w.suffixed, w.receipts = sometimes(r, 3), sometimes(r, 8), sometimes(r, 6)
	w.headers, w.bodies, w.framed = sometimes(r, 3), sometimes(r, 4), sometimes(r, 6)
	w.sized, w.counted = sometimes(r, 5), sometimes(r, 6)
	w.heavy = 1 + r.IntN(2)
	refused := func(name string) bool { return !framings[name].allowed(a) }
	if allowed := slices.DeleteFunc(slices.Sorted(maps.Keys(framings)), refused); len(allowed) > 0 {
		w.framing = generate.OneOf(r, allowed...)
	}
	// The cost of a session grows with these, so the largest are rare.
	w.mostCount, w.largest = 129, 64<<10+1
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

func (a abilities) leastPeers() int {
	if a.noLoopback {
		return 2
	}
	return 1
}

// sometimes returns a share in one of n sessions, and otherwise 0.
func sometimes(r *rand.Rand, n int) float64 {
	if r.IntN(n) > 0 {
		return 0
	}
	return 0.2 + 0.8*r.Float64()
}

// session returns moves that make sense, with the end.
func (w *swarm) session(r *rand.Rand) []move {
	var opening []move
	for conn := 0; conn < w.peers && w.subscribesFirst; conn++ {
		// Only in auto mode is a subscriber owed every message, whatever it has left unacknowledged.
		mode := generate.OneOf(r, "auto", "auto", generate.OneOf(r, w.modes...))
		opening = append(opening, move{Op: opSubscribe, Conn: conn, Dest: w.dests[len(w.dests)-1], Mode: mode})
	}
	for conn := 0; conn < w.peers && w.beginsFirst; conn++ {
		opening = append(opening, move{Op: opBegin, Conn: conn, Tx: 1})
	}
	return w.ending(w.extend(w.possible(opening), w.length, r), r)
}

// withoutPrecautions has some sessions rely on the default ack mode, some repeat a header, and some ask for a receipt of the commands
// that gave the probe none.
func withoutPrecautions(moves []move, unreceipted map[string]bool, r *rand.Rand) []move {
	defaults, insists, repeats := r.IntN(3) == 0, r.IntN(4) == 0, r.IntN(12) == 0
	return changed(moves, func(m *move) {
		m.DefaultMode = defaults && m.Mode == "auto"
		m.Repeats = repeats && m.Op == opSend && m.Headers == nil
		m.Insists = insists && unreceipted[m.command()]
	})
}

// ending adds the end. What a transaction has gathered shows only if it is committed.
func (w *swarm) ending(moves []move, r *rand.Rand) []move {
	for conn := range w.peers {
		for tx := 1; tx <= propertyTxs && w.finishes; tx++ {
			moves = append(moves, move{Op: generate.OneOf(r, opCommit, opCommit, opCommit, opAbort), Conn: conn, Tx: tx})
		}
	}
	return append(w.possible(moves), move{Op: opEnd})
}

// amount returns a count or a size. What goes wrong above some limit does so at the largest too, which is therefore the likeliest. A few
// moves of a session are enough for that, and they take most of its time.
func (w *swarm) amount(most int, r *rand.Rand) int {
	if w.heavy == 0 {
		return vary.Count(r, int(math.Sqrt(float64(most))))
	}
	w.heavy--
	if r.IntN(3) == 0 {
		return most
	}
	return max(vary.Count(r, most), vary.Count(r, most))
}

// extend adds n moves to a beginning that has no end.
func (w *swarm) extend(moves []move, n int, r *rand.Rand) []move {
	s := newScene(w.abilities)
	for _, m := range moves {
		s = s.After(m)
	}
	for range n {
		m := w.next(s, moves, r)
		s, moves = s.After(m), append(moves, m)
	}
	return moves
}

// next returns a move that makes sense in a scene.
func (w *swarm) next(s scene, before []move, r *rand.Rand) move {
	total := 0
	for _, weight := range w.weights {
		total += weight
	}
	const tries = 200
	for range tries {
		at, n := 0, r.IntN(total)
		for ; n >= w.weights[ops[at].op]; at++ {
			n -= w.weights[ops[at].op]
		}
		plain := w.draw(s, ops[at].op, r)
		// A message to a topic without subscribers shows little.
		unheard := plain.Op == opSend && plain.Dest == topicDest && !slices.ContainsFunc(s.conns[:], func(c sceneConn) bool { return c.subscribed(topicDest) })
		if !s.Allows(plain) || unheard && r.IntN(16) > 0 {
			continue
		}
		if m := w.adorn(plain, before, r); s.Allows(m) {
			return m
		}
		return plain
	}
	return move{Op: opWatch}
}

// draw returns a move of that kind, which need not make sense.
func (w *swarm) draw(s scene, op string, r *rand.Rand) move {
	m := move{Op: op, Conn: r.IntN(w.peers)}
	switch op {
	case opSubscribe:
		m.Sub, m.Dest, m.Mode = r.IntN(propertySubs), generate.OneOf(r, w.dests...), generate.OneOf(r, w.modes...)
	case opUnsubscribe:
		m.Sub, m.ByDestination = r.IntN(propertySubs), w.version == "1.0" && r.IntN(2) == 0
	case opSend:
		m.Dest = generate.OneOf(r, w.dests...)
	case opAck, opNack:
		m.Pick = r.IntN(4)
	case opBegin, opCommit, opAbort:
		m.Tx = 1 + r.IntN(propertyTxs)
	case opWatch:
		return move{Op: opWatch}
	}
	if slot := r.IntN(propertyTxs); (op == opSend || op == opAck || op == opNack) && r.Float64() < w.transacted {
		for i := range propertyTxs {
			if tx := (slot + i) % propertyTxs; s.conns[m.Conn].txs[tx] {
				m.Tx = tx + 1
			}
		}
	}
	m.Bare = m.command() != "" && op != opUnsubscribe && r.Float64() < w.bare
	return m
}

// adorn gives a move the texts, counts and sizes that the swarm has turned on.
func (w *swarm) adorn(m move, before []move, r *rand.Rand) move {
	with := func(share float64) bool { return share > 0 && r.Float64() < share }
	switch m.Op {
	case opSubscribe, opBegin:
		if with(w.named) {
			m.Name = w.id(before, r)
		}
		if with(w.counted / 8) {
			m.More = max(0, vary.Count(r, 33<<r.IntN(3)-1)-1)
		}
	case opAck, opNack:
		if with(w.counted) {
			m.More, m.Pick = max(0, vary.Count(r, mostOpen-1)-1), vary.Count(r, w.mostCount)
		}
	case opSend:
		w.adornSend(&m, with, r)
	case opDrop:
		m.Leaves = generate.OneOf(r, "", "", byClosing, byClosing, byCutting)
	}
	if m.hasDestination() && with(w.suffixed) {
		m.Suffix = vary.Text(grammar.Suffix(r))
	}
	if m.command() != "" && !m.Bare && with(w.receipts) {
		m.Receipt = vary.Text(grammar.ID(r, w.version))
	}
	if m.command() != "" && with(w.framed) && w.framing != "" && framings[w.framing].allowed(w.abilities) {
		m.Framing, m.Cut = w.framing, uint8(r.Uint32())
	}
	return m
}

// id returns a name that is now and then much like an earlier one, or the same.
func (w *swarm) id(before []move, r *rand.Rand) vary.Text {
	named := slices.DeleteFunc(slices.Clone(before), func(m move) bool { return m.Name == "" })
	if len(named) > 0 && r.IntN(3) == 0 {
		return vary.Text(grammar.Similar(r, string(generate.OneOf(r, named...).Name)))
	}
	return vary.Text(grammar.ID(r, w.version))
}

func (w *swarm) adornSend(m *move, with func(float64) bool, r *rand.Rand) {
	if with(w.headers) {
		m.Tagged = r.IntN(2) == 0
		n := r.IntN(4)
		if with(w.counted / 2) {
			n = vary.Count(r, 33)
		}
		for range n {
			m.Headers = append(m.Headers, w.header(r))
		}
	}
	if with(w.bodies) {
		m.Typed, m.Uncounted, m.Empty = r.IntN(3) == 0, r.IntN(3) == 0, r.IntN(10) == 0
		switch n := r.IntN(4); {
		case m.Empty:
		case n == 0:
			m.Body = vary.Text(generate.OneOf(r, grammar.KindsOf(grammar.BodyKinds, w.version, w.binary)...).Text)
		default:
			m.Body = vary.Text(grammar.Body(r, w.binary))
		}
	}
	if with(w.sized) && !m.Empty {
		m.Size = w.amount(w.largest, r)
	}
	if with(w.counted) {
		m.More = max(0, w.amount(w.mostCount, r)-1)
	}
}

func (w *swarm) header(r *rand.Rand) (h header) {
	if r.IntN(2) == 0 {
		h.Name = vary.Text(grammar.Name(r, w.version))
	}
	h.Value = vary.Text(grammar.Value(r, w.version, 4<<10+1))
	if r.IntN(4) == 0 {
		h.Value = vary.Text(generate.OneOf(r, grammar.KindsOf(grammar.HeaderKinds, w.version, false)...).Text)
	}
	return h
}

// mutate returns a session like one that has reached something new. other is another such session.
func (w *swarm) mutate(moves, other []move, r *rand.Rand) []move {
	isEnd := func(m move) bool { return m.Op == opEnd }
	moves, other = slices.DeleteFunc(slices.Clone(moves), isEnd), slices.DeleteFunc(slices.Clone(other), isEnd)
	for _, m := range moves {
		w.peers = min(maxPeers, max(w.peers, m.Conn+1))
	}
	for range 1 + r.IntN(3) {
		moves = w.possible(moves)
		at := r.IntN(len(moves) + 1)
		head, tail := moves[:at:at], moves[at:]
		n := min(len(tail), 1+r.IntN(4))
		switch r.IntN(6) {
		case 0, 1:
			moves = append(w.extend(head, 1+r.IntN(4), r), tail...)
		case 2:
			moves = append(head, tail[n:]...)
		case 3:
			moves = append(head, other[r.IntN(len(other)+1):]...)
		case 4:
			// What a broker gets right once it may get wrong when a counter or a buffer has filled.
			moves = slices.Concat(head, slices.Repeat(tail[:n], 1+vary.Count(r, 16)), tail)
		default:
			moves = changed(moves, func(m *move) { *m = w.adorn(*m, nil, r) })
		}
	}
	return w.ending(moves, r)
}

// fromInput returns the session that a fuzzer's bytes choose. Each move has two bytes of its own, so that a mutation changes one move
// and leaves the others.
func fromInput(input []byte, newSwarm func(*rand.Rand) *swarm) (moves []move) {
	const perMove, longest = 2, 40
	source := func() *rand.Rand {
		var pair [perMove]byte
		input = input[copy(pair[:], input):]
		return rand.New(rand.NewPCG(uint64(pair[0]), uint64(pair[1])))
	}
	w := newSwarm(source())
	// A fuzzer that follows the coverage of code needs many sessions a second.
	w.mostCount, w.largest = min(w.mostCount, 129), min(w.largest, 64<<10+1)
	for len(input) >= perMove && len(moves) < longest {
		moves = w.extend(moves, 1, source())
	}
	return w.ending(moves, source())
}
