package driver

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A Node is one substrate engine behind the adapter. The suite simulates its peer, application, clock and storage failures.
type Node struct {
	T             *T
	Name          string
	Local, Remote string
	Epoch         []byte // the epoch that the simulated peer announces
	Own           []byte // the epoch that the node announces
	Conn          string // id of the live connection; empty if there is none
	Conns, calls  int
	Lives         int     // restarts so far
	feeding       bool    // the node is an edge, whose feed frames have no receipt
	All           Effects // every effect since the node was created
}

// Invariants lists the laws on frame format. They have no node case of their own, so every case checks the frames that the node sends.
var Invariants = []string{"SUBSTRATE-WIRE-001", "SUBSTRATE-WIRE-002", "SUBSTRATE-WIRE-003", "SUBSTRATE-CODEC-002"}

// noted decodes and validates the frames among the effects, and logs every effect in the transcript.
func (n *Node) noted(did []*Effect) Effects {
	for _, d := range did {
		if d == nil || !slices.Contains(didKinds(), d.Kind) {
			n.T.Inconclusive("the adapter reports an unknown effect: %+v", d)
		}
		if d.Kind == DidTransmit {
			d.Frame = wire.Decode(d.Octets)
			for _, x := range n.faults(d.Frame) {
				if d.Frame.Env == nil {
					// Bytes that do not decode to an envelope may be the adapter's mistake rather than the target's.
					n.T.Blocked("substrate/peer/wire/frames-are-well-formed", "%s: %s [%s]", x.Text, d.Frame, x.Law)
				}
				n.T.Stopped(conformance.Break{Law: x.Law, Reason: "a node sends well-formed frames", Expected: "a well-formed frame", Seen: fmt.Sprintf("%s: %s", x.Text, d.Frame)})
			}
		}
		n.T.Event(n.Name, d.String())
	}
	n.All = append(n.All, did...)
	return did
}

// faults returns the format errors of a frame that the node sent. An edge's feed frames need no receipt (SUBSTRATE-FEED-005).
func (n *Node) faults(f *wire.Frame) []wire.Fault {
	if !n.feeding || !f.Has("prev") {
		return f.Faults
	}
	return slices.DeleteFunc(slices.Clone(f.Faults), func(x wire.Fault) bool { return x.Text == f.Kind()+" lacks receipt" })
}

// Do makes an adapter request that must succeed, and returns the node's effects.
func (n *Node) Do(op string, q any) Effects {
	did, _ := n.ask(op, q)
	return did
}

func (n *Node) ask(op string, q any) (Effects, string) {
	var r EffectsReply
	n.T.MustAsk(op, q, &r)
	return n.noted(r.Did), r.ID
}

// Advance advances virtual time by ms, firing each timer at its due time.
func (n *Node) Advance(ms int64) Effects { return n.Do("advance", AdvanceRequest{n.Name, ms}) }

// Clock sets the wall clock, in ms since the epoch, without any time passing.
func (n *Node) Clock(now int64) { n.Do("clock", NodeClockRequest{n.Name, now}) }

// Connect gives the node a new, ready connection, which supersedes any live one.
func (n *Node) Connect() Effects {
	n.Conns++
	n.Conn = fmt.Sprintf("%s-c%d", n.Name, n.Conns)
	return n.Do("connect", ConnRequest{n.Name, n.Conn, n.Epoch})
}

// Disconnect ends the live connection.
func (n *Node) Disconnect() Effects {
	conn := n.Conn
	n.Conn = ""
	return n.Do("disconnect", ConnRequest{Node: n.Name, Conn: conn})
}

// Reconnect is Disconnect and Connect.
func (n *Node) Reconnect() Effects {
	did := n.Disconnect()
	return append(did, n.Connect()...)
}

// Restart kills the process, which ends its connection, and starts a new one on the same store.
func (n *Node) Restart() Effects { return n.RestartAfter(0) }

// RestartAfter is Restart with ms of virtual time in between.
func (n *Node) RestartAfter(ms int64) Effects { return n.restart(RestartRequest{Node: n.Name, MS: ms}) }

// Torn is Restart during a journal write, leaving that many bytes of an incomplete record.
// A target that then cannot open its journal breaks SUBSTRATE-JOURNAL-006.
func (n *Node) Torn(octets int) Effects { return n.restart(RestartRequest{Node: n.Name, Torn: octets}) }

// Stop shuts the node down cleanly.
func (n *Node) Stop() {
	n.Conn = ""
	n.Do("stop", NodeRequest{n.Name})
}

func (n *Node) restart(q RestartRequest) Effects {
	n.Conn = ""
	n.Lives++
	var r EffectsReply
	if q.Torn == 0 {
		n.T.MustAsk("restart", q, &r)
	} else if thrown := n.T.Ask("restart", q, &r); thrown != nil {
		n.T.Stopped(conformance.Break{Law: "SUBSTRATE-JOURNAL-006", Reason: "a journal with a torn end opens", Expected: "the node starts", Seen: thrown.Error()})
	}
	n.Own = r.Epoch
	return n.noted(r.Did)
}

// Gets delivers a frame to the node on the live connection.
func (n *Node) Gets(f *wire.Frame) Effects { return n.GetsOn(n.Conn, f) }

// GetsOn is like Gets, but on the given connection.
func (n *Node) GetsOn(conn string, f *wire.Frame) Effects {
	f.Raw = f.Octets()
	n.T.Event(n.Name, "gets "+f.String())
	return n.Do("frame", NodeFrameRequest{n.Name, conn, f.Raw})
}

// Ack delivers to the node the ack for a frame that the node sent.
func (n *Node) Ack(f *wire.Frame) Effects { return n.Gets(wire.AckOf(f)) }

// A Call is an API call that the application made on a node.
type Call struct {
	Name, ID string
	Did      Effects
}

// Settled returns the effect in ds that completed the call, or nil.
func (c *Call) Settled(ds Effects) *Effect {
	for _, d := range ds.Of(DidSettle) {
		if d.Call == c.Name {
			return d
		}
	}
	return nil
}

// Call makes an API call. If the node refuses it, the case is blocked.
func (n *Node) Call(verb, obj string, o CallRequest) *Call {
	c, refused := n.TryCall(verb, obj, o)
	if refused != nil {
		n.T.Blocked("prerequisite", "%s on %s is refused: %s %s", verb, obj, refused.Name, refused.Code)
	}
	return c
}

// A RefusedCall describes why a call or an answer was refused.
type RefusedCall struct {
	Name, Code string
	Did        Effects
}

func (n *Node) refusedBy(thrown *adapter.TargetError) *RefusedCall {
	if thrown == nil {
		return nil
	}
	r := &RefusedCall{Name: thrown.Name}
	if thrown.Name != ErrRefusedCall && thrown.Name != ErrStoreRefused {
		n.T.Blocked("prerequisite", "the target threw %s: %s", thrown.Name, thrown.Message)
	}
	if raw, given := thrown.Members["code"]; given && json.Unmarshal(raw, &r.Code) != nil {
		n.T.Inconclusive("the code of a refused call is %s", raw)
	}
	if raw, given := thrown.Members["did"]; given {
		var did []*Effect
		if err := json.Unmarshal(raw, &did); err != nil {
			n.T.Inconclusive("cannot decode the effects that the adapter reports: %v", err)
		}
		r.Did = n.noted(did)
	}
	return r
}

// TryCall is like Call, but returns a refusal instead of blocking the case.
func (n *Node) TryCall(verb, obj string, o CallRequest) (*Call, *RefusedCall) {
	n.calls++
	o.Node, o.Call, o.Obj = n.Name, fmt.Sprintf("%s-k%d", n.Name, n.calls), obj
	n.T.Event(n.Name, "the application calls "+verb+" on "+obj)
	var r EffectsReply
	if thrown := n.T.Ask(verb, o, &r); thrown != nil {
		return nil, n.refusedBy(thrown)
	}
	return &Call{o.Call, r.ID, n.noted(r.Did)}, nil
}

// Open opens an object of that kind.
func (n *Node) Open(obj, kind string) *Call {
	return n.Call("open", obj, CallRequest{ObjKind: kind})
}

// Send makes a send with a text body.
func (n *Node) Send(obj, body string) *Call {
	return n.Call("send", obj, CallRequest{Body: []byte(body)})
}

// Req makes a req with a text body.
func (n *Node) Req(obj, body string) *Call {
	return n.Call("req", obj, CallRequest{Body: []byte(body)})
}

// Close closes an object.
func (n *Node) Close(obj string) *Call { return n.Call("close", obj, CallRequest{}) }

// Answer has the application answer a delivery: accept, reject, respond, end, fail or handled.
func (n *Node) Answer(verb string, d *Effect, o AnswerRequest) Effects {
	did, refused := n.TryAnswer(verb, d, o)
	if refused != nil {
		n.T.Blocked("prerequisite", "%s is refused: %s %s", verb, refused.Name, refused.Code)
	}
	return did
}

// TryAnswer is like Answer, but returns a refusal to the caller.
func (n *Node) TryAnswer(verb string, d *Effect, o AnswerRequest) (Effects, *RefusedCall) {
	o.Node, o.Delivery = n.Name, d.Delivery
	n.T.Event(n.Name, "the application says "+verb+" to "+d.String())
	var r EffectsReply
	if thrown := n.T.Ask(verb, o, &r); thrown != nil {
		return nil, n.refusedBy(thrown)
	}
	return n.noted(r.Did), nil
}

// Accept accepts a delivered open.
func (n *Node) Accept(d *Effect) Effects { return n.Answer("accept", d, AnswerRequest{}) }

// Handled says that the application is done with a delivery.
func (n *Node) Handled(d *Effect) Effects { return n.Answer("handled", d, AnswerRequest{}) }

// Respond answers a req with a text.
func (n *Node) Respond(d *Effect, body string) Effects {
	return n.Answer("respond", d, AnswerRequest{Body: []byte(body)})
}

// Refuse injects commit failures: after is how many commits still succeed, and times is how many then fail (-1 for all, 0 to end the
// failures). Refuse returns the commit counts so far.
func (n *Node) Refuse(after, times int) RefuseReply {
	return n.RefuseCommits(RefuseRequest{Node: n.Name, After: after, Times: times})
}

func (n *Node) RefuseCommits(q RefuseRequest) (r RefuseReply) {
	n.T.MustAsk("refuse", q, &r)
	return r
}

// Gate replaces the interceptors in the node's authorization chain.
func (n *Node) Gate(members ...GateMember) { n.Do("gate", GateRequest{n.Name, members}) }

// Stored tells an edge how a store call ended.
func (n *Node) Stored(d *Effect, q StoredRequest) Effects {
	q.Node, q.Token = n.Name, d.Token
	return n.Do("stored", q)
}

// Feed has an edge push a frame of a stream.
func (n *Node) Feed(q FeedRequest) Effects {
	q.Node = n.Name
	return n.Do("feed", q)
}

// Follow has the node follow a stream from the seq after last.
func (n *Node) Follow(obj, kind string, last uint64) Effects {
	return n.Do("follow", FollowRequest{n.Name, obj, kind, last})
}

// Followed returns the seq of the last frame of a stream that the application has handled.
func (n *Node) Followed(obj string) uint64 {
	var r SeqReply
	n.T.MustAsk("followed", ObjRequest{n.Name, obj}, &r)
	return r.Seq
}

// Inbox returns the rows in a queue's inbox, and then removes the first take rows.
func (n *Node) Inbox(obj string, take int) []KeptRow {
	var r RowsReply
	n.T.MustAsk("inbox", InboxRequest{n.Name, obj, take}, &r)
	return r.Rows
}

// Kept returns the contents of the node's store.
func (n *Node) Kept() (r KeptReply) {
	n.T.MustAsk("kept", NodeRequest{n.Name}, &r)
	return r
}

// Signals returns the metrics, logs, events and spans recorded since the last call.
func (n *Node) Signals() (r SignalsReply) {
	n.T.MustAsk("signals", NodeRequest{n.Name}, &r)
	return r
}

// Count returns the total of the named counter.
func (r *SignalsReply) Count(name string) (sum float64) {
	for _, m := range r.Measures {
		if m.Name == name && m.As == "count" {
			sum += m.Value
		}
	}
	return sum
}

// Config has the target validate a configuration, and returns the invalid field, or "".
func (t *T) Config(q ConfigRequest) (field string) {
	thrown := t.Ask("config", q, nil)
	switch {
	case thrown == nil:
		return ""
	case thrown.Name != ErrConfig || json.Unmarshal(thrown.Members["field"], &field) != nil:
		t.Blocked("prerequisite", "the target threw %s: %s", thrown.Name, thrown.Message)
	}
	return field
}

// Storage creates a listener with the given storage options and reports which it used.
func (t *T) Storage(q StorageRequest) (r StorageReply) {
	t.MustAsk("storage", q, &r)
	return r
}

// String says why a call was refused, or that it was not.
func (r *RefusedCall) String() string {
	if r == nil {
		return "the call is not refused"
	}
	return r.Name + " " + r.Code
}

// Rows formats the node's outbox: the verb, seq, id and body of each row.
func (n *Node) Rows() string {
	all := []string{}
	for _, r := range n.Kept().Outbox {
		all = append(all, fmt.Sprintf("%s %d %s %s", r.Verb, r.Seq, r.ID, r.Body))
	}
	return fmt.Sprint(all)
}

// Drains acks each frame that the node sends on o, starting with the one in did, until no more come. It returns the frames.
func (n *Node) Drains(o *Object, did Effects) (sent []*wire.Frame) {
	for range 64 {
		next := slices.DeleteFunc(did.Frames(), func(f *wire.Frame) bool { return f.Obj() != o.Addr || !f.Durable() })
		if len(next) == 0 {
			return sent
		}
		if len(next) > 1 {
			n.T.Blocked("prerequisite", "more than one frame of %s is in flight: %s", o.Addr, did)
		}
		sent = append(sent, next[0])
		did = n.Ack(next[0])
	}
	n.T.Blocked("prerequisite", "%s sends more than 64 frames", o.Addr)
	return nil
}

// Unwritten makes a call whose journal write fails, and checks that the call fails, sends nothing and leaves no row.
func (n *Node) Unwritten(law string, q RefuseRequest, verb, obj string, o CallRequest) {
	before := n.Rows()
	q.Node = n.Name
	n.RefuseCommits(q)
	_, refused := n.TryCall(verb, obj, o)
	n.RefuseCommits(RefuseRequest{Node: n.Name})
	if !n.T.Check(refused != nil && refused.Name == ErrStoreRefused, law, "the call fails with the store's error", ErrStoreRefused, fmt.Sprintf("%+v", refused)) {
		n.T.Stop()
	}
	n.Quietly(law, "nothing is on the wire", refused.Did)
	n.T.Equal("SUBSTRATE-JOURNAL-004", "no row is left", before, n.Rows())
}

// Measured checks that the named metrics recorded exactly want since the last call of Signals. names is a space-separated list, without the
// "substrate." prefix.
func (n *Node) Measured(law, reason, names string, want ...string) bool {
	got := []string{}
	for _, m := range n.Signals().Measures {
		if slices.Contains(strings.Fields(names), strings.TrimPrefix(m.Name, "substrate.")) {
			got = append(got, m.String())
		}
	}
	if want == nil {
		want = []string{}
	}
	return n.T.Equal(law, reason, want, got)
}

// Quietly checks that got contains no transmitted frame.
func (n *Node) Quietly(law, reason string, got Effects) bool {
	seen := got.Of(DidTransmit)
	return n.T.Check(len(seen) == 0, law, reason, "no frame", seen.String())
}
