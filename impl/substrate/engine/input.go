package engine

import (
	"time"

	"github.com/assay/assay/impl/substrate/wire"
)

// An inputKind says which call or event an input holds.
type inputKind uint8

const (
	inOp inputKind = iota + 1
	inReply
	inFrame
	inBroken
	inConnected
	inDisconnected
	inTick
	inStored
	inFollow
	inPush
)

// An input is a call, frame or other event received since the last commit. It is kept for replay in case the commit fails.
type input struct {
	what  inputKind
	at    time.Time
	conn  string
	frame *wire.Frame
	code  uint16
	ready Conn
	op    *Op
	call  *call
	reply *reply
	store storeResult
	feed  Following
}

// do applies an input and records it for replay. On error nothing is changed or recorded.
func (e *Engine) do(in input) error {
	if err := e.play(&in); err != nil {
		return err
	}
	e.inputs = append(e.inputs, in)
	return nil
}

// play applies an input to the engine's memory and stages the resulting writes.
func (e *Engine) play(in *input) error {
	e.now = in.at
	var err error
	switch in.what {
	case inOp:
		err = e.enqueueOp(in.at, in.op, in.call)
	case inReply:
		err = e.reply(in.at, in.reply)
	case inFollow:
		err = e.following(in.at, &in.feed)
	case inFrame:
		if e.conn == in.conn && e.up() {
			e.frame(in.at, in.frame)
		}
	case inPush:
		if e.conn == in.conn && e.up() {
			e.transmitFrame(in.frame)
		}
	case inBroken:
		if e.conn == in.conn && e.up() {
			e.endConn(in.at, in.code)
		}
	case inConnected:
		e.connected(in.at, in.ready)
	case inDisconnected:
		if e.conn == in.conn && e.up() {
			e.disconnected(in.at)
		}
	case inTick:
		e.tick(in.at)
	case inStored:
		e.storedOp(in.at, in.store)
	}
	e.refresh()
	return err
}

// Connected says that a connection is ready. Any older connection is closed (SUBSTRATE-RECONNECT-004), unacked ops are resent, and queued
// ops are sent (SUBSTRATE-RECONNECT-003).
func (e *Engine) Connected(now time.Time, c Conn) {
	_ = e.do(input{what: inConnected, at: now, ready: c})
}

// Disconnected says that a connection has ended. It is ignored if the engine closed that connection itself, or if it is not the live one.
func (e *Engine) Disconnected(now time.Time, conn string) {
	if e.up() && conn == e.conn {
		_ = e.do(input{what: inDisconnected, at: now, conn: conn})
	}
}
