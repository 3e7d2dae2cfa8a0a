package substrate

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// A Beginner begins transactions: a [sql.DB] or a [sql.Conn].
type Beginner interface {
	BeginTx(ctx context.Context, o *sql.TxOptions) (*sql.Tx, error)
}

// A hosted store can write within a transaction of the host application. Stores made by sqlite.New can.
type hosted interface {
	ApplyIn(tx *sql.Tx, peer string, b *store.Batch) error
	InboxIn(tx *sql.Tx, peer, obj string, limit int) ([]store.Inbound, error)
}

// ErrNotHosted is returned by Within if the peer's store is not in the host application's database.
var ErrNotHosted = errors.New("the peer's store is not in the host application's database")

var errPanic = errors.New("the transaction function panicked")

// A Tx is a transaction that the host application shares with the substrate. It may be used only by the goroutine that runs the
// function it was passed to, and only until that function returns.
type Tx struct {
	*sql.Tx
	peer  *Peer
	store hosted
	calls []*Call
}

// Within begins a transaction on db, which must be the database of this peer's store, and calls do. If do returns nil, its own writes
// and its calls on Tx are committed together, and only then take effect; a message, for example, is sent only after the commit. If do
// returns an error or the commit fails, both are rolled back (SUBSTRATE-DEDUPE-007, SUBSTRATE-OUTBOX-001).
//
// The peer is paused meanwhile, so that it does not wait for the transaction's locks. do must therefore be brief, and must not call
// other methods of the peer, its objects or its inboxes, which would deadlock.
func (p *Peer) Within(ctx context.Context, db Beginner, do func(tx *Tx) error) (err error) {
	st, ok := p.store.(hosted)
	if !ok {
		return fmt.Errorf("substrate: within a transaction: %w", ErrNotHosted)
	}
	giveBack, err := p.borrow(ctx)
	if err != nil {
		return fmt.Errorf("substrate: within a transaction: %w", err)
	}
	defer giveBack()
	p.inbox.Lock()
	defer p.inbox.Unlock()
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return fmt.Errorf("substrate: begin a transaction: %w", err)
	}
	t := &Tx{Tx: tx, peer: p, store: st}
	committed := false
	defer func() {
		if !committed {
			_ = tx.Rollback()
			p.eng.Discard()
			t.discard(err)
		}
	}()
	if err = do(t); err != nil {
		return err
	}
	committed = true
	return t.commit()
}

// borrow pauses the loop and gives the caller exclusive use of its state until giveBack is called.
func (p *Peer) borrow(ctx context.Context) (giveBack func(), err error) {
	lent, back := make(chan struct{}), make(chan struct{})
	err = p.post(ctx, func(now time.Time) {
		// Commit the pending batch first: it is not part of the host's transaction.
		p.commit(now)
		select {
		case lent <- struct{}{}:
			<-back
		case <-ctx.Done():
		}
	})
	if err != nil {
		return nil, err
	}
	select {
	case <-lent:
		return func() { close(back) }, nil
	case <-p.stopped:
		return nil, ErrClosed
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// commit writes the engine's batch and commits the transaction. After a failure the engine retries each input alone, but a failed
// transaction cannot be reused, so those retries get the same error.
func (t *Tx) commit() error {
	p := t.peer
	var failure error
	over := false
	apply := func(b *store.Batch) error {
		if over {
			return failure
		}
		over = true
		failure = t.store.ApplyIn(t.Tx, p.remote, b)
		if failure != nil {
			_ = t.Tx.Rollback()
			return failure
		}
		failure = t.Tx.Commit()
		return failure
	}
	_ = p.eng.Commit(time.Now(), apply)
	if !over {
		// There was nothing for the engine to write.
		failure = t.Tx.Commit()
	}
	// Settle the calls that could not be written before Within returns the error.
	p.perform()
	if failure != nil {
		return fmt.Errorf("substrate: commit a transaction: %w", failure)
	}
	return nil
}

// discard settles the calls of a transaction that was rolled back.
func (t *Tx) discard(err error) {
	if err == nil {
		err = errPanic
	}
	p := t.peer
	for _, c := range t.calls {
		delete(p.waiting, c.id)
		c.settle(&engine.Settle{Err: fmt.Errorf("the transaction was rolled back: %w", err)})
	}
}

// Send queues a message on an object.
func (t *Tx) Send(addr string, body []byte) (*Call, error) {
	c := newCall(wire.Send, addr)
	made, err := t.peer.eng.Send(time.Now(), addr, body)
	if err != nil {
		return nil, failed(wire.Send, addr, err)
	}
	t.peer.registerCall(c, made)
	t.calls = append(t.calls, c)
	return c, nil
}

// Handled marks a message as handled. Its handler should then return nil.
func (t *Tx) Handled(m *Message) error {
	if err := t.peer.eng.Handled(time.Now(), m.delivery); err != nil {
		return failed("handled", m.delivery.Obj, err)
	}
	return nil
}

// Respond responds to a request. The return values of its handler are then ignored.
func (t *Tx) Respond(r *Request, body []byte) error {
	if err := t.peer.eng.Respond(time.Now(), r.delivery, body); err != nil {
		return failed(wire.Res, r.delivery.Obj, err)
	}
	return nil
}

// Take takes the first message of an inbox, and reports false if there is none.
func (t *Tx) Take(addr string) (Item, bool, error) {
	rows, err := t.store.InboxIn(t.Tx, t.peer.remote, addr, 1)
	if err == nil && len(rows) > 0 {
		err = t.store.ApplyIn(t.Tx, t.peer.remote, &store.Batch{DropInbound: []uint64{rows[0].N}})
	}
	if err != nil {
		return Item{}, false, &Error{Verb: "take", Obj: addr, Err: err}
	}
	if len(rows) == 0 {
		return Item{}, false, nil
	}
	return itemOf(rows[0]), true, nil
}
