package bridge

import (
	"encoding/json"
	"fmt"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/store"
)

// refusedConfig returns the adapter error for an invalid configuration field.
func refusedConfig(field string, err error) error {
	return &adapter.TargetError{Name: driver.ErrConfig, Message: err.Error(), Members: map[string]json.RawMessage{"field": QuotedText(field)}}
}

// limitsOf converts a map of named limits to engine.Limits.
func limitsOf(given map[string]int) (l engine.Limits, err error) {
	fields := map[string]*int{
		"outbox": &l.Outbox, "inbox": &l.Inbox, "objects": &l.Objects, "window": &l.Window, "gapBytes": &l.GapBytes,
		"peerGapBytes": &l.PeerGapBytes, "tombstones": &l.Tombstones, "chain": &l.Chain, "names": &l.Names, "refusals": &l.Refusals,
	}
	for name, v := range given {
		field, known := fields[name]
		if !known {
			return l, &adapter.UnsupportedError{Reason: "limit " + name}
		}
		*field = v
	}
	return l, nil
}

// interceptor builds a node's authorization chain.
func interceptor(q driver.NewNodeRequest) (func(*Node) engine.Interceptor, error) {
	return gateOf(q.Gate)
}

func gateOf(members []driver.GateMember) (func(*Node) engine.Interceptor, error) {
	for _, m := range members {
		switch m.Then {
		case "", "allow", "deny", "panic", "unusable":
		default:
			return nil, &adapter.UnsupportedError{Reason: "unknown gate member behaviour: " + m.Then}
		}
	}
	return func(n *Node) engine.Interceptor {
		var chain []engine.Interceptor
		for i := range members {
			chain = append(chain, n.member(i, &members[i]))
		}
		return engine.Chain(chain...)
	}, nil
}

// member builds one interceptor of the authorization chain. It records a DidAsk effect for every call.
func (n *Node) member(i int, m *driver.GateMember) engine.Interceptor {
	scopes := engine.ScopeAuthorizer(func(peer string) []string { return m.Scopes[peer] }, m.Matrix)
	return func(c *engine.OpContext) engine.Denial {
		n.Note(&driver.Effect{
			Kind: driver.DidAsk, Member: &i, Conn: c.Conn, Peer: c.Peer, Verb: c.Verb, Obj: c.Obj, ObjKind: c.ObjKind, ID: c.ID, Cap: c.Cap,
		})
		switch {
		case m.Verb != "" && m.Verb != c.Verb, m.Obj != "" && m.Obj != c.Obj:
			return engine.Denial{}
		case m.Then == "":
			return scopes(c)
		case m.Then == "deny":
			return engine.Deny(m.Code)
		case m.Then == "panic":
			panic("a member of the gate")
		case m.Then == "unusable":
			return engine.Deny("No Code")
		}
		return engine.Denial{}
	}
}

// replace replaces the interceptors in the node's authorization chain.
func replace(q driver.GateRequest, n *Node) error {
	gate, err := gateOf(q.Gate)
	if err != nil {
		return err
	}
	if n.Request.Gate == nil {
		return fmt.Errorf("node %s was made without a gate", n.name)
	}
	n.gate = gate(n)
	return nil
}

// reportStored reports the result of a store call to an edge.
func reportStored(q driver.StoredRequest, n *Node) error {
	var token uint64
	if _, err := fmt.Sscan(q.Token, &token); err != nil {
		return fmt.Errorf("no token %q", q.Token)
	}
	if h := n.b.hooks.Stored; h != nil {
		h(n, &q)
	}
	var failed error
	if q.Failed {
		failed = errDiskFull
	}
	n.Engine.Stored(n.Now, token, q.Seq, q.Duplicate, failed)
	return nil
}

// push has an edge send a feed frame, or announce the seq at which a trimmed stream now starts.
func push(q driver.FeedRequest, n *Node) error {
	if q.Base != 0 {
		return n.Engine.FeedBase(n.Now, q.Obj, q.ObjKind, q.Base)
	}
	return n.Engine.Feed(n.Now, engine.FeedFrame{
		Obj: q.Obj, ObjKind: q.ObjKind, Kind: q.Verb, ID: q.ID, Seq: q.Seq, Prev: q.Prev, Code: q.Code, Msg: q.Msg, Body: q.Body,
	})
}

func follow(q driver.FollowRequest, n *Node) error {
	return n.Engine.Follow(n.Now, engine.Following{Obj: q.Obj, ObjKind: q.ObjKind, Last: q.Last})
}

func (b *nodeBridge) followed(q driver.ObjRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	return driver.SeqReply{Seq: n.Engine.Followed(q.Obj)}, nil
}

// inbox reads a queue's inbox directly from the store, as the host application would, and removes the first q.Take rows.
func (b *nodeBridge) inbox(q driver.InboxRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	if n.Disk.Store == nil {
		return nil, &adapter.UnsupportedError{Reason: "a relay edge has no stored state"}
	}
	rows, err := n.Disk.Inbox(n.Request.Remote, q.Obj, 0)
	if err != nil {
		return nil, err
	}
	if q.Take > len(rows) {
		return nil, fmt.Errorf("%d rows to take, there are %d", q.Take, len(rows))
	}
	var gone store.Batch
	for _, r := range rows[:q.Take] {
		gone.DropInbound = append(gone.DropInbound, r.N)
	}
	if !gone.Empty() {
		gone.Durable = true
		if err := n.Disk.Apply(n.Request.Remote, &gone); err != nil {
			return nil, err
		}
	}
	return driver.RowsReply{Rows: inboundRows(rows)}, nil
}

func inboundRows(rows []store.Inbound) []driver.KeptRow {
	out := []driver.KeptRow{}
	for _, r := range rows {
		out = append(out, driver.KeptRow{Obj: r.Obj, Verb: r.Kind, ID: r.ID, Seq: r.Seq, Body: r.Body})
	}
	return out
}

// kept returns the outbox, inbox and objects stored for the node's peer.
func (b *nodeBridge) kept(q driver.NodeRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	if n.Disk.Store == nil {
		return nil, &adapter.UnsupportedError{Reason: "a relay edge has no stored state"}
	}
	s, err := n.Disk.Load(n.Request.Remote)
	if err != nil {
		return nil, err
	}
	r := driver.KeptReply{Outbox: []driver.KeptRow{}, Inbox: inboundRows(s.Inbound), Objects: []driver.KeptObject{}}
	for _, x := range s.Rows {
		r.Outbox = append(r.Outbox, driver.KeptRow{Obj: x.Obj, Verb: x.Kind, ID: x.ID, Seq: x.Seq, Body: x.Body})
	}
	for _, o := range s.Objects {
		r.Objects = append(r.Objects, driver.KeptObject{Obj: o.Obj, ObjKind: o.Kind, State: o.State, Participants: o.Participants})
	}
	return r, nil
}
