package databus

import (
	"context"
	"encoding/json"
	"errors"
	"slices"
	"sync"
)

// A Server is an in-memory server: a publication on one connection goes to all subscribers of its topic. The zero value is ready to
// use. It is safe for concurrent use.
type Server struct {
	mu    sync.Mutex
	lines []*Line // the open connections
	err   error   // set by Refuse; returned by Line.Start
}

// A Line is a connection to a [Server], and the [Transport] of one bus.
type Line struct {
	server *Server
	topics map[string]bool // guarded by server.mu
	to     Receiver        // receives the connection's events; nil while it is closed
	box    *mailbox
}

// errClosed reports a publication on a Line that is not open.
var errClosed = errors.New("the connection is closed")

// Line returns a new connection that is not yet open.
func (s *Server) Line() *Line { return &Line{server: s} }

// Emit sends a publication to every connection subscribed to the topic, and returns their number.
func (s *Server) Emit(topic string, data json.RawMessage) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := 0
	for _, l := range s.lines {
		if l.topics[topic] {
			n++
			to := l.to
			l.box.put(func() { to.Message(topic, data) })
		}
	}
	return n
}

// Subscribed returns the number of connections subscribed to the topic.
func (s *Server) Subscribed(topic string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	n := 0
	for _, l := range s.lines {
		if l.topics[topic] {
			n++
		}
	}
	return n
}

// Refuse makes every attempt to open a connection fail with err, until it is called with nil.
func (s *Server) Refuse(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.err = err
}

// Break fails all open connections: their buses see the error status, and subscriptions are lost.
func (s *Server) Break() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, l := range s.lines {
		to := l.to
		l.box.put(func() { to.Status(Failed) })
		l.to, l.topics = nil, nil
	}
	s.lines = nil
}

// Start opens the connection.
func (l *Line) Start(ctx context.Context, r Receiver) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	s := l.server
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err != nil {
		return s.err
	}
	l.to, l.topics, l.box = r, map[string]bool{}, &mailbox{}
	if !slices.Contains(s.lines, l) {
		s.lines = append(s.lines, l)
	}
	return nil
}

// Subscribe subscribes to a topic until the connection is closed or fails.
func (l *Line) Subscribe(topic string) {
	l.server.mu.Lock()
	defer l.server.mu.Unlock()
	if l.to != nil {
		l.topics[topic] = true
	}
}

// Unsubscribe ends the subscription to a topic.
func (l *Line) Unsubscribe(topic string) {
	l.server.mu.Lock()
	defer l.server.mu.Unlock()
	delete(l.topics, topic)
}

// Publish sends a publication to all connections subscribed to the topic, including this one.
func (l *Line) Publish(topic string, data json.RawMessage) error {
	l.server.mu.Lock()
	open := l.to != nil
	l.server.mu.Unlock()
	if !open {
		return errClosed
	}
	l.server.Emit(topic, data)
	return nil
}

// Stop closes the connection. Publications not yet delivered to its bus are lost.
func (l *Line) Stop(context.Context) error {
	s := l.server
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lines = slices.DeleteFunc(s.lines, func(other *Line) bool { return other == l })
	if l.box != nil {
		l.box.close()
	}
	l.to, l.topics = nil, nil
	return nil
}
