package bridge

import (
	"encoding/json"
	"fmt"
	"strconv"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/engine"
)

// coded returns the adapter error for a call or an answer that the engine refused with that code.
func (n *Node) coded(code string, err error) error {
	if h := n.b.hooks.Code; h != nil {
		code = h(code)
	}
	return &adapter.TargetError{Name: driver.ErrRefusedCall, Message: err.Error(), Members: map[string]json.RawMessage{"code": QuotedText(code)}}
}

func QuotedText(s string) json.RawMessage {
	raw, err := json.Marshal(s)
	if err != nil {
		panic(err)
	}
	return raw
}

// unwritten returns the adapter error for a call or an answer whose store write failed. It includes the node's other effects.
func (n *Node) unwritten(err error) error {
	did, bad := json.Marshal(n.drainEffects())
	if bad != nil {
		return bad
	}
	return &adapter.TargetError{Name: driver.ErrStoreRefused, Message: err.Error(), Members: map[string]json.RawMessage{"did": did}}
}

// call makes an API call as the application: open, send, req or close.
func (b *nodeBridge) call(verb string, q driver.CallRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	n.asked(verb)
	c, err := n.Engine.Enqueue(n.Now, engine.Op{Kind: verb, Obj: q.Obj, ObjKind: q.ObjKind, ID: q.ID, Cap: q.Cap, Body: q.Body})
	if err != nil {
		return nil, n.refused(err)
	}
	n.Calls[c.ID] = q.Call
	n.Commit()
	for i, d := range n.did {
		if d.Kind == driver.DidSettle && d.Call == q.Call && d.Err != nil {
			n.did = append(n.did[:i:i], n.did[i+1:]...)
			return nil, n.unwritten(d.Err)
		}
	}
	return driver.EffectsReply{ID: c.ID, Did: n.drainEffects()}, nil
}

// answer responds to a delivery as the application.
func (b *nodeBridge) answer(verb string, q driver.AnswerRequest) (any, error) {
	n, err := b.node(q.Node)
	if err != nil {
		return nil, err
	}
	d, known := n.Given[q.Delivery]
	if !known {
		return nil, fmt.Errorf("no delivery %q", q.Delivery)
	}
	n.asked(verb)
	switch e := n.Engine; verb {
	case "accept":
		accept := e.Accept
		if q.Queue {
			accept = e.AcceptQueue
		}
		err = accept(n.Now, d)
	case "reject":
		err = e.Reject(n.Now, d, q.Code, q.Msg)
	case "respond":
		err = e.Respond(n.Now, d, q.Body)
	case "end":
		err = e.End(n.Now, d)
	case "fail":
		err = e.Fail(n.Now, d, q.Code, q.Msg)
	case "handled":
		err = e.Handled(n.Now, d)
	}
	if err != nil {
		return nil, n.refused(err)
	}
	n.Commit()
	for i, x := range n.did {
		if x.Kind == driver.DidSettle && x.Delivery == q.Delivery {
			n.did = append(n.did[:i:i], n.did[i+1:]...)
			return nil, n.unwritten(x.Err)
		}
	}
	return driver.EffectsReply{Did: n.drainEffects()}, nil
}

// take collects the engine's pending effects and converts them to the adapter's format.
func (n *Node) take() {
	for _, x := range n.Engine.Take() {
		switch x := x.(type) {
		case engine.Transmit:
			n.Note(&driver.Effect{Kind: driver.DidTransmit, Conn: x.Conn, Octets: x.Bytes})
		case engine.EndConn:
			n.Note(&driver.Effect{Kind: driver.DidEnd, Conn: x.Conn, Close: int(x.Code)})
		case engine.Deliver:
			n.handed++
			name := "d" + strconv.Itoa(n.handed)
			n.Given[name] = x.Delivery
			n.Note(&driver.Effect{
				Kind: driver.DidDeliver, Delivery: name, Redelivered: x.Redelivered, Feed: x.Feed, Verb: x.Kind, Obj: x.Obj, ObjKind: x.ObjKind,
				ID: x.ID, Seq: x.Seq, Code: x.Code, Msg: x.Msg, Cap: x.Cap, Body: x.Body,
			})
		case engine.Arrive:
			n.Note(&driver.Effect{Kind: driver.DidArrive, Obj: x.Obj})
		case engine.Settle:
			n.Note(&driver.Effect{
				Kind: driver.DidSettle, Call: n.Calls[x.Call.ID], Retryable: x.Retryable, Unknown: x.Unknown, Verb: x.Kind, Obj: x.Call.Obj, ID: x.Call.ID,
				Code: x.Code, Msg: x.Msg, Body: x.Body, Err: x.Err,
			})
		case engine.Refuse:
			n.Note(&driver.Effect{Kind: driver.DidSettle, Delivery: n.nameOf(&x.Delivery), Err: x.Err})
		case engine.Event:
			n.Note(&driver.Effect{
				Kind: driver.DidEvent, Name: x.Name, Level: x.Level.String(), From: x.From, To: x.To, Unknown: x.Unknown, Verb: x.Verb, Obj: x.Obj,
				ObjKind: x.ObjKind, ID: x.ID, Code: x.Code,
			})
		case engine.StoreOp:
			n.Note(&driver.Effect{
				Kind: driver.DidStore, Token: strconv.FormatUint(x.Token, 10), Peer: x.Peer, Verb: x.Row.Kind, Obj: x.Row.Obj, ObjKind: x.Row.ObjKind,
				ID: x.Row.ID, Seq: x.Row.Seq, Code: x.Row.Code, Msg: x.Row.Msg, Cap: x.Row.Cap, Body: x.Row.Body,
			})
		case engine.Resume:
			n.Note(&driver.Effect{Kind: driver.DidResume, Obj: x.Obj, ObjKind: x.ObjKind, From: x.From})
		}
	}
}

// nameOf returns the name of a delivery.
func (n *Node) nameOf(d *engine.Delivery) string {
	for name, g := range n.Given {
		if g.N == d.N && g.Feed == d.Feed && g.ID == d.ID {
			return name
		}
	}
	return ""
}
