package property

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
	"github.com/assay/assay/conformance/stomptest/internal/session/guide"
	"github.com/assay/assay/conformance/stomptest/internal/session/stored"
	"github.com/assay/assay/spec"
)

// A preset is the generator with some of its choices made.
type preset struct {
	id, title string
	peers     int
	recipe    generator.Recipe
	// plan returns the sessions that come before any that are drawn. A sample with a plan plays no others.
	plan func(*search) [][]step
	// once says that it plays only its plan, which takes long, beside all others.
	once bool
	// recordsInterpreted says that its result lists the headers that the broker has interpreted in any session.
	recordsInterpreted bool
	// unreached are the beginnings of the ids of the laws that its sessions do not test, without STOMP-.
	unreached []string
	// slow says that it plays the sessions with a pause, once and beside all others.
	slow bool
	// comparesDestinations is for one preset only, since on a broker that renames them every session has that finding.
	comparesDestinations bool
	// hasDoubts says that its sessions may have doubtful frames. Only behind one of those are destinations compared, which is no test of
	// their law.
	hasDoubts bool
	// share, if not 0, says that it opens a campaign with its plan and plays until the end, with one in so many of the sessions that run at
	// a time.
	share int
	// perRound is how many sessions it plays in a round of a campaign, whose time belongs to the whole generator.
	perRound      int
	whole, sample bool
	plainFrames   bool // so that it does not cite the laws of framing, and a run of those laws does not play it
	needs         conformance.Needs
	anyVersion    bool          // it plays in the best one only
	oldInputs     stored.Reader // nil: its replays have always held sessions
	// settings are those that its sessions draw from.
	settings []scenario.Setting
}

func (p preset) laws() []string {
	all := slices.Clone(laws)
	if !p.plainFrames {
		all = append(all, framingLaws...)
	}
	if !p.sample && p.recipe.DropsPrecautions(p.plainFrames) {
		all = append(all, "STOMP-HDR-009", "STOMP-SUBSCRIBE-004")
	}
	if p.comparesDestinations || p.hasDoubts {
		all = append(all, "STOMP-SEND-002")
	}
	return all
}

func (p preset) unreachedLaws() []string {
	return slices.DeleteFunc(p.laws(), func(law string) bool {
		return !slices.ContainsFunc(p.unreached, func(start string) bool { return strings.HasPrefix(law, "STOMP-"+start) })
	})
}

func (p preset) asCase() conformance.Case {
	c := conformance.Case{
		ID: p.id, Title: p.title, Laws: p.laws(), Needs: p.needs, Run: p.run,
		Explores: !p.sample, Last: p.sample, Races: p.sample && p.plan == nil, Endless: p.whole || p.share > 0, Monitored: true, Idles: p.slow || p.once,
		Opens: p.share > 0,
	}
	if p.once {
		c.Waits = guide.FloodTime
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
			recipe: generator.Over(peers),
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
			peers: session.MaxPeers, sample: true, plainFrames: true, anyVersion: true, plan: (*search).sampleOfPlans,
		}.asCase(),
		preset{
			id: "stomp/server/varied/sessions", title: "a sample of generated sessions does what the model allows", peers: 3, sample: true, anyVersion: true,
		}.asCase(),
	}
}

// Generators are those that only a campaign runs.
func Generators() (cases []conformance.Case) {
	for _, p := range []preset{
		{
			id: "sessions", title: "sessions that are drawn from the whole protocol do what the model allows", peers: session.MaxPeers, whole: true,
			recipe: generator.Whole, hasDoubts: true, unreached: []string{"SEND-002"},
		},
		{
			id: "messages", title: "generated headers and bodies, in any pieces, arrive unchanged", peers: 2, perRound: 4,
			recipe: generator.Messages, comparesDestinations: true, oldInputs: stored.Messages,
		},
		{
			id: "websocket", title: "generated messages in WebSocket fragments arrive unchanged", peers: 2, perRound: 4, anyVersion: true,
			recipe: generator.Fragments, needs: conformance.Needs{Transports: []string{"ws", "wss"}}, oldInputs: stored.Messages,
		},
		{
			id: "acks", title: "valid ACKs and NACKs are accepted in any order, and settle their messages", peers: 3, perRound: 4,
			recipe: generator.Acks, needs: conformance.Needs{Options: []string{traits.Acks}}, oldInputs: stored.Consumers,
		},
		{
			id: "deliveries", title: "messages of any size reach any number of subscribers, in any ack mode and with transactions", peers: session.MaxPeers, perRound: 1,
			recipe: generator.Deliveries, oldInputs: stored.Workloads,
		},
		{
			id: "words", title: "the headers, bodies and ids of real applications arrive unchanged", peers: 2, perRound: 12, anyVersion: true,
			recipe: generator.Words, recordsInterpreted: true,
		},
		{
			id: "related", title: "ids and names that are much alike are kept apart", peers: 2, perRound: 12, anyVersion: true,
			recipe: generator.Related, unreached: []string{"NACK", "FRAME-001"},
		},
		{
			id: "many", title: "the last of many subscriptions, transactions or headers works like the first", peers: 2, perRound: 6, anyVersion: true,
			recipe: generator.Many, unreached: []string{"NACK", "FRAME-001"},
		},
		{
			id: "hurried", title: "a subscription ends although its client waits for no receipt", peers: 2, perRound: 3, anyVersion: true,
			recipe: generator.Hurried, unreached: []string{"NACK", "FRAME-001", "TX", "SEND-003", "SUBSCRIBE-005", "SUBSCRIBE-006", "SUBSCRIBE-007"},
		},
		{
			id: "repeats", title: "a step works the second time, and after any other, as it did at first", peers: 3, perRound: 8, plainFrames: true,
			recipe: generator.Repeats, plan: func(x *search) [][]step { return append(x.Insistences(), x.Repetitions()...) },
		},
		{
			id: "overlaps", title: "an ACK, a NACK or the end of a transaction acts on all that it covers, and on nothing beside it", peers: 2, perRound: 8,
			recipe: generator.Overlapping, plan: func(x *search) [][]step { return x.Overlaps() }, plainFrames: true, anyVersion: true,
			needs: conformance.Needs{Options: []string{traits.Acks}},
		},
		{
			id: "bystanders", title: "subscribers lose nothing when others leave or are refused", peers: session.MaxPeers, perRound: 8, plainFrames: true, anyVersion: true,
			recipe: generator.Bystanders, plan: func(x *search) [][]step { return x.Departures() },
		},
		{
			id: "doubts", title: "behind a frame whose outcome STOMP leaves open, a session goes on as one of its readings allows", peers: 2, share: 8,
			recipe: generator.Doubts, plainFrames: true, anyVersion: true, needs: conformance.Needs{Options: []string{traits.Receipts}},
			hasDoubts: true, unreached: []string{"SEND-002", "SEND-003"}, plan: func(x *search) [][]step { return x.EachDoubt() },
		},
		{
			id: "overflow", title: "subscribers lose nothing when others stop reading", peers: session.MaxPeers, plainFrames: true, anyVersion: true,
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

func abilitiesOf(s *check.T, conns int) session.Abilities {
	v := cmp.Or(s.Version(), s.Best())
	a := session.Abilities{
		Peers: conns, Version: v, Acks: s.Has(traits.Acks), Individual: s.Has(traits.ClientIndividual) && v != "1.0",
		Nack: s.Has(traits.Nack) && s.Has(traits.Acks) && v != "1.0", Txs: s.Has(traits.Transactions), Topics: s.Has(traits.Topics),
		Reorders: s.Known.Reorders, NoLoopback: !s.Has(traits.Loopback), Binary: s.Has(traits.BinaryBodies) && v != "1.0",
		Stream: s.Has(traits.ByteStream), WebSocket: strings.HasPrefix(s.Target().Scheme, "ws"), MaxBody: s.Known.MaxBody, MaxHeader: s.Known.MaxHeader,
		MaxHeaders: s.Known.MaxHeaders, Beats: s.Has(traits.HeartBeats) && v != "1.0", Floods: s.OnThisMachine() && s.MakesUpNames(),
		Mute: map[string]bool{},
	}
	for _, command := range []string{"SEND", "SUBSCRIBE", "UNSUBSCRIBE", "ACK", "NACK", "BEGIN", "COMMIT", "ABORT", "DISCONNECT"} {
		if !s.Receipts(command) {
			a.Mute[command] = true
		}
	}
	return a
}

// untestedLaws returns the laws that no session can break on this target.
func untestedLaws(s *check.T, a session.Abilities) (untested []string) {
	// Only redelivery shows whether a message is settled.
	settles := a.Acks && s.Has(traits.Redelivery)
	drawn := s.Input() == nil
	for law, tested := range map[string]bool{
		"STOMP-SUBSCRIBE-005": settles, "STOMP-SUBSCRIBE-006": settles && !a.Reorders, "STOMP-SUBSCRIBE-007": settles && a.Individual,
		"STOMP-SUBSCRIBE-008": settles, "STOMP-NACK-002": settles && a.Nack, "STOMP-TX-004": settles && a.Txs,
		"STOMP-TX-003": a.Txs, "STOMP-TX-005": a.Txs, "STOMP-RECEIPT-001": s.Has(traits.Receipts),
		"STOMP-HDR-009": drawn && a.Version != "1.0", "STOMP-SUBSCRIBE-004": drawn && settles && a.Version != "1.0",
		"STOMP-ERROR-004": false, // it needs an ERROR, which valid frames do not get
		"STOMP-SEND-002":  a.Version == "1.2", "STOMP-FRAME-006": a.Version == "1.2", "STOMP-FRAME-010": a.Version != "1.0", "STOMP-FRAME-012": a.Stream,
		"STOMP-WS-001": a.WebSocket, "STOMP-WS-003": a.WebSocket,
	} {
		if !tested {
			untested = append(untested, law)
		}
	}
	if catalogue, err := spec.Load(); err == nil {
		for _, id := range laws {
			if law, _ := catalogue.Law(id); !law.AppliesTo(a.Version) {
				untested = append(untested, id)
			}
		}
	}
	return untested
}
