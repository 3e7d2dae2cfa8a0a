package partsuite

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

var substrateStart = time.UnixMilli(1_900_000_000_000)

// The open of the session has taken seq 1. SUBSTRATE-SEQ-004 allows 64 numbers after the expected one.
var substrateSequencer = reference{
	contract: map[string]any{"window": 65, "first": 2},
	open: func() (parts.Instance, error) {
		r, err := newReceiver(substrateStart, store.NewMemory(), "sender")
		return func(call parts.Call) parts.Result {
			// The data travels in the id of an op, which has to be one of its own.
			released, err := r.receive(substrateStart, wire.Send, fmt.Sprint(call.Number, "-", call.Text.Value), call.Number)
			for i, id := range released {
				_, released[i], _ = strings.Cut(id, "-")
			}
			return parts.Result{Released: released, Error: parts.ErrorText(err)}
		}, err
	},
}

var substrateLedger = reference{
	contract: map[string]any{
		"retentionMs": store.Horizon.Milliseconds(), "forgetsAfterMs": store.Horizon.Milliseconds(), "durable": true, "virtualTime": true,
	},
	open: func() (parts.Instance, error) {
		l := &ledger{now: substrateStart, store: store.NewMemory(), receivers: map[string]*receiver{}}
		return l.call, nil
	},
}

// A ledger is one engine for each peer, on one store. An id is claimed by sending an op that has it.
type ledger struct {
	now       time.Time
	store     store.Store
	receivers map[string]*receiver
}

func (l *ledger) call(call parts.Call) parts.Result {
	switch call.Method {
	case parts.Advance:
		l.now = l.now.Add(time.Duration(call.Number) * time.Millisecond)
	case parts.Reopen:
		clear(l.receivers)
	case parts.Claim:
		first, err := l.claim(call.Scope.Value, call.Text.Value)
		return parts.Result{First: first, Error: parts.ErrorText(err)}
	}
	return parts.Result{}
}

func (l *ledger) claim(peer, id string) (first bool, err error) {
	if !wire.ValidID(id) {
		return false, errors.New("the wire cannot carry this id")
	}
	if l.receivers[peer] == nil {
		if l.receivers[peer], err = newReceiver(l.now, l.store, peer); err != nil {
			return false, err
		}
	}
	r := l.receivers[peer]
	delivered, err := r.receive(l.now, wire.Send, id, 2+r.delivered)
	return len(delivered) > 0, err
}

// A receiver is a substrate engine with one session, whose peer is played by frames.
type receiver struct {
	*engine.Engine
	delivered uint64
}

const connection = "c"

func newReceiver(now time.Time, s store.Store, peer string) (*receiver, error) {
	e, err := engine.New(now, engine.Config{Local: "receiver", Remote: peer, Store: s, Authorize: engine.AllowAll})
	if err != nil {
		return nil, err
	}
	e.Connected(now, engine.Conn{ID: connection, Epoch: [8]byte{1}})
	r := &receiver{Engine: e}
	state, err := s.Load(peer)
	if err == nil && len(state.Objects) == 0 {
		_, err = r.receive(now, wire.Open, "open", 1)
	}
	return r, err
}

// receive returns the ids of the ops that a frame lets the engine deliver.
func (r *receiver) receive(now time.Time, kind, id string, seq uint64) (ids []string, err error) {
	raw, err := wire.Append(nil, &wire.Frame{
		V: wire.Version, Kind: kind, Obj: "o", ObjKind: wire.Session, ID: id, Seq: seq, Receipt: []byte("r"),
		Has: wire.FieldV | wire.FieldKind | wire.FieldObj | wire.FieldObjKind | wire.FieldID | wire.FieldSeq | wire.FieldReceipt,
	})
	if err != nil {
		return nil, err
	}
	r.Receive(now, connection, raw)
	for more := true; more && err == nil; {
		more, err = false, r.Commit(now, nil)
		for _, effect := range r.Take() {
			switch d, ok := effect.(engine.Deliver); {
			case !ok:
			case d.Kind == wire.Open:
				more, err = true, r.Accept(now, d.Delivery)
			default:
				ids = append(ids, d.ID)
				r.delivered++
				more, err = true, r.Handled(now, d.Delivery)
			}
		}
	}
	return ids, err
}
