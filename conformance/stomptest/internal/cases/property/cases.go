package property

import (
	"cmp"
	"encoding/json"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/spec"
)

// A preset is the generator with some of its choices made.
type preset struct {
	id, title string
	peers     int
	// narrow changes the swarm of each session; nil: it stays as it was drawn.
	narrow func(w *swarm, r *rand.Rand)
	// campaign narrows the swarm further, except for the inputs of go test -fuzz: a saved one has to keep its meaning.
	campaign func(w *swarm, r *rand.Rand)
	// habits change each session after it is drawn.
	habits []habit
	// plan returns the sessions that come before any that are drawn. A sample with a plan plays no others.
	plan func(*search) [][]move
	// once says that it plays only its plan, which takes long, beside all others.
	once bool
	// extendsPaths says that it draws most sessions by changing a shortest path.
	extendsPaths bool
	// recordsInterpreted says that its result lists the headers that the broker has interpreted in any session.
	recordsInterpreted bool
	// unreached are the beginnings of the ids of the laws that its sessions do not test, without STOMP-.
	unreached []string
	// slow says that it plays the sessions with a pause, once and beside all others.
	slow bool
	// comparesDestinations is for one preset only, since on a broker that renames them every session has that finding.
	comparesDestinations bool
	// perRound is how many sessions it plays in a round of a campaign, whose time belongs to the whole generator.
	perRound      int
	whole, sample bool
	plainFrames   bool // so that it does not cite the laws of framing, and a run of those laws does not play it
	needs         conformance.Needs
	anyVersion    bool // it plays in the best one only
	migrate       func(json.RawMessage, abilities) ([][]move, error)
	// settings are those that its sessions draw from.
	settings []scenario.Setting
}

func (p preset) swarm(a abilities, r *rand.Rand) *swarm {
	w := newSwarm(a, r)
	if p.plainFrames {
		w.framing, w.stream = "", false
	}
	if p.narrow != nil {
		p.narrow(w, r)
	}
	return w
}

func (p preset) laws() []string {
	all := slices.Clone(laws)
	if !p.plainFrames {
		all = append(all, framingLaws...)
	}
	if p.dropsPrecautions() {
		all = append(all, "STOMP-HDR-009", "STOMP-SUBSCRIBE-004")
	}
	if p.comparesDestinations {
		all = append(all, "STOMP-SEND-002")
	}
	return all
}

func (p preset) unreachedLaws() []string {
	return slices.DeleteFunc(p.laws(), func(law string) bool {
		return !slices.ContainsFunc(p.unreached, func(start string) bool { return strings.HasPrefix(law, "STOMP-"+start) })
	})
}

// dropsPrecautions is for the presets that only a campaign plays; see [withoutPrecautions].
func (p preset) dropsPrecautions() bool {
	return !p.sample && !p.plainFrames && p.habits == nil
}

func (p preset) asCase() conformance.Case {
	c := conformance.Case{
		ID: p.id, Title: p.title, Laws: p.laws(), Needs: p.needs, Run: p.run,
		Explores: !p.sample, Last: p.sample, Races: p.sample && p.plan == nil, Endless: p.whole, Monitored: true, Idles: p.slow || p.once,
	}
	if p.once {
		c.Waits = floodTime
	}
	c.Needs.Options = append([]string{traits.Delivery}, c.Needs.Options...)
	if !p.anyVersion {
		c.Versions = traits.AllVersions
	}
	return c
}

// laws are those that a session can find broken, besides the monitor's.
var laws = []string{
	"STOMP-CONNECT-007", "STOMP-SEND-003", "STOMP-SEND-004", "STOMP-SUBSCRIBE-001", "STOMP-SUBSCRIBE-002", "STOMP-SUBSCRIBE-005", "STOMP-SUBSCRIBE-006",
	"STOMP-SUBSCRIBE-007", "STOMP-SUBSCRIBE-008", "STOMP-SUBSCRIBE-010", "STOMP-UNSUBSCRIBE-002", "STOMP-UNSUBSCRIBE-003", "STOMP-NACK-002",
	"STOMP-TX-003", "STOMP-TX-004", "STOMP-TX-005", "STOMP-RECEIPT-001", "STOMP-ERROR-004", judge.RefusalLaw,
}

// framingLaws are those about how frames are written, or cut off.
var framingLaws = []string{"STOMP-FRAME-001", "STOMP-FRAME-006", "STOMP-FRAME-010", "STOMP-FRAME-012", "STOMP-WS-001", "STOMP-WS-003"}

// sampled is how many sessions a plain run ends with.
const sampled = 60

// Cases are sessions that are generated from the run's seed, judged by the broker model and the monitor, and made as small as they can
// be when the target does what those do not allow.
func Cases() []conformance.Case {
	over := func(name, title string, peers int) conformance.Case {
		return preset{
			id: "stomp/server/property/" + name, title: title, peers: peers, perRound: 4, plainFrames: true, needs: conformance.Needs{Options: []string{traits.Loopback}},
			narrow: func(w *swarm, _ *rand.Rand) { w.peers = peers },
		}.asCase()
	}
	return []conformance.Case{
		over("one-connection", "generated sessions over one connection do what the model allows", 1),
		over("two-connections", "generated sessions over two connections do what the model allows", 2),
		over("three-connections", "generated sessions over three connections do what the model allows", 3),
		ageCase(), // before the samples, which leave out what it finds
		// The first sample that has a failure names it, and the shortest sessions name it best.
		preset{
			id: "stomp/server/varied/paths", title: "the shortest sessions that repeat a step, or in which others leave, do what the model allows",
			peers: maxPeers, sample: true, plainFrames: true, anyVersion: true, plan: (*search).sampleOfPlans,
		}.asCase(),
		preset{
			id: "stomp/server/varied/sessions", title: "a sample of generated sessions does what the model allows", peers: 3, sample: true, anyVersion: true,
		}.asCase(),
	}
}

// sampleOfPlans returns the planned sessions that a plain run has the time for, and that leave nothing to a race.
func (x *search) sampleOfPlans() [][]move {
	modes := x.ackModes()
	sessions := x.shortestPaths(modes[:min(1, len(modes))], rankAck)
	// A broker that is known not to outlive its clients would only show that again.
	if !x.shared.Earlier.Breaks("STOMP-DISCONNECT-004") {
		for _, how := range []string{byClosing, "", byRefusal} {
			sessions = append(sessions, x.amidVisitors(2, move{Leaves: how}))
		}
		sessions = append(sessions, x.besideConsumer(move{Leaves: byRefusal}))
	}
	// What needs a feature that other cases have found broken would be left out, after seconds of waiting and shrinking.
	for _, f := range plainFeatures {
		if slices.Contains([]string{"transaction", "NACK", "UNSUBSCRIBE"}, f.Family) && x.shared.Earlier.Breaks(f.Laws...) {
			sessions = slices.DeleteFunc(sessions, f.in)
		}
	}
	return slices.DeleteFunc(sessions, func(moves []move) bool { return moves == nil })
}

// Generators are those that only a campaign runs.
func Generators() (cases []conformance.Case) {
	texts := func(w *swarm, _ *rand.Rand) {
		w.only(opSend, opSubscribe, opAck, opDrop, opConnect)
		w.headers, w.bodies, w.framed = 0.8, 0.8, 0.5
	}
	for _, p := range []preset{
		{
			id: "sessions", title: "sessions that are drawn from the whole protocol do what the model allows", peers: maxPeers, whole: true,
			campaign: func(w *swarm, _ *rand.Rand) {
				// Only the first SENDs of a session get large counts, and they seldom come after a BEGIN by chance.
				if w.txs && w.counted > 0 && w.weights[opBegin] > 0 && w.finishes {
					w.beginsFirst, w.transacted = true, 1
				}
			},
		},
		{
			id: "messages", title: "generated headers and bodies, in any pieces, arrive unchanged", peers: 2, perRound: 4,
			comparesDestinations: true, narrow: texts, migrate: migrating(storedMessages.session),
		},
		{
			id: "websocket", title: "generated messages in WebSocket fragments arrive unchanged", peers: 2, perRound: 4, anyVersion: true,
			needs: conformance.Needs{Transports: []string{"ws", "wss"}}, migrate: migrating(storedMessages.session),
			narrow: func(w *swarm, r *rand.Rand) {
				texts(w, r)
				w.framing = generate.OneOf(r, "fragments", "ping", "eols")
			},
		},
		{
			id: "acks", title: "valid ACKs and NACKs are accepted in any order, and settle their messages", peers: 3, perRound: 4,
			needs: conformance.Needs{Options: []string{traits.Acks}}, migrate: migrating(storedConsumer.session),
			narrow: func(w *swarm, _ *rand.Rand) {
				w.weights[opAck] += 20
				w.only(opSend, opSubscribe, opAck, opNack, opUnsubscribe, opDrop, opConnect)
				w.dests, w.modes = []int{0}, []string{"client", "client-individual", "client", "client-individual", "auto"}
			},
			campaign: func(w *swarm, r *rand.Rand) {
				if w.txs && r.IntN(2) == 0 {
					w.weights[opBegin], w.weights[opAbort], w.weights[opCommit] = 20, 8, 8
					w.length, w.transacted, w.finishes = w.length+8, 0.6, false
				}
			},
		},
		{
			id: "deliveries", title: "messages of any size reach any number of subscribers, in any ack mode and with transactions", peers: maxPeers, perRound: 1,
			migrate: migrating(storedWorkload.session),
			narrow: func(w *swarm, r *rand.Rand) {
				w.only(opSend, opSubscribe, opAck, opBegin, opCommit)
				w.peers, w.sized, w.counted, w.heavy = 2+r.IntN(maxPeers-1), 0.5, 0, 3
				w.subscribesFirst, w.largest = true, generate.OneOf(r, largeBodies...)
			},
			campaign: func(w *swarm, r *rand.Rand) {
				if w.topics && r.IntN(2) == 0 {
					w.dests = []int{topicDest} // only there does a broker have to copy a large message
				}
			},
		},
		{
			id: "words", title: "the headers, bodies and ids of real applications arrive unchanged", peers: 2, perRound: 12, anyVersion: true,
			habits: []habit{application.usesWords}, recordsInterpreted: true,
			narrow: func(w *swarm, _ *rand.Rand) {
				w.unadorned()
				w.weights[opSend] *= 2
				w.subscribesFirst = true
			},
		},
		{
			id: "related", title: "ids and names that are much alike are kept apart", peers: 2, perRound: 12, anyVersion: true,
			habits: []habit{application.relatesValues}, unreached: []string{"NACK", "FRAME-001"},
			narrow: func(w *swarm, r *rand.Rand) {
				w.unadorned()
				w.only(opSend, opSubscribe, opAck, opBegin, opCommit, opAbort)
				w.weights[opSubscribe], w.weights[opUnsubscribe], w.modes = 80, 30, append(w.modes, "auto")
				// A subscription that has wrongly ended shows only where no other takes over its messages.
				w.dests = []int{0, 1}
				if w.topics && r.IntN(3) > 0 {
					w.dests = []int{topicDest}
				}
			},
		},
		{
			id: "many", title: "the last of many subscriptions, transactions or headers works like the first", peers: 2, perRound: 6, anyVersion: true,
			habits: []habit{application.hasMany}, unreached: []string{"NACK", "FRAME-001"},
			narrow: func(w *swarm, _ *rand.Rand) {
				w.unadorned()
				w.only(opSend, opSubscribe, opAck, opBegin, opCommit)
				w.length, w.subscribesFirst = min(w.length, 6), true
			},
		},
		{
			id: "hurried", title: "a subscription ends although its client waits for no receipt", peers: 2, perRound: 3, anyVersion: true,
			habits:    []habit{application.hurries},
			unreached: []string{"NACK", "FRAME-001", "TX", "SEND-003", "SUBSCRIBE-005", "SUBSCRIBE-006", "SUBSCRIBE-007"},
			narrow: func(w *swarm, _ *rand.Rand) {
				w.unadorned()
				w.only(opSend, opSubscribe)
				w.modes = []string{"auto"}
				w.weights[opSubscribe], w.weights[opUnsubscribe], w.length = 80, 60, min(w.length, 8)
			},
		},
		{
			id: "repeats", title: "a step works the second time, and after any other, as it did at first", peers: 3, perRound: 8, plainFrames: true,
			habits: []habit{application.repeatsSteps}, extendsPaths: true,
			plan:   (*search).repetitions,
			narrow: func(w *swarm, _ *rand.Rand) { w.counted, w.length = 0, min(w.length, 12) },
		},
		{
			id: "bystanders", title: "subscribers lose nothing when others leave or are refused", peers: maxPeers, perRound: 8,
			plainFrames: true, anyVersion: true, habits: []habit{application.hasVisitors}, plan: (*search).departures,
			narrow: func(w *swarm, r *rand.Rand) {
				w.unadorned()
				w.peers, w.length, w.subscribesFirst = 3, min(w.length, 12), true
				w.weights[opDrop] = 10
				if w.topics && r.IntN(3) > 0 {
					w.dests = []int{0, topicDest, topicDest}
				}
			},
		},
		{
			id: "overflow", title: "subscribers lose nothing when others stop reading", peers: maxPeers, plainFrames: true, anyVersion: true,
			plan: (*search).overflow, once: true,
			unreached: []string{"NACK", "TX", "UNSUBSCRIBE", "SEND-003", "SUBSCRIBE-005", "SUBSCRIBE-006", "SUBSCRIBE-007", "SUBSCRIBE-008"},
		},
		{
			id: "pauses", title: "a session goes on correctly after a pause, unless the broker ends it", peers: 2, slow: true, plainFrames: true, anyVersion: true,
			unreached: []string{"NACK", "SEND-003"},
		},
	} {
		p.id = "stomp/server/fuzz/" + p.id
		cases = append(cases, p.asCase())
	}
	return append(cases, growthCase())
}

// unadorned leaves texts, counts and sizes to a habit.
func (w *swarm) unadorned() {
	w.named, w.suffixed, w.receipts, w.headers, w.bodies, w.sized, w.counted = 0, 0, 0, 0, 0, 0, 0
	w.length = min(w.length, longSession)
}

// only leaves a swarm no other kinds of move.
func (w *swarm) only(kept ...string) {
	maps.DeleteFunc(w.weights, func(op string, _ int) bool { return !slices.Contains(kept, op) })
}

func abilitiesOf(s *check.T, conns int) abilities {
	v := cmp.Or(s.Version(), s.Best())
	return abilities{
		peers: conns, version: v, acks: s.Has(traits.Acks), individual: s.Has(traits.ClientIndividual) && v != "1.0",
		nack: s.Has(traits.Nack) && s.Has(traits.Acks) && v != "1.0", txs: s.Has(traits.Transactions), topics: s.Has(traits.Topics),
		reorders: s.Known.Reorders, noLoopback: !s.Has(traits.Loopback), binary: s.Has(traits.BinaryBodies) && v != "1.0",
		stream: s.Has(traits.ByteStream), webSocket: strings.HasPrefix(s.Target().Scheme, "ws"), maxBody: s.Known.MaxBody, maxHeader: s.Known.MaxHeader,
		maxHeaders: s.Known.MaxHeaders, beats: s.Has(traits.HeartBeats) && v != "1.0", floods: s.OnThisMachine() && s.MakesUpNames(),
	}
}

// untested returns the laws that no session can break on this target.
func (a abilities) untested(s *check.T) (untested []string) {
	// Only redelivery shows whether a message is settled.
	settles := a.acks && s.Has(traits.Redelivery)
	drawn := s.Input() == nil
	for law, tested := range map[string]bool{
		"STOMP-SUBSCRIBE-005": settles, "STOMP-SUBSCRIBE-006": settles && !a.reorders, "STOMP-SUBSCRIBE-007": settles && a.individual,
		"STOMP-SUBSCRIBE-008": settles, "STOMP-NACK-002": settles && a.nack, "STOMP-TX-004": settles && a.txs,
		"STOMP-TX-003": a.txs, "STOMP-TX-005": a.txs, "STOMP-RECEIPT-001": s.Has(traits.Receipts),
		"STOMP-HDR-009": drawn && a.version != "1.0", "STOMP-SUBSCRIBE-004": drawn && settles && a.version != "1.0",
		"STOMP-ERROR-004": false, // it needs an ERROR, which valid frames do not get
		"STOMP-SEND-002":  a.version == "1.2", "STOMP-FRAME-006": a.version == "1.2", "STOMP-FRAME-010": a.version != "1.0", "STOMP-FRAME-012": a.stream,
		"STOMP-WS-001": a.webSocket, "STOMP-WS-003": a.webSocket,
	} {
		if !tested {
			untested = append(untested, law)
		}
	}
	if catalogue, err := spec.Load(); err == nil {
		for _, id := range laws {
			if law, _ := catalogue.Law(id); !law.AppliesTo(a.version) {
				untested = append(untested, id)
			}
		}
	}
	return untested
}
