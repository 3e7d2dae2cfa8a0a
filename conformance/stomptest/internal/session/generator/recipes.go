package generator

import (
	"math/rand/v2"

	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A Recipe is the generator with some of its choices made. The zero one draws from the whole protocol.
type Recipe struct {
	// narrow changes the swarm of each session.
	narrow func(w *swarm, r *rand.Rand)
	// campaign narrows the swarm further, except for the inputs of go test -fuzz.
	campaign func(w *swarm, r *rand.Rand)
	// habit changes each session after it is drawn.
	habit habit
	// anyHabit gives a third of the sessions of a campaign one or two.
	anyHabit bool
	// extendsPaths says that it draws most sessions by changing a shortest path.
	extendsPaths bool
}

// Whole draws from the whole protocol.
var Whole = Recipe{anyHabit: true, campaign: func(w *swarm, r *rand.Rand) {
	// Only the first SENDs of a session get large counts, and they seldom come after a BEGIN by chance.
	if w.Txs && w.counted > 0 && w.weights["BEGIN"] > 0 && w.finishes {
		w.beginsFirst, w.transacted = true, 1
	}
	w.doubts = sometimes(r, 8) / 4
	w.weigh(otherKinds, r)
}}

// Over uses all of so many connections.
func Over(peers int) Recipe {
	return Recipe{narrow: func(w *swarm, _ *rand.Rand) { w.Peers = peers }}
}

func texts(w *swarm, _ *rand.Rand) {
	w.only("SEND", "SUBSCRIBE", "ACK", opDrop, "CONNECT")
	w.headers, w.bodies, w.framed = 0.8, 0.8, 0.5
}

// Messages have headers and bodies, in any pieces.
var Messages = Recipe{narrow: texts, campaign: func(w *swarm, r *rand.Rand) {
	if r.IntN(2) == 0 {
		w.suffixed = 1 // a destination is a text too, and elsewhere few sessions vary it
	}
}}

// Fragments are [Messages] in the pieces that a WebSocket has.
var Fragments = Recipe{narrow: func(w *swarm, r *rand.Rand) {
	texts(w, r)
	w.framing = generate.OneOf(r, "fragments", "ping", "eols")
}}

// Acks settles the messages of one queue in any order.
var Acks = Recipe{
	narrow: func(w *swarm, _ *rand.Rand) {
		w.weights["ACK"] += 20
		w.only("SEND", "SUBSCRIBE", "ACK", "NACK", "UNSUBSCRIBE", opDrop, "CONNECT")
		w.destinations, w.modes = []string{queue}, []string{"client", "client-individual", "client", "client-individual", "auto"}
	},
	campaign: func(w *swarm, r *rand.Rand) {
		if w.Txs && r.IntN(2) == 0 {
			w.weights["BEGIN"], w.weights["ABORT"], w.weights["COMMIT"] = 20, 8, 8
			w.length, w.transacted, w.finishes = w.length+8, 0.6, false
		}
	},
}

// Overlapping settles messages while two transactions are open.
var Overlapping = Recipe{narrow: func(w *swarm, r *rand.Rand) {
	Acks.narrow(w, r)
	w.unadorned()
	w.Peers, w.subscribesFirst, w.beginsFirst, w.finishes = w.LeastPeers(), true, true, false
	w.weights["BEGIN"], w.weights["ABORT"], w.weights["COMMIT"] = 40, 10, 10
}}

// Deliveries sends messages of any size to any number of subscribers.
var Deliveries = Recipe{
	narrow: func(w *swarm, r *rand.Rand) {
		w.only("SEND", "SUBSCRIBE", "ACK", "BEGIN", "COMMIT")
		w.Peers, w.sized, w.counted, w.heavy = 2+r.IntN(session.MaxPeers-1), 0.5, 0, 3
		w.subscribesFirst, w.largest = true, generate.OneOf(r, largeBodies...)
	},
	campaign: func(w *swarm, r *rand.Rand) {
		if w.Topics && r.IntN(2) == 0 {
			w.destinations = []string{topic} // only there does a broker have to copy a large message
		}
	},
}

// Words has the headers, bodies and ids of real applications.
var Words = Recipe{habit: application.usesWords, narrow: func(w *swarm, _ *rand.Rand) {
	w.unadorned()
	w.weights["SEND"] *= 2
	w.subscribesFirst = true
}}

// Related has ids and names that are much alike.
var Related = Recipe{habit: application.relatesValues, narrow: func(w *swarm, r *rand.Rand) {
	w.unadorned()
	w.only("SEND", "SUBSCRIBE", "ACK", "BEGIN", "COMMIT", "ABORT")
	w.weights["SUBSCRIBE"], w.weights["UNSUBSCRIBE"], w.modes = 80, 30, append(w.modes, "auto")
	// A subscription that has wrongly ended shows only where no other takes over its messages.
	w.destinations = []string{queue, otherQueue}
	if w.Topics && r.IntN(3) > 0 {
		w.destinations = []string{topic}
	}
}}

// Many has many subscriptions, transactions or headers.
var Many = Recipe{habit: application.hasMany, narrow: func(w *swarm, _ *rand.Rand) {
	w.unadorned()
	w.only("SEND", "SUBSCRIBE", "ACK", "BEGIN", "COMMIT")
	w.length, w.subscribesFirst = min(w.length, 6), true
}}

// Hurried ends subscriptions without a receipt.
var Hurried = Recipe{habit: application.hurries, narrow: func(w *swarm, _ *rand.Rand) {
	w.unadorned()
	w.only("SEND", "SUBSCRIBE")
	w.modes = []string{"auto"}
	w.weights["SUBSCRIBE"], w.weights["UNSUBSCRIBE"], w.length = 80, 60, min(w.length, 8)
}}

// Repeats takes steps a second time.
var Repeats = Recipe{habit: application.repeatsSteps, extendsPaths: true, narrow: func(w *swarm, _ *rand.Rand) {
	w.counted, w.length = 0, min(w.length, 12)
}}

// Bystanders has others leave, or be refused.
var Bystanders = Recipe{habit: application.hasVisitors, narrow: func(w *swarm, r *rand.Rand) {
	w.unadorned()
	w.Peers, w.length, w.subscribesFirst = 3, min(w.length, 12), true
	w.weights[opDrop] = 10
	if w.Topics && r.IntN(3) > 0 {
		w.destinations = []string{queue, topic, topic}
	}
}}

// Doubts has the steps whose outcome STOMP leaves open.
var Doubts = Recipe{narrow: func(w *swarm, r *rand.Rand) {
	w.unadorned()
	w.doubts, w.length, w.subscribesFirst = generate.OneOf(r, 0.1, 0.25, 0.4), min(w.length, 16), true
	w.weights["SUBSCRIBE"] *= 2 // few of those that are drawn have the id of an open subscription
}}
