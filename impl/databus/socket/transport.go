package socket

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"sync"
	"time"

	"github.com/coder/websocket"

	"github.com/assay/assay/impl/databus"
	"github.com/assay/assay/impl/farewell"
)

// A Transport is the connection of one bus to a server. Use [New] to create one. A running handler blocks reading from the connection,
// including pongs, so a handler that takes longer than Config.Timeout can make the server appear dead.
type Transport struct {
	cfg Config

	mu  sync.Mutex
	now *session // the current session; nil if the transport is not open
}

// New returns a transport that is not open. It fails with a [*ConfigError].
func New(c Config) (*Transport, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	return &Transport{cfg: c.normal()}, nil
}

// Start opens the connection, after discarding any earlier one that has failed.
func (t *Transport) Start(ctx context.Context, r databus.Receiver) error {
	t.mu.Lock()
	old := t.now
	t.now = nil
	t.mu.Unlock()
	if old != nil {
		old.fail(ErrNotOpen)
		old.running.Wait()
	}
	ctx, cancel := context.WithTimeout(ctx, t.cfg.Timeout)
	defer cancel()
	client, dialed := farewell.Dialer(t.cfg.Client)
	ws, _, err := websocket.Dial(ctx, t.cfg.URL, &websocket.DialOptions{
		HTTPClient: client, HTTPHeader: t.cfg.Header, Subprotocols: []string{Subprotocol},
	})
	if err != nil {
		return err
	}
	if ws.Subprotocol() != Subprotocol {
		_ = ws.CloseNow()
		return ErrSubprotocol
	}
	ws.SetReadLimit(MaxMessage)
	s := &session{
		cfg: &t.cfg, ws: ws, below: dialed.Stream, to: r, queue: newQueue(t.cfg.Queue, t.cfg.QueueBytes), leaving: make(chan struct{}),
	}
	s.ctx, s.cancel = context.WithCancelCause(context.Background())
	t.mu.Lock()
	t.now = s
	t.mu.Unlock()
	s.begin()
	return nil
}

// Subscribe subscribes to a topic until the connection ends.
func (t *Transport) Subscribe(topic string) { t.ask(opSubscribe, topic) }

// Unsubscribe ends the subscription to a topic.
func (t *Transport) Unsubscribe(topic string) { t.ask(opUnsubscribe, topic) }

// ask queues a subscribe or unsubscribe message. Such a message must not be lost silently, so a full queue fails the connection.
func (t *Transport) ask(op, topic string) {
	s := t.session()
	if s == nil {
		return
	}
	octets, err := encode(op, topic, nil)
	if err != nil {
		t.cfg.Ended(err)
		return
	}
	if !s.queue.put(octets) {
		s.fail(ErrBacklog)
	}
}

// Publish sends a publication. It fails with [ErrNotOpen], [ErrBacklog] or a [*MessageError].
func (t *Transport) Publish(topic string, data json.RawMessage) error {
	s := t.session()
	if s == nil || s.ctx.Err() != nil {
		return ErrNotOpen
	}
	octets, err := encode(opPublish, topic, data)
	if err != nil {
		return err
	}
	if !s.queue.put(octets) {
		return ErrBacklog
	}
	return nil
}

func (t *Transport) session() *session {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.now
}

// Stop sends the queued messages, closes the connection and returns when it is closed. Messages still queued when ctx ends or the
// closing handshake times out are dropped.
func (t *Transport) Stop(ctx context.Context) error {
	t.mu.Lock()
	s := t.now
	t.now = nil
	t.mu.Unlock()
	if s == nil {
		return nil
	}
	s.stop(ctx)
	return nil
}

// A session is one connection of a transport.
type session struct {
	cfg     *Config
	ws      *websocket.Conn
	below   io.Closer
	to      databus.Receiver
	queue   *queue
	ctx     context.Context // canceled when the connection ends
	cancel  context.CancelCauseFunc
	running sync.WaitGroup
	leaving chan struct{} // closed when Stop is called
}

// errLeft is the cancellation cause of a session ended by Stop.
var errLeft = errors.New("left")

func (s *session) begin() {
	s.running.Go(s.read)
	s.running.Go(s.write)
	s.running.Go(func() {
		if !keepAlive(s.ctx, s.ws, s.cfg.KeepAlive, s.cfg.Timeout) {
			s.fail(ErrSilent)
		}
	})
}

// fail ends the connection. The error of the first call wins.
func (s *session) fail(err error) {
	s.cancel(err)
	s.queue.finish(true)
}

// read delivers the server's messages, and reports a failure if the connection ends unexpectedly.
func (s *session) read() {
	err := s.why(s.receive())
	select {
	case <-s.leaving:
		s.fail(errLeft)
		return
	default:
	}
	s.fail(err)
	_ = s.ws.CloseNow()
	if errors.Is(context.Cause(s.ctx), ErrNotOpen) {
		return
	}
	s.cfg.Ended(err)
	s.to.Status(databus.Failed)
}

// why converts a read error into an [*EndError]. If the read failed only because this side closed the connection, it waits for the
// session's cancellation cause and reports that instead.
func (s *session) why(err error) error {
	var closed websocket.CloseError
	if errors.As(err, &closed) {
		return &EndError{int(closed.Code), closed.Reason, err}
	}
	if errors.Is(err, net.ErrClosed) || errors.Is(err, context.Canceled) {
		select {
		case <-s.ctx.Done():
			err = context.Cause(s.ctx)
		case <-s.leaving:
		case <-time.After(s.cfg.Timeout):
		}
	}
	return &EndError{Err: err}
}

func (s *session) receive() error {
	for {
		kind, octets, err := s.ws.Read(s.ctx)
		if err != nil {
			return err
		}
		if kind != websocket.MessageText {
			return &MessageError{"", "is binary"}
		}
		m, err := decode(octets)
		if err != nil {
			return err
		}
		if m.Op == opMessage {
			s.to.Message(*m.Topic, m.Data)
		}
	}
}

// write sends queued messages until the queue is finished.
func (s *session) write() {
	for {
		octets, more := s.queue.next(s.ctx)
		if !more {
			break
		}
		if err := writeOne(s.ctx, s.ws, octets, s.cfg.Timeout); err != nil {
			s.fail(err)
			return
		}
	}
	if s.ctx.Err() == nil {
		// The read goroutine receives the server's close frame.
		farewell.Say(s.ctx, s.ws, s.below, s.cfg.Timeout, websocket.StatusNormalClosure, "")
	}
}

// stop closes the connection gracefully, or aborts it when Config.Timeout passes or ctx ends.
func (s *session) stop(ctx context.Context) {
	close(s.leaving)
	s.queue.finish(false)
	late := time.AfterFunc(s.cfg.Timeout, func() { s.cancel(errLeft) })
	defer late.Stop()
	defer context.AfterFunc(ctx, func() { s.cancel(errLeft) })()
	s.running.Wait()
	_ = s.ws.CloseNow()
}
