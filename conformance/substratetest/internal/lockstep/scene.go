package lockstep

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/model/substratemodel"
)

// A setup is what a sequence starts with. Fields without a comment are those of [substratemodel.PairConfig].
type setup struct {
	Calls    bool     `json:"calls,omitempty"`    // the node makes the script's calls; otherwise its peer does
	Unopened bool     `json:"unopened,omitempty"` // otherwise the script's first call is made and answered before the first move
	Asks     bool     `json:"asks,omitempty"`     // the callee makes reqs; otherwise it may open and close the object
	Script   []string `json:"script"`
	Fails    bool     `json:"fails,omitempty"`
	Volatile bool     `json:"volatile,omitempty"`
	Flight   uint8    `json:"flight,omitempty"`
	Window   uint8    `json:"window,omitempty"`
	Bodies   uint8    `json:"bodies,omitempty"`
	Inbox    uint8    `json:"inbox,omitempty"`
	Outbox   uint8    `json:"outbox,omitempty"`
}

// side returns the node's side in the model.
func (s setup) side() substratemodel.Side {
	if s.Calls {
		return substratemodel.A
	}
	return substratemodel.B
}

// limits returns the field "limits" of the operation "new".
func (s setup) limits() map[string]int {
	limits := map[string]int{}
	for name, n := range map[string]int{"window": int(s.Window), "gapBytes": int(s.Bodies) * len(bodyOf(1)), "inbox": int(s.Inbox), "outbox": int(s.Outbox)} {
		// The model limits only the callee's inbox.
		if n > 0 && (name != "inbox" || !s.Calls) {
			limits[name] = n
		}
	}
	return limits
}

func (s setup) model() (substratemodel.Node, error) {
	if len(s.Script) == 0 || s.Window > substratemodel.DefaultWindow || s.Calls && (s.Flight > 0 || s.Volatile) {
		return substratemodel.Node{}, errors.New("a setup needs a script and a window of at most 64, and only the peer can have a flight or be volatile")
	}
	cfg := substratemodel.PairConfig{
		Fails: s.Fails, Volatile: s.Volatile, Pipeline: s.Flight > 0, Flight: s.Flight, Window: s.Window, Bodies: s.Bodies, Inbox: s.Inbox, Outbox: s.Outbox,
		Budgets: substratemodel.Budgets{CrashA: 2, CrashB: 2, OpenB: 1, CloseB: 1},
	}
	if s.Asks {
		cfg.Budgets.AskB, cfg.Budgets.OpenB, cfg.Budgets.CloseB = 2, 0, 0
	}
	kinds := map[string]substratemodel.Kind{
		"open": substratemodel.KindOpen, "close": substratemodel.KindClose, "send": substratemodel.KindSend, "req": substratemodel.KindReq,
	}
	for _, verb := range s.Script {
		cfg.Script = append(cfg.Script, kinds[verb])
	}
	return substratemodel.NewNode(cfg, s.side())
}

// A scene is the model after the moves so far. It is a value.
type scene struct {
	setup setup
	deck  []string // the kinds of move to draw from; a likelier one is repeated
	model substratemodel.Node
	// opening holds the steps that precede the first move.
	opening []step
	// received holds the latest op or answer that the node got under each id.
	received [len(opIDs)]substratemodel.Frame
	// committedAt is when the node last committed something.
	committedAt            int64
	restarted              bool
	otherObject, otherPeer bool // that move was made
}

// A step is a move with what the model makes of it.
type step struct {
	move
	before, after substratemodel.Node
	call          substratemodel.Frame // that the node's application makes
	frame         substratemodel.Frame // that the node gets
	effects       []substratemodel.Effect
	restarted     bool // the node has restarted, in this step or before
}

func newScene(set setup, deck []string) (scene, error) {
	model, err := set.model()
	if err != nil {
		return scene{}, err
	}
	s := scene{setup: set, deck: deck, model: model}
	s.prepare(opConnect)
	if !set.Unopened {
		s.prepareCall()
	}
	return s, nil
}

// prepare adds a move to the opening if it is enabled.
func (s *scene) prepare(op string) bool {
	next, st, ok := s.take(move{Op: op})
	if ok {
		*s = next
		s.opening = append(s.opening, st)
	}
	return ok
}

// prepareCall adds the script's next call to the opening, with every frame and answer that follows from it.
func (s *scene) prepareCall() {
	for more := s.prepare(opCall); more; {
		more = s.prepare(opArrive) || s.prepare(opTell) || s.prepare(opHandle)
	}
}

func (s scene) String() string {
	caller := "the peer"
	if s.setup.Calls {
		caller = "the node"
	}
	text := fmt.Sprintf("%s is the caller, with the calls %s", caller, strings.Join(s.setup.Script, ", "))
	if !s.setup.Unopened {
		text += "; the first is already answered"
	}
	if limits := s.setup.limits(); len(limits) > 0 {
		text += "; limits " + strings.TrimPrefix(fmt.Sprint(limits), "map")
	}
	return text
}

// Allows reports whether the target can play m and the model decides its outcome.
func (s scene) Allows(m move) bool {
	if !slices.Contains(s.deck, m.Op) {
		return false
	}
	_, _, ok := s.take(m)
	return ok
}

// After returns the scene after m.
func (s scene) After(m move) scene {
	next, _, _ := s.take(m)
	return next
}

// maxSeq leaves room for a window above any seq within the model's one byte.
const maxSeq = 180

// take steps the model.
func (s scene) take(m move) (next scene, st step, ok bool) {
	// An adapter need not restart a node whose store another node uses.
	if int(m.ID) >= len(opIDs) || m.Seq > maxSeq || m.MS > 2*driver.Horizon || m.Op == opRestart && s.otherPeer {
		return s, st, false
	}
	next, st = s, step{move: m, before: s.model, after: s.model, restarted: s.restarted || m.Op == opRestart}
	switch kind := moveKinds[m.Op]; {
	case kind.actor != noAction:
		a := substratemodel.PairAction{Op: kind.action, Side: s.sideOf(kind.actor)}
		if a.Side == s.setup.side() {
			st.call, st.frame = s.model.NextCall(a), s.model.Arriving(a)
		}
		st.after, st.effects, ok = s.model.Do(a)
	case m.Op == opWait:
		st.after, st.effects, ok = s.model.Wait(m.MS)
	case m.Op == opOtherObject:
		// The limits of outbox and inbox may count the rows of all objects.
		next.otherObject, ok = true, !s.otherObject && s.model.State().Connected() && s.setup.Outbox == 0 && s.setup.Inbox == 0
		st.after = s.model.Unsynced()
	case m.Op == opOtherPeer:
		next.otherPeer, ok = true, !s.otherPeer
	default:
		if st.frame, ok = s.frameOf(m); ok {
			st.after, st.effects, ok = s.model.Receive(st.frame)
		}
		if m.Op == opCopyElsewhere || m.Op == opCopyEarlier {
			// Only the ledger is independent of the object and of a clock that goes back. A later effect may be that of a frame
			// which the copy has released.
			ok = ok && len(st.effects) > 0 && st.effects[0].What == substratemodel.WhatDuplicate
		}
	}
	if !ok {
		return s, st, false
	}
	next.model, next.restarted = st.after, st.restarted
	if st.frame.Kind.Operation() {
		next.received[st.frame.ID] = st.frame
	}
	if st.has(substratemodel.WhatCommitted) {
		next.committedAt = s.model.Now()
	}
	return next, st, true
}

func (s scene) sideOf(a actor) substratemodel.Side {
	switch a {
	case atNode:
		return s.setup.side()
	case atPeer:
		return s.setup.side().Peer()
	case atCaller:
		return substratemodel.A
	}
	return substratemodel.B
}

// ownReceipts marks the receipts of frames that no outbox of the model has.
const ownReceipts = 0xf0

// frameOf returns the frame that m sends to the node.
func (s scene) frameOf(m move) (substratemodel.Frame, bool) {
	switch m.Op {
	case opSend:
		f := substratemodel.Frame{Kind: substratemodel.KindSend, Op: m.ID, ID: m.ID, Seq: m.Seq, Prev: m.Prev, Receipt: ownReceipts | m.ID}
		return f, m.ID > 0 && m.Prev < m.Seq
	case opResync:
		return substratemodel.Frame{Kind: substratemodel.KindResync, Seq: m.Seq}, m.Seq > 0
	case opBase:
		return substratemodel.Frame{Kind: substratemodel.KindResync, Prev: m.Seq}, m.Seq > 0
	}
	return s.received[m.ID], s.received[m.ID].Kind.Operation()
}

func (st step) has(what substratemodel.What) bool {
	return slices.ContainsFunc(st.effects, func(e substratemodel.Effect) bool { return e.What == what })
}
