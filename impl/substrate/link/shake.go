package link

import (
	"context"
	"errors"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/impl/substrate/handshake"
)

// A machine is the handshake state machine of a dialer or a listener.
type machine interface {
	Receive(now time.Time, b []byte) (handshake.Step, *handshake.Failure)
	Deadline() time.Time
}

// runHandshake runs the handshake. On failure it closes the connection, with the failure's close code if there is one.
func runHandshake(ctx context.Context, s *socket, m machine, first []byte) (*handshake.Result, error) {
	s.ws.SetReadLimit(-1) // receive enforces its own limit, so that the close code is the one that the law requires
	var (
		late   atomic.Bool
		closed sync.WaitGroup
	)
	closed.Add(1)
	// Use a timer, not a context deadline: an expired context would drop the socket without sending the close code.
	timer := time.AfterFunc(time.Until(m.Deadline()), func() {
		defer closed.Done()
		late.Store(true)
		s.closeWithCode(handshake.CloseTimeout, "")
	})
	result, err := exchangeMessages(ctx, s.ws, m, first)
	if timer.Stop() {
		closed.Done()
	}
	closed.Wait()
	if late.Load() {
		err = &handshake.Failure{CloseCode: handshake.CloseTimeout, Reason: "the handshake timed out", Law: "SUBSTRATE-HANDSHAKE-008"}
	}
	if err != nil {
		var failure *handshake.Failure
		if errors.As(err, &failure) && !late.Load() {
			s.closeWithCode(uint16(failure.CloseCode), "")
		}
		s.cut()
		return nil, err
	}
	return result, nil
}

// exchangeMessages exchanges messages until the machine is ready or fails.
func exchangeMessages(ctx context.Context, ws *websocket.Conn, m machine, first []byte) (*handshake.Result, error) {
	if first != nil {
		if err := ws.Write(ctx, websocket.MessageBinary, first); err != nil {
			return nil, endOf(err)
		}
	}
	octets := int64(0)
	for range handshake.MaxMessages {
		b, err := receive(ctx, ws, handshake.MaxOctets-octets, io.Discard)
		switch {
		case errors.Is(err, errText):
			return nil, &handshake.Failure{CloseCode: handshake.CloseProtocol, Reason: "a text message", Law: "SUBSTRATE-WIRE-006"}
		case errors.Is(err, errTooLarge):
			return nil, overBudget()
		case err != nil:
			return nil, endOf(err)
		}
		octets += int64(len(b))
		step, failure := m.Receive(time.Now(), b)
		if failure != nil {
			return nil, failure
		}
		for _, b := range step.Send {
			if err := ws.Write(ctx, websocket.MessageBinary, b); err != nil {
				return nil, endOf(err)
			}
		}
		if step.Ready != nil {
			return step.Ready, nil
		}
	}
	return nil, overBudget()
}

func overBudget() *handshake.Failure {
	return &handshake.Failure{CloseCode: handshake.CloseTimeout, Reason: "received too much data before ready", Law: "SUBSTRATE-HANDSHAKE-008"}
}
