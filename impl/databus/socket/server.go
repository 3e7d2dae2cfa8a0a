package socket

import (
	"context"
	"encoding/json"
	"net/http"
	"sync"

	"github.com/coder/websocket"

	"github.com/assay/assay/impl/farewell"
)

// A Server sends each publication to all connections subscribed to its topic. Use [NewServer] to create one. It is safe for concurrent
// use.
type Server struct {
	cfg     ServerConfig
	ctx     context.Context // canceled to abort all connections
	cancel  context.CancelFunc
	running sync.WaitGroup // counts the HTTP requests being served

	mu        sync.Mutex
	closed    bool
	freeSlots int // how many more connections the server may accept
	conns     map[*conn]struct{}
	topics    map[string]map[*conn]struct{}
	count     ServerStats
}

// ServerStats holds a server's counters.
type ServerStats struct {
	Conns     int   // open connections
	Topics    int   // topics with at least one subscriber
	Published int64 // publications accepted
	Sent      int64 // copies queued for subscribers
	Slow      int64 // connections that were dropped because they were slow
	Malformed int64 // connections that were dropped because of an invalid message
	Refused   int64 // requests rejected for lack of capacity
}

// NewServer returns a server. It fails with a [*ConfigError].
func NewServer(c ServerConfig) (*Server, error) {
	if err := c.Validate(); err != nil {
		return nil, err
	}
	c = c.normal()
	s := &Server{cfg: c, freeSlots: c.MaxConns, conns: map[*conn]struct{}{}, topics: map[string]map[*conn]struct{}{}}
	s.ctx, s.cancel = context.WithCancel(context.Background())
	return s, nil
}

// ServeHTTP serves one connection and returns when it has ended. The HTTP server must not set a read or write timeout.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if !s.begin() {
		http.Error(w, "there is no room for another connection", http.StatusServiceUnavailable)
		return
	}
	defer s.running.Done()
	defer s.releaseSlot()
	t := &farewell.Taking{ResponseWriter: w}
	ws, err := websocket.Accept(t, r, &websocket.AcceptOptions{Subprotocols: []string{Subprotocol}, OriginPatterns: s.cfg.Origins})
	if err != nil {
		return
	}
	c := &conn{s: s, ws: ws, below: t.Conn, queue: newQueue(s.cfg.Queue, s.cfg.QueueBytes), topics: map[string]struct{}{}}
	s.take(c)
	c.serve()
}

// begin reserves a connection slot, and reports false if none is free or the server is closed.
func (s *Server) begin() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed || s.freeSlots == 0 {
		s.count.Refused++
		return false
	}
	s.freeSlots--
	s.running.Add(1)
	return true
}

// releaseSlot frees the slot that begin reserved.
func (s *Server) releaseSlot() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.freeSlots++
}

func (s *Server) take(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.conns[c] = struct{}{}
	if s.closed {
		c.end(websocket.StatusGoingAway, "the server is closed")
	}
}

// leave removes a connection and its subscriptions.
func (s *Server) leave(c *conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for topic := range c.topics {
		s.drop(c, topic)
	}
	delete(s.conns, c)
}

// malformed counts a connection that is closed because of an invalid message.
func (s *Server) malformed() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.count.Malformed++
}

// handleRequest executes a client's request. It returns a nonzero close code if the connection must end.
func (s *Server) handleRequest(c *conn, m message) (code websocket.StatusCode, reason string) {
	topic := *m.Topic
	var octets []byte
	if m.Op == opPublish {
		var err error
		if octets, err = encode(opMessage, topic, m.Data); err != nil {
			return websocket.StatusMessageTooBig, "too long for a message"
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch m.Op {
	case opSubscribe:
		if _, already := c.topics[topic]; !already && len(c.topics) >= s.cfg.MaxTopics {
			return CloseTopics, "too many topics"
		}
		c.topics[topic] = struct{}{}
		if s.topics[topic] == nil {
			s.topics[topic] = map[*conn]struct{}{}
		}
		s.topics[topic][c] = struct{}{}
	case opUnsubscribe:
		s.drop(c, topic)
	case opPublish:
		s.send(topic, octets)
	}
	return 0, ""
}

// drop ends one subscription. The lock is held.
func (s *Server) drop(c *conn, topic string) {
	delete(c.topics, topic)
	delete(s.topics[topic], c)
	if len(s.topics[topic]) == 0 {
		delete(s.topics, topic)
	}
}

// send queues a message for every subscriber of the topic, and returns their number. The lock is held.
func (s *Server) send(topic string, octets []byte) int {
	s.count.Published++
	for c := range s.topics[topic] {
		if c.queue.put(octets) {
			s.count.Sent++
		} else {
			s.count.Slow++
			c.end(CloseSlow, "too slow")
		}
	}
	return len(s.topics[topic])
}

// Emit publishes as a client does, and returns the number of connections subscribed to the topic. It fails with a [*MessageError].
func (s *Server) Emit(topic string, data json.RawMessage) (int, error) {
	octets, err := encode(opMessage, topic, data)
	if err != nil {
		return 0, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.send(topic, octets), nil
}

// Subscribed returns the number of connections subscribed to the topic.
func (s *Server) Subscribed(topic string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.topics[topic])
}

// Stats returns the current counters.
func (s *Server) Stats() ServerStats {
	s.mu.Lock()
	defer s.mu.Unlock()
	st := s.count
	st.Conns, st.Topics = len(s.conns), len(s.topics)
	return st
}

// Close closes all connections with code 1001 and waits for them to end. If ctx ends first, Close aborts the remaining connections and
// returns ctx.Err().
func (s *Server) Close(ctx context.Context) error {
	s.mu.Lock()
	s.closed = true
	for c := range s.conns {
		c.end(websocket.StatusGoingAway, "the server is closed")
	}
	s.mu.Unlock()
	defer s.cancel()
	done := make(chan struct{})
	go func() {
		s.running.Wait()
		close(done)
	}()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
	}
	s.cancel()
	<-done
	return ctx.Err()
}
