package property

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// PairCases returns property tests that run two nodes of the target against each other, with crossing opens and closes, and crashes. The
// checks need no oracle: both ends agree, every call completes, and nothing is lost or duplicated.
func PairCases() []conformance.Case {
	laws := suitedef.Laws(
		"SUBSTRATE-OBJ-010", "SUBSTRATE-OBJ-001", "SUBSTRATE-ANSWER-001", "SUBSTRATE-DEDUPE-001", "SUBSTRATE-ACK-002", "SUBSTRATE-SEQ-003",
		"SUBSTRATE-RECONNECT-001",
	)
	build := func(name, title string, scene pairGenState) conformance.Case {
		c := driver.Case("property/"+name, title, laws, suitedef.Needs(driver.Kept), func(t *driver.T) { pairs(t, scene).Judge(t.T) })
		c.Explores = true
		return c
	}
	return []conformance.Case{
		build("pairs", "two nodes open and close the same names, and what they send crosses", pairGenState{}),
		build("pairs-that-die", "the same, with processes that die", pairGenState{Dies: true}),
	}
}

// A pairSteps is a sequence of pairMoves as stored in a replay file.
type pairSteps struct {
	Dies  bool       `json:"dies,omitempty"`
	Moves []pairMove `json:"moves"`
}

func pairs(t *driver.T, scene pairGenState) sequence.Campaign[pairGenState, pairMove] {
	return sequence.Campaign[pairGenState, pairMove]{
		Runs: 200, Shortest: 8, Longest: longestNodeRun, Shrinks: 300, Share: 0.4,
		Begin: func(_ *rand.Rand, moves int) pairGenState { return pairGenState{Dies: scene.Dies, left: moves} },
		Open:  func(pairGenState) sequence.Play[pairMove] { return pairUp(t) },
		Save:  func(s sequence.Sequence[pairGenState, pairMove]) any { return pairSteps{s.Begin.Dies, s.Moves} },
		Load: func(raw json.RawMessage) (s sequence.Sequence[pairGenState, pairMove], err error) {
			var steps pairSteps
			if err := json.Unmarshal(raw, &steps); err != nil {
				return s, err
			}
			s.Begin, s.Moves = pairGenState{Dies: steps.Dies, left: len(steps.Moves)}, steps.Moves
			return s, nil
		},
	}
}

// A pairRun is one sequence: two nodes, the wire between them, and the applications on them.
type pairRun struct {
	sides [2]*pairSide
	objs  [nodeSlots]string
	broke *conformance.Break
}

// A pairSide is one of the two nodes.
type pairSide struct {
	*driver.Node
	wire  []*wire.Frame // frames in transit to this node
	given []*driver.Effect
	// Calls since this side's last restart that have not completed.
	pending []*driver.Call
	called  []string // "object id" of each send and req, in call order
	ended   map[string]*driver.Effect
	first   []string // ids of the sends and reqs delivered here, in order of first delivery
	fresh   map[string]int
	closes  map[string]int // number of close calls, by object
	opens   map[string]int // for each open's id, the object's count in closes at the time of the open
}

func pairUp(t *driver.T) *pairRun {
	r := &pairRun{}
	for i := range r.objs {
		r.objs[i] = t.Unique("o")
	}
	ids := [2]string{"left", "right"}
	for i := range ids {
		n := t.New(driver.Setup{Local: ids[i], Remote: ids[1-i], Store: t.Lasting()})
		r.sides[i] = &pairSide{Node: n, ended: map[string]*driver.Effect{}, fresh: map[string]int{}, closes: map[string]int{}, opens: map[string]int{}}
	}
	r.connect()
	return r
}

func (r *pairRun) want(ok bool, law, reason, expected, seen string) {
	if !ok && r.broke == nil {
		r.broke = &conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen}
	}
}

// connect makes a new connection, ready on both sides. Frames in transit are lost.
func (r *pairRun) connect() {
	for i, s := range r.sides {
		s.wire, s.Epoch = nil, r.sides[1-i].Own
	}
	for i, s := range r.sides {
		r.absorb(i, s.Connect())
	}
}

func (r *pairRun) disconnect() {
	for i, s := range r.sides {
		s.wire = nil
		if s.Conn != "" {
			r.absorb(i, s.Disconnect())
		}
	}
}

// die restarts a side, which loses its connection, pending calls and deliveries.
func (r *pairRun) die(side int) {
	r.disconnect()
	s := r.sides[side]
	s.pending, s.given = nil, nil
	r.absorb(side, s.Restart())
}

// absorb checks a side's effects and updates the simulation.
func (r *pairRun) absorb(side int, did driver.Effects) {
	s, other := r.sides[side], r.sides[1-side]
	for _, d := range did {
		switch d.Kind {
		case driver.DidTransmit:
			if other.Conn != "" || other.Conns < s.Conns {
				other.wire = append(other.wire, d.Frame)
			}
		case driver.DidEnd:
			if d.Conn == s.Conn {
				s.Conn = ""
			}
		case driver.DidDeliver:
			s.given = append(s.given, d)
			r.handed(s, other, d)
		case driver.DidSettle:
			r.want(s.ended[d.ID] == nil, "SUBSTRATE-ANSWER-001", "a call is settled once", "no second time", d.String())
			s.ended[d.ID] = d
			if before, open := s.opens[d.ID]; open && d.Code == "closed" {
				r.want(s.closes[d.Obj] > before, "SUBSTRATE-OBJ-010", "a pending open fails with closed only after a close by its own side", "no settle", d.String())
			}
			s.pending = slices.DeleteFunc(s.pending, func(c *driver.Call) bool { return c.Name == d.Call })
		}
	}
}

// handed checks that a delivery is in order and not a duplicate.
func (r *pairRun) handed(s, from *pairSide, d *driver.Effect) {
	if !d.Redelivered {
		s.fresh[d.ID]++
		r.want(s.fresh[d.ID] == 1, "SUBSTRATE-DEDUPE-001", "an op is handed over once", "no second time", d.String())
	}
	if d.Verb == "open" || d.Verb == "close" || slices.Contains(s.first, d.ID) {
		return
	}
	s.first = append(s.first, d.ID)
	at := -1
	for _, id := range s.first {
		if !strings.HasPrefix(from.objOf(id), d.Obj) {
			continue
		}
		next := slices.Index(from.called, d.Obj+" "+id)
		r.want(next > at, "SUBSTRATE-SEQ-003", "ops are handed over in the order in which they were called",
			strings.Join(from.called, ", "), strings.Join(s.first, ", "))
		at = next
	}
}

// objOf returns the object on which this side made the call with that id.
func (s *pairSide) objOf(id string) string {
	for _, c := range s.called {
		if obj, of, _ := strings.Cut(c, " "); of == id {
			return obj
		}
	}
	return ""
}

// call makes an API call, and does nothing if the node refuses it.
func (r *pairRun) call(side int, verb, obj string) {
	s := r.sides[side]
	q := driver.CallRequest{}
	if verb == "open" {
		q.ObjKind = "session"
	}
	c, refused := s.TryCall(verb, obj, q)
	if refused != nil {
		return
	}
	s.pending = append(s.pending, c)
	switch verb {
	case "open":
		s.opens[c.ID] = s.closes[obj]
	case "close":
		s.closes[obj]++
	}
	if verb == "send" || verb == "req" {
		s.called = append(s.called, obj+" "+c.ID)
	}
	r.absorb(side, c.Did)
}

// hear delivers the next frame to a side.
func (r *pairRun) hear(side int) {
	s := r.sides[side]
	f := s.wire[0]
	s.wire = s.wire[1:]
	if s.Conn != "" {
		r.absorb(side, s.Do("frame", driver.NodeFrameRequest{Node: s.Name, Conn: s.Conn, Octets: f.Raw}))
	}
}

// work has a side's application handle the next delivery. If refuses is set, it rejects an open or fails a req.
func (r *pairRun) work(side int, refuses bool) {
	s := r.sides[side]
	d := s.given[0]
	s.given = s.given[1:]
	verb := map[string]string{"open": "accept", "req": "respond"}[d.Verb]
	if refuses && verb != "" {
		verb = map[string]string{"open": "reject", "req": "fail"}[d.Verb]
	}
	if verb != "" {
		if did, refused := s.TryAnswer(verb, d, driver.AnswerFor(verb)); refused == nil {
			r.absorb(side, did)
			return
		}
	}
	if did, refused := s.TryAnswer("handled", d, driver.AnswerRequest{}); refused == nil {
		r.absorb(side, did)
	}
}

// quiet delivers frames and handles deliveries until nothing is pending, without advancing time.
func (r *pairRun) quiet() {
	for range 10_000 {
		idle := true
		for i, s := range r.sides {
			switch {
			case r.broke != nil:
				return
			case len(s.wire) > 0:
				r.hear(i)
			case len(s.given) > 0:
				r.work(i, false)
			default:
				continue
			}
			idle = false
		}
		if idle {
			return
		}
	}
	r.want(false, "SUBSTRATE-RECONNECT-001", "a dialogue comes to an end", "silence", "10000 frames and more")
}

// finish stops the faults, lets both sides drain, and checks that they agree.
func (r *pairRun) finish() {
	for range 4 {
		r.disconnect()
		r.connect()
		r.quiet()
		for i, s := range r.sides {
			r.absorb(i, s.Advance(70_000))
		}
		r.quiet()
	}
	var states [2]map[string]string
	for i, s := range r.sides {
		kept := s.Kept()
		states[i] = map[string]string{}
		for _, o := range kept.Objects {
			states[i][o.Obj] = o.State
		}
		for _, row := range kept.Outbox {
			r.want(false, "SUBSTRATE-RECONNECT-001", "each row of "+s.Local+" is freed", "none is left", row.Verb+" "+row.ID+" on "+row.Obj)
		}
		for _, c := range s.pending {
			r.want(false, "SUBSTRATE-OBJ-010", "each call of "+s.Local+" comes to its end", "all are settled", c.Name+" "+c.ID+" waits")
		}
		r.checkDelivered(s, r.sides[1-i])
	}
	for _, obj := range r.objs {
		a, b := states[0][obj], states[1][obj]
		seen := fmt.Sprintf("%q and %q", a, b)
		r.want((a == "live") == (b == "live"), "SUBSTRATE-OBJ-010", "both ends agree on the state of an object", "the same", seen)
		r.want(a != "opening" && b != "opening", "SUBSTRATE-OBJ-001", "no object is left opening", "live or dead", seen)
	}
}

// checkDelivered checks that every send or req that succeeded was delivered to the other side.
func (r *pairRun) checkDelivered(s, other *pairSide) {
	for _, c := range s.called {
		_, id, _ := strings.Cut(c, " ")
		if d := s.ended[id]; d != nil && d.Code == "" {
			r.want(slices.Contains(other.first, id), "SUBSTRATE-ACK-002", "an op whose call succeeded was delivered to the other node", id, strings.Join(other.first, " "))
		}
	}
}
