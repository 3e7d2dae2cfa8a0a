package driver

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// An Object is a substrate object shared by a node and the simulated peer. It assigns the seqs of the peer's frames.
type Object struct {
	Node *Node
	Addr string
	Kind string
	Seq  uint64      // the seq that the simulated peer assigned last
	Open *wire.Frame // the open that created the object, from either side
}

// Object returns an unopened object with a fresh name.
func (n *Node) Object(kind string) *Object {
	return &Object{Node: n, Addr: n.T.Unique("o"), Kind: kind}
}

// Make returns the next op of the peer: a fresh id, the next seq, a fresh receipt.
func (o *Object) Make(kind, body string) *wire.Frame {
	o.Seq++
	return o.At(kind, o.Seq, body)
}

// At returns an op of the peer with the given seq. An empty body means no body.
func (o *Object) At(kind string, seq uint64, body string) *wire.Frame {
	receipt := []byte(o.Node.T.Unique("r"))
	f := wire.NewFrame("kind", kind, "obj", o.Addr, "objKind", o.Kind, "id", o.Node.T.Unique("i"), "seq", int(seq), "receipt", receipt)
	if body != "" {
		f.Body = []byte(body)
	}
	return f
}

// Answer returns the peer's answer, of the given kind, to an op of the node.
func (o *Object) Answer(kind string, to *wire.Frame, body string) *wire.Frame {
	return o.Make(kind, body).With("id", to.ID())
}

// Theirs returns a live object that the peer opened: the application has accepted it, and the accept is acked.
func (n *Node) Theirs(kind string) *Object {
	o := n.Object(kind)
	o.Open = o.Make("open", "")
	got := n.Gets(o.Open)
	d := n.Single("", "an open is delivered", got, DidDeliver)
	accept := n.Sent("", "an accept is sent", n.Accept(d), "accept")
	n.Ack(accept)
	return o
}

// Ours returns a live object that the node opened: the peer has acked and accepted the open.
func (n *Node) Ours(kind string) *Object {
	o := n.Object(kind)
	o.Open = n.Sent("", "an open is sent", n.Open(o.Addr, kind).Did, "open")
	n.Ack(o.Open)
	n.Gets(o.Answer("accept", o.Open, ""))
	return o
}

// Single returns the only effect of that kind in got. Any other count violates law and ends the case.
func (n *Node) Single(law, reason string, got Effects, kind string) *Effect {
	found := got.Of(kind)
	if !n.T.Check(len(found) == 1, law, reason, "one "+kind, got.String()) {
		n.T.Stop()
	}
	return found[0]
}

// Sent returns the only frame of that kind in got. Any other count violates law and ends the case.
func (n *Node) Sent(law, reason string, got Effects, kind string) *wire.Frame {
	found := got.Frames(kind)
	if !n.T.Check(len(found) == 1, law, reason, "one "+kind, got.String()) {
		n.T.Stop()
	}
	return found[0]
}

// Acked checks that got contains exactly one ack, and that it is for f.
func (n *Node) Acked(law, reason string, got Effects, f *wire.Frame) bool {
	acks := got.Frames("ack")
	ok := len(acks) == 1 && acks[0].ID() == f.ID() && acks[0].Obj() == f.Obj() && slices.Equal(acks[0].Receipt(), f.Receipt())
	return n.T.Check(ok, law, reason, "one "+wire.AckOf(f).String(), got.String())
}

// Silent checks that got contains no effect that is visible outside the process.
func (n *Node) Silent(law, reason string, got Effects) bool { return n.T.Now(law, reason, got) }

// Ops returns the peer's next n sends, each with its seq as its body.
func (o *Object) Ops(n int) (all []*wire.Frame) {
	for range n {
		all = append(all, o.Make("send", fmt.Sprint(o.Seq+1)))
	}
	return all
}

// Copy returns a duplicate of f with a new receipt.
func (o *Object) Copy(f *wire.Frame) *wire.Frame {
	return f.With("receipt", []byte(o.Node.T.Unique("r")))
}
