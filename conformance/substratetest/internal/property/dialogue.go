package property

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A checkedPeer simulates a conforming peer, the node's application, and the network. It checks every effect of the node against the
// invariants that must hold under any fault.
type checkedPeer struct {
	n    *driver.Node
	objs map[string]*objectState
	keys []string // the keys of objs, in creation order

	toNode, toPeer []*wire.Frame
	given          []*driver.Effect // deliveries that the application has not handled yet
	settles        map[string]int
	calls          []string // ids of the node's calls, on all objects
	crashes        int
	first          map[string][]byte // each row's bytes as sent since the last crash, by object, class and id
	broke          *conformance.Break
	mishap         fault
	requests       int
	retryPending   bool // a retryable bounce arrived, so the peer must resend
}

// An objectState is the peer's and the application's state for one object.
type objectState struct {
	*driver.Object
	out    []*wire.Frame  // the peer's outbox, in seq order; the first is in flight
	asked  []string       // ids of the peer's ops, in the order in which they were queued
	first  []string       // ids in the order of their first delivery to the application
	fresh  map[string]int // first deliveries, counted by id
	again  map[string]int
	taken  []string // class and id of each frame that the peer accepted, in order
	flying string   // class and id of the node's latest op or answer
	acked  map[string]bool
	freed  map[string]bool // ids of the peer's ops that have left its outbox
	last   uint64
}

func newCheckedPeer(n *driver.Node) *checkedPeer {
	return &checkedPeer{n: n, objs: map[string]*objectState{}, settles: map[string]int{}, first: map[string][]byte{}}
}

// object returns the state for an address, creating it if needed.
func (h *checkedPeer) object(addr, kind string) *objectState {
	o := h.objs[addr]
	if o == nil {
		o = &objectState{
			Object: &driver.Object{Node: h.n, Addr: addr, Kind: kind}, fresh: map[string]int{}, again: map[string]int{},
			acked: map[string]bool{}, freed: map[string]bool{},
		}
		h.objs[addr] = o
		h.keys = append(h.keys, addr)
	}
	return o
}

// wrong records a violation, unless one is already recorded.
func (h *checkedPeer) wrong(law, reason, expected, seen string) {
	if h.broke == nil {
		h.broke = &conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen}
	}
}

func (h *checkedPeer) want(ok bool, law, reason, expected, seen string) {
	if !ok {
		h.wrong(law, reason, expected, seen)
	}
}

// queue queues an op or an answer of the peer.
func (h *checkedPeer) queue(o *objectState, f *wire.Frame) {
	o.out = append(o.out, f)
	if wire.LedgerClass(f) == "op" {
		o.asked = append(o.asked, f.ID())
	}
	if len(o.out) == 1 && h.n.Conn != "" {
		h.toNode = append(h.toNode, f)
	}
}

// connect makes a new connection, on which both sides resend their unacked frames.
func (h *checkedPeer) connect() {
	h.cut()
	h.absorb(h.n.Connect())
	h.again()
}

// again has the peer resend its unacked frames.
func (h *checkedPeer) again() {
	for _, key := range h.keys {
		if o := h.objs[key]; len(o.out) > 0 && h.n.Conn != "" {
			h.toNode = append(h.toNode, o.out[0])
		}
	}
}

// cut drops all frames in transit.
func (h *checkedPeer) cut() {
	h.toNode, h.toPeer = nil, nil
}

// disconnect ends the connection, if there is one.
func (h *checkedPeer) disconnect() {
	h.cut()
	if h.n.Conn != "" {
		h.absorb(h.n.Disconnect())
	}
}

// crash restarts the node. Pending deliveries are dropped, because the node must redeliver them.
func (h *checkedPeer) crash() {
	h.cut()
	h.crashes++
	h.given = nil
	h.first = map[string][]byte{}
	h.absorb(h.n.Restart())
}

// deliverToNode delivers the next frame to the node.
func (h *checkedPeer) deliverToNode() {
	f := h.toNode[0]
	h.toNode = h.toNode[1:]
	if o := h.objs[f.Obj()]; o != nil && (f.Kind() == "ack" || wire.LedgerClass(f) == "answer") {
		// An ack or an answer frees the node's row, even if the node cannot write that to its store.
		o.acked["op "+f.ID()], o.acked["answer "+f.ID()] = true, true
	}
	h.absorb(h.n.Gets(f))
}

// deliverToPeer delivers the next frame to the peer.
func (h *checkedPeer) deliverToPeer() {
	f := h.toPeer[0]
	h.toPeer = h.toPeer[1:]
	h.take(f)
}

// A fault describes the crash or store failure to inject.
type fault struct {
	at    int  // the request after which to crash, or the first commit to fail, counting from 1; 0 for no fault
	crash bool // inject a crash
	lost  bool // the effects of the last request before the crash are lost
	times int  // how many commits fail
}

// absorb processes the effects of one request, and injects the crash if it is due. With fault.lost those effects are dropped.
func (h *checkedPeer) absorb(did driver.Effects) {
	h.requests++
	dies := h.mishap.crash && h.requests == h.mishap.at
	if !dies || !h.mishap.lost {
		h.see(did)
	}
	if !dies {
		return
	}
	for len(h.toPeer) > 0 {
		h.deliverToPeer()
	}
	h.crash()
	h.connect()
}

// see checks the node's effects and updates the simulation.
func (h *checkedPeer) see(did driver.Effects) {
	for _, d := range did {
		switch d.Kind {
		case driver.DidTransmit:
			h.sent(d)
		case driver.DidDeliver:
			h.delivered(d)
		case driver.DidEnd:
			if d.Conn == h.n.Conn {
				h.n.Conn = ""
				h.cut()
			}
		case driver.DidSettle:
			h.settles[d.Call]++
			h.want(h.settles[d.Call] == 1, "SUBSTRATE-ANSWER-001", "a call is settled once", "1", fmt.Sprint(h.settles[d.Call]))
		}
	}
}

// sent checks a frame that the node transmitted, and puts it in transit.
func (h *checkedPeer) sent(d *driver.Effect) {
	f := d.Frame
	h.want(d.Conn == h.n.Conn, "SUBSTRATE-ACK-007", "what is sent is sent on the live connection", h.n.Conn, d.Conn)
	h.toPeer = append(h.toPeer, f)
	o := h.objs[f.Obj()]
	if !f.Durable() || o == nil {
		return
	}
	key := wire.LedgerClass(f) + " " + f.ID()
	if o.flying != "" && o.flying != key {
		h.want(o.acked[o.flying], "SUBSTRATE-OUTBOX-002", "an op is sent when no earlier one awaits its ack", "the ack of "+o.flying, f.String())
	}
	o.flying = key
	row := o.Addr + " " + key
	if was := h.first[row]; was != nil {
		h.want(slices.Equal(was, f.Raw), "SUBSTRATE-OUTBOX-004", "a resend is the same frame", wire.ShortHex(was), wire.ShortHex(f.Raw))
	}
	h.first[row] = f.Raw
}

// delivered checks a delivery to the application, and queues it for handling.
func (h *checkedPeer) delivered(d *driver.Effect) {
	o := h.objs[d.Obj]
	if o == nil {
		h.wrong("SUBSTRATE-DEDUPE-001", "what is handed over was sent", "an object that the peer knows", d.String())
		return
	}
	if d.Redelivered {
		o.again[d.ID]++
		h.want(o.again[d.ID] <= h.crashes, "SUBSTRATE-DEDUPE-008", "an op is handed over again once for each crash",
			fmt.Sprint(h.crashes), d.String())
	} else {
		o.fresh[d.ID]++
		h.want(o.fresh[d.ID] == 1 && o.again[d.ID] == 0, "SUBSTRATE-DEDUPE-001", "an op is handed over once", "no second time", d.String())
	}
	if !slices.Contains(o.first, d.ID) {
		o.first = append(o.first, d.ID)
		o.inOrder(h)
	}
	h.given = append(h.given, d)
}

// inOrder checks that ops were first delivered in the order in which they were queued.
func (o *objectState) inOrder(h *checkedPeer) {
	at := -1
	for _, id := range o.first {
		next := slices.Index(o.asked, id)
		h.want(next > at, "SUBSTRATE-SEQ-003", "ops are handed over in the order in which they were queued",
			strings.Join(o.asked, " "), strings.Join(o.first, " "))
		at = next
	}
}

// take has the peer process a frame from the node.
func (h *checkedPeer) take(f *wire.Frame) {
	o := h.objs[f.Obj()]
	switch {
	case f.Bounce():
		h.bounced(f)
	case o == nil:
	case f.Kind() == "ack":
		h.freed(o, f)
	case f.Durable():
		key := wire.LedgerClass(f) + " " + f.ID()
		if !slices.Contains(o.taken, key) {
			o.taken = append(o.taken, key)
			h.want(f.Seq() > o.last, "SUBSTRATE-SEQ-003", "what the node sends comes in the order of its seqs",
				fmt.Sprint("above ", o.last), f.String())
			o.last = max(o.last, f.Seq())
			switch f.Kind() {
			case "open":
				h.queue(o, o.Answer("accept", f, ""))
			case "req":
				h.queue(o, o.Answer("res", f, "re:"+string(f.Body)))
			}
		}
		if wire.LedgerClass(f) == "answer" && len(o.out) > 0 && o.out[0].ID() == f.ID() && wire.LedgerClass(o.out[0]) == "op" {
			h.next(o)
		}
		h.toNode = append(h.toNode, wire.AckOf(f))
	}
}

// freed handles an ack: it frees the peer's first row if id and receipt match.
func (h *checkedPeer) freed(o *objectState, f *wire.Frame) {
	if len(o.out) == 0 || o.out[0].ID() != f.ID() || !slices.Equal(o.out[0].Receipt(), f.Receipt()) {
		return
	}
	h.next(o)
}

// next frees the head of the peer's outbox and sends the one behind it.
func (h *checkedPeer) next(o *objectState) {
	if wire.LedgerClass(o.out[0]) == "op" {
		o.freed[o.out[0].ID()] = true
	}
	o.out = o.out[1:]
	if len(o.out) > 0 && h.n.Conn != "" {
		h.toNode = append(h.toNode, o.out[0])
	}
}

// bounced checks that a bounce is retryable, since the peer sends nothing invalid, and schedules a resend.
func (h *checkedPeer) bounced(f *wire.Frame) {
	retryable := slices.Contains([]string{"queue_full", "rate_limited", "busy", "store_unavailable"}, f.Code())
	h.want(retryable, "SUBSTRATE-BOUNCE-001", "a valid op of the peer never gets a terminal bounce", "an ack", f.String())
	h.retryPending = true
}

// work has the application handle the next delivery.
func (h *checkedPeer) work() {
	d := h.given[0]
	h.given = h.given[1:]
	verb := map[string]string{"open": "accept", "req": "respond"}[d.Verb]
	if verb == "" {
		verb = "handled"
	}
	life := h.crashes
	did, refused := h.n.TryAnswer(verb, d, driver.AnswerRequest{})
	if refused != nil && refused.Name == driver.ErrRefusedCall {
		// It was answered before a crash, or its object has ended, so only mark it as handled.
		answered := d.Redelivered || d.Verb == "req" || d.Verb == "open"
		h.want(answered, "SUBSTRATE-DEDUPE-008", "what is handed over can be handled", verb, refused.String())
		did, refused = h.n.TryAnswer("handled", d, driver.AnswerRequest{})
	}
	if refused == nil {
		h.absorb(did)
		return
	}
	h.absorb(refused.Did)
	if refused.Name == driver.ErrStoreRefused && life == h.crashes {
		h.given = append([]*driver.Effect{d}, h.given...)
	}
}

// quiet delivers frames and handles deliveries until nothing is pending. Time advances only to retry after a retryable bounce.
func (h *checkedPeer) quiet() {
	patience := 10
	for range 10_000 {
		switch {
		case h.broke != nil:
			return
		case len(h.toPeer) > 0:
			h.deliverToPeer()
		case len(h.toNode) > 0:
			h.deliverToNode()
		case len(h.given) > 0:
			h.work()
		case h.retryPending && patience > 0:
			patience--
			h.retryPending = false
			h.absorb(h.n.Advance(1_000))
			h.again()
		default:
			return
		}
	}
	h.wrong("SUBSTRATE-RECONNECT-001", "a dialogue comes to an end", "silence", "10000 frames and more")
}

// finish stops the faults, lets the dialogue drain, and checks that every op was delivered and every row freed.
func (h *checkedPeer) finish() {
	h.n.Refuse(0, 0)
	for range 4 {
		h.disconnect()
		h.connect()
		h.quiet()
		h.absorb(h.n.Advance(70_000))
		h.quiet()
	}
	for _, key := range h.keys {
		o := h.objs[key]
		for _, id := range o.asked {
			law, reason := "SUBSTRATE-RECONNECT-001", "each op is handed over"
			if o.freed[id] {
				law, reason = "SUBSTRATE-ACK-002", "an acked op is durably committed and is delivered"
			}
			h.want(slices.Contains(o.first, id), law, reason, id, strings.Join(o.first, " "))
		}
		if len(o.out) > 0 {
			h.wrong("SUBSTRATE-ACK-006", "each row of the peer is freed", "none is left", o.out[0].String())
		}
	}
	h.tookEachCall()
	if h.n.T.Lacks(driver.Kept) {
		return
	}
	for _, r := range h.n.Kept().Outbox {
		h.wrong("SUBSTRATE-RECONNECT-001", "each row of the node is freed", "none is left", fmt.Sprintf("%s %s on %s", r.Verb, r.ID, r.Obj))
	}
}

// tookEachCall checks that the peer received exactly the ops that the application called.
func (h *checkedPeer) tookEachCall() {
	var taken []string
	for _, key := range h.keys {
		for _, entry := range h.objs[key].taken {
			if id, op := strings.CutPrefix(entry, "op "); op {
				taken = append(taken, id)
				h.want(slices.Contains(h.calls, id), "SUBSTRATE-OUTBOX-003", "what arrives has the id of a call", strings.Join(h.calls, " "), id)
			}
		}
	}
	for _, id := range h.calls {
		h.want(slices.Contains(taken, id), "SUBSTRATE-OUTBOX-006", "each op of the node reaches the peer: no outbox row is lost",
			id, strings.Join(taken, " "))
	}
}

// call makes an API call, and retries once if it is refused. It returns nil if both attempts fail.
func (h *checkedPeer) call(verb string, o *objectState, body string) *driver.Call {
	for range 2 {
		q := driver.CallRequest{Body: []byte(body)}
		if verb == "open" {
			q = driver.CallRequest{ObjKind: o.Kind}
		}
		c, refused := h.n.TryCall(verb, o.Addr, q)
		if refused == nil {
			h.calls = append(h.calls, c.ID)
			h.absorb(c.Did)
			return c
		}
		h.absorb(refused.Did)
	}
	return nil
}
