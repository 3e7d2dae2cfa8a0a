package engine

import (
	"slices"
	"time"

	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
	"github.com/assay/assay/impl/substrate/wire"
)

// Commit writes the changes staged since the last Commit in one transaction, and releases their effects. apply writes the batch, for
// instance within a transaction of the host, and must not retain it. If apply is nil, the store's Apply is used.
//
// If the write fails, memory is rolled back and the inputs are replayed, each in its own transaction. An input that fails alone has no
// effect: the application's call or answer fails with the store's error (SUBSTRATE-OUTBOX-009), the peer's op is answered with
// store_unavailable (SUBSTRATE-STORE-008), and a tick's work is postponed. The first error is returned only for logging; the affected
// callers are notified through effects.
func (e *Engine) Commit(now time.Time, apply func(*store.Batch) error) error {
	err := e.flush(now, apply)
	if err == nil {
		return nil
	}
	inputs := slices.Clone(e.inputs)
	e.rollback()
	for i := range inputs {
		e.again(now, &inputs[i], apply, err, len(inputs) == 1)
	}
	return err
}

// Discard rolls back all inputs since the last Commit.
func (e *Engine) Discard() { e.rollback() }

// again replays one input of a failed batch in its own transaction. If the input was alone in the batch, it fails without a retry.
func (e *Engine) again(now time.Time, in *input, apply func(*store.Batch) error, err error, alone bool) {
	if !alone {
		if err = e.play(in); err == nil {
			err = e.flush(now, apply)
		} else {
			err = e.refused(in, err)
		}
	}
	if err == nil {
		return
	}
	e.rollback()
	e.cfg.Observe.Log(observe.Error, "store write failed", observe.Fields{Peer: e.cfg.Remote, Err: err})
	e.fail(now, in, err)
	e.noWrites = false
	e.refresh()
	if err := e.flush(now, func(*store.Batch) error { return err }); err != nil {
		// Unreachable: fail stages no writes.
		panic(err)
	}
}

// refused tells the application that an input that was accepted became invalid on replay, because an earlier input failed.
func (e *Engine) refused(in *input, err error) error {
	e.fail(in.at, in, err)
	return e.flush(in.at, nil)
}

// fail handles an input that could not be written. It stages no writes.
func (e *Engine) fail(now time.Time, in *input, err error) {
	switch in.what {
	case inOp:
		e.emit(Settle{Call: in.call.Call, Err: err})
	case inReply:
		e.emit(Refuse{Delivery: in.reply.d, Verb: in.reply.verb, Err: err})
	case inFrame:
		if e.conn == in.conn && e.up() && in.frame.Has&wire.FieldReceipt != 0 {
			e.bounce(now, in.frame, wire.StoreUnavailable, true)
		}
	case inConnected:
		e.noWrites = true
		e.connected(in.at, in.ready)
	case inTick:
		e.hold = in.at.Add(storeRetry)
	}
}

// flush writes the batch and releases its effects. If it fails nothing is released.
func (e *Engine) flush(now time.Time, apply func(*store.Batch) error) error {
	e.collect()
	if !e.batch.Empty() {
		if apply == nil {
			apply = func(b *store.Batch) error { return e.cfg.Store.Apply(e.cfg.Remote, b) }
		}
		span := e.cfg.Observe.Start(now, observe.SpanCommit, observe.Fields{Peer: e.cfg.Remote})
		err := apply(&e.batch)
		span.End(now, observe.Fields{Err: err})
		if err != nil {
			return err
		}
	}
	e.release()
	e.begin()
	return nil
}

// collect adds the changed records and counters to the batch. An edge stores nothing (SUBSTRATE-RELAY-001).
func (e *Engine) collect() {
	for _, s := range e.undo.states {
		o := s.o
		if o.dirtyRecord && e.cfg.Relay == nil && o.rec != nil {
			e.batch.Objects = append(e.batch.Objects, *o.rec)
			e.batch.Durable = true
		}
		if o.dirtyCounter {
			e.batch.Counters = append(e.batch.Counters, o.cnt)
		}
		o.dirtyRecord, o.dirtyCounter = false, false
	}
}
